//! A session plays a scenario, and supports seeking, editing and undo.
//!
//! The scenario is the only essential state. The cluster, the trace and the metrics are derived from it, so a change to
//! the past rebuilds them, from the last valid checkpoint forward to the playhead.

pub(crate) mod checkpoints;
pub mod code_trace;
mod excess_faults;
mod expectation;
mod guarantees;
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
pub(crate) mod undo;

use netsplit_checkers::linearizability::Point;
use netsplit_checkers::milestones::{self, Milestones};
use netsplit_checkers::{Checker, Live, Replicas, Verdict, Witness};
use netsplit_protocols::Entry;
use netsplit_protocols::profile::recovery::Recovery;
use netsplit_protocols::profile::{Profile, Purpose};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::{Cluster, Progress};
use netsplit_sim::faults::plan::FaultPlan;
use netsplit_sim::faults::random_failures::RandomFailures;
use netsplit_sim::frame::{Frame, Inspection};
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::protocol::{About, Promise};
use netsplit_sim::setup::Setup;
use netsplit_sim::time::Time;
use netsplit_sim::trace::{EventKind, Trace};

use crate::build::{Built, build, build_with};
use crate::edit::random_faults;
use crate::metrics::catalogue::catalogue;
use crate::metrics::load::Load;
use crate::metrics::lost_writes::{LossGroup, LostWrites};
use crate::metrics::meters::{self, Reading, Request, Window};
use crate::model::limits;
use crate::model::names::Names;
use crate::model::{Step, StepAction};
use crate::session::checkpoints::Checkpoints;
use crate::session::quiescence::is_quiescent;
use crate::session::undo::{Affects, UndoHistory};
use crate::{Metric, Metrics, Problem, Runner, Scenario};

pub use refusals::Refusal;
pub use replay::Replay;
pub use saved::SavedSession;
pub use stepping::Stride;

/// By checker, in the order of [`Session::checkers`].
pub type CheckResults = Vec<(&'static str, Verdict)>;

/// A scenario that is being played.
///
/// The playhead is at [`Session::now`]: every event and scripted action up to there is done. Work that
/// can take long has a budget of events; when it is spent the session says so and goes on at the next
/// call. After [`Session::undo`], [`Session::redo`] and [`Session::edit`] the playhead may be before
/// [`Session::seek_target`]; call [`Session::resume`] until it answers [`Progress::Reached`].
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
/// session.act(Action::Crash(NodeId(0))).expect("the node exists");
/// session.advance(session.now() + Span::from_s(3), u64::MAX);
///
/// assert!(session.metrics().value("throughput_per_s") > Some(0.0));
/// let results = session.check_results();
/// assert!(results.iter().any(|(check, result)| *check == "linearizable" && result.name() == "holds"));
/// ```
pub struct Session {
    runner: Runner,
    /// With sharding, it also describes the sharding layer.
    about: About,
    /// Where the playhead is going, if a seek or a replay ran out of its budget.
    goal: Option<Time>,
    horizon: Time,
    checkpoints: Checkpoints,
    changes: UndoHistory,
    measured: Derived,
    /// Whether it thins a full record and goes on.
    is_long: bool,
}

/// The results derived from the trace, and how current they are.
struct Derived {
    metrics: Metrics,
    live: Live,
    milestones: Milestones,
    results: CheckResults,
    lost_writes: LostWrites,
    frame: Frame,
    /// By operation: whether some copy has shown its write.
    shown: Vec<bool>,
    shown_of: usize,
    /// The trace length and the time for which the metrics were computed; `None` after a rewind.
    metrics_of: Option<(usize, Time)>,
    /// The same for the check results.
    results_of: Option<(usize, Time)>,
}

impl Derived {
    fn new(Runner { scenario, built, .. }: &Runner) -> Self {
        let clients = scenario.clients.iter().map(|client| client.name.clone()).collect();
        Self {
            live: Live::with_names(clients, Vec::new()),
            milestones: Milestones::default(),
            metrics: Metrics::of(scenario, built.is_sharded()),
            results: Vec::new(),
            lost_writes: LostWrites::default(),
            frame: Frame::default(),
            shown: Vec::new(),
            shown_of: 0,
            metrics_of: None,
            results_of: None,
        }
    }

    fn follow_shown(&mut self, trace: &Trace, operations: usize) {
        self.shown.resize(operations, false);
        for event in trace.since(self.shown_of) {
            if let EventKind::Visible { op, .. } = event.kind {
                self.shown[op.index()] = true;
            }
        }
        self.shown_of = trace.len();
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
        let runner = Runner::of(scenario, built);
        Self {
            about: runner.cluster.about(),
            goal: None,
            horizon: Time::ZERO,
            checkpoints: Checkpoints::new(&runner),
            changes: UndoHistory::default(),
            measured: Derived::new(&runner),
            runner,
            is_long: false,
        }
    }

    /// Lets the run continue when its trace is full, by thinning the older part ([`netsplit_sim::trace`]).
    pub fn with_thinning(self) -> Self {
        Self { is_long: true, ..self }
    }

    /// The time up to which most messages and timers were removed from the trace. Seeking back restores them.
    pub fn thinned_until(&self) -> Option<Time> {
        self.checkpoints.thinned.as_ref()?.thinned
    }

    pub fn scenario(&self) -> &Scenario {
        &self.runner.scenario
    }

    pub fn setup(&self) -> &Setup {
        &self.runner.built.setup
    }

    pub fn names(&self) -> &Names {
        &self.runner.built.names
    }

    /// The protocol's description, including the sharding layer if there is one.
    pub fn about(&self) -> &About {
        &self.about
    }

    /// The protocol's menu entries, glossary and other data for the lab.
    pub fn profile(&self) -> &'static Profile {
        self.runner.built.entry.profile()
    }

    pub fn recovery(&self) -> &'static Recovery {
        &self.profile().recovery
    }

    pub fn purpose(&self) -> Purpose {
        self.runner.built.entry.purpose()
    }

    /// The checkers that apply to the protocol, starting with those for its purpose.
    pub fn checkers(&self) -> Vec<&'static Checker> {
        let own = self.purpose().properties().iter();
        own.filter_map(|property| netsplit_checkers::find_live(property.checker()))
            .chain(netsplit_checkers::LIVE)
            .collect()
    }

    /// The inspector's view of a node, or of its disk if it has crashed. Empty for a node that does not exist.
    pub fn inspect(&self, node: NodeId) -> Inspection {
        let exists = node.index() < self.runner.scenario.nodes.len();
        if exists { self.runner.cluster.inspect(node) } else { Inspection::default() }
    }

    /// The time of the playhead.
    pub fn now(&self) -> Time {
        self.runner.cluster.now()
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

    /// Whether the run can't continue because its trace is full or its script has failed.
    pub fn is_full(&self) -> bool {
        self.runner.is_full()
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

    /// Does something to the cluster now, and writes it into the script. Later steps stay. After an error nothing has
    /// changed.
    pub fn act(&mut self, action: Action) -> Result<(), Problem> {
        self.do_action(&action, None)
    }

    /// Like [`Session::act`] for one move of a gesture: moves in a row with one `group` are undone together.
    pub fn act_grouped(&mut self, group: u64, action: Action) -> Result<(), Problem> {
        self.do_action(&action, Some(group))
    }

    fn do_action(&mut self, action: &Action, group: Option<u64>) -> Result<(), Problem> {
        self.finish_instant();
        let action = self.runner.script_state.step(&self.runner.built.about, action)?;
        self.add_step(action, group)
    }

    /// Does a step at this finished instant, and records it.
    fn add_step(&mut self, action: StepAction, group: Option<u64>) -> Result<(), Problem> {
        let index = self.runner.act(action)?;
        self.changes.added(index, self.runner.scenario.script[index].clone(), group);
        Ok(())
    }

    /// Puts a plan's faults into the script as one unit of undo, and replays if some of them lie in the past. Returns
    /// how many steps they are.
    pub fn add_faults(&mut self, plan: &FaultPlan) -> Result<usize, Problem> {
        let steps = random_faults::steps(&self.runner.scenario, plan)?;
        Ok(self.add_steps(steps))
    }

    /// Like [`Session::add_faults`], for crashes and repairs by wear.
    pub fn add_wear(&mut self, wear: &RandomFailures) -> Result<usize, Problem> {
        let steps = random_faults::wear_steps(&self.runner.scenario, wear)?;
        Ok(self.add_steps(steps))
    }

    fn add_steps(&mut self, steps: Vec<(usize, Step)>) -> usize {
        let count = steps.len();
        let index = steps.iter().map(|(index, _)| *index).min();
        if let (Some(index), Some((_, first))) = (index, steps.first()) {
            let affects = Affects::From(index, first.at);
            for (index, step) in &steps {
                self.runner.scenario.script.insert(*index, step.clone());
            }
            self.changes.added_all(steps);
            self.rebuild(affects);
        }
        count
    }

    /// Takes back the last change and replays to the present time; `false` if there is none. See [`Session::resume`].
    pub fn undo(&mut self) -> bool {
        let affects = self.changes.undo(&mut self.runner.scenario);
        affects.is_some_and(|affects| self.rebuild(affects))
    }

    /// `false` if there is nothing to redo.
    pub fn redo(&mut self) -> bool {
        let affects = self.changes.redo(&mut self.runner.scenario);
        affects.is_some_and(|affects| self.rebuild(affects))
    }

    pub fn can_undo(&self) -> bool {
        self.changes.can_undo()
    }

    pub fn can_redo(&self) -> bool {
        self.changes.can_redo()
    }

    /// How many units of undo were ever made; moves of one gesture count once.
    pub fn change_count(&self) -> u64 {
        self.changes.made()
    }

    /// Increases with every change, undo and redo, so that a cached copy can detect that it is out of date.
    pub fn edit_revision(&self) -> u64 {
        self.changes.touched()
    }

    /// Whether something is still to come at this very instant, as after a step.
    pub fn is_mid_instant(&self) -> bool {
        self.is_replaying() || self.is_due(self.now())
    }

    /// Drops the steps after now. Undoable.
    pub fn fork(&mut self) {
        self.finish_instant();
        self.horizon = self.now();
        let (index, rest) = self.runner.truncate_script();
        if !rest.is_empty() {
            self.changes.cut_off(index, rest);
        }
    }

    /// Replaces the scenario, script and all, and replays to the present time: from the first changed step, if only
    /// the script differs. Undoable. After an error nothing has changed.
    pub fn edit(&mut self, scenario: Scenario) -> Result<(), Vec<Problem>> {
        self.do_edit(scenario, None)
    }

    /// Like [`Session::edit`] for one value of a slider: values in a row with one `group` are undone together.
    pub fn edit_grouped(&mut self, group: u64, scenario: Scenario) -> Result<(), Vec<Problem>> {
        self.do_edit(scenario, Some(group))
    }

    fn do_edit(&mut self, scenario: Scenario, group: Option<u64>) -> Result<(), Vec<Problem>> {
        if scenario == self.runner.scenario {
            return Ok(());
        }
        let built = build(&scenario)?.if_runnable()?;
        let old = std::mem::replace(&mut self.runner.scenario, scenario);
        let affects = Affects::between(&old, &self.runner.scenario);
        self.changes.replaced(old, group);
        self.replay(built, affects);
        Ok(())
    }

    /// Reuses the buffers of `frame`.
    pub fn frame(&self, frame: &mut Frame) {
        self.runner.cluster.frame(frame);
    }

    pub fn cluster(&self) -> &Cluster {
        &self.runner.cluster
    }

    pub fn hash(&self) -> u64 {
        self.runner.cluster.hash()
    }

    /// `?` for an endpoint that does not exist.
    pub fn name_of(&self, endpoint: Endpoint) -> &str {
        self.runner.built.names.endpoint(endpoint)
    }

    pub fn find(&self, name: &str) -> Option<Endpoint> {
        self.runner.built.names.find(name)
    }

    /// In the order of [`About::parameters`].
    pub fn parameters(&self, node: NodeId) -> Vec<u64> {
        self.runner.script_state.parameters(node).to_vec()
    }

    pub fn metrics(&mut self) -> &Metrics {
        let state = (self.runner.cluster.trace().len(), self.runner.cluster.now());
        if self.measured.metrics_of != Some(state) {
            let mut frame = std::mem::take(&mut self.measured.frame);
            self.runner.cluster.frame(&mut frame);
            let sharding = self.sharding_in(&frame);
            self.measured.metrics.no_registers_since = self.no_registers_since();
            self.measured.metrics.observe(&self.runner.cluster, &self.runner.built.script);
            self.measured.metrics.is_reshape_refused = self.is_last_reshape_refused();
            let measured = &mut self.measured;
            measured.lost_writes.update(&self.runner.cluster);
            measured.metrics.refresh(&frame, &self.runner.cluster, sharding, &measured.lost_writes);
            measured.frame = frame;
            measured.metrics_of = Some(state);
        }
        &self.measured.metrics
    }

    /// Every metric that this scenario can produce at any time, without values. It plays nothing.
    pub fn possible_metrics(&self) -> Vec<Metric> {
        catalogue(&self.runner.scenario, &self.runner.built, self.sharding())
    }

    /// The requests that overlap a window. This is much cheaper than [`Session::metrics`].
    pub fn requests(&mut self, window: Window) -> Vec<Request> {
        self.measured.metrics.no_registers_since = self.no_registers_since();
        self.measured.metrics.observe_operations(&self.runner.cluster, &self.runner.built.script);
        meters::requests(self.runner.cluster.history(), self.measured.metrics.points(), window)
    }

    /// The metrics of the lab's meters, followed by those of [`Metrics::window`].
    pub fn window_metrics(&mut self, window: Window) -> Vec<Metric> {
        let reading = Reading::of(&self.requests(window), self.runner.scenario.clients.len(), window);
        let scenario = &self.runner.scenario;
        let steps = scenario.script.partition_point(|step| step.at < window.to);
        let mut list = meters::list(&reading, &scenario.placed_after(steps));
        list.extend(self.metrics().window(window.from, Time(window.to.0.saturating_add(1))));
        list
    }

    /// As of the last call of [`Session::metrics`].
    pub fn cached_metrics(&self) -> &Metrics {
        &self.measured.metrics
    }

    pub fn check_results(&mut self) -> &CheckResults {
        let state = (self.runner.cluster.trace().len(), self.runner.cluster.now());
        if self.measured.results_of != Some(state) {
            self.runner.cluster.frame(&mut self.measured.frame);
            let settled = is_quiescent(
                &self.runner.built.about,
                &self.measured.frame,
                self.runner.cluster.trace().kept(),
            );
            let should_converge = settled && self.guarantees().contains(&Promise::Converges);
            let skipped = self.skipped_register_check();
            let measured = &mut self.measured;
            measured.live.observe(self.runner.cluster.history());
            let mut replicas = Replicas { should_converge, ..Replicas::from_frame(&measured.frame, settled) };
            for replica in &mut replicas.replicas {
                replica.name = self.runner.built.names.node(replica.node).to_owned();
            }
            measured
                .follow_shown(self.runner.cluster.trace(), self.runner.cluster.history().operations.len());
            replicas.shown = std::mem::take(&mut measured.shown);
            measured.results = measured.live.verdicts(Some(&replicas));
            measured.shown = replicas.shown;
            if let Some(skipped) = skipped {
                registers::skip_checks(&mut measured.results, &skipped);
            }
            measured.lost_writes.update(&self.runner.cluster);
            // The simulator can't tell which writes a script's disk still reflects.
            if self.runner.built.program.is_none() {
                let lost = measured.lost_writes.witness(&self.runner.cluster, &self.runner.built.names);
                apply_known_losses(&mut measured.results, lost);
            } else if !measured.shown.contains(&true) {
                scripts::skip_checks_of_empty_stores(
                    &mut measured.results,
                    &measured.frame,
                    self.runner.cluster.history(),
                );
            }
            measured.results_of = Some(state);
            self.check_milestones();
        }
        &self.measured.results
    }

    /// Puts the results for the protocol's purpose before the others.
    fn check_milestones(&mut self) {
        let Runner { cluster, built, .. } = &self.runner;
        self.measured.milestones.observe(milestones::Run {
            milestones: cluster.milestones(),
            history: cluster.history(),
            name: &|node| built.names.node(node).to_owned(),
        });
        for (place, &property) in self.purpose().properties().iter().enumerate() {
            let verdict = self.measured.milestones.verdict(property, self.guarantees().contains(&property));
            self.measured.results.insert(place, (property.checker(), verdict));
        }
    }

    /// The acknowledged writes that were lost.
    pub fn lost_writes(&mut self) -> &LostWrites {
        self.measured.lost_writes.update(&self.runner.cluster);
        &self.measured.lost_writes
    }

    /// The discarded writes and the overwritten writes, grouped by moment and reason.
    pub fn loss_groups(&mut self) -> [Vec<LossGroup>; 2] {
        self.measured.lost_writes.update(&self.runner.cluster);
        let (lost_writes, names) = (&self.measured.lost_writes, &self.runner.built.names);
        [
            lost_writes.discarded_groups(&self.runner.cluster, names),
            lost_writes.overwritten_groups(&self.runner.cluster, names),
        ]
    }

    /// Where each operation may have taken effect: a legal order of what the clients saw, key by key. Empty if the
    /// history is not linearizable, or that is not known.
    pub fn linearization_points(&mut self) -> Vec<Point> {
        let _ = self.check_results();
        if self.has_registers() { self.measured.live.points() } else { Vec::new() }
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
                self.checkpoints.save(&self.runner);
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
        self.measured.metrics.load = Load::default();
        self.measured.metrics.load = self.checkpoints.thin(&mut self.runner, old).clone();
        self.measured.metrics_of = None;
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
        self.checkpoints.rewind(&mut self.runner, at, applied);
        self.drop_derived();
    }

    /// Goes back to before the first event.
    fn start_over(&mut self) {
        self.runner.restart();
        self.checkpoints = Checkpoints::new(&self.runner);
        self.drop_derived();
    }

    /// Drops the derived results, so that they are recomputed on next use.
    fn drop_derived(&mut self) {
        self.measured = Derived::new(&self.runner);
        if let Some(summary) = &self.checkpoints.thinned {
            self.measured.metrics.load = summary.clone();
        }
    }

    /// Rebuilds after a change of the scenario, and seeks to the current time. Always `true`.
    fn rebuild(&mut self, affects: Affects) -> bool {
        if affects != Affects::Nothing {
            match build(&self.runner.scenario) {
                Ok(built) => self.replay(built, affects),
                Err(problems) => unreachable!("every scenario in force was checked: {problems:?}"),
            }
        }
        true
    }

    /// Replays from where the built scenario differs.
    fn replay(&mut self, built: Built, affects: Affects) {
        let goal = self.seek_target();
        let old = std::mem::replace(&mut self.runner.built, built);
        match affects {
            Affects::Nothing => return,
            Affects::All => {
                self.start_over();
                self.about = self.runner.cluster.about();
            }
            Affects::From(step, at) => {
                // Up to that step the old and the new script are the same, but only the old one has its roles resolved.
                let applied = old.script.partition_point(|timed| timed.step < step);
                let new = &mut self.runner.built.script;
                new.splice(
                    ..new.partition_point(|timed| timed.step < step),
                    old.script.into_iter().take(applied),
                );
                if self.runner.applied > applied || self.now() > at {
                    self.rewind(at, applied);
                }
            }
        }
        self.goal = (goal > self.now() || self.is_due(goal)).then_some(goal);
    }
}

/// The simulator knows exactly which writes are lost, so that overrides the checker's result. But replicas may also show
/// a wrong number that no client event proves.
fn apply_known_losses(results: &mut CheckResults, lost: Option<Witness>) {
    let name = Promise::NoLostWrites.checker();
    let Some((_, verdict)) = results.iter_mut().find(|(checker, _)| *checker == name) else { return };
    match (lost, &verdict) {
        (Some(witness), _) => *verdict = Verdict::Broken(witness),
        (None, Verdict::Broken(Witness { event: None, .. })) => {}
        (None, _) => *verdict = Verdict::Holds,
    }
}
