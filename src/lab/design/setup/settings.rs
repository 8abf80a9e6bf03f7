//! Lists the controls of a run, and applies their values. At time zero a change belongs to the scenario itself. Later, a
//! setting that can change in a running cluster becomes a step at the playhead, and any other setting replays the run.

use netsplit_scenario::model::{Lock, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::protocol::{Level, Parameter};

use super::controls::{self, AppliesFrom, Control, Entry, enter, list};
use super::{data_type, sharding, texts};
use crate::state::run::Run;
use crate::state::run::selection::Target;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::state::workspace::editing::Reach;

/// The prefix of a client's control whose name the protocol has too, such as a timeout.
const OF_CLIENT: &str = "client_";
pub(crate) const WRITE_SHARE: &str = "write_share";
/// The settings of clients, links and nodes that few designs need. They are under “More”.
const RARE: [&str; 11] = [
    "mix_read",
    "mix_write",
    "hedge_ms",
    "breaker",
    "breaker_ms",
    "retry_budget",
    "duplicate",
    "reorder",
    "price",
    "holds",
    "shed_ms",
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Settings {
    /// The protocol's parameters, without its deliberate flaw.
    Protocol,
    Flaw,
    /// The sharding parameters, without the choice of scheme.
    Sharding,
    Network,
    Cluster,
    Client(ClientId),
}

pub fn controls(run: &Run, of: Settings) -> Vec<Control> {
    let mut scenario = run.scenario_now();
    match of {
        Settings::Protocol | Settings::Flaw => {
            let (about, mut values) = (run.session.about(), run.session.parameters(NodeId(0)));
            let mut all = list(AppliesFrom::Now, |form| {
                controls::parameters(about, &mut values, scenario.group_size(), form);
            });
            all.retain(|control| (control.name == Parameter::FLAW) == (of == Settings::Flaw));
            all
        }
        Settings::Sharding => sharding::controls(run),
        Settings::Network => list(AppliesFrom::Now, |form| controls::network(&mut scenario.network, form)),
        Settings::Cluster => list(AppliesFrom::Start, |form| controls::cluster(&mut scenario, form)),
        Settings::Client(client) => {
            let (is_sharded, client) = (run.session.is_sharded(), &mut scenario.clients[client.index()]);
            let mut all = list(AppliesFrom::Now, |form| controls::pace(&mut client.pace, form));
            all.extend(list(AppliesFrom::Start, |form| {
                controls::write_share(&mut client.mix, form);
                controls::workload(client, &run.names.nodes, is_sharded, form);
            }));
            all.retain_mut(|control| keep_supported_levels(run, control));
            let parameters = &run.session.about().parameters;
            for Control { name, .. } in &mut all {
                if parameters.iter().any(|parameter| parameter.id == name.trim_end_matches("_ms")) {
                    name.insert_str(0, OF_CLIENT);
                }
            }
            all
        }
    }
}

/// Removes the levels that the protocol can't honour from a control. Returns whether the control still offers a choice.
fn keep_supported_levels(run: &Run, control: &mut Control) -> bool {
    let (Some(kind), controls::Field::Choice { of, .. }) =
        (control.name.strip_suffix("_level"), &mut control.field)
    else {
        return true;
    };
    let is_supported = |level: &Level| run.session.supports_level(*level, kind == "read");
    of.retain(|(id, _)| Level::ALL.into_iter().filter(is_supported).any(|level| level.id() == id));
    of.len() > 1
}

/// Whether a control imitates a detail of real systems.
pub fn is_advanced(run: &Run, control: &Control) -> bool {
    run.session.profile().advanced_parameters.contains(&control.name.trim_end_matches("_ms"))
}

/// Whether a control belongs under “More”: it is advanced or rare, or it has no effect on the present design.
pub fn is_folded(run: &Run, control: &Control) -> bool {
    is_advanced(run, control)
        || RARE.contains(&control.name.as_str())
        || unused_switch(run, control).is_some()
}

/// The title of the parameter that leaves a control of the protocol without effect.
fn unused_switch(run: &Run, control: &Control) -> Option<&'static str> {
    let id = control.name.trim_end_matches("_ms");
    let (_, switch) = run.session.profile().dependent_parameters.iter().find(|(own, _)| *own == id)?;
    let parameter = run.session.about().parameters.iter().find(|parameter| parameter.id == *switch)?;
    (run.parameter(NodeId(0), switch) == Some(0)).then_some(parameter.title)
}

/// A sentence about the other setting that a control needs to have an effect. `all` are the controls of its group.
pub fn need(run: &Run, control: &Control, all: &[Control]) -> Option<String> {
    let is = |name: &str, value: f64| {
        all.iter().any(|one| one.name == name && one.value() == Entry::Number(value))
    };
    match control.name.as_str() {
        "batch" if is("linger_ms", 0.0) => Some(texts::NEEDS_BATCH_DELAY.to_owned()),
        "linger_ms" if is("batch", 1.0) => Some(texts::NEEDS_BATCH_SIZE.to_owned()),
        "scan_keys" if is("mix_scan", 0.0) => Some(texts::NEEDS_SCANS.to_owned()),
        _ => unused_switch(run, control).map(texts::needs_another),
    }
}

/// How many of the parameters under “More” differ from their defaults.
pub fn advanced_in_use(run: &Run) -> usize {
    let (session, nodes) = (&run.session, run.session.scenario().group_size());
    let is_in_use = |(parameter, value): &(&Parameter, u64)| {
        session.profile().advanced_parameters.contains(&parameter.id)
            && *value != parameter.range.default_value(nodes)
    };
    session.about().parameters.iter().zip(session.parameters(NodeId(0))).filter(is_in_use).count()
}

/// Whether a control is the share of an operation that the protocol refuses with its current parameters.
pub fn refuses(run: &Run, control: &Control) -> bool {
    let calls = run.session.supported_calls();
    let mut refused = CallKind::ALL.into_iter().filter(|kind| !calls.contains(kind));
    refused.any(|kind| control.name.strip_prefix("mix_") == Some(kind.name()))
}

/// Sets a parameter of the protocol, on one node or on all. `false` if there is none of that name.
pub(super) fn set_parameter(
    workspace: &mut Workspace,
    side: Side,
    of: Option<NodeId>,
    name: &str,
    entry: &Entry,
) -> bool {
    let (about, nodes) =
        (workspace.runs[side].session.about().clone(), workspace.runs[side].session.scenario().group_size());
    let old = workspace.runs[side].session.parameters(of.unwrap_or(NodeId(0)));
    let mut new = old.clone();
    let known = enter(name, entry, |form| controls::parameters(&about, &mut new, nodes, form));
    let choices = netsplit_protocols::find(about.id).map_or(&[][..], |entry| entry.controller_choices);
    let needs_controller =
        |place: usize, values: &[u64]| about.parameters[place].is_one_of(choices, values[place]);
    let calls = |values: &[u64]| {
        netsplit_protocols::find(about.id).map_or_else(Vec::new, |entry| (entry.calls)(&values.into()))
    };
    let changes_data_type = data_type::update_of(&calls(&old)) != data_type::update_of(&calls(&new));
    let may_change_load =
        !workspace.runs[side].is_locked(Lock::Workload) && workspace.page.assignment().is_none();
    match (0..new.len()).find(|place| new[*place] != old[*place]) {
        None => {}
        Some(place) if changes_data_type && of.is_none() && may_change_load => {
            let (mut scenario, parameter) =
                (workspace.runs[side].session.scenario().clone(), &about.parameters[place]);
            scenario.protocol.set(parameter, new[place], nodes);
            scenario.script.retain_mut(|step| {
                let StepAction::Configure { parameters, partitioning, .. } = &mut step.action else {
                    return true;
                };
                parameters.remove(parameter.id);
                !parameters.is_empty() || !partitioning.is_empty()
            });
            data_type::fit_updates(&mut scenario, &calls(&new));
            if workspace.edit_from_start(side, scenario) {
                workspace.report_removal(texts::LOAD_FITS_DATA_TYPE);
            }
        }
        Some(place) if needs_controller(place, &old) != needs_controller(place, &new) => {
            let mut scenario = workspace.runs[side].session.scenario().clone();
            scenario.protocol.set(&about.parameters[place], new[place], nodes);
            scenario.fit_script_to_controller();
            workspace.edit_from_start(side, scenario);
        }
        // A comparison is about whole runs, whose metrics would hardly show a change from now on.
        Some(place)
            if of.is_none()
                && (workspace.runs[side].is_at_start()
                    || workspace.page.has_tools() && workspace.runs.is_comparing()) =>
        {
            let mut scenario = workspace.runs[side].session.scenario().clone();
            scenario.protocol.set(&about.parameters[place], new[place], nodes);
            workspace.edit_from_start(side, scenario);
        }
        Some(_) => {
            workspace.act_in_group(side, Reach::ThisRun, Action::Configure(of, new.into()));
        }
    }
    known
}

/// Sets anything else. The network and paces can change in a running cluster; the rest changes the run from its
/// start.
pub(super) fn set_scenario(
    workspace: &mut Workspace,
    side: Side,
    clients: &[ClientId],
    name: &str,
    entry: &Entry,
) -> bool {
    let old = workspace.runs[side].scenario_now();
    let (mut new, is_sharded) = (old.clone(), workspace.runs[side].session.is_sharded());
    let known = enter(name.trim_start_matches(OF_CLIENT), entry, |form| {
        controls::network(&mut new.network, form);
        if let Some(first) = clients.first() {
            let mut pace = new.clients[first.index()].pace;
            controls::pace(&mut pace, form);
            // All chosen clients get the pace of the first.
            if pace != new.clients[first.index()].pace {
                let present = clients
                    .iter()
                    .filter(|client| *client == first || !old.clients[client.index()].pace.is_absent());
                present.for_each(|client| new.clients[client.index()].pace = pace);
            }
        }
        for client in clients {
            let client = &mut new.clients[client.index()];
            controls::write_share(&mut client.mix, form);
            controls::workload(client, &workspace.runs[side].names.nodes, is_sharded, form);
        }
        controls::cluster(&mut new, form);
    });
    if !workspace.runs[side].is_at_start() {
        let clients = new.clients.iter().zip(&old.clients).enumerate();
        let paces = clients.filter(|(_, (new, old))| new.pace != old.pace);
        let mut actions: Vec<Action> =
            paces.map(|(place, (new, _))| Action::SetPace(ClientId(place as u16), new.pace)).collect();
        if new.network != old.network {
            actions.push(Action::SetNetwork(new.network));
        }
        if !actions.is_empty() {
            for action in actions {
                workspace.act_in_group(side, Reach::ThisRun, action);
            }
            return true;
        }
        // Keep the initial network and paces, rather than those that the script sets later.
        let initial = workspace.runs[side].session.scenario();
        new.network = initial.network;
        new.clients.iter_mut().zip(&initial.clients).for_each(|(client, initial)| client.pace = initial.pace);
    }
    if known {
        workspace.edit_from_start(side, new);
    }
    known
}

/// Sets a control in the menu of a node or a link. For a cable, `links` are its individual links.
pub(crate) fn enter_on(
    workspace: &mut Workspace,
    side: Side,
    on: Target,
    links: Vec<(Endpoint, Endpoint)>,
    name: &str,
    entry: &Entry,
) {
    workspace.begin_undo_group();
    match on {
        Target::Endpoint(endpoint) => {
            if let Some(node) = endpoint.node() {
                enter_on_node(workspace, side, node, name, entry);
            }
        }
        Target::Link(a, b) => {
            let Some(old) = workspace.runs[side].link(a, b).map(|link| link.quality) else { return };
            let mut new = old;
            enter(name, entry, |form| controls::link(&mut new, form));
            if new != old {
                // A round trip that this link only shares must not become its own.
                new.round_trip = new.round_trip.filter(|_| new.round_trip != old.round_trip);
                for (a, b) in links {
                    workspace.act_in_group(side, Reach::ThisRun, Action::SetLink(a, b, new));
                }
            }
        }
        Target::Site(_) | Target::Message(_) => {}
    }
}

fn enter_on_node(workspace: &mut Workspace, side: Side, id: NodeId, name: &str, entry: &Entry) {
    let Some(node) = workspace.runs[side].frame.nodes.get(id.index()) else { return };
    let (mut slow, mut ahead_ns, mut drift_ppm) = (node.slow, node.clock_ahead_ns, node.clock_drift_ppm);
    if enter(name, entry, |form| controls::speed(&mut slow, form)) {
        workspace.act_in_group(side, Reach::ThisRun, Action::Slow(id, slow));
    } else if enter(name, entry, |form| controls::clock(&mut ahead_ns, &mut drift_ppm, form)) {
        workspace.act_in_group(side, Reach::ThisRun, Action::SetClock(id, ahead_ns, drift_ppm));
    } else if !set_parameter(workspace, side, Some(id), name, entry) {
        let mut scenario = workspace.runs[side].session.scenario().clone();
        let may_wait = controls::may_wait(&scenario, id);
        let node = &mut scenario.nodes[id.index()];
        if enter(name, entry, |form| controls::node(node, may_wait, form)) {
            workspace.edit_from_start(side, scenario);
        }
    }
}
