//! Why a history is not linearizable, in one sentence that a student understands.
//!
//! The search says at which return no order was left. Most such histories contain one of a few simple shapes (a stale read,
//! a value from the future, new before old, two winners of one race). Each of them is a contradiction by itself, so they are
//! tried first. Otherwise [`crate::explain::shrink`] finds a smallest set of answers that can't all be true, and the sentence lists
//! them.

use std::collections::BTreeMap;

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::Value;

use crate::explain::shrink;
use crate::explain::witness_text::Words;
use crate::history::events::{self, Event};
use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::linearizability::tally;
use crate::texts;
use crate::verdict::Witness;

/// How many operations a sentence names at most.
const NAMED: usize = 6;
/// How many operations a simple shape may have. For more a smallest set is looked for.
const FEW: usize = 8;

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
    let words = Words::until(observations, event.number);
    let history = KeyHistory { operations: &operations, writers: &writers, last, words };
    let shape = history.shape();
    let is_short = shape.as_ref().is_some_and(|(involved, _)| involved.len() <= FEW);
    let list = (!is_short).then(|| history.list(observations));
    let found = [shape, list].into_iter().flatten().min_by_key(|(involved, _)| involved.len());
    let (involved, sentence) = found.expect("there is a list where there is no shape");
    let involved = involved.iter().map(|operation| operation.id).collect();
    Witness::new(observations, Some(&last), involved, sentence)
}

type Found = (Vec<Observation>, String);

/// The operations of one key up to the return of the last one, which fits nowhere.
#[derive(Clone, Copy)]
struct KeyHistory<'a> {
    operations: &'a [Observation],
    /// Those, besides the last one, that may have written a value.
    writers: &'a BTreeMap<Option<Value>, Vec<Observation>>,
    last: Observation,
    words: Words<'a>,
}

impl<'a> KeyHistory<'a> {
    fn shape(self) -> Option<Found> {
        if let Some(found) = self.siblings() {
            return Some(found);
        }
        if self.operations.iter().any(|operation| operation.call.builds() && operation.may_update()) {
            return tally::refuted(self.words, self.operations, &self.last);
        }
        let found = match (self.last.call, self.last.outcome) {
            (Call::Read, Outcome::Read(value)) => self
                .out_of_nowhere(value)
                .or_else(|| self.stale(value))
                .or_else(|| self.new_then_old(value))
                .or_else(|| self.there_and_back(value)),
            (Call::Cas { from, to }, Outcome::Done) => {
                self.out_of_nowhere(from).or_else(|| self.stale(from)).or_else(|| self.two_winners(from, to))
            }
            (Call::Cas { from, to }, Outcome::NotSwapped) => {
                self.seen_though_void(to).or_else(|| self.refused_for_nothing(from))
            }
            (call, Outcome::Refused) => call.writes().and_then(|value| self.seen_though_void(value)),
            _ => None,
        };
        found.or_else(|| self.each_before_the_other())
    }

    /// `c2's read of k1 returned v7`
    fn seen(self, operation: &Observation, value: Option<Value>) -> String {
        let value = self.words.value(operation.key, value);
        format!("{} {}", self.words.short_on_key(operation), Words::found(operation, value))
    }

    /// The operations, besides the last one, that may have written a value.
    fn writers(self, value: Option<Value>) -> &'a [Observation] {
        self.writers.get(&value).map_or(&[], Vec::as_slice)
    }

    /// The event from which on a value was surely in effect wherever it came from, and the operations that
    /// show it. What was called later is newer. It is the return of the last of its writers, or, if there is
    /// only one, of the first read that saw it. The value that a key begins with is older than everything.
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

    /// Whether a value was there only once: begun with, or written by one operation.
    fn is_written_once(self, value: Option<Value>) -> bool {
        self.writers(value).len() == usize::from(value.is_some())
    }

    /// Several values at once, on a key that is no set.
    fn siblings(self) -> Option<Found> {
        let (words, last) = (self.words, &self.last);
        let Outcome::Values(id) = last.outcome else { return None };
        let (values, is_set) =
            (words.observations.values_of(id), self.operations.iter().any(|one| one.call.is_of_set()));
        if values.len() < 2 || is_set {
            return None;
        }
        let origins = values.iter().map(|&value| match self.writers(Some(value)) {
            [] => texts::never_written(words.value(last.key, Some(value))),
            [writer, ..] => texts::in_brackets(words.operation(writer), words.interval(writer)),
        });
        let origins = origins.reduce(texts::and).unwrap_or_default();
        let (read, shown) = (words.short_on_key(last), words.values(last.key, values));
        let sentence = texts::several_at_once(read, shown, origins);
        let mut involved: Vec<Observation> =
            values.iter().filter_map(|&value| self.writers(Some(value)).first().copied()).collect();
        involved.push(*last);
        Some((involved, sentence))
    }

    /// A value that nobody had begun to write.
    fn out_of_nowhere(self, value: Option<Value>) -> Option<Found> {
        if value.is_none() || !self.writers(value).is_empty() {
            return None;
        }
        let (words, last) = (self.words, &self.last);
        let forged = value.is_some_and(|value| words.is_forged(value));
        let alike = value.and_then(|value| words.write_of_alike(last, value));
        let found = format!("{} {}", self.seen(last, value), words.return_of(last));
        let sentence = match words.recorded_as_failed(last) {
            Some(failed) => texts::but(found, failed),
            None if let Some(write) = alike => texts::but_only(found, write),
            None if forged => texts::which_nobody_wrote(found),
            None => texts::before_the_write(found) + &words.perhaps(last),
        };
        Some((vec![self.last], sentence))
    }

    /// An older value after a newer write was acknowledged.
    fn stale(self, value: Option<Value>) -> Option<Found> {
        let (since, mut involved) = self.in_effect(value)?;
        let newer = self.operations.iter().filter(|newer| {
            newer.is_acknowledged_update()
                && newer.call.writes() != Some(value)
                && newer.precedes(&self.last)
                && is_newer(newer, since)
        });
        let newer = newer.max_by_key(|newer| newer.returned)?;
        let (words, last) = (self.words, &self.last);
        let found = Words::found(last, words.older(last.key, value));
        let sentence = texts::and_still(words.began_after(newer, last), found);
        involved.extend([*newer, *last]);
        Some((involved, sentence))
    }

    /// One read saw a new value, and a later one an older value.
    fn new_then_old(self, value: Option<Value>) -> Option<Found> {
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
        let (words, last) = (self.words, &self.last);
        let found = texts::returned(words.older(last.key, value));
        let sentence =
            texts::but_then(self.seen(&first, newer), words.short(last), words.gap(&first, last), found);
        involved.extend_from_slice(self.writers(newer));
        involved.extend([first, *last]);
        Some((involved, sentence))
    }

    /// Three reads, one after another, saw a value, another one, and the first again.
    fn there_and_back(self, value: Option<Value>) -> Option<Found> {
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
        let (words, last) = (self.words, &self.last);
        let (old, new) = (words.value(last.key, value), words.value(last.key, other));
        let (second_read, third) = (words.short(second), words.short(last));
        let sentence = texts::there_and_back(words.short_on_key(first), old, second_read, new, third);
        let mut involved = [self.writers(value), self.writers(other)].concat();
        involved.extend([*first, *second, *last]);
        Some((involved, sentence))
    }

    /// Two values, each written once, of which each was there before the other: what [`crate::linearizability::zones`] finds.
    fn each_before_the_other(self) -> Option<Found> {
        // By value, what returned first and what was called last.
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
        let (words, key) = (self.words, self.last.key);
        let mut involved: Vec<Observation> =
            [value, other].iter().flat_map(|value| [*stretches[value].0, *stretches[value].1]).collect();
        involved.put_in_order_by_key(|operation| operation.id);
        involved.dedup();
        let named = involved.iter().map(|operation| words.whole(operation)).collect::<Vec<_>>().join("; ");
        let [one, other] = [value, other].map(|value| words.value(key, Some(value)));
        let sentence = texts::each_before_the_other(words.key(key), one, other, named);
        Some((involved, sentence))
    }

    /// Two compare-and-sets both replaced a value that was there only once.
    fn two_winners(self, from: Option<Value>, to: Option<Value>) -> Option<Found> {
        let replaced = |other: &&Observation| {
            let Call::Cas { from: found, to } = other.call else { return false };
            other.id != self.last.id && other.outcome == Outcome::Done && found == from && to != from
        };
        let other = self.operations.iter().filter(replaced).max_by_key(|other| other.returned)?;
        if to == from || !self.is_written_once(from) {
            return None;
        }
        let (words, last) = (self.words, &self.last);
        let (first, second) = (words.short(other), words.short_on_key(last));
        let sentence = match from {
            None => texts::both_found_nothing(first, second),
            Some(_) => texts::both_replaced(first, second, words.value(last.key, from)),
        };
        let mut involved = self.writers(from).to_vec();
        involved.extend([*other, *last]);
        Some((involved, sentence))
    }

    /// A read saw the value of an operation that had no effect.
    fn seen_though_void(self, value: Option<Value>) -> Option<Found> {
        if value.is_none() || !self.writers(value).is_empty() {
            return None;
        }
        let seen = self.operations.iter().find(|other| other.found() == Some(value))?;
        let (words, last) = (self.words, &self.last);
        let failed = words.recorded_as_failed(seen);
        let failed = failed.unwrap_or_else(|| format!("{} {}", words.operation(last), words.answer(last)));
        let sentence = texts::but(self.seen(seen, value), failed);
        Some((vec![*seen, *last], sentence))
    }

    /// A compare-and-set failed although the key surely held what it expected.
    fn refused_for_nothing(self, from: Option<Value>) -> Option<Found> {
        let updates = || {
            let others = self.operations.iter().filter(|other| other.id != self.last.id);
            others.filter(|other| other.may_update())
        };
        let (words, last) = (self.words, &self.last);
        let cas = words.operation_on_key(last);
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
        let sentence = texts::failed_for_no_reason(cas, words.gap(&writer, last), words.operation(&writer));
        Some((vec![writer, *last], sentence))
    }

    /// No simple shape: a smallest set of answers that can't all be true.
    fn list(self, observations: &Observations) -> Found {
        let core = shrink::core(observations, self.operations);
        let core: Vec<Observation> = core.iter().map(|&index| self.operations[index]).collect();
        // Of one value's writes one after another, the last is the one that the others could see.
        let is_repeated = |one: &Observation| {
            core.iter().any(|later| {
                matches!(one.call, Call::Write(_)) && later.call == one.call && one.precedes(later)
            })
        };
        let involved: Vec<Observation> = core.iter().filter(|one| !is_repeated(one)).copied().collect();
        let words = self.words;
        // The latest ones are the nearest to what went wrong.
        let skipped = involved.len().saturating_sub(NAMED);
        let named = involved[skipped..].iter().map(|operation| words.whole(operation));
        let named: Vec<String> = named.chain((skipped > 0).then(|| texts::earlier_ones(skipped))).collect();
        (involved, texts::no_order_on(words.key(self.last.key), named.join("; ")))
    }
}

/// The values that an operation says a register held.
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

/// On a key that is no set, a read that found one value in place of several is a plain read.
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
