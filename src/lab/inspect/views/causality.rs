//! The happened-before relation, after Lamport, *Time, clocks, and the ordering of events in a distributed system* (1978).
//!
//! An event happened before another if it came earlier on the same line (a node or a client), if it sent a message that the
//! other received, or if a chain of such steps leads from one to the other. Two events are concurrent if neither happened
//! before the other: neither could know of the other, whatever their timestamps say.
//!
//! The trace gives the order of the events on each line, and every other step is an event's `cause`: the cause of a receipt is
//! the send. (Most causes are on the same line, and add nothing.) An event on no line, such as the loss of a message or a step
//! of the script, comes after its cause and before its effects, and is otherwise unordered.
//!
//! On each line, the past of an event is everything up to some event, its frontier, and the future is everything from some
//! event on. So each takes one number per line, found in one pass over the trace, and testing whether an event belongs to it
//! takes one comparison. This is the vector clock (Fidge 1988; Mattern 1989) of a single event.

use std::cmp::Ordering;

use netsplit_sim::collections::tail::Tail;
use netsplit_sim::history::History;
use netsplit_sim::ids::{Endpoint, EventId};
use netsplit_sim::trace::{EventKind, Trace};

pub const NOWHERE: u16 = u16::MAX;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Relation {
    Same,
    Before,
    After,
    /// Neither could know of the other.
    Concurrent,
}

pub fn endpoint_of(kind: EventKind, history: &History) -> Option<Endpoint> {
    match kind {
        EventKind::Sent { from, .. } => Some(from),
        EventKind::Delivered { to, .. } => Some(to),
        EventKind::TimerFired { node, .. }
        | EventKind::Visible { node, .. }
        | EventKind::Started { node }
        | EventKind::Noted { node, .. }
        | EventKind::Hiccup { node, .. } => Some(node.into()),
        EventKind::Invoked { op } | EventKind::Retried { op, .. } | EventKind::Returned { op } => {
            history.operations.get(op.index()).map(|operation| operation.client.into())
        }
        EventKind::Asked { query } | EventKind::Told { query } => {
            history.queries.get(query.0 as usize).map(|query| query.client.into())
        }
        EventKind::Dropped { .. }
        | EventKind::Held { .. }
        | EventKind::Released { .. }
        | EventKind::Acted { .. } => None,
    }
}

/// The causal past and future of one event, in a trace that may still grow.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Causality {
    pub anchor: EventId,
    pub before: usize,
    pub after: usize,
    pub concurrent: usize,
    /// By line: events below this number belong to the past.
    past: Vec<u32>,
    /// By line: events from this number on belong to the future.
    future: Vec<u32>,
    /// Events on no line that belong to the past or to the future, in order.
    outside: Vec<u32>,
    /// The number of trace events processed so far.
    seen: usize,
}

impl Causality {
    pub fn new(anchor: EventId, lines: usize) -> Self {
        Self {
            anchor,
            before: 0,
            after: 0,
            concurrent: 0,
            past: vec![0; lines],
            future: vec![u32::MAX; lines],
            outside: Vec::new(),
            seen: 0,
        }
    }

    /// Processes the new events of the trace. `lines` has the line of each relevant event, including the anchor.
    pub fn follow(&mut self, trace: &Trace, lines: &Tail<u16>) {
        if self.seen == 0 && self.anchor.index() < trace.len() {
            self.look_back(trace, lines);
        }
        for (EventId(id), event) in trace.numbered(self.seen) {
            let line = line_of(lines, id);
            let is_known = self.future.get(usize::from(line)).is_some_and(|first| *first <= id);
            let cause = || self.relation(event.cause, line_of(lines, event.cause.0));
            let is_future = is_known || matches!(cause(), Relation::Same | Relation::After);
            if is_future && !is_known {
                match self.future.get_mut(usize::from(line)) {
                    Some(first) => *first = id,
                    None => self.outside.push(id),
                }
            }
            self.after += usize::from(line != NOWHERE && is_future);
            self.concurrent += usize::from(line != NOWHERE && !is_future);
        }
        self.seen = self.seen.max(trace.len());
    }

    /// Finds the anchor's past. Going backwards, each event is visited after all of its effects, so it is already known whether
    /// it belongs to the past. If it does, so do its cause and everything before that on the cause's line.
    fn look_back(&mut self, trace: &Trace, lines: &Tail<u16>) {
        let anchor = self.anchor.0;
        let line = usize::from(line_of(lines, anchor));
        if let (Some(bound), Some(first)) = (self.past.get_mut(line), self.future.get_mut(line)) {
            (*bound, *first) = (anchor, anchor + 1);
        }
        self.add_cause(trace, lines, anchor);
        for event in (lines.start() as u32..anchor).rev() {
            let line = line_of(lines, event);
            let is_past = self.relation(EventId(event), line) == Relation::Before;
            if is_past {
                self.add_cause(trace, lines, event);
            }
            self.before += usize::from(line != NOWHERE && is_past);
            self.concurrent += usize::from(line != NOWHERE && !is_past);
        }
        self.seen = self.anchor.index() + 1;
    }

    fn add_cause(&mut self, trace: &Trace, lines: &Tail<u16>, of: u32) {
        let cause = trace[of as usize].cause.0;
        if cause >= of {
            return;
        }
        match self.past.get_mut(usize::from(line_of(lines, cause))) {
            Some(bound) => *bound = (*bound).max(cause + 1),
            None => {
                if let Err(place) = self.outside.binary_search(&cause) {
                    self.outside.insert(place, cause);
                }
            }
        }
    }

    /// The last event of the past and the first event of the future on a line other than the anchor's.
    pub fn frontiers(&self, line: u16) -> [Option<EventId>; 2] {
        let past = self.past.get(usize::from(line)).and_then(|bound| bound.checked_sub(1));
        let future = self.future.get(usize::from(line)).copied().filter(|first| *first != u32::MAX);
        [past, future].map(|event| event.map(EventId))
    }

    pub fn relation(&self, event: EventId, line: u16) -> Relation {
        let line = usize::from(line);
        let is_outside = || self.outside.binary_search(&event.0).is_ok();
        match event.cmp(&self.anchor) {
            Ordering::Equal => Relation::Same,
            Ordering::Less if self.past.get(line).map_or_else(is_outside, |bound| event.0 < *bound) => {
                Relation::Before
            }
            Ordering::Greater if self.future.get(line).map_or_else(is_outside, |first| event.0 >= *first) => {
                Relation::After
            }
            _ => Relation::Concurrent,
        }
    }
}

fn line_of(lines: &Tail<u16>, event: u32) -> u16 {
    lines.get(event as usize).copied().unwrap_or(NOWHERE)
}

#[cfg(test)]
mod tests {
    use netsplit_sim::time::Time;
    use netsplit_sim::trace::Event;
    use netsplit_test_seeds::scaled;

    use super::*;

    fn follow(causality: &mut Causality, trace: &[Event], lines: &[u16]) {
        causality.follow(&trace.to_vec().into(), &Tail::new(0, lines.to_vec()));
    }

    /// Random enough for small traces.
    struct Dice(u64);

    impl Dice {
        fn below(&mut self, end: u64) -> u64 {
            self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
            (self.0 >> 33) % end
        }
    }

    /// Arbitrary causes on some lines, and some events on none.
    fn random(seed: u64, length: usize, count: u16) -> (Vec<Event>, Vec<u16>) {
        let mut dice = Dice(seed.wrapping_mul(0x9E37_79B9_7F4A_7C15) | 1);
        let mut lines = Vec::new();
        let mut trace = Vec::new();
        for index in 0..length as u64 {
            let line = dice.below(u64::from(count) + 1) as u16;
            lines.push(if line == count { NOWHERE } else { line });
            let cause = match dice.below(4) {
                0 => EventId::NONE,
                _ if index == 0 => EventId::NONE,
                _ => EventId(dice.below(index) as u32),
            };
            trace.push(Event { at: Time(index), cause, kind: EventKind::Acted { index: 0 } });
        }
        (trace, lines)
    }

    /// The transitive closure of happened-before, by brute force.
    fn closure(trace: &[Event], lines: &[u16]) -> Vec<Vec<bool>> {
        let length = trace.len();
        let mut before = vec![vec![false; length]; length];
        for later in 0..length {
            for earlier in 0..later {
                let on_line = lines[earlier] != NOWHERE && lines[earlier] == lines[later];
                before[earlier][later] = on_line || trace[later].cause.0 as usize == earlier;
            }
        }
        for middle in 0..length {
            for earlier in 0..length {
                for later in 0..length {
                    before[earlier][later] |= before[earlier][middle] && before[middle][later];
                }
            }
        }
        before
    }

    #[test]
    fn frontiers_match_the_transitive_closure() {
        for seed in 0..scaled(150) {
            let (trace, lines) = random(seed, 12 + seed as usize % 24, 2 + (seed % 4) as u16);
            let before = closure(&trace, &lines);
            for anchor in 0..trace.len() {
                // Created when the anchor was the latest event, and updated as the trace grew.
                let mut causality = Causality::new(EventId(anchor as u32), 6);
                follow(&mut causality, &trace[..=anchor], &lines[..=anchor]);
                follow(&mut causality, &trace, &lines);
                let mut counts = [0; 3];
                for event in 0..trace.len() {
                    let expected = if event == anchor {
                        Relation::Same
                    } else if before[event][anchor] {
                        Relation::Before
                    } else if before[anchor][event] {
                        Relation::After
                    } else {
                        Relation::Concurrent
                    };
                    let found = causality.relation(EventId(event as u32), lines[event]);
                    assert_eq!(found, expected, "seed {seed}: {event} against {anchor}");
                    if lines[event] != NOWHERE {
                        match found {
                            Relation::Before => counts[0] += 1,
                            Relation::After => counts[1] += 1,
                            Relation::Concurrent => counts[2] += 1,
                            Relation::Same => {}
                        }
                    }
                }
                let reported = [causality.before, causality.after, causality.concurrent];
                assert_eq!(reported, counts, "seed {seed}, anchor {anchor}");
                let mut at_once = Causality::new(EventId(anchor as u32), 6);
                follow(&mut at_once, &trace, &lines);
                assert_eq!(at_once, causality, "following is the same as looking at once");
            }
        }
    }

    #[test]
    fn an_event_that_is_not_in_the_trace_has_no_past() {
        let mut causality = Causality::new(EventId::NONE, 3);
        follow(&mut causality, &[], &[]);
        assert_eq!((causality.before, causality.after, causality.concurrent), (0, 0, 0));
    }
}
