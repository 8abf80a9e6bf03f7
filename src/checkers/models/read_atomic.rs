//! Read atomic isolation: other clients see either all of a query's writes or none of them.
//!
//! A query that sees one of the writes, and an older value in place of another, is a *fractured read*
//! (Bailis, Fekete, Ghodsi, Hellerstein and Stoica, *Scalable Atomic Visibility with RAMP Transactions*,
//! SIGMOD 2014, section 3). Read atomic isolation forbids fractured reads and reads of aborted writes. So if
//! one of the writes took effect, because it was acknowledged or a client read it, none of the others may
//! have been refused.
//!
//! Real time decides which of two values is older (see [`crate::history::writes`]). Values that it doesn't
//! order never count as a violation. Only registers are checked, because their values identify their writes.

use std::collections::BTreeMap;

use netsplit_sim::collections::sorting::gathered;
use netsplit_sim::ids::{Key, OpId};

use crate::explain::witness_text::WitnessText;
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
    /// Whether any query has written several keys.
    has_multi_key_write: bool,
    violation: Option<(Fracture, OpId)>,
}

/// Two writes of one query, of which the first took effect and the second was refused or missed.
#[derive(Clone, Copy, Debug)]
enum Fracture {
    Refused(OpId, OpId),
    /// The two writes, and then the read that saw the first and the read that missed the second.
    Missed([OpId; 2], [OpId; 2]),
}

impl ReadAtomic {
    /// Records the next event, which `writes` must have recorded already.
    pub(crate) fn event(&mut self, seen: &Observations, writes: &Writes, event: Event) {
        let operation = &seen.operations[event.operation.index()];
        if !event.returns {
            if let Some(query) = operation.query {
                let parts = self.queries.entry(query).or_default();
                parts.push(operation.id);
                self.has_multi_key_write |= parts.len() > 1 && operation.call.is_update();
            }
            return;
        }
        if !self.has_multi_key_write || self.violation.is_some() {
            return;
        }
        let alone = [operation.id];
        let parts =
            operation.query.and_then(|query| self.queries.get(&query)).map_or(&alone[..], Vec::as_slice);
        let part = |id: &OpId| &seen.operations[id.index()];
        // In a simulated run, all parts of a query return at one event. The query is checked at its last
        // part.
        let others = parts.iter().rev().map(part).filter(|part| part.id != operation.id);
        let returned = |part: &Observation| part.returned.map(|returned| (returned, part.id));
        if others.clone().any(|part| returned(part).is_none_or(|last| last > (event.number, operation.id))) {
            return;
        }
        let fracture = if operation.call == Call::Read {
            self.missed(seen, writes, event, parts)
        } else {
            let took_effect = |part: &&Observation| took_effect(writes, part, event);
            let done = parts.iter().map(part).find(took_effect);
            let refused = parts.iter().map(part).find(|part| part.outcome == Outcome::Refused);
            done.zip(refused).map(|(done, refused)| Fracture::Refused(done.id, refused.id))
        };
        self.violation = fracture.map(|fracture| (fracture, operation.id));
    }

    /// Finds a query whose writes were only partly visible to `reads`, which were requested together.
    fn missed(&self, seen: &Observations, writes: &Writes, event: Event, reads: &[OpId]) -> Option<Fracture> {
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
                        return Some(Fracture::Refused(found, missed.id));
                    }
                    let other =
                        by_key.get(&missed.key).filter(|_| writes.kind(missed.key) == KeyKind::Register);
                    if let Some(other) = other.filter(|other| is_older(other, missed)) {
                        return Some(Fracture::Missed([found, missed.id], [read.id, other.id]));
                    }
                }
            }
        }
        None
    }

    /// The verdict, or `None` if no query has written several keys.
    pub(crate) fn verdict(&self, seen: &Observations) -> Option<Verdict> {
        let operation = |id: OpId| &seen.operations[id.index()];
        let wording = WitnessText::of(seen);
        let Some((fracture, last)) = self.violation else {
            return self.has_multi_key_write.then_some(Verdict::Holds);
        };
        let (operations, sentence) = match fracture {
            Fracture::Refused(done, refused) => {
                let both = [done, refused].map(operation);
                let [done, refused] = both.map(|write| wording.call_on_key(write));
                let writer = wording.session(both[0]);
                (both.map(|write| write.id).to_vec(), texts::half_refused(writer, done, refused))
            }
            Fracture::Missed(writes, reads) => {
                let (found, [read, other]) = (operation(writes[0]), reads.map(operation));
                let keys = texts::and(wording.key(read.key), wording.key(other.key));
                let (reader, writer) = (wording.session(read), wording.session(found));
                let sentence =
                    texts::half_read(reader, keys, writer, wording.answer(read), wording.all_older(other));
                ([writes, reads].concat(), sentence)
            }
        };
        Some(Verdict::Broken(Witness::new(seen, Some(operation(last)), operations, sentence)))
    }
}

/// Whether a write was acknowledged, or a client has read it by this event.
fn took_effect(writes: &Writes, write: &Observation, event: Event) -> bool {
    // A read that finds nothing doesn't prove that a delete took effect.
    let origin = write.call.writes().flatten().and_then(|value| writes.origin(write.key, Some(value)));
    write.outcome == Outcome::Done
        || origin.is_some_and(|origin| !origin.ambiguous && origin.is_before(event.number.saturating_add(1)))
}
