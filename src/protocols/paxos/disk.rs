//! The state that survives a crash.

use crate::parts::durable_map::DurableMap;
use crate::parts::store::{Cell, Store};
use crate::prelude::*;

#[derive(Clone, Default)]
pub struct Disk {
    pub(super) instances: DurableMap<Key, Instance>,
    pub(super) learned: Store,
    /// The setting `proposers` at the node's first start. Majorities of different sets of acceptors may not overlap, so
    /// later changes are ignored.
    pub(super) proposers: Kept<Option<u16>>,
}

durable_parts!(Disk: instances, learned, proposers);

/// A node's durable state for one key. Proposal numbers start at 1, so 0 means none.
#[derive(Clone, Copy, Default)]
pub(super) struct Instance {
    pub(super) promised: u64,
    /// The last proposal that this acceptor accepted, and its number.
    pub(super) accepted: Option<(u64, Cell)>,
    /// The last number that this proposer used.
    pub(super) proposed: u64,
}
