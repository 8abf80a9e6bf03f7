//! Makes a catch small: no step can be left out, each is as plain as it can be, and the times are round.

use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::time::{Span, Time};

use super::planned_faults::{Blow, one_of};
use super::{Catch, Hunt};

/// Runs that try for one step less than the best so far.
const TRIES: u32 = 300;
/// From the roundest on.
const GRAINS_US: [u64; 10] = [1_000_000, 500_000, 100_000, 50_000, 10_000, 5_000, 1_000, 100, 10, 1];

impl Hunt {
    pub(super) fn shrink(&self, mut catch: Catch) -> Catch {
        self.leave_out(&mut catch);
        while let Some(smaller) = self.with_fewer(&catch) {
            catch = smaller;
            self.leave_out(&mut catch);
        }
        self.change(&mut catch, |catch| catch.start = self.start.clone());
        loop {
            let before = catch.steps.len();
            for place in 0..before {
                self.simplify(&mut catch, place);
                self.close_gap(&mut catch, place);
                self.round(&mut catch, place);
            }
            self.leave_out(&mut catch);
            if catch.steps.len() == before {
                break;
            }
        }
        if let Some(at) = self.replay(&catch).and_then(|(_, witness)| witness.at) {
            self.change(&mut catch, |catch| catch.until = Time(at.0.next_multiple_of(1_000_000)));
        }
        catch
    }

    /// Keeps the change if the promise still breaks.
    fn change(&self, catch: &mut Catch, how: impl FnOnce(&mut Catch)) -> bool {
        let mut changed = catch.clone();
        how(&mut changed);
        changed.steps.put_in_order_by_key(|(step, _)| step.at);
        let breaks = self.replay(&changed).is_some();
        if breaks {
            *catch = changed;
        }
        breaks
    }

    /// Halves, then quarters, down to single steps (Zeller and Hildebrandt, Simplifying and Isolating Failure-Inducing Input, 2002).
    fn leave_out(&self, catch: &mut Catch) {
        let mut size = catch.steps.len();
        while size > 0 {
            let before = catch.steps.len();
            for first in (0..before).step_by(size).rev() {
                self.change(catch, |catch| {
                    catch.steps.drain(first..catch.steps.len().min(first + size));
                });
            }
            if catch.steps.len() == before || size > 1 {
                size /= 2;
            }
        }
    }

    /// Without one step, the others seldom hit what they hit before. So they are aimed anew.
    fn with_fewer(&self, catch: &Catch) -> Option<Catch> {
        let most = catch.steps.len().checked_sub(1).filter(|most| *most > 0)?;
        (0..TRIES).find_map(|number| {
            let random = &mut self.random(most as u16, number);
            let mut blows: Vec<Blow> = catch.steps.iter().map(|(_, blow)| *blow).collect();
            for _ in 0..=random.below(most.div_ceil(2) as u64) {
                blows.remove(random.below(blows.len() as u64) as usize);
            }
            for blow in &mut blows {
                *blow = match random.below(6) {
                    0..3 => *blow,
                    3 | 4 => self.blow(blow.means, random),
                    _ => self.blow(Some(one_of(random, &self.means).0), random),
                };
            }
            self.play(&blows, catch.start.seed, &[catch.promise], most).ok()
        })
    }

    fn simplify(&self, catch: &mut Catch, place: usize) {
        let StepAction::Do(action) = &catch.steps[place].0.action else { return };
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
        // Within a contract, another kind of fault may be one too many.
        let is_same_kind = matches!(action, Action::Partition(_));
        let has_all = self.quarry.means.is_empty() && !self.quarry.within_contract;
        if is_same_kind || has_all {
            plainer
                .into_iter()
                .any(|plain| self.change(catch, |catch| catch.steps[place].0.action = StepAction::Do(plain)));
        }
    }

    /// Shortens a long wait before a step by whole seconds, so that there is less to sit through in the replay.
    fn close_gap(&self, catch: &mut Catch, place: usize) {
        let previous = place.checked_sub(1).map_or(Time::ZERO, |before| catch.steps[before].0.at);
        let second = Span::from_s(1).0;
        let spare = (catch.steps[place].0.at.since(previous).0 / second).saturating_sub(1) * second;
        if spare > 0 {
            self.change(catch, |catch| {
                catch.steps[place..].iter_mut().for_each(|(step, _)| step.at.0 -= spare);
            });
        }
    }

    /// The order of the steps stays.
    fn round(&self, catch: &mut Catch, place: usize) {
        let at = catch.steps[place].0.at;
        let first = place.checked_sub(1).map_or(Time::ZERO, |before| catch.steps[before].0.at);
        let last = catch.steps.get(place + 1).map_or(catch.until, |(step, _)| step.at);
        let near = |grain: u64| [at.0 / grain * grain, at.0.next_multiple_of(grain)].map(Time);
        let mut rounder = GRAINS_US.into_iter().flat_map(|us| near(Span::from_us(us).0));
        // At the very start, or at the instant of the step before, a step would be hard to see.
        rounder.any(|to| {
            to == at || (first < to && to < last && self.change(catch, |catch| catch.steps[place].0.at = to))
        });
    }
}
