//! Shares trials among workers, and remembers their outcomes. A run depends only on its scenario, so an outcome never expires.

use std::collections::VecDeque;

use netsplit_scenario::Scenario;
use netsplit_scenario::link::{self, SharedRun};
use netsplit_sim::time::Time;

use crate::state::page::effect::Effect;
use crate::state::page::job_queue::JobQueue;
use crate::state::page::outbox::Outbox;
use crate::state::worker::trial::{Outcome, Period};
use crate::state::worker::{Report, Task};

/// A further worker takes longer to start than its share of the trials takes to run.
const MOST_WORKERS: u8 = 4;
/// Enough for every mode in several periods.
const REMEMBERED: usize = 100;

/// A design's link, and the period.
type Key = (String, Period);

/// It leaves out the texts, so that two scenarios with the same run have the same link.
pub(super) fn link_of(mut scenario: Scenario) -> Option<String> {
    scenario.title.clear();
    scenario.note.clear();
    scenario.bookmarks.clear();
    link::encode(&SharedRun { scenario, until: Time::ZERO, hash: None }).ok()
}

#[derive(Default)]
pub(super) struct Trials {
    /// The oldest first.
    known: VecDeque<(Key, Option<Outcome>)>,
    /// By worker.
    running: Vec<Vec<Key>>,
    /// Whether a worker has failed since the run last changed. No trial starts meanwhile.
    pub(super) has_failed: bool,
}

impl Trials {
    pub(super) fn new(cores: u8) -> Self {
        Self { running: vec![Vec::new(); cores.clamp(1, MOST_WORKERS).into()], ..Self::default() }
    }

    fn find(&self, link: &str, period: Period) -> Option<&Option<Outcome>> {
        let known = self.known.iter().find(|(key, _)| key.1 == period && key.0 == link);
        known.map(|(_, outcome)| outcome)
    }

    /// Returns the outcomes once all are known. Until then it keeps the workers on the missing ones, and on nothing else.
    pub(super) fn outcomes(
        &mut self,
        links: &[&str],
        period: Period,
        out: &mut Outbox,
    ) -> Option<Vec<Option<Outcome>>> {
        let mut missing: Vec<Key> = Vec::new();
        for link in links.iter().filter(|link| self.find(link, period).is_none()) {
            if missing.iter().all(|(other, _)| other != link) {
                missing.push(((*link).to_owned(), period));
            }
        }
        if missing.is_empty() {
            return links.iter().map(|link| self.find(link, period).cloned()).collect();
        }
        if !self.has_failed && !missing.iter().all(|key| self.running.iter().any(|keys| keys.contains(key))) {
            self.share(missing, period, out);
        }
        None
    }

    fn share(&mut self, mut missing: Vec<Key>, period: Period, out: &mut Outbox) {
        let is_useful = |keys: &Vec<Key>| !keys.is_empty() && keys.iter().all(|key| missing.contains(key));
        let workers = 0..self.running.len();
        let mut free: Vec<usize> =
            workers.clone().filter(|worker| !is_useful(&self.running[*worker])).collect();
        if free.is_empty() {
            free = workers.clone().collect();
        }
        for worker in workers.filter(|worker| !free.contains(worker)) {
            missing.retain(|key| !self.running[worker].contains(key));
        }
        for (place, &worker) in free.iter().enumerate() {
            let keys: Vec<Key> = missing.iter().skip(place).step_by(free.len()).cloned().collect();
            // An empty task stops the one before.
            if !keys.is_empty() || !self.running[worker].is_empty() {
                let links = keys.iter().map(|(link, _)| link.clone()).collect();
                out.push(Effect::Work(JobQueue::Trials(worker as u8), Task::Try { links, period }));
            }
            self.running[worker] = keys;
        }
    }

    pub(super) fn on_report(&mut self, worker: u8, report: Report) {
        let Some(running) = self.running.get_mut(usize::from(worker)) else { return };
        match report {
            Report::Tried { period, outcomes } => {
                for (link, outcome) in outcomes {
                    let key = (link, period);
                    running.retain(|other| *other != key);
                    self.known.push_back((key, outcome));
                }
                self.known.drain(..self.known.len().saturating_sub(REMEMBERED));
            }
            Report::Failed(_) => self.has_failed |= !std::mem::take(running).is_empty(),
            _ => {}
        }
    }

    /// For tests whose helpers drop the page's effects.
    #[cfg(test)]
    pub(super) fn forget_running(&mut self) {
        self.running.iter_mut().for_each(Vec::clear);
    }
}
