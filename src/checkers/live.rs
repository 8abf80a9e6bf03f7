//! Incremental checking of a run in progress.
//!
//! The checkers process a history event by event, so checking new operations doesn't repeat earlier work. The
//! results always equal those of the whole-history checkers, because both use the same code, and a test
//! compares them. A violation in the clients' operations is permanent. A lost write, however, may reappear,
//! and replicas may still converge.

use netsplit_sim::history::{History, Operation};
use netsplit_sim::ids::OpId;

use crate::history::events::Event;
use crate::history::observation::{Observation, distinct};
use crate::history::writes::Writes;
use crate::linearizability::{self, Linearizability, Point};
use crate::models::by_clock::{self, MonotonicReads, ReadYourWrites};
use crate::models::converges;
use crate::models::no_lost_writes::{self, NoLostWrites};
use crate::models::read_atomic::{self, ReadAtomic};
use crate::{Observations, Replicas, Verdict};

/// The search budget for one call of [`Live::observe`], on top of the budget for each new operation. It takes
/// some tens of milliseconds at most.
const STEPS_PER_CALL: u64 = 500_000;
/// The search budget for a whole run, on top of the budget for each operation. A run that needs more has too
/// many concurrent operations, and its result stays unknown.
const TOTAL_STEPS: u64 = 10_000_000;
/// The search budget for each operation. Most need three or four steps.
const STEPS_PER_OPERATION: u64 = 200;
/// How many of the latest operations are compared to detect that the past has changed.
const COMPARED: usize = 64;

/// Checks a growing history after every few operations.
#[derive(Clone, Debug, Default)]
pub struct Live {
    observations: Observations,
    /// The operations that have not returned, in the order of their calls.
    open: Vec<OpId>,
    last_return: Option<OpId>,
    events: Vec<Event>,
    writes: Writes,
    linearizability: Linearizability,
    read_your_writes: ReadYourWrites,
    monotonic_reads: MonotonicReads,
    no_lost_writes: NoLostWrites,
    read_atomic: ReadAtomic,
}

impl Live {
    pub fn new() -> Self {
        Self::default()
    }

    /// Creates a checker with names for the sessions and keys, in the order of their numbers. Unnamed
    /// sessions are called `c1`, `c2`, …, and unnamed keys `k1`, `k2`, …
    pub fn with_names(sessions: Vec<String>, keys: Vec<String>) -> Self {
        let observations = Observations { sessions, keys, ..Observations::default() };
        Self { observations, ..Self::default() }
    }

    /// Checks the new part of the history. If the history has become shorter, has lost returns, or has
    /// different latest operations, it was rewound and is checked again from the start. Other changes to the
    /// past aren't detected, so call [`Live::reset`] after an undo or a fork.
    pub fn observe(&mut self, history: &History) {
        if !self.is_continued_by(history) {
            self.reset();
        }
        let known = self.observations.operations.len();
        let new = &history.several[self.observations.several.len()..];
        self.observations.several.extend(new.iter().map(|values| distinct(values)));
        self.feed_events(&history.operations);
        let for_operations = |count: usize| STEPS_PER_OPERATION * count as u64;
        let now = STEPS_PER_CALL + for_operations(history.operations.len() - known);
        let in_all = TOTAL_STEPS + for_operations(history.operations.len());
        let steps = now.min(in_all.saturating_sub(self.linearizability.spent()));
        self.linearizability.advance(&self.observations, steps);
    }

    /// Forgets everything except the names, so the next call of [`Live::observe`] starts from the beginning.
    pub fn reset(&mut self) {
        let names = std::mem::take(&mut self.observations);
        *self = Self::with_names(names.sessions, names.keys);
    }

    pub fn observations(&self) -> &Observations {
        &self.observations
    }

    /// The name and verdict of each checker in [`crate::LIVE`], in that order. Without `replicas`, the
    /// checkers that are about replicas report an unknown result.
    pub fn verdicts(&self, replicas: Option<&Replicas>) -> Vec<(&'static str, Verdict)> {
        let seen = &self.observations;
        let atomic = self.read_atomic.verdict(seen).map(|verdict| (read_atomic::CHECKER.name, verdict));
        let mut verdicts = vec![
            (linearizability::CHECKER.name, self.linearizability.verdict(seen)),
            (by_clock::READ_YOUR_WRITES.name, self.read_your_writes.verdict(seen)),
            (by_clock::MONOTONIC_READS.name, self.monotonic_reads.verdict(seen)),
            (no_lost_writes::OF_RUNS.name, self.no_lost_writes.verdict(seen, &self.writes, replicas)),
            (converges::CHECKER.name, converges::verdict(seen, replicas)),
        ];
        verdicts.extend(atomic);
        verdicts
    }

    /// The linearization points of one legal order of the operations so far, key by key. The list is empty
    /// unless the history is known to be linearizable. Later operations may change the points.
    pub fn points(&self) -> Vec<Point> {
        match self.linearizability.verdict(&self.observations) {
            Verdict::Holds => self.linearizability.points(&self.observations),
            _ => Vec::new(),
        }
    }

    /// Whether `history` extends the known one, going by its length and its latest operations and returns.
    fn is_continued_by(&self, history: &History) -> bool {
        let operations = &history.operations;
        let (known, several) = (&self.observations.operations, &self.observations.several);
        if operations.len() < known.len() || history.several.len() < several.len() {
            return false;
        }
        if several
            .iter()
            .zip(&history.several)
            .rev()
            .take(COMPARED)
            .any(|(known, now)| *known != distinct(now))
        {
            return false;
        }
        let same = |id: OpId| {
            let (known, now) = (&known[id.index()], Observation::from_operation(&operations[id.index()]));
            *known == now
                || known.returned.is_none() && known.call == now.call && known.invoked == now.invoked
        };
        let last = known.len().saturating_sub(COMPARED)..known.len();
        self.last_return.is_none_or(same) && last.map(|index| OpId(index as u32)).all(same)
    }

    fn feed_events(&mut self, operations: &[Operation]) {
        let known = &mut self.observations.operations;
        let events = &mut self.events;
        events.clear();
        self.open.retain(|&id| {
            let now = &operations[id.index()];
            if now.returned.is_some() {
                known[id.index()] = Observation::from_operation(now);
                events.extend(Event::return_of(&known[id.index()]));
            }
            now.returned.is_none()
        });
        for operation in &operations[known.len()..] {
            let seen = Observation::from_operation(operation);
            known.push(seen);
            events.push(Event::call(&seen));
            match Event::return_of(&seen) {
                Some(event) => events.push(event),
                None => self.open.push(seen.id),
            }
        }
        self.observations.clock = true;
        events.sort_unstable();
        if let Some(last) = events.iter().rev().find(|event| event.returns) {
            self.last_return = Some(last.operation);
        }
        for &event in &self.events {
            let seen = &self.observations;
            self.writes.event(seen, event);
            self.linearizability.event(seen, event);
            self.read_your_writes.event(seen, &self.writes, event);
            self.monotonic_reads.event(seen, &self.writes, event);
            self.no_lost_writes.event(seen, &self.writes, event);
            self.read_atomic.event(seen, &self.writes, event);
        }
    }
}
