//! Checkpoints of a run, so that going back doesn't replay from the start. When there are too many, every second one is
//! dropped, and new ones are taken half as often.
//!
//! Replaying from a checkpoint also restores the events that a long run has thinned out of its trace.

use netsplit_sim::cluster::{Cluster, Extent};
use netsplit_sim::time::Time;

use crate::metrics::load::Load;
use crate::model::limits;
use crate::session::runner::{Runner, RunnerState};

/// Events between two checkpoints at first. A run that outgrows the limit has them half as often, so a replay is at
/// most about a thirtieth of the run.
const INTERVAL: u64 = 500;

/// Oldest first. The first is the start of the run and always stays.
pub(crate) struct Checkpoints {
    list: Vec<Saved>,
    interval: u64,
    /// The summary of the thinned part of the record.
    pub(crate) thinned: Option<Load>,
}

struct Saved {
    moment: RunnerState,
    events: u64,
    /// The summary up to here, if the record is thinned this far.
    thinned: Option<Load>,
}

impl Checkpoints {
    pub(crate) fn new(runner: &Runner) -> Self {
        let mut checkpoints = Self { list: Vec::new(), interval: INTERVAL, thinned: None };
        checkpoints.save(runner);
        checkpoints
    }

    /// How many events may pass before the next checkpoint is due.
    pub(crate) fn due_in(&self, runner: &Runner) -> u64 {
        let last = self.list.last().map_or(0, |kept| kept.events);
        (last + self.interval).saturating_sub(runner.cluster.totals().events)
    }

    pub(crate) fn save(&mut self, runner: &Runner) {
        self.list.push(Saved {
            moment: runner.state(),
            events: runner.cluster.totals().events,
            thinned: None,
        });
        let most = if self.thinned.is_some() { limits::CHECKPOINTS_WHEN_LONG } else { limits::CHECKPOINTS };
        while self.list.len() > 2 && (self.list.len() > most || self.bytes() > limits::CHECKPOINT_BYTES) {
            self.interval = self.interval.saturating_mul(2);
            let mut index = 0;
            // The first stays, and so does every second one after it.
            self.list.retain(|_| {
                index += 1;
                index % 2 == 1
            });
        }
    }

    /// Sums up the old part of the record, and thins it.
    pub(crate) fn thin(&mut self, runner: &mut Runner, old: Extent) -> &Load {
        let load = self.thinned.get_or_insert_with(|| Load::of(&runner.scenario));
        let passed =
            self.list.iter_mut().filter(|kept| kept.thinned.is_none() && kept.moment.checkpoint.at < old.at);
        for kept in passed {
            load.summarise(&runner.cluster, kept.moment.checkpoint.extent());
            kept.thinned = Some(load.clone());
        }
        load.summarise(&runner.cluster, old);
        runner.cluster.thin(old);
        load
    }

    fn bytes(&self) -> usize {
        self.list.iter().map(|kept| kept.moment.checkpoint.bytes).sum()
    }

    /// Goes back to the last checkpoint at `at` or before with at most `cursor` actions applied, and
    /// forgets those after it.
    pub(crate) fn rewind(&mut self, runner: &mut Runner, at: Time, cursor: usize) {
        let fits = |kept: &Saved| kept.moment.checkpoint.at <= at && kept.moment.applied <= cursor;
        // The start always fits.
        let mut keep = self.list.iter().rposition(fits).unwrap_or(0);
        // From one more back, the replay also brings the messages that led up to that moment.
        if self.list[keep.saturating_sub(1)].thinned.is_some() {
            keep = keep.saturating_sub(1);
            if keep == 0 {
                runner.restart();
                *self = Self::new(runner);
                return;
            }
            self.thinned.clone_from(&self.list[keep].thinned);
        }
        self.list.truncate(keep + 1);
        runner.restore(&self.list[keep].moment);
    }

    /// Puts a copy of the run back to a checkpoint before this instant and this event, or to the start. Returns how
    /// many actions are applied there.
    pub(crate) fn before(&self, copy: &mut Cluster, at: Time, event: usize) -> usize {
        let moments = self.list.iter().map(|kept| &kept.moment);
        let earlier = moments.clone().rev().filter(|moment| moment.checkpoint.at < at);
        for moment in earlier.chain(moments.take(1)) {
            copy.restore(&moment.checkpoint);
            if copy.trace().len() <= event {
                return moment.applied;
            }
        }
        0
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Scenario;
    use crate::model::StepAction;
    use netsplit_sim::action::Action;

    fn play() -> Runner {
        Runner::new(Scenario::default(), netsplit_protocols::ALL).expect("valid")
    }

    #[test]
    fn of_two_states_at_one_instant_the_actions_decide() {
        let mut runner = play();
        let mut checkpoints = Checkpoints::new(&runner);
        let before = runner.cluster.hash();
        runner.act(StepAction::Do(Action::HealAll)).expect("valid");
        checkpoints.save(&runner);
        let after = runner.cluster.hash();
        checkpoints.rewind(&mut runner, Time::ZERO, 1);
        assert_eq!((runner.applied, runner.cluster.hash()), (1, after));
        checkpoints.rewind(&mut runner, Time::ZERO, 0);
        assert_eq!((runner.applied, runner.cluster.hash()), (0, before));
    }

    #[test]
    #[ignore = "slow"]
    fn there_are_never_too_many_and_the_start_stays() {
        let mut runner = play();
        let mut checkpoints = Checkpoints::new(&runner);
        let before = runner.cluster.hash();
        for _ in 0..300_000 {
            if checkpoints.due_in(&runner) == 0 {
                checkpoints.save(&runner);
            }
            runner.cluster.step();
        }
        assert!((limits::CHECKPOINTS / 2..=limits::CHECKPOINTS).contains(&checkpoints.list.len()));
        assert!(checkpoints.interval > 100 * INTERVAL / 10);
        let gaps: Vec<u64> = checkpoints.list.windows(2).map(|two| two[1].events - two[0].events).collect();
        assert!(gaps.iter().all(|gap| *gap <= checkpoints.interval), "{gaps:?}");
        checkpoints.rewind(&mut runner, Time::ZERO, 0);
        assert_eq!((runner.applied, runner.cluster.hash()), (0, before));
    }
}
