//! The state and logic of an exercise's page: the student's code, its test results, and the run that is shown.
//! `src/learning/workbench-page` shows it, and `docs/use/follow-the-course.md` describes it.
//!
//! | module | purpose |
//! |---|---|
//! | [`draft`] | the code in the editor, and when it may replace the saved draft |
//! | [`job`] | runs the tests on a worker, and reports each result as it comes |
//! | [`replay`] | one run as an editable diagram, linked to the lines of the code |
//! | [`console`] | the lines that the code printed in a run |
//! | [`diff`] | compares two versions of the code |
//! | [`api`] | reads `node.d.ts`, for the reference and the editor's completion |

pub mod api;
pub mod console;
pub mod diff;
pub mod draft;
pub mod job;
pub mod replay;
mod texts;

use netsplit_exercises::{Cost, Exercise, Failure, Grader};
use netsplit_scenario::link::{self, SharedRun};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::cluster::Progress;
use netsplit_sim::time::Time;

use crate::console::Output;
use crate::draft::Draft;
use crate::job::{Job, Update};
use crate::replay::{Clock, Mark, Replay, Selection};

/// The runs that “Search more” adds.
pub const MORE_RUNS: u32 = 2_000;
/// The lab opens a solution at this time, so that its meters have something to show.
const WARM_UP: Time = Time(3_000_000_000);
const EVENTS_FOR_HASH: u64 = 2_000;

/// The tests are numbered as in [`Exercise::tests`], and the fault search comes after them.
pub struct Workbench {
    pub exercise: Exercise,
    pub draft: Draft,
    pub results: Results,
    /// It stays while new tests run, until one of them has a run to show.
    pub replay: Option<Replay>,
    /// The test whose result is shown.
    pub chosen: Option<usize>,
    pub last_failure: Option<LastFailure>,
    clock: Clock,
}

/// The latest test run, as far as it has got.
#[derive(Default)]
pub struct Results {
    pub source: String,
    pub outcomes: Vec<Outcome>,
    /// The runs of the fault search that have passed, and the number that it plays.
    pub runs: u32,
    pub wanted_runs: u32,
    pub cost: Option<Cost>,
    first_output: Option<Output>,
    is_done: bool,
    /// Whether the source came from a link.
    is_shared: bool,
    /// Why the tests couldn't run, or a run can't be shown.
    pub problem: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Outcome {
    Waiting,
    Passed,
    Failed(Box<Failure>),
}

/// The first failure of the latest code that failed.
pub struct LastFailure {
    pub source: String,
    pub test: usize,
    pub headline: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    Running,
    /// The fault search has found a failure, and looks for a smaller one.
    Shrinking,
    Failed,
    Passed,
    Problem,
}

impl Results {
    pub fn state(&self) -> State {
        let has_failed = |outcome: &Outcome| matches!(outcome, Outcome::Failed(_));
        match self.is_done {
            _ if self.problem.is_some() => State::Problem,
            false if self.outcomes.last().is_some_and(has_failed) => State::Shrinking,
            false => State::Running,
            true if self.outcomes.iter().any(has_failed) => State::Failed,
            true => State::Passed,
        }
    }

    /// The test that the worker is playing.
    pub fn running(&self) -> Option<usize> {
        self.outcomes
            .iter()
            .position(|outcome| *outcome == Outcome::Waiting)
            .filter(|_| self.state() == State::Running)
    }

    pub fn passed(&self) -> usize {
        self.outcomes.iter().filter(|outcome| **outcome == Outcome::Passed).count()
    }
}

impl Workbench {
    pub fn new(exercise: Exercise, draft: Draft, clock: Clock) -> Self {
        let results =
            Results { outcomes: vec![Outcome::Waiting; exercise.tests.len() + 1], ..Results::default() };
        Self { exercise, draft, results, replay: None, chosen: None, last_failure: None, clock }
    }

    /// The number of the fault search among the tests.
    pub fn search(&self) -> usize {
        self.exercise.tests.len()
    }

    /// Starts to test the code in the editor. The caller must cancel an earlier job.
    pub fn test(&mut self) -> Job {
        let (source, runs) = (self.draft.text().to_owned(), self.exercise.search.runs);
        let outcomes = vec![Outcome::Waiting; self.search() + 1];
        self.results = Results {
            source: source.clone(),
            outcomes,
            wanted_runs: runs,
            is_shared: self.draft.is_shared(),
            ..Results::default()
        };
        self.chosen = None;
        Job { exercise: self.exercise.id.clone(), source, runs: 0..runs }
    }

    /// Continues the fault search after a pass.
    pub fn search_more(&mut self) -> Job {
        let (search, results) = (self.search(), &mut self.results);
        (results.outcomes[search], results.is_done) = (Outcome::Waiting, false);
        results.wanted_runs = results.runs + MORE_RUNS;
        (self.chosen, self.replay) = (None, None);
        Job {
            exercise: self.exercise.id.clone(),
            source: results.source.clone(),
            runs: results.runs..results.wanted_runs,
        }
    }

    pub fn receive(&mut self, update: Update) {
        match update {
            Update::Passed(test) => {
                self.results.outcomes[test] = Outcome::Passed;
                if self.chosen.is_none() && test + 1 >= self.search() {
                    self.replay = None;
                }
            }
            Update::Failed(failure) => {
                let test = failure.test.unwrap_or(self.search());
                let is_first =
                    !self.results.outcomes[..test].iter().any(|one| matches!(one, Outcome::Failed(_)));
                let (source, headline) = (self.results.source.clone(), failure.finding.headline.clone());
                self.results.outcomes[test] = Outcome::Failed(failure);
                if is_first {
                    self.last_failure = Some(LastFailure { source, test, headline });
                    self.choose(test);
                }
            }
            Update::Printed(output) => self.results.first_output = Some(output),
            Update::Runs(runs) => self.results.runs = runs,
            Update::Cost(cost) => self.results.cost = cost,
            Update::Done => self.results.is_done = true,
            Update::Problem(problem) => (self.results.problem, self.replay) = (Some(problem), None),
        }
    }

    /// Shows a test's run. A fault search that hasn't failed has no single run, so it shows the summary.
    pub fn choose(&mut self, test: usize) {
        let (exercise, source) = (&self.exercise, &self.results.source);
        let replay = match self.results.outcomes.get(test) {
            Some(Outcome::Failed(failure)) => {
                Replay::new(test, failure.run(), Some(failure.finding.clone()), self.clock)
            }
            _ if test == self.search() && self.results.passed() >= test => {
                (self.chosen, self.replay) = (None, None);
                return;
            }
            Some(Outcome::Passed) => Grader::new(exercise, source)
                .and_then(|grader| grader.test_run(test))
                .and_then(|run| Replay::new(test, run, None, self.clock)),
            Some(Outcome::Waiting) | None => return,
        };
        self.chosen = Some(test);
        self.replay = replay.inspect_err(|problem| self.results.problem = Some(problem.clone())).ok();
    }

    /// The output of the shown run, or else of the first fixed test that printed anything.
    pub fn output(&self) -> Option<Output> {
        self.replay.as_ref().and_then(Replay::output).or_else(|| self.results.first_output.clone())
    }

    /// Whether the tests have finished with code that seems to print, so that a lack of output needs explaining.
    pub fn expects_output(&self) -> bool {
        matches!(self.results.state(), State::Failed | State::Passed)
            && console::may_print(&self.results.source)
    }

    /// Whether the editor's code differs from the code whose result is shown.
    pub fn is_outdated(&self) -> bool {
        self.draft.text() != self.replay.as_ref().map_or(self.results.source.as_str(), Replay::source)
    }

    /// The passed tests and all tests, once the code in the editor has been tested.
    pub fn score(&self) -> Option<(usize, usize)> {
        let is_known = matches!(self.results.state(), State::Failed | State::Passed);
        (is_known && self.results.source == self.draft.text())
            .then(|| (self.results.passed(), self.search() + 1))
    }

    /// Whether the reader's own code has passed. A shared solution adds nothing to their progress.
    pub fn is_solved(&self) -> bool {
        self.results.state() == State::Passed && !self.results.is_shared
    }

    /// The marked lines of the editor. They follow the edits since the test, and a changed line loses its mark.
    pub fn marks(&self) -> Vec<Mark> {
        let Some(replay) = &self.replay else { return Vec::new() };
        let pairs = diff::common_lines(replay.source(), self.draft.text());
        let moved = |mark: Mark| {
            let (_, line) = *pairs.iter().find(|(tested, _)| *tested == mark.line)?;
            Some(Mark { line, ..mark })
        };
        replay.marks().into_iter().filter_map(moved).collect()
    }

    /// Selects the arrows of a line in the editor.
    pub fn select_line(&mut self, line: u32) {
        let Some(replay) = &mut self.replay else { return };
        let pairs = diff::common_lines(replay.source(), self.draft.text());
        replay.select(pairs.iter().find(|(_, now)| *now == line).map(|(tested, _)| Selection::Line(*tested)));
    }

    /// The address, from the site's root, of the shown run in the lab, or else of the editor's code with busy clients.
    pub fn lab_address(&self) -> Result<String, String> {
        let failure = self.chosen.map(|test| &self.results.outcomes[test]);
        let code = match (&self.replay, failure) {
            (Some(replay), Some(Outcome::Failed(failure))) if !replay.is_edited() => failure.link(),
            (Some(replay), _) => lab_code(replay.scenario().clone(), replay.end()),
            (None, _) => Grader::new(&self.exercise, self.draft.text())
                .and_then(|_| lab_code(self.exercise.playground(self.draft.text()), WARM_UP)),
        };
        // A test's run is too short for the lab's meters.
        let view = if self.replay.is_some() { "&tab=spacetime" } else { "" };
        Ok(format!("lab/#/lab/{}?scripting{view}", code?))
    }
}

/// The code of a link to a run. It has the run's hash, unless that would take long to find.
fn lab_code(scenario: Scenario, until: Time) -> Result<String, String> {
    let mut session = Session::new(scenario.clone()).map_err(|problems| problems[0].message.clone())?;
    let hash = (session.advance(until, EVENTS_FOR_HASH) != Progress::OutOfBudget).then(|| session.hash());
    link::encode(&SharedRun { scenario, until, hash }).map_err(|problem| problem.message)
}
