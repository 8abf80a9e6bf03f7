//! An index of the trace for the space-time diagram. It grows with the trace, and holds the events of every line, the send and
//! end events of every message, and which events are routine. So the cost of a picture depends only on what is in view, however
//! long the run is. The thinned part of the trace is left out.
//!
//! Which events are **routine** is derived from the trace, not from names. A node's timer is routine if it set itself: its
//! cause, followed back to the last timer or operation, is the same timer of the same node, and the operation that started the
//! chain is complete. Everything that it causes up to the next timer is its round, such as heartbeats and their replies. A
//! round is not routine if it has an effect: a value becomes visible on a replica, the protocol notes something, or a client
//! learns something.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use netsplit_sim::history::History;
use netsplit_sim::ids::{Endpoint, EndpointKind, EventId, MessageId};
use netsplit_sim::tail::Tail;
use netsplit_sim::trace::{Event, EventKind, Trace};

use crate::views::causality::{NOWHERE, endpoint_of};

/// No event, no message, no origin.
pub(super) const NONE: u32 = u32::MAX;
/// Marks an origin that is an operation or a query. The other bits are the event of its call.
const CALLED: u32 = 1 << 31;
const BLOCK: usize = 256;

#[derive(Clone, Debug, Default)]
pub(crate) struct Index {
    nodes: usize,
    pub(super) lines: Tail<u16>,
    /// By event: the timer event that it goes back to, or [`CALLED`] and the event of a call. For a timer event: the
    /// call that started its chain.
    origin: Tail<u32>,
    periodic_timers: BTreeSet<u32>,
    /// Timer events whose round had an effect, with the first event that did.
    effects: BTreeMap<u32, u32>,
    pub(super) of_line: Vec<Vec<u32>>,
    /// By message: its send event, and its first end event or [`NONE`].
    messages: Tail<(u32, u32)>,
    /// Further ends of duplicated messages.
    duplicate_ends: BTreeSet<(u32, u32)>,
    /// By block of messages: the latest end.
    reach: Vec<u32>,
    pub(super) open: BTreeSet<u32>,
    /// The shortest length of the trace since the last update.
    shortest: usize,
}

impl Index {
    /// Notes the trace's current length. Events beyond it are removed at the next update.
    pub(crate) fn truncate(&mut self, length: usize) {
        self.shortest = self.shortest.min(length);
    }

    /// Indexes the new events. Returns whether any were removed.
    pub(super) fn follow(&mut self, trace: &Trace, history: &History, nodes: usize, clients: usize) -> bool {
        let first = trace.whole_from();
        let is_other =
            self.nodes != nodes || self.of_line.len() != nodes + clients || self.lines.start() != first;
        if is_other {
            let (lines, origin) = (Tail::new(first, Vec::new()), Tail::new(first, Vec::new()));
            *self =
                Self { nodes, lines, origin, of_line: vec![Vec::new(); nodes + clients], ..Self::default() };
        }
        let kept = self.shortest.clamp(first, trace.len());
        let is_cut = kept < self.lines.end();
        if is_cut {
            self.cut(kept as u32);
        }
        for (id, event) in trace.numbered(self.lines.end()) {
            self.add(id.0, event, trace, history);
        }
        self.shortest = self.lines.end();
        is_cut || is_other
    }

    fn cut(&mut self, length: u32) {
        self.lines.truncate(length as usize);
        self.origin.truncate(length as usize);
        self.periodic_timers.retain(|timer| *timer < length);
        self.effects.retain(|timer, first| *timer < length && *first < length);
        for events in &mut self.of_line {
            events.truncate(events.partition_point(|event| *event < length));
        }
        self.messages.truncate(self.messages.partition_point(|(sent, _)| *sent < length));
        for (_, end) in self.messages.iter_mut().filter(|(_, end)| *end >= length) {
            *end = NONE;
        }
        self.duplicate_ends.retain(|(_, end)| *end < length);
        self.reach.fill(0);
        self.open.clear();
        let firsts = self
            .messages
            .since(0)
            .iter()
            .zip(self.messages.start() as u32..)
            .map(|((_, end), message)| (message, *end));
        for (message, end) in firsts.chain(self.duplicate_ends.iter().copied()) {
            if end == NONE {
                self.open.insert(message);
            } else {
                let reach = &mut self.reach[message as usize / BLOCK];
                *reach = (*reach).max(end);
            }
        }
    }

    fn add(&mut self, id: u32, event: &Event, trace: &Trace, history: &History) {
        let line = endpoint_of(event.kind, history).map_or(NOWHERE, |endpoint| self.line(endpoint));
        self.lines.push(line);
        if let Some(events) = self.of_line.get_mut(usize::from(line)) {
            events.push(id);
        }
        let origin = self.origin_of(id, event, trace, history);
        self.origin.push(origin);
        match event.kind {
            EventKind::Sent { message, .. } => {
                if self.messages.end() != message.0 as usize {
                    self.messages = Tail::new(message.0 as usize, Vec::new());
                }
                self.messages.push((id, NONE));
                self.reach.resize(self.messages.end().div_ceil(BLOCK), 0);
                self.open.insert(message.0);
            }
            EventKind::Delivered { message, .. } | EventKind::Dropped { message, .. } => {
                self.end(message.0, id);
            }
            _ => {}
        }
        let has_effect = matches!(
            event.kind,
            EventKind::Visible { .. }
                | EventKind::Noted { .. }
                | EventKind::Returned { .. }
                | EventKind::Told { .. }
                | EventKind::Retried { .. }
        );
        if has_effect && origin < CALLED {
            self.effects.entry(origin).or_insert(id);
        }
    }

    fn origin_of(&mut self, id: u32, event: &Event, trace: &Trace, history: &History) -> u32 {
        let cause = event.cause.0;
        let inherited = match trace.get(cause as usize).map(|cause| cause.kind) {
            Some(EventKind::TimerFired { .. }) => cause,
            Some(_) => self.origin.get(cause as usize).copied().unwrap_or(NONE),
            None => NONE,
        };
        match event.kind {
            EventKind::Invoked { .. } | EventKind::Asked { .. } => CALLED | id,
            EventKind::TimerFired { node, label } => {
                if inherited >= CALLED {
                    return inherited;
                }
                let before = trace.get(inherited as usize).map(|event| event.kind);
                if before != Some(EventKind::TimerFired { node, label }) {
                    return NONE;
                }
                // The same timer of the same node again.
                let root = self.origin.get(inherited as usize).copied().unwrap_or(NONE);
                if !is_pending(root, id, trace, history) {
                    self.periodic_timers.insert(id);
                }
                root
            }
            _ => inherited,
        }
    }

    fn end(&mut self, message: u32, id: u32) {
        let Some((_, end)) = self.messages.get_mut(message as usize) else { return };
        if *end == NONE {
            *end = id;
        } else {
            self.duplicate_ends.insert((message, id));
        }
        self.reach[message as usize / BLOCK] = id;
        self.open.remove(&message);
    }

    pub(super) fn line(&self, endpoint: Endpoint) -> u16 {
        match endpoint.kind() {
            EndpointKind::Node(node) => node.0,
            EndpointKind::Client(client) => self.nodes as u16 + client.0,
        }
    }

    pub(super) fn line_of(&self, event: u32) -> u16 {
        self.lines.get(event as usize).copied().unwrap_or(NOWHERE)
    }

    pub(super) fn is_routine(&self, event: u32) -> bool {
        let of = || self.origin.get(event as usize).copied().unwrap_or(NONE);
        let round = if self.periodic_timers.contains(&event) { event } else { of() };
        self.periodic_timers.contains(&round) && !self.effects.contains_key(&round)
    }

    pub(super) fn sent(&self, message: MessageId) -> Option<EventId> {
        self.messages.get(message.0 as usize).map(|(sent, _)| EventId(*sent))
    }

    pub(super) fn ends(&self, message: MessageId) -> impl Iterator<Item = u32> {
        let first = self.messages.get(message.0 as usize).map(|(_, end)| *end).filter(|end| *end != NONE);
        let duplicate_ends = self.duplicate_ends.range((message.0, 0)..=(message.0, NONE));
        first.into_iter().chain(duplicate_ends.map(|(_, end)| *end))
    }

    pub(super) fn count(&self, events: &Range<u32>) -> usize {
        let place = |event| self.messages.partition_point(|(sent, _)| *sent < event);
        place(events.end) - place(events.start)
    }

    /// The messages that were in flight during these events and have ended since. Only those whose number is a multiple of
    /// `stride`.
    pub(super) fn ended(&self, events: &Range<u32>, stride: usize) -> impl Iterator<Item = u32> {
        let start = events.start;
        let last = self.messages.partition_point(|(sent, _)| *sent < events.end);
        let blocks = self.reach.iter().enumerate().take(last.div_ceil(BLOCK));
        let numbers = blocks.filter(move |(_, reach)| **reach >= start).flat_map(move |(block, _)| {
            let first = (block * BLOCK).next_multiple_of(stride);
            (first..last.min((block + 1) * BLOCK)).step_by(stride)
        });
        let numbers = numbers.map(|message| message as u32);
        numbers.filter(move |message| self.ends(MessageId(*message)).any(|end| end >= start))
    }
}

/// Whether the operation or query of a call was still incomplete at an event.
fn is_pending(root: u32, at: u32, trace: &Trace, history: &History) -> bool {
    if root == NONE || root < CALLED {
        return false;
    }
    let (operations, queries) = (&history.operations, &history.queries);
    let returned = match trace.get((root & !CALLED) as usize).map(|event| event.kind) {
        Some(EventKind::Invoked { op }) => operations.get(op.index()).map(|op| op.returned_event),
        Some(EventKind::Asked { query }) => queries.get(query.0 as usize).map(|query| query.returned_event),
        _ => None,
    };
    // An operation without a known end is still pending.
    returned.is_none_or(|returned| returned.0 >= at)
}
