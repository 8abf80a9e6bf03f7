//! Lower bounds for each session's reads: for each key, the newest write that the session definitely knows
//! of.
//!
//! The session guarantees of Terry et al. (1994) say that a session never reads anything older than its own
//! writes (read your writes) or than its earlier reads (monotonic reads). The two checkers differ only in
//! which operations raise the bound.
//!
//! **Registers.** A read violates the guarantee if its value is definitely older ([`crate::history::writes`])
//! than the bound set by an operation of the same session that returned before the read was called. A read
//! that returns siblings violates it only if all of them are older, because a sibling that vanished can't be
//! distinguished from one that was correctly overwritten. Concurrent operations of one session are unordered,
//! so nothing is guaranteed between them.
//!
//! A read that finds no value doesn't say which delete it saw. It counts as having seen the first delete that
//! isn't below the session's bound, because that choice demands the least of later reads.
//!
//! **Counters and sets** are in [`numbers`] and [`sets`]. A text that is appended to, and a key that is both
//! written and added to, can't be checked.

mod numbers;
mod sets;

use std::collections::BTreeMap;

use netsplit_sim::ids::{Key, OpId, Value};

use crate::explain::witness_text::WitnessText;
use crate::history::events::Event;
use crate::history::observation::{Call, Observation, Observations, Outcome, Session};
use crate::history::writes::{KeyKind, Writes};
use crate::texts;
use crate::verdict::{Verdict, Witness};

#[derive(Clone, Debug, Default)]
pub(crate) struct SessionBounds {
    sessions: BTreeMap<(Session, Key), KeyBounds>,
    violation: Option<Violation>,
    /// The first read that can't be traced to the writes it saw, and the reason.
    undecidable: Option<(OpId, Undecidable)>,
}

#[derive(Clone, Debug, Default)]
struct KeyBounds {
    writes: Vec<LowerBound>,
    numbers: Vec<numbers::LowerBound>,
    elements: BTreeMap<Value, sets::LowerBound>,
}

/// From the event `returned` on, the session knows of a write that was called at `invoked`.
#[derive(Clone, Copy, Debug)]
struct LowerBound {
    returned: u64,
    invoked: u64,
    operation: OpId,
    writer: OpId,
}

#[derive(Clone, Debug)]
pub(crate) struct Violation {
    read: OpId,
    /// The operation of the same session that set the bound.
    before: OpId,
    pub(crate) kind: ViolationKind,
    others: Vec<OpId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ViolationKind {
    Older,
    /// The counter hasn't reached this value, which the session was entitled to expect.
    Short(i128),
    /// This element is missing, although no operation can have removed it.
    Missing(Value),
    /// This element is present, although it was inserted only once and then removed.
    Reappeared(Value),
}

/// The reason why a read can't be traced to the writes it saw.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Undecidable {
    Ambiguous,
    Text,
    BothWays,
    Mixed,
}

impl SessionBounds {
    /// Raises the session's bound when one of its own updates returns.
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

    /// Raises the session's bound to the result of one of its reads.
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

    /// Records that the session has seen these set elements. This raises no bound, but if the session later
    /// removes one of them, it had observed the insertion.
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
        // A session can identify its own write, even if other operations wrote an equal value.
        let own = operation.call.is_update();
        let bounds = &mut self.sessions.entry((operation.session, operation.key)).or_default().writes;
        let (writer, invoked) = match (own, value, operation.outcome) {
            (true, ..) => (operation.id, operation.invoked),
            (_, Some(_), _) => (writer, origin.invoked),
            (_, None, Outcome::Read(_)) => {
                let bound = bounds.iter().rfind(|bound| bound.returned < operation.invoked);
                let delete =
                    bound.and_then(|bound| writes.key(operation.key)?.first_delete_from(bound.invoked));
                let Some(delete) = delete else { return };
                delete
            }
            // A tombstone among siblings may be of any age.
            _ => return,
        };
        if bounds.last().is_none_or(|bound| bound.invoked < invoked) {
            bounds.push(LowerBound { returned: event.number, invoked, operation: operation.id, writer });
        }
    }

    /// Checks a read against its session's bound, and keeps the first violation.
    pub(crate) fn check_read(&mut self, observations: &Observations, writes: &Writes, read: &Observation) {
        if self.violation.is_some() {
            return;
        }
        let known = self.sessions.get(&(read.session, read.key));
        let violated = match (writes.kind(read.key), writes.key(read.key)) {
            (KeyKind::Text, _) => return self.mark_undecidable(read, Undecidable::Text),
            (KeyKind::Mixed, _) => return self.mark_undecidable(read, Undecidable::Mixed),
            (KeyKind::Number, Some(key)) => {
                let (Some(known), Some(number)) = (known, observations.number_read(read)) else { return };
                match numbers::check_read(&known.numbers, &key.sums, read, number) {
                    Ok(violated) => violated,
                    Err(numbers::BothWays) => return self.mark_undecidable(read, Undecidable::BothWays),
                }
            }
            (KeyKind::Set, Some(key)) => {
                let (Some(known), Some(found)) = (known, observations.elements_read(read)) else { return };
                sets::check_read(&known.elements, key, read, found)
            }
            _ => self.check_register_read(observations, writes, read),
        };
        if let Some((before, kind, others)) = violated {
            self.violation = Some(Violation { read: read.id, before, kind, others });
        }
    }

    fn check_register_read(
        &mut self,
        observations: &Observations,
        writes: &Writes,
        read: &Observation,
    ) -> Option<BoundViolation> {
        let origins = observations.values_read(read).map(|value| writes.origin(read.key, value));
        let origins: Vec<_> = origins.collect::<Option<_>>()?;
        if observations
            .values_read(read)
            .zip(&origins)
            .any(|(value, origin)| origin.ambiguous && (value.is_some() || observations.first.is_some()))
        {
            self.mark_undecidable(read, Undecidable::Ambiguous);
        }
        let bounds = &self.sessions.get(&(read.session, read.key))?.writes;
        let known = bounds.partition_point(|bound| bound.returned < read.invoked);
        let bound = bounds[known.checked_sub(1)?];
        if !origins.iter().all(|origin| origin.is_before(bound.invoked)) {
            return None;
        }
        let older = origins.iter().filter_map(|origin| origin.writer);
        Some((bound.operation, ViolationKind::Older, older.chain([bound.writer]).collect()))
    }

    fn mark_undecidable(&mut self, read: &Observation, why: Undecidable) {
        self.undecidable.get_or_insert((read.id, why));
    }

    /// The verdict so far. `sentence` describes a violation, given the operation that set the bound and the
    /// read.
    pub(crate) fn verdict(
        &self,
        observations: &Observations,
        sentence: impl FnOnce(WitnessText<'_>, &Violation, &Observation, &Observation) -> String,
    ) -> Verdict {
        let wording = WitnessText::of(observations);
        let operation = |id: OpId| &observations.operations[id.index()];
        if let Some(violation) = &self.violation {
            let (before, read) = (operation(violation.before), operation(violation.read));
            let mut operations = violation.others.clone();
            operations.extend([violation.before, violation.read]);
            let sentence = sentence(wording, violation, before, read);
            return Verdict::Broken(Witness::new(observations, Some(read), operations, sentence));
        }
        let Some((read, why)) = self.undecidable else { return Verdict::Holds };
        let read = operation(read);
        let (key, reader) = (wording.key(read.key), wording.short(read));
        Verdict::unknown(match why {
            Undecidable::Ambiguous => {
                let found: Vec<Value> = observations.values_read(read).flatten().collect();
                texts::several_writers(wording.short_on_key(read), wording.held(read.key, &found))
            }
            Undecidable::Text => texts::text_hides_writes(key, reader),
            Undecidable::BothWays => texts::sum_hides_writes(key, reader),
            Undecidable::Mixed => texts::mixture_hides_writes(key, reader),
        })
    }
}

/// The operation that set the bound, how the read violates it, and the other operations involved.
type BoundViolation = (OpId, ViolationKind, Vec<OpId>);
