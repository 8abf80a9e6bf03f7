//! The history: what the clients saw, and nothing else. It is all that a checker may judge by.

use crate::ids::{ClientId, EventId, Key, NodeId, OpId, Value, Version};
use crate::reasons::Reason;
use crate::time::Time;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Call {
    Read {
        key: Key,
    },
    /// A delete is a write of [`Value::TOMBSTONE`].
    Write {
        key: Key,
        value: Value,
    },
    /// Compare-and-set: write `to` if the key holds `from` (`None`: if it has no value).
    Cas {
        key: Key,
        /// The expected value.
        from: Option<Value>,
        to: Value,
    },
    /// Add to the number that a key holds; a key that was never written holds 0.
    Add {
        key: Key,
        /// Negative to take away.
        amount: i64,
    },
    /// Insert an element into a set.
    Insert {
        key: Key,
        value: Value,
    },
    /// Remove an element from a set.
    Remove {
        key: Key,
        value: Value,
    },
}

impl Call {
    pub fn delete(key: Key) -> Self {
        Self::Write { key, value: Value::TOMBSTONE }
    }

    pub fn key(self) -> Key {
        match self {
            Self::Read { key }
            | Self::Write { key, .. }
            | Self::Cas { key, .. }
            | Self::Add { key, .. }
            | Self::Insert { key, .. }
            | Self::Remove { key, .. } => key,
        }
    }

    /// The value that it would write, if the call alone tells.
    pub fn writes(self) -> Option<Value> {
        match self {
            Self::Read { .. } | Self::Add { .. } | Self::Remove { .. } => None,
            Self::Write { value, .. } | Self::Insert { value, .. } => Some(value),
            Self::Cas { to, .. } => Some(to),
        }
    }

    /// Replaces the value to write, for a node that lies.
    pub fn forge(&mut self, value: Value) {
        if let Self::Write { value: told, .. }
        | Self::Cas { to: told, .. }
        | Self::Insert { value: told, .. } = self
        {
            *told = value;
        }
    }

    /// The same call for another key.
    #[must_use]
    pub fn with_key(mut self, other: Key) -> Self {
        let (Self::Read { key }
        | Self::Write { key, .. }
        | Self::Cas { key, .. }
        | Self::Add { key, .. }
        | Self::Insert { key, .. }
        | Self::Remove { key, .. }) = &mut self;
        *key = other;
        self
    }

    /// Replaces [`Value::FRESH`].
    pub(crate) fn with_value(self, fresh: Value) -> Self {
        match self {
            Self::Write { key, value: Value::FRESH } => Self::Write { key, value: fresh },
            Self::Cas { key, from, to: Value::FRESH } => Self::Cas { key, from, to: fresh },
            Self::Insert { key, value: Value::FRESH } => Self::Insert { key, value: fresh },
            given => given,
        }
    }

    pub fn kind(self) -> CallKind {
        match self {
            Self::Read { .. } => CallKind::Read,
            Self::Write { value: Value::TOMBSTONE, .. } => CallKind::Delete,
            Self::Write { .. } => CallKind::Write,
            Self::Cas { .. } => CallKind::Cas,
            Self::Add { .. } => CallKind::Add,
            Self::Insert { .. } => CallKind::Insert,
            Self::Remove { .. } => CallKind::Remove,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum CallKind {
    Read,
    Write,
    Cas,
    /// Add to a number.
    Add,
    /// Insert into a set.
    Insert,
    /// Remove from a set.
    Remove,
    Delete,
}

impl CallKind {
    pub const ALL: [Self; 7] =
        [Self::Read, Self::Write, Self::Cas, Self::Add, Self::Insert, Self::Remove, Self::Delete];

    pub fn name(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Write => "write",
            Self::Cas => "cas",
            Self::Add => "add",
            Self::Insert => "insert",
            Self::Remove => "remove",
            Self::Delete => "delete",
        }
    }
}

/// An operation on several keys. Each is read or written on its own, unless the protocol has transactions
/// ([`crate::protocol::About::transactions`]).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Many {
    /// Read this many neighbouring keys: a range scan.
    Scan {
        from: Key,
        /// Keys after the last one of the store are left out.
        count: u32,
    },
    /// Read every key.
    All,
    /// Write a unique value to each of two keys.
    Pair { first: Key, second: Key },
}

impl Many {
    pub fn keys(self, keys: u32) -> impl Iterator<Item = Key> {
        let (range, second) = match self {
            Self::Scan { from, count } => (from.0..from.0.saturating_add(count).min(keys), None),
            Self::All => (0..keys, None),
            Self::Pair { first, second } => (first.0..first.0 + 1, Some(second)),
        };
        range.map(Key).chain(second)
    }

    pub fn name(self) -> &'static str {
        match self {
            Self::Scan { .. } => "scan",
            Self::All => "query-all",
            Self::Pair { .. } => "pair",
        }
    }
}

/// An index into [`History::queries`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct QueryId(pub u32);

/// An operation on several keys. Each key also has its own operation in the history, for the checkers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Query {
    /// Its place in the history.
    pub id: QueryId,
    pub client: ClientId,
    pub many: Many,
    pub node: NodeId,
    /// The operation for its first key. The others follow.
    pub first: OpId,
    /// The number of keys.
    pub parts: u32,
    pub invoked: Time,
    pub invoked_event: EventId,
    /// When the client got the answer, or gave up.
    pub returned: Option<Time>,
    /// [`EventId::NONE`] while pending.
    pub returned_event: EventId,
    /// How many of its keys were answered for in time. All: the answer is exact. Fewer: it is partial.
    pub done: u32,
    /// For metrics, never for checkers.
    pub shards: u32,
}

impl Query {
    /// Whether all keys were answered.
    pub fn is_exact(&self) -> bool {
        self.returned.is_some() && self.done == self.parts
    }
}

/// How an operation ended for its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// Not ended yet.
    Pending,
    /// `None` if the key was never written, or is deleted.
    Read(Option<Value>),
    /// A read's several values, siblings or the elements of a set: see [`History::values`]. A delete that is concurrent
    /// with a write is among the siblings as [`Value::TOMBSTONE`].
    Values(ValuesId),
    /// A write, addition, insertion or removal was acknowledged.
    Written,
    /// A compare-and-set found the expected value and wrote.
    Swapped,
    /// A compare-and-set found another value and wrote nothing.
    NotSwapped,
    /// Refused, surely without effect. With the reason.
    Refused(Reason),
    /// The client can't know whether it took effect, now or ever. Why, in words.
    Unknown(Reason),
}

impl Outcome {
    /// Whether the request failed because of its node's situation, rather than because of what it asked for.
    pub fn is_unavailable(self) -> bool {
        matches!(self, Self::Unknown(_)) || matches!(self, Self::Refused(why) if why.suggests_another_node())
    }

    /// Whether the client got an answer. A compare-and-set that found another value counts.
    pub fn is_success(self) -> bool {
        matches!(self, Self::Read(_) | Self::Values(_) | Self::Written | Self::Swapped | Self::NotSwapped)
    }
}

/// An index into [`History::several`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ValuesId(pub u32);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Operation {
    /// Its place in the history.
    pub id: OpId,
    pub client: ClientId,
    pub call: Call,
    /// If it is part of a query.
    pub query: Option<QueryId>,
    /// The node that was asked first; `None` if the client answered from its cache.
    pub node: Option<NodeId>,
    pub invoked: Time,
    /// Orders calls and returns of the same instant.
    pub invoked_event: EventId,
    /// When the client got the outcome, or gave up.
    pub returned: Option<Time>,
    /// [`EventId::NONE`] while pending.
    pub returned_event: EventId,
    pub outcome: Outcome,
    /// The version that was read or written, where the answer told. For metrics, never for checkers.
    pub version: Option<Version>,
}

impl Operation {
    /// The only other operation without a node is one that a circuit breaker refused.
    pub fn is_from_cache(&self) -> bool {
        self.node.is_none() && self.outcome.is_success()
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    /// [`OpId`] is the index.
    pub operations: Vec<Operation>,
    pub several: Vec<Vec<Value>>,
    /// [`QueryId`] is the index.
    pub queries: Vec<Query>,
}

/// The most operations of a run, those that are parts of queries included. A run that gets there stops and says so.
pub const HISTORY_LIMIT: usize = 1_000_000;

impl History {
    /// In ascending order.
    pub fn values(&self, id: ValuesId) -> &[Value] {
        &self.several[id.0 as usize]
    }

    /// Whether a key is a counter, because its first change was an addition.
    pub fn counts(&self, key: Key) -> bool {
        let mut changes = self.operations.iter().map(|operation| operation.call);
        let first = changes.find(|call| call.key() == key && call.kind() != CallKind::Read);
        first.is_some_and(|call| call.kind() == CallKind::Add)
    }

    /// Forgets everything from the event `end` on: later calls vanish and later returns are pending again.
    pub(crate) fn truncate(&mut self, operations: usize, several: usize, queries: usize, end: EventId) {
        self.several.truncate(several);
        self.queries.truncate(queries);
        for query in &mut self.queries {
            if query.returned.is_some() && query.returned_event >= end {
                query.returned = None;
                query.returned_event = EventId::NONE;
                (query.done, query.shards) = (0, 0);
            }
        }
        self.operations.truncate(operations);
        for operation in &mut self.operations {
            if operation.returned.is_some() && operation.returned_event >= end {
                operation.returned = None;
                operation.returned_event = EventId::NONE;
                operation.outcome = Outcome::Pending;
                operation.version = None;
            }
        }
    }
}
