//! Which answers are to blame that there is no order.

use std::collections::BTreeSet;

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::OpId;

use super::problem::Problem;
use super::{Answer, decide};
use crate::explain::witness_text::Words;
use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::texts;
use crate::verdict::Witness;

/// The most steps for one trial, and for all of them. When they are spent, the witness is not the smallest.
const STEPS_OF_TRIAL: u64 = 200_000;
const STEPS_IN_ALL: u64 = 4_000_000;
/// How many operations a sentence names at most.
const NAMED: usize = 8;

pub(super) fn witness(observations: &Observations) -> Witness {
    let mut blame = Blame { observations, spent: 0 };
    let says_something = |one: &&Observation| {
        matches!(one.outcome, Outcome::Read(_) | Outcome::Values(_) | Outcome::Done | Outcome::NotSwapped)
    };
    let mut answers: Vec<&Observation> = observations.operations.iter().filter(says_something).collect();
    answers.put_in_order_by_key(|one| one.returned);
    let mut kept: Vec<OpId> = answers.iter().map(|one| one.id).collect();
    kept.truncate(blame.shortest_prefix(&kept));
    blame.forget(&mut kept);
    of(observations, kept)
}

/// The witness that these answers can't all be true.
pub(super) fn of(observations: &Observations, kept: Vec<OpId>) -> Witness {
    let last = kept.iter().map(|id| &observations.operations[id.index()]).max_by_key(|one| one.returned);
    let seen_by = |id: &OpId| {
        let reader = &observations.operations[id.index()];
        observations.only_writer(reader.key, Some(reader.found()??))
    };
    let mut operations: BTreeSet<OpId> = kept.iter().copied().collect();
    operations.extend(kept.iter().filter_map(seen_by));
    let operations: Vec<OpId> = operations.into_iter().collect();
    let sentence = sentence(observations, &operations);
    Witness::new(observations, last, operations, sentence)
}

struct Blame<'a> {
    observations: &'a Observations,
    spent: u64,
}

impl Blame<'_> {
    fn is_impossible(&mut self, kept: &[OpId]) -> bool {
        let mut counts = vec![false; self.observations.operations.len()];
        for id in kept {
            counts[id.index()] = true;
        }
        let problem = Problem::of(self.observations, |operation| counts[operation.id.index()]);
        let mut spent = 0;
        let answer = decide(&problem, STEPS_OF_TRIAL, &mut spent);
        self.spent += spent + counts.len() as u64;
        answer == Answer::Impossible
    }

    /// How many of the answers, which are in the order of their returns, make an order impossible.
    fn shortest_prefix(&mut self, answers: &[OpId]) -> usize {
        let (mut possible, mut impossible) = (0, answers.len());
        while possible + 1 < impossible && self.spent < STEPS_IN_ALL / 2 {
            let middle = usize::midpoint(possible, impossible);
            if self.is_impossible(&answers[..middle]) {
                impossible = middle;
            } else {
                possible = middle;
            }
        }
        impossible
    }

    /// Forgets answers without which there is no order either: halves first, then quarters, and so on, as `shrink` does.
    fn forget(&mut self, kept: &mut Vec<OpId>) {
        let mut size = kept.len() / 2;
        while size > 0 && self.spent < STEPS_IN_ALL {
            let mut start = 0;
            while start < kept.len() && self.spent < STEPS_IN_ALL {
                let end = (start + size).min(kept.len());
                let trial: Vec<OpId> = [&kept[..start], &kept[end..]].concat();
                if self.is_impossible(&trial) {
                    *kept = trial;
                } else {
                    start = end;
                }
            }
            size /= 2;
        }
    }
}

fn sentence(observations: &Observations, operations: &[OpId]) -> String {
    let words = Words::of(observations);
    let mut sessions: Vec<Vec<&Observation>> = Vec::new();
    // The latest ones are the nearest to what went wrong.
    for id in &operations[operations.len().saturating_sub(NAMED)..] {
        let operation = &observations.operations[id.index()];
        match sessions.iter_mut().find(|list| list[0].session == operation.session) {
            Some(list) => list.push(operation),
            None => sessions.push(vec![operation]),
        }
    }
    let part = |list: Vec<&Observation>| {
        let session = list.first().map(|first| words.session(first)).unwrap_or_default();
        let answered = |operation: &&Observation| match operation.call {
            Call::Read | Call::Cas { .. } => {
                format!("{} {}", words.call_on_key(operation), words.answer(operation))
            }
            _ => words.call_on_key(operation),
        };
        let calls: Vec<String> = list.iter().map(answered).collect();
        texts::by(session, calls.join(texts::THEN))
    };
    let mut parts: Vec<String> = sessions.into_iter().map(part).collect();
    if operations.len() > NAMED {
        parts.push(texts::earlier_ones(operations.len() - NAMED));
    }
    let read = |id: &OpId| words.perhaps(&observations.operations[id.index()]);
    let perhaps = operations.iter().map(read).find(|perhaps| !perhaps.is_empty()).unwrap_or_default();
    texts::no_single_order(parts.join("; ") + &perhaps)
}
