//! An index of the acknowledged writes, and of each client's latest requests. It follows the trace.

use netsplit_scenario::metrics::meters::is_served;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::{Call, CallKind, Operation, Outcome};
use netsplit_sim::ids::{Key, NodeId, OpId, Version};
use netsplit_sim::time::Time;
use netsplit_sim::trace::EventKind;

#[derive(Clone, Copy)]
pub(super) struct Acknowledged {
    pub(super) op: OpId,
    pub(super) call: Call,
    pub(super) version: Version,
    pub(super) at: Time,
}

#[derive(Clone, Default)]
pub(super) struct KeyWrites {
    /// Sorted by version.
    pub(super) acknowledged: Vec<Acknowledged>,
    /// Whether the key is a counter or a set, where a new write doesn't replace the old ones.
    pub(super) accumulates: bool,
    pub(super) is_set: bool,
}

impl KeyWrites {
    /// The acknowledged writes that are newer than a version.
    pub(super) fn newer_than(&self, version: Option<Version>) -> &[Acknowledged] {
        &self.acknowledged[self.acknowledged.partition_point(|write| Some(write.version) <= version)..]
    }
}

/// A client's latest finished requests.
#[derive(Clone, Copy, Default)]
pub(super) struct Latest {
    pub(super) failed_write: Option<OpId>,
    /// The successful write that began last.
    pub(super) written: Option<OpId>,
    pub(super) read: Option<OpId>,
    /// The node whose message arrived last.
    heard_from: Option<NodeId>,
}

#[derive(Default)]
pub(super) struct Writes {
    /// In the order of their acknowledgements.
    pub(super) acknowledged: Vec<Acknowledged>,
    pub(super) keys: Vec<KeyWrites>,
    pub(super) clients: Vec<Latest>,
    /// Every operation before this one has finished.
    pub(super) first_pending: usize,
    /// By operation: one bit for each node that has applied it.
    applied: Vec<u64>,
    /// By operation: the node that responded to a read. `None` if the client used its cache.
    pub(super) responders: Vec<Option<NodeId>>,
    /// By operation.
    lost: Vec<bool>,
    events_seen: usize,
    pub(super) losses_seen: usize,
}

pub(super) fn is_write(operation: &Operation) -> bool {
    operation.call.kind() != CallKind::Read
}

/// The bit of a node in a set of nodes. Only the first 64 nodes have one.
pub(super) fn bit(node: NodeId) -> u64 {
    1u64.checked_shl(node.0.into()).unwrap_or(0)
}

impl Writes {
    pub(super) fn follow(&mut self, cluster: &Cluster, clients: usize) {
        let history = cluster.history();
        let operations = &history.operations;
        self.clients.resize(clients, Latest::default());
        self.applied.resize(operations.len(), 0);
        self.responders.resize(operations.len(), None);
        self.lost.resize(operations.len(), false);
        for (_, event) in cluster.trace().numbered(self.events_seen) {
            match event.kind {
                EventKind::Visible { node, op, .. } => {
                    if let Some(nodes) = self.applied.get_mut(op.index()) {
                        *nodes |= bit(node);
                    }
                }
                EventKind::Delivered { from, to, .. } => {
                    if let Some(client) = to.client() {
                        self.clients[client.index()].heard_from = from.node();
                    }
                }
                EventKind::Returned { op } => self.finish(&operations[op.index()], event.at),
                EventKind::Told { query } => {
                    let query = history.queries[query.0 as usize];
                    for part in &operations[query.first.index()..][..query.parts as usize] {
                        self.finish(part, event.at);
                    }
                }
                _ => {}
            }
        }
        self.events_seen = cluster.trace().len();
        for loss in &cluster.losses()[self.losses_seen..] {
            self.lost[loss.op.index()] = true;
        }
        self.losses_seen = cluster.losses().len();
        self.first_pending +=
            operations[self.first_pending..].iter().take_while(|one| one.returned.is_some()).count();
    }

    /// Whether each of two writes has been applied, but never by the same node.
    pub(super) fn are_apart(&self, one: OpId, other: OpId) -> bool {
        let [one, other] = [one, other].map(|op| self.applied.get(op.index()).copied().unwrap_or(0));
        one != 0 && other != 0 && one & other == 0
    }

    fn finish(&mut self, operation: &Operation, at: Time) {
        let (op, place) = (operation.id, operation.call.key().0 as usize);
        if self.keys.len() <= place {
            self.keys.resize(place + 1, KeyWrites::default());
        }
        let (key, latest) = (&mut self.keys[place], &mut self.clients[operation.client.index()]);
        key.is_set |= matches!(operation.call, Call::Insert { .. } | Call::Remove { .. });
        key.accumulates |= key.is_set || matches!(operation.call, Call::Add { .. });
        if !is_served(operation.outcome) {
            latest.failed_write = is_write(operation).then_some(op).max(latest.failed_write);
            return;
        }
        latest.written = is_write(operation).then_some(op).max(latest.written);
        match (operation.outcome, operation.version) {
            (Outcome::Written | Outcome::Swapped, Some(version)) => {
                let write = Acknowledged { op, call: operation.call, version, at };
                let place = key.acknowledged.len() - key.newer_than(Some(version)).len();
                key.acknowledged.insert(place, write);
                self.acknowledged.push(write);
            }
            (Outcome::Read(None), _) | (Outcome::Read(_) | Outcome::Values(_), Some(_)) => {
                latest.read = Some(op);
                self.responders[op.index()] = operation.node.and(latest.heard_from);
            }
            _ => {}
        }
    }

    pub(super) fn of_key(&self, key: Key) -> Option<&KeyWrites> {
        self.keys.get(key.0 as usize)
    }

    pub(super) fn was_applied(&self, op: OpId, node: NodeId) -> bool {
        self.applied[op.index()] & bit(node) != 0
    }

    pub(super) fn is_lost(&self, op: OpId) -> bool {
        self.lost[op.index()]
    }
}
