//! The state of a broadcast node. All of it survives a crash, because a message that has arrived may never be sent again.

use std::rc::Rc;

use netsplit_sim::durable::Durable;
use netsplit_sim::observe::caption::LogicalTime;
use netsplit_sim::observe::milestone::Order;

use super::retransmission::Outbox;
use super::shop::Shop;
use super::{Apply, Item, Update};
use crate::parts::durable_map::DurableMap;
use crate::parts::state_machine::StateMachine;
use crate::parts::store::Cell;
use crate::prelude::*;

#[derive(Clone, Default)]
pub struct Disk {
    pub(super) data: StateMachine,
    /// The data for the settings `append`, `max` and `set`, kept separately for each. The `Value` in the
    /// map's key is the element of a set, and otherwise 0.
    pub(super) merged: DurableMap<(Apply, Key, Value), Cell>,
    /// The transfers and markers that arrived early, by sender and sequence number. `None` if one was delivered anyway.
    pub(super) early: DurableMap<(NodeId, u64), Option<Item>>,
    pub(super) journal: Journal,
    pub(super) outbox: Outbox,
    /// The requests that this node has sent to the sequencer, with the same keys as `received`.
    pub(super) submitted: DurableMap<(OpId, NodeId, Order), ()>,
    /// The highest sequence number that was delivered, for each sender.
    delivered: DurableMap<(Order, NodeId), u64>,
    /// Every broadcast that has arrived, by its operation and origin.
    received: DurableMap<(OpId, NodeId, Order), ()>,
    /// The hold-back queue, by sender and sequence number.
    held: DurableMap<(Order, NodeId, u64), Update>,
}

durable_parts!(Disk: data, merged, early, journal, outbox, submitted, delivered, received, held);

impl Disk {
    pub(super) fn delivered(&self, order: Order, sender: NodeId) -> u64 {
        self.delivered.get(&(order, sender)).copied().unwrap_or(0)
    }

    /// Counts a message as delivered, and takes it out of the hold-back queue.
    pub(super) fn mark_delivered(&mut self, update: &Update) {
        let (order, sender) = (update.order, update.sender());
        self.delivered.insert((order, sender), self.delivered(order, sender).max(update.number));
        self.held.remove(&(order, sender, update.number));
    }

    pub(super) fn has_received(&self, update: &Update) -> bool {
        self.received.get(&(update.request.op, update.origin, update.order)).is_some()
    }

    pub(super) fn mark_received(&mut self, update: &Update) {
        self.received.insert((update.request.op, update.origin, update.order), ());
    }

    pub(super) fn hold(&mut self, update: Update) {
        self.held.insert((update.order, update.sender(), update.number), update);
    }

    pub(super) fn held(&self) -> impl ExactSizeIterator<Item = &Update> {
        self.held.as_map().values()
    }

    /// The held message that has the same sender and number.
    pub(super) fn held_in_place_of(&self, update: &Update) -> Option<&Update> {
        self.held.get(&(update.order, update.sender(), update.number))
    }

    /// The sender's next message, if it is in the hold-back queue.
    pub(super) fn next_held(&self, order: Order, sender: NodeId) -> Option<&Update> {
        self.held.get(&(order, sender, self.delivered(order, sender) + 1))
    }

    pub(super) fn footprint(&self) -> usize {
        self.data.footprint()
            + self.journal.log.len() * 56
            + self.outbox.len() * 128
            + (self.held().len() + self.merged.as_map().len() + self.early.as_map().len()) * 128
    }
}

/// The clocks, the shop, and the delivered messages in order. A transfer is in its sender's log.
#[derive(Clone, Default)]
pub(super) struct Journal {
    /// The logical clocks. The vector is empty before the first event.
    pub(super) time: Rc<LogicalTime>,
    pub(super) log: Vec<(OpId, Call)>,
    pub(super) shop: Option<Rc<Shop>>,
    /// The time, the length of the log and the shop at the last sync.
    synced: (Rc<LogicalTime>, usize, Option<Rc<Shop>>),
}

impl Durable for Journal {
    fn synced(&mut self) {
        self.synced = (Rc::clone(&self.time), self.log.len(), self.shop.clone());
    }

    fn lose_unsynced(&mut self) {
        self.time = Rc::clone(&self.synced.0);
        self.log.truncate(self.synced.1);
        self.shop.clone_from(&self.synced.2);
    }
}
