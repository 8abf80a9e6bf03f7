//! Separates a scenario into its faults, and a fault-free scenario that has the final map and load from the start.

use std::mem::take;

use netsplit_scenario::Scenario;
use netsplit_scenario::describe::fault_spans::CutTracker;
use netsplit_scenario::edit::templates;
use netsplit_scenario::model::names::Names;
use netsplit_scenario::model::{Client, Node, Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;
use netsplit_sim::setup::{Failover, Mix, Pace};
use netsplit_sim::time::Time;

use super::plan::modes;
use super::{WINDOW, faults, texts};
use crate::design::{network, script};
use crate::fault_search::is_intervention;
use crate::first_leader;

/// For each client of a scenario that has only scripted requests.
const REQUESTS_PER_SECOND: f64 = 8.0;

/// `notes` gets a sentence for each kind of change.
pub(super) fn split(original: &Scenario, notes: &mut Vec<String>) -> (Scenario, Vec<Step>) {
    let mut base = Scenario { seat: None, ..original.clone() };
    first_leader::move_to_front(&mut base);
    base.script = with_inherited_cuts(&base);
    (base.title, base.note, base.bookmarks) = Default::default();
    base.start_with_final_nodes();
    let was_spare = |name: &String| original.nodes.iter().any(|node| node.spare && node.name == *name);
    if base.nodes.iter().any(|node| !node.spare && was_spare(&node.name)) {
        notes.push(texts::NEWCOMERS_ARE_MEMBERS.to_owned());
    }
    let (faults, skips_steps) = script::take_faults(&mut base);
    let mut faults = faults::schedule(&base, faults, original.has_relocation(), notes);
    faults.extend(
        network::take_faults(&mut base, &original.network)
            .into_iter()
            .map(|action| Step { at: WINDOW.from, action }),
    );
    let without_work = faults.iter().find_map(|step| base.slowed_node_without_work(&step.action));
    notes.extend(without_work.map(|node| texts::skips_slowdown(&base.nodes[node.index()].name)));
    notes.extend(skips_steps.then(|| texts::SKIPS_STEPS.to_owned()));
    ensure_load(&mut base, notes);
    fit_clients(&mut base, notes);
    let replicas = base.group_size();
    modes().for_each(|mode| mode.ensure_replicas(&mut base));
    notes.extend((base.group_size() != replicas).then(|| texts::more_replicas(base.group_size())));
    (base, faults)
}

/// A client that gives up too early, or that stays with a crashed node, would hide the differences between the modes.
fn fit_clients(base: &mut Scenario, notes: &mut Vec<String>) {
    let is_limited = |client: &Client| match client.failover {
        Failover::Off => true,
        Failover::OwnSite => base.nodes.iter().any(|node| node.region != client.region),
        Failover::AnySite => false,
    };
    notes.extend(base.clients.iter().any(is_limited).then(|| texts::ADDS_FAILOVER.to_owned()));
    base.clients.iter_mut().for_each(|client| client.failover = Failover::AnySite);
    let impatient = base.clients.clone();
    templates::fit_client_timeouts(base);
    notes.extend((base.clients != impatient).then(|| texts::RAISES_TIMEOUTS.to_owned()));
}

/// Corrects the nodes' clocks, and returns the steps that make them wrong again.
pub(super) fn take_clock_errors(base: &mut Scenario) -> Vec<Step> {
    let mut steps = Vec::new();
    for (id, node) in (0..).map(NodeId).zip(&mut base.nodes) {
        let (ahead, drift) = (take(&mut node.clock_skew_ns), take(&mut node.clock_drift_ppm));
        if (ahead, drift) != (0, 0) {
            steps.push(Step { at: Time::ZERO, action: StepAction::Do(Action::SetClock(id, ahead, drift)) });
        }
    }
    steps
}

pub(crate) fn ensure_load(base: &mut Scenario, notes: &mut Vec<String>) {
    if base.clients.iter().all(|client| client.pace.is_absent()) {
        let Node { region, position, .. } = base.nodes[0];
        base.clients.push(Client { region, position, pace: Pace::Silent, ..base.new_client() });
        notes.push(texts::adds_client(&base.nodes[0].name));
    }
    let limited = base.clients.clone();
    for client in &mut base.clients {
        (client.starts, client.operations) = Default::default();
    }
    notes.extend((base.clients != limited).then(|| texts::LIFTS_LIMITS.to_owned()));
    if base.clients.iter().all(|client| client.pace == Pace::Silent || client.pace.is_absent()) {
        for client in base.clients.iter_mut().filter(|client| !client.pace.is_absent()) {
            client.pace = Pace::Open { per_second: REQUESTS_PER_SECOND };
            client.mix = Mix { read: 1, write: 1, ..Mix::default() };
        }
        notes.push(texts::adds_load(REQUESTS_PER_SECOND));
    }
}

/// The script, with the cuts that an endpoint gets by joining or by changing sites as steps of their own. Without them, an
/// endpoint that is in its final place from the start would bridge a partition.
fn with_inherited_cuts(scenario: &Scenario) -> Vec<Step> {
    let has_newcomers = scenario.nodes.iter().any(|node| node.spare)
        || scenario.clients.iter().any(|client| client.pace.is_absent());
    if !has_newcomers && !scenario.has_relocation() {
        return scenario.script.clone();
    }
    let endpoints = Names::of(scenario).endpoints();
    let (mut tracker, mut script) = (CutTracker::new(scenario, &endpoints), Vec::new());
    for step in &scenario.script {
        let before = tracker.cuts.clone();
        let mut actions = tracker.apply(&step.action);
        // An inherited cut ends with the neighbour's, without an action of its own.
        if matches!(step.action, StepAction::Do(Action::Heal(..) | Action::Partition(_))) {
            actions
                .extend(before.difference(&tracker.cuts).map(|&(a, b)| StepAction::Do(Action::Heal(a, b))));
        }
        let is_kept =
            !is_intervention(&step.action) || matches!(step.action, StepAction::Do(Action::Reshape(_)));
        if is_kept && !actions.contains(&step.action) {
            actions.insert(0, step.action.clone());
        }
        script.extend(actions.into_iter().map(|action| Step { at: step.at, action }));
    }
    script
}
