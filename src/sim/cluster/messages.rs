//! Messages in flight: how they are sent, delivered and dropped.

use std::hash::Hash;
use std::rc::Rc;

use super::health_checks::{Check, CheckMessage};
use super::{Cluster, State};
use crate::collections::sorting::InOrder;
use crate::faults::edit::{CombinedEdit, Messages};
use crate::ids::{Endpoint, EndpointKind, EventId, MessageId, NodeId, OpId};
use crate::network::{Network, Passage};
use crate::node::Work;
use crate::observe::activity::{ActivityKind, Service};
use crate::protocol::{Answer, Ask, Label, Request, SessionToken, Token, Told};
use crate::queue::Due;
use crate::replicas::MessageSlot;
use crate::sharding::ShardMap;
use crate::time::{Span, Time};
use crate::trace::{DropCause, EventKind};

/// The size on the wire of a client's request, or of a response to it.
pub(super) const CLIENT_MESSAGE_BYTES: u32 = 64;
/// The size of each additional request in a batch.
pub(super) const FURTHER_REQUEST_BYTES: u32 = 32;

/// A message that has been sent but not yet handled. Its slot is reused afterwards.
#[derive(Clone)]
pub(super) struct Flight {
    pub(super) generation: u32,
    pub(super) stage: Stage,
    pub(super) payload: Option<Payload>,
    pub(super) message: MessageId,
    pub(super) from: Endpoint,
    pub(super) to: Endpoint,
    pub(super) label: Label,
    pub(super) sent_event: EventId,
    pub(super) sent: Time,
    /// When its last byte is on the link.
    pub(super) leaves: Time,
    pub(super) arrives: Time,
    /// The time at which the user put it on hold, if it is being held.
    pub(super) held: Option<Time>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Stage {
    Free,
    InFlight,
    Held,
    Queued,
}

#[derive(Clone, Hash)]
pub(super) enum Payload {
    Peer(MessageSlot),
    Request(Request, Option<Token>),
    Answer(OpId, Answer, Option<Token>),
    Ask(Ask, SessionToken),
    Told(Told, SessionToken),
    /// Several requests of a client in one message.
    Batch(Vec<(Request, Option<Token>)>),
    /// A redirect to this node, with the shard map for a client that caches it.
    Moved(OpId, NodeId, Rc<ShardMap>),
    Check(Box<(Check, CheckMessage)>),
}

impl Payload {
    pub(super) fn operations(&self) -> u16 {
        let operations = match self {
            Self::Request(..) => 1,
            Self::Batch(requests) => requests.len(),
            Self::Ask(ask, _) => ask.parts.len(),
            Self::Peer(_) | Self::Answer(..) | Self::Told(..) | Self::Moved(..) | Self::Check(_) => 0,
        };
        u16::try_from(operations).unwrap_or(u16::MAX)
    }
}

impl Cluster {
    pub(super) fn send(
        &mut self,
        cause: EventId,
        from: Endpoint,
        to: Endpoint,
        label: Label,
        payload: Payload,
    ) {
        let message = MessageId(self.state.messages);
        self.state.messages += 1;
        self.state.totals.messages += 1;
        self.state.totals.bytes += u64::from(label.bytes);
        if self.is_control(label.kind) {
            self.state.totals.control_messages += 1;
            self.state.totals.control_bytes += u64::from(label.bytes);
        }
        self.activity.bytes.push(label.bytes);
        self.record_carried(message, label, &payload);
        if self.observed.is_some() {
            self.observe_message(message, label.op, &payload);
        }
        let sent = EventKind::Sent { message, from, to, label: label.kind };
        let sent_event = self.record(cause, sent);
        payload.hash(&mut self.state.digest);
        if let Payload::Peer(content) = payload {
            self.state.replicas.digest(content, &mut self.state.digest);
        }
        let now = self.state.now;
        // The link draws its random numbers even for an edited message, so that later messages get the same
        // numbers.
        let mut passage = if from == to {
            // A node queues work for itself without the network.
            Passage::Arrives { leaves: now, at: now + Span(1), again: None }
        } else {
            self.state.network.send(from, to, label, now)
        };
        let mut combined = CombinedEdit::default();
        if !self.state.edits.messages.is_empty() {
            combined = self.state.edits.for_message(Messages { from, to, label: label.kind });
            passage = match passage {
                Passage::Arrives { .. } if combined.is_dropped => Passage::Lost(DropCause::Hand),
                Passage::Arrives { leaves, at, again } => Passage::Arrives {
                    leaves,
                    at: at + combined.delay,
                    again: again.map(|at| at + combined.delay),
                },
                lost => lost,
            };
        }
        match passage {
            Passage::Lost(why) => {
                self.discard(&payload);
                self.state.totals.dropped += 1;
                self.record(sent_event, EventKind::Dropped { message, from, to, why });
            }
            Passage::Arrives { leaves, at: arrives, again } => {
                // A flight is large. The usual one isn't borrowed, so it can be built in its slot.
                let flight = |payload, arrives| Flight {
                    generation: 0,
                    stage: Stage::InFlight,
                    payload: Some(payload),
                    message,
                    from,
                    to,
                    label,
                    sent_event,
                    sent: now,
                    leaves,
                    arrives,
                    held: None,
                };
                if let Some(arrives) = again {
                    self.launch_duplicate(flight(payload.clone(), arrives));
                }
                for nth in 1..=combined.copies {
                    self.launch_nth_copy(&flight(payload.clone(), arrives), nth);
                }
                self.launch(flight(payload, arrives));
            }
        }
    }

    fn record_carried(&mut self, message: MessageId, label: Label, payload: &Payload) {
        let carried = &mut self.activity.carried;
        if let Some(op) = label.op {
            carried.push((message, op));
        }
        let mut add = |op: OpId| {
            if Some(op) != label.op {
                carried.push((message, op));
            }
        };
        match payload {
            Payload::Peer(content) => self.state.replicas.carries(*content, &mut add),
            Payload::Batch(requests) => requests.iter().for_each(|(request, _)| add(request.op)),
            // A query is traced as a whole, so its first part identifies it.
            Payload::Ask(ask, _) => ask.parts.iter().take(1).for_each(|part| add(part.op)),
            Payload::Told(told, _) => {
                self.history
                    .queries
                    .get(told.query.0 as usize)
                    .into_iter()
                    .for_each(|query| add(query.first));
            }
            _ => {}
        }
    }

    /// The time since which a message has been in its receiver's queue, if it is there now.
    pub fn queued_since(&self, message: MessageId) -> Option<Time> {
        let mut flights = self.state.flights.iter().zip(&self.state.services);
        let queued = flights.find(|(flight, _)| flight.message == message && flight.stage == Stage::Queued);
        queued.map(|(_, service)| service.arrived)
    }

    /// Puts a duplicate in flight, with its own copy of the content.
    pub(super) fn launch_duplicate(&mut self, mut copy: Flight) {
        self.state.duplicated_at = Some(self.state.now);
        if let Some(Payload::Peer(content)) = &mut copy.payload {
            *content = self.state.replicas.duplicate(*content);
        }
        self.launch(copy);
    }

    #[inline(always)]
    fn launch(&mut self, mut flight: Flight) {
        let arrives = flight.arrives;
        let (slot, generation) = match self.state.free_flights.pop() {
            Some(slot) => {
                let old = &mut self.state.flights[slot as usize];
                flight.generation = old.generation;
                *old = flight;
                (slot, self.state.flights[slot as usize].generation)
            }
            None => {
                flight.generation = 0;
                self.state.flights.push(flight);
                ((self.state.flights.len() - 1) as u32, 0)
            }
        };
        self.state.queue.push(arrives, Due::Arrival { slot, generation });
    }

    /// Changes the quality of links. The messages that are queued on one leave at its new bandwidth, or else they would block a
    /// repaired link for as long as the thin one would have needed.
    pub(super) fn change_links(&mut self, change: &dyn Fn(&mut Network)) {
        let State { now, network, flights, queue, .. } = &mut self.state;
        let busy = network.busy_links(*now);
        change(network);
        for (from, to, before) in busy {
            let bandwidth = network.quality(from, to).bandwidth;
            if bandwidth == before {
                continue;
            }
            let scaled = |span: Span| {
                let nanoseconds = (u128::from(span.0) * u128::from(before)).checked_div(bandwidth.into());
                Span(nanoseconds.map_or(0, |long| long.min(u128::from(u64::MAX / 4)) as u64))
            };
            network.set_send_queue(from, to, *now + scaled(network.send_queue(from, to, *now)));
            let is_queued = |flight: &Flight| {
                (flight.from, flight.to, flight.stage) == (from, to, Stage::InFlight) && flight.leaves > *now
            };
            let mut queued: Vec<(u32, u32)> = (0..)
                .zip(flights.iter())
                .filter(|(_, flight)| is_queued(flight))
                .map(|(slot, flight)| (flight.message.0, slot))
                .collect();
            queued.put_in_order();
            for (_, slot) in queued {
                let flight = &mut flights[slot as usize];
                let (waits, travels) =
                    (scaled(flight.leaves.since(*now)), flight.arrives.since(flight.leaves));
                (flight.leaves, flight.arrives) = (*now + waits, *now + waits + travels);
                flight.generation = flight.generation.wrapping_add(1);
                queue.push(flight.arrives, Due::Arrival { slot, generation: flight.generation });
            }
        }
    }

    /// Frees a flight's slot and returns its payload.
    #[inline(always)]
    pub(super) fn land(&mut self, slot: u32) -> Payload {
        let flight = &mut self.state.flights[slot as usize];
        flight.stage = Stage::Free;
        flight.generation = flight.generation.wrapping_add(1);
        self.state.free_flights.push(slot);
        flight.payload.take().expect("a flight that is not free has a payload")
    }

    fn discard(&mut self, payload: &Payload) {
        if let Payload::Peer(content) = payload {
            self.state.replicas.discard(*content);
        }
    }

    pub(super) fn drop_flight(&mut self, slot: u32, why: DropCause) {
        let Flight { message, from, to, sent_event, .. } = self.state.flights[slot as usize];
        let payload = self.land(slot);
        self.discard(&payload);
        self.state.totals.dropped += 1;
        self.record(sent_event, EventKind::Dropped { message, from, to, why });
    }

    /// Whether a node sheds a new request, because its queue is too long or too slow.
    fn is_too_busy(&self, id: NodeId) -> bool {
        let node = &self.state.nodes[id.index()];
        let came = |work: &Work| {
            if let Work::Message { slot } = work {
                Some(self.state.flights[*slot as usize].arrives)
            } else {
                None
            }
        };
        let mut waiting = node.ready.iter().chain(node.line.iter().skip(node.at_work));
        let mut is_late =
            || waiting.find_map(came).is_some_and(|came| self.state.now.since(came) > node.setup.shed);
        (node.setup.queue > 0
            && node.ready.len() + node.line.len() - node.at_work >= node.setup.queue as usize)
            || (node.setup.shed > Span::ZERO && is_late())
    }

    pub(super) fn arrive(&mut self, slot: u32, generation: u32) {
        let flight = &mut self.state.flights[slot as usize];
        if flight.generation != generation || flight.stage != Stage::InFlight {
            return;
        }
        match flight.to.kind() {
            EndpointKind::Client(client) => {
                let Flight { message, from, to, label, sent_event, .. } = *flight;
                let payload = self.land(slot);
                let delivered = EventKind::Delivered { message, from, to, label: label.kind };
                let cause = self.record(sent_event, delivered);
                if let Some(node) = from.node() {
                    self.heard_from(client, node);
                }
                match payload {
                    Payload::Moved(op, node, map) => {
                        self.refresh_map(client, map);
                        self.answered(cause, from, client, op, Answer::Moved(node), None);
                    }
                    Payload::Answer(op, answer, token) => {
                        self.answered(cause, from, client, op, answer, token);
                    }
                    Payload::Told(told, session) => {
                        self.state.clients[client.index()].session.merge(&session);
                        self.told(cause, told);
                    }
                    Payload::Check(check) => self.receive_check(cause, from, to, *check),
                    Payload::Peer(_) | Payload::Request(..) | Payload::Ask(..) | Payload::Batch(_) => {}
                }
            }
            EndpointKind::Node(node)
                if !self.state.nodes[node.index()].runs || self.state.is_absent(node) =>
            {
                self.drop_flight(slot, DropCause::NodeDown);
            }
            EndpointKind::Node(node) => {
                if self.is_too_busy(node) && self.may_be_shed(slot) {
                    return self.drop_flight(slot, DropCause::Busy);
                }
                let receiver = &self.state.nodes[node.index()];
                // If processing takes no time, the message skips the queue.
                if !receiver.takes_time() && !receiver.paused && receiver.line.is_empty() {
                    return self.deliver(node, slot);
                }
                self.state.flights[slot as usize].stage = Stage::Queued;
                self.state.nodes[node.index()].line.push_back(Work::Message { slot });
                self.note(node, ActivityKind::Came);
                let now = self.state.now;
                let service = Service { event: EventId::NONE, arrived: now, began: now, finished: now };
                self.state.services.resize(self.state.flights.len(), service);
                self.state.services[slot as usize] = service;
                self.serve(node);
            }
        }
    }
}
