//! Enforces the storage capacity of nodes. A node is full when it stores its maximum number of keys. A
//! client's write of a new key is refused if a full node would have to store it. Other nodes refuse that
//! write too, as long as the full node is running and can reach them. Elasticsearch does the same with writes
//! to an index that has a shard on a full disk (see *Fix watermark errors* in its manual).
//!
//! Messages between nodes are always accepted, even beyond the capacity, so the limit never makes a protocol
//! lose an acknowledged write.

use super::Cluster;
use crate::frame::ReplicaView;
use crate::history::Call;
use crate::ids::{EventId, Key, NodeId};
use crate::protocol::{Answer, Ask, Request, SessionToken, Token};
use crate::reasons::Reason;
use crate::replicas::Task;

const FULL: Answer = Answer::Refused(Reason::NodeFull);

impl Cluster {
    /// Lets a replica handle a client's request, if there is room for it.
    pub(super) fn take_request(
        &mut self,
        id: NodeId,
        cause: EventId,
        request: Request,
        token: Option<Token>,
    ) {
        if self.admits(id, &[request]) {
            self.run_handler(id, cause, token, Task::Request(request));
        } else {
            self.effects.replies.push((request, FULL, None));
        }
    }

    /// Lets a replica handle a client's query, if there is room for everything that it writes.
    pub(super) fn take_ask(&mut self, id: NodeId, cause: EventId, ask: Ask, session: SessionToken) {
        if self.admits(id, &ask.parts) {
            self.run_handler(id, cause, session.into_token(), Task::Ask(ask));
        } else {
            let refused = ask.parts.iter().map(|part| (part.op, FULL)).collect();
            self.effects.tells.push((ask.told(refused, 0), SessionToken::default()));
        }
    }

    /// Whether there is room for the writes among these requests. A retry or a duplicate gets the same
    /// decision, because a write that was refused must never take effect later.
    fn admits(&mut self, id: NodeId, requests: &[Request]) -> bool {
        let adds = |request: &&Request| !matches!(request.call, Call::Read { .. } | Call::Remove { .. });
        let Some(first) = requests.iter().find(adds).filter(|_| self.has_limits) else { return true };
        if let Some(known) = self.state.let_in.get(&first.op) {
            return *known;
        }
        let has_room = requests.iter().filter(adds).all(|request| self.has_room(id, request.call.key()));
        self.state.let_in.insert(first.op, has_room);
        has_room
    }

    /// Whether the key already exists, or none of the nodes that would store it is full. Only node `id` and
    /// the running nodes that can reach it are considered.
    fn has_room(&self, id: NodeId, key: Key) -> bool {
        let (mut view, mut is_full) = (ReplicaView::default(), false);
        for (other, node) in (0..).map(NodeId).zip(&self.state.nodes) {
            if self.state.is_absent(other)
                || other != id && !(node.runs && self.state.network.carries(other.into(), id.into()))
            {
                continue;
            }
            view.keys.clear();
            self.state.replicas.view(other, 0, &mut view);
            if view.keys.iter().any(|held| held.key == key) {
                return true;
            }
            is_full |= node.setup.holds > 0
                && view.count_keys() >= node.setup.holds as usize
                && self.state.replicas.keeps_key(other, key);
        }
        !is_full
    }
}
