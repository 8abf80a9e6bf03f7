//! The tasks that a web worker performs for the lab, and the reports that it sends back, both as bytes.
//!
//! The worker calls [`Worker::work`] while it is busy. Each call takes a few milliseconds, so that the worker can check for
//! new tasks in between.

#[cfg(test)]
mod tests;
mod texts;

use std::collections::VecDeque;

use netsplit_checkers::models::{self, MODELS};
use netsplit_checkers::{Input, find};
use netsplit_scenario::{Session, link};
use netsplit_sim::cluster::Progress;
use netsplit_sim::time::Time;
use serde::{Deserialize, Serialize};

use netsplit_experiments::fault_search::{self, Answer, Hunt, Quarry, Tally};
use netsplit_experiments::history_check::{self, Judgement, Opened, Unclear, Written};
use netsplit_experiments::literature::{self, Effort, Figure};
use netsplit_experiments::sweep::{Outcome, Plan, Run, Sweep};
use netsplit_gradebook::assignment::marks::{Mark, Marker};
use netsplit_gradebook::assignment::token::Token;
use netsplit_gradebook::assignment::{Assignment, open};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Task {
    /// Do every `of`-th job of a sweep, from `first` on.
    Sweep {
        link: String,
        plan: Plan,
        first: u32,
        of: u32,
    },
    Measure {
        group: String,
        effort: Effort,
    },
    /// Judge a run by every model, up to an instant.
    Judge {
        link: String,
        until_ns: u64,
    },
    /// Write a run's history, or its log, in the form of another tool.
    Export {
        link: String,
        until_ns: u64,
        format: String,
    },
    Open {
        name: String,
        text: String,
        /// The value that its registers begin with; empty for nothing.
        initial: String,
        /// Which columns of a table are which; empty where their names say it.
        columns: String,
    },
    ReadScenario {
        name: String,
        text: String,
    },
    /// Mark answers; without any, guesses. `round` comes back with each mark.
    Mark {
        round: u32,
        assignment: Assignment,
        answers: Vec<Token>,
    },
    /// Play every `of`-th run of a hunt, from `first` on, until one breaks a promise.
    Hunt {
        link: String,
        quarry: Quarry,
        first: u32,
        of: u32,
    },
    /// Say what the runs of a hunt came to.
    Answer {
        link: String,
        quarry: Quarry,
        tally: Tally,
    },
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Report {
    Job {
        job: u32,
        outcome: Outcome,
    },
    Figures(Vec<Figure>),
    Judged {
        until_ns: u64,
        models: Vec<Judgement>,
        /// What is wrong with the small history of each model.
        small: Vec<Judgement>,
    },
    Opened(Box<Opened>),
    /// A file is a table, and somebody has to say which of its columns are which.
    Unclear(Box<Unclear>),
    Written(Written),
    /// A scenario was read: the link that opens it at its start.
    Scenario {
        name: String,
        link: String,
    },
    /// A scenario can't be read: everything that is wrong with it, each with its line.
    Problems {
        name: String,
        /// What is wrong, one sentence each, without full stops.
        lines: Vec<String>,
    },
    Marked {
        round: u32,
        mark: Mark,
    },
    Hunted {
        run: u32,
        outcome: fault_search::Outcome,
    },
    Answered(Box<Answer>),
    Failed(String),
    Done,
}

/// The events that a run plays in a slice: a few milliseconds.
const SLICE: u64 = 20_000;
/// The steps that one model may take for its verdict on a run of the page.
const STEPS: u64 = 3_000_000;

/// Does tasks in slices.
#[derive(Default)]
pub struct Worker {
    task: Option<Doing>,
    /// The run that was judged last: the next task usually is the same run a little later.
    judged: Option<(String, Session)>,
}

enum Doing {
    Sweep { sweep: Box<Sweep>, jobs: VecDeque<u32>, run: Option<(u32, Box<Run>)> },
    Measure(String, Effort),
    Judge { link: String, until: Time },
    Export { session: Box<Session>, until: Time, format: String },
    Open { name: String, text: String, initial: String, columns: String },
    ReadScenario { name: String, text: String },
    Mark { round: u32, marker: Box<Marker>, answers: Vec<Token>, next: usize },
    Hunt { hunt: Box<Hunt>, next: u32, of: u32 },
    Answer(Box<Hunt>, Tally),
    Fail(String),
}

impl Worker {
    /// Takes a task in place of the one under way, which is dropped.
    pub fn begin(&mut self, task: Task) {
        self.task = Some(match task {
            Task::Sweep { link, plan, first, of } => {
                match open(&link).and_then(|scenario| Sweep::new(scenario, plan)) {
                    Err(problem) => Doing::Fail(problem),
                    Ok(sweep) => {
                        let jobs = (first..sweep.jobs() as u32).step_by(of.max(1) as usize).collect();
                        Doing::Sweep { sweep: Box::new(sweep), jobs, run: None }
                    }
                }
            }
            Task::Mark { round, assignment, answers } => {
                Marker::new(assignment).map_or_else(Doing::Fail, |marker| Doing::Mark {
                    round,
                    marker: marker.into(),
                    answers,
                    next: 0,
                })
            }
            Task::Hunt { link, quarry, first, of } => hunt_of(&link, quarry)
                .map_or_else(Doing::Fail, |hunt| Doing::Hunt { hunt, next: first, of: of.max(1) }),
            Task::Answer { link, quarry, tally } => {
                hunt_of(&link, quarry).map_or_else(Doing::Fail, |hunt| Doing::Answer(hunt, tally))
            }
            Task::Measure { group, effort } => Doing::Measure(group, effort),
            Task::Judge { link, until_ns } => Doing::Judge { link, until: Time(until_ns) },
            Task::Export { link, until_ns, format } => match begin(&link) {
                Ok(session) => Doing::Export {
                    session: history_check::session_for(&format, session).into(),
                    until: Time(until_ns),
                    format,
                },
                Err(problem) => Doing::Fail(problem),
            },
            Task::Open { name, text, initial, columns } => Doing::Open { name, text, initial, columns },
            Task::ReadScenario { name, text } => Doing::ReadScenario { name, text },
        });
    }

    pub fn cancel(&mut self) {
        self.task = None;
    }

    pub fn is_busy(&self) -> bool {
        self.task.is_some()
    }

    /// Works for a slice. The last report of a task is [`Report::Done`] or [`Report::Failed`].
    pub fn work(&mut self) -> Vec<Report> {
        let Some(doing) = self.task.take() else { return Vec::new() };
        match doing {
            Doing::Fail(problem) => vec![Report::Failed(problem)],
            Doing::Measure(group, effort) => match literature::measure(&group, effort) {
                Some(figures) => vec![Report::Figures(figures), Report::Done],
                None => vec![Report::Failed(texts::no_such_figures(group))],
            },
            Doing::Open { name, text, initial, columns } => {
                if let Some(unclear) = Unclear::of(&name, &text, &columns) {
                    return vec![Report::Unclear(Box::new(unclear)), Report::Done];
                }
                match history_check::open(&name, &text, &initial, &columns) {
                    Ok(opened) => vec![Report::Opened(Box::new(opened)), Report::Done],
                    Err(problem) => vec![Report::Failed(problem)],
                }
            }
            Doing::ReadScenario { name, text } => vec![read_scenario(name, &text), Report::Done],
            Doing::Mark { round, mut marker, answers, next } => {
                let mark = match answers.get(next) {
                    None if answers.is_empty() => marker.mark_guess(next as u16),
                    token => token.map(|token| marker.mark(token)),
                };
                let Some(mark) = mark else { return vec![Report::Done] };
                self.task = Some(Doing::Mark { round, marker, answers, next: next + 1 });
                vec![Report::Marked { round, mark }]
            }
            Doing::Hunt { hunt, next, .. } if next >= hunt.runs() => vec![Report::Done],
            Doing::Hunt { hunt, next: run, of } => {
                let outcome = hunt.run(run);
                let next = if outcome == fault_search::Outcome::Broke { hunt.runs() } else { run + of };
                self.task = Some(Doing::Hunt { hunt, next, of });
                vec![Report::Hunted { run, outcome }]
            }
            Doing::Answer(hunt, tally) => vec![Report::Answered(Box::new(hunt.answer(&tally))), Report::Done],
            Doing::Judge { link, until } => self.judge(link, until),
            Doing::Export { mut session, until, format } => {
                if session.advance(until, SLICE) == Progress::OutOfBudget {
                    self.task = Some(Doing::Export { session, until, format });
                    return Vec::new();
                }
                match history_check::write(&mut session, &format) {
                    Ok(written) => vec![Report::Written(written), Report::Done],
                    Err(problem) => vec![Report::Failed(problem)],
                }
            }
            Doing::Sweep { sweep, mut jobs, run } => {
                let next = run.or_else(|| {
                    let job = jobs.pop_front()?;
                    Some((job, Box::new(sweep.begin(job as usize)?)))
                });
                let Some((job, mut run)) = next else {
                    return vec![if jobs.is_empty() {
                        Report::Done
                    } else {
                        Report::Failed(texts::CANT_START.to_owned())
                    }];
                };
                let outcome = run.advance(sweep.plan(), SLICE);
                let run = if outcome.is_none() { Some((job, run)) } else { None };
                self.task = Some(Doing::Sweep { sweep, jobs, run });
                outcome.map(|outcome| Report::Job { job, outcome }).into_iter().collect()
            }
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
        if session.advance(until, SLICE) == Progress::OutOfBudget {
            self.judged = Some((link.clone(), session));
            self.task = Some(Doing::Judge { link, until });
            return Vec::new();
        }
        let seen = netsplit_checkers::Observations::from_history(session.cluster().history());
        let models = models::judge(&Input::of(&seen), STEPS);
        let models = models.iter().map(|(name, verdict)| Judgement::of(name, verdict)).collect();
        // So that the page needs none of the slow checkers for itself.
        let small = MODELS.iter().filter_map(|model| {
            let verdict = (find(model.checker)?.check)(&Input::of(&model.observations()), STEPS);
            Some(Judgement::of(model.checker, &verdict))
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

fn hunt_of(link: &str, quarry: Quarry) -> Result<Box<Hunt>, String> {
    Hunt::new(open(link)?, quarry).map(Box::new)
}

fn begin(link: &str) -> Result<Session, String> {
    Session::new(open(link)?).map_err(|problems| list(&problems))
}

fn list(problems: &[netsplit_scenario::Problem]) -> String {
    problems.first().map(ToString::to_string).unwrap_or_default()
}

pub fn task_bytes(task: &Task) -> Vec<u8> {
    postcard::to_allocvec(task).unwrap_or_default()
}

/// A task from bytes; nothing if another version of this program wrote them.
pub fn task_of(bytes: &[u8]) -> Option<Task> {
    postcard::from_bytes(bytes).ok()
}

pub fn report_bytes(report: &Report) -> Vec<u8> {
    postcard::to_allocvec(report).unwrap_or_default()
}

pub fn report_of(bytes: &[u8]) -> Option<Report> {
    postcard::from_bytes(bytes).ok()
}
