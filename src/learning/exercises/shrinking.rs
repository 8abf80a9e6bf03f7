//! Removes the requests and faults that a failure doesn't need, by delta debugging (Zeller and Hildebrandt, Simplifying and
//! Isolating Failure-Inducing Input, 2002).

use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::time::{Span, Time};

use crate::{Failure, Grader};

const MAX_RUNS: u32 = 100;
/// The time at which the shrunk run should begin.
const START: Time = Time(Span::from_ms(5).0);

impl Grader<'_> {
    /// A smaller run that fails for the same cause. A fixed test's failure stays as it is.
    pub fn shrink(&self, failure: Failure) -> Result<Failure, String> {
        if failure.test.is_some() {
            return Ok(failure);
        }
        let mut shrinker = Shrinker { grader: self, best: failure, runs_left: MAX_RUNS };
        let mut size = shrinker.best.own_steps.div_ceil(2);
        while size > 0 {
            let before = shrinker.best.own_steps;
            for first in (0..before).step_by(size).rev() {
                let mut steps = shrinker.steps();
                if first < steps.len() {
                    steps.drain(first..steps.len().min(first + size));
                    shrinker.attempt(&steps)?;
                }
            }
            if size > 1 || shrinker.best.own_steps == before {
                size /= 2;
            }
        }
        let mut steps = shrinker.steps();
        if let Some(lead) =
            steps.iter().map(|step| step.at).find(|at| *at > Time::ZERO).filter(|at| *at > START)
        {
            steps.iter_mut().for_each(|step| step.at = Time(step.at.0.saturating_sub(lead.since(START).0)));
            shrinker.attempt(&steps)?;
        }
        Ok(shrinker.best)
    }
}

fn end_of_delay(step: &Step) -> Option<Time> {
    match step.action {
        StepAction::EditMessage { edit: MessageEdit::Delay(delay), .. } => Some(step.at + delay),
        _ => None,
    }
}

struct Shrinker<'a> {
    grader: &'a Grader<'a>,
    best: Failure,
    runs_left: u32,
}

impl Shrinker<'_> {
    fn steps(&self) -> Vec<Step> {
        self.best.scenario.script[..self.best.own_steps].to_vec()
    }

    /// Keeps these steps if they fail for the same cause.
    fn attempt(&mut self, steps: &[Step]) -> Result<(), String> {
        let Some(runs_left) = self.runs_left.checked_sub(1) else { return Ok(()) };
        self.runs_left = runs_left;
        let mut driver = self.grader.driver(self.best.scenario.seed)?;
        driver.replay(steps);
        // The nodes' time to recover must not begin while a message is still being delayed.
        let end = steps.iter().filter_map(end_of_delay).fold(driver.now() + crate::search::TAIL, Time::max);
        driver.advance(end);
        let unspent = driver.unspent_edits();
        if !unspent.is_empty() {
            let spent = steps.iter().enumerate().filter(|(index, _)| !unspent.contains(index));
            return self.attempt(&spent.map(|(_, step)| step.clone()).collect::<Vec<_>>());
        }
        let operations = &driver.cluster().history().operations;
        // A diagram has only one row for each client's operations.
        let overlaps = operations.iter().enumerate().any(|(index, later)| {
            operations[..index]
                .iter()
                .any(|one| one.client == later.client && one.returned_event > later.invoked_event)
        });
        if !overlaps
            && let Some(failure) = self.grader.finish_random_run(driver)?
            && failure.finding.cause == self.best.finding.cause
        {
            self.best = failure;
        }
        Ok(())
    }
}
