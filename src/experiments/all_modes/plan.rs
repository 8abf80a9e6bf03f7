//! Builds the two scenarios of each mode, or says why the mode can't run them.

use netsplit_protocols::SINGLE_COPY;
use netsplit_protocols::profile::Offered;
use netsplit_scenario::describe::{self, Phrasing};
use netsplit_scenario::edit::templates;
use netsplit_scenario::model::names::Names;
use netsplit_scenario::model::{ParameterValue, ProtocolChoice, Step, StepAction};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::{CallKind, HISTORY_LIMIT};
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Level;
use netsplit_sim::setup::Pace;

use super::{END, Table, baseline, faults, texts};
use crate::first_leader;
use crate::replication_modes::{MODES, ReplicationMode, initial_nodes};

/// It leads first in every mode, and takes the leader's place in the modes that have no single leader.
const FIRST: NodeId = NodeId(0);
/// A note names this many steps.
const NAMED_STEPS: usize = 4;

/// The table's modes, in the order of its rows.
pub fn modes() -> impl Iterator<Item = &'static ReplicationMode> {
    let mut modes: Vec<_> = MODES.iter().filter(|mode| mode.comparison_rank.is_some()).collect();
    modes.put_in_order_by_key(|mode| mode.comparison_rank);
    modes.into_iter()
}

/// Like [`ReplicationMode::led_by_first_node`], but the result doesn't depend on the scenario's own protocol settings.
fn with_standard_settings(mode: &ReplicationMode, scenario: &Scenario) -> (Scenario, Vec<Step>) {
    let mut reset = scenario.clone();
    if reset.protocol.name == mode.protocol {
        reset.protocol = ProtocolChoice::named(mode.protocol);
    }
    reset.script.retain_mut(|step| {
        let StepAction::Configure { parameters, partitioning, .. } = &mut step.action else { return true };
        parameters.clear();
        !partitioning.is_empty()
    });
    for client in &mut reset.clients {
        (client.read_level, client.write_level) = (Level::Default, Level::Default);
    }
    let (mut scenario, dropped) = mode.led_by_first_node(&reset);
    first_leader::elect_first_node(&mut scenario);
    templates::fit_to_distances(&mut scenario);
    (scenario, dropped)
}

/// The scenario with the settings that the mode's row was measured with, and the steps that don't apply to the mode.
pub fn adopted(mode: &ReplicationMode, scenario: &Scenario) -> (Scenario, Vec<Step>) {
    let measured = with_standard_settings(mode, &baseline::split(scenario, &mut Vec::new()).0).0;
    let (mut scenario, dropped) =
        with_standard_settings(mode, &Scenario { partitioning: measured.partitioning, ..scenario.clone() });
    // The timeouts suit the final map.
    let timeouts = measured
        .protocol
        .parameters
        .into_iter()
        .filter(|(_, value)| matches!(value, ParameterValue::Time(_)));
    scenario.protocol.parameters.extend(timeouts);
    for (client, measured) in scenario.clients.iter_mut().zip(measured.clients) {
        client.timeout = measured.timeout;
    }
    (scenario, dropped)
}

pub(super) struct Plan {
    base: Scenario,
    /// The scenario's own faults, on the comparison's schedule.
    faults: Vec<Step>,
    /// Wrong clocks are a fault too, whichever other fault the table has.
    clock_errors: Vec<Step>,
    cuts_off_leader: bool,
    notes: Vec<String>,
}

impl Plan {
    pub(super) fn new(scenario: &Scenario, cuts_off_leader: bool) -> Self {
        let mut notes = Vec::new();
        let (mut base, faults) = baseline::split(scenario, &mut notes);
        let clock_errors = baseline::take_clock_errors(&mut base);
        notes.extend((!clock_errors.is_empty()).then(|| texts::CORRECTS_CLOCKS.to_owned()));
        let cuts_off_leader = cuts_off_leader || faults.is_empty();
        Self { base, faults, clock_errors, cuts_off_leader, notes }
    }

    pub(super) fn empty_table(&self) -> Table {
        let place = self.place(FIRST);
        let has_clients = faults::separate_site(&self.base, FIRST).is_none()
            && !faults::clients_cut_off_with(&self.base, FIRST).is_empty();
        let cut_off = if has_clients { texts::cut_off_with_clients(&place) } else { texts::cut_off(&place) };
        let (fault, note) = match (self.cuts_off_leader, faults::separate_site(&self.base, FIRST)) {
            (false, _) => (texts::WITH_OWN_FAULTS.to_owned(), texts::own_faults(self.describe(&self.faults))),
            _ if self.base.partitioning.is_some() => (texts::with_place_cut_off(&place), cut_off),
            (true, Some(_)) => (texts::WITH_SITE_CUT_OFF.to_owned(), cut_off),
            (true, None) => (texts::WITH_LEADER_CUT_OFF.to_owned(), cut_off),
        };
        Table {
            halves: [texts::WITHOUT_FAULTS.to_owned(), fault],
            has_own_faults: !self.faults.is_empty(),
            notes: [note].into_iter().chain(self.notes.iter().cloned()).collect(),
            rows: Vec::new(),
            has_stopped_runs: false,
        }
    }

    pub(super) fn healthy(&self, mode: &ReplicationMode) -> Result<Scenario, String> {
        let is_shardable =
            netsplit_protocols::find(mode.protocol).is_some_and(|entry| entry.sharded.is_some());
        let needed = if mode.offered == Offered::FromThreeNodes { 3 } else { 2 };
        if self.base.partitioning.is_some() && !is_shardable {
            return Err(texts::NOT_SHARDABLE.to_owned());
        }
        if initial_nodes(&self.base) < needed {
            return Err(texts::needs_nodes(needed));
        }
        let scenario = with_standard_settings(mode, &self.base).0;
        let loses_requests =
            scenario.clients.iter().zip(&self.base.clients).any(|(new, old)| new.mix != old.mix);
        if loses_requests {
            return Err(texts::NO_TRANSACTIONS.to_owned());
        }
        check_load(scenario.clone())?;
        Ok(scenario)
    }

    /// `leader` is that of the mode's healthy run. `notes` gets the ways in which this mode's faults differ from the table's.
    pub(super) fn faulty(
        &self,
        mode: &ReplicationMode,
        leader: Option<NodeId>,
        notes: &mut Vec<String>,
    ) -> Scenario {
        let (mut scenario, leader) = (self.base.clone(), leader.unwrap_or(FIRST));
        let mut steps = if self.cuts_off_leader {
            vec![faults::cut_off(&self.base, leader)]
        } else {
            self.faults.clone()
        };
        if leader != FIRST {
            notes.push(texts::other_leader(mode.says, &self.base.nodes[leader.index()].name));
        }
        steps.extend(faults::repairs(&self.base, &steps));
        let has_leader = netsplit_protocols::find(mode.protocol).is_some_and(|entry| entry.has_leader);
        if !has_leader && steps.iter().any(|step| !step.action.roles().is_empty()) {
            steps.iter_mut().for_each(|step| step.action = step.action.with_roles(&|_| Some(FIRST)));
            notes.push(texts::no_leader(mode.says, &self.base.nodes[FIRST.index()].name));
        }
        scenario.script.extend(self.clock_errors.iter().cloned().chain(steps));
        let (scenario, dropped) = with_standard_settings(mode, &scenario);
        notes.extend((!dropped.is_empty()).then(|| texts::dropped(mode.says, self.describe(&dropped))));
        scenario
    }

    fn place(&self, node: NodeId) -> String {
        let names = Names::of(&self.base);
        faults::separate_site(&self.base, node).map_or(names.node(node), |site| names.site(site)).to_owned()
    }

    fn describe(&self, steps: &[Step]) -> String {
        let about = (netsplit_protocols::find(&self.base.protocol.name).unwrap_or(&SINGLE_COPY).about)();
        let names = Names::of(&self.base);
        let label = |step: &Step| describe::step(&names, &about, &step.action, Phrasing::Label(&self.base));
        let mut labels: Vec<String> = steps.iter().take(NAMED_STEPS).map(label).collect();
        labels.extend((steps.len() > NAMED_STEPS).then(|| texts::more_steps(steps.len() - NAMED_STEPS)));
        labels.join("; ")
    }
}

/// Refuses a load that the mode doesn't support, because its refusals would look like an outage. It also refuses a
/// load that is bound to fill the history, because finding that out by running it takes seconds for each mode.
fn check_load(scenario: Scenario) -> Result<(), String> {
    let session = Session::new(scenario)
        .map_err(|problems| texts::invalid(problems.first().map(ToString::to_string).unwrap_or_default()))?;
    let supported = session.supported_calls();
    let active = session
        .scenario()
        .clients
        .iter()
        .filter(|client| client.pace != Pace::Silent && !client.pace.is_absent());
    let mut weights = active.map(|client| client.mix).flat_map(|mix| {
        [
            (CallKind::Cas, mix.cas),
            (CallKind::Add, mix.add),
            (CallKind::Insert, mix.insert),
            (CallKind::Remove, mix.remove),
            (CallKind::Delete, mix.delete),
        ]
    });
    let per_second: f64 = session.scenario().clients.iter().filter_map(|client| client.pace.rate()).sum();
    let operations = per_second * END.as_ms() / 1_000.0;
    match weights.find(|(kind, weight)| *weight > 0 && !supported.contains(kind)) {
        Some((kind, _)) => Err(texts::unsupported(describe::call_kind(kind))),
        None if operations >= HISTORY_LIMIT as f64 => Err(texts::TOO_MANY_EVENTS.to_owned()),
        None => Ok(()),
    }
}
