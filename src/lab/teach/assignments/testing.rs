//! Spreads a class's solutions to an exercise over the workers. A worker gets the next solution when it has finished one,
//! because a wrong solution fails in a moment and a correct one takes seconds.

use netsplit_gradebook::assignment::solutions::{Results, Solution};

use super::{Assignments, texts};
use crate::state::page::effect::Effect;
use crate::state::page::job_queue::{Batch, JobQueue, WORKERS};
use crate::state::page::outbox::Outbox;
use crate::state::worker::{Report, Task};

#[derive(Default)]
pub(super) struct Testing {
    cores: u8,
    /// One for each of the class's tokens.
    solutions: Vec<Solution>,
    /// They are kept when the submissions change, so that another file doesn't start the whole class again.
    results: Results,
    /// Each worker's solution, and how many percent of it have been tested.
    running: [Option<(Solution, u8)>; WORKERS as usize],
    /// Why testing has stopped. It is never the fault of a solution.
    problem: Option<String>,
}

impl Assignments {
    pub(crate) fn new(cores: u8) -> Self {
        let mut assignments = Self::default();
        assignments.testing.cores = cores;
        assignments
    }

    /// The number of tokens that have been graded, including the tested parts of those in progress.
    pub fn grading_progress(&self) -> f64 {
        let running = self.testing.running.iter().flatten().map(|(_, percent)| f64::from(*percent) / 100.0);
        self.batch(Batch::Answers).marks.len() as f64 + running.sum::<f64>()
    }

    pub fn testing_problem(&self) -> Option<&str> {
        self.testing.problem.as_deref()
    }

    /// Tests the class's new solutions, and stops testing those that are gone.
    pub(super) fn test_class(&mut self, out: &mut Outbox) {
        self.testing.solutions = Solution::all_in(&self.assignment, self.class.tokens());
        self.resume_testing(out);
    }

    pub(crate) fn resume_testing(&mut self, out: &mut Outbox) {
        self.testing.problem = None;
        self.continue_testing(out, None);
    }

    pub(crate) fn on_test_report(&mut self, out: &mut Outbox, worker: u8, report: Report) {
        let Testing { solutions, results, running, problem, .. } = &mut self.testing;
        let running = &mut running[usize::from(worker)];
        match (report, running.as_mut()) {
            (Report::Testing(now), Some((_, percent))) => *percent = now,
            (Report::Tested(solution, mark), _) => {
                running.take_if(|(own, _)| *own == solution);
                results.add(solution, mark);
                self.continue_testing(out, Some(worker));
            }
            (Report::Failed(why), Some((solution, _))) => {
                let token = self.class.tokens().iter().zip(solutions).find(|(_, one)| *one == solution);
                let name = token.map_or("", |(token, _)| &token.name);
                (*problem, *running) = (Some(texts::testing_stopped(name, why.trim_end_matches('.'))), None);
                // The next attempt gets a new engine.
                out.push(Effect::Stop(JobQueue::Solutions(worker)));
            }
            _ => {}
        }
    }

    /// Gives each idle worker a solution, and publishes the marks. `finished` is the worker that has just become idle.
    fn continue_testing(&mut self, out: &mut Outbox, finished: Option<u8>) {
        let Testing { cores, solutions, results, running, problem } = &mut self.testing;
        let untested: Vec<&Solution> =
            results.untested(solutions).into_iter().map(|at| &solutions[at]).collect();
        let is_running = |solution: &Solution| running.iter().flatten().any(|(own, _)| own == solution);
        let waiting = untested.iter().copied().filter(|solution| problem.is_none() && !is_running(solution));
        let mut waiting = waiting.collect::<Vec<_>>().into_iter();
        for (worker, running) in (0..(*cores).clamp(1, WORKERS)).zip(running) {
            let queue = JobQueue::Solutions(worker);
            if running.take_if(|(solution, _)| !untested.contains(&&*solution)).is_some() {
                out.push(Effect::Stop(queue));
            }
            if running.is_some() {
                continue;
            }
            *running = waiting.next().map(|solution| (solution.clone(), 0));
            match running {
                Some((solution, _)) => out.push(Effect::Work(queue, Task::TestSolution(solution.clone()))),
                // An idle worker would keep its engine in memory.
                None if finished == Some(worker) => out.push(Effect::Stop(queue)),
                None => {}
            }
        }
        if !solutions.is_empty() {
            let batch = &mut self.batches[Batch::Answers as usize];
            batch.marks = results.marks(&self.assignment, self.class.tokens(), solutions);
            batch.of = solutions.len();
        }
    }
}
