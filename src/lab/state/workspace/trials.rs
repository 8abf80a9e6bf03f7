//! The page's one pool of workers for trials, and its one cache of their results.

use std::collections::VecDeque;

use netsplit_experiments::trial::Failure;
use netsplit_scenario::Scenario;
use netsplit_scenario::link::{self, SharedRun};
use netsplit_sim::time::Time;

use crate::state::page::effect::Effect;
use crate::state::page::job_queue::{JobQueue, WORKERS};
use crate::state::page::outbox::Outbox;
use crate::state::worker::Task;
use crate::state::worker::tried::{Job, Requester, Tried};

/// For a table, a further worker takes longer to start than its share of the trials takes to run.
pub(crate) const WORKERS_FOR_A_TABLE: u8 = 4;
/// The most jobs in one task. A worker waits for the page between tasks, but no other worker can help with a long one.
pub(crate) const BATCH: usize = 16;
/// For each requester, so that a sweep doesn't evict a table. It is enough for every mode in several periods.
const REMEMBERED: usize = 100;

const REQUESTERS: [Requester; 5] =
    [Requester::Trade, Requester::Trend, Requester::Year, Requester::AllModes, Requester::Sweep];

/// It leaves out the texts, so that two scenarios with the same run have the same link.
pub(crate) fn link_of(mut scenario: Scenario) -> Result<String, String> {
    scenario.title.clear();
    scenario.note.clear();
    scenario.bookmarks.clear();
    link::encode(&SharedRun { scenario, until: Time::ZERO, hash: None })
        .map_err(|problem| problem.to_string())
}

#[derive(Default)]
pub(crate) struct Trials {
    cores: u8,
    /// The oldest first.
    known: VecDeque<(Requester, Job, Result<Tried, Failure>)>,
    /// By requester.
    requests: [Request; REQUESTERS.len()],
    /// By worker.
    batches: [Batch; WORKERS as usize],
}

#[derive(Default)]
struct Request {
    /// Those without a result.
    jobs: Vec<Job>,
    workers: u8,
}

/// The unfinished part of a worker's latest task.
#[derive(Default)]
struct Batch {
    requester: Requester,
    jobs: Vec<Job>,
}

impl Trials {
    pub(crate) fn new(cores: u8) -> Self {
        Self { cores, ..Self::default() }
    }

    pub(crate) fn find(&self, job: &Job) -> Option<&Result<Tried, Failure>> {
        self.known.iter().find(|(_, known, _)| known == job).map(|(.., result)| result)
    }

    /// Keeps up to `workers` workers on those of the jobs that have no result yet. It replaces the requester's earlier jobs.
    pub(crate) fn request<'a>(
        &mut self,
        requester: Requester,
        jobs: impl IntoIterator<Item = &'a Job>,
        workers: u8,
        out: &mut Outbox,
    ) {
        let mut missing: Vec<Job> = Vec::new();
        for job in jobs {
            if self.find(job).is_none() && !missing.contains(job) {
                missing.push(job.clone());
            }
        }
        let mut outdated = Vec::new();
        for (worker, batch) in self.batches.iter_mut().enumerate() {
            if batch.requester == requester && !batch.jobs.iter().all(|job| missing.contains(job)) {
                batch.jobs.clear();
                outdated.push(worker);
            }
        }
        let workers = workers.min(self.cores).clamp(1, WORKERS);
        self.requests[requester as usize] = Request { jobs: missing, workers };
        self.assign(out);
        // An empty task stops the one before.
        for worker in outdated {
            if self.batches[worker].jobs.is_empty() {
                self.send(worker, requester, Vec::new(), out);
            }
        }
    }

    /// Drops the requester's jobs and terminates the workers that it used last, which also frees their memory.
    pub(crate) fn stop(&mut self, requester: Requester, out: &mut Outbox) {
        self.requests[requester as usize].jobs.clear();
        for (worker, batch) in (0..).zip(&mut self.batches).filter(|(_, batch)| batch.requester == requester)
        {
            *batch = Batch::default();
            out.push(Effect::Stop(JobQueue::Trials(worker)));
        }
        self.assign(out);
    }

    /// Gives the jobs that no worker has to the workers that are idle or have less urgent jobs.
    fn assign(&mut self, out: &mut Outbox) {
        for requester in REQUESTERS {
            let Request { jobs, workers } = &self.requests[requester as usize];
            let workers = usize::from(*workers);
            let (mut free, busy): (Vec<usize>, Vec<usize>) =
                (0..workers).partition(|worker| self.batches[*worker].jobs.is_empty());
            free.extend(busy.into_iter().filter(|worker| self.batches[*worker].requester > requester));
            if free.is_empty() {
                continue;
            }
            let is_waiting = |job: &&Job| !self.batches.iter().any(|batch| batch.jobs.contains(job));
            let waiting: Vec<Job> = jobs.iter().filter(is_waiting).cloned().collect();
            // The busy workers get their share when they have finished.
            let share = waiting.len().div_ceil(workers).min(BATCH);
            for (place, &worker) in free.iter().enumerate().take(waiting.len()) {
                let own = waiting.iter().skip(place).step_by(free.len()).take(share);
                self.send(worker, requester, own.cloned().collect(), out);
            }
        }
    }

    fn send(&mut self, worker: usize, requester: Requester, jobs: Vec<Job>, out: &mut Outbox) {
        out.push(Effect::Work(JobQueue::Trials(worker as u8), Task::Try { requester, jobs: jobs.clone() }));
        self.batches[worker] = Batch { requester, jobs };
    }

    /// The result may be of a job that the worker has been told to drop.
    pub(crate) fn on_result(
        &mut self,
        worker: u8,
        job: Job,
        result: Result<Tried, Failure>,
        out: &mut Outbox,
    ) {
        let requester = self.batches[usize::from(worker)].requester;
        self.batches.iter_mut().for_each(|batch| batch.jobs.retain(|other| *other != job));
        self.requests.iter_mut().for_each(|request| request.jobs.retain(|other| *other != job));
        let mut own = self.known.iter().enumerate().rev().filter(|(_, (other, ..))| *other == requester);
        if let Some((oldest, _)) = own.nth(REMEMBERED - 1) {
            self.known.remove(oldest);
        }
        self.known.push_back((requester, job, result));
        self.assign(out);
    }

    /// Returns the requester whose jobs the worker had, if any. All of its jobs are dropped, so that nothing retries in a loop.
    pub(crate) fn on_failure(&mut self, worker: u8, out: &mut Outbox) -> Option<Requester> {
        let Batch { requester, jobs } = std::mem::take(&mut self.batches[usize::from(worker)]);
        jobs.first()?;
        self.request(requester, [], 1, out);
        Some(requester)
    }

    /// For tests whose helpers drop the page's effects.
    #[cfg(test)]
    pub(crate) fn forget_running(&mut self) {
        (self.batches, self.requests) = Default::default();
    }
}
