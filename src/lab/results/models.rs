//! Finds out which consistency models the run satisfies. A worker replays its link up to the playhead and checks it.

use crate::state::worker::{Report, Task};
use netsplit_experiments::history_check::CheckerResult;
use netsplit_scenario::Session;
use netsplit_sim::time::Time;

#[derive(Default)]
pub struct Models {
    chosen: Option<&'static str>,
    /// The hash and the time of the run that was checked.
    checked: Option<(u64, Time)>,
    found: Vec<CheckerResult>,
    /// The violations in each model's small example history.
    small: Vec<CheckerResult>,
    asked: Option<(u64, Time)>,
    /// Why it could not be checked; empty if it could.
    problem: String,
    /// Whether the worker failed to load, so that the user has to retry.
    waits: bool,
}

impl Models {
    pub fn chosen(&self) -> Option<&'static str> {
        self.chosen
    }

    pub fn checked(&self) -> Option<(u64, Time)> {
        self.checked
    }

    pub fn problem(&self) -> &str {
        &self.problem
    }

    pub fn asked(&self) -> Option<(u64, Time)> {
        self.asked
    }

    pub fn waits_for_retry(&self) -> bool {
        self.waits
    }

    pub fn found(&self) -> &[CheckerResult] {
        &self.found
    }

    pub fn small(&self) -> &[CheckerResult] {
        &self.small
    }

    /// A task for the worker, if the run has changed. Only one is pending at a time, so the results keep up as well as the
    /// worker can.
    pub(crate) fn next_task(&mut self, session: &Session) -> Option<Task> {
        let now = (session.hash(), session.now());
        if self.waits || self.asked.is_some() || self.checked == Some(now) {
            return None;
        }
        match session.link() {
            Ok(link) => {
                self.asked = Some(now);
                Some(Task::Judge { link, until_ns: now.1.0 })
            }
            Err(problem) => {
                self.problem = problem.to_string();
                None
            }
        }
    }

    pub fn choose(&mut self, name: &'static str) {
        self.chosen = Some(name);
    }

    /// The worker didn't load, so the user has to ask again.
    pub(crate) fn wait_for_retry(&mut self) {
        self.waits = true;
    }

    pub(crate) fn on_report(&mut self, report: Report) {
        match report {
            Report::Judged { models, small, .. } => {
                (self.checked, self.found, self.small) = (self.asked, models, small);
                self.problem.clear();
            }
            Report::Done => self.asked = None,
            Report::Failed(why) => {
                if let Some(asked) = self.asked.take() {
                    // It is checked again when the run has changed.
                    (self.checked, self.found) = (Some(asked), Vec::new());
                }
                self.problem = why;
            }
            _ => {}
        }
    }

    pub(crate) fn retry(&mut self) {
        if !self.waits {
            return;
        }
        (self.checked, self.waits) = (None, false);
        self.problem.clear();
    }
}
