//! The checker for linearizability (Herlihy and Wing 1990): the cluster behaves like a single copy of the
//! data. Each operation takes effect at one instant between its call and its return, and each read sees the
//! last write before that instant.
//!
//! The calls determine a key's type: a register (read, write, compare-and-set), a counter, a set, or a text
//! with appends. A register never has two values at once, so a read that returns siblings is a violation.
//!
//! Each key is searched separately, event by event. This file divides the budget among the keys. It searches
//! them in rounds of growing size, so that one hard key can't hide an easy violation on another. The verdict
//! names the earliest return, over all keys, that no order explains, and `explain::anomalies` describes it.
//!
//! | module | content |
//! |---|---|
//! | `search` | the backtracking search for a legal order of one key's operations |
//! | `specification` | the sequential specification: how each operation changes a key's state |
//! | `encoding` | converts a history's calls and values to the search's actions and states |
//! | `memo` | the set of dead ends that the search has visited |
//! | `zones` | a fast test for registers in which each value is written once |
//! | `quick_checks`, `subset_sum` | fast tests for counters and sets |

pub(crate) mod encoding;
pub(crate) mod memo;
pub(crate) mod quick_checks;
pub(crate) mod search;
pub(crate) mod specification;
pub(crate) mod subset_sum;
pub(crate) mod zones;

use std::collections::BTreeMap;

use netsplit_sim::ids::{Key, OpId};

use crate::explain::anomalies;
use crate::explain::witness_text::WitnessText;
use crate::history::events::{self, Event};
use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::linearizability::encoding::{Encoding, feed_return};
use crate::linearizability::search::{Progress, Search};
use crate::linearizability::zones::Zones;
use crate::{Checker, Input, Verdict, Witness, texts};

pub const CHECKER: Checker = Checker {
    name: "linearizable",
    title: texts::LINEARIZABLE,
    explanation: texts::LINEARIZABLE_MEANS,
    check,
};

/// A linearization point: the moment at which an operation takes effect in a legal order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Point {
    pub operation: OpId,
    /// The event after which the operation takes effect. Points with the same event are ordered as in the
    /// list.
    pub event: u64,
}

/// One legal order of a linearizable history: the operations that took effect, key by key, each with a
/// point between its call and its return. `None` if there is no such order or the budget runs out first.
pub fn points(observations: &Observations, budget: u64) -> Option<Vec<Point>> {
    let mut whole = Linearizability::of(observations);
    whole.advance(observations, budget);
    whole.holds().then(|| whole.points(observations))
}

fn check(input: &Input<'_>, budget: u64) -> Verdict {
    let mut whole = Linearizability::of(input.observations);
    whole.keys.iter_mut().for_each(|key| key.needs_no_points = true);
    whole.advance(input.observations, budget);
    whole.verdict(input.observations)
}

/// The steps that a key may spend in the first round.
const FIRST_ROUND: u64 = 1_000;
/// The budget of a key, plus a budget for each operation, when [`Zones`] has decided the result and the
/// search runs only to find the linearization points.
const STEPS_FOR_POINTS: u64 = 10_000;
const POINT_STEPS_PER_OPERATION: u64 = 20;
/// How many steps the search may spend on one response before [`quick_checks`] examines it, plus a number for
/// each operation so far. Together they are about the cost of those checks.
const STEPS_BEFORE_QUICK_CHECKS: u64 = 1_000;
const QUICK_CHECK_STEPS_PER_OPERATION: u64 = 20;

/// The search over all keys of a history that may still grow.
#[derive(Clone, Debug, Default)]
pub(crate) struct Linearizability {
    indices: BTreeMap<Key, usize>,
    keys: Vec<KeySearch>,
    /// The number of each operation in the search over its key.
    numbers: Vec<u32>,
    /// The keys whose search isn't finished.
    busy: Vec<usize>,
    /// The earliest return that no order explains.
    broken: Option<Event>,
    /// The witness for `broken`. It is cached, because finding it may be slow.
    witness: Option<Witness>,
    spent: u64,
}

/// A key's data type, inferred from the calls so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Kind {
    /// A register, in which each value identifies its write.
    #[default]
    Register,
    /// A counter, or a text with appends.
    Growing,
    Set,
}

#[derive(Clone, Debug, Default)]
struct KeySearch {
    search: Search,
    /// The operations by their number in the search.
    operations: Vec<OpId>,
    /// The key's events, in order. The first `fed` of them have been passed to the search.
    events: Vec<Event>,
    fed: usize,
    encoding: Encoding,
    kind: Kind,
    /// How many steps the search had spent when it received the last event.
    fed_at: u64,
    /// Whether the last event can't be explained, whatever came before.
    impossible: bool,
    /// A quick proof that there is no order, for a register.
    zones: Zones,
    /// Whether only the verdict is wanted.
    needs_no_points: bool,
    busy: bool,
    broken: bool,
}

impl Linearizability {
    /// Queues all events of a history. [`Self::advance`] does the searching.
    fn of(observations: &Observations) -> Self {
        let mut whole = Self::default();
        for operation in observations.operations.iter().filter(|operation| operation.call.builds()) {
            let index = whole.index(operation.key);
            let key = &mut whole.keys[index];
            key.encoding = key.encoding.with(operation.call);
            // The type applies even before the first call that reveals it. A counter, for example, starts at
            // 0.
            key.note(operation.call);
        }
        for event in events::all(observations) {
            whole.event(observations, event);
        }
        whole
    }

    fn index(&mut self, key: Key) -> usize {
        *self.indices.entry(key).or_insert_with(|| {
            self.keys.push(KeySearch::default());
            self.keys.len() - 1
        })
    }

    /// Queues the next event. [`Self::advance`] does the searching.
    pub(crate) fn event(&mut self, observations: &Observations, event: Event) {
        if self.broken.is_some_and(|broken| broken < event) {
            return;
        }
        let operation = &observations.operations[event.operation.index()];
        let index = self.index(operation.key);
        let key = &mut self.keys[index];
        if !event.returns {
            if self.numbers.len() <= event.operation.index() {
                self.numbers.resize(event.operation.index() + 1, 0);
            }
            self.numbers[event.operation.index()] = key.operations.len() as u32;
            key.operations.push(event.operation);
        }
        if key.broken {
            return;
        }
        if key.fed == key.events.len() {
            key.events.clear();
            key.fed = 0;
        }
        key.events.push(event);
        if !key.busy {
            key.busy = true;
            self.busy.push(index);
        }
    }

    /// Continues the search for about `budget` more steps.
    pub(crate) fn advance(&mut self, observations: &Observations, budget: u64) {
        let end = self.spent.saturating_add(budget);
        let mut round = FIRST_ROUND;
        while !self.busy.is_empty() && self.spent < end {
            let busy = std::mem::take(&mut self.busy);
            for index in busy {
                let share = round.min(end.saturating_sub(self.spent));
                let last = self.broken;
                let key = &mut self.keys[index];
                let spent = key.search.spent();
                let failed = key.advance(observations, &self.numbers, share, last);
                self.spent += key.search.spent() - spent;
                if key.busy {
                    self.busy.push(index);
                }
                if let Some(event) = failed {
                    (self.broken, self.witness) = (Some(event), None);
                }
            }
            round = round.saturating_mul(2);
        }
        if let (Some(event), None) = (self.broken, &self.witness) {
            self.witness = Some(anomalies::witness(observations, event));
        }
    }

    pub(crate) fn spent(&self) -> u64 {
        self.spent
    }

    fn holds(&self) -> bool {
        self.broken.is_none() && self.busy.is_empty()
    }

    pub(crate) fn verdict(&self, observations: &Observations) -> Verdict {
        if let Some(witness) = &self.witness {
            return Verdict::Broken(witness.clone());
        }
        let Some(&index) = self.busy.first() else { return Verdict::Holds };
        let key = self.indices.iter().find(|(_, known)| **known == index).map(|(key, _)| *key);
        let key = key.map(|key| observations.key_name(key)).unwrap_or_default();
        Verdict::out_of_steps(self.spent, texts::too_many_overlap(key, self.spent))
    }

    /// A point for every operation that is placed, in the order found, key by key.
    pub(crate) fn points(&self, observations: &Observations) -> Vec<Point> {
        let mut points = Vec::new();
        for key in &self.keys {
            let mut event = 0;
            for number in key.search.order() {
                let operation = key.operations[number as usize];
                // The point is as early as the call and the preceding operations allow. That is never after
                // the return, because every preceding operation was called before it.
                event = observations.operations[operation.index()].invoked.max(event);
                points.push(Point { operation, event });
            }
        }
        points
    }
}

impl KeySearch {
    /// Feeds and searches until nothing is left to do before the event `last`, or the steps run out.
    /// Returns the event that no order explains.
    fn advance(
        &mut self,
        observations: &Observations,
        numbers: &[u32],
        steps: u64,
        last: Option<Event>,
    ) -> Option<Event> {
        let limit = self.search.spent().saturating_add(steps);
        loop {
            if self.fed > 0 && last.is_some_and(|last| self.events[self.fed - 1] >= last) {
                self.busy = false;
                return None;
            }
            let contradiction = self.impossible || self.zones.is_contradiction();
            let progress =
                if contradiction { Progress::Impossible } else { self.search(observations, limit) };
            match progress {
                Progress::OutOfSteps => return None,
                Progress::Impossible => {
                    self.busy = false;
                    self.broken = true;
                    return Some(self.events[self.fed - 1]);
                }
                Progress::Fits => {}
            }
            let Some(&event) =
                self.events.get(self.fed).filter(|event| last.is_none_or(|last| **event < last))
            else {
                self.busy = false;
                return None;
            };
            self.fed += 1;
            self.fed_at = self.search.spent();
            self.feed(observations, numbers, event);
        }
    }

    fn note(&mut self, call: Call) {
        match call {
            Call::Insert(_) | Call::Remove(_) => self.kind = Kind::Set,
            Call::Append(_) | Call::Add(_) if self.kind == Kind::Register => self.kind = Kind::Growing,
            _ => {}
        }
    }

    fn feed(&mut self, observations: &Observations, numbers: &[u32], event: Event) {
        let mut operation = observations.operations[event.operation.index()];
        if !event.returns {
            self.note(operation.call);
            self.encoding = self.encoding.with(operation.call);
            self.search.called(self.encoding.action(observations, operation.call));
        } else {
            if self.kind != Kind::Set
                && let Outcome::Values(id) = operation.outcome
            {
                match observations.values_of(id) {
                    // Only a set holds several values at once.
                    [_, _, ..] => self.impossible = true,
                    one => operation.outcome = Outcome::Read(one.first().copied()),
                }
            }
            let number = numbers[event.operation.index()];
            feed_return(&mut self.search, number, operation.outcome, observations, self.encoding);
        }
        if self.kind == Kind::Register && !self.impossible {
            self.zones.event(&operation, event);
        }
    }

    /// Runs the search until it has spent `limit` steps in total, unless a faster test decides the result.
    fn search(&mut self, observations: &Observations, limit: u64) -> Progress {
        if self.kind == Kind::Register {
            let operations = if self.needs_no_points { 0 } else { self.operations.len() as u64 };
            let worthwhile = STEPS_FOR_POINTS + POINT_STEPS_PER_OPERATION * operations;
            if self.zones.is_decisive() && self.search.spent() > worthwhile {
                // The zones have decided the result, so the search would only add the linearization points.
                return Progress::Fits;
            }
            return self.search.run(limit);
        }
        // If a response takes long to explain, a quick check of the sums or of one element may refute it.
        let allowance =
            STEPS_BEFORE_QUICK_CHECKS + QUICK_CHECK_STEPS_PER_OPERATION * self.operations.len() as u64;
        let hard = self.fed_at + allowance;
        let begun_hard = self.search.spent() >= hard;
        let mut progress = self.search.run(limit.min(hard));
        if progress == Progress::OutOfSteps && self.search.spent() >= hard {
            if !begun_hard && self.is_refuted_by_quick_checks(observations) {
                return Progress::Impossible;
            }
            progress = self.search.run(limit);
        }
        progress
    }

    fn is_refuted_by_quick_checks(&self, observations: &Observations) -> bool {
        let Some(&event) = self.fed.checked_sub(1).and_then(|last| self.events.get(last)) else {
            return false;
        };
        let operations: Vec<Observation> = self
            .operations
            .iter()
            .map(|id| events::at(&observations.operations[id.index()], event.number))
            .collect();
        let last = observations.operations[event.operation.index()];
        event.returns
            && quick_checks::refuted(WitnessText::until(observations, event.number), &operations, &last)
                .is_some()
    }
}
