//! Read atomic: of what a client wrote together, the others see all or nothing.
//!
//! A query that finds one of the writes, and in the place of another something older, is a *fractured read* (Bailis,
//! Fekete, Ghodsi, Hellerstein and Stoica, *Scalable Atomic Visibility with RAMP Transactions*, SIGMOD 2014, section 3).
//! Read Atomic isolation has none, and nobody reads what was taken back: if one of the writes took effect, because it was
//! acknowledged or somebody saw it, none of them was refused.
//!
//! Which of two values is older is decided by real time (see `writes`). What can't be told apart is never held against a
//! store. Only registers are judged, whose values name their writes.

use std::collections::BTreeMap;

use netsplit_sim::collections::sorting::gathered;
use netsplit_sim::ids::{Key, OpId};

use crate::explain::witness_text::Words;
use crate::history::events::Event;
use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::history::writes::{KeyKind, Writes};
use crate::verdict::Witness;
use crate::{Checker, Verdict, texts};

pub(crate) const CHECKER: Checker = Checker {
    name: "read-atomic",
    title: texts::READ_ATOMIC,
    explanation: texts::READ_ATOMIC_MEANS,
    check: |input, _| {
        let (seen, mut whole) = (input.observations, ReadAtomic::default());
        Writes::follow(seen, |writes, event| whole.event(seen, writes, event));
        whole.verdict(seen).unwrap_or_else(|| Verdict::unknown(texts::NOTHING_TOGETHER))
    },
};

#[derive(Clone, Debug, Default)]
pub(crate) struct ReadAtomic {
    /// The operations of each query.
    queries: BTreeMap<u32, Vec<OpId>>,
    /// Whether anything was written together.
    is_asked: bool,
    violation: Option<(Half, OpId)>,
}

/// Half of what was written together: a write that took effect, and one that did not.
#[derive(Clone, Copy, Debug)]
enum Half {
    Refused(OpId, OpId),
    /// With the reads that saw the one, and missed the other.
    Missed([OpId; 2], [OpId; 2]),
}

impl ReadAtomic {
    /// Takes note of an event that `writes` knows already; events come in order.
    pub(crate) fn event(&mut self, seen: &Observations, writes: &Writes, event: Event) {
        let operation = &seen.operations[event.operation.index()];
        if !event.returns {
            if let Some(query) = operation.query {
                let parts = self.queries.entry(query).or_default();
                parts.push(operation.id);
                self.is_asked |= parts.len() > 1 && operation.call.is_update();
            }
            return;
        }
        if !self.is_asked || self.violation.is_some() {
            return;
        }
        let alone = [operation.id];
        let parts =
            operation.query.and_then(|query| self.queries.get(&query)).map_or(&alone[..], Vec::as_slice);
        let part = |id: &OpId| &seen.operations[id.index()];
        // The parts of a run's query return at one event, and the last of them speaks for all.
        let others = parts.iter().rev().map(part).filter(|part| part.id != operation.id);
        let returned = |part: &Observation| part.returned.map(|returned| (returned, part.id));
        if others.clone().any(|part| returned(part).is_none_or(|last| last > (event.number, operation.id))) {
            return;
        }
        let half = if operation.call == Call::Read {
            self.missed(seen, writes, event, parts)
        } else {
            let took_effect = |part: &&Observation| took_effect(writes, part, event);
            let done = parts.iter().map(part).find(took_effect);
            let refused = parts.iter().map(part).find(|part| part.outcome == Outcome::Refused);
            done.zip(refused).map(|(done, refused)| Half::Refused(done.id, refused.id))
        };
        self.violation = half.map(|half| (half, operation.id));
    }

    /// What reads that were asked for together saw only half of.
    fn missed(&self, seen: &Observations, writes: &Writes, event: Event, reads: &[OpId]) -> Option<Half> {
        let operation = |id: &OpId| &seen.operations[id.index()];
        let by_key: BTreeMap<Key, &Observation> =
            gathered(reads.iter().map(operation).map(|read| (read.key, read)));
        let is_older = |read: &Observation, missed: &Observation| {
            let mut origins = seen.values_read(read).map(|value| writes.origin(read.key, value)).peekable();
            origins.peek().is_some()
                && origins.all(|origin| origin.is_some_and(|origin| origin.is_before(missed.invoked)))
        };
        for read in reads.iter().map(operation).filter(|read| writes.kind(read.key) == KeyKind::Register) {
            for value in seen.values_read(read).flatten() {
                let origin = writes.origin(read.key, Some(value)).filter(|origin| !origin.ambiguous);
                let Some(found) = origin.and_then(|origin| origin.writer) else { continue };
                let query = operation(&found).query.and_then(|query| self.queries.get(&query));
                for missed in query.into_iter().flatten().map(operation).filter(|other| other.id != found) {
                    if missed.outcome == Outcome::Refused && missed.returned <= Some(event.number) {
                        return Some(Half::Refused(found, missed.id));
                    }
                    let other =
                        by_key.get(&missed.key).filter(|_| writes.kind(missed.key) == KeyKind::Register);
                    if let Some(other) = other.filter(|other| is_older(other, missed)) {
                        return Some(Half::Missed([found, missed.id], [read.id, other.id]));
                    }
                }
            }
        }
        None
    }

    /// Nothing if nothing was written together.
    pub(crate) fn verdict(&self, seen: &Observations) -> Option<Verdict> {
        let operation = |id: OpId| &seen.operations[id.index()];
        let words = Words::of(seen);
        let Some((half, last)) = self.violation else { return self.is_asked.then_some(Verdict::Holds) };
        let (operations, sentence) = match half {
            Half::Refused(done, refused) => {
                let both = [done, refused].map(operation);
                let [done, refused] = both.map(|write| words.call_on_key(write));
                let writer = words.session(both[0]);
                (both.map(|write| write.id).to_vec(), texts::half_refused(writer, done, refused))
            }
            Half::Missed(writes, reads) => {
                let (found, [read, other]) = (operation(writes[0]), reads.map(operation));
                let keys = texts::and(words.key(read.key), words.key(other.key));
                let (reader, writer) = (words.session(read), words.session(found));
                let sentence =
                    texts::half_read(reader, keys, writer, words.answer(read), words.all_older(other));
                ([writes, reads].concat(), sentence)
            }
        };
        Some(Verdict::Broken(Witness::new(seen, Some(operation(last)), operations, sentence)))
    }
}

/// Whether a write was acknowledged, or somebody saw it by now.
fn took_effect(writes: &Writes, write: &Observation, event: Event) -> bool {
    // A read that finds nothing doesn't prove that a delete took effect.
    let origin = write.call.writes().flatten().and_then(|value| writes.origin(write.key, Some(value)));
    write.outcome == Outcome::Done
        || origin.is_some_and(|origin| !origin.ambiguous && origin.is_before(event.number.saturating_add(1)))
}
