//! Finds the faults that a violation depends on, by replaying the run without each of them.

use netsplit_checkers::Verdict;
use netsplit_experiments::fault_search::is_intervention;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::cluster::Progress;
use netsplit_sim::time::Time;

/// The most events of all replays together, because the page waits for them.
const EVENTS: u64 = 1_500_000;
/// With more faults and repairs than this, none is tested.
const STEPS: usize = 10;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Necessity {
    /// The run violates the guarantee even without its faults.
    NoFault,
    /// Without any one of these steps, it doesn't. They are indices into the script.
    Steps(Vec<usize>),
    /// The run is too long to replay several times.
    Unknown,
}

/// `until` is the moment of the violation.
pub(super) fn necessity(scenario: &Scenario, checker: &str, until: Time) -> Necessity {
    let is_fault = |index: &usize| {
        scenario.script[*index].at <= until && is_intervention(&scenario.script[*index].action)
    };
    let faults: Vec<usize> = (0..scenario.script.len()).filter(is_fault).collect();
    let mut budget = EVENTS;
    let mut is_violated_without = |steps: &[usize]| {
        let mut scenario = scenario.clone();
        steps.iter().rev().for_each(|index| _ = scenario.script.remove(*index));
        let mut session = Session::new(scenario).ok()?;
        let has_ended = session.advance(until, budget) == Progress::Reached;
        budget = budget.saturating_sub(session.cluster().totals().events);
        let mut results = has_ended.then(|| session.check_results().iter())?;
        Some(results.any(|(name, verdict)| *name == checker && matches!(verdict, Verdict::Broken(_))))
    };
    let mut test = || {
        if faults.is_empty() || is_violated_without(&faults)? {
            return Some(Necessity::NoFault);
        }
        let mut needed = Vec::new();
        for &step in &faults {
            if faults.len() == 1 || !is_violated_without(&[step])? {
                needed.push(step);
            }
        }
        Some(Necessity::Steps(needed))
    };
    if faults.len() > STEPS { Necessity::Unknown } else { test().unwrap_or(Necessity::Unknown) }
}
