//! What a session may count on: for each key, the newest write that it surely knows of.
//!
//! The session guarantees of Terry et al. (1994) say that a session never reads anything older than its own writes (read
//! your writes) or than what it had read (monotonic reads). The two checkers differ only in what raises the floor.
//!
//! **Registers.** A read breaks the guarantee if its value was surely older ([`crate::history::writes`]) than the floor of an
//! operation of the same session that had returned before the read was called. A read that shows siblings breaks it only if
//! every one of them was. (That another sibling has vanished can't be told from one that was rightly replaced.) Between
//! operations that a session had open at once there is no order and no promise.
//!
//! A read that finds nothing doesn't say which delete it saw. It counts as having seen the first one that isn't below the
//! session's floor, because that choice demands the least of later reads.
//!
//! **Numbers and sets** are in `numbers` and `sets`. A text that grows, and a key that is both written and added to, can't
//! be judged.

mod numbers;
mod sets;

use std::collections::BTreeMap;

use netsplit_sim::ids::{Key, OpId, Value};

use crate::explain::witness_text::Words;
use crate::history::events::Event;
use crate::history::observation::{Call, Observation, Observations, Outcome, Session};
use crate::history::writes::{KeyKind, Writes};
use crate::texts;
use crate::verdict::{Verdict, Witness};

#[derive(Clone, Debug, Default)]
pub(crate) struct Floors {
    sessions: BTreeMap<(Session, Key), Known>,
    violation: Option<Violation>,
    /// The first read of which it can't be told what it saw.
    unclear: Option<(OpId, Why)>,
}

#[derive(Clone, Debug, Default)]
struct Known {
    writes: Vec<Floor>,
    numbers: Vec<numbers::Floor>,
    elements: BTreeMap<Value, sets::Floor>,
}

/// From this return on, the session knows of a write that was called at `invoked`.
#[derive(Clone, Copy, Debug)]
struct Floor {
    returned: u64,
    invoked: u64,
    operation: OpId,
    writer: OpId,
}

#[derive(Clone, Debug)]
pub(crate) struct Violation {
    read: OpId,
    /// The operation of the same session that set the floor.
    before: OpId,
    pub(crate) kind: Kind,
    others: Vec<OpId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    Older,
    /// The number is short of this.
    Short(i128),
    /// This element is missing, though nobody can have removed it.
    Missing(Value),
    /// This element is there, though it was inserted only once and removed.
    Back(Value),
}

/// Why it can't be told what a read saw.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Why {
    Ambiguous,
    Text,
    BothWays,
    Mixed,
}

impl Floors {
    /// From its return on, the session knows of an update of its own.
    pub(crate) fn raise_by_own(&mut self, writes: &Writes, operation: &Observation, event: Event) {
        if self.violation.is_some() {
            return;
        }
        match (operation.call, operation.call.writes()) {
            (_, Some(value)) => self.raise(writes, operation, value, event),
            (Call::Add(amount), _) => {
                let known = self.sessions.entry((operation.session, operation.key)).or_default();
                numbers::raise_by_own(&mut known.numbers, operation.id, amount, event);
            }
            (Call::Insert(element) | Call::Remove(element), _) => {
                let known = self.sessions.entry((operation.session, operation.key)).or_default();
                known.elements.entry(element).or_default().own(operation, event);
            }
            _ => {}
        }
    }

    /// From its return on, the session knows of what this read showed.
    pub(crate) fn raise_by_read(
        &mut self,
        observations: &Observations,
        writes: &Writes,
        read: &Observation,
        event: Event,
    ) {
        if self.violation.is_some() {
            return;
        }
        let session = (read.session, read.key);
        match writes.key(read.key) {
            Some(key) if key.kind() == KeyKind::Number => {
                if let Some(number) = observations.number_read(read) {
                    let known = self.sessions.entry(session).or_default();
                    numbers::raise_by_read(&mut known.numbers, &key.sums, read.id, number, event);
                }
            }
            Some(key) if key.kind() == KeyKind::Set => {
                if let Some(found) = observations.elements_read(read) {
                    let known = self.sessions.entry(session).or_default();
                    sets::raise_by_read(&mut known.elements, read, found, event);
                }
            }
            Some(_) | None => {
                for value in observations.values_read(read) {
                    self.raise(writes, read, value, event);
                }
            }
        }
    }

    /// The session has seen these elements. That alone promises nothing, but what it removes later, it knew.
    pub(crate) fn notice(&mut self, observations: &Observations, read: &Observation, event: Event) {
        if let (None, Outcome::Values(id)) = (&self.violation, read.outcome) {
            let known = self.sessions.entry((read.session, read.key)).or_default();
            for &element in observations.values_of(id) {
                known.elements.entry(element).or_default().notice(event);
            }
        }
    }

    fn raise(&mut self, writes: &Writes, operation: &Observation, value: Option<Value>, event: Event) {
        let Some(origin) = writes.origin(operation.key, value) else { return };
        let Some(writer) = origin.writer else { return };
        // Of its own write a session knows which one it was, even if others wrote an equal value.
        let own = operation.call.is_update();
        let floors = &mut self.sessions.entry((operation.session, operation.key)).or_default().writes;
        let (writer, invoked) = match (own, value, operation.outcome) {
            (true, ..) => (operation.id, operation.invoked),
            (_, Some(_), _) => (writer, origin.invoked),
            (_, None, Outcome::Read(_)) => {
                let floor = floors.iter().rfind(|floor| floor.returned < operation.invoked);
                let delete =
                    floor.and_then(|floor| writes.key(operation.key)?.first_delete_from(floor.invoked));
                let Some(delete) = delete else { return };
                delete
            }
            // A tombstone among siblings may be of any age.
            _ => return,
        };
        if floors.last().is_none_or(|floor| floor.invoked < invoked) {
            floors.push(Floor { returned: event.number, invoked, operation: operation.id, writer });
        }
    }

    pub(crate) fn read(&mut self, observations: &Observations, writes: &Writes, read: &Observation) {
        if self.violation.is_some() {
            return;
        }
        let known = self.sessions.get(&(read.session, read.key));
        let below = match (writes.kind(read.key), writes.key(read.key)) {
            (KeyKind::Text, _) => return self.is_unclear(read, Why::Text),
            (KeyKind::Mixed, _) => return self.is_unclear(read, Why::Mixed),
            (KeyKind::Number, Some(key)) => {
                let (Some(known), Some(number)) = (known, observations.number_read(read)) else { return };
                match numbers::below(&known.numbers, &key.sums, read, number) {
                    Ok(below) => below,
                    Err(numbers::BothWays) => return self.is_unclear(read, Why::BothWays),
                }
            }
            (KeyKind::Set, Some(key)) => {
                let (Some(known), Some(found)) = (known, observations.elements_read(read)) else { return };
                sets::below(&known.elements, key, read, found)
            }
            _ => self.register_below(observations, writes, read),
        };
        if let Some((before, kind, others)) = below {
            self.violation = Some(Violation { read: read.id, before, kind, others });
        }
    }

    fn register_below(
        &mut self,
        observations: &Observations,
        writes: &Writes,
        read: &Observation,
    ) -> Option<Below> {
        let origins = observations.values_read(read).map(|value| writes.origin(read.key, value));
        let origins: Vec<_> = origins.collect::<Option<_>>()?;
        if observations
            .values_read(read)
            .zip(&origins)
            .any(|(value, origin)| origin.ambiguous && (value.is_some() || observations.first.is_some()))
        {
            self.is_unclear(read, Why::Ambiguous);
        }
        let floors = &self.sessions.get(&(read.session, read.key))?.writes;
        let known = floors.partition_point(|floor| floor.returned < read.invoked);
        let floor = floors[known.checked_sub(1)?];
        if !origins.iter().all(|origin| origin.is_before(floor.invoked)) {
            return None;
        }
        let older = origins.iter().filter_map(|origin| origin.writer);
        Some((floor.operation, Kind::Older, older.chain([floor.writer]).collect()))
    }

    fn is_unclear(&mut self, read: &Observation, why: Why) {
        self.unclear.get_or_insert((read.id, why));
    }

    /// The verdict; `sentence` puts a read below its floor in words.
    pub(crate) fn verdict(
        &self,
        observations: &Observations,
        sentence: impl FnOnce(Words<'_>, &Violation, &Observation, &Observation) -> String,
    ) -> Verdict {
        let words = Words::of(observations);
        let operation = |id: OpId| &observations.operations[id.index()];
        if let Some(violation) = &self.violation {
            let (before, read) = (operation(violation.before), operation(violation.read));
            let mut operations = violation.others.clone();
            operations.extend([violation.before, violation.read]);
            let sentence = sentence(words, violation, before, read);
            return Verdict::Broken(Witness::new(observations, Some(read), operations, sentence));
        }
        let Some((read, why)) = self.unclear else { return Verdict::Holds };
        let read = operation(read);
        let (key, reader) = (words.key(read.key), words.short(read));
        Verdict::unknown(match why {
            Why::Ambiguous => {
                let found: Vec<Value> = observations.values_read(read).flatten().collect();
                texts::several_writers(words.short_on_key(read), words.held(read.key, &found))
            }
            Why::Text => texts::text_hides_writes(key, reader),
            Why::BothWays => texts::sum_hides_writes(key, reader),
            Why::Mixed => texts::mixture_hides_writes(key, reader),
        })
    }
}

/// The operation that set the floor, how the read is below it, and the others involved.
type Below = (OpId, Kind, Vec<OpId>);
