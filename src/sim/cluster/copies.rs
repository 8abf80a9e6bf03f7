//! Tells a viewer about the copies of a key that a frame leaves out: those in clients' caches and in nodes' logs.

use super::Cluster;
use super::clients::fresh_value;
use crate::history::{Call, Outcome};
use crate::ids::{ClientId, EventId, Key, NodeId, OpId, Value, Version};
use crate::observe::lost_writes::Written;
use crate::time::Time;

/// An entry of a client's cache.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cached {
    /// The outcome of a read that hits the entry.
    pub outcome: Outcome,
    pub version: Option<Version>,
    pub stored: Time,
    pub expires: Time,
}

impl Cluster {
    /// `None` if a read of the key would go to a node.
    pub fn cached(&self, client: ClientId, key: Key) -> Option<Cached> {
        let client = self.state.clients.get(client.index())?;
        let kept = client.recall(Call::Read { key }, self.state.now)?;
        let expires = kept.at + client.setup.cache;
        Some(Cached { outcome: kept.outcome, version: kept.version, stored: kept.at, expires })
    }

    /// Whether a running node has recorded a write, even if it hasn't applied it or the write isn't acknowledged yet.
    pub fn has_logged(&self, node: NodeId, op: OpId) -> bool {
        self.exactly(op).is_some_and(|written| self.state.replicas.keeps(node, &written))
    }

    /// Like [`Self::has_logged`], but a node that is down is judged by its disk. That copies the disk, so it is slow.
    pub fn has_stored(&self, node: NodeId, op: OpId) -> bool {
        self.exactly(op).is_some_and(|written| self.state.replicas.keeps_on_disk(node, &written))
    }

    /// A replica also counts a newer version as keeping a write, so this has a version and a dot that none has reached.
    fn exactly(&self, op: OpId) -> Option<Written> {
        let (version, names) = (Version { counter: u64::MAX, node: NodeId(u16::MAX) }, vec![[0, u64::MAX]]);
        Some(Written { op, key: self.history.operations.get(op.index())?.call.key(), version, names })
    }

    /// The event in which a node first sent the acknowledgement of a write.
    pub fn confirmation(&self, op: OpId) -> Option<EventId> {
        self.ledger.confirmed.get(op.index()).copied().filter(|event| *event != EventId::NONE)
    }

    /// The value that replaces [`Value::FRESH`] in a scripted write.
    pub(super) fn next_value(&self, key: Key) -> Value {
        if key != Key::QUIET {
            return fresh_value(&self.history);
        }
        let calls = self.history.operations.iter().map(|operation| operation.call);
        Value(calls.filter(|call| call.key() == key && call.writes().is_some()).count() as u64 + 1)
    }
}
