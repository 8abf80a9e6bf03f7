//! Searches for a minimal set of faults that violates a guarantee.
//!
//! A search is a sequence of numbered runs. Each run injects a few random faults, which are determined by its
//! number ([`planned_faults`]). Runs are independent, so any number of threads can execute them. The
//! lowest-numbered run that violates a guarantee is then minimised ([`shrinking`]), so the same seed gives
//! the same result however the work was divided.

mod allowed_faults;
mod planned_faults;
mod result;
mod shrinking;
mod tally;

use netsplit_checkers::{Verdict, Witness};
use netsplit_protocols::Entry;
use netsplit_scenario::edit::parts::settled;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::protocol::{Fault, Survives};
use netsplit_sim::time::{Span, Time};
use serde::{Deserialize, Serialize};

use crate::texts::fault_search as texts;
pub use allowed_faults::{FaultType, is_intervention};
use planned_faults::{PlannedFault, Timescales};
pub use result::{Counterexample, SearchResult};
pub use tally::{Outcome, Tally};

/// The maximum number of events in one run, so that a busy cluster can't stall the search.
const EVENTS: u64 = 400_000;
pub const MOST_RUNS: u32 = 10_000_000;

/// The guarantees to test, the faults to try, and the number of runs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SearchOptions {
    /// The names of the checkers to run. If it is empty, every guarantee of the settings is tested.
    pub promises: Vec<String>,
    /// The ids of the [`FaultType`]s to try. If it is empty, the search tries the everyday ones, or with
    /// `within_contract` all that the contract allows.
    pub means: Vec<String>,
    /// Whether to try only the faults that the protocol claims to tolerate, so that any violation is a bug.
    pub within_contract: bool,
    pub seed: u64,
    /// The search gives up after this many runs without a violation.
    pub runs: u32,
    /// Whether faults are aimed at critical moments and nodes. Otherwise they are uniformly random, which is
    /// a baseline for measuring the benefit of aiming.
    pub aims: bool,
}

impl Default for SearchOptions {
    fn default() -> Self {
        Self {
            promises: Vec::new(),
            means: Vec::new(),
            within_contract: false,
            seed: 1,
            runs: 1_000,
            aims: true,
        }
    }
}

pub struct FaultSearcher {
    options: SearchOptions,
    /// The scenario without the faults of its own script.
    start: Scenario,
    protocols: &'static [Entry],
    promises: Vec<&'static str>,
    /// The allowed types of fault, each with the maximum number of nodes that it may affect.
    fault_types: Vec<(FaultType, usize)>,
    max_skew: Option<Span>,
    timescales: Timescales,
}

/// A run that violates a guarantee.
#[derive(Clone)]
struct Violation {
    promise: &'static str,
    /// The scenario without the injected steps.
    start: Scenario,
    /// The injected steps, sorted by time, each with the planned fault that produced it.
    steps: Vec<(Step, PlannedFault)>,
    until: Time,
}

impl Violation {
    fn scenario(&self) -> Scenario {
        let mut scenario = self.start.clone();
        scenario.script.extend(self.steps.iter().map(|(step, _)| step.clone()));
        scenario.script.put_in_order_by_key(|step| step.at);
        scenario
    }
}

impl FaultSearcher {
    pub fn new(scenario: Scenario, options: SearchOptions) -> Result<Self, String> {
        Self::among(scenario.protocols(), scenario, options)
    }

    /// Like [`Self::new`], but with a custom list of protocols, such as one with a planted bug.
    pub fn among(
        protocols: &'static [Entry],
        scenario: Scenario,
        options: SearchOptions,
    ) -> Result<Self, String> {
        if !(1..=MOST_RUNS).contains(&options.runs) {
            return Err(texts::runs_between(MOST_RUNS, options.runs));
        }
        let mut start = without_faults(scenario);
        let mut session = Session::with_protocols(protocols, start.clone())
            .map_err(|problems| problems.first().map(ToString::to_string).unwrap_or_default())?;
        session.advance(Time::ZERO, u64::MAX);
        let survives_retries = (session.contract().tolerances.iter())
            .any(|one| one.fault == Fault::Retry && one.survives != Survives::None);
        if options.within_contract && !survives_retries {
            start.clients.iter_mut().for_each(|client| (client.retries, client.hedge) = (0, Span::ZERO));
        }
        let asks = |step: &Step| matches!(step.action, StepAction::Do(Action::Operate(..) | Action::Ask(..)));
        let is_silent = start.clients.iter().all(|client| client.pace.sends_nothing());
        let wakes = |step: &Step| matches!(step.action, StepAction::Do(Action::SetPace(..)));
        if is_silent && !start.script.iter().any(|step| asks(step) || wakes(step)) {
            return Err(texts::NO_REQUESTS.to_owned());
        }
        let promises = promises(&session, &options)?;
        let fault_types = allowed_faults::allowed(&session, &options)?;
        let (max_skew, timescales) = (allowed_faults::max_skew(&session, &options), Timescales::of(&session));
        Ok(Self { options, start, protocols, promises, fault_types, max_skew, timescales })
    }

    pub fn runs(&self) -> u32 {
        self.options.runs
    }

    /// Executes the run with this number.
    pub fn run(&self, number: u32) -> Outcome {
        self.attempt(number).map_or_else(|outcome| outcome, |_| Outcome::Broke)
    }

    /// The result of the runs so far. If there is a violation, shrinking it takes a few hundred more runs.
    pub fn answer(&self, tally: &Tally) -> SearchResult {
        let violation = tally.first_violation().and_then(|number| Some((number, self.attempt(number).ok()?)));
        match violation {
            Some((number, violation)) => self.report_violation(number, &self.shrink(violation)),
            None => self.report_no_violation(tally),
        }
    }

    fn begin(&self, scenario: Scenario) -> Option<Session> {
        Session::with_protocols(self.protocols, scenario).ok()
    }

    /// Replays a violation from its scenario alone, as its link will. Returns `None` if the guarantee isn't
    /// violated this time.
    fn replay(&self, violation: &Violation) -> Option<(Session, Witness)> {
        let mut session = self.begin(violation.scenario())?;
        session.advance(violation.until, 2 * EVENTS);
        match self.verdict(&mut session, violation.promise) {
            Some(Verdict::Broken(witness)) if !session.is_replaying() => Some((session, witness)),
            _ => None,
        }
    }

    /// A checker's verdict, or `None` if the verdict would say nothing about the protocol in this run.
    fn verdict(&self, session: &mut Session, promise: &str) -> Option<Verdict> {
        if self.options.within_contract && !session.guarantee_status()(promise).0 {
            return None;
        }
        session.check_results().iter().find(|(name, _)| *name == promise).map(|(_, verdict)| verdict.clone())
    }
}

/// Removes the script's faults, and applies its changes of settings from the start. Client requests, changes
/// of pace, moves to another site and resharding steps keep their times.
fn without_faults(mut scenario: Scenario) -> Scenario {
    let is_timed = |step: &Step| {
        matches!(
            step.action,
            StepAction::Do(
                Action::Operate(..)
                    | Action::Ask(..)
                    | Action::SetPace(..)
                    | Action::Reshape(_)
                    | Action::Relocate(..)
            )
        )
    };
    let (timed, others): (Vec<Step>, _) = scenario.script.into_iter().partition(is_timed);
    scenario.script = others;
    scenario.script.retain(|step| !is_intervention(&step.action));
    let mut scenario = settled(scenario, false);
    scenario.script.extend(timed);
    scenario
}

fn promises(session: &Session, options: &SearchOptions) -> Result<Vec<&'static str>, String> {
    let checkers = session.checkers();
    let names = checkers.iter().map(|checker| checker.name);
    // A cluster whose clocks are wrong from the start is outside its contract, but still has guarantees to test.
    let (in_this_run, of_settings) = (session.guarantee_status(), session.guarantee_status_without_faults());
    let is_promised =
        |name: &&str| if options.within_contract { in_this_run(name).0 } else { of_settings(name).0 };
    let promised: Vec<&str> = names.clone().filter(is_promised).collect();
    let known = |asked: &String| match names.clone().find(|name| name == asked) {
        None => Err(texts::no_such_guarantee(asked, names.clone().collect::<Vec<_>>().join(", "))),
        Some(name) if options.within_contract && !promised.contains(&name) => {
            Err(texts::not_guaranteed(name))
        }
        Some(name) => Ok(name),
    };
    match &options.promises[..] {
        [] if promised.is_empty() => Err(texts::NO_GUARANTEES.to_owned()),
        [] => Ok(promised),
        asked => asked.iter().map(known).collect(),
    }
}

#[cfg(test)]
mod tests;
