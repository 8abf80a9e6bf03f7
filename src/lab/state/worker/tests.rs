//! Tests that the pool gives every requester the same results as an uninterrupted trial.

use netsplit_experiments::sweep::Results;

use super::*;
use crate::Lab;
use crate::compare::trade::tests::first_screen;
use crate::design::setup::headline::Phrase;
use crate::shell::tests::driver::Driver;
use crate::state::page::effect::Effect;
use crate::state::page::job_queue::JobQueue;
use crate::state::run::side::Side;
use crate::state::workspace::trials::Trials;

/// The page's workers for trials.
#[derive(Default)]
pub(crate) struct Pool {
    workers: [Worker; 8],
    /// Of each task that had jobs.
    requesters: Vec<Requester>,
}

impl Pool {
    /// Runs a frame, and lets each worker do one slice. Returns whether any was busy.
    fn slice(&mut self, lab: &mut Lab) -> bool {
        for effect in lab.tick(0.0, &mut || true) {
            match effect {
                Effect::Work(JobQueue::Trials(worker), task) => {
                    if let Task::Try { requester, jobs } = &task {
                        self.requesters.extend(jobs.first().map(|_| *requester));
                    }
                    self.workers[usize::from(worker)]
                        .begin(task_of(&task_bytes(&task)).expect("it is a task"));
                }
                Effect::Stop(JobQueue::Trials(worker)) => self.workers[usize::from(worker)].cancel(),
                _ => {}
            }
        }
        let is_busy = self.workers.iter().any(Worker::is_busy);
        for (number, worker) in (0..).zip(&mut self.workers) {
            for report in worker.work() {
                let report = report_of(&report_bytes(&report)).expect("it is a report");
                lab.apply(|lab| lab.on_report(JobQueue::Trials(number), report));
            }
        }
        is_busy
    }

    pub(crate) fn finish(&mut self, lab: &mut Lab) {
        while self.slice(lab) || lab.is_animating() {}
    }
}

fn start_sweep(lab: &mut Lab, seeds: &str) {
    for (field, text) in [("knob", "loss"), ("values", "0, 0.2, 0"), ("seeds", seeds), ("seconds", "0.5")] {
        lab.compare.sweep.fill(&lab.workspace.runs[Side::A], &format!("sweep-{field}"), text.to_owned());
    }
    lab.compare.sweep.start(&mut lab.workspace, Side::A);
}

fn paused_with_two_cores() -> Lab {
    let mut lab = first_screen(1_000);
    lab.pause();
    lab.workspace.trials = Trials::new(2);
    lab
}

#[test]
fn a_sweep_gives_way_to_a_table_and_still_gets_every_result() {
    let (mut lab, mut pool) = (paused_with_two_cores(), Pool::default());
    start_sweep(&mut lab, "90");
    (0..20).for_each(|_| assert!(pool.slice(&mut lab)));
    lab.choose_in_sentence(Phrase::Replication, "raft");
    while lab.table().is_none() {
        assert!(pool.slice(&mut lab));
    }
    let runs = lab.compare.sweep.runs().expect("it has started");
    assert!(runs.results.done() < 20, "the table didn’t wait for a batch: {}", runs.results.done());
    pool.finish(&mut lab);
    let runs = lab.compare.sweep.runs().expect("it has started");
    let mut expected = Results::new(&runs.sweep);
    (0..runs.sweep.jobs()).for_each(|job| expected.add(job, runs.sweep.play(job).expect("it is valid")));
    assert!(!runs.is_running() && runs.results == expected);

    lab.undo();
    lab.choose_in_sentence(Phrase::Replication, "raft");
    pool.requesters.clear();
    pool.finish(&mut lab);
    assert!(lab.table().is_some() && pool.requesters.is_empty(), "the sweep hasn’t evicted the table");
}

#[test]
fn a_repeated_sweep_needs_no_worker() {
    let (mut lab, mut pool) = (paused_with_two_cores(), Pool::default());
    start_sweep(&mut lab, "2");
    pool.finish(&mut lab);
    assert_eq!(pool.requesters, [Requester::Sweep; 2]);
    start_sweep(&mut lab, "2");
    assert!(lab.compare.sweep.runs().is_some_and(|runs| !runs.is_running() && runs.results.done() == 6));
}

#[test]
fn a_table_of_all_modes_whose_worker_does_not_load_waits_for_a_retry() {
    let mut lab = paused_with_two_cores();
    lab.open_address("#/open/all-modes", None);
    let tasks = lab.tick(0.0, &mut || true).into_iter().filter_map(|effect| match effect {
        Effect::Work(queue, task) => Some((queue, task)),
        _ => None,
    });
    let (queue, task) = tasks.collect::<Vec<_>>().remove(0);
    lab.apply(|lab| lab.on_worker_lost(queue, vec![task]));
    let mut pool = Pool::default();
    pool.finish(&mut lab);
    assert!(pool.requesters.is_empty() && lab.compare.all_modes.problem().is_some());
    assert_eq!(lab.workspace.out.notices().len(), 1);
    lab.apply(|lab| lab.retry_jobs(Side::A));
    assert!(pool.slice(&mut lab) && lab.compare.all_modes.problem().is_none());
}
