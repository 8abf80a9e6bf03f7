//! The trace: every event of a run in order, each with the event that caused it.

use crate::history::QueryId;
use crate::ids::{Endpoint, EventId, Key, MessageId, NodeId, OpId};
use crate::time::Time;

/// The most events of a run, which then stops and says so. At 32 bytes each this is 64 MB.
pub const TRACE_LIMIT: usize = 2_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Event {
    pub at: Time,
    /// [`EventId::NONE`] for the first event.
    pub cause: EventId,
    pub kind: EventKind,
}

/// What happened. The order is part of the run hash, and so of every link: new kinds go last.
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

/// [`EventId`] is the index.
pub type Trace = Vec<Event>;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_event_is_small() {
        assert!(size_of::<Event>() <= 32, "{}", size_of::<Event>());
    }
}
