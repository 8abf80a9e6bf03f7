//! The hunt for the smallest fault that breaks a promise.
//!
//! A hunt is a row of numbered runs, each with a few faults that are drawn from its number ([`blows`]). Runs are
//! independent, so any number of threads can play them. The first by number that breaks a promise is shrunk
//! ([`shrinking`]), and so the same seed finds the same run, however the work was shared.

mod allowed_faults;
mod answer;
mod planned_faults;
mod shrinking;
mod tally;

use netsplit_checkers::{Verdict, Witness};
use netsplit_protocols::Entry;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::protocol::{Fault, Promise, Survives};
use netsplit_sim::setup::Pace;
use netsplit_sim::time::{Span, Time};
use serde::{Deserialize, Serialize};

use crate::texts::fault_search as texts;
pub use allowed_faults::{Means, is_blow};
pub use answer::{Answer, Found};
use netsplit_scenario::edit::parts::settled;
use planned_faults::{Blow, Tempo};
pub use tally::{Outcome, Tally};

/// The most events of one run, so that a busy cluster holds up no hunt.
const EVENTS: u64 = 400_000;
pub const MOST_RUNS: u32 = 10_000_000;

/// What to hunt for, and how.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quarry {
    /// Names of verdicts; none: all that the settings promise.
    pub promises: Vec<String>,
    /// None: those of every day, or within the contract all that it allows.
    pub means: Vec<String>,
    /// Only faults that the protocol says it survives, so that whatever is found is a bug.
    pub within_contract: bool,
    pub seed: u64,
    /// After this many runs it has held.
    pub runs: u32,
    /// Whether faults come where they hurt, or evenly. Evenly is for measuring what that brings.
    pub aims: bool,
}

impl Default for Quarry {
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

pub struct Hunt {
    quarry: Quarry,
    /// The cluster without its own faults.
    start: Scenario,
    protocols: &'static [Entry],
    promises: Vec<&'static str>,
    /// Each with the most nodes that may suffer it.
    means: Vec<(Means, usize)>,
    tempo: Tempo,
}

/// A run that breaks a promise.
#[derive(Clone)]
struct Catch {
    promise: &'static str,
    /// Without the hunt's steps.
    start: Scenario,
    /// In the order of time, each with the blow that it came of.
    steps: Vec<(Step, Blow)>,
    until: Time,
}

impl Catch {
    fn scenario(&self) -> Scenario {
        let mut scenario = self.start.clone();
        scenario.script.extend(self.steps.iter().map(|(step, _)| step.clone()));
        scenario.script.put_in_order_by_key(|step| step.at);
        scenario
    }
}

impl Hunt {
    pub fn new(scenario: Scenario, quarry: Quarry) -> Result<Self, String> {
        Self::among(netsplit_protocols::ALL, scenario, quarry)
    }

    /// With other protocols than the registered ones, such as one with a planted bug.
    pub fn among(protocols: &'static [Entry], scenario: Scenario, quarry: Quarry) -> Result<Self, String> {
        if !(1..=MOST_RUNS).contains(&quarry.runs) {
            return Err(texts::runs_between(MOST_RUNS, quarry.runs));
        }
        let mut start = without_faults(scenario);
        let mut session = Session::with_protocols(protocols, start.clone())
            .map_err(|problems| problems.first().map(ToString::to_string).unwrap_or_default())?;
        session.advance(Time::ZERO, u64::MAX);
        let survives_retries = (session.contract().tolerances.iter())
            .any(|one| one.fault == Fault::Retry && one.survives != Survives::None);
        if quarry.within_contract && !survives_retries {
            start.clients.iter_mut().for_each(|client| (client.retries, client.hedge) = (0, Span::ZERO));
        }
        let asks = |step: &Step| matches!(step.action, StepAction::Do(Action::Operate(..) | Action::Ask(..)));
        let is_silent = start.clients.iter().all(|client| client.pace == Pace::Silent);
        let wakes = |step: &Step| matches!(step.action, StepAction::Do(Action::SetPace(..)));
        if is_silent && !start.script.iter().any(|step| asks(step) || wakes(step)) {
            return Err(texts::NO_REQUESTS.to_owned());
        }
        let promises = promises(&session, &quarry)?;
        let means = allowed_faults::allowed(&session, &quarry)?;
        Ok(Self { tempo: Tempo::of(&session), quarry, start, protocols, promises, means })
    }

    pub fn runs(&self) -> u32 {
        self.quarry.runs
    }

    /// Plays the run with this number.
    pub fn run(&self, number: u32) -> Outcome {
        self.attempt(number).map_or_else(|outcome| outcome, |_| Outcome::Broke)
    }

    /// What the runs so far come to. Shrinking a catch takes some hundred more of them.
    pub fn answer(&self, tally: &Tally) -> Answer {
        let catch = tally.catch().and_then(|number| Some((number, self.attempt(number).ok()?)));
        match catch {
            Some((number, catch)) => self.found(number, &self.shrink(catch)),
            None => self.held(tally),
        }
    }

    fn begin(&self, scenario: Scenario) -> Option<Session> {
        Session::with_protocols(self.protocols, scenario).ok()
    }

    /// Plays a catch from its scenario alone, as its link will.
    fn replay(&self, catch: &Catch) -> Option<(Session, Witness)> {
        let mut session = self.begin(catch.scenario())?;
        session.advance(catch.until, 2 * EVENTS);
        match self.verdict(&mut session, catch.promise) {
            Some(Verdict::Broken(witness)) if !session.is_replaying() => Some((session, witness)),
            _ => None,
        }
    }

    /// `None` where it says nothing about the protocol.
    fn verdict(&self, session: &mut Session, promise: &str) -> Option<Verdict> {
        // A node that was told to leave keeps what it had.
        let names_a_node = |step: &Step| matches!(step.action, StepAction::Command { target: Some(_), .. });
        let may_differ =
            promise == Promise::Converges.checker() && session.scenario().script.iter().any(names_a_node);
        if may_differ || self.quarry.within_contract && !session.guarantee_status()(promise).0 {
            return None;
        }
        session.check_results().iter().find(|(name, _)| *name == promise).map(|(_, verdict)| verdict.clone())
    }
}

/// What was set during the run holds from its start. What clients are told to ask, and changes of the shards, keep their times.
fn without_faults(mut scenario: Scenario) -> Scenario {
    let is_timed = |step: &Step| {
        matches!(
            step.action,
            StepAction::Do(Action::Operate(..) | Action::Ask(..) | Action::SetPace(..) | Action::Reshape(_))
        )
    };
    let (timed, others): (Vec<Step>, _) = scenario.script.into_iter().partition(is_timed);
    scenario.script = others;
    scenario.script.retain(|step| !is_blow(&step.action));
    let mut scenario = settled(scenario, false);
    scenario.script.extend(timed);
    scenario
}

fn promises(session: &Session, quarry: &Quarry) -> Result<Vec<&'static str>, String> {
    let checkers = session.checkers();
    let names = checkers.iter().map(|checker| checker.name);
    // A cluster whose clocks are wrong from the start is outside its contract, but still has guarantees to test.
    let (in_this_run, of_settings) = (session.guarantee_status(), session.guarantee_status_without_faults());
    let is_promised =
        |name: &&str| if quarry.within_contract { in_this_run(name).0 } else { of_settings(name).0 };
    let promised: Vec<&str> = names.clone().filter(is_promised).collect();
    let known = |asked: &String| match names.clone().find(|name| name == asked) {
        None => Err(texts::no_such_guarantee(asked, names.clone().collect::<Vec<_>>().join(", "))),
        Some(name) if quarry.within_contract && !promised.contains(&name) => Err(texts::not_guaranteed(name)),
        Some(name) => Ok(name),
    };
    match &quarry.promises[..] {
        [] if promised.is_empty() => Err(texts::NO_GUARANTEES.to_owned()),
        [] => Ok(promised),
        asked => asked.iter().map(known).collect(),
    }
}

#[cfg(test)]
mod tests;
