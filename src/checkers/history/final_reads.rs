//! Final reads: a test such as Maelstrom's heals the network, waits, and then reads once from every node.
//!
//! An ordinary read that misses a write may just be early. A final read can't be. A history doesn't record the replicas' state,
//! so final reads are checked instead: they must agree (`converges`), and each must reflect every acknowledged update
//! (`no-lost-writes`).

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::ids::{Key, OpId, Value};

use crate::explain::witness_text::Words;
use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::history::writes::{KeyKind, KeyWrites, Writes};
use crate::linearizability::sums::can_make;
use crate::texts::files as texts;
use crate::verdict::{Verdict, Witness};

pub(crate) fn are_in(observations: &Observations) -> bool {
    observations.operations.iter().any(|operation| operation.is_final)
}

/// Whether the final reads of each key agree.
pub(crate) fn converges(observations: &Observations) -> Verdict {
    let (words, writes) = (Words::of(observations), Writes::follow(observations, |_, _| {}));
    let mut unclear = None;
    for (key, ending) in endings(observations) {
        let Some((first, others)) = ending.reads.split_first() else {
            unclear.get_or_insert_with(|| texts::no_final_read(words.key(key)));
            continue;
        };
        let kind = writes.kind(key);
        for other in others {
            let Some(difference) = ending.difference(words, kind, first, other) else { continue };
            if difference.may_be_late {
                unclear.get_or_insert_with(|| texts::final_reads_may_differ(&difference.sentence));
                continue;
            }
            let sentence = texts::final_reads_differ(difference.sentence);
            let last = [first, other].into_iter().max_by_key(|read| read.returned).copied();
            return Verdict::Broken(Witness::new(observations, last, vec![first.id, other.id], sentence));
        }
        if let Some(read) = ending.unusable {
            unclear.get_or_insert_with(|| texts::unusable_final_read(words.session(read), words.key(key)));
        }
    }
    unclear.map_or(Verdict::Holds, Verdict::unknown)
}

/// `None` if the final reads show no loss, but don't settle the question for every key.
pub(crate) fn no_lost_writes(observations: &Observations) -> Option<Verdict> {
    let (words, writes) = (Words::of(observations), Writes::follow(observations, |_, _| {}));
    let mut is_settled = true;
    for (key, ending) in endings(observations) {
        let Some(written) = writes.key(key) else { continue };
        for read in &ending.reads {
            let loss = match written.kind() {
                KeyKind::Number => wrong_sum(words, written, read),
                KeyKind::Set => missing_elements(words, written, read),
                KeyKind::Register => ending.older_value(words, written, read),
                KeyKind::Text | KeyKind::Mixed => None,
            };
            if let Some((mut operations, sentence)) = loss {
                operations.push(read.id);
                return Some(Verdict::Broken(Witness::new(observations, Some(read), operations, sentence)));
            }
        }
        // An update that was later overwritten or removed leaves no trace in a final read.
        let accumulates = |update: &&Observation| matches!(update.call, Call::Add(_) | Call::Insert(_));
        is_settled &= !ending.reads.is_empty()
            && written.kind() != KeyKind::Mixed
            && ending.updates.iter().all(accumulates);
    }
    is_settled.then_some(Verdict::Holds)
}

/// How the history of one key ends.
#[derive(Default)]
struct Ending<'a> {
    /// Those that may have taken effect, in the order of their calls.
    updates: Vec<&'a Observation>,
    /// The final reads that began after the last update and got a response.
    reads: Vec<&'a Observation>,
    /// One of the other final reads.
    unusable: Option<&'a Observation>,
}

fn endings(observations: &Observations) -> BTreeMap<Key, Ending<'_>> {
    let mut endings: BTreeMap<Key, Ending<'_>> = BTreeMap::new();
    let mut last_events: BTreeMap<Key, u64> = BTreeMap::new();
    for update in observations.operations.iter().filter(|operation| operation.may_update()) {
        endings.entry(update.key).or_default().updates.push(update);
        let last = last_events.entry(update.key).or_default();
        *last = update.returned.unwrap_or(update.invoked).max(*last);
    }
    for read in observations.operations.iter().filter(|operation| operation.is_final) {
        let ending = endings.entry(read.key).or_default();
        let is_last = last_events.get(&read.key).is_none_or(|&last| last < read.invoked);
        if is_last && matches!(read.outcome, Outcome::Read(_) | Outcome::Values(_)) {
            ending.reads.push(read);
        } else {
            ending.unusable.get_or_insert(read);
        }
    }
    endings
}

struct Difference {
    sentence: String,
    /// Whether an update of unknown outcome explains it by taking effect between the two reads.
    may_be_late: bool,
}

/// The updates that a final read fails to reflect, and the sentence that says so.
type Loss = Option<(Vec<OpId>, String)>;

impl Ending<'_> {
    fn difference(
        &self,
        words: Words<'_>,
        kind: KeyKind,
        a: &Observation,
        b: &Observation,
    ) -> Option<Difference> {
        let observations = words.observations;
        let found = |read| observations.values_read(read).flatten().collect::<BTreeSet<Value>>();
        let (in_a, in_b) = (found(a), found(b));
        let open =
            || self.updates.iter().filter(|update| update.outcome != Outcome::Done).map(|open| open.call);
        let key = words.key(a.key);
        if kind == KeyKind::Set {
            let is_open =
                |element| open().any(|call| call == Call::Insert(element) || call == Call::Remove(element));
            let mut differing = in_a.symmetric_difference(&in_b).copied();
            let certain = differing.clone().find(|&element| !is_open(element));
            let element = certain.or_else(|| differing.next())?;
            let (has, lacks) = if in_a.contains(&element) { (a, b) } else { (b, a) };
            let element = words.value(a.key, Some(element));
            let sentence = texts::only_one_found(words.session(has), element, key, words.session(lacks));
            return Some(Difference { sentence, may_be_late: certain.is_none() });
        }
        let may_be_late = match (kind, observations.number_read(a), observations.number_read(b)) {
            (KeyKind::Number, Some(a), Some(b)) if a == b => return None,
            (KeyKind::Number, Some(a), Some(b)) => {
                let (amounts, gap): (Vec<i64>, _) =
                    (open().map(Call::amount).collect(), i128::from(b) - i128::from(a));
                can_make(gap, &amounts) || can_make(-gap, &amounts)
            }
            _ if in_a == in_b => return None,
            _ => open().any(|call| {
                call.writes().is_none_or(|value| [a, b].iter().any(|read| read.found() == Some(value)))
            }),
        };
        let sentence =
            texts::two_results(words.short_on_key(a), words.answer(a), words.session(b), words.answer(b));
        Some(Difference { sentence, may_be_late })
    }

    fn older_value(&self, words: Words<'_>, written: &KeyWrites, read: &Observation) -> Loss {
        let write = self.updates.iter().rfind(|update| update.outcome == Outcome::Done)?;
        let is_older = |value| written.origin(value).is_some_and(|origin| origin.is_before(write.invoked));
        words.observations.values_read(read).all(is_older).then(|| {
            let (found, write_words) = (words.all_older(read), words.operation(write));
            (vec![write.id], texts::final_read_is_old(final_read(words, read), found, write_words))
        })
    }
}

fn wrong_sum(words: Words<'_>, written: &KeyWrites, read: &Observation) -> Loss {
    let sums = &written.sums;
    let open: Vec<i64> = sums.open.values().copied().collect();
    let number = words.observations.number_read(read);
    if number.is_some_and(|number| can_make(i128::from(number) - sums.acknowledged, &open)) {
        return None;
    }
    let sentence = texts::wrong_final_sum(final_read(words, read), words.answer(read), sums.acknowledged);
    let sentence = if open.is_empty() { sentence } else { texts::not_explained_by_unknown(sentence) };
    Some((sums.sure.clone(), sentence))
}

fn missing_elements(words: Words<'_>, written: &KeyWrites, read: &Observation) -> Loss {
    let observations = words.observations;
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
    let insertion = words.operation(&observations.operations[first.index()]);
    let sentence = texts::final_read_misses(final_read(words, read), insertion);
    let sentence = if missing.len() > 1 { texts::missing_in_all(sentence, missing.len()) } else { sentence };
    Some((vec![first], sentence))
}

/// `p1's final read of x`
fn final_read(words: Words<'_>, read: &Observation) -> String {
    texts::final_read(words.session(read), words.key(read.key))
}
