//! The tasks that a web worker performs for the lab, and the reports that it sends back, both as bytes.
//!
//! The worker calls [`Worker::work`] while it is busy. Each call takes a few milliseconds, so that the worker can check for
//! new tasks in between.

pub mod jobs;
mod scripts;
#[cfg(test)]
pub(crate) mod tests;
mod texts;
pub mod tried;

use std::collections::VecDeque;

use netsplit_checkers::models::{self, MODELS};
use netsplit_checkers::{Input, find};
use netsplit_scenario::{Session, link};
use netsplit_sim::cluster::Progress;
use netsplit_sim::time::Time;
use serde::{Deserialize, Serialize};

use netsplit_experiments::fault_search::{self, FaultSearcher, SearchOptions, SearchResult, Tally};
use netsplit_experiments::history_check::{
    self, AmbiguousTable, CheckedHistory, CheckerResult, ExportedFile, Unopened,
};
use netsplit_experiments::literature::{self, Effort, Figure};
use netsplit_experiments::real_systems::{self, Comparison};
use netsplit_experiments::trial::Failure;
use netsplit_gradebook::assignment::Assignment;
use netsplit_gradebook::assignment::marks::{Mark, Marker};
use netsplit_gradebook::assignment::solutions::{Solution, Testing};
use netsplit_gradebook::assignment::token::Token;

use crate::state::on_demand::has_scripting;
use crate::state::run::script::budget;
pub use scripts::{LINE_EVENTS, ScriptLines, TurnEffect};
use tried::{Job, JobState, Requester, RunningJob, Tried};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Task {
    Measure {
        group: String,
        effort: Effort,
    },
    CompareRealSystems,
    /// Plays these trials, one after the other.
    Try {
        requester: Requester,
        jobs: Vec<Job>,
    },
    /// Checks a run against every consistency model, up to an instant.
    Judge {
        link: String,
        until_ns: u64,
    },
    /// Exports a run's history or log in another tool's format.
    Export {
        link: String,
        until_ns: u64,
        format: String,
    },
    Open {
        /// The name and the text of each file of one history.
        files: Vec<(String, String)>,
        options: Box<history_check::Options>,
    },
    ReadScenario {
        name: String,
        text: String,
    },
    /// Replays a scripted run up to an instant, to find the lines of its effects. The report includes `request`.
    FindLines {
        request: u64,
        link: String,
        until_ns: u64,
    },
    /// Grades submissions, or random guesses if `answers` is empty. Each report includes `round`.
    Mark {
        round: u32,
        assignment: Assignment,
        answers: Vec<Token>,
    },
    /// Grades one solution to an exercise.
    TestSolution(Solution),
    /// Executes every `of`-th run of a fault search, starting with `first`, until one violates a guarantee.
    Hunt {
        link: String,
        quarry: SearchOptions,
        first: u32,
        of: u32,
    },
    /// Produces the result of a fault search, which includes shrinking its violation.
    Answer {
        link: String,
        quarry: SearchOptions,
        tally: Tally,
    },
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Report {
    Figures(Vec<Figure>),
    Tried(Box<(Job, Result<Tried, Failure>)>),
    RealSystems(Box<Comparison>),
    Judged {
        until_ns: u64,
        models: Vec<CheckerResult>,
        /// The result for each model's example history, which violates that model.
        small: Vec<CheckerResult>,
    },
    Opened(Box<CheckedHistory>),
    /// The user has to identify the columns of one of these files.
    Unclear(Box<AmbiguousTable>),
    Written(ExportedFile),
    /// A scenario file was parsed. The link opens it at its start.
    Scenario {
        name: String,
        link: String,
    },
    /// A scenario file is invalid.
    Problems {
        name: String,
        /// Each problem with its line number, as one sentence without a full stop.
        lines: Vec<String>,
    },
    Marked {
        round: u32,
        mark: Mark,
    },
    /// How much of a solution has been tested, in percent.
    Testing(u8),
    Tested(Solution, Mark),
    Hunted {
        run: u32,
        outcome: fault_search::Outcome,
    },
    Answered(Box<SearchResult>),
    Lines {
        request: u64,
        lines: ScriptLines,
    },
    /// The task has a script, but the JavaScript engine couldn't be downloaded.
    NotLoaded(Box<Task>),
    Failed(String),
    Done,
}

/// The number of events in one slice of work, which takes a few milliseconds.
const SLICE: u64 = 20_000;
/// The budget of search steps for checking a run against one model.
const STEPS: u64 = 3_000_000;

/// Executes one task at a time, in slices.
#[derive(Default)]
pub struct Worker {
    task: Option<ActiveTask>,
    /// A task that waits for the JavaScript engine.
    waiting: Option<Task>,
    /// The run that was checked last, with its link. It is kept because the next task is usually the same run
    /// a little later.
    judged: Option<(String, Session)>,
}

enum ActiveTask {
    Measure(String, Effort),
    Try { running: Option<Box<RunningJob>>, waiting: VecDeque<Job> },
    CompareRealSystems,
    Judge { link: String, until: Time },
    Export { session: Box<Session>, until: Time, format: String },
    Open { files: Vec<(String, String)>, options: Box<history_check::Options> },
    ReadScenario { name: String, text: String },
    Mark { round: u32, marker: Box<Marker>, answers: Vec<Token>, next: usize },
    TestSolution(Solution, Box<Testing>),
    Search { searcher: Box<FaultSearcher>, next: u32, of: u32 },
    Conclude(Box<FaultSearcher>, Tally),
    FindLines { request: u64, link: String, until: Time },
    Fail(String),
}

impl Worker {
    /// Starts a task, and drops the one in progress.
    pub fn begin(&mut self, task: Task) {
        self.cancel();
        if !has_scripting() && task.has_script() {
            self.waiting = Some(task);
            return;
        }
        self.task = Some(match task {
            Task::Mark { round, assignment, answers } => {
                Marker::new(assignment).map_or_else(ActiveTask::Fail, |marker| ActiveTask::Mark {
                    round,
                    marker: marker.into(),
                    answers,
                    next: 0,
                })
            }
            Task::TestSolution(solution) => Testing::new(&solution)
                .map_or_else(ActiveTask::Fail, |testing| ActiveTask::TestSolution(solution, testing.into())),
            Task::Hunt { link, quarry, first, of } => {
                open_searcher(&link, quarry).map_or_else(ActiveTask::Fail, |searcher| ActiveTask::Search {
                    searcher,
                    next: first,
                    of: of.max(1),
                })
            }
            Task::Answer { link, quarry, tally } => open_searcher(&link, quarry)
                .map_or_else(ActiveTask::Fail, |searcher| ActiveTask::Conclude(searcher, tally)),
            Task::Measure { group, effort } => ActiveTask::Measure(group, effort),
            Task::FindLines { request, link, until_ns } => {
                ActiveTask::FindLines { request, link, until: Time(until_ns) }
            }
            Task::Try { jobs, .. } => ActiveTask::Try { running: None, waiting: jobs.into() },
            Task::CompareRealSystems => ActiveTask::CompareRealSystems,
            Task::Judge { link, until_ns } => ActiveTask::Judge { link, until: Time(until_ns) },
            Task::Export { link, until_ns, format } => match begin(&link) {
                Ok(session) => ActiveTask::Export {
                    session: history_check::session_for(&format, session).into(),
                    until: Time(until_ns),
                    format,
                },
                Err(problem) => ActiveTask::Fail(problem),
            },
            Task::Open { files, options } => ActiveTask::Open { files, options },
            Task::ReadScenario { name, text } => ActiveTask::ReadScenario { name, text },
        });
    }

    pub fn cancel(&mut self) {
        (self.task, self.waiting) = (None, None);
    }

    pub fn is_busy(&self) -> bool {
        self.task.is_some()
    }

    /// Does one slice of work. The last report of a task is [`Report::Done`] or [`Report::Failed`].
    pub fn work(&mut self) -> Vec<Report> {
        let Some(task) = self.task.take() else { return Vec::new() };
        match task {
            ActiveTask::Fail(problem) => vec![Report::Failed(problem)],
            ActiveTask::Measure(group, effort) => match literature::measure(&group, effort) {
                Some(figures) => vec![Report::Figures(figures), Report::Done],
                None => vec![Report::Failed(texts::no_such_figures(group))],
            },
            ActiveTask::CompareRealSystems => match Comparison::run(&real_systems::built_in) {
                Ok(comparison) => vec![Report::RealSystems(Box::new(comparison)), Report::Done],
                Err(problem) => vec![Report::Failed(problem)],
            },
            ActiveTask::Open { files, options } => match history_check::open(&files, &options) {
                Ok(opened) => vec![Report::Opened(Box::new(opened)), Report::Done],
                Err(Unopened { table: Some(table), .. }) => {
                    vec![Report::Unclear(table), Report::Done]
                }
                Err(Unopened { problem, .. }) => vec![Report::Failed(problem)],
            },
            ActiveTask::ReadScenario { name, text } => vec![read_scenario(name, &text), Report::Done],
            ActiveTask::Mark { round, mut marker, answers, next } => {
                let mark = match answers.get(next) {
                    None if answers.is_empty() => marker.mark_guess(next as u16),
                    token => token.map(|token| marker.mark(token)),
                };
                let Some(mark) = mark else { return vec![Report::Done] };
                self.task = Some(ActiveTask::Mark { round, marker, answers, next: next + 1 });
                vec![Report::Marked { round, mark }]
            }
            ActiveTask::Try { running, waiting } => self.try_designs(running, waiting),
            ActiveTask::TestSolution(solution, testing) => self.test_solution(solution, testing),
            ActiveTask::Search { searcher, next, .. } if next >= searcher.runs() => vec![Report::Done],
            ActiveTask::Search { searcher, next: run, of } => {
                let outcome = searcher.run(run);
                let next = if outcome == fault_search::Outcome::Broke { searcher.runs() } else { run + of };
                self.task = Some(ActiveTask::Search { searcher, next, of });
                vec![Report::Hunted { run, outcome }]
            }
            ActiveTask::Conclude(searcher, tally) => {
                vec![Report::Answered(Box::new(searcher.answer(&tally))), Report::Done]
            }
            ActiveTask::FindLines { request, link, until } => match scripts::find_lines(&link, until) {
                Ok(lines) => vec![Report::Lines { request, lines }, Report::Done],
                Err(problem) => vec![Report::Failed(problem)],
            },
            ActiveTask::Judge { link, until } => self.judge(link, until),
            ActiveTask::Export { mut session, until, format } => {
                if session.advance(until, budget(session.scenario(), SLICE)) == Progress::OutOfBudget {
                    self.task = Some(ActiveTask::Export { session, until, format });
                    return Vec::new();
                }
                match history_check::write(&mut session, &format) {
                    Ok(written) => vec![Report::Written(written), Report::Done],
                    Err(problem) => vec![Report::Failed(problem)],
                }
            }
        }
    }

    fn try_designs(&mut self, running: Option<Box<RunningJob>>, mut waiting: VecDeque<Job>) -> Vec<Report> {
        let state =
            running.map(|running| running.advance(SLICE)).or_else(|| waiting.pop_front().map(Job::start));
        let (running, mut reports) = match state {
            Some(JobState::Running(running)) => (Some(running), Vec::new()),
            Some(JobState::Finished(result)) => (None, vec![Report::Tried(result)]),
            None => (None, Vec::new()),
        };
        if running.is_none() && waiting.is_empty() {
            reports.push(Report::Done);
        } else {
            self.task = Some(ActiveTask::Try { running, waiting });
        }
        reports
    }

    fn test_solution(&mut self, solution: Solution, mut testing: Box<Testing>) -> Vec<Report> {
        let before = testing.percent();
        match testing.step() {
            Ok(Some(mark)) => vec![Report::Tested(solution, mark), Report::Done],
            Ok(None) => {
                let percent = testing.percent();
                self.task = Some(ActiveTask::TestSolution(solution, testing));
                // Each report redraws the page.
                (percent / 10 > before / 10).then_some(Report::Testing(percent)).into_iter().collect()
            }
            Err(problem) => vec![Report::Failed(problem)],
        }
    }

    fn judge(&mut self, link: String, until: Time) -> Vec<Report> {
        let known = self.judged.take().filter(|(known, session)| *known == link && session.now() <= until);
        let (link, mut session) = match known {
            Some(judged) => judged,
            None => match begin(&link) {
                Ok(session) => (link, session.with_thinning()),
                Err(problem) => return vec![Report::Failed(problem)],
            },
        };
        if session.advance(until, budget(session.scenario(), SLICE)) == Progress::OutOfBudget {
            self.judged = Some((link.clone(), session));
            self.task = Some(ActiveTask::Judge { link, until });
            return Vec::new();
        }
        let seen = netsplit_checkers::Observations::from_history(session.cluster().history());
        let models = match session.skipped_register_check() {
            Some(skipped) => MODELS.iter().map(|model| (model.checker, skipped.clone())).collect(),
            None => models::judge(&Input::of(&seen), STEPS),
        };
        let models = models.iter().map(|(name, verdict)| CheckerResult::of(name, verdict)).collect();
        // Check the example histories here too, so that the page doesn't need the slow checkers.
        let small = MODELS.iter().filter_map(|model| {
            let verdict = (find(model.checker)?.check)(&Input::of(&model.observations()), STEPS);
            Some(CheckerResult::of(model.checker, &verdict))
        });
        let small = small.collect();
        self.judged = Some((link, session));
        vec![Report::Judged { until_ns: until.0, models, small }, Report::Done]
    }
}

fn read_scenario(name: String, text: &str) -> Report {
    let scenario = match netsplit_scenario::format::text::parse(text) {
        Ok(scenario) => scenario,
        Err(problems) => {
            return Report::Problems { name, lines: problems.iter().map(ToString::to_string).collect() };
        }
    };
    match link::encode(&link::SharedRun { scenario, until: Time::ZERO, hash: None }) {
        Ok(link) => Report::Scenario { name, link },
        Err(problem) => Report::Problems { name, lines: vec![problem.to_string()] },
    }
}

fn open_searcher(link: &str, quarry: SearchOptions) -> Result<Box<FaultSearcher>, String> {
    FaultSearcher::new(link::open(link)?, quarry).map(Box::new)
}

fn begin(link: &str) -> Result<Session, String> {
    Session::new(link::open(link)?).map_err(|problems| first_problem(&problems))
}

fn first_problem(problems: &[netsplit_scenario::Problem]) -> String {
    problems.first().map(ToString::to_string).unwrap_or_default()
}

pub fn task_bytes(task: &Task) -> Vec<u8> {
    postcard::to_allocvec(task).unwrap_or_default()
}

/// Decodes a task. Returns `None` if the bytes are invalid, for example because another version wrote them.
pub fn task_of(bytes: &[u8]) -> Option<Task> {
    postcard::from_bytes(bytes).ok()
}

pub fn report_bytes(report: &Report) -> Vec<u8> {
    postcard::to_allocvec(report).unwrap_or_default()
}

pub fn report_of(bytes: &[u8]) -> Option<Report> {
    postcard::from_bytes(bytes).ok()
}
