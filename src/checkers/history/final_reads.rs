//! Final reads: a test such as Maelstrom's heals the network, waits, and then reads once from every node.
//!
//! An ordinary read that misses a write may just be early. A final read can't be. A history doesn't record the replicas' state,
//! so final reads are checked instead: they must agree (`converges`), and each must reflect every acknowledged update
//! (`no-lost-writes`).

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::ids::{Key, OpId, Value};

use crate::explain::witness_text::WitnessText;
use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::history::writes::{KeyKind, KeyWrites, Writes};
use crate::linearizability::subset_sum::is_subset_sum;
use crate::texts::files as texts;
use crate::verdict::{Verdict, Witness};

pub(crate) fn are_in(observations: &Observations) -> bool {
    observations.operations.iter().any(|operation| operation.is_final)
}

/// Whether the final reads of each key agree.
pub(crate) fn converges(observations: &Observations) -> Verdict {
    let (wording, writes) = (WitnessText::of(observations), Writes::follow(observations, |_, _| {}));
    let mut unclear = None;
    for (key, summary) in summaries(observations) {
        let Some((first, others)) = summary.reads.split_first() else {
            unclear.get_or_insert_with(|| texts::no_final_read(wording.key(key)));
            continue;
        };
        let kind = writes.kind(key);
        for other in others {
            let Some(difference) = summary.difference(wording, kind, first, other) else { continue };
            if difference.may_be_late {
                unclear.get_or_insert_with(|| texts::final_reads_may_differ(&difference.sentence));
                continue;
            }
            let sentence = texts::final_reads_differ(difference.sentence);
            let last = [first, other].into_iter().max_by_key(|read| read.returned).copied();
            return Verdict::Broken(Witness::new(observations, last, vec![first.id, other.id], sentence));
        }
        if let Some(read) = summary.unusable {
            unclear
                .get_or_insert_with(|| texts::unusable_final_read(wording.session(read), wording.key(key)));
        }
    }
    unclear.map_or(Verdict::Holds, Verdict::unknown)
}

/// `None` if the final reads show no loss, but don't settle the question for every key.
pub(crate) fn no_lost_writes(observations: &Observations) -> Option<Verdict> {
    let (wording, writes) = (WitnessText::of(observations), Writes::follow(observations, |_, _| {}));
    let mut is_settled = true;
    for (key, summary) in summaries(observations) {
        let Some(written) = writes.key(key) else { continue };
        for read in &summary.reads {
            let loss = match written.kind() {
                KeyKind::Number => wrong_sum(wording, written, read),
                KeyKind::Set => missing_elements(wording, written, read)
                    .or_else(|| removed_element(wording, written, read)),
                KeyKind::Register => summary.older_value(wording, written, read),
                KeyKind::Text | KeyKind::Mixed => None,
            };
            if let Some((mut operations, sentence)) = loss {
                operations.push(read.id);
                return Some(Verdict::Broken(Witness::new(observations, Some(read), operations, sentence)));
            }
        }
        // An update that was later overwritten or removed leaves no trace in a final read.
        let accumulates = |update: &&Observation| matches!(update.call, Call::Add(_) | Call::Insert(_));
        is_settled &= !summary.reads.is_empty()
            && written.kind() != KeyKind::Mixed
            && summary.updates.iter().all(accumulates);
    }
    is_settled.then_some(Verdict::Holds)
}

/// The updates and final reads of one key.
#[derive(Default)]
struct KeySummary<'a> {
    /// The updates that may have taken effect, in call order.
    updates: Vec<&'a Observation>,
    /// The final reads that began after the last update and got a response.
    reads: Vec<&'a Observation>,
    /// A final read that began too early or got no response, if there is one.
    unusable: Option<&'a Observation>,
}

fn summaries(observations: &Observations) -> BTreeMap<Key, KeySummary<'_>> {
    let mut summaries: BTreeMap<Key, KeySummary<'_>> = BTreeMap::new();
    let mut last_events: BTreeMap<Key, u64> = BTreeMap::new();
    for update in observations.operations.iter().filter(|operation| operation.may_update()) {
        summaries.entry(update.key).or_default().updates.push(update);
        let last = last_events.entry(update.key).or_default();
        *last = update.returned.unwrap_or(update.invoked).max(*last);
    }
    for read in observations.operations.iter().filter(|operation| operation.is_final) {
        let summary = summaries.entry(read.key).or_default();
        let is_last = last_events.get(&read.key).is_none_or(|&last| last < read.invoked);
        if is_last && matches!(read.outcome, Outcome::Read(_) | Outcome::Values(_)) {
            summary.reads.push(read);
        } else {
            summary.unusable.get_or_insert(read);
        }
    }
    summaries
}

struct Difference {
    sentence: String,
    /// Whether an update of unknown outcome explains it by taking effect between the two reads.
    may_be_late: bool,
}

/// The updates that a final read fails to reflect, and the sentence that says so.
type Loss = Option<(Vec<OpId>, String)>;

impl KeySummary<'_> {
    fn difference(
        &self,
        wording: WitnessText<'_>,
        kind: KeyKind,
        a: &Observation,
        b: &Observation,
    ) -> Option<Difference> {
        let observations = wording.observations;
        let found = |read| observations.values_read(read).flatten().collect::<BTreeSet<Value>>();
        let (in_a, in_b) = (found(a), found(b));
        let open =
            || self.updates.iter().filter(|update| update.outcome != Outcome::Done).map(|open| open.call);
        let key = wording.key(a.key);
        if kind == KeyKind::Set {
            let is_open =
                |element| open().any(|call| call == Call::Insert(element) || call == Call::Remove(element));
            let mut differing = in_a.symmetric_difference(&in_b).copied();
            let certain = differing.clone().find(|&element| !is_open(element));
            let element = certain.or_else(|| differing.next())?;
            let (has, lacks) = if in_a.contains(&element) { (a, b) } else { (b, a) };
            let element = wording.value(a.key, Some(element));
            let sentence = texts::only_one_found(wording.session(has), element, key, wording.session(lacks));
            return Some(Difference { sentence, may_be_late: certain.is_none() });
        }
        let may_be_late = match (kind, observations.number_read(a), observations.number_read(b)) {
            (KeyKind::Number, Some(a), Some(b)) if a == b => return None,
            (KeyKind::Number, Some(a), Some(b)) => {
                let (amounts, gap): (Vec<i64>, _) =
                    (open().map(Call::amount).collect(), i128::from(b) - i128::from(a));
                is_subset_sum(gap, &amounts) || is_subset_sum(-gap, &amounts)
            }
            _ if in_a == in_b => return None,
            _ => open().any(|call| {
                call.writes().is_none_or(|value| [a, b].iter().any(|read| read.found() == Some(value)))
            }),
        };
        let sentence = texts::two_results(
            wording.short_on_key(a),
            wording.answer(a),
            wording.session(b),
            wording.answer(b),
        );
        Some(Difference { sentence, may_be_late })
    }

    fn older_value(&self, wording: WitnessText<'_>, written: &KeyWrites, read: &Observation) -> Loss {
        let write = self.updates.iter().rfind(|update| update.outcome == Outcome::Done)?;
        let is_older = |value| written.origin(value).is_some_and(|origin| origin.is_before(write.invoked));
        wording.observations.values_read(read).all(is_older).then(|| {
            let (found, write_words) = (wording.all_older(read), wording.operation(write));
            (vec![write.id], texts::final_read_is_old(final_read(wording, read), found, write_words))
        })
    }
}

fn wrong_sum(wording: WitnessText<'_>, written: &KeyWrites, read: &Observation) -> Loss {
    let sums = &written.sums;
    let open: Vec<i64> = sums.open.values().copied().collect();
    let number = wording.observations.number_read(read);
    if number.is_some_and(|number| is_subset_sum(i128::from(number) - sums.acknowledged, &open)) {
        return None;
    }
    let sentence = texts::wrong_final_sum(final_read(wording, read), wording.answer(read), sums.acknowledged);
    let sentence = if open.is_empty() { sentence } else { texts::not_explained_by_unknown(sentence) };
    Some((sums.sure.clone(), sentence))
}

fn missing_elements(wording: WitnessText<'_>, written: &KeyWrites, read: &Observation) -> Loss {
    let observations = wording.observations;
    let found: BTreeSet<Value> = observations.values_read(read).flatten().collect();
    let missing =
        written.elements().filter(|(value, _)| !found.contains(value)).filter_map(|(_, element)| {
            let mut insertions = element.insertions.iter();
            let kept =
                insertions.find(|insertion| insertion.is_done() && element.is_kept_from(insertion.invoked));
            kept.map(|insertion| insertion.operation)
        });
    let missing: Vec<OpId> = missing.collect();
    let first = *missing.iter().min()?;
    let insertion = wording.operation(&observations.operations[first.index()]);
    let sentence = texts::final_read_misses(final_read(wording, read), insertion);
    let sentence = if missing.len() > 1 { texts::missing_in_all(sentence, missing.len()) } else { sentence };
    Some((vec![first], sentence))
}

/// Finds an element that is still there, although it was inserted only once and then removed.
fn removed_element(wording: WitnessText<'_>, written: &KeyWrites, read: &Observation) -> Loss {
    wording.observations.values_read(read).flatten().find_map(|value| {
        let element = written.element(value)?;
        let [insertion] = element.insertions[..] else { return None };
        let mut removals = element.removals.iter();
        let removal =
            removals.find(|removal| removal.is_done() && insertion.is_done_before(removal.invoked))?;
        let words = wording.operation(&wording.observations.operations[removal.operation.index()]);
        let element = wording.value(read.key, Some(value));
        Some((
            vec![removal.operation],
            texts::final_read_has_removed(final_read(wording, read), element, words),
        ))
    })
}

/// `p1's final read of x`
fn final_read(wording: WitnessText<'_>, read: &Observation) -> String {
    texts::final_read(wording.session(read), wording.key(read.key))
}
