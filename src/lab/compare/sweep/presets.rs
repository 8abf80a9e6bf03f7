//! Ready-made sweeps. Each one runs on the lab's nodes and network, under the protocol that has its parameter.

use netsplit_experiments::replication_modes::{MODES, no_replication, replication_factor};
use netsplit_scenario::edit::parts::settled;
use netsplit_scenario::model::{ParameterValue, Partitioning, StepAction};
use netsplit_scenario::{Scenario, Session};
use netsplit_shards::load::capacity::{HIGHEST_LOAD, is_bounded};
use netsplit_sim::action::Action;
use netsplit_sim::setup::{Mix, Pace};

use super::texts;
use crate::design::load::{capacity, with_total_rate};
use crate::state::run::Run;
use crate::units;

/// The most replicas that a preset waits for, so that a large cluster doesn't take minutes.
const MOST_REPLICAS: u64 = 9;
/// The request rate of clients that have no workload of their own.
const PER_SECOND: f64 = 10.0;

/// The ids of the two presets that saturate the nodes.
pub const SHARDS: &str = "shards";
pub const REPLICAS: &str = "replicas";
pub(super) const THROUGHPUT: &str = "throughput_per_s";
/// Enough keys to divide evenly among the nodes of those presets.
const KEYS: u32 = 120;

#[derive(Debug)]
pub struct Preset {
    /// Part of its button's `data-control`.
    pub id: &'static str,
    pub title: &'static str,
    /// Says which protocol runs.
    note: &'static str,
    /// The id of a replication mode, or `None` for the lab's own protocol.
    mode: Option<&'static str>,
    pub(super) knob: &'static str,
    /// The values for this many replicas of each key.
    values: fn(u64) -> String,
    pub(super) measure: &'static str,
}

pub static ALL: [Preset; 6] = [
    Preset {
        id: "w",
        title: texts::LATENCY_BY_W,
        note: texts::LATENCY_BY_W_NOTE,
        mode: Some("quorum"),
        knob: "w",
        values: |replicas| format!("1..{replicas}"),
        measure: "write.p50_ms",
    },
    Preset {
        id: "r",
        title: texts::STALENESS_BY_R,
        note: texts::STALENESS_BY_R_NOTE,
        mode: Some("one"),
        knob: "r",
        values: |replicas| format!("1..{replicas}"),
        measure: "stale_reads",
    },
    Preset {
        id: "acks",
        title: texts::LATENCY_BY_ACKS,
        note: texts::LATENCY_BY_ACKS_NOTE,
        mode: Some("synchronous"),
        knob: "acks",
        values: |replicas| format!("0..{}", replicas.saturating_sub(1)),
        measure: "write.p50_ms",
    },
    Preset {
        id: "loss",
        title: texts::AVAILABILITY_BY_LOSS,
        note: texts::AVAILABILITY_BY_LOSS_NOTE,
        mode: None,
        knob: "loss",
        values: |_| "0, 0.05, 0.1, 0.2, 0.3".to_owned(),
        measure: "availability",
    },
    Preset {
        id: SHARDS,
        title: texts::THROUGHPUT_BY_SHARDS,
        note: texts::THROUGHPUT_BY_SHARDS_NOTE,
        mode: None,
        knob: "nodes",
        values: |replicas| {
            format!("{replicas}..{} by {replicas}", replicas * if replicas == 1 { 6 } else { 4 })
        },
        measure: THROUGHPUT,
    },
    Preset {
        id: REPLICAS,
        title: texts::THROUGHPUT_BY_REPLICAS,
        note: texts::THROUGHPUT_BY_REPLICAS_NOTE,
        mode: None,
        knob: "nodes",
        values: |_| "3, 5, 7, 9".to_owned(),
        measure: THROUGHPUT,
    },
];

/// A preset, applied to a run.
pub(super) struct Prepared {
    pub(super) preset: &'static Preset,
    pub(super) scenario: Scenario,
    pub(super) values: String,
    /// How the scenario differs from the lab's run.
    pub(super) note: String,
}

impl Preset {
    pub(super) fn prepare(&'static self, run: &Run) -> Prepared {
        let mut scenario = self.current_cluster(run);
        if let Some(mode) = MODES.iter().find(|mode| Some(mode.id) == self.mode) {
            scenario = mode.over(&scenario).0;
        }
        let mut note = self.note.to_owned();
        let sends = |weight: fn(Mix) -> u16| {
            scenario.clients.iter().any(|client| client.pace != Pace::Silent && weight(client.mix) > 0)
        };
        if self.measure == THROUGHPUT {
            note += &saturate(&mut scenario, self.id == SHARDS);
        } else if !(sends(|mix| mix.read) && sends(|mix| mix.write)) {
            for client in scenario.clients.iter_mut().filter(|client| !client.pace.is_absent()) {
                client.pace = Pace::Open { per_second: PER_SECOND };
                client.mix = Mix { read: 1, write: 1, ..Mix::default() };
            }
            note.push_str(&texts::added_workload(PER_SECOND));
        }
        // An invalid scenario is reported when the sweep starts.
        let replicas = Session::new(scenario.clone()).map_or(1, |session| replication_factor(&session));
        Prepared { preset: self, scenario, values: (self.values)(replicas.min(MOST_REPLICAS)), note }
    }

    /// The cluster as it is now, without faults, and without steps that would override the swept parameter.
    fn current_cluster(&self, run: &Run) -> Scenario {
        let mut scenario = run.scenario_now();
        scenario.script.retain(|step| step.at <= run.session.now());
        let mut scenario = settled(scenario, false);
        scenario.script.retain(|step| match &step.action {
            // `scenario_now` has applied these.
            StepAction::SetNetwork { .. } | StepAction::Do(Action::SetPace(..)) => false,
            StepAction::Configure { parameters, .. } => !parameters.contains_key(self.knob),
            _ => true,
        });
        scenario
    }
}

/// Gives the nodes a capacity and more load than they can serve, so that throughput measures the capacity of the cluster.
/// Returns sentences that say so.
fn saturate(scenario: &mut Scenario, with_shards: bool) -> String {
    // The script may name nodes that a smaller cluster doesn't have.
    scenario.script.clear();
    scenario.nodes.iter_mut().for_each(|node| node.spare = false);
    if !with_shards {
        if scenario.partitioning.take().is_some() {
            scenario.remove_sharding();
            scenario.clamp_counts();
        }
    } else if scenario.partitioning.is_none() {
        if let Some(mode) = MODES.iter().find(|mode| mode.id == no_replication().id) {
            *scenario = mode.over(scenario).0;
        }
        let mut ranges = Partitioning::new("range");
        ranges.parameters.insert("replicas".to_owned(), ParameterValue::Count(1));
        scenario.sites.iter_mut().for_each(|site| site.replicas = 0);
        (scenario.partitioning, scenario.keys) = (Some(ranges), scenario.keys.max(KEYS));
    }
    let mut note = String::new();
    if !is_bounded(scenario) {
        capacity::limit(scenario);
        note = texts::limited_to(capacity::PER_SECOND);
    }
    let paces: Vec<Pace> = scenario.clients.iter().map(|client| client.pace).collect();
    for (client, pace) in scenario.clients.iter_mut().zip(with_total_rate(&paces, HIGHEST_LOAD)) {
        (client.pace, client.operations) = (pace, None);
        if client.mix == Mix::default() {
            client.mix = Mix { read: 1, write: 1, ..Mix::default() };
        }
    }
    note + &texts::offered_load(units::grouped(HIGHEST_LOAD))
}
