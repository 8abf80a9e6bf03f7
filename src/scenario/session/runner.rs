//! Plays a scenario forward. Sessions and drawn scenes both build on it.
//!
//! An action is also written into the script. Only the new step is validated, and the later steps are converted again,
//! because the values that they modify may have changed. The result is the same as building the changed scenario from
//! scratch.

use netsplit_protocols::Entry;
use netsplit_sim::action::Action;
use netsplit_sim::cluster::{Checkpoint, Cluster, Progress};
use netsplit_sim::frame::Frame;
use netsplit_sim::time::Time;

use crate::build::script::{ScriptState, affects_value_check, check_values};
use crate::build::validate::Validator;
use crate::build::{Built, build_with};
use crate::metrics::sharding::BeforeChange;
use crate::model::limits;
use crate::model::{Step, StepAction};
use crate::problem::texts;
use crate::session::roles::Resolved;
use crate::{Problem, Scenario};

pub struct Runner {
    pub(crate) scenario: Scenario,
    pub(crate) built: Built,
    pub(crate) cluster: Cluster,
    /// How many actions of the script are applied.
    pub(crate) applied: usize,
    /// Link qualities and parameters after those actions.
    pub(crate) script_state: ScriptState,
    /// The state before each change of the sharding, and how many actions were applied by then.
    pub(crate) resharded: Vec<(usize, BeforeChange)>,
    /// The applied steps that name a role or were skipped, in order.
    pub(crate) resolved: Vec<Resolved>,
}

/// A state of a [`Runner`] to go back to.
pub(crate) struct RunnerState {
    pub(crate) checkpoint: Checkpoint,
    pub(crate) applied: usize,
    script_state: ScriptState,
}

impl Runner {
    /// Starts a scenario that may use only these protocols.
    pub fn new(scenario: Scenario, protocols: &'static [Entry]) -> Result<Self, Vec<Problem>> {
        let built = build_with(&scenario, protocols)?;
        Ok(Self::of(scenario, built))
    }

    /// Begins a scenario that is already built.
    pub(crate) fn of(scenario: Scenario, built: Built) -> Self {
        let (cluster, script_state) = (built.new_cluster(), ScriptState::of(&scenario, &built));
        Self {
            scenario,
            built,
            cluster,
            applied: 0,
            script_state,
            resharded: Vec::new(),
            resolved: Vec::new(),
        }
    }

    pub(crate) fn restart(&mut self) {
        self.cluster = self.built.new_cluster();
        self.applied = 0;
        self.script_state = ScriptState::of(&self.scenario, &self.built);
        self.resharded.clear();
        self.resolved.clear();
    }

    /// The scenario, with all actions so far in its script.
    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    pub fn built(&self) -> &Built {
        &self.built
    }

    /// Link qualities and parameters after the steps so far.
    pub fn script_state(&self) -> &ScriptState {
        &self.script_state
    }

    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// Whether the run can't continue because its trace is full or its script has failed.
    pub fn is_full(&self) -> bool {
        self.cluster.is_full()
    }

    /// The next event, or action of the script.
    pub fn next_at(&self) -> Option<Time> {
        let action = self.built.script.get(self.applied).map(|timed| timed.at);
        self.cluster.next_at().into_iter().chain(action).min()
    }

    /// Plays on up to and including an instant. Each event and each action takes one of the `budget`.
    pub fn run(&mut self, until: Time, budget: u64) -> Progress {
        let mut left = budget;
        while left > 0 {
            let due = self.built.script.get(self.applied).map(|timed| timed.at).filter(|at| *at <= until);
            let before = self.cluster.totals().events;
            match (self.cluster.run_until(due.unwrap_or(until), left), due) {
                (Progress::Reached, Some(_)) if self.is_full() => return Progress::TraceFull,
                (Progress::Reached, Some(_)) => self.apply_next(),
                (progress, _) => return progress,
            }
            left = left.saturating_sub(self.cluster.totals().events - before + 1);
        }
        Progress::OutOfBudget
    }

    pub(crate) fn apply_next(&mut self) {
        self.resolve_next();
        let Some(timed) = self.built.script.get(self.applied) else { return };
        if let Action::Reshape(change) = &timed.action {
            let mut frame = Frame::default();
            self.cluster.frame(&mut frame);
            self.resharded.extend(BeforeChange::new(&frame, change).map(|before| (self.applied, before)));
        }
        self.cluster.act(&timed.action);
        self.script_state.apply([&timed.action]);
        self.applied += 1;
    }

    /// Does something at the end of this instant, and writes it into the script. Returns the index of the new step.
    /// After an error nothing has changed.
    pub fn act(&mut self, action: StepAction) -> Result<usize, Problem> {
        let at = self.cluster.now();
        if self.run(at, u64::MAX) != Progress::Reached || self.is_full() {
            let has_failed = self.cluster.error().is_some();
            return Err(Problem::general(if has_failed {
                texts::SCRIPT_HAS_FAILED
            } else {
                texts::RECORD_IS_FULL
            }));
        }
        let script = &mut self.scenario.script;
        if script.len() >= limits::STEPS {
            return Err(Problem::general(texts::script_is_full(limits::STEPS)));
        }
        let index = script.partition_point(|step| step.at <= at);
        script.insert(index, Step { at, action });
        let mut check = Validator::new(self.built.names.clone());
        let rest = self.script_state.clone().script(&mut check, &self.built.about, &self.scenario, index);
        if affects_value_check(&self.scenario, index) {
            check_values(&mut check, &self.scenario);
        }
        if let Some(problem) = check.problems.into_iter().next() {
            self.scenario.script.remove(index);
            return Err(problem);
        }
        self.built.script.truncate(self.applied);
        self.built.script.extend(rest);
        self.run(at, u64::MAX);
        Ok(index)
    }

    /// Drops the steps after this instant, and returns them with their index.
    pub(crate) fn truncate_script(&mut self) -> (usize, Vec<Step>) {
        let now = self.cluster.now();
        let index = self.scenario.script.partition_point(|step| step.at <= now);
        self.built.script.truncate(self.built.script.partition_point(|timed| timed.step < index));
        (index, self.scenario.script.split_off(index))
    }

    /// Runs `what` on the cluster, and then restores the cluster.
    pub fn dry_run<T>(&mut self, what: impl FnOnce(&mut Cluster) -> T) -> T {
        let now = self.cluster.checkpoint();
        let came = what(&mut self.cluster);
        self.cluster.restore(&now);
        came
    }

    pub(crate) fn state(&self) -> RunnerState {
        RunnerState {
            checkpoint: self.cluster.checkpoint(),
            applied: self.applied,
            script_state: self.script_state.clone(),
        }
    }

    pub(crate) fn restore(&mut self, moment: &RunnerState) {
        self.cluster.restore(&moment.checkpoint);
        self.applied = moment.applied;
        self.script_state.clone_from(&moment.script_state);
        self.resharded.retain(|(index, _)| *index < moment.applied);
        self.resolved.retain(|resolved| resolved.applied < moment.applied);
    }
}
