//! Finds a numeric setting of the design by its control's name, and changes it from the start of the run.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Lock, StepAction};
use netsplit_sim::ids::ClientId;
use netsplit_sim::protocol::Parameter;

use crate::design::setup::controls::{self, AppliesFrom, Control, Entry, Field, enter};
use crate::design::setup::settings::{self, Settings};
use crate::design::setup::sharding::PREFIX;
use crate::state::run::Run;

/// These change the requests rather than the design, and so does the mix of operations. The table couldn't compare their values.
const OF_REQUESTS: [&str; 8] =
    ["clients", "keys", "seed", "scan_keys", "zipf", "tenants", "exponent", "doubling_ms"];

/// `None` if the run has no such setting, or if the setting is locked or has no slider.
pub(super) fn find(run: &Run, name: &str) -> Option<Control> {
    if run.is_scripted() || run.has_shops() || OF_REQUESTS.contains(&name) || name.starts_with("mix_") {
        return None;
    }
    let client = (!run.names.clients.is_empty()).then_some(Settings::Client(ClientId(0)));
    [Settings::Protocol, Settings::Sharding, Settings::Cluster].into_iter().chain(client).find_map(|of| {
        let control = settings::controls(run, of).into_iter().find(|control| control.name == name)?;
        let is_of_clients = Some(of) == client;
        let is_load = is_of_clients && control.takes == AppliesFrom::Now;
        let is_locked = run.is_locked(Lock::Time)
            || run.is_locked(if is_of_clients { Lock::Workload } else { Lock::Protocol });
        let has_slider = matches!(control.field, Field::Number { least, reach, .. } if reach > least);
        (has_slider && !is_load && !is_locked).then_some(control)
    })
}

/// Gives a setting of `run` this value in `design`, for all nodes or clients and for the whole run.
pub(super) fn with_value(run: &Run, mut design: Scenario, name: &str, value: f64) -> Scenario {
    let entry = Entry::Number(value);
    let entered = |parameter: &Parameter, prefix, nodes| {
        let mut value = 0;
        enter(name, &entry, |form| controls::parameter(parameter, prefix, &mut value, nodes, form))
            .then_some(value)
    };
    let (group, nodes) = (design.group_size(), design.nodes.len() as u16);
    for parameter in &run.session.about().parameters {
        if let Some(value) = entered(parameter, "", group) {
            design.protocol.set(parameter, value, group);
            remove_from_script(&mut design, parameter.id, false);
            return design;
        }
    }
    for (parameter, _) in run.session.partitioning() {
        if let Some((value, chosen)) = entered(&parameter, PREFIX, nodes).zip(design.partitioning.as_mut()) {
            chosen.set(&parameter, value, nodes);
            remove_from_script(&mut design, parameter.id, true);
            design.clamp_counts();
            return design;
        }
    }
    enter(name, &entry, |form| {
        for client in &mut design.clients {
            controls::workload(client, &run.names.nodes, run.session.is_sharded(), form);
        }
        controls::cluster(&mut design, form);
    });
    design
}

/// A step that sets the parameter later would override the slider. A step for a single node is an event, so it stays.
fn remove_from_script(design: &mut Scenario, id: &str, is_of_sharding: bool) {
    design.script.retain_mut(|step| {
        let StepAction::Configure { node: None, parameters, partitioning } = &mut step.action else {
            return true;
        };
        if is_of_sharding {
            partitioning.remove(id)
        } else {
            parameters.remove(id)
        };
        !parameters.is_empty() || !partitioning.is_empty()
    });
}
