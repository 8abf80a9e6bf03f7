//! The state that survives a crash: the term, the vote, the log and the snapshot.

use std::rc::Rc;

pub use netsplit_sim::collections::node_set::Nodes as Members;
use netsplit_sim::durable::Durable;

use super::Decision;
use crate::parts::log::Log;
use crate::parts::state_machine::StateMachine;
use crate::prelude::*;

/// The persistent state of figure 2, and the snapshot of section 7. The log begins where the snapshot ends.
#[derive(Clone, Default)]
pub struct Disk {
    pub(super) term: Kept<u64>,
    pub(super) voted_for: Kept<Option<NodeId>>,
    pub(super) log: Log<Entry>,
    /// Replaces the entries before the log.
    pub(super) snapshot: Rc<Snapshot>,
    /// The last synced snapshot.
    written_snapshot: Rc<Snapshot>,
}

/// The state after a prefix of the log.
#[derive(Clone, Debug, Default, Hash)]
pub struct Snapshot {
    /// The last index that the snapshot covers.
    pub(super) index: u64,
    /// The term of that entry.
    pub(super) term: u64,
    /// The members as of that entry.
    pub(super) members: Members,
    pub(super) machine: StateMachine,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    pub term: u64,
    pub what: What,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum What {
    /// The first entry of a leader's term. By committing it, the leader learns which entries are committed
    /// (section 8).
    NoOp,
    Operation {
        op: OpId,
        call: Call,
    },
    /// A new configuration. A node uses it as soon as it is in its log (thesis, section 4.1).
    Members(Members),
    /// A decision of the service that embeds this group.
    Decision(Decision),
}

#[watched]
impl Disk {
    /// A disk with this content, fully synced, for tests.
    pub fn with(term: u64, voted_for: Option<NodeId>, log: &[Entry]) -> Self {
        let mut disk = Self::default();
        disk.term.set(term);
        disk.voted_for.set(voted_for);
        for entry in log {
            disk.log.push(entry.clone());
        }
        disk.synced();
        disk
    }

    /// The disk of a node that starts with this snapshot, in its term and without a vote, fully synced.
    pub(super) fn beginning_with(snapshot: Snapshot) -> Self {
        let mut disk = Self::default();
        disk.term.set(snapshot.term);
        disk.log.reset(snapshot.index);
        disk.snapshot = Rc::new(snapshot);
        disk.synced();
        disk
    }

    pub fn term(&self) -> u64 {
        self.term.get()
    }

    pub fn voted_for(&self) -> Option<NodeId> {
        self.voted_for.get()
    }

    pub fn log(&self) -> &Log<Entry> {
        &self.log
    }

    /// The index and term of the last entry, which may be in the snapshot.
    pub fn last(&self) -> (u64, u64) {
        let end = self.log.end();
        (end, self.term_at(end).unwrap_or(self.snapshot.term))
    }

    /// The term of the entry at an index, or `None` if that is before the snapshot's end or after the log's.
    pub fn term_at(&self, index: u64) -> Option<u64> {
        if index == self.snapshot.index {
            return Some(self.snapshot.term);
        }
        self.log.get(index).map(|entry| entry.term)
    }
}

impl Durable for Disk {
    fn synced(&mut self) {
        self.term.synced();
        self.voted_for.synced();
        self.log.synced();
        if !Rc::ptr_eq(&self.written_snapshot, &self.snapshot) {
            self.written_snapshot = Rc::clone(&self.snapshot);
        }
    }

    fn lose_unsynced(&mut self) {
        self.term.lose_unsynced();
        self.voted_for.lose_unsynced();
        self.log.lose_unsynced();
        self.snapshot = Rc::clone(&self.written_snapshot);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn losing_an_unsynced_snapshot_restores_the_compacted_entries() {
        let entry = |term| Entry { term, what: What::NoOp };
        let mut disk = Disk::with(2, None, &[entry(1), entry(1), entry(2)]);
        disk.snapshot = Rc::new(Snapshot { index: 2, term: 1, ..Snapshot::default() });
        disk.log.drop_up_to(2);
        assert_eq!((disk.term_at(1), disk.term_at(2), disk.last()), (None, Some(1), (3, 2)));
        disk.lose_unsynced();
        assert_eq!((disk.term_at(0), disk.term_at(1), disk.last()), (Some(0), Some(1), (3, 2)));
    }
}
