//! Ready-made sweeps. Each one runs on the lab's nodes and network, under the protocol that has its parameter.

use netsplit_scenario::edit::parts::settled;
use netsplit_scenario::model::StepAction;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::setup::{Mix, Pace};

use crate::jobs::texts;
use crate::run::Run;
use crate::run::replication_modes::{MODES, replication_factor};

/// The most replicas that a preset waits for, so that a large cluster doesn't take minutes.
const MOST_REPLICAS: u64 = 9;
/// The request rate of clients that have no workload of their own.
const PER_SECOND: f64 = 10.0;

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

pub static ALL: [Preset; 4] = [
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
        if !(sends(|mix| mix.read) && sends(|mix| mix.write)) {
            for client in &mut scenario.clients {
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
