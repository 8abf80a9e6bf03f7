//! Tracks what happens to acknowledged writes. A client can't tell whether a write that it doesn't see is
//! delayed, overwritten or lost. The kernel can, because it sees every disk.
//!
//! An acknowledged write is **lost** when no disk stores it or a write that superseded it
//! ([`crate::protocol::Protocol::keeps`]), and no message in flight or node's memory could bring it back.
//! After that, it always counts as lost. The loss is dated to the event that destroyed the last copy.
//!
//! The run doesn't depend on these records, and they aren't part of the run hash.

use crate::collections::ordered::OrderedMap;
use crate::ids::{EventId, Key, NodeId, OpId, Version};
use crate::time::Time;

/// An acknowledged write, with everything that a replica needs to identify it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Written {
    pub op: OpId,
    pub key: Key,
    /// The version in the acknowledgement.
    pub version: Version,
    /// Other names that replicas use for it: see [`crate::protocol::Context::names`].
    pub names: Vec<Name>,
}

/// Another name for a write, such as a dot: its actor and number.
pub type Name = [u64; 2];

/// An acknowledged write without any copy left.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Loss {
    pub op: OpId,
    /// The node that had the last copy.
    pub node: NodeId,
    /// The event that destroyed it.
    pub event: EventId,
    pub how: LossKind,
    /// The time at which it became certain that nothing would bring the write back.
    pub certain: Time,
}

/// How the last copy of a write was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum LossKind {
    /// The node replaced its data with another node's.
    Replaced,
    /// The node crashed before the write was on disk.
    Unsynced,
    Wiped,
    /// The write was acknowledged, but no disk ever had it.
    NeverKept,
    /// A tombstone expired, and then an older value came back.
    Expired,
}

/// A replica saw two concurrent writes to a key, and kept the one with the newer timestamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Overwrite {
    /// The write that the replica discarded.
    pub op: OpId,
    /// The write that replaced it.
    pub by: OpId,
    pub node: NodeId,
    pub event: EventId,
    /// Whether `by` reached this replica after `op`, and before `by` was acknowledged. If so, the replica
    /// knew about `op` when it accepted `by`.
    pub heard: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct LossTracker {
    pub(crate) losses: Vec<Loss>,
    pub(crate) overwrites: Vec<Overwrite>,
    pub(crate) wipes: Vec<(NodeId, EventId)>,
    /// The event that first acknowledged each operation, indexed by its id.
    pub(crate) confirmed: Vec<EventId>,
    /// The other names that replicas use for each write.
    pub(crate) names: OrderedMap<(OpId, Name), ()>,
}

/// An acknowledged write that is on no disk, but that a message in flight or a node's memory may still bring
/// back.
#[derive(Clone, Debug)]
pub(crate) struct Missing {
    pub(crate) written: Written,
    pub(crate) loss: Loss,
    /// Only messages with an id below this number can carry the write.
    pub(crate) messages: u32,
    /// Whether a node still had it in memory at the last check.
    pub(crate) remembered: bool,
}

impl LossTracker {
    /// Records that a node acknowledged an operation.
    pub(crate) fn confirm(&mut self, op: OpId, event: EventId) {
        if self.confirmed.len() <= op.index() {
            self.confirmed.resize(op.index() + 1, EventId::NONE);
        }
        let first = &mut self.confirmed[op.index()];
        *first = (*first).min(event);
    }

    pub(crate) fn is_confirmed(&self, op: OpId) -> bool {
        self.confirmed.get(op.index()).is_some_and(|event| *event != EventId::NONE)
    }

    /// The other names that replicas use for a write.
    pub(crate) fn names_of(&self, op: OpId) -> Vec<Name> {
        self.names.range((op, [0; 2])..=(op, [u64::MAX; 2])).map(|(&(_, name), ())| name).collect()
    }

    pub(crate) fn lengths(&self) -> [usize; 2] {
        [self.losses.len(), self.overwrites.len()]
    }

    /// Forgets everything from the event `end` on.
    pub(crate) fn truncate(&mut self, [losses, overwrites]: [usize; 2], operations: usize, end: EventId) {
        self.losses.truncate(losses);
        self.overwrites.truncate(overwrites);
        self.wipes.retain(|(_, event)| *event < end);
        self.confirmed.truncate(operations);
        for event in self.confirmed.iter_mut().filter(|event| **event >= end) {
            *event = EventId::NONE;
        }
        self.names.retain(|(op, _), ()| op.index() < operations);
    }
}
