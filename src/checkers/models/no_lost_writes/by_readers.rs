//! What the readers alone prove of numbers, sets and texts: what was acknowledged before a read began is in it, unless it
//! was taken away. If it is missing in all later reads too, it is lost.

use std::collections::BTreeMap;

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Key, OpId, Value};

use crate::explain::witness_text::Words;
use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::history::writes::{KeyKind, KeyWrites, Sums, Writes};
use crate::linearizability::sums::can_make;
use crate::texts;
use crate::verdict::Witness;

#[derive(Clone, Debug)]
pub(super) enum Finding {
    /// None is known to be missing.
    Kept,
    Lost(Witness),
    Unclear(String),
}

const NEVER: u64 = u64::MAX;
/// The most pairs of changes of one element that are compared.
const PAIRS_LIMIT: usize = 1 << 20;
/// The most bytes that are looked through for what was appended.
const BYTES_LIMIT: usize = 1 << 28;
/// The most reads of a number that goes up and down that are looked at one by one.
const READS_LIMIT: usize = 1_000;

/// What became of the updates of all keys that are no registers.
pub(super) fn finding(observations: &Observations, writes: &Writes) -> Finding {
    let mut reads: BTreeMap<Key, Vec<&Observation>> = BTreeMap::new();
    for read in &observations.operations {
        if matches!(read.outcome, Outcome::Read(_) | Outcome::Values(_)) && read.returned.is_some() {
            reads.entry(read.key).or_default().push(read);
        }
    }
    let mut unclear = None;
    for (key, written) in writes.keys().filter(|(_, written)| written.kind() != KeyKind::Register) {
        let mut reads = reads.remove(&key).unwrap_or_default();
        reads.put_in_order_by_key(|read| read.returned);
        let readers = Readers { words: Words::of(observations), key, reads };
        match readers.finding(written) {
            Finding::Kept => {}
            Finding::Lost(witness) => return Finding::Lost(witness),
            Finding::Unclear(why) => {
                unclear.get_or_insert(why);
            }
        }
    }
    unclear.map_or(Finding::Kept, Finding::Unclear)
}

/// The reads of one key, in the order of their returns.
struct Readers<'a> {
    words: Words<'a>,
    key: Key,
    reads: Vec<&'a Observation>,
}

impl Readers<'_> {
    fn finding(&self, written: &KeyWrites) -> Finding {
        match written.kind() {
            KeyKind::Register => Finding::Kept,
            KeyKind::Number => self.number(&written.sums),
            KeyKind::Set => self.set(written),
            KeyKind::Text if written.is_only_appended_to() => self.text(),
            KeyKind::Text | KeyKind::Mixed => {
                Finding::Unclear(texts::mixture_hides_its_writes(self.words.key(self.key)))
            }
        }
    }

    fn operations(&self) -> impl Iterator<Item = &Observation> {
        self.words.observations.operations.iter().filter(|operation| operation.key == self.key)
    }

    /// The first read that began after one event, and returned after a second and before a third.
    fn first(&self, begun_after: u64, returned_after: u64, returned_before: u64) -> Option<&Observation> {
        // A read that began after an event also returned after it.
        let after = Some(begun_after.max(returned_after));
        let from = self.reads.partition_point(|read| read.returned <= after);
        let mut reads = self.reads[from..].iter().take_while(|read| read.returned < Some(returned_before));
        reads.find(|read| read.invoked > begun_after).copied()
    }

    fn set(&self, written: &KeyWrites) -> Finding {
        let observations = self.words.observations;
        let mut shown: BTreeMap<Value, u64> = BTreeMap::new();
        for read in &self.reads {
            let found = observations.values_read(read).flatten();
            shown.extend(found.map(|value| (value, read.returned.unwrap_or(0))));
        }
        let (mut lost, mut unclear) = (Vec::new(), None);
        for (value, element) in written.elements() {
            let last_shown = shown.get(&value).copied().unwrap_or(0);
            if element.insertions.len().saturating_mul(element.removals.len()) > PAIRS_LIMIT {
                unclear.get_or_insert_with(|| {
                    texts::too_often(self.words.value(self.key, Some(value)), self.words.key(self.key))
                });
                continue;
            }
            for insertion in element.insertions.iter().filter(|insertion| insertion.is_done()) {
                let insertion = &observations.operations[insertion.operation.index()];
                let mut removals = element.removals.iter();
                let removed = removals.find(|removal| !removal.is_done_before(insertion.invoked));
                let until = removed.map_or(NEVER, |removal| removal.invoked);
                let acknowledged = insertion.returned.unwrap_or(NEVER);
                let Some(read) = self.first(acknowledged, last_shown, until) else { continue };
                if removed.is_none() {
                    lost.push((read, insertion));
                    break;
                }
                unclear.get_or_insert_with(|| {
                    let (read, insertion) = (self.words.short_on_key(read), self.words.operation(insertion));
                    texts::late_or_lost(texts::missed_and_removed(read, insertion))
                });
            }
        }
        match lost.iter().min_by_key(|(read, insertion)| (read.returned, insertion.id)) {
            Some((read, insertion)) => self.lost(read, insertion, lost.len() - 1),
            None => unclear.map_or(Finding::Kept, Finding::Unclear),
        }
    }

    fn text(&self) -> Finding {
        let Some(last) = self.reads.last() else { return Finding::Kept };
        let observations = self.words.observations;
        let Outcome::Read(found) = last.outcome else { return Finding::Kept };
        let found = observations.text(found);
        let mut ends: BTreeMap<&str, Vec<&Observation>> = BTreeMap::new();
        for append in self.operations() {
            if let (Call::Append(end), Outcome::Done) = (append.call, append.outcome)
                && append.returned < Some(last.invoked)
            {
                ends.entry(observations.text(end)).or_default().push(append);
            }
        }
        ends.remove("");
        let tells_nothing = || Finding::Unclear(texts::text_hides_its_writes(self.words.key(self.key)));
        if ends.len().saturating_mul(found.len()) > BYTES_LIMIT {
            return tells_nothing();
        }
        let (mut lost, mut places): (Vec<&Observation>, Vec<_>) = (Vec::new(), Vec::new());
        for (end, appends) in ends {
            let before = places.len();
            places.extend(found.match_indices(end).map(|(place, _)| (place, place + end.len())));
            lost.extend(appends.into_iter().skip(places.len() - before));
        }
        if let Some(first) = lost.iter().min_by_key(|append| append.id) {
            return self.lost(last, first, lost.len() - 1);
        }
        places.put_in_order();
        let overlap = places.windows(2).any(|pair| pair[1].0 < pair[0].1);
        if overlap { tells_nothing() } else { Finding::Kept }
    }

    /// An element or an end of a text that a read missed, and how many more are lost.
    fn lost(&self, read: &Observation, update: &Observation, more: usize) -> Finding {
        let words = self.words;
        let what = match update.call {
            Call::Insert(element) => Some(element),
            Call::Append(end) => end,
            _ => None,
        };
        let began = words.began_after(update, read);
        let sentence = texts::not_seen_since(texts::not_in_it(began, words.value(self.key, what)));
        let sentence = match more {
            0 => sentence,
            1 => texts::one_more_lost(sentence),
            more => texts::more_lost(sentence, more),
        };
        self.witness(read, vec![update.id, read.id], sentence)
    }

    fn witness(&self, read: &Observation, operations: Vec<OpId>, sentence: String) -> Finding {
        Finding::Lost(Witness::new(self.words.observations, Some(read), operations, sentence))
    }

    fn number(&self, sums: &Sums) -> Finding {
        let (words, observations) = (self.words, self.words.observations);
        let operation = |id: &OpId| &observations.operations[id.index()];
        // At each place, the sum of the acknowledged additions before it.
        let mut so_far = vec![0_i128];
        for id in &sums.sure {
            so_far.push(so_far[so_far.len() - 1] + i128::from(operation(id).call.amount()));
        }
        let acknowledged =
            |read: &Observation| sums.sure.partition_point(|id| operation(id).returned < Some(read.invoked));
        // By how much a read is above what was acknowledged before it began, and what may explain that.
        let over = |read: &Observation| {
            let number = observations.number_read(read)?;
            Some(i128::from(number) - so_far[acknowledged(read)])
        };
        let open = |read: &Observation| -> Vec<i64> {
            let late = sums.sure[acknowledged(read)..].iter().chain(sums.open.keys()).map(operation);
            late.filter(|one| Some(one.invoked) < read.returned).map(|one| one.call.amount()).collect()
        };
        let goes_both_ways = sums.up != 0 && sums.down != 0;
        let is_short = |over: i128| if sums.down == 0 { over < 0 } else { sums.up == 0 && over > 0 };
        let numbers: Vec<(&Observation, i128)> =
            self.reads.iter().filter_map(|&read| Some((read, over(read)?))).collect();
        let Some((&(last, over), before)) = numbers.split_last() else { return Finding::Kept };
        let parts = open(last);
        let makes = |read: &Observation| {
            let answered = format!("{} {}", words.short_on_key(read), words.answer(read));
            texts::but(answered, texts::additions_before(so_far[acknowledged(read)]))
        };
        if is_short(over) {
            let sentence = texts::rest_not_seen(makes(last));
            let mut operations = sums.sure[..acknowledged(last)].to_vec();
            operations.push(last.id);
            return self.witness(last, operations, sentence);
        }
        if over == 0 && parts.is_empty() {
            return Finding::Kept;
        }
        if !can_make(over, &parts) {
            return Finding::Unclear(texts::lost_or_twice(makes(last)));
        }
        if goes_both_ways && before.len() > READS_LIMIT {
            return Finding::Unclear(texts::up_and_down(words.key(self.key)));
        }
        let missed = before
            .iter()
            .find(|&&(read, over)| is_short(over) || goes_both_ways && !can_make(over, &open(read)));
        missed.map_or(Finding::Kept, |(read, _)| Finding::Unclear(texts::late_or_lost(makes(read))))
    }
}
