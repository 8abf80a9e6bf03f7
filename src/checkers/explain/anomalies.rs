//! Explains in one sentence why a history isn't linearizable.
//!
//! The search reports the first return that no order explains. Most such histories contain one of a few
//! simple anomalies: a stale read, a value from the future, a new value followed by an old one, or two
//! compare-and-sets that both won one race. Each is a contradiction by itself, so they are tried first.
//! Otherwise [`crate::explain::shrink`] finds a minimal set of responses that can't all be true, and the
//! sentence lists them.

use std::collections::BTreeMap;

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::Value;

use crate::explain::shrink;
use crate::explain::witness_text::WitnessText;
use crate::history::events::{self, Event};
use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::linearizability::quick_checks;
use crate::texts;
use crate::verdict::Witness;

/// How many operations a sentence names at most.
const MAX_NAMED: usize = 6;
/// If a simple anomaly involves more operations than this, a minimal set is computed too, and the smaller
/// witness is used.
const MAX_ANOMALY_SIZE: usize = 8;

/// The witness that no order explains the history up to the return `event`.
pub(crate) fn witness(observations: &Observations, event: Event) -> Witness {
    let key = observations.operations[event.operation.index()].key;
    let operations: Vec<Observation> =
        events::until(observations, event.number).filter(|operation| operation.key == key).collect();
    let operations = as_one_value(observations, operations);
    let last = operations.iter().find(|operation| operation.id == event.operation);
    let last = *last.expect("an operation was called before it returned");
    let mut writers: BTreeMap<_, Vec<Observation>> = BTreeMap::new();
    for operation in operations.iter().filter(|operation| operation.may_update() && operation.id != last.id) {
        writers.entry(operation.call.writes().unwrap_or_default()).or_default().push(*operation);
    }
    let wording = WitnessText::until(observations, event.number);
    let history = KeyHistory { operations: &operations, writers: &writers, last, wording };
    let anomaly = history.anomaly();
    let is_short = anomaly.as_ref().is_some_and(|(involved, _)| involved.len() <= MAX_ANOMALY_SIZE);
    let minimal_set = (!is_short).then(|| history.minimal_set(observations));
    let found = [anomaly, minimal_set].into_iter().flatten().min_by_key(|(involved, _)| involved.len());
    let (involved, sentence) = found.expect("there is a list where there is no shape");
    let involved = involved.iter().map(|operation| operation.id).collect();
    Witness::new(observations, Some(&last), involved, sentence)
}

type Explanation = (Vec<Observation>, String);

/// The operations on one key, up to the return of `last`, which no order explains.
#[derive(Clone, Copy)]
struct KeyHistory<'a> {
    operations: &'a [Observation],
    /// For each value, the operations other than `last` that may have written it.
    writers: &'a BTreeMap<Option<Value>, Vec<Observation>>,
    last: Observation,
    wording: WitnessText<'a>,
}

impl<'a> KeyHistory<'a> {
    fn anomaly(self) -> Option<Explanation> {
        if let Some(found) = self.siblings() {
            return Some(found);
        }
        if self.operations.iter().any(|operation| operation.call.builds() && operation.may_update()) {
            return quick_checks::refuted(self.wording, self.operations, &self.last);
        }
        let found = match (self.last.call, self.last.outcome) {
            (Call::Read, Outcome::Read(value)) => self
                .thin_air_read(value)
                .or_else(|| self.stale_read(value))
                .or_else(|| self.new_then_old(value))
                .or_else(|| self.there_and_back(value)),
            (Call::Cas { from, to }, Outcome::Done) => self
                .thin_air_read(from)
                .or_else(|| self.stale_read(from))
                .or_else(|| self.double_swap(from, to)),
            (Call::Cas { from, to }, Outcome::NotSwapped) => {
                self.aborted_read(to).or_else(|| self.spurious_cas_failure(from))
            }
            (call, Outcome::Refused) => call.writes().and_then(|value| self.aborted_read(value)),
            _ => None,
        };
        found.or_else(|| self.overlapping_zones())
    }

    /// `c2's read of k1 returned v7`
    fn seen(self, operation: &Observation, value: Option<Value>) -> String {
        let value = self.wording.value(operation.key, value);
        format!("{} {}", self.wording.short_on_key(operation), WitnessText::found(operation, value))
    }

    /// The operations, besides the last one, that may have written a value.
    fn writers(self, value: Option<Value>) -> &'a [Observation] {
        self.writers.get(&value).map_or(&[], Vec::as_slice)
    }

    /// The event from which a value was definitely in effect, whichever write it came from, and the
    /// operations that prove it. Any write called later is newer. The event is the return of the value's last
    /// writer or, if it has only one writer, of the first read that saw it, if that is earlier. The initial
    /// value is older than everything.
    fn in_effect(self, value: Option<Value>) -> Option<(u64, Vec<Observation>)> {
        let writers = self.writers(value);
        let mut shown = writers.to_vec();
        if writers.is_empty() {
            return value.is_none().then_some((0, shown));
        }
        let acknowledged = |writer: &Observation| writer.returned.filter(|_| writer.outcome == Outcome::Done);
        let mut since = writers.iter().try_fold(0, |latest, writer| Some(acknowledged(writer)?.max(latest)));
        let saw = |read: &&Observation| read.outcome == Outcome::Read(value) && read.id != self.last.id;
        if let Some(first) = self.operations.iter().filter(saw).min_by_key(|read| read.returned)
            && self.is_written_once(value)
            && since.is_none_or(|since| first.returned < Some(since))
        {
            since = first.returned;
            shown.push(*first);
        }
        Some((since?, shown))
    }

    /// Whether a value has exactly one source: it is the initial value, or one operation wrote it.
    fn is_written_once(self, value: Option<Value>) -> bool {
        self.writers(value).len() == usize::from(value.is_some())
    }

    /// A read returned several values from a key that isn't a set.
    fn siblings(self) -> Option<Explanation> {
        let (wording, last) = (self.wording, &self.last);
        let Outcome::Values(id) = last.outcome else { return None };
        let (values, is_set) =
            (wording.observations.values_of(id), self.operations.iter().any(|one| one.call.is_of_set()));
        if values.len() < 2 || is_set {
            return None;
        }
        let origins = values.iter().map(|&value| match self.writers(Some(value)) {
            [] => texts::never_written(wording.value(last.key, Some(value))),
            [writer, ..] => texts::in_brackets(wording.operation(writer), wording.interval(writer)),
        });
        let origins = origins.reduce(texts::and).unwrap_or_default();
        let (read, shown) = (wording.short_on_key(last), wording.values(last.key, values));
        let sentence = texts::several_at_once(read, shown, origins);
        let mut involved: Vec<Observation> =
            values.iter().filter_map(|&value| self.writers(Some(value)).first().copied()).collect();
        involved.push(*last);
        Some((involved, sentence))
    }

    /// An operation observed a value that no client had begun to write.
    fn thin_air_read(self, value: Option<Value>) -> Option<Explanation> {
        if value.is_none() || !self.writers(value).is_empty() {
            return None;
        }
        let (wording, last) = (self.wording, &self.last);
        let forged = value.is_some_and(|value| wording.is_forged(value));
        let alike = value.and_then(|value| wording.write_of_lookalike(last, value));
        let found = format!("{} {}", self.seen(last, value), wording.return_of(last));
        let sentence = match wording.recorded_as_failed(last) {
            Some(failed) => texts::but(found, failed),
            None if let Some(write) = alike => texts::but_only(found, write),
            None if forged => texts::which_nobody_wrote(found),
            None => texts::before_the_write(found) + &wording.recording_hint(last),
        };
        Some((vec![self.last], sentence))
    }

    /// An operation observed an older value after a newer write was acknowledged.
    fn stale_read(self, value: Option<Value>) -> Option<Explanation> {
        let (since, mut involved) = self.in_effect(value)?;
        let newer = self.operations.iter().filter(|newer| {
            newer.is_acknowledged_update()
                && newer.call.writes() != Some(value)
                && newer.precedes(&self.last)
                && is_newer(newer, since)
        });
        let newer = newer.max_by_key(|newer| newer.returned)?;
        let (wording, last) = (self.wording, &self.last);
        let found = WitnessText::found(last, wording.older(last.key, value));
        let sentence = texts::and_still(wording.began_after(newer, last), found);
        involved.extend([*newer, *last]);
        Some((involved, sentence))
    }

    /// One read saw a new value, and a later one an older value.
    fn new_then_old(self, value: Option<Value>) -> Option<Explanation> {
        let (since, mut involved) = self.in_effect(value)?;
        let saw_newer = |read: &&Observation| {
            let Outcome::Read(Some(newer)) = read.outcome else { return false };
            let writers = self.writers(Some(newer));
            Some(newer) != value
                && read.precedes(&self.last)
                && !writers.is_empty()
                && writers.iter().all(|writer| is_newer(writer, since))
        };
        let first = *self.operations.iter().filter(saw_newer).max_by_key(|read| read.returned)?;
        let Outcome::Read(newer) = first.outcome else { return None };
        let (wording, last) = (self.wording, &self.last);
        let found = texts::returned(wording.older(last.key, value));
        let sentence =
            texts::but_then(self.seen(&first, newer), wording.short(last), wording.gap(&first, last), found);
        involved.extend_from_slice(self.writers(newer));
        involved.extend([first, *last]);
        Some((involved, sentence))
    }

    /// Three reads, one after another, saw a value, another one, and the first again.
    fn there_and_back(self, value: Option<Value>) -> Option<Explanation> {
        if !self.is_written_once(value) {
            return None;
        }
        let reads = || self.operations.iter().filter(|read| matches!(read.outcome, Outcome::Read(_)));
        let before = |later: Observation| reads().filter(move |read| read.precedes(&later));
        let same = |read: &&Observation| read.outcome == self.last.outcome;
        let earliest = *before(self.last).filter(same).min_by_key(|read| read.returned)?;
        let others = before(self.last).filter(|read| !same(read) && earliest.precedes(read));
        let second = others.max_by_key(|read| read.returned)?;
        let first = before(*second).filter(same).max_by_key(|read| read.returned)?;
        let Outcome::Read(other) = second.outcome else { return None };
        let (wording, last) = (self.wording, &self.last);
        let (old, new) = (wording.value(last.key, value), wording.value(last.key, other));
        let (second_read, third) = (wording.short(second), wording.short(last));
        let sentence = texts::there_and_back(wording.short_on_key(first), old, second_read, new, third);
        let mut involved = [self.writers(value), self.writers(other)].concat();
        involved.extend([*first, *second, *last]);
        Some((involved, sentence))
    }

    /// Two values were each written once, and each must precede the other. This is the violation that
    /// [`crate::linearizability::zones`] detects.
    fn overlapping_zones(self) -> Option<Explanation> {
        // For each value, the operation that returned first and the one that was called last.
        let mut stretches: BTreeMap<Value, (&Observation, &Observation)> = BTreeMap::new();
        for operation in self.operations {
            for value in values_of(operation).into_iter().flatten() {
                let (first, last) = stretches.entry(value).or_insert((operation, operation));
                if took_effect_by(operation) < took_effect_by(first) {
                    *first = operation;
                }
                if operation.invoked > last.invoked {
                    *last = operation;
                }
            }
        }
        let is_before = |a: &Observation, b: &Observation| took_effect_by(a) < b.invoked;
        let is_once = |value| {
            let own = self.last.may_update() && self.last.call.writes() == Some(Some(value));
            self.writers(Some(value)).len() + usize::from(own) == 1
        };
        let (value, other) = values_of(&self.last).into_iter().flatten().find_map(|value| {
            let &(first, last) = stretches.get(&value).filter(|_| is_once(value))?;
            let mut others = stretches.iter().filter(|(other, _)| **other != value && is_once(**other));
            let (other, _) =
                others.find(|(_, other)| is_before(first, other.1) && is_before(other.0, last))?;
            Some((value, *other))
        })?;
        let (wording, key) = (self.wording, self.last.key);
        let mut involved: Vec<Observation> =
            [value, other].iter().flat_map(|value| [*stretches[value].0, *stretches[value].1]).collect();
        involved.put_in_order_by_key(|operation| operation.id);
        involved.dedup();
        let named =
            involved.iter().map(|operation| wording.with_outcome(operation)).collect::<Vec<_>>().join("; ");
        let [one, other] = [value, other].map(|value| wording.value(key, Some(value)));
        let sentence = texts::each_before_the_other(wording.key(key), one, other, named);
        Some((involved, sentence))
    }

    /// Two compare-and-sets both replaced a value that was there only once.
    fn double_swap(self, from: Option<Value>, to: Option<Value>) -> Option<Explanation> {
        let replaced = |other: &&Observation| {
            let Call::Cas { from: found, to } = other.call else { return false };
            other.id != self.last.id && other.outcome == Outcome::Done && found == from && to != from
        };
        let other = self.operations.iter().filter(replaced).max_by_key(|other| other.returned)?;
        if to == from || !self.is_written_once(from) {
            return None;
        }
        let (wording, last) = (self.wording, &self.last);
        let (first, second) = (wording.short(other), wording.short_on_key(last));
        let sentence = match from {
            None => texts::both_found_nothing(first, second),
            Some(_) => texts::both_replaced(first, second, wording.value(last.key, from)),
        };
        let mut involved = self.writers(from).to_vec();
        involved.extend([*other, *last]);
        Some((involved, sentence))
    }

    /// A read saw the value of an operation that had no effect.
    fn aborted_read(self, value: Option<Value>) -> Option<Explanation> {
        if value.is_none() || !self.writers(value).is_empty() {
            return None;
        }
        let seen = self.operations.iter().find(|other| other.found() == Some(value))?;
        let (wording, last) = (self.wording, &self.last);
        let failed = wording.recorded_as_failed(seen);
        let failed =
            failed.unwrap_or_else(|| format!("{} {}", wording.operation(last), wording.answer(last)));
        let sentence = texts::but(self.seen(seen, value), failed);
        Some((vec![*seen, *last], sentence))
    }

    /// A compare-and-set failed although the key definitely held the expected value.
    fn spurious_cas_failure(self, from: Option<Value>) -> Option<Explanation> {
        let updates = || {
            let others = self.operations.iter().filter(|other| other.id != self.last.id);
            others.filter(|other| other.may_update())
        };
        let (wording, last) = (self.wording, &self.last);
        let cas = wording.operation_on_key(last);
        if from.is_none() && updates().next().is_none() {
            return Some((vec![*last], texts::failed_on_nothing(cas)));
        }
        let settles = |writer: &&Observation| {
            writer.is_acknowledged_update()
                && writer.call.writes() == Some(from)
                && writer.precedes(last)
                && updates().all(|other| {
                    other.id == writer.id || other.outcome == Outcome::Done && other.precedes(writer)
                })
        };
        let writer = *updates().find(settles)?;
        let sentence =
            texts::failed_for_no_reason(cas, wording.gap(&writer, last), wording.operation(&writer));
        Some((vec![writer, *last], sentence))
    }

    /// Lists a minimal set of responses that can't all be true.
    fn minimal_set(self, observations: &Observations) -> Explanation {
        let core = shrink::core(observations, self.operations);
        let core: Vec<Observation> = core.iter().map(|&index| self.operations[index]).collect();
        // If a value was written several times in sequence, only the last write matters to the other
        // operations.
        let is_repeated = |one: &Observation| {
            core.iter().any(|later| {
                matches!(one.call, Call::Write(_)) && later.call == one.call && one.precedes(later)
            })
        };
        let involved: Vec<Observation> = core.iter().filter(|one| !is_repeated(one)).copied().collect();
        let wording = self.wording;
        // The latest operations are the closest to the violation.
        let skipped = involved.len().saturating_sub(MAX_NAMED);
        let named = involved[skipped..].iter().map(|operation| wording.with_outcome(operation));
        let named: Vec<String> = named.chain((skipped > 0).then(|| texts::earlier_ones(skipped))).collect();
        (involved, texts::no_order_on(wording.key(self.last.key), named.join("; ")))
    }
}

/// The values that a register must have held, according to an operation.
fn values_of(operation: &Observation) -> [Option<Value>; 2] {
    match (operation.call, operation.outcome) {
        (Call::Read, Outcome::Read(value)) => [value, None],
        (Call::Cas { from, to }, Outcome::Done) => [from, to],
        (Call::Write(value), _) if operation.may_update() => [value, None],
        _ => [None; 2],
    }
}

fn took_effect_by(operation: &Observation) -> u64 {
    let is_known = matches!(operation.outcome, Outcome::Read(_) | Outcome::Done);
    operation.returned.filter(|_| is_known).unwrap_or(u64::MAX)
}

/// Converts reads that returned a list of at most one value to plain reads, unless the key is a set.
fn as_one_value(observations: &Observations, mut operations: Vec<Observation>) -> Vec<Observation> {
    if operations.iter().any(|one| one.call.is_of_set()) {
        return operations;
    }
    for operation in &mut operations {
        if let Outcome::Values(id) = operation.outcome
            && let one @ ([] | [_]) = observations.values_of(id)
        {
            operation.outcome = Outcome::Read(one.first().copied());
        }
    }
    operations
}

/// Whether an operation was called after this event; event zero is before everything.
fn is_newer(operation: &Observation, since: u64) -> bool {
    since == 0 || since < operation.invoked
}
