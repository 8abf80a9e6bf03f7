//! Derives a request's critical path by following the causes of its response backwards.
//!
//! An event has one cause, so the chain of causes doesn't always lead back to the call. For example, a write may leave the leader
//! in a batch that an earlier write's acknowledgement triggered. The chain is then cut at the earliest node that already had the
//! request. The time since the request arrived there becomes a wait, and the walk continues from that arrival.

use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::Status;
use netsplit_sim::ids::{Endpoint, EventId};
use netsplit_sim::time::Time;
use netsplit_sim::trace::{Event, EventKind};

use super::{Fate, Hop, HopRole, Part, PartKind, Request, Stop, hops};

/// The most causes to follow in search of the timer or the request that a wait was for.
const MAX_CAUSES: usize = 64;

/// A step of the critical path. The steps are collected backwards.
#[derive(Clone, Copy)]
enum Step {
    /// A message was handled in this event.
    Message(EventId),
    Wait(Part),
}

/// Returns the parts, and marks the critical hops. It adds those that don't belong to the request by themselves, such as the
/// votes of an election that the request waited for.
pub(super) fn critical(
    request: &Request<'_>,
    hops: &mut Vec<Hop>,
    response: Option<EventId>,
    stop: Option<&Stop>,
    end: Time,
) -> Vec<Part> {
    let walk = Walk { request, hops };
    let place = stop.map_or(request.operation.client.into(), |stop| stop.place);
    let queued = stop.and_then(|stop| stop.queued);
    let sent = queued.and_then(|message| hops::position(hops, message)).map(|index| hops[index].sent_event);
    let last = response.or(sent).or_else(|| walk.arrival(place, end, EventId::NONE));
    let steps = walk.back_from(last.unwrap_or(request.operation.invoked_event));
    let trace = request.cluster.trace();
    for step in &steps {
        if let Step::Message(event) = *step {
            add_hop(request, hops, event);
        }
    }
    for index in 0..hops.len() {
        hops[index].parent =
            hops::handled_in(request.cluster, hops, trace[hops[index].sent_event.index()].cause);
    }
    let mut parts = Parts { cluster: request.cluster, list: Vec::new(), end: request.operation.invoked };
    for step in steps.into_iter().rev() {
        match step {
            Step::Wait(part) => parts.add(part.end, part.place, part.kind),
            Step::Message(event) => {
                let index = hops::handled_in(request.cluster, hops, event).expect("the hop was added");
                parts.add_message(&hops[index], index);
            }
        }
    }
    if let Some(index) = queued.and_then(|message| hops::position(hops, message))
        && let Some(arrived) = hops[index].arrived()
    {
        hops[index].role = HopRole::Critical;
        if !hops[index].is_local() {
            parts.add(arrived, place, PartKind::Network(index));
        }
        parts.add(end, place, PartKind::Queue);
    }
    parts.add(end, place, PartKind::NoResponse);
    parts.list
}

/// Makes the message that was handled in an event a critical hop.
fn add_hop(request: &Request<'_>, hops: &mut Vec<Hop>, id: EventId) {
    let trace = request.cluster.trace();
    let event = &trace[id.index()];
    let EventKind::Delivered { message, from, to, label } = event.kind else { return };
    let mut hop = hops::sent(event.cause, trace[event.cause.index()].at, message, [from, to], label);
    (hop.fate, hop.role) = (hops::fate(request.cluster, id, event), HopRole::Critical);
    match hops.binary_search_by_key(&message, |hop| hop.message) {
        Ok(index) => hops[index] = hop,
        Err(index) => hops.insert(index, hop),
    }
}

struct Walk<'a> {
    request: &'a Request<'a>,
    hops: &'a [Hop],
}

impl Walk<'_> {
    fn event(&self, id: EventId) -> &Event {
        &self.request.cluster.trace()[id.index()]
    }

    fn back_from(&self, mut last: EventId) -> Vec<Step> {
        let called = self.request.operation.invoked_event;
        let mut steps = Vec::new();
        while last != called {
            let mut chain = self.causes(last);
            let Some((index, place, arrival)) = self.cut(&chain) else {
                self.add_steps(&chain, &mut steps);
                break;
            };
            chain.truncate(index + 1);
            self.add_steps(&chain, &mut steps);
            let (start, end) = (self.event(arrival).at, self.event(chain[index]).at);
            steps.push(Step::Wait(Part { start, end, place, kind: self.waited_for(chain[index]) }));
            last = arrival;
        }
        steps
    }

    /// Returns the index of the earliest event of a chain whose place had the request, that place, and the request's arrival
    /// there. Returns `None` if the whole chain leads from the call.
    fn cut(&self, chain: &[EventId]) -> Option<(usize, Endpoint, EventId)> {
        let (client, called) = (self.request.operation.client.into(), self.request.operation.invoked_event);
        let (mut cut, mut earliest) = ((0, client, called), called);
        for (index, &id) in chain.iter().enumerate() {
            if id < earliest {
                break;
            }
            if id == called {
                return None;
            }
            let Some(place) = self.handler(id) else { continue };
            let Some(arrival) = self.arrival(place, Time::MAX, id) else { continue };
            cut = (index, place, arrival);
            let delivery =
                chain[index..].iter().find(|id| matches!(self.event(**id).kind, EventKind::Delivered { .. }));
            if delivery.is_some_and(|id| hops::handled_in(self.request.cluster, self.hops, *id).is_some()) {
                continue;
            }
            // If the request first reached this node by another route, the chain says nothing about the time before that.
            let first = self
                .hops
                .iter()
                .filter(|hop| hop.to == place && place != client)
                .filter_map(Hop::handled)
                .min();
            if let Some(first) = first.filter(|first| chain.binary_search_by(|id| first.cmp(id)).is_err()) {
                earliest = earliest.max(first);
            }
        }
        Some(cut)
    }

    /// An event and its causes since the call, the latest first.
    fn causes(&self, last: EventId) -> Vec<EventId> {
        let called = self.request.operation.invoked_event;
        let cause = |id: &EventId| Some(self.event(*id).cause).filter(|cause| (called..*id).contains(cause));
        std::iter::successors(Some(last), cause).collect()
    }

    /// The place at which an event starts a handler, or sends a batch.
    fn handler(&self, id: EventId) -> Option<Endpoint> {
        match self.event(id).kind {
            EventKind::Delivered { to, .. } => Some(to),
            EventKind::TimerFired { node, .. } => Some(node.into()),
            // A restart or a command runs a handler without an event of its own.
            EventKind::Sent { from, .. } => Some(from),
            _ => None,
        }
    }

    /// The event in which the request last reached a place before an instant and an event. A repetition of a message is ignored.
    fn arrival(&self, place: Endpoint, until: Time, before: EventId) -> Option<EventId> {
        let is_in_time = |event: &EventId| *event < before && self.event(*event).at <= until;
        let arrived =
            self.hops.iter().filter(|hop| hop.to == place && hop.handled().filter(is_in_time).is_some());
        let latest = arrived.clone().max_by_key(|hop| hop.handled());
        let first = latest.and_then(|latest| {
            arrived
                .filter(|hop| (hop.from, hop.label) == (latest.from, latest.label))
                .filter_map(Hop::handled)
                .min()
        });
        let operation = &self.request.operation;
        first.or((place == operation.client.into()).then_some(operation.invoked_event))
    }

    /// Adds the steps between the events of a chain.
    fn add_steps(&self, chain: &[EventId], steps: &mut Vec<Step>) {
        let client = self.request.operation.client.into();
        for pair in chain.windows(2) {
            let (event, cause) = (self.event(pair[0]), self.event(pair[1]));
            let (place, kind) = match event.kind {
                EventKind::Delivered { .. } => {
                    steps.push(Step::Message(pair[0]));
                    continue;
                }
                // A node's messages leave as soon as the handler's changes are on disk.
                EventKind::Sent { from, .. } if from.node().is_some() => (from, PartKind::Disk),
                EventKind::Sent { from, .. } => (from, PartKind::Batch),
                EventKind::TimerFired { node, label } => (node.into(), PartKind::Timer { node, label }),
                EventKind::Retried { .. } => (client, PartKind::Retry),
                _ => (client, PartKind::Waiting),
            };
            steps.push(Step::Wait(Part { start: cause.at, end: event.at, place, kind }));
        }
    }

    /// Finds the timer or the other request that led to an event.
    fn waited_for(&self, id: EventId) -> PartKind {
        let cluster = self.request.cluster;
        if matches!(self.event(id).kind, EventKind::Sent { from, .. } if from.client().is_some()) {
            return PartKind::Batch;
        }
        let causes =
            std::iter::successors(Some(self.event(id)), |event| cluster.trace().get(event.cause.index()));
        let reason = |event: &Event| match event.kind {
            EventKind::TimerFired { node, label } => Some(PartKind::Timer { node, label }),
            EventKind::Invoked { op } if !self.request.ops.contains(&op.0) => Some(PartKind::Behind(op)),
            EventKind::Sent { message, .. } => cluster
                .activity()
                .carried_by(message)
                .find(|op| !self.request.ops.contains(&op.0))
                .map(PartKind::Behind),
            _ => None,
        };
        causes.take(MAX_CAUSES).find_map(reason).unwrap_or(PartKind::Waiting)
    }
}

/// Parts that follow each other without gaps.
struct Parts<'a> {
    cluster: &'a Cluster,
    list: Vec<Part>,
    end: Time,
}

impl Parts<'_> {
    /// Continues the list until an instant. Any time for which the responsible node was paused becomes a part of its own.
    fn add(&mut self, end: Time, place: Endpoint, kind: PartKind) {
        let responsible = match kind {
            PartKind::Network(_) => None,
            PartKind::Timer { node, .. } => Some(node),
            _ => place.node(),
        };
        let mut current = (place, kind);
        for &(at, node, status) in &self.cluster.activity().statuses {
            if Some(node) == responsible && at < end {
                self.push(at.max(self.end), current);
                current =
                    if status == Status::Paused { (node.into(), PartKind::Paused) } else { (place, kind) };
            }
        }
        self.push(end, current);
    }

    /// Only a message is listed if it took no time.
    fn push(&mut self, end: Time, (place, kind): (Endpoint, PartKind)) {
        let start = std::mem::replace(&mut self.end, end);
        match self.list.last_mut() {
            Some(last) if (last.place, last.kind) == (place, kind) => last.end = end,
            _ if end > start || matches!(kind, PartKind::Network(_)) => {
                self.list.push(Part { start, end, place, kind });
            }
            _ => {}
        }
    }

    fn add_message(&mut self, hop: &Hop, index: usize) {
        let Fate::Handled { arrived, at, event } = hop.fate else { return };
        let service = self.cluster.activity().service(event);
        if !hop.is_local() {
            self.add(arrived, hop.to, PartKind::Network(index));
        } else if service.is_none() {
            self.add(arrived, hop.to, PartKind::Processing);
        }
        if let Some(service) = service {
            if service.began > arrived {
                self.add(service.began, hop.to, PartKind::Queue);
            }
            self.add(service.finished, hop.to, PartKind::Processing);
            // The node was still flushing the changes of another message.
            self.add(at, hop.to, PartKind::Disk);
        }
    }
}
