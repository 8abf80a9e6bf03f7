//! Runs an exercise's tests in the order of [`Grader::grade`], and reports each result as soon as it is known.

use std::ops::Range;

use netsplit_exercises::{Cost, Exercise, Failure, Grader};
use serde::{Deserialize, Serialize};

use crate::console::{self, Output};

/// The fault search reports its progress after this many runs.
const RUNS_PER_UPDATE: u32 = 5;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Job {
    pub exercise: String,
    pub source: String,
    /// The runs of the fault search. A job that continues a search leaves out the fixed tests.
    pub runs: Range<u32>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Update {
    /// The fault search has the number after the last fixed test's.
    Passed(usize),
    /// The fault search reports its failure twice: as it was found, and then shrunk.
    Failed(Box<Failure>),
    /// The output of the first fixed test that printed anything.
    Printed(Output),
    Runs(u32),
    Cost(Option<Cost>),
    Done,
    /// The job has ended without a result.
    Problem(String),
}

impl Job {
    /// The last update is always [`Update::Done`] or [`Update::Problem`].
    pub fn run(&self, exercise: &Exercise, mut report: impl FnMut(Update)) {
        let end = self.try_run(exercise, &mut report).map_or_else(Update::Problem, |()| Update::Done);
        report(end);
    }

    fn try_run(&self, exercise: &Exercise, report: &mut impl FnMut(Update)) -> Result<(), String> {
        let grader = Grader::new(exercise, &self.source)?;
        let (mut has_failed, mut seeks_output) = (false, console::may_print(&self.source));
        for test in (0..exercise.tests.len()).filter(|_| self.runs.start == 0) {
            let failure = grader.test(test)?;
            has_failed |= failure.is_some();
            if seeks_output {
                let run =
                    failure.as_ref().map_or_else(|| grader.test_run(test), |failure| Ok(failure.run()))?;
                if let Some(output) = Output::record(test, &run)? {
                    report(Update::Printed(output));
                    seeks_output = false;
                }
            }
            report(failure.map_or(Update::Passed(test), |failure| Update::Failed(failure.into())));
        }
        if has_failed {
            return Ok(());
        }
        for run in self.runs.clone() {
            if let Some(failure) = grader.search(run)? {
                report(Update::Runs(run));
                report(Update::Failed(failure.clone().into()));
                report(Update::Failed(grader.shrink(failure)?.into()));
                return Ok(());
            }
            if run.is_multiple_of(RUNS_PER_UPDATE) {
                report(Update::Runs(run + 1));
            }
        }
        report(Update::Runs(self.runs.end));
        report(Update::Cost(grader.cost()?));
        report(Update::Passed(exercise.tests.len()));
        Ok(())
    }
}
