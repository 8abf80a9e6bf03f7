//! The state that survives a crash: the epoch, the log, and a snapshot of the entries before the log.

use std::hash::Hash;
use std::hash::Hasher;
use std::rc::Rc;

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::digest::Digest;
use netsplit_sim::durable::Durable;

use crate::parts::log::Log;
use crate::parts::state_machine::StateMachine;
use crate::prelude::*;

/// How many recent entries compaction leaves in the log. A backup that needs older ones gets a snapshot.
const KEPT: u64 = 64;

/// A period with one primary. If two epochs have the same number, the one with the higher node id is newer,
/// so two candidates never share an epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Epoch {
    /// A candidate picks a number above every number that it has seen.
    pub number: u64,
    pub node: NodeId,
}

impl Epoch {
    /// One number that orders epochs as they are ordered themselves.
    pub(super) fn rank(self) -> u64 {
        self.number << 16 | u64::from(self.node.0)
    }
}

impl Default for Epoch {
    fn default() -> Self {
        Self { number: 0, node: NodeId(0) }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    pub epoch: Epoch,
    /// The client's operation, or `None` for an empty entry such as the one that starts an epoch.
    pub command: Option<(OpId, Call)>,
    /// A digest of this entry and all before it. Logs with the same chain at an index are equal up to there.
    pub chain: u64,
}

#[watched]
impl Entry {
    /// The version of the value that this entry writes. It is Oki and Liskov's viewstamp: the epoch, then the
    /// index.
    pub(super) fn version(&self, index: u64) -> Version {
        Version { counter: (self.epoch.number << 32) | index, node: self.epoch.node }
    }

    /// The epoch and index of the entry that wrote this version.
    pub(super) fn place_of(version: Version) -> (Epoch, u64) {
        (Epoch { number: version.counter >> 32, node: version.node }, version.counter & u64::from(u32::MAX))
    }
}

/// The state after a prefix of the log, with the epoch and digest of that prefix's last entry.
#[derive(Clone, Debug, Default, Hash)]
pub struct Snapshot {
    pub state: StateMachine,
    pub epoch: Epoch,
    pub chain: u64,
}

#[watched]
impl Snapshot {
    fn apply(&mut self, index: u64, entry: Entry) {
        if let Some((op, call)) = entry.command {
            super::retries::apply(&mut self.state, op, call, entry.version(index));
            self.state.synced();
        }
        self.epoch = entry.epoch;
        self.chain = entry.chain;
    }
}

#[derive(Clone, Default)]
pub struct Disk {
    /// The newest epoch that this node has voted in or heard of.
    pub(super) epoch: Kept<Epoch>,
    /// Whether an operator demoted this node.
    pub(super) resigned: Kept<bool>,
    pub(super) committed: Kept<u64>,
    /// Whether a client's write level has ever committed an entry with fewer than `acks` backups.
    pub(super) commits_early: Kept<bool>,
    /// Whether session reads were switched on or off during the run.
    pub(super) has_switched_sessions: Kept<bool>,
    /// The last epoch of the membership in which this node proposed an in-sync set, and every node that it proposed then.
    pub(super) proposed: Kept<Option<(u64, Nodes)>>,
    log: Log<Entry>,
    base: Rc<Snapshot>,
    /// The value of `base` at the last sync, if it has changed.
    base_before: Option<Rc<Snapshot>>,
}

#[watched]
impl Disk {
    /// The disk of a node that starts with this state, fully synced.
    pub(super) fn beginning_with(state: StateMachine, epoch: Epoch, at: u64) -> Self {
        let mut digest = Digest::default();
        (epoch, at, &state).hash(&mut digest);
        let snapshot = Snapshot { state, epoch, chain: digest.finish() };
        let mut disk = Self::default();
        disk.epoch.set(epoch);
        disk.replace(at, Rc::new(snapshot));
        disk.synced();
        disk
    }

    /// The last index that the snapshot covers.
    pub(super) fn start(&self) -> u64 {
        self.log.start()
    }

    pub(super) fn end(&self) -> u64 {
        self.log.end()
    }

    pub(super) fn log(&self) -> &Log<Entry> {
        &self.log
    }

    pub(super) fn base(&self) -> &Rc<Snapshot> {
        &self.base
    }

    /// The digest of the log up to an index, or `None` if that is before the snapshot's end or after the
    /// log's.
    pub(super) fn chain_at(&self, index: u64) -> Option<u64> {
        if index == self.start() { Some(self.base.chain) } else { self.log.get(index).map(|e| e.chain) }
    }

    /// The epoch of the entry at an index, or `None` if that is before the snapshot's end or after the log's.
    pub(super) fn epoch_at(&self, index: u64) -> Option<Epoch> {
        if index == self.start() { Some(self.base.epoch) } else { self.log.get(index).map(|e| e.epoch) }
    }

    pub(super) fn last_epoch(&self) -> Epoch {
        self.epoch_at(self.end()).expect("a log knows its end")
    }

    pub(super) fn last_chain(&self) -> u64 {
        self.chain_at(self.end()).expect("a log knows its end")
    }

    pub(super) fn append(&mut self, command: Option<(OpId, Call)>) -> u64 {
        let epoch = self.epoch.get();
        let mut digest = Digest::default();
        (self.last_chain(), epoch, command).hash(&mut digest);
        self.log.push(Entry { epoch, command, chain: digest.finish() })
    }

    /// Adds another node's entry.
    pub(super) fn push(&mut self, entry: Entry) {
        self.log.push(entry);
    }

    pub(super) fn truncate(&mut self, last: u64) {
        self.log.truncate(last);
        self.committed.set(self.committed.get().min(last));
    }

    /// Replaces the log and the snapshot with a snapshot that ends at this index.
    pub(super) fn replace(&mut self, at: u64, snapshot: Rc<Snapshot>) {
        self.log.reset(at);
        let old = std::mem::replace(&mut self.base, snapshot);
        self.base_before.get_or_insert(old);
        self.committed.set(at);
    }

    /// Moves old committed entries into the snapshot. It moves many at a time, because each compaction copies
    /// the snapshot. Entries after `applied` stay, because the state machine still needs them.
    pub(super) fn compact(&mut self, applied: u64) {
        if self.log.len() as u64 <= 2 * KEPT {
            return;
        }
        let up_to = self.committed.get().min(applied).min(self.end() - KEPT);
        if up_to <= self.start() {
            return;
        }
        self.base_before.get_or_insert_with(|| Rc::clone(&self.base));
        let base = Rc::make_mut(&mut self.base);
        for (index, entry) in self.log.from(self.log.start() + 1).take_while(|(index, _)| *index <= up_to) {
            base.apply(index, *entry);
        }
        self.log.drop_up_to(up_to);
    }

    pub(super) fn footprint(&self) -> usize {
        self.log.len() * size_of::<Entry>() + self.base.state.footprint()
    }
}

impl Durable for Disk {
    fn synced(&mut self) {
        self.epoch.synced();
        self.resigned.synced();
        self.committed.synced();
        self.commits_early.synced();
        self.has_switched_sessions.synced();
        self.proposed.synced();
        self.log.synced();
        self.base_before = None;
    }

    fn lose_unsynced(&mut self) {
        self.epoch.lose_unsynced();
        self.resigned.lose_unsynced();
        self.committed.lose_unsynced();
        self.commits_early.lose_unsynced();
        self.has_switched_sessions.lose_unsynced();
        self.proposed.lose_unsynced();
        self.log.lose_unsynced();
        if let Some(before) = self.base_before.take() {
            self.base = before;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn write(op: u32) -> Option<(OpId, Call)> {
        Some((OpId(op), Call::Write { key: Key(op % 3), value: Value(u64::from(op)) }))
    }

    #[test]
    fn equal_chains_mean_equal_logs() {
        let (mut a, mut b) = (Disk::default(), Disk::default());
        for disk in [&mut a, &mut b] {
            disk.append(write(1));
        }
        assert_eq!(a.chain_at(1), b.chain_at(1));
        a.append(write(2));
        b.append(write(3));
        assert_ne!(a.chain_at(2), b.chain_at(2));
        a.append(write(4));
        b.append(write(4));
        assert_ne!(a.chain_at(3), b.chain_at(3), "the same entry after a different one");
    }

    #[test]
    fn a_compacted_log_is_the_same_state_and_is_restored_whole() {
        let mut disk = Disk::default();
        for op in 0..=(2 * KEPT as u32) {
            disk.append(write(op));
        }
        disk.committed.set(disk.end());
        disk.synced();
        let whole = disk.clone();
        disk.compact(disk.end());
        assert_eq!((disk.start(), disk.end()), (KEPT + 1, 2 * KEPT + 1));
        assert_eq!(disk.chain_at(disk.start()), whole.chain_at(disk.start()));
        let last_write = disk.base().state.get(Key(0)).map(|cell| cell.value);
        // Operations 0 to 64 are in the snapshot, and 63 is the last of them for key 0.
        assert_eq!(last_write, Some(Value(63)));
        disk.append(write(7));
        disk.lose_unsynced();
        assert_eq!((disk.start(), disk.end(), disk.base().chain), (0, 2 * KEPT + 1, 0));
        assert_eq!(disk.last_chain(), whole.last_chain());
    }
}
