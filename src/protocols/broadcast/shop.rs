//! The state that a node keeps for ticket transfers, snapshots and the standing query.

use std::rc::Rc;

use super::{Broadcast, Query};

/// The tickets of all nodes together.
const TICKETS: u64 = 20;

#[derive(Clone, Default)]
pub(super) struct Shop {
    pub(super) balance: u64,
    /// Indexed by node, including this one.
    pub(super) peers: Vec<Peer>,
    /// This node's part of each snapshot. Snapshot 1 comes first.
    pub(super) snapshots: Vec<Recorded>,
    /// The number of snapshots whose markers it has sent.
    pub(super) marked: usize,
    /// The number of broadcasts that it has started.
    pub(super) sales: u64,
    pub(super) is_asked: bool,
    pub(super) answer: Option<(Query, bool)>,
}

#[derive(Clone, Copy, Default)]
pub(super) struct Peer {
    /// The sequence number of the last transfer or marker that was sent to it.
    pub(super) sent: u64,
    /// All its transfers and markers up to this sequence number have been delivered.
    pub(super) delivered: u64,
    /// The number of its broadcasts that have been delivered.
    pub(super) sales: u64,
    /// The total number of its broadcasts, once it has closed.
    pub(super) closed: Option<u64>,
}

#[derive(Clone)]
pub(super) struct Recorded {
    pub(super) balance: u64,
    /// By sender: the tickets that were in flight, and whether the channel's marker has arrived.
    pub(super) channels: Vec<(u64, bool)>,
}

impl Shop {
    /// The first node also gets the tickets that don't divide evenly.
    pub(super) fn new(is_first: bool, nodes: u16) -> Self {
        let balance = TICKETS / u64::from(nodes) + if is_first { TICKETS % u64::from(nodes) } else { 0 };
        Self { balance, peers: vec![Peer::default(); nodes.into()], ..Self::default() }
    }
}

impl Broadcast {
    pub(super) fn shop(&self) -> &Shop {
        self.disk.journal.shop.as_ref().unwrap_or(&self.initial_shop)
    }

    pub(super) fn shop_mut(&mut self) -> &mut Shop {
        Rc::make_mut(self.disk.journal.shop.get_or_insert_with(|| Rc::clone(&self.initial_shop)))
    }
}
