//! Classifies each copy of a key as newest, old, uncommitted or in conflict. The map and the strip both use this.

use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::KeyView;
use netsplit_sim::history::{CallKind, Operation, Outcome};
use netsplit_sim::ids::{ClientId, NodeId, OpId, Value};

use super::history::KeyHistory;

/// The number of recent writes that are looked for in each node's log.
const LOGGED: usize = 4;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    Plain,
    Newest,
    /// It misses an acknowledged write.
    Old,
    /// Its write isn't acknowledged, or the node hasn't applied it yet.
    Uncommitted,
    Conflicting,
    /// It was acknowledged, and then overwritten unseen or lost.
    Overwritten,
    /// The node stores it for a replica that was unreachable.
    Hint,
    /// The node is still copying the key's shard.
    Arriving,
}

impl Look {
    /// The value of `data-look`, and the class in style sheets.
    pub fn id(self) -> &'static str {
        match self {
            Self::Plain => "plain",
            Self::Newest => "newest",
            Self::Old => "old",
            Self::Uncommitted => "uncommitted",
            Self::Conflicting => "conflicting",
            Self::Overwritten => "overwritten",
            Self::Hint => "hint",
            Self::Arriving => "arriving",
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Held {
    /// `None` if the key has no value.
    pub(crate) value: Option<Value>,
    pub(crate) look: Look,
}

/// The key at one replica.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct KeyCopy {
    pub(crate) node: NodeId,
    /// Never empty. Several values are siblings or a set, and all have the same look.
    pub(crate) held: Vec<Held>,
    /// The write of the last value.
    pub(crate) op: Option<OpId>,
    /// A later write that is in its log, but not applied.
    pub(crate) logged: Option<(OpId, Held)>,
}

impl KeyCopy {
    pub(crate) fn look(&self) -> Look {
        self.held[0].look
    }

    pub(crate) fn has_siblings(&self) -> bool {
        self.held.len() > 1 && self.look() == Look::Conflicting
    }
}

/// The values that a read returned. It is empty unless the read succeeded.
pub(crate) fn returned(cluster: &Cluster, outcome: Outcome) -> Vec<Option<Value>> {
    match outcome {
        Outcome::Read(value) => vec![value],
        Outcome::Values(several) => match cluster.history().values(several) {
            [] => vec![None],
            values => values.iter().copied().map(Some).collect(),
        },
        _ => Vec::new(),
    }
}

/// Whether a write's acknowledgement has been sent. A client that asks all nodes decides that itself.
pub(crate) fn is_confirmed(cluster: &Cluster, op: OpId) -> bool {
    cluster.history().operations.get(op.index()).is_none_or(|write| write.outcome.is_success())
        || !cluster.asks_all() && cluster.confirmation(op).is_some()
}

impl KeyHistory {
    /// `stored` has the key's entries at each replica.
    pub(crate) fn copies(&self, cluster: &Cluster, stored: &[(NodeId, &[KeyView])]) -> Vec<KeyCopy> {
        let mut confirmed: Vec<&KeyView> = Vec::new();
        for entry in stored.iter().flat_map(|(_, entries)| *entries).filter(|_| self.is_register()) {
            if is_confirmed(cluster, entry.op) && confirmed.iter().all(|known| known.op != entry.op) {
                confirmed.push(entry);
            }
        }
        let copy = |&(node, entries): &(NodeId, &[KeyView])| {
            let (look, last) = (self.look(cluster, entries, &confirmed), entries.last());
            let mut held: Vec<Held> =
                entries.iter().map(|entry| Held { value: Some(entry.value), look }).collect();
            held.extend(entries.is_empty().then_some(Held { value: None, look }));
            KeyCopy { node, held, op: last.map(|last| last.op), logged: self.logged(cluster, node, last) }
        };
        stored.iter().map(copy).collect()
    }

    /// `confirmed` has the acknowledged values of all replicas.
    fn look(&self, cluster: &Cluster, entries: &[KeyView], confirmed: &[&KeyView]) -> Look {
        let has_rival = |own: &KeyView| {
            is_confirmed(cluster, own.op)
                && confirmed.iter().any(|other| self.are_concurrent(own.op, other.op))
        };
        match entries {
            _ if !self.is_register() => Look::Plain,
            [own] if has_rival(own) || own.value.is_forged() => Look::Conflicting,
            _ if self.is_old(cluster, entries.iter().map(|entry| entry.version).max()) => Look::Old,
            [] => Look::Plain,
            [own] if !is_confirmed(cluster, own.op) => Look::Uncommitted,
            [own] if confirmed.iter().any(|other| other.version > own.version) => Look::Plain,
            [_] => Look::Newest,
            _ => Look::Conflicting,
        }
    }

    fn logged(&self, cluster: &Cluster, node: NodeId, applied: Option<&KeyView>) -> Option<(OpId, Held)> {
        let is_later = |write: &Operation| match (write.outcome, write.version) {
            (Outcome::Refused(_) | Outcome::NotSwapped, _) => false,
            (_, Some(version)) => applied.is_none_or(|applied| version > applied.version),
            (_, None) => applied.is_none_or(|applied| write.id > applied.op),
        };
        // A crash empties a node's memory, so it may have applied the write before.
        let recent = self.writes.iter().rev().take(LOGGED);
        let mut recent = recent.map(|write| &cluster.history().operations[write.op.index()]);
        let write = recent
            .find(|write| self.is_register() && is_later(write) && cluster.has_stored(node, write.id))?;
        // A node that has nothing to delete may have applied the delete, and dropped its tombstone since.
        let is_done = applied.is_none() && write.call.kind() == CallKind::Delete;
        (!is_done).then_some((write.id, Held { value: write.call.writes(), look: Look::Uncommitted }))
    }

    /// The values in a client's cache. It is empty if a read would go to a node.
    pub(crate) fn cached(&self, cluster: &Cluster, client: ClientId) -> Vec<Held> {
        let Some(entry) = cluster.cached(client, self.key) else { return Vec::new() };
        let look = if self.is_old(cluster, entry.version) { Look::Old } else { Look::Plain };
        returned(cluster, entry.outcome).into_iter().map(|value| Held { value, look }).collect()
    }
}
