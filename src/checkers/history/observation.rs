//! The operations that the clients observed, in the form that every checker takes as input.
//!
//! A history comes from a run of the simulator ([`Observations::from_history`]) or from a file recorded on
//! another system ([`crate::formats`]). Calls and returns are numbered in one total order. That order, not
//! the clock, decides which operation precedes which. Times are used only in sentences and for bounded
//! staleness.

use std::borrow::Cow;
use std::collections::BTreeSet;

use netsplit_sim::collections::sorting::InOrder;
pub use netsplit_sim::history::ValuesId;
use netsplit_sim::history::{Call as SimCall, History, Operation, Outcome as SimOutcome};
use netsplit_sim::ids::{Key, NodeId, OpId, Value};
use netsplit_sim::time::Time;

/// A client's session; the index into [`Observations::sessions`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Session(pub u32);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Call {
    Read,
    Write(Option<Value>),
    /// Write `to` if the key holds `from`.
    Cas {
        /// The expected value, or `None` if the key is expected to have no value.
        from: Option<Value>,
        to: Option<Value>,
    },
    /// Append this text to the key's text.
    Append(Option<Value>),
    /// Add to the key's counter. A key without a value counts as 0.
    Add(i64),
    /// Insert this element into the key's set.
    Insert(Value),
    /// Remove this element from the key's set.
    Remove(Value),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Pending,
    /// A read returned this; `None` if the key held nothing.
    Read(Option<Value>),
    /// A read returned several values, siblings or the elements of a set: see [`Observations::values_of`].
    Values(ValuesId),
    /// An update was acknowledged, or a compare-and-set wrote.
    Done,
    /// A compare-and-set found another value and wrote nothing.
    NotSwapped,
    /// The operation definitely had no effect.
    Refused,
    /// The operation returned without a known outcome. It may take effect at any time after its call, or
    /// never.
    Unknown,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Observation {
    pub id: OpId,
    pub session: Session,
    /// The key, which is an index into [`Observations::keys`] if the keys have names.
    pub key: Key,
    /// The node that the request was first sent to, if that is known.
    pub node: Option<NodeId>,
    pub call: Call,
    /// The number of the query that it belongs to. Operations that were requested together share a number.
    pub query: Option<u32>,
    pub outcome: Outcome,
    /// Whether it is a read made at the end of a test, after the system had time to settle.
    pub is_final: bool,
    /// The event of the call.
    pub invoked: u64,
    /// The event of the return; `None` while it is pending.
    pub returned: Option<u64>,
    /// When it was called. Without a clock, see [`Observations::time_decimals`].
    pub invoked_at: Time,
    /// When it returned, on the same scale as `invoked_at`.
    pub returned_at: Time,
}

/// The operations of a history in call order, and the names of its sessions, keys and values.
///
/// A [`Value`] is a number. In a simulated run that number is the value itself, and in a recorded history it
/// is an index into `values`. `None` means that the key has no value.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Observations {
    /// The operations; [`OpId`] is the index.
    pub operations: Vec<Observation>,
    /// The results of the reads that returned several values, each in ascending order. [`ValuesId`] is the
    /// index.
    pub several: Vec<Vec<Value>>,
    /// Names of the sessions; a session without a name is `c1`, `c2`, …
    pub sessions: Vec<String>,
    /// Names of the keys; a key without a name is `k1`, `k2`, …
    pub keys: Vec<String>,
    /// The values as texts; a value without one is `v` and its number.
    pub values: Vec<String>,
    /// Whether the operations have times in nanoseconds.
    pub clock: bool,
    /// Set if a file has times in an unknown unit. The operations then have those times, multiplied by 10 to
    /// this power, so that sentences can quote them. With neither this nor a clock, the operations' times are
    /// zero, and sentences use event numbers.
    pub time_decimals: Option<u32>,
    /// Whether only the order within each session is known. The event numbers are then just one possible interleaving.
    pub untimed: bool,
    /// The initial value of registers, if they have one. `None` then stands for this value in the operations
    /// on registers. See [`Self::begin_with`].
    pub first: Option<String>,
    /// The text values that look like a value of another type, such as “0” in a history that also has the
    /// number 0.
    pub texts: BTreeSet<Value>,
    /// Remarks about the source file, one sentence each, without full stops.
    pub notes: Vec<String>,
}

impl Call {
    /// The value that the call writes if it takes effect, unless the result depends on the previous value.
    pub fn writes(self) -> Option<Option<Value>> {
        match self {
            Self::Write(value) | Self::Cas { to: value, .. } => Some(value),
            Self::Read | Self::Append(_) | Self::Add(_) | Self::Insert(_) | Self::Remove(_) => None,
        }
    }

    /// Whether the result depends on the previous value, as it does for an append, an addition or a change to
    /// a set.
    pub fn builds(self) -> bool {
        matches!(self, Self::Append(_) | Self::Add(_) | Self::Insert(_) | Self::Remove(_))
    }

    pub fn is_update(self) -> bool {
        !matches!(self, Self::Read)
    }

    pub(crate) fn is_of_set(self) -> bool {
        matches!(self, Self::Insert(_) | Self::Remove(_))
    }

    /// The amount that the call adds to a counter, or 0 if it isn't an addition.
    pub(crate) fn amount(self) -> i64 {
        if let Self::Add(amount) = self { amount } else { 0 }
    }
}

impl Observation {
    /// A pending operation that was called at the event `invoked`. It has no id and no times yet.
    pub(crate) fn new(session: Session, key: Key, call: Call, invoked: u64) -> Self {
        Self {
            id: OpId(0),
            session,
            key,
            node: None,
            call,
            query: None,
            outcome: Outcome::Pending,
            is_final: false,
            invoked,
            returned: None,
            invoked_at: Time::ZERO,
            returned_at: Time::ZERO,
        }
    }

    pub fn from_operation(operation: &Operation) -> Self {
        let call = match operation.call {
            SimCall::Read { .. } => Call::Read,
            SimCall::Write { value, .. } => Call::Write(value.live()),
            SimCall::Cas { from, to, .. } => Call::Cas { from, to: Some(to) },
            SimCall::Add { amount, .. } => Call::Add(amount),
            SimCall::Insert { value, .. } => Call::Insert(value),
            SimCall::Remove { value, .. } => Call::Remove(value),
        };
        let outcome = match operation.outcome {
            SimOutcome::Pending => Outcome::Pending,
            SimOutcome::Read(value) => Outcome::Read(value),
            SimOutcome::Values(id) => Outcome::Values(id),
            SimOutcome::Written | SimOutcome::Swapped => Outcome::Done,
            SimOutcome::NotSwapped => Outcome::NotSwapped,
            SimOutcome::Refused(_) => Outcome::Refused,
            SimOutcome::Unknown(_) => Outcome::Unknown,
        };
        Self {
            id: operation.id,
            session: Session(u32::from(operation.client.0)),
            key: operation.call.key(),
            node: operation.node,
            call,
            query: operation.query.map(|query| query.0),
            outcome,
            is_final: false,
            invoked: u64::from(operation.invoked_event.0),
            returned: operation.returned.map(|_| u64::from(operation.returned_event.0)),
            invoked_at: operation.invoked,
            returned_at: operation.returned.unwrap_or(Time::ZERO),
        }
    }

    pub fn is_acknowledged_update(&self) -> bool {
        self.call.is_update() && self.outcome == Outcome::Done
    }

    /// Whether it is an update that took effect or still may.
    pub fn may_update(&self) -> bool {
        self.call.is_update() && !matches!(self.outcome, Outcome::Refused | Outcome::NotSwapped)
    }

    /// The value that the operation observed in a register: a read's result, or the expected value of a
    /// successful compare-and-set.
    pub(crate) fn found(&self) -> Option<Option<Value>> {
        match (self.call, self.outcome) {
            (_, Outcome::Read(value)) => Some(value),
            (Call::Cas { from, .. }, Outcome::Done) => Some(from),
            _ => None,
        }
    }

    /// Whether it returned before another one was called.
    pub(crate) fn precedes(&self, later: &Self) -> bool {
        self.returned.is_some_and(|returned| returned < later.invoked)
    }

    pub(crate) fn is_done_before(&self, event: u64) -> bool {
        self.outcome == Outcome::Done && self.returned.is_some_and(|returned| returned < event)
    }
}

impl Observations {
    pub fn from_history(history: &History) -> Self {
        Self {
            operations: history.operations.iter().map(Observation::from_operation).collect(),
            several: history.several.iter().map(|values| distinct(values)).collect(),
            clock: true,
            ..Self::default()
        }
    }

    /// The distinct values of a read that returned several, in ascending order.
    pub fn values_of(&self, id: ValuesId) -> &[Value] {
        &self.several[id.0 as usize]
    }

    /// The values that a read returned; one `None` if it found nothing.
    pub(crate) fn values_read(&self, read: &Observation) -> impl Iterator<Item = Option<Value>> {
        let (one, several) = match read.outcome {
            Outcome::Read(value) => (Some(value), &[][..]),
            Outcome::Values(id) => match self.values_of(id) {
                [] => (Some(None), &[][..]),
                several => (None, several),
            },
            _ => (None, &[][..]),
        };
        one.into_iter().chain(several.iter().map(|value| value.live()))
    }

    /// The number that a read of a counter returned. A counter that was never written is 0.
    pub(crate) fn number_read(&self, read: &Observation) -> Option<i64> {
        match read.outcome {
            Outcome::Read(None) => Some(0),
            Outcome::Read(Some(value)) => self.number(value),
            _ => None,
        }
    }

    pub(crate) fn elements_read(&self, read: &Observation) -> Option<&[Value]> {
        match read.outcome {
            Outcome::Read(None) => Some(&[]),
            Outcome::Values(id) => Some(self.values_of(id)),
            _ => None,
        }
    }

    /// The operation that wrote a value, if exactly one can have written it.
    pub(crate) fn only_writer(&self, key: Key, value: Option<Value>) -> Option<OpId> {
        let wrote =
            |one: &&Observation| one.key == key && one.may_update() && one.call.writes() == Some(value);
        let mut writers = self.operations.iter().filter(wrote);
        let first = writers.next()?;
        writers.next().is_none().then_some(first.id)
    }

    /// Gives every register of a recorded history the initial value named `first`. Counters, sets and texts
    /// that are appended to still start empty.
    pub fn begin_with(&mut self, first: &str) {
        let built = self.operations.iter().filter(|operation| operation.call.builds());
        let built: BTreeSet<Key> = built.map(|operation| operation.key).collect();
        let is_text = |value: usize| self.texts.contains(&Value(value as u64));
        let is_first: Vec<bool> =
            self.values.iter().enumerate().map(|(value, name)| name == first && !is_text(value)).collect();
        // `None` now stands for the initial value, so “no value” needs an ordinary value of its own.
        let nothing = Value(self.values.len() as u64);
        self.values.push("nil".to_owned());
        let exchange = |value: Option<Value>| match value {
            None => Some(nothing),
            Some(value) => Some(value).filter(|value| is_first.get(value.0 as usize) != Some(&true)),
        };
        for operation in self.operations.iter_mut().filter(|operation| !built.contains(&operation.key)) {
            operation.call = match operation.call {
                Call::Write(value) => Call::Write(exchange(value)),
                Call::Cas { from, to } => Call::Cas { from: exchange(from), to: exchange(to) },
                other => other,
            };
            operation.outcome = match operation.outcome {
                Outcome::Read(value) => Outcome::Read(exchange(value)),
                Outcome::Values(id) => match self.several[id.0 as usize][..] {
                    [] => Outcome::Read(exchange(None)),
                    [one] => Outcome::Read(exchange(Some(one))),
                    _ => Outcome::Values(id),
                },
                other => other,
            };
        }
        self.first = Some(first.to_owned());
    }

    /// Whether a call deletes the key. After [`Self::begin_with`], `None` stands for the initial value
    /// instead.
    pub fn is_delete(&self, call: Call) -> bool {
        call == Call::Write(None) && self.first.is_none()
    }

    pub fn session_name(&self, session: Session) -> Cow<'_, str> {
        name(&self.sessions, u64::from(session.0), "c", 1)
    }

    pub fn key_name(&self, key: Key) -> Cow<'_, str> {
        if self.keys.is_empty() { key.to_string().into() } else { name(&self.keys, u64::from(key.0), "k", 1) }
    }

    pub fn value_name(&self, value: Value) -> Cow<'_, str> {
        if value == Value::TOMBSTONE {
            return Cow::Borrowed(crate::texts::files::TOMBSTONE);
        }
        name(&self.values, value.0, "v", 0)
    }

    /// The name of a value, between quotes if it is a text that looks like another value.
    pub fn shown(&self, value: Value) -> Cow<'_, str> {
        let name = self.value_name(value);
        if self.texts.contains(&value) { Cow::Owned(format!("“{name}”")) } else { name }
    }

    /// The value as a counter's number, or `None` if it isn't a number.
    pub fn number(&self, value: Value) -> Option<i64> {
        if self.values.is_empty() {
            return Some(value.0 as i64);
        }
        let index = usize::try_from(value.0).ok();
        index.and_then(|index| self.values.get(index)).and_then(|name| name.parse().ok())
    }

    /// The value as text, for histories with appends. It is empty if the value has no name.
    pub fn text(&self, value: Option<Value>) -> &str {
        let index = value.and_then(|value| usize::try_from(value.0).ok());
        index.and_then(|index| self.values.get(index)).map_or("", String::as_str)
    }
}

/// Sorts the values and removes duplicates, which a Byzantine node may return.
pub(crate) fn distinct(values: &[Value]) -> Vec<Value> {
    let mut values = values.to_vec();
    values.put_in_order();
    values.dedup();
    values
}

fn name<'a>(names: &'a [String], index: u64, prefix: &str, first: u64) -> Cow<'a, str> {
    match usize::try_from(index).ok().and_then(|index| names.get(index)) {
        Some(name) => Cow::Borrowed(name),
        None => Cow::Owned(format!("{prefix}{}", index.saturating_add(first))),
    }
}
