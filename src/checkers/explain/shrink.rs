//! The smallest set of answers that can't all be true.
//!
//! An answer is weakened by forgetting it: an acknowledged write becomes one of unknown outcome, a read or a failed
//! compare-and-set says nothing. What can't be forgotten without making the history possible is at fault. Halves are tried
//! first, then quarters, down to single operations (delta debugging; Zeller and Hildebrandt 2002). One pass of single
//! operations is enough: an answer that was needed among many is needed among fewer.

use std::borrow::Cow;
use std::cmp::Reverse;

use netsplit_sim::collections::sorting::InOrder;

use crate::history::events::Event;
use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::linearizability::content::{Content, feed_return};
use crate::linearizability::register::Action;
use crate::linearizability::search::{Progress, Search};

/// The most steps for one trial, and for all of them. When they are spent the set is not the smallest.
const STEPS_OF_TRIAL: u64 = 50_000;
const STEPS_IN_ALL: u64 = 500_000;

/// The operations, as indices into `operations`, whose answers together are impossible. `operations` are
/// those of one key, in the order of their calls, and impossible.
pub(crate) fn core(observations: &Observations, operations: &[Observation]) -> Vec<usize> {
    let content =
        operations.iter().fold(Content::default(), |content, operation| content.with(operation.call));
    let mut events: Vec<(Event, usize)> = Vec::with_capacity(operations.len() * 2);
    for (index, operation) in operations.iter().enumerate() {
        events.push((Event::call(operation), index));
        events.extend(Event::return_of(operation).map(|event| (event, index)));
    }
    events.put_in_order();
    let mut trials = Trials { observations, content, events, spent: 0 };
    let (mut past, mut kept) = (Past::default(), all_answers(operations));
    let mut reads: Vec<usize> = (0..operations.len()).filter(|&index| is_read(&operations[index])).collect();
    reads.put_in_order_by_key(|&read| Reverse(operations[read].returned));
    let mut since = Cow::Borrowed(operations);
    for read in reads {
        if trials.spent >= STEPS_IN_ALL / 2 {
            break;
        }
        let (later, begins) = (after(operations, &operations[read]), trials.held(&operations[read]));
        let answers = all_answers(&later);
        let begins = Past { read: Some(read), begins };
        if trials.is_impossible(&later, &begins, &answers) {
            (since, past, kept) = (Cow::Owned(later), begins, answers);
            break;
        }
    }
    let mut size = kept.len() / 2;
    while size > 0 && trials.spent < STEPS_IN_ALL {
        let mut start = 0;
        while start < kept.len() && trials.spent < STEPS_IN_ALL {
            let end = (start + size).min(kept.len());
            let trial: Vec<usize> = [&kept[..start], &kept[end..]].concat();
            if trials.is_impossible(&since, &past, &trial) {
                kept = trial;
            } else {
                start = end;
            }
        }
        size /= 2;
    }
    kept.extend(past.read);
    kept.put_in_order();
    kept
}

/// What a read found, in place of everything that led there.
#[derive(Default)]
struct Past {
    read: Option<usize>,
    /// What has to be done to an empty key so that it holds that.
    begins: Vec<Action>,
}

fn is_read(operation: &Observation) -> bool {
    matches!(operation.outcome, Outcome::Read(_) | Outcome::Values(_))
}

fn all_answers(operations: &[Observation]) -> Vec<usize> {
    let says_something = |operation: &Observation| {
        is_read(operation) || matches!(operation.outcome, Outcome::Done | Outcome::NotSwapped)
    };
    (0..operations.len()).filter(|&index| says_something(&operations[index])).collect()
}

/// What can have happened after a read took effect: what had returned before is over, what was under way has an unknown outcome.
fn after(operations: &[Observation], read: &Observation) -> Vec<Observation> {
    let mut later = operations.to_vec();
    for operation in later.iter_mut().filter(|operation| Some(operation.invoked) < read.returned) {
        operation.outcome = match operation.outcome {
            Outcome::Done if operation.returned > Some(read.invoked) => Outcome::Unknown,
            open @ (Outcome::Unknown | Outcome::Pending) => open,
            _ => Outcome::Refused,
        };
    }
    later
}

struct Trials<'a> {
    observations: &'a Observations,
    content: Content,
    events: Vec<(Event, usize)>,
    spent: u64,
}

impl Trials<'_> {
    /// How an empty key comes to hold what a read found.
    fn held(&self, read: &Observation) -> Vec<Action> {
        let action = |call| self.content.action(self.observations, call);
        match (read.outcome, self.content) {
            (Outcome::Values(id), _) => {
                self.observations.values_of(id).iter().map(|&element| Action::Insert(element)).collect()
            }
            (Outcome::Read(value @ Some(_)), Content::Texts) => vec![action(Call::Append(value))],
            (Outcome::Read(value @ Some(_)), _) => vec![action(Call::Write(value))],
            _ => Vec::new(),
        }
    }

    /// Whether these answers alone make the history impossible, as far as a few steps can tell.
    fn is_impossible(&mut self, operations: &[Observation], past: &Past, kept: &[usize]) -> bool {
        let (observations, content) = (self.observations, self.content);
        let mut search = Search::new();
        for &action in &past.begins {
            let begun = search.called(action);
            search.happened(begun);
        }
        let mut numbers = vec![0; operations.len()];
        let mut progress = Progress::Fits;
        for &(event, index) in &self.events {
            let operation = &operations[index];
            let outcome = match operation.outcome {
                outcome if kept.binary_search(&index).is_ok() => outcome,
                Outcome::Done | Outcome::Unknown => Outcome::Unknown,
                Outcome::Pending => Outcome::Pending,
                _ => Outcome::Refused,
            };
            // What had no effect and says nothing only takes time.
            if outcome == Outcome::Refused {
                continue;
            }
            if !event.returns {
                numbers[index] = search.called(content.action(observations, operation.call));
                continue;
            }
            feed_return(&mut search, numbers[index], outcome, observations, content);
            progress = search.run(STEPS_OF_TRIAL);
            if progress != Progress::Fits {
                break;
            }
        }
        self.spent += search.spent() + operations.len() as u64;
        progress == Progress::Impossible
    }
}
