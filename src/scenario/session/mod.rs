//! A session plays a scenario, and supports seeking, editing and undo. Each job has its own type:
//!
//! | type | job |
//! |---|---|
//! | [`Session`] | moves the playhead, and saves and restores the whole session |
//! | [`Editor`], from [`Session::edit`] | changes the scenario, and undoes such changes |
//! | [`PlayedRun`], to which a session dereferences | reads the run up to the playhead: its state, guarantees, metrics and check results |
//!
//! The scenario is the only essential state. The cluster, the trace and the metrics are derived from it, so a change to
//! the past rebuilds them, from the last valid checkpoint forward to the playhead.

mod checkpoints;
pub mod code_trace;
mod editor;
mod excess_faults;
mod expectation;
mod guarantees;
mod measurements;
mod played_run;
pub(crate) mod quiescence;
mod refusals;
mod registers;
mod replay;
mod roles;
pub mod runner;
mod saved;
mod scripts;
mod sharding;
mod stepping;
mod steps;
mod storage;
mod texts;
mod undo;

use std::ops::{Deref, DerefMut};

use netsplit_protocols::Entry;
use netsplit_sim::cluster::Progress;
use netsplit_sim::time::Time;

use crate::build::{Built, build, build_with};
use crate::metrics::load::Load;
use crate::model::limits;
use crate::{Problem, Runner, Scenario};
use checkpoints::Checkpoints;
use measurements::Measurements;

pub use editor::Editor;
pub use measurements::CheckResults;
pub use played_run::PlayedRun;
pub use refusals::Refusal;
pub use replay::Replay;
pub use saved::SavedSession;
pub use stepping::Stride;
pub use undo::UndoHistory;

/// A scenario that is being played.
///
/// The playhead is at [`PlayedRun::now`]: every event and scripted action up to there is done. Work that can take long has a
/// budget of events. When that is spent, the session says so and continues at the next call. After an edit, the playhead may
/// be before [`Session::seek_target`]; call [`Session::resume`] until it returns [`Progress::Reached`].
///
/// # Example
///
/// Crash one of three Raft nodes, and check what the clients saw:
///
/// ```
/// use netsplit_scenario::{Session, edit::templates};
/// use netsplit_sim::{action::Action, ids::NodeId, time::Span};
///
/// let scenario = templates::round_robin("raft", templates::ONE_REGION, 3);
/// let mut session = Session::new(scenario).expect("the scenario is valid");
/// session.advance(session.now() + Span::from_s(2), u64::MAX);
/// session.edit().act(Action::Crash(NodeId(0))).expect("the node exists");
/// session.advance(session.now() + Span::from_s(3), u64::MAX);
///
/// assert!(session.metrics().value("throughput_per_s") > Some(0.0));
/// let results = session.check_results();
/// assert!(results.iter().any(|(check, result)| *check == "linearizable" && result.name() == "holds"));
/// ```
pub struct Session {
    played: PlayedRun,
    /// Where the playhead is going, if a seek or a replay ran out of its budget.
    goal: Option<Time>,
    horizon: Time,
    changes: UndoHistory,
    /// Whether it thins a full record and goes on.
    is_long: bool,
}

impl Deref for Session {
    type Target = PlayedRun;

    fn deref(&self) -> &PlayedRun {
        &self.played
    }
}

impl DerefMut for Session {
    fn deref_mut(&mut self) -> &mut PlayedRun {
        &mut self.played
    }
}

impl Session {
    pub fn new(scenario: Scenario) -> Result<Self, Vec<Problem>> {
        let built = build(&scenario)?.if_runnable()?;
        Ok(Self::of(scenario, built))
    }

    /// A session with other protocols than the registered ones. Its past can't be edited.
    pub fn with_protocols(protocols: &'static [Entry], scenario: Scenario) -> Result<Self, Vec<Problem>> {
        let built = build_with(&scenario, protocols)?;
        Ok(Self::of(scenario, built))
    }

    fn of(scenario: Scenario, built: Built) -> Self {
        let played = PlayedRun::new(Runner::of(scenario, built));
        Self { played, goal: None, horizon: Time::ZERO, changes: UndoHistory::default(), is_long: false }
    }

    /// Lets the run continue when its trace is full, by thinning the older part ([`netsplit_sim::trace`]).
    pub fn with_thinning(self) -> Self {
        Self { is_long: true, ..self }
    }

    /// Returns an editor for the scenario.
    pub fn edit(&mut self) -> Editor<'_> {
        Editor::new(self)
    }

    /// The edits so far.
    pub fn changes(&self) -> &UndoHistory {
        &self.changes
    }

    /// The furthest time that the playhead reached.
    pub fn horizon(&self) -> Time {
        self.horizon.max(self.seek_target())
    }

    /// Where the playhead is going: now, unless a seek or a replay ran out of its budget.
    pub fn seek_target(&self) -> Time {
        self.goal.unwrap_or(self.now())
    }

    /// Whether a seek or a replay is unfinished.
    pub fn is_replaying(&self) -> bool {
        self.goal.is_some()
    }

    /// Plays on up to and including an instant, a day at most, and handles at most `budget` events. An earlier
    /// instant changes nothing. An unfinished replay comes first.
    pub fn advance(&mut self, until: Time, budget: u64) -> Progress {
        let until = until.min(limits::TIME);
        if until < self.now() && self.goal.is_none() {
            return Progress::Reached;
        }
        self.run(until.max(self.seek_target()), budget)
    }

    /// Continues an unfinished seek or replay.
    pub fn resume(&mut self, budget: u64) -> Progress {
        match self.goal {
            Some(goal) => self.run(goal, budget),
            None => Progress::Reached,
        }
    }

    /// Plays on until something happens: one event, or one action of the script. `false` if nothing ever will, or the
    /// record is full.
    pub fn step(&mut self) -> bool {
        self.resume(u64::MAX);
        let before = self.runner.cluster.trace().len();
        while self.runner.cluster.trace().len() == before && !self.is_full() {
            let event = self.runner.cluster.next_at().filter(|at| *at <= limits::TIME);
            let action = self.runner.built.script.get(self.runner.applied).map(|timed| timed.at);
            match (event, action) {
                (None, None) => return false,
                (Some(at), _) if action.is_none_or(|action| at <= action) => {
                    self.runner.cluster.step();
                }
                (_, Some(at)) => {
                    // No event is due before it: this only moves the clock.
                    self.runner.cluster.run_until(at, 1);
                    self.runner.apply_next();
                }
                (Some(_), None) => unreachable!("an event without an action was handled above"),
            }
            self.thin_trace();
        }
        self.horizon = self.horizon.max(self.now());
        self.runner.cluster.trace().len() > before
    }

    /// Moves the playhead, back or forward, and handles at most `budget` events.
    pub fn seek(&mut self, to: Time, budget: u64) -> Progress {
        let to = to.min(limits::TIME);
        if to < self.now() {
            self.rewind(to, usize::MAX);
        }
        self.goal = Some(to);
        self.run(to, budget)
    }

    /// Whether something is still to come at this very instant, as after a step.
    pub fn is_mid_instant(&self) -> bool {
        self.is_replaying() || self.is_due(self.now())
    }

    fn run(&mut self, until: Time, budget: u64) -> Progress {
        let mut left = budget;
        let progress = loop {
            // Stopping for a checkpoint changes nothing about the run.
            let slice = left.min(self.checkpoints.due_in(&self.runner).max(1));
            let done = |runner: &Runner| runner.cluster.totals().events + runner.applied as u64;
            let before = done(&self.runner);
            let mut progress = self.runner.run(until, slice);
            if self.thin_trace() && progress == Progress::TraceFull {
                progress = Progress::OutOfBudget;
            }
            left = left.saturating_sub(done(&self.runner) - before);
            if self.checkpoints.due_in(&self.runner) == 0 {
                self.played.checkpoints.save(&self.played.runner);
            }
            if progress != Progress::OutOfBudget || left == 0 {
                break progress;
            }
        };
        // With a full trace there is nothing to resume.
        self.goal = (progress == Progress::OutOfBudget).then_some(until);
        self.horizon = self.horizon.max(self.now());
        progress
    }

    /// Thins a full trace, if that is enabled and possible.
    fn thin_trace(&mut self) -> bool {
        let can_thin = self.is_long && self.is_full() && self.runner.cluster.error().is_none();
        let old = can_thin.then(|| self.runner.cluster.old_part());
        let Some(old) = old.flatten() else { return false };
        // The load is rebuilt from the summary. Dropping it first frees memory for computing the summary.
        let PlayedRun { runner, checkpoints, measured, .. } = &mut self.played;
        measured.set_thinned_load(Load::default());
        measured.set_thinned_load(checkpoints.thin(runner, old).clone());
        true
    }

    /// Whether something is still to come at this instant.
    fn is_due(&self, now: Time) -> bool {
        self.runner.next_at().is_some_and(|at| at <= now)
    }

    /// Finishes a replay, and everything at this instant.
    fn finish_instant(&mut self) {
        self.resume(u64::MAX);
        self.run(self.now(), u64::MAX);
    }

    /// Goes back to `at` or before, with at most `applied` actions applied.
    fn rewind(&mut self, at: Time, applied: usize) {
        self.played.checkpoints.rewind(&mut self.played.runner, at, applied);
        self.drop_measurements();
    }

    /// Goes back to before the first event.
    fn start_over(&mut self) {
        self.runner.restart();
        self.checkpoints = Checkpoints::new(&self.runner);
        self.drop_measurements();
    }

    /// They are recomputed on next use.
    fn drop_measurements(&mut self) {
        let PlayedRun { runner, checkpoints, measured, .. } = &mut self.played;
        *measured = Measurements::new(runner);
        if let Some(summary) = &checkpoints.thinned {
            measured.set_thinned_load(summary.clone());
        }
    }
}
