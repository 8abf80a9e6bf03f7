//! Finds lost updates to counters, sets and texts from the reads alone. A read should reflect every update
//! that was acknowledged before it began, unless the update was undone. If all later reads miss it too, and one
//! of them is final, it is lost. Without a final read, it may only be late.

use std::collections::BTreeMap;

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Key, OpId, Value};

use crate::explain::witness_text::WitnessText;
use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::history::writes::{Element, KeyKind, KeyWrites, Sums, Writes};
use crate::linearizability::subset_sum::is_subset_sum;
use crate::texts;
use crate::verdict::Witness;

#[derive(Clone, Debug)]
pub(super) enum Finding {
    /// No update is known to be missing.
    Kept,
    Lost(Witness),
    Unclear(String),
}

const NEVER: u64 = u64::MAX;
/// The maximum number of pairs of an insertion and a removal to compare for one element.
const PAIRS_LIMIT: usize = 1 << 20;
/// The maximum number of bytes to scan for appended texts.
const BYTES_LIMIT: usize = 1 << 28;
/// The maximum number of reads to check one by one on a counter that moves in both directions.
const READS_LIMIT: usize = 1_000;

/// Looks for lost updates on every key that isn't a register.
pub(super) fn finding(observations: &Observations) -> Finding {
    if !observations.operations.iter().any(|operation| operation.call.builds()) {
        return Finding::Kept;
    }
    let writes = Writes::follow(observations, |_, _| {});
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
        let readers = Readers { wording: WitnessText::of(observations), key, reads };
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
    wording: WitnessText<'a>,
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
                Finding::Unclear(texts::mixture_hides_its_writes(self.wording.key(self.key)))
            }
        }
    }

    fn operations(&self) -> impl Iterator<Item = &Observation> {
        self.wording.observations.operations.iter().filter(|operation| operation.key == self.key)
    }

    /// The first read that began after one event, and returned before another.
    fn first(&self, begun_after: u64, returned_before: u64) -> Option<&Observation> {
        // A read that began after an event also returned after it.
        let after = Some(begun_after);
        let from = self.reads.partition_point(|read| read.returned <= after);
        let mut reads = self.reads[from..].iter().take_while(|read| read.returned < Some(returned_before));
        reads.find(|read| read.invoked > begun_after).copied()
    }

    fn set(&self, written: &KeyWrites) -> Finding {
        let observations = self.wording.observations;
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
                    texts::too_often(self.wording.value(self.key, Some(value)), self.wording.key(self.key))
                });
                continue;
            }
            for insertion in element.insertions.iter().filter(|insertion| insertion.is_done()) {
                let insertion = &observations.operations[insertion.operation.index()];
                let mut removals = element.removals.iter();
                let removed = removals.find(|removal| !removal.is_done_before(insertion.invoked));
                let until = removed.map_or(NEVER, |removal| removal.invoked);
                let acknowledged = insertion.returned.unwrap_or(NEVER);
                let Some(read) = self.first(acknowledged.max(last_shown), until) else { continue };
                if removed.is_none() {
                    lost.push((read, insertion));
                    break;
                }
                unclear.get_or_insert_with(|| {
                    let (read, insertion) =
                        (self.wording.short_on_key(read), self.wording.operation(insertion));
                    texts::late_or_lost(texts::missed_and_removed(read, insertion))
                });
            }
            if unclear.is_none() {
                unclear = self.missed_removal(value, element);
            }
        }
        match lost.iter().min_by_key(|(read, insertion)| (read.returned, insertion.id)) {
            Some((read, insertion)) => self.lost(read, insertion, lost.len() - 1),
            None => unclear.map_or(Finding::Kept, Finding::Unclear),
        }
    }

    /// Describes an acknowledged removal that the last read before any further insertion doesn't reflect.
    fn missed_removal(&self, value: Value, element: &Element) -> Option<String> {
        let (wording, observations) = (self.wording, self.wording.observations);
        element.removals.iter().filter(|removal| removal.is_done()).find_map(|removal| {
            let again =
                element.insertions.iter().find(|insertion| !insertion.is_done_before(removal.invoked));
            let until = again.map_or(NEVER, |insertion| insertion.invoked);
            let removal = &observations.operations[removal.operation.index()];
            let before = &self.reads[..self.reads.partition_point(|read| read.returned < Some(until))];
            let mut after = before.iter().rev().take_while(|read| read.returned > removal.returned);
            let read = after.find(|read| removal.precedes(read))?;
            observations.elements_read(read)?.binary_search(&value).ok()?;
            let missed = texts::missed_removal(wording.short_on_key(read), wording.operation(removal));
            Some(texts::late_or_lost(missed))
        })
    }

    /// Checks every final read, or else the read that was called last.
    fn text(&self) -> Finding {
        let appends = self.operations().filter(|operation| operation.may_update());
        let last_append = appends.map(|append| append.invoked).max();
        let mut reads = self.reads.clone();
        reads.retain(|read| read.is_final && Some(read.invoked) > last_append);
        if reads.is_empty() {
            reads.extend(self.reads.iter().max_by_key(|read| read.invoked));
        }
        let mut result = Finding::Kept;
        for read in reads {
            match self.missed_appends(read) {
                Finding::Kept => {}
                unclear @ Finding::Unclear(_) => result = unclear,
                lost @ Finding::Lost(_) => return lost,
            }
        }
        result
    }

    /// The other reads that were still in progress when this one began. They may have seen a later state.
    fn overlapping(&self, last: &Observation) -> impl Iterator<Item = &Observation> {
        let later = self.reads.iter().rev().take_while(move |read| read.returned > Some(last.invoked));
        later.copied().filter(move |read| read.id != last.id)
    }

    fn missed_appends(&self, last: &Observation) -> Finding {
        let observations = self.wording.observations;
        let Outcome::Read(found) = last.outcome else { return Finding::Kept };
        let found = observations.text(found);
        let mut ends: BTreeMap<&str, Vec<&Observation>> = BTreeMap::new();
        for append in
            self.operations().filter(|append| append.may_update() && Some(append.invoked) < last.returned)
        {
            let Call::Append(end) = append.call else { continue };
            // The read doesn't have to include the other appends, but their text could be mistaken for these.
            let required = ends.entry(observations.text(end)).or_default();
            if append.outcome == Outcome::Done && append.returned < Some(last.invoked) {
                required.push(append);
            }
        }
        ends.remove("");
        let tells_nothing = || Finding::Unclear(texts::text_hides_its_writes(self.wording.key(self.key)));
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
            let has_it = |read: &Observation| match (read.outcome, first.call) {
                (Outcome::Read(found), Call::Append(end)) => {
                    observations.text(found).contains(observations.text(end))
                }
                _ => false,
            };
            let may_be_late = !last.is_final && self.overlapping(last).any(has_it);
            return if may_be_late { tells_nothing() } else { self.lost(last, first, lost.len() - 1) };
        }
        places.put_in_order();
        let overlap = places.windows(2).any(|pair| pair[1].0 < pair[0].1);
        if overlap { tells_nothing() } else { Finding::Kept }
    }

    /// Reports an insertion or append that a read missed. `more` is the number of other lost updates.
    fn lost(&self, read: &Observation, update: &Observation, more: usize) -> Finding {
        let wording = self.wording;
        let what = match update.call {
            Call::Insert(element) => Some(element),
            Call::Append(end) => end,
            _ => None,
        };
        let began = wording.began_after(update, read);
        let sentence = texts::not_seen_since(texts::not_in_it(began, wording.value(self.key, what)));
        let sentence = match more {
            0 => sentence,
            1 => texts::one_more_lost(sentence),
            more => texts::more_lost(sentence, more),
        };
        self.witness(read, vec![update.id, read.id], sentence)
    }

    fn witness(&self, read: &Observation, operations: Vec<OpId>, sentence: String) -> Finding {
        if !self.reads.iter().any(|last| last.is_final && last.invoked >= read.invoked) {
            return Finding::Unclear(texts::needs_final_reads(texts::late_or_lost(sentence)));
        }
        Finding::Lost(Witness::new(self.wording.observations, Some(read), operations, sentence))
    }

    fn number(&self, sums: &Sums) -> Finding {
        let (wording, observations) = (self.wording, self.wording.observations);
        let operation = |id: &OpId| &observations.operations[id.index()];
        // The prefix sums of the acknowledged additions.
        let mut so_far = vec![0_i128];
        for id in &sums.sure {
            so_far.push(so_far[so_far.len() - 1] + i128::from(operation(id).call.amount()));
        }
        let acknowledged =
            |read: &Observation| sums.sure.partition_point(|id| operation(id).returned < Some(read.invoked));
        // How far a read exceeds the sum that was acknowledged before it began, and the additions that may
        // explain that.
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
        let mut numbers: Vec<(&Observation, i128)> =
            self.reads.iter().filter_map(|&read| Some((read, over(read)?))).collect();
        if let Some(last) = (0..numbers.len()).max_by_key(|&index| numbers[index].0.invoked) {
            numbers[last..].rotate_left(1);
        }
        let Some((&(last, over), before)) = numbers.split_last() else { return Finding::Kept };
        let parts = open(last);
        let makes = |read: &Observation| {
            let answered = format!("{} {}", wording.short_on_key(read), wording.answer(read));
            texts::but(answered, texts::additions_before(so_far[acknowledged(read)]))
        };
        if is_short(over) {
            let has_all = |read: &Observation| {
                let number = observations.number_read(read);
                number.is_some_and(|number| !is_short(i128::from(number) - so_far[acknowledged(last)]))
            };
            if self.overlapping(last).any(has_all) {
                return Finding::Unclear(texts::late_or_lost(makes(last)));
            }
            let sentence = texts::rest_not_seen(makes(last));
            let mut operations = sums.sure[..acknowledged(last)].to_vec();
            operations.push(last.id);
            return self.witness(last, operations, sentence);
        }
        if over == 0 && parts.is_empty() {
            return Finding::Kept;
        }
        if !is_subset_sum(over, &parts) {
            return Finding::Unclear(texts::lost_or_twice(makes(last)));
        }
        if goes_both_ways && before.len() > READS_LIMIT {
            return Finding::Unclear(texts::up_and_down(wording.key(self.key)));
        }
        let missed = before
            .iter()
            .find(|&&(read, over)| is_short(over) || goes_both_ways && !is_subset_sum(over, &open(read)));
        missed.map_or(Finding::Kept, |(read, _)| Finding::Unclear(texts::late_or_lost(makes(read))))
    }
}
