//! An index of the writes in a growing history: which operations may have written each value, and since when
//! the value has definitely been in effect.
//!
//! The session guarantees and the check for lost writes compare *older* and *newer* values, so they need an
//! order on the writes. A system's own order (log indices, timestamps) is hidden from its clients, so the
//! checkers use one that clients can observe: A is **definitely older** than B if A was in effect before B
//! was called. A write is **in effect** once it is acknowledged, or once a client has read its value. A key's
//! initial value is older than every write. All other writes (concurrent ones, and ones of unknown outcome
//! that no client read) are unordered, and no checker reports a violation because of their order.
//!
//! The checkers are therefore sound for every linearizable store. A store that orders writes by skewed clocks
//! may disagree with real time. A checker then reports what the clients experienced.
//!
//! This order applies to registers, where a value identifies its write. For a counter the index keeps only
//! sums, and for a set it keeps each element's insertions and removals. The calls that weren't refused
//! determine a key's type ([`KeyKind`]).

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::ids::{Key, OpId, Value};

use crate::history::events::{self, Event};
use crate::history::observation::{Call, Observation, Observations, Outcome};

#[derive(Clone, Debug, Default)]
pub(crate) struct Writes {
    keys: BTreeMap<Key, KeyWrites>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct KeyWrites {
    values: BTreeMap<Option<Value>, Vec<Writer>>,
    /// The updates that may have taken effect, but aren't known to be in effect.
    unsettled: BTreeSet<OpId>,
    /// How many calls of each kind were not refused.
    writes: u32,
    appends: u32,
    adds: u32,
    changes: u32,
    pub(crate) sums: Sums,
    elements: BTreeMap<Value, Element>,
}

/// A key's data type, inferred from the calls that weren't refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum KeyKind {
    /// The key is only overwritten, so each value identifies its write.
    Register,
    Number,
    Set,
    Text,
    /// The key has several kinds of update, so its value doesn't show which of them it reflects.
    Mixed,
}

/// The additions to a counter that weren't refused.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sums {
    /// The sum of the positive amounts.
    pub(crate) up: i128,
    /// The sum of the negative amounts.
    pub(crate) down: i128,
    /// The sum of the acknowledged amounts.
    pub(crate) acknowledged: i128,
    /// The acknowledged additions, in the order of their returns.
    pub(crate) sure: Vec<OpId>,
    /// The additions that may or may not have taken effect, with their amounts.
    pub(crate) open: BTreeMap<OpId, i64>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Element {
    /// The insertions that were not refused, in the order of their calls.
    pub(crate) insertions: Vec<Change>,
    /// The removals that were not refused, in the order of their calls.
    pub(crate) removals: Vec<Change>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Change {
    pub(crate) operation: OpId,
    pub(crate) invoked: u64,
    /// The event of its acknowledgement; [`NEVER`] as long as there is none.
    acknowledged: u64,
}

impl Change {
    pub(crate) fn is_done_before(&self, event: u64) -> bool {
        self.acknowledged < event
    }

    pub(crate) fn is_done(&self) -> bool {
        self.acknowledged != NEVER
    }
}

impl Element {
    /// Whether every removal was acknowledged before this event, so that none can take effect after it.
    pub(crate) fn is_kept_from(&self, event: u64) -> bool {
        self.removals.iter().all(|removal| removal.is_done_before(event))
    }

    fn side(&mut self, call: Call) -> &mut Vec<Change> {
        if matches!(call, Call::Insert(_)) { &mut self.insertions } else { &mut self.removals }
    }
}

#[derive(Clone, Copy, Debug)]
struct Writer {
    operation: OpId,
    invoked: u64,
    /// See [`Origin::in_effect`].
    in_effect: u64,
}

/// Where a value may have come from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Origin {
    /// The earliest call among the value's writers, or zero if it may be the initial value.
    pub(crate) invoked: u64,
    /// The event from which all of the value's writers were definitely in effect. It is zero for an initial
    /// value that no operation wrote, and [`NEVER`] if one of the writers isn't known to be in effect.
    pub(crate) in_effect: u64,
    /// The first of the value's writers, or `None` for an initial value that no operation wrote.
    pub(crate) writer: Option<OpId>,
    /// Whether the value has several possible sources, so that reading it doesn't identify a write.
    pub(crate) ambiguous: bool,
}

const NEVER: u64 = u64::MAX;

impl Origin {
    /// Whether the value was definitely in effect before this event, whichever write it came from. If so, it
    /// is definitely older than a write of another value that was called at this event.
    pub(crate) fn is_before(&self, event: u64) -> bool {
        self.in_effect <= event && self.in_effect != NEVER
    }
}

impl Writes {
    /// Indexes a whole history, and calls `on_event` after each event.
    pub(crate) fn follow(observations: &Observations, mut on_event: impl FnMut(&Self, Event)) -> Self {
        let mut writes = Self::default();
        for event in events::all(observations) {
            writes.event(observations, event);
            on_event(&writes, event);
        }
        writes
    }

    /// Records the next event. For a call, the operation's outcome is ignored.
    pub(crate) fn event(&mut self, observations: &Observations, event: Event) {
        let operation = &observations.operations[event.operation.index()];
        let is_reading = operation.call == Call::Read;
        if is_reading && !event.returns {
            return;
        }
        let key = self.keys.entry(operation.key).or_default();
        if event.returns {
            key.returned(observations, operation, event.number);
        } else {
            key.called(operation);
        }
    }

    pub(crate) fn kind(&self, key: Key) -> KeyKind {
        self.keys.get(&key).map_or(KeyKind::Register, KeyWrites::kind)
    }

    pub(crate) fn keys(&self) -> impl Iterator<Item = (Key, &KeyWrites)> {
        self.keys.iter().map(|(&key, writes)| (key, writes))
    }

    pub(crate) fn key(&self, key: Key) -> Option<&KeyWrites> {
        self.keys.get(&key)
    }

    /// The possible sources of a key's value, or `None` if no operation wrote it.
    pub(crate) fn origin(&self, key: Key, value: Option<Value>) -> Option<Origin> {
        match self.keys.get(&key) {
            Some(writes) => writes.origin(value),
            None => KeyWrites::default().origin(value),
        }
    }
}

impl KeyWrites {
    fn called(&mut self, operation: &Observation) {
        self.unsettled.insert(operation.id);
        self.count(operation.call, 1);
        match operation.call {
            Call::Add(amount) => {
                self.sums.open.insert(operation.id, amount);
            }
            Call::Insert(element) | Call::Remove(element) => {
                let change =
                    Change { operation: operation.id, invoked: operation.invoked, acknowledged: NEVER };
                self.elements.entry(element).or_default().side(operation.call).push(change);
            }
            call => {
                let Some(value) = call.writes() else { return };
                let writer = Writer { operation: operation.id, invoked: operation.invoked, in_effect: NEVER };
                self.values.entry(value).or_default().push(writer);
            }
        }
    }

    /// Adds `by` to the count for this kind of call: 1 when it is called, and -1 when it is refused.
    fn count(&mut self, call: Call, by: i32) {
        let kind = match call {
            Call::Read => return,
            Call::Write(_) | Call::Cas { .. } => &mut self.writes,
            Call::Append(_) => &mut self.appends,
            Call::Add(amount) => {
                let side = if amount > 0 { &mut self.sums.up } else { &mut self.sums.down };
                *side += i128::from(amount) * i128::from(by);
                &mut self.adds
            }
            Call::Insert(_) | Call::Remove(_) => &mut self.changes,
        };
        *kind = kind.saturating_add_signed(by);
    }

    fn returned(&mut self, observations: &Observations, operation: &Observation, event: u64) {
        match (operation.call, operation.outcome) {
            (Call::Read, Outcome::Read(value)) => self.saw(value, event),
            (Call::Read, Outcome::Values(id)) => {
                observations.values_of(id).iter().for_each(|&value| self.saw(Some(value), event));
            }
            (Call::Cas { from, to }, Outcome::Done) => {
                self.saw(from, event);
                self.acknowledged(operation.id, to, event);
            }
            (Call::Write(value), Outcome::Done) => self.acknowledged(operation.id, value, event),
            (Call::Append(_), Outcome::Done) => {
                self.unsettled.remove(&operation.id);
            }
            (Call::Add(amount), Outcome::Done) => {
                self.unsettled.remove(&operation.id);
                self.sums.open.remove(&operation.id);
                self.sums.acknowledged += i128::from(amount);
                self.sums.sure.push(operation.id);
            }
            (Call::Insert(element) | Call::Remove(element), Outcome::Done) => {
                self.unsettled.remove(&operation.id);
                let changes = self.elements.entry(element).or_default().side(operation.call);
                for change in changes.iter_mut().filter(|change| change.operation == operation.id) {
                    change.acknowledged = event;
                }
            }
            (_, Outcome::Refused | Outcome::NotSwapped) => self.discard(operation),
            _ => {}
        }
    }

    /// Removes an update that definitely had no effect.
    fn discard(&mut self, operation: &Observation) {
        self.unsettled.remove(&operation.id);
        // A compare-and-set that found another value still shows that the key is a register, so it stays
        // counted.
        if operation.outcome == Outcome::Refused {
            self.count(operation.call, -1);
        }
        match operation.call {
            Call::Add(_) => {
                self.sums.open.remove(&operation.id);
            }
            Call::Insert(element) | Call::Remove(element) => {
                let changes = self.elements.entry(element).or_default().side(operation.call);
                changes.retain(|change| change.operation != operation.id);
            }
            call => {
                if let Some(writers) = call.writes().and_then(|value| self.values.get_mut(&value)) {
                    writers.retain(|writer| writer.operation != operation.id);
                }
            }
        }
    }

    fn acknowledged(&mut self, operation: OpId, value: Option<Value>, event: u64) {
        self.unsettled.remove(&operation);
        let writers = self.values.get_mut(&value).into_iter().flatten();
        for writer in writers.filter(|writer| writer.operation == operation) {
            writer.in_effect = writer.in_effect.min(event.saturating_add(1));
        }
    }

    /// Records that a client read the value. If the value has only one writer, that write is now in effect.
    fn saw(&mut self, value: Option<Value>, event: u64) {
        if let Some([writer]) = self.values.get_mut(&value).map(Vec::as_mut_slice)
            && value.is_some()
        {
            writer.in_effect = writer.in_effect.min(event.saturating_add(1));
            self.unsettled.remove(&writer.operation);
        }
    }

    /// Whether every update called so far, except this one, is definitely in effect.
    pub(crate) fn is_settled_except(&self, operation: OpId) -> bool {
        self.unsettled.iter().all(|&unsettled| unsettled == operation)
    }

    pub(crate) fn kind(&self) -> KeyKind {
        match (self.appends > 0, self.adds > 0, self.changes > 0, self.writes > 0) {
            (true, ..) => KeyKind::Text,
            (_, false, false, _) => KeyKind::Register,
            (_, true, false, false) => KeyKind::Number,
            (_, false, true, false) => KeyKind::Set,
            _ => KeyKind::Mixed,
        }
    }

    pub(crate) fn is_only_appended_to(&self) -> bool {
        self.appends > 0 && self.writes + self.adds + self.changes == 0
    }

    /// The insertions and removals of an element, or `None` if no call mentioned it.
    pub(crate) fn element(&self, element: Value) -> Option<&Element> {
        self.elements.get(&element)
    }

    pub(crate) fn elements(&self) -> impl Iterator<Item = (Value, &Element)> {
        self.elements.iter().map(|(&element, changes)| (element, changes))
    }

    /// The first delete that wasn't definitely in effect before this event, and the event of its call.
    pub(crate) fn first_delete_from(&self, event: u64) -> Option<(OpId, u64)> {
        let first = self.values.get(&None)?.iter().find(|delete| delete.in_effect > event)?;
        Some((first.operation, first.invoked))
    }

    pub(crate) fn origin(&self, value: Option<Value>) -> Option<Origin> {
        let writers = self.values.get(&value).map_or(&[][..], Vec::as_slice);
        let is_first = value.is_none();
        if writers.is_empty() && !is_first {
            return None;
        }
        Some(Origin {
            invoked: if is_first { 0 } else { writers[0].invoked },
            in_effect: writers.iter().map(|writer| writer.in_effect).max().unwrap_or(0),
            writer: writers.first().map(|writer| writer.operation),
            ambiguous: writers.len() + usize::from(is_first) > 1,
        })
    }
}
