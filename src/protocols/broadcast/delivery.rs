//! Sends broadcasts, and decides when a received one is delivered. The effect of a delivery is up to [`Broadcast::apply`].

use netsplit_sim::observe::milestone::{Milestone, Order};

use super::{Body, Broadcast, Flaw, Note, SEQUENCER, Update};
use crate::prelude::*;

#[watched]
impl Broadcast {
    /// Starts the broadcast of a client's request.
    pub(super) fn broadcast(&mut self, request: Request, context: &mut Context<'_, Self>) {
        let (origin, order) = (self.me, self.settings.delivery);
        let senders = if order == Order::Causal { 0..self.nodes } else { 0..0 };
        let after = senders.map(|sender| self.disk.delivered(order, NodeId(sender))).collect();
        let version = Version { counter: self.disk.journal.time.lamport + 1, node: origin };
        let update = Update { request, origin, order, number: 0, after, version };
        context.milestone(Milestone::Broadcast { op: request.op, order });
        if !self.is_submitted(request) {
            self.shop_mut().sales += 1;
        }
        if update.sender() == self.me {
            return self.publish(update, context);
        }
        let time = self.tick(None, context);
        self.disk.submitted.insert((request.op, origin, order), ());
        self.send(SEQUENCER, &time, Body::Submit(update.clone()), context);
        if self.settings.flaw == Flaw::DeliversOwnFirst {
            self.deliver(update, context);
        }
    }

    /// Whether this node has already sent the request to the sequencer. If the request arrives again, it is the same sale,
    /// and may still be delivered even though the shop has closed since.
    pub(super) fn is_submitted(&self, request: Request) -> bool {
        self.disk.submitted.get(&(request.op, self.me, self.settings.delivery)).is_some()
    }

    /// Gives a message this node's next sequence number, and sends it to all other nodes.
    pub(super) fn publish(&mut self, mut update: Update, context: &mut Context<'_, Self>) {
        let time = self.tick(None, context);
        update.number = self.disk.delivered(update.order, self.me) + 1;
        update.version = Version { counter: time.lamport, node: self.me };
        for to in self.others() {
            self.send(to, &time, Body::Broadcast(update.clone()), context);
        }
        self.receive(update, context);
    }

    /// Delivers a message and all that were waiting for it, or holds it back. Ignores a duplicate.
    pub(super) fn receive(&mut self, update: Update, context: &mut Context<'_, Self>) {
        if self.disk.has_received(&update) {
            return;
        }
        self.disk.mark_received(&update);
        // A wiped sender uses its numbers again, and the new message takes the place of the held one.
        if let Some(replaced) = self.disk.held_in_place_of(&update) {
            context.gives_up(replaced.request.op);
        }
        if !self.is_ready(&update) {
            context.note(Note::HeldBack);
            return self.disk.hold(update);
        }
        let order = update.order;
        let mut ready = Some(update);
        while let Some(update) = ready {
            self.disk.mark_delivered(&update);
            let is_own = update.origin == self.me && update.sender() != self.me;
            if !(is_own && self.settings.flaw == Flaw::DeliversOwnFirst) {
                self.deliver(update, context);
            }
            let mut next = (0..self.nodes).filter_map(|sender| self.disk.next_held(order, NodeId(sender)));
            ready = next.find(|held| self.is_ready(held)).cloned();
        }
    }

    /// Whether every message that must come before this one has been delivered.
    fn is_ready(&self, update: &Update) -> bool {
        let delivered = |sender| self.disk.delivered(update.order, sender);
        let is_next = update.number == delivered(update.sender()) + 1;
        match update.order {
            Order::Immediate => true,
            Order::Fifo | Order::Total => is_next || self.settings.flaw == Flaw::SkipsGaps,
            Order::Causal if self.settings.flaw == Flaw::ChecksOnlySender => is_next,
            Order::Causal => {
                is_next
                    && (0..).zip(&*update.after).all(|(sender, count)| delivered(NodeId(sender)) >= *count)
            }
        }
    }

    fn deliver(&mut self, update: Update, context: &mut Context<'_, Self>) {
        let Update { request, origin, order, .. } = update;
        context.note(Note::Delivered);
        context.milestone(Milestone::Delivered { op: request.op, origin, order });
        self.disk.journal.log.push((request.op, request.call));
        self.shop_mut().peers[origin.index()].sales += 1;
        self.apply(&update, context);
    }
}
