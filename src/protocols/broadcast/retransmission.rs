//! Reliable channels: a node resends each message until the receiver acknowledges it (Cachin, Guerraoui and Rodrigues,
//! *Introduction to Reliable and Secure Distributed Programming*, 2011, sections 2.4.3 to 2.4.5).
//!
//! The unacknowledged messages are on disk, and a receiver syncs before it acknowledges, so a crash of either node only
//! delays a message. Every kind of message is already safe to receive twice.
//!
//! While the setting `retransmit` is off, no message is acknowledged, so the sender keeps them all. Switching it on then
//! repairs the earlier losses too.

use std::rc::Rc;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::durable::Durable;
use netsplit_sim::observe::caption::LogicalTime;

use super::{Body, Broadcast, Message, Note, Timer};
use crate::parts::durable_map::DurableMap;
use crate::parts::flow::{BATCH, Backoff, Receipts, Resend};
use crate::prelude::*;

#[derive(Clone, Default)]
pub(super) struct Retransmission {
    /// While the timer runs, this is the Lamport time at which it was set. The messages up to that time are overdue when
    /// it fires.
    timer_set_at: Option<u64>,
    peers: OrderedMap<NodeId, Peer>,
}

#[derive(Clone, Default)]
struct Peer {
    receipts: Receipts,
    backoff: Backoff,
    probes: usize,
}

/// For each receiver, the messages that it hasn't acknowledged, by id.
#[derive(Clone, Default)]
pub(super) struct Outbox(Vec<DurableMap<u64, Body>>);

impl Outbox {
    fn to(&mut self, receiver: NodeId) -> &mut DurableMap<u64, Body> {
        self.0.resize_with(self.0.len().max(receiver.index() + 1), DurableMap::default);
        &mut self.0[receiver.index()]
    }

    pub(super) fn len(&self) -> usize {
        self.0.iter().map(|messages| messages.as_map().len()).sum()
    }
}

impl Durable for Outbox {
    fn synced(&mut self) {
        self.0.iter_mut().for_each(Durable::synced);
    }

    fn lose_unsynced(&mut self) {
        self.0.iter_mut().for_each(Durable::lose_unsynced);
    }
}

#[watched]
impl Broadcast {
    /// Sends a message, and keeps it until it is acknowledged. An event sends at most one message to each node, so its
    /// Lamport timestamp identifies the message.
    pub(super) fn send(
        &mut self,
        to: NodeId,
        time: &Rc<LogicalTime>,
        body: Body,
        context: &mut Context<'_, Self>,
    ) {
        self.disk.outbox.to(to).insert(time.lamport, body.clone());
        let id = self.settings.retransmit.then_some(time.lamport);
        context.send(to, Message { time: Rc::clone(time), body, id });
        self.schedule_retransmission(context);
    }

    /// Whether a write is in a message that this node is going to resend.
    pub(super) fn will_resend(&self, op: OpId) -> bool {
        let mut messages = self.disk.outbox.0.iter().flat_map(|messages| messages.as_map().values());
        self.settings.retransmit
            && messages.any(|body| matches!(body, Body::Submit(update) if update.request.op == op))
    }

    pub(super) fn on_ack(&mut self, from: NodeId, id: u64) {
        self.disk.outbox.to(from).remove(&id);
        let Peer { receipts, backoff, .. } = self.retransmission.peers.or_default(from);
        receipts.acknowledge(id);
        *backoff = Backoff::default();
    }

    pub(super) fn schedule_retransmission(&mut self, context: &mut Context<'_, Self>) {
        if self.settings.retransmit
            && self.retransmission.timer_set_at.is_none()
            && self.disk.outbox.len() > 0
        {
            self.retransmission.timer_set_at = Some(self.disk.journal.time.lamport);
            context.set_timer(self.settings.resend, Timer::Resend);
        }
    }

    /// Resends the overdue messages. A node that has acknowledged nothing lately may be unreachable, so it gets only one.
    /// The messages take turns, because the node may be getting them while its acknowledgements are lost.
    pub(super) fn retransmit(&mut self, context: &mut Context<'_, Self>) {
        let (Some(last), true) = (self.retransmission.timer_set_at.take(), self.settings.retransmit) else {
            return;
        };
        let mut overdue = Vec::new();
        for to in self.others() {
            let Peer { receipts, backoff, probes } = self.retransmission.peers.or_default(to);
            let resend = receipts.next_resend(to, self.settings.resend, context);
            let messages = self.disk.outbox.to(to).as_map();
            let (below, skipped, count) = match (resend, probes.checked_rem(messages.len())) {
                (Resend::Probe, Some(turn)) if backoff.is_due() => {
                    *probes += 1;
                    (u64::MAX, turn, 1)
                }
                (Resend::Below(id), _) => (id, 0, BATCH),
                _ => continue,
            };
            for (&id, body) in
                messages.range(0..=last).take_while(|(id, _)| **id < below).skip(skipped).take(count)
            {
                receipts.record(id, self.disk.journal.time.lamport);
                overdue.push((to, id, body.clone()));
            }
        }
        if !overdue.is_empty() {
            context.note(Note::Resent);
            // Resending is an event of its own. With their first timestamps, the messages would violate the clock condition.
            let time = self.tick(None, context);
            for (to, id, body) in overdue {
                context.send(to, Message { time: Rc::clone(&time), body, id: Some(id) });
            }
        }
        self.schedule_retransmission(context);
    }
}
