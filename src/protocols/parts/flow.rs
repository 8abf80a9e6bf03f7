//! Flow control, for every loop that resends. A sender can't tell a lost message from a late one, so on a thin link or behind a
//! slow disk its resends would make the delay worse, until nothing else gets through. Three rules prevent that:
//!
//! - Nothing is resent while the link still has a queue ([`is_congested`]), just as a full send buffer stops a writer on TCP,
//!   or while the receiver is still working through earlier requests ([`Replies`]).
//! - Only so much is in flight, and the rest waits to be sent in batches ([`Window`], [`Receipts`]).
//! - A node that stays silent is tried less often ([`Backoff`]).

use std::collections::VecDeque;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::time::Time;

use crate::prelude::*;

/// The most log entries, writes or hints that are sent together.
pub const BATCH: usize = 64;
/// The most that are sent to a node that may be unreachable.
pub const PROBE: usize = 8;
/// The batches that each acknowledgement releases. With two, a backlog's pace doubles per round trip, as in TCP's slow start.
pub const BATCHES_PER_ACK: usize = 2;

/// Whether the link to a node is too busy for a message that is repeated once per `interval`.
pub fn is_congested<P: Protocol>(to: NodeId, interval: Span, context: &Context<'_, P>) -> bool {
    context.send_queue(to).0 > interval.0 / 2
}

/// Spaces out the attempts to reach a silent node. After `STEADY` attempts the wait doubles, at most `DOUBLINGS` times. By
/// default the steady part is long, because most outages are short, and a longer wait delays the recovery from them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Backoff<const STEADY: u8 = 32, const DOUBLINGS: u8 = 2> {
    attempts: u8,
    skipped: u8,
}

impl<const STEADY: u8, const DOUBLINGS: u8> Backoff<STEADY, DOUBLINGS> {
    fn intervals(self) -> u8 {
        1 << self.attempts.saturating_sub(STEADY).min(DOUBLINGS)
    }

    /// Counts an attempt, and returns the time until the next one.
    pub fn next_wait(&mut self, interval: Span) -> Span {
        let wait = interval * u64::from(self.intervals());
        self.attempts = self.attempts.saturating_add(1);
        wait
    }

    /// For a timer that fires once per interval: whether to make an attempt this time.
    pub fn is_due(&mut self) -> bool {
        self.skipped += 1;
        let is_due = self.skipped >= self.intervals();
        if is_due {
            *self = Self { attempts: self.attempts.saturating_add(1), skipped: 0 };
        }
        is_due
    }
}

/// The bounds of a window, in messages. The upper one is etcd's.
const MIN_WINDOW: usize = 8;
const MAX_WINDOW: usize = 512;
/// After this many late acknowledgements in a row, the window is drained to find out whether the path has become longer.
const MAX_LATE: u8 = 64;
/// A node counts as down once it has ignored this many attempts.
const MAX_IGNORED: u8 = 8;

/// The messages in flight to a node that acknowledges a log up to an index.
///
/// The window stops growing once acknowledgements take twice the shortest round trip, because messages are then waiting in a queue
/// (Brakmo and Peterson, *TCP Vegas*, 1995). So a distant node gets a full pipeline, and a slow one gets few, large batches.
#[derive(Clone, Debug)]
pub struct Window {
    in_flight: VecDeque<Shipment>,
    limit: usize,
    shortest_round_trip: Span,
    late: u8,
    backoff: Backoff,
}

#[derive(Clone, Copy, Debug)]
struct Shipment {
    last: u64,
    sent: Time,
    /// Nothing else was in flight, so its round trip includes no queue of the sender's making.
    is_alone: bool,
}

impl Default for Window {
    fn default() -> Self {
        Self {
            in_flight: VecDeque::new(),
            limit: MAX_WINDOW,
            shortest_round_trip: Span::ZERO,
            late: 0,
            backoff: Backoff::default(),
        }
    }
}

impl Window {
    pub fn is_empty(&self) -> bool {
        self.in_flight.is_empty()
    }

    /// Whether another message may be in flight.
    pub fn has_room(&self) -> bool {
        self.is_empty() || self.in_flight.len() < self.limit && self.late < MAX_LATE
    }

    /// Whether to send a batch of a backlog now. It yields to a busy link, unless no acknowledgement is left to trigger it later.
    pub fn takes_batch<P: Protocol>(&self, to: NodeId, interval: Span, context: &Context<'_, P>) -> bool {
        self.is_empty() || self.has_room() && !is_congested(to, interval, context)
    }

    /// Records a message that ends at this index. If the sender has gone back, the later messages count as lost.
    pub fn record(&mut self, last: u64, now: Time) {
        while self.in_flight.pop_back_if(|shipment| shipment.last > last).is_some() {}
        if self.in_flight.back().is_none_or(|shipment| shipment.last < last) {
            self.in_flight.push_back(Shipment { last, sent: now, is_alone: self.is_empty() });
        }
    }

    /// Whether everything in flight is so new that the receiver can't have responded to it yet. An outage lengthens the measured
    /// round trip, so that counts only up to a limit.
    pub fn is_new(&self, now: Time) -> bool {
        self.in_flight
            .front()
            .is_some_and(|oldest| now.since(oldest.sent) < self.shortest_round_trip.min(Span::from_s(1)))
    }

    /// Counts everything in flight as lost.
    pub fn clear(&mut self) {
        self.in_flight.clear();
    }

    /// Records an acknowledgement, which the receiver may have held back for up to `delay`. Returns whether it freed any room.
    pub fn acknowledge(&mut self, index: u64, delay: Span, now: Time) -> bool {
        self.reset_backoff();
        let Some(&oldest) = self.in_flight.front().filter(|shipment| shipment.last <= index) else {
            return false;
        };
        let (before, round_trip) = (self.in_flight.len(), now.since(oldest.sent));
        while self.in_flight.pop_front_if(|shipment| shipment.last <= index).is_some() {}
        if oldest.is_alone || round_trip < self.shortest_round_trip {
            self.shortest_round_trip = round_trip;
        }
        if round_trip <= self.shortest_round_trip * 2 + delay {
            (self.limit, self.late) = (MAX_WINDOW.min(self.limit + before - self.in_flight.len()), 0);
        } else if before >= MIN_WINDOW {
            (self.limit, self.late) = (MIN_WINDOW.max(self.in_flight.len()), self.late.saturating_add(1));
        }
        true
    }

    pub fn reset_backoff(&mut self) {
        self.backoff = Backoff::default();
    }

    /// Called after each `interval` without progress. A node can't respond to what is still queued on its link, so that isn't silence.
    pub fn is_resend_due<P: Protocol>(
        &mut self,
        to: NodeId,
        interval: Span,
        context: &Context<'_, P>,
    ) -> bool {
        if is_congested(to, interval, context) {
            self.reset_backoff();
            return false;
        }
        self.backoff.is_due()
    }

    /// Whether the node is worth keeping log entries for. Without them it would need one snapshot after another, if each takes
    /// longer than the log lasts.
    pub fn is_responsive(&self) -> bool {
        self.backoff.attempts < MAX_IGNORED
    }
}

/// Follows a node that acknowledges messages one by one, so that only one batch of resends is in flight to it. The ids of messages
/// grow in the order in which they are first sent.
#[derive(Clone, Copy, Debug, Default)]
pub struct Receipts {
    has_responded: bool,
    /// A message below this id has been overtaken by a later one, so it is probably lost and not just queued.
    overtaken: u64,
    batch: Option<Batch>,
}

#[derive(Clone, Copy, Debug)]
struct Batch {
    last: u64,
    /// The highest id that had been sent before this batch.
    newest: u64,
}

/// The kind of resend that is due for a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Resend {
    Nothing,
    /// The node may be unreachable, so it gets only enough to find out.
    Probe,
    /// A batch of the messages below this id.
    Below(u64),
}

impl Receipts {
    /// Called once per `interval`.
    pub fn next_resend<P: Protocol>(
        &mut self,
        to: NodeId,
        interval: Span,
        context: &Context<'_, P>,
    ) -> Resend {
        match std::mem::take(&mut self.has_responded) {
            _ if is_congested(to, interval, context) => Resend::Nothing,
            false => Resend::Probe,
            true if self.batch.is_some() => Resend::Nothing,
            true => Resend::Below(self.overtaken),
        }
    }

    /// Records a probe or a batch by its last message. `newest` is the highest id so far.
    pub fn record(&mut self, last: u64, newest: u64) {
        self.batch = Some(Batch { last, newest });
    }

    /// Returns whether this acknowledgement ends the batch.
    pub fn acknowledge(&mut self, id: u64) -> bool {
        let ended = self.batch.take_if(|batch| id == batch.last || id > batch.newest);
        self.overtaken = self.overtaken.max(id).max(ended.map_or(0, |batch| batch.newest.saturating_add(1)));
        self.has_responded = true;
        ended.is_some()
    }
}

/// Each node's latest reply, for a protocol in which every request has its own timer. Requests are ranked by their age, with the
/// oldest lowest.
#[derive(Clone, Debug, Default)]
pub struct Replies(OrderedMap<NodeId, (u64, Time)>);

impl Replies {
    pub fn record<P: Protocol>(&mut self, from: NodeId, request: u64, context: &Context<'_, P>) {
        self.0.insert(from, (request, context.monotonic_clock()));
    }

    /// Whether a request that was sent an `interval` ago is probably still queued: on the link, or at a node that has just
    /// replied to an earlier one.
    pub fn is_queued<P: Protocol>(
        &self,
        to: NodeId,
        request: u64,
        interval: Span,
        context: &Context<'_, P>,
    ) -> bool {
        let is_behind = |&(latest, at): &(u64, Time)| {
            latest < request && context.monotonic_clock().since(at).0 < interval.0 / 2
        };
        is_congested(to, interval, context) || self.0.get(&to).is_some_and(is_behind)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ms(ms: u64) -> Time {
        Time::ZERO + Span::from_ms(ms)
    }

    /// Offers a write every millisecond for ten seconds to a node that handles one message at a time. Returns the latency of the
    /// last write that was acknowledged, and the most messages in flight during the last second.
    fn offer(round_trip_ms: impl Fn(u64) -> u64, service_ms: u64) -> (u64, usize) {
        let (mut window, mut acks) = (Window::default(), VecDeque::new());
        let (mut free_at, mut latency, mut most) = (0, 0, 0);
        for now in 0..10_000 {
            while let Some((_, write)) = acks.pop_front_if(|(at, _)| *at <= now) {
                window.acknowledge(write, Span::ZERO, ms(now));
                latency = now - write;
            }
            if window.has_room() {
                window.record(now, ms(now));
                free_at = free_at.max(now) + service_ms;
                acks.push_back((free_at + round_trip_ms(now), now));
            }
            most = if now < 9_000 { 0 } else { most.max(acks.len()) };
        }
        (latency, most)
    }

    #[test]
    fn a_distant_node_gets_a_full_pipeline_even_if_it_was_near_before() {
        assert_eq!(offer(|_| 150, 0), (150, 150));
        assert_eq!(offer(|now| if now < 1_000 { 10 } else { 150 }, 0), (150, 150));
    }

    #[test]
    fn a_slow_node_gets_few_messages_at_a_time() {
        assert_eq!(offer(|_| 1, 20).1, MIN_WINDOW);
        let (latency, most) = offer(|_| 150, 20);
        assert!(latency < 700 && most < 40, "{latency} ms, {most} messages");
    }

    #[test]
    fn attempts_are_steady_at_first_and_then_slow_down_to_a_limit() {
        let (mut ticking, mut waiting) = (Backoff::<2, 2>::default(), Backoff::<2, 2>::default());
        assert_eq!((1..=14).filter(|_| ticking.is_due()).collect::<Vec<_>>(), [1, 2, 3, 5, 9, 13]);
        assert_eq!([0; 6].map(|_| waiting.next_wait(Span(1)).0), [1, 1, 1, 2, 4, 4]);
    }

    #[test]
    fn a_batch_ends_with_its_last_message_or_a_later_one() {
        for (id, ends) in [(4, false), (5, true), (9, false), (10, true)] {
            let mut receipts = Receipts::default();
            receipts.record(5, 9);
            assert_eq!(receipts.acknowledge(id), ends, "{id}");
            assert_eq!(receipts.overtaken, if ends { 10 } else { id });
        }
    }
}
