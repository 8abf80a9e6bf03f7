//! Finds the key that a run is about, which the State panel shows until the user chooses another.

use netsplit_checkers::Verdict;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::frame::KeyView;
use netsplit_sim::history::{Call, CallKind};
use netsplit_sim::ids::Key;

use super::visible;
use crate::state::run::Run;

/// How many of the latest operations decide which key is the busiest.
const LOOK_BACK: usize = 2_000;

/// Why a key is of interest, from the weakest reason to the strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Reason {
    Busiest,
    Script,
    Violation,
    Siblings,
    Lock,
    /// The scenario names it.
    Seat,
}

/// The key stays until another has a stronger reason, so that the panel doesn't jump between keys while the run plays.
#[derive(Default)]
pub struct Focus {
    found: Option<(Reason, Key)>,
}

impl Focus {
    pub fn key(&mut self, run: &mut Run) -> Key {
        use Reason::{Busiest, Lock, Script, Seat, Siblings, Violation};
        let known = self.found.map(|(reason, _)| reason);
        let stronger = [Seat, Lock, Siblings, Violation, Script, Busiest].into_iter();
        let mut stronger = stronger.take_while(|reason| Some(*reason) > known);
        self.found = stronger.find_map(|reason| Some((reason, find(run, reason)?))).or(self.found);
        self.found.map_or(Key(0), |(_, key)| key)
    }
}

fn find(run: &mut Run, reason: Reason) -> Option<Key> {
    match reason {
        Reason::Seat => run.session.scenario().seat,
        Reason::Lock => locked(run),
        Reason::Siblings => with_siblings(run),
        Reason::Violation => {
            let op = run.session.check_results().iter().find_map(|(_, result)| match result {
                Verdict::Broken(witness) => witness.operations.last().copied(),
                _ => None,
            });
            Some(run.operation(op?)?.call.key())
        }
        Reason::Script => {
            let scenario = run.session.scenario();
            most_used(scenario.script.iter().filter_map(|step| match step.action {
                StepAction::Do(Action::Operate(_, call)) => Some(call.key()),
                StepAction::Do(Action::Ask(_, many)) => many.keys(scenario.keys).next(),
                _ => None,
            }))
        }
        Reason::Busiest => {
            let latest = || run.session.cluster().history().operations.iter().rev().take(LOOK_BACK);
            // A key that is only read has no state to show.
            let writes = latest().filter(|operation| operation.call.kind() != CallKind::Read);
            most_used(writes.map(|operation| operation.call.key()))
        }
    }
}

fn locked(run: &Run) -> Option<Key> {
    visible(run).flat_map(|node| node.replica.locks()).min()
}

fn with_siblings(run: &Run) -> Option<Key> {
    // The elements of a set aren't siblings.
    let is_write = |held: &KeyView| {
        run.operation(held.op).is_some_and(|operation| matches!(operation.call, Call::Write { .. }))
    };
    let mut pairs = visible(run).flat_map(|node| node.replica.keys.windows(2));
    pairs.find(|pair| pair[0].key == pair[1].key && is_write(&pair[0])).map(|pair| pair[0].key)
}

/// A tie goes to the lower key.
fn most_used(keys: impl Iterator<Item = Key>) -> Option<Key> {
    let mut counts: Vec<u32> = Vec::new();
    for Key(key) in keys {
        counts.resize(counts.len().max(key as usize + 1), 0);
        counts[key as usize] += 1;
    }
    counts.iter().enumerate().rev().max_by_key(|(_, count)| **count).map(|(key, _)| Key(key as u32))
}
