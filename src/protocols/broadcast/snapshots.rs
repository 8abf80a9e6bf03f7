//! Ticket transfers, and snapshots of them (Chandy and Lamport, *Distributed Snapshots: Determining Global States of
//! Distributed Systems*, TOCS 1985, section 3).
//!
//! A node records its balance when it starts a snapshot or gets the snapshot's first marker. It then sends a marker on every
//! outgoing channel, before any further transfer. The state of an incoming channel is the tickets that arrive on it after the
//! node has recorded its balance, and before the channel's marker.
//!
//! The paper assumes FIFO channels. Here the transfers and markers on a channel are numbered, and every delivery order except
//! `immediate` holds back those that arrive early. Snapshots are numbered too, so they may overlap. No node collects the parts.

use netsplit_sim::observe::milestone::{Milestone, Order, SnapshotStep};

use super::shop::Recorded;
use super::{Body, Broadcast, Flaw, Item, Note};
use crate::prelude::*;

#[watched]
impl Broadcast {
    /// Sends tickets to the node with the key's number, or to the next node if that is this one. The value's last digit is the
    /// number of tickets, limited by the balance.
    pub(super) fn transfer(&mut self, request: Request, context: &mut Context<'_, Self>) {
        let named = (u64::from(request.call.key().0) % u64::from(self.nodes)) as u16;
        let to = NodeId((named + u16::from(named == self.me.0)) % self.nodes);
        let tickets = request.call.writes().map_or(0, |value| value.0 % 10).min(self.shop().balance);
        if to != self.me {
            self.shop_mut().balance -= tickets;
            let number = self.send_on_channel(to, Item::Transfer(tickets, request), context);
            self.report(SnapshotStep::Sent { to, number, tickets }, context);
        }
        // This lets the node recognise a retry.
        let version = Version { counter: self.disk.journal.time.lamport, node: self.me };
        self.disk.data.carry_out(request.op, request.call, version);
        self.disk.journal.log.push((request.op, request.call));
        context.sync();
        self.acknowledge(request, context);
        if self.settings.flaw == Flaw::SendsMarkersLate {
            self.send_markers(context);
        }
    }

    /// Records this node's balance for the next snapshot, and starts to record its incoming channels.
    pub(super) fn record(&mut self, context: &mut Context<'_, Self>) {
        let channels = (0..self.nodes).map(|from| (0, from == self.me.0)).collect();
        let shop = self.shop_mut();
        let balance = shop.balance;
        shop.snapshots.push(Recorded { balance, channels });
        context.sync();
        context.note(Note::Recorded);
        self.report(SnapshotStep::Recorded { balance }, context);
        if self.settings.flaw != Flaw::SendsMarkersLate {
            self.send_markers(context);
        }
    }

    fn send_markers(&mut self, context: &mut Context<'_, Self>) {
        while self.shop().marked < self.shop().snapshots.len() {
            let snapshot = self.shop().marked;
            self.shop_mut().marked += 1;
            for to in self.others() {
                self.send_on_channel(to, Item::Marker(snapshot), context);
            }
        }
    }

    /// Returns the item's sequence number.
    fn send_on_channel(&mut self, to: NodeId, item: Item, context: &mut Context<'_, Self>) -> u64 {
        let peer = &mut self.shop_mut().peers[to.index()];
        peer.sent += 1;
        let number = peer.sent;
        let time = self.tick(None, context);
        self.send(to, &time, Body::Channel(number, item), context);
        number
    }

    /// Delivers an item and all that were waiting for it, or holds it back. Ignores a duplicate.
    pub(super) fn receive_on_channel(
        &mut self,
        from: NodeId,
        number: u64,
        item: Item,
        context: &mut Context<'_, Self>,
    ) {
        let mut next = self.shop().peers[from.index()].delivered + 1;
        if number < next || self.disk.early.get(&(from, number)).is_some() {
            return;
        }
        let waits = number > next
            && self.settings.delivery != Order::Immediate
            && self.settings.flaw != Flaw::SkipsGaps;
        self.disk.early.insert((from, number), waits.then_some(item));
        if waits {
            return context.note(Note::HeldBack);
        }
        self.deliver_item(from, number, item, context);
        while let Some(held) = self.disk.early.remove(&(from, next)) {
            if let Some(item) = held {
                self.deliver_item(from, next, item, context);
            }
            self.shop_mut().peers[from.index()].delivered = next;
            next += 1;
        }
    }

    fn deliver_item(&mut self, from: NodeId, number: u64, item: Item, context: &mut Context<'_, Self>) {
        match item {
            Item::Transfer(tickets, _) => {
                let records_channels = self.settings.flaw != Flaw::IgnoresChannels;
                let shop = self.shop_mut();
                shop.balance += tickets;
                for snapshot in &mut shop.snapshots {
                    let (in_flight, has_marker) = &mut snapshot.channels[from.index()];
                    if records_channels && !*has_marker {
                        *in_flight += tickets;
                    }
                }
                context.note(Note::Delivered);
                self.report(SnapshotStep::Received { from, number }, context);
            }
            Item::Marker(snapshot) => {
                while self.shop().snapshots.len() <= snapshot {
                    self.record(context);
                }
                let (in_flight, has_marker) = &mut self.shop_mut().snapshots[snapshot].channels[from.index()];
                *has_marker = true;
                let tickets = *in_flight;
                self.report(SnapshotStep::RecordedChannel { snapshot, from, tickets }, context);
            }
        }
    }

    fn report(&self, step: SnapshotStep, context: &mut Context<'_, Self>) {
        context.milestone(Milestone::Snapshot { step, is_fifo: self.settings.delivery != Order::Immediate });
    }
}
