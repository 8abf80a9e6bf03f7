//! The metrics and check results of a run. They are computed when they are first asked for, and then kept up to date.

use netsplit_checkers::linearizability::Point;
use netsplit_checkers::milestones::{self, Milestones};
use netsplit_checkers::{Live, Replicas, Verdict, Witness};
use netsplit_sim::frame::Frame;
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::{EventKind, Trace};

use super::quiescence::is_quiescent;
use super::{PlayedRun, registers, scripts};
use crate::metrics::catalogue::catalogue;
use crate::metrics::load::Load;
use crate::metrics::lost_writes::{LossGroup, LostWrites, WritesAtRisk};
use crate::metrics::meters::{self, Reading, Request, Window};
use crate::{Metric, Metrics, Runner};

/// By checker, in the order of [`PlayedRun::checkers`].
pub type CheckResults = Vec<(&'static str, Verdict)>;

/// The results derived from the trace, and how current they are.
pub(super) struct Measurements {
    metrics: Metrics,
    live: Live,
    milestones: Milestones,
    results: CheckResults,
    lost_writes: LostWrites,
    at_risk: WritesAtRisk,
    frame: Frame,
    /// By operation: whether some copy has shown its write.
    shown: Vec<bool>,
    shown_of: usize,
    /// The trace length and the time for which the metrics were computed; `None` after a rewind.
    metrics_of: Option<(usize, Time)>,
    /// The same for the check results.
    results_of: Option<(usize, Time)>,
}

impl Measurements {
    pub(super) fn new(Runner { scenario, built, .. }: &Runner) -> Self {
        let clients = scenario.clients.iter().map(|client| client.name.clone()).collect();
        Self {
            live: Live::with_names(clients, Vec::new()),
            milestones: Milestones::default(),
            metrics: Metrics::of(scenario, built.is_sharded()),
            results: Vec::new(),
            lost_writes: LostWrites::default(),
            at_risk: WritesAtRisk::default(),
            frame: Frame::default(),
            shown: Vec::new(),
            shown_of: 0,
            metrics_of: None,
            results_of: None,
        }
    }

    /// Sets the summary of the part of the trace that has been thinned.
    pub(super) fn set_thinned_load(&mut self, load: Load) {
        self.metrics.load = load;
        self.metrics_of = None;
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

impl PlayedRun {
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
            if self.runner.built.program.is_none() {
                measured.at_risk.update(&self.runner.cluster, &frame, &measured.lost_writes);
            }
            let (lost, at_risk) = (&measured.lost_writes, &measured.at_risk);
            measured.metrics.refresh(&frame, &self.runner.cluster, sharding, lost, at_risk);
            measured.frame = frame;
            measured.metrics_of = Some(state);
        }
        &self.measured.metrics
    }

    /// As of the last call of [`Self::metrics`].
    pub fn cached_metrics(&self) -> &Metrics {
        &self.measured.metrics
    }

    /// Every metric that this scenario can produce at any time, without values. It plays nothing.
    pub fn possible_metrics(&self) -> Vec<Metric> {
        catalogue(&self.runner.scenario, &self.runner.built, self.sharding())
    }

    /// The requests that overlap a window. This is much cheaper than [`Self::metrics`].
    pub fn requests(&mut self, window: Window) -> Vec<Request> {
        self.measured.metrics.no_registers_since = self.no_registers_since();
        self.measured.metrics.observe_operations(&self.runner.cluster, &self.runner.built.script);
        meters::requests(self.runner.cluster.history(), self.measured.metrics.points(), window)
    }

    /// Each node's utilisation in a window, or in the part of it that hasn't been thinned. This is much cheaper than
    /// [`Self::metrics`].
    pub fn utilisation(&mut self, window: Window) -> Vec<f64> {
        let (cluster, load) = (&self.runner.cluster, &mut self.measured.metrics.load);
        load.queueing.observe(cluster.activity(), cluster.extent().steps);
        let from = load.thinned.map_or(window.from, |thinned| window.from.max(thinned + Span(1)));
        let of = |node| load.queueing.node(node)?.between(from, window.to, cluster.now()).utilisation;
        (0..).map(NodeId).take(self.runner.scenario.nodes.len()).map(|node| of(node).unwrap_or(0.0)).collect()
    }

    /// The metrics of [`meters::list`], followed by those of [`Metrics::window`].
    pub fn window_metrics(&mut self, window: Window) -> Vec<Metric> {
        let reading = Reading::by_load(&self.requests(window), &self.runner.scenario, window);
        let scenario = &self.runner.scenario;
        let steps = scenario.script.partition_point(|step| step.at < window.to);
        let mut list = meters::list(&reading, &scenario.placed_after(steps));
        list.extend(self.metrics().window(window.from, Time(window.to.0.saturating_add(1))));
        list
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
                measured.at_risk.update(&self.runner.cluster, &measured.frame, &measured.lost_writes);
                let at_risk =
                    measured.at_risk.describe(measured.lost_writes.acknowledged, &self.runner.built.names);
                apply_known_losses(&mut measured.results, lost, at_risk, &measured.frame);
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

    /// Whether a check has found a violation, or `None` if it can't tell. A write that is only at risk isn't lost, so
    /// conditions and sweeps count no violation for it.
    pub fn is_violated(&mut self, checker: &str) -> Option<bool> {
        let (_, verdict) = self.check_results().iter().find(|(name, _)| *name == checker)?;
        match verdict {
            Verdict::Holds => Some(false),
            Verdict::Broken(_) => Some(true),
            Verdict::Unknown(_) => {
                let is_at_risk =
                    checker == Promise::NoLostWrites.checker() && !self.writes_at_risk().risks.is_empty();
                is_at_risk.then_some(false)
            }
        }
    }

    /// The acknowledged writes that the cluster could still discard without a further fault.
    pub fn writes_at_risk(&mut self) -> &WritesAtRisk {
        let _ = self.check_results();
        &self.measured.at_risk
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
}

/// The simulator knows exactly which writes are lost or at risk, so that overrides the checker's result. But replicas may also show
/// a wrong number that no client event proves.
fn apply_known_losses(
    results: &mut CheckResults,
    lost: Option<Witness>,
    at_risk: Option<String>,
    frame: &Frame,
) {
    let name = Promise::NoLostWrites.checker();
    let Some((_, verdict)) = results.iter_mut().find(|(checker, _)| *checker == name) else { return };
    match (lost, &verdict) {
        (Some(witness), _) => *verdict = Verdict::Broken(witness),
        // An acceptor keeps values that it doesn't show.
        (None, Verdict::Broken(Witness { event: None, .. }))
            if !frame.nodes.iter().any(|node| node.replica.is_acceptor) => {}
        (None, _) => {
            *verdict = at_risk.map_or(Verdict::Holds, Verdict::unknown);
        }
    }
}
