//! Finds a minimal set of responses that can't all be true.
//!
//! Forgetting a response weakens the history: an acknowledged write becomes a write of unknown outcome, and a
//! read or a failed compare-and-set no longer constrains anything. A response belongs to the witness if
//! forgetting it makes the history linearizable. The shrinker tries to forget halves first, then quarters,
//! and so on down to single operations (delta debugging; Zeller and Hildebrandt 2002). One pass over single
//! operations is enough, because a response that is needed in a larger set is also needed in a smaller one.

use std::borrow::Cow;
use std::cmp::Reverse;

use netsplit_sim::collections::sorting::InOrder;

use crate::history::events::Event;
use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::linearizability::encoding::{Encoding, feed_return};
use crate::linearizability::search::{Progress, Search};
use crate::linearizability::specification::Action;

/// The budgets for one trial and for all trials. If they run out, the set may not be minimal.
const STEPS_PER_TRIAL: u64 = 50_000;
const TOTAL_STEPS: u64 = 500_000;

/// The indices of the operations whose responses contradict each other. `operations` must be on one key, in
/// call order, and not linearizable.
pub(crate) fn core(observations: &Observations, operations: &[Observation]) -> Vec<usize> {
    let encoding =
        operations.iter().fold(Encoding::default(), |encoding, operation| encoding.with(operation.call));
    let mut events: Vec<(Event, usize)> = Vec::with_capacity(operations.len() * 2);
    for (index, operation) in operations.iter().enumerate() {
        events.push((Event::call(operation), index));
        events.extend(Event::return_of(operation).map(|event| (event, index)));
    }
    events.put_in_order();
    let mut trials = Trials { observations, encoding, events, spent: 0 };
    let (mut checkpoint, mut kept) = (Checkpoint::default(), all_answers(operations));
    let mut reads: Vec<usize> = (0..operations.len()).filter(|&index| is_read(&operations[index])).collect();
    reads.put_in_order_by_key(|&read| Reverse(operations[read].returned));
    let mut since = Cow::Borrowed(operations);
    for read in reads {
        if trials.spent >= TOTAL_STEPS / 2 {
            break;
        }
        let (later, begins) = (after(operations, &operations[read]), trials.held(&operations[read]));
        let answers = all_answers(&later);
        let begins = Checkpoint { read: Some(read), begins };
        if trials.is_impossible(&later, &begins, &answers) {
            (since, checkpoint, kept) = (Cow::Owned(later), begins, answers);
            break;
        }
    }
    let mut size = kept.len() / 2;
    while size > 0 && trials.spent < TOTAL_STEPS {
        let mut start = 0;
        while start < kept.len() && trials.spent < TOTAL_STEPS {
            let end = (start + size).min(kept.len());
            let trial: Vec<usize> = [&kept[..start], &kept[end..]].concat();
            if trials.is_impossible(&since, &checkpoint, &trial) {
                kept = trial;
            } else {
                start = end;
            }
        }
        size /= 2;
    }
    kept.extend(checkpoint.read);
    kept.put_in_order();
    kept
}

/// A read's result, which replaces the history before that read.
#[derive(Default)]
struct Checkpoint {
    read: Option<usize>,
    /// The actions that take an empty key to the state that the read returned.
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

/// The history that remains after a read took effect. Operations that had returned before it are dropped, and
/// updates that were concurrent with it get an unknown outcome.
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
    encoding: Encoding,
    events: Vec<(Event, usize)>,
    spent: u64,
}

impl Trials<'_> {
    /// The actions that take an empty key to the state that a read returned.
    fn held(&self, read: &Observation) -> Vec<Action> {
        let action = |call| self.encoding.action(self.observations, call);
        match (read.outcome, self.encoding) {
            (Outcome::Values(id), _) => {
                self.observations.values_of(id).iter().map(|&element| Action::Insert(element)).collect()
            }
            (Outcome::Read(value @ Some(_)), Encoding::Texts) => vec![action(Call::Append(value))],
            (Outcome::Read(value @ Some(_)), _) => vec![action(Call::Write(value))],
            _ => Vec::new(),
        }
    }

    /// Whether the `kept` responses alone make the history non-linearizable. It is false if the trial's
    /// budget runs out.
    fn is_impossible(&mut self, operations: &[Observation], checkpoint: &Checkpoint, kept: &[usize]) -> bool {
        let (observations, encoding) = (self.observations, self.encoding);
        let mut search = Search::new();
        for &action in &checkpoint.begins {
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
            // An operation that has no effect and constrains nothing would only slow the search down.
            if outcome == Outcome::Refused {
                continue;
            }
            if !event.returns {
                numbers[index] = search.called(encoding.action(observations, operation.call));
                continue;
            }
            feed_return(&mut search, numbers[index], outcome, observations, encoding);
            progress = search.run(STEPS_PER_TRIAL);
            if progress != Progress::Fits {
                break;
            }
        }
        self.spent += search.spent() + operations.len() as u64;
        progress == Progress::Impossible
    }
}
