//! The labels on the arrows and lanes of a space-time diagram. They are only for display, and aren't part of the run hash.

use crate::history::Call;
use crate::ids::{OpId, Value};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Caption {
    /// The full label, such as `RequestVote, term 2`.
    pub text: String,
    /// A shorter label, for when `text` doesn't fit.
    pub short: String,
    pub topic: Topic,
    /// The value that it carries, which gives the arrow its colour.
    pub value: Option<Value>,
    /// The operations that it belongs to, if there are more than its [`crate::protocol::Label`] can name.
    pub operations: Vec<OpId>,
}

/// The part of a node's state that only the diagram shows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Lane {
    /// A label such as `promised 2` or `suspects n1`. It refers to nodes as `n1`, `n2` and so on, and the
    /// diagram substitutes their names.
    pub caption: Option<Caption>,
    /// The timestamps of the node's latest event, if the protocol keeps logical clocks.
    pub logical_time: Option<LogicalTime>,
    /// A label for each snapshot in which the node has recorded its state, such as `records 8`. The diagram joins the instants at
    /// which the nodes' nth labels appear.
    pub snapshots: Vec<String>,
    /// The hashes of the Merkle tree that covers the key, level by level from the root. Every inner node has equally many
    /// children.
    pub tree: Vec<Vec<u64>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LogicalTime {
    pub lamport: u64,
    /// The vector timestamp, indexed by node.
    pub vector: Vec<u64>,
}

/// The purpose of a message, which decides how the arrow is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Topic {
    Plain,
    /// It asks for a vote or a promise, or grants one.
    Vote,
    /// It denies a vote or a promise.
    Refusal,
    /// It is sent periodically, such as a heartbeat. It is drawn as a tick, unless it has an effect.
    Routine,
    /// It acknowledges another message, and is routine if that one is.
    Acknowledgement,
}

impl Caption {
    pub fn new(topic: Topic, text: impl Into<String>, short: impl Into<String>) -> Self {
        Self { text: text.into(), short: short.into(), topic, value: None, operations: Vec::new() }
    }

    /// A caption that is short already.
    pub fn word(topic: Topic, text: &str) -> Self {
        Self::new(topic, text, text)
    }

    /// The caption of a client's request, also when one node forwards it to another.
    pub fn request(call: Call) -> Self {
        let verb = call.kind().name();
        call.writes()
            .and_then(Value::live)
            .map_or_else(|| Self::word(Topic::Plain, verb), |value| Self::carrying(verb, value))
    }

    /// The caption of a message that carries a value, such as `store v7`, or just `v7` where there is little
    /// room.
    pub fn carrying(verb: &str, value: Value) -> Self {
        let name = match value {
            Value::TOMBSTONE => "tombstone".to_owned(),
            _ if value.is_forged() => "forged".to_owned(),
            _ => format!("v{}", value.0),
        };
        Self { value: Some(value), ..Self::new(Topic::Plain, format!("{verb} {name}"), name) }
    }
}
