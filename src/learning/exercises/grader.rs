//! Tests a solution: first the fixed tests, because random runs miss rare mistakes, and then the fault search.

use netsplit_protocols::scripted::SOURCE_BYTES;
use netsplit_scenario::describe::{Names, units};
use netsplit_scenario::link::{self, SharedRun};
use netsplit_scenario::model::{Bookmark, Step, StepAction, limits};
use netsplit_scenario::{Scenario, Session};
use netsplit_scripting::journal::Journal;
use netsplit_sim::action::Action;
use netsplit_sim::history::Operation;
use netsplit_sim::time::Time;
use serde::{Deserialize, Serialize};

use crate::checks::{Checks, Expectations};
use crate::driver::{Driver, MAX_EVENTS};
use crate::late_messages::{self, returning_shard};
use crate::schedule::RunKind;
use crate::{Cause, Cost, Exercise, Finding, Search, search, texts};

/// A solution to an exercise. Its tests and runs are independent, so threads or workers can share them.
///
/// A method's error is a problem of the engine, which says nothing about the solution. The engine must have been
/// [provided](netsplit_scripting::provide).
#[derive(Clone, Copy)]
pub struct Grader<'a> {
    pub(crate) exercise: &'a Exercise,
    source: &'a str,
}

/// A failing run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Failure {
    /// The index of the fixed test, or `None` for the fault search.
    pub test: Option<usize>,
    pub finding: Finding,
    /// The run, with its steps up to the failure.
    pub scenario: Scenario,
    /// How many of those steps come before the repairs and the final reads.
    pub own_steps: usize,
    pub(crate) expectations: Expectations,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Report {
    /// For each fixed test, whether it passed.
    pub tests: Vec<bool>,
    /// The runs of the fault search that passed. It starts only if all fixed tests pass.
    pub runs: u32,
    /// The first failure. The solution has passed if there is none.
    pub failure: Option<Failure>,
    /// Measured only after a pass.
    pub cost: Option<Cost>,
}

impl<'a> Grader<'a> {
    /// Fails if the source is too long.
    pub fn new(exercise: &'a Exercise, source: &'a str) -> Result<Self, String> {
        if source.len() > SOURCE_BYTES {
            let [most, found] = [SOURCE_BYTES, source.len()].map(|bytes| units::grouped(bytes as f64));
            return Err(texts::source_too_long(most, found));
        }
        Ok(Self { exercise, source })
    }

    /// Runs everything on this thread. `progress` gets the number of finished tests and runs.
    pub fn grade(&self, mut progress: impl FnMut(u32)) -> Result<Report, String> {
        let mut report = Report::default();
        for index in 0..self.exercise.tests.len() {
            let failure = self.test(index)?;
            report.tests.push(failure.is_none());
            report.failure = report.failure.or(failure);
            progress(report.tests.len() as u32);
        }
        while report.failure.is_none() && report.runs < self.exercise.search.runs {
            report.failure = self.search(report.runs)?.map(|failure| self.shrink(failure)).transpose()?;
            report.runs += u32::from(report.failure.is_none());
            progress(report.tests.len() as u32 + report.runs);
        }
        if report.failure.is_none() {
            report.cost = self.cost()?;
        }
        Ok(report)
    }

    /// Runs one of [`Exercise::tests`].
    pub fn test(&self, index: usize) -> Result<Option<Failure>, String> {
        let mut driver = self.driver(self.exercise.cluster.seed)?;
        driver.play(&self.exercise.tests[index].steps);
        Ok(self.finish(driver)?.map(|failure| Failure { test: Some(index), ..failure }))
    }

    /// Plays the fault search's run with this number, counted from 0. The failure isn't [shrunk](Self::shrink) yet.
    pub fn search(&self, number: u32) -> Result<Option<Failure>, String> {
        match self.exercise.kind_of_run(number) {
            RunKind::Random(number) => {
                let mut driver = self.driver(u64::from(number) + 1)?;
                search::play(&self.exercise.search, number, &mut driver);
                self.finish_random_run(driver)
            }
            RunKind::LateMessages(number) => self.deliver_late_messages(number, late_messages::play),
            RunKind::ReturningShard(number) => self.deliver_late_messages(number, returning_shard::play),
        }
    }

    fn deliver_late_messages(
        &self,
        number: u32,
        play: fn(&Search, u32, &mut Driver) -> Vec<Step>,
    ) -> Result<Option<Failure>, String> {
        let seed = u64::from(number) + 1;
        let mut driver = self.driver(seed)?;
        let steps = play(&self.exercise.search, number, &mut driver);
        let end = driver.now();
        let Some(failure) = self.finish_random_run(driver)? else { return Ok(None) };
        let mut driver = self.driver(seed)?;
        driver.replay(&steps);
        driver.advance(end);
        // The rewritten steps can order two events of one instant differently, and the replay may then pass.
        let replayed = self.finish_random_run(driver)?;
        Ok(replayed.filter(|replayed| replayed.finding.cause == failure.finding.cause).or(Some(failure)))
    }

    pub(crate) fn driver(&self, seed: u64) -> Result<Driver, String> {
        Driver::new(Scenario { seed, ..self.exercise.scenario(self.source) }).inspect_err(|_| {
            // The error reports the engine's problem, so it must not count against the next run too.
            netsplit_scripting::take_engine_problem();
        })
    }

    /// Like [`Self::finish`]. An operation must succeed if it overlaps no other, and if no fault begins before it ends.
    pub(crate) fn finish_random_run(&self, mut driver: Driver) -> Result<Option<Failure>, String> {
        let is_fault = |action: &StepAction| {
            !matches!(action, StepAction::Do(Action::Operate(..) | Action::SetClock(..)))
        };
        let first_fault =
            driver.scenario().script.iter().find(|step| is_fault(&step.action)).map(|step| step.at);
        if first_fault.is_none() {
            driver.await_operations(|_| true);
        }
        let operations = &driver.cluster().history().operations;
        let is_alone = |one: &Operation| {
            let is_apart = |other: &Operation| {
                other.returned_event < one.invoked_event || one.returned_event < other.invoked_event
            };
            operations.iter().all(|other| other.id == one.id || is_apart(other))
        };
        let is_early = |one: &Operation| one.returned.is_some_and(|at| at < first_fault.unwrap_or(Time::MAX));
        let required =
            operations.iter().filter(|one| is_early(one) && is_alone(one)).map(|one| one.id.0).collect();
        driver.expectations.required = required;
        self.finish(driver)
    }

    /// Checks the run so far. If it passes, this repairs all faults, and checks the final reads.
    fn finish(&self, mut driver: Driver) -> Result<Option<Failure>, String> {
        let own_steps = driver.scenario().script.len();
        let mut finding = self.finding(&driver);
        if finding.is_none() {
            driver.repair();
            driver.read_everywhere();
            finding = self.finding(&driver);
        }
        if let Some(problem) = netsplit_scripting::take_engine_problem() {
            return Err(problem);
        }
        Ok(finding.map(|finding| {
            let mut scenario = driver.scenario().clone();
            // A later write can be part of the witness that a history isn't sequentially consistent.
            let operations = &driver.cluster().history().operations;
            let ends = finding
                .operations
                .iter()
                .filter_map(|op| operations.get(*op as usize))
                .map(|one| one.invoked.0);
            let finding = Finding { at_ns: ends.fold(finding.at_ns, u64::max), ..finding };
            scenario.script.retain(|step| step.at.0 <= finding.at_ns);
            let own_steps = own_steps.min(scenario.script.len());
            Failure { test: None, finding, scenario, own_steps, expectations: driver.expectations }
        }))
    }

    fn finding(&self, driver: &Driver) -> Option<Finding> {
        let rejected =
            |why: &String| Finding::new(Cause::Error, texts::INCOMPLETE, why.clone(), driver.now());
        let (names, expectations) = (Names::of(driver.scenario()), &driver.expectations);
        let checks = Checks {
            exercise: self.exercise,
            scenario: driver.scenario(),
            cluster: driver.cluster(),
            names,
            expectations,
        };
        let mut finding = checks.finding().or_else(|| driver.rejection.as_ref().map(rejected))?;
        // If the simulator rejected an effect, only a replay with lines knows where the effect came from.
        if driver.cluster().error().is_some_and(|error| error.line.is_none())
            && let Ok(Journal { error: Some(error), .. }) =
                Journal::record(driver.scenario(), driver.now(), MAX_EVENTS)
        {
            let sentence = netsplit_scripting::describe_error(&error, &checks.names);
            finding = Finding {
                line: error.line,
                ..Finding::new(Cause::Error, texts::ERROR, sentence, driver.now())
            };
        }
        Some(finding)
    }
}

impl Failure {
    /// The instant at which the run has failed.
    pub fn until(&self) -> Time {
        Time(self.finding.at_ns)
    }

    /// The code of a link that opens the run in the lab, at the moment of the failure. It includes the solution's source.
    pub fn link(&self) -> Result<String, String> {
        let first_problem = |problems: Vec<netsplit_scenario::Problem>| problems[0].message.clone();
        let caption = self.finding.sentence.chars().take(limits::CAPTION).collect();
        let bookmarks = vec![Bookmark { at: self.until(), caption }];
        let scenario =
            Scenario { note: format!("{}.", self.finding.headline), bookmarks, ..self.scenario.clone() };
        let mut session = Session::new(scenario.clone()).map_err(first_problem)?;
        session.advance(self.until(), u64::MAX);
        link::encode(&SharedRun { scenario, until: self.until(), hash: Some(session.hash()) })
            .map_err(|problem| problem.message)
    }
}
