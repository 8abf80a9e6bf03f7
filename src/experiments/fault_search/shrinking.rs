//! Minimises a violation, so that every step is necessary and as simple as possible, and its time is a round
//! number.

use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::time::{Span, Time};

use super::planned_faults::{PlannedFault, one_of};
use super::{FaultSearcher, Violation};

/// The number of attempts to find a violation with fewer steps than the best so far.
const TRIES: u32 = 300;
/// The granularities to which times are rounded, in microseconds, from the coarsest to the finest.
const GRANULARITIES_US: [u64; 10] = [1_000_000, 500_000, 100_000, 50_000, 10_000, 5_000, 1_000, 100, 10, 1];

impl FaultSearcher {
    pub(super) fn shrink(&self, mut violation: Violation) -> Violation {
        self.remove_steps(&mut violation);
        while let Some(smaller) = self.with_fewer_steps(&violation) {
            violation = smaller;
            self.remove_steps(&mut violation);
        }
        self.change(&mut violation, |violation| violation.start = self.start.clone());
        loop {
            let before = violation.steps.len();
            for place in 0..before {
                self.simplify(&mut violation, place);
                self.close_gap(&mut violation, place);
                self.round(&mut violation, place);
            }
            self.remove_steps(&mut violation);
            if violation.steps.len() == before {
                break;
            }
        }
        if let Some(at) = self.replay(&violation).and_then(|(_, witness)| witness.at) {
            self.change(&mut violation, |violation| violation.until = Time(at.0.next_multiple_of(1_000_000)));
        }
        violation
    }

    /// Applies a change if the guarantee is still violated afterwards, and returns whether it did.
    fn change(&self, violation: &mut Violation, how: impl FnOnce(&mut Violation)) -> bool {
        let mut changed = violation.clone();
        how(&mut changed);
        changed.steps.put_in_order_by_key(|(step, _)| step.at);
        let breaks = self.replay(&changed).is_some();
        if breaks {
            *violation = changed;
        }
        breaks
    }

    /// Removes unnecessary steps by delta debugging: first in large chunks, then in ever smaller ones, down
    /// to single steps (Zeller and Hildebrandt, Simplifying and Isolating Failure-Inducing Input, 2002).
    fn remove_steps(&self, violation: &mut Violation) {
        let mut size = violation.steps.len();
        while size > 0 {
            let before = violation.steps.len();
            for first in (0..before).step_by(size).rev() {
                self.change(violation, |violation| {
                    violation.steps.drain(first..violation.steps.len().min(first + size));
                });
            }
            if violation.steps.len() == before || size > 1 {
                size /= 2;
            }
        }
    }

    /// Searches for a violation with fewer steps. Removing a step shifts the timing of the rest of the run,
    /// so this injects the remaining faults again from their plans, with random variations.
    fn with_fewer_steps(&self, violation: &Violation) -> Option<Violation> {
        let most = violation.steps.len().checked_sub(1).filter(|most| *most > 0)?;
        (0..TRIES).find_map(|number| {
            let random = &mut self.random(most as u16, number);
            let mut faults: Vec<PlannedFault> = violation.steps.iter().map(|(_, planned)| *planned).collect();
            for _ in 0..=random.below(most.div_ceil(2) as u64) {
                faults.remove(random.below(faults.len() as u64) as usize);
            }
            for planned in &mut faults {
                *planned = match random.below(6) {
                    0..3 => *planned,
                    3 | 4 => self.draw_fault(planned.fault_type, random),
                    _ => self.draw_fault(Some(one_of(random, &self.fault_types).0), random),
                };
            }
            self.play(&faults, violation.start.seed, &[violation.promise], most).ok()
        })
    }

    fn simplify(&self, violation: &mut Violation, place: usize) {
        let StepAction::Do(action) = &violation.steps[place].0.action else { return };
        let plainer = match action {
            // A partition also heals the links within each side, and that may be all that it is needed for.
            Action::Partition(sides) => {
                let nodes = sides.concat().into_iter().filter(|one| one.node().is_some()).take(8);
                [Action::HealAll].into_iter().chain(nodes.map(Action::Isolate)).collect()
            }
            Action::CutOneWay(from, to) => vec![Action::Cut(*from, *to)],
            Action::CrashUnsynced(node) | Action::Wipe(node) => vec![Action::Crash(*node)],
            _ => Vec::new(),
        };
        // If the faults are restricted, a different type of fault may not be allowed.
        let is_same_kind = matches!(action, Action::Partition(_));
        let has_all = self.options.means.is_empty() && !self.options.within_contract;
        if is_same_kind || has_all {
            plainer.into_iter().any(|plain| {
                self.change(violation, |violation| violation.steps[place].0.action = StepAction::Do(plain))
            });
        }
    }

    /// Shortens a long wait before a step by whole seconds, so that there is less to sit through in the replay.
    fn close_gap(&self, violation: &mut Violation, place: usize) {
        let previous = place.checked_sub(1).map_or(Time::ZERO, |before| violation.steps[before].0.at);
        let second = Span::from_s(1).0;
        let spare = (violation.steps[place].0.at.since(previous).0 / second).saturating_sub(1) * second;
        if spare > 0 {
            self.change(violation, |violation| {
                violation.steps[place..].iter_mut().for_each(|(step, _)| step.at.0 -= spare);
            });
        }
    }

    /// Rounds a step's time as coarsely as possible, without changing the order of the steps.
    fn round(&self, violation: &mut Violation, place: usize) {
        let at = violation.steps[place].0.at;
        let first = place.checked_sub(1).map_or(Time::ZERO, |before| violation.steps[before].0.at);
        let last = violation.steps.get(place + 1).map_or(violation.until, |(step, _)| step.at);
        let near = |grain: u64| [at.0 / grain * grain, at.0.next_multiple_of(grain)].map(Time);
        let mut rounder = GRANULARITIES_US.into_iter().flat_map(|us| near(Span::from_us(us).0));
        // At the very start, or at the instant of the step before, a step would be hard to see.
        rounder.any(|to| {
            to == at
                || (first < to
                    && to < last
                    && self.change(violation, |violation| violation.steps[place].0.at = to))
        });
    }
}
