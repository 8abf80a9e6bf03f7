//! What became of the writes that clients were told are done. The kernel sees every disk, so it knows what no client can
//! tell: whether a write that nobody reads any more is late, replaced, or gone.
//!
//! A write is **lost** once it was acknowledged, no disk keeps it or anything that replaced it
//! ([`crate::protocol::Protocol::keeps`]), and nothing that could bring it back is still on its way. It stays lost. The
//! moment of a loss is when the last copy went.
//!
//! All of this is kept beside the run: it is no part of the run hash, and nothing in a run depends on it.

use crate::collections::ordered::OrderedMap;
use crate::ids::{EventId, Key, NodeId, OpId, Version};
use crate::time::Time;

/// An acknowledged write, in the terms of replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Written {
    pub op: OpId,
    pub key: Key,
    /// As its client was told.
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
    /// Where the last copy was.
    pub node: NodeId,
    /// The event that destroyed it.
    pub event: EventId,
    pub how: How,
    /// When it was certain that nothing would bring it back.
    pub certain: Time,
}

/// How the last copy of a write was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum How {
    /// The node replaced its data by another node's.
    Replaced,
    /// The node crashed before the write was on disk.
    Unsynced,
    Wiped,
    /// The write was acknowledged, but no disk ever had it.
    NeverKept,
    /// A tombstone expired, and then an older value came back.
    Expired,
}

/// A copy found two writes of a key that don't know of each other, and kept the one with the newer timestamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Overwrite {
    /// The write that this copy lost.
    pub op: OpId,
    /// The write that replaced it.
    pub by: OpId,
    pub node: NodeId,
    pub event: EventId,
    /// Whether the second was still to be confirmed, so that what confirms it knows of the first.
    pub heard: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Ledger {
    pub(crate) losses: Vec<Loss>,
    pub(crate) overwrites: Vec<Overwrite>,
    pub(crate) wipes: Vec<(NodeId, EventId)>,
    /// By operation: the event that first acknowledged it.
    pub(crate) confirmed: Vec<EventId>,
    /// What replicas call their writes.
    pub(crate) names: OrderedMap<(OpId, Name), ()>,
}

/// A write that no disk keeps, while something is on its way that may bring it back.
#[derive(Clone, Debug)]
pub(crate) struct Missing {
    pub(crate) written: Written,
    pub(crate) loss: Loss,
    /// Later messages can't contain it.
    pub(crate) messages: u32,
    /// Whether a node still had it in memory at the last check.
    pub(crate) remembered: bool,
}

impl Ledger {
    /// A node acknowledges an operation.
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

    /// What replicas call a write.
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
