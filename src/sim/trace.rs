//! The trace: every event of a run in order, each with the event that caused it.
//!
//! A long run is **thinned**: its older part loses most messages and timers, and keeps what clients and people did and saw.
//! Events keep their numbers.

use std::ops::Index;

use crate::history::QueryId;
use crate::ids::{Endpoint, EventId, Key, MessageId, NodeId, OpId};
use crate::time::Time;

/// The most events that a trace keeps. Then the run has to be thinned, or it stops. At 32 bytes each this is 64 MB.
pub const TRACE_LIMIT: usize = 2_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Event {
    pub at: Time,
    /// [`EventId::NONE`] for the first event.
    pub cause: EventId,
    pub kind: EventKind,
}

/// What happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum EventKind {
    Sent {
        message: MessageId,
        from: Endpoint,
        to: Endpoint,
        /// Its kind: an index into [`crate::protocol::About::messages`], or one of [`REQUEST`] and [`RESPONSE`].
        label: u8,
    },
    /// A message was handled by its receiver.
    Delivered {
        message: MessageId,
        from: Endpoint,
        to: Endpoint,
        label: u8,
    },
    /// A message was lost.
    Dropped {
        message: MessageId,
        from: Endpoint,
        to: Endpoint,
        why: DropCause,
    },
    TimerFired {
        node: NodeId,
        /// An index into [`crate::protocol::About::timers`].
        label: u8,
    },
    /// A client called an operation.
    Invoked {
        op: OpId,
    },
    /// A client sent its request again, to another node.
    Retried {
        op: OpId,
        /// The node that it asked.
        node: NodeId,
    },
    /// A client got the outcome of its operation, or gave up.
    Returned {
        op: OpId,
    },
    /// A node's own copy of a key now shows this operation's value: a read there would return it.
    Visible {
        node: NodeId,
        /// The operation that wrote the value.
        op: OpId,
        key: Key,
    },
    /// A node started for the first time.
    Started {
        node: NodeId,
    },
    /// A protocol marked this moment.
    Noted {
        node: NodeId,
        /// An index into [`crate::protocol::About::notes`].
        note: u8,
    },
    /// A person stopped a message.
    Held {
        message: MessageId,
    },
    Released {
        message: MessageId,
    },
    /// An action of the script was applied; the number is its place.
    Acted {
        index: u32,
    },
    /// A client asked about several keys at once.
    Asked {
        query: QueryId,
    },
    /// A client got the answer to a query, maybe partial, or gave up.
    Told {
        query: QueryId,
    },
    /// A node starts a message that takes longer than usual: see [`crate::setup::NodeSetup::hiccup_share`].
    Hiccup {
        node: NodeId,
        message: MessageId,
    },
}

/// The label of a client's request.
pub const REQUEST: u8 = u8::MAX;
/// The label of an answer to a client.
pub const RESPONSE: u8 = u8::MAX - 1;

/// Why a message was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DropCause {
    /// The link was cut, before or after it was sent.
    Cut,
    /// At random.
    Loss,
    /// The receiver was down.
    NodeDown,
    /// By a person.
    Hand,
    /// The receiver had too much to do.
    Busy,
}

impl EventKind {
    /// Whether it stays when a trace is thinned. An answer does, since it tells who gave it.
    pub fn is_lasting(self) -> bool {
        match self {
            Self::Delivered { label, .. } => label == RESPONSE,
            Self::Sent { .. } | Self::Dropped { .. } | Self::TimerFired { .. } => false,
            _ => true,
        }
    }
}

/// [`EventId`] is the index.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Trace {
    /// First what is left of the thinned part, then all later events.
    kept: Vec<Event>,
    /// Of what is left of the thinned part.
    numbers: Vec<u32>,
    /// How many events were thinned out.
    gone: usize,
}

impl Trace {
    /// How many events there have been, kept or not.
    pub fn len(&self) -> usize {
        self.kept.len() + self.gone
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// From this index on, no event is missing.
    pub fn whole_from(&self) -> usize {
        self.numbers.len() + self.gone
    }

    /// `None` also for an event that was thinned out.
    pub fn get(&self, index: usize) -> Option<&Event> {
        let place = self.place(index);
        self.kept.get(place).filter(|_| self.number(place).index() == index)
    }

    /// In order. A place in it is not an event's number: see [`Trace::numbered`].
    pub fn kept(&self) -> &[Event] {
        &self.kept
    }

    /// The events that are kept, from an index on.
    pub fn since(&self, index: usize) -> &[Event] {
        self.kept.get(self.place(index)..).unwrap_or_default()
    }

    /// The same with their numbers.
    pub fn numbered(&self, since: usize) -> impl DoubleEndedIterator<Item = (EventId, &Event)> + Clone {
        (self.place(since)..self.kept.len()).map(|place| (self.number(place), &self.kept[place]))
    }

    /// The events that are kept before an index, with their numbers, the latest first.
    pub fn before(&self, index: usize) -> impl Iterator<Item = (EventId, &Event)> {
        (0..self.place(index).min(self.kept.len())).rev().map(|place| (self.number(place), &self.kept[place]))
    }

    /// As for a slice, within the part where no event is missing.
    pub fn partition_point(&self, is_before: impl FnMut(&Event) -> bool) -> usize {
        self.whole_from() + self.kept[self.numbers.len()..].partition_point(is_before)
    }

    /// Of the first event from an index on that is kept.
    fn place(&self, index: usize) -> usize {
        if index >= self.whole_from() {
            return index - self.gone;
        }
        self.numbers.partition_point(|number| (*number as usize) < index)
    }

    fn number(&self, place: usize) -> EventId {
        EventId(self.numbers.get(place).copied().unwrap_or((place + self.gone) as u32))
    }

    pub(crate) fn push(&mut self, event: Event) -> EventId {
        let id = EventId(self.len() as u32);
        self.kept.push(event);
        id
    }

    pub(crate) fn truncate(&mut self, length: usize) {
        self.kept.truncate(self.place(length));
        self.numbers.truncate(self.kept.len());
        self.gone = length - self.kept.len();
    }

    /// Of the whole part before an index, only some events stay.
    pub(crate) fn thin(&mut self, end: usize, stays: impl Fn(EventId, &Event) -> bool) {
        for index in self.whole_from()..end {
            let event = self.kept[index - self.gone];
            if stays(EventId(index as u32), &event) {
                self.kept[self.numbers.len()] = event;
                self.numbers.push(index as u32);
            }
        }
        self.kept.drain(self.numbers.len()..end - self.gone);
        self.gone = end - self.numbers.len();
    }
}

impl Index<usize> for Trace {
    type Output = Event;

    fn index(&self, index: usize) -> &Event {
        self.get(index).expect("an event that is kept")
    }
}

impl From<Vec<Event>> for Trace {
    fn from(kept: Vec<Event>) -> Self {
        Self { kept, ..Self::default() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_event_is_small() {
        assert!(size_of::<Event>() <= 32, "{}", size_of::<Event>());
    }

    #[test]
    fn events_keep_their_numbers_through_thinning_and_going_back() {
        let event =
            |index| Event { at: Time(index), cause: EventId::NONE, kind: EventKind::Acted { index: 0 } };
        let numbers = |trace: &Trace, since| {
            assert!(trace.numbered(since).all(|(id, event)| u64::from(id.0) == event.at.0));
            trace.numbered(since).map(|(id, _)| id.0).collect::<Vec<_>>()
        };
        let mut trace = Trace::from((0..10).map(event).collect::<Vec<_>>());
        trace.thin(5, |id, _| id.0 % 3 == 0);
        trace.thin(8, |id, _| id.0 % 3 == 0);
        assert_eq!((numbers(&trace, 1), trace.len(), trace.whole_from()), (vec![3, 6, 8, 9], 10, 8));
        assert_eq!((trace.get(5), trace.get(6), trace.get(10)), (None, Some(&event(6)), None));
        assert_eq!(trace.before(8).map(|(id, _)| id.0).collect::<Vec<_>>(), [6, 3, 0]);
        trace.truncate(5);
        assert_eq!(trace.push(event(5)), EventId(5));
        assert_eq!((numbers(&trace, 0), trace.whole_from()), (vec![0, 3, 5], 5));
    }
}
