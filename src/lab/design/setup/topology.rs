//! Edits the topology: which nodes and sites there are, and their names. These changes apply from the start of the run.

use netsplit_experiments::design;
use netsplit_scenario::Scenario;
use netsplit_sim::ids::EndpointKind;

use crate::state::run::selection::Target;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

pub(crate) fn change(workspace: &mut Workspace, side: Side, change: &dyn Fn(&mut Scenario)) {
    let scenario = changed(workspace, side, change);
    workspace.begin_undo_group();
    workspace.edit_from_start(side, scenario);
}

/// The changed cluster keeps its replication mode, so that “every backup” includes a new node.
pub(crate) fn changed(workspace: &Workspace, side: Side, change: &dyn Fn(&mut Scenario)) -> Scenario {
    let run = &workspace.runs[side];
    let mut scenario = run.session.scenario().clone();
    change(&mut scenario);
    if scenario.nodes.len() != run.names.nodes.len() {
        design::keep_mode(run.session.scenario(), run.chosen_mode, &mut scenario);
        workspace.page.undo_side_effects(&mut scenario);
    }
    scenario
}

pub fn rename(workspace: &mut Workspace, side: Side, target: Target, name: &str) {
    let name = name.split_whitespace().collect::<Vec<_>>().join("-");
    change(workspace, side, &|scenario| {
        let old = match target {
            Target::Site(site) => scenario.sites.get_mut(site.index()).map(|site| &mut site.name),
            Target::Endpoint(endpoint) => match endpoint.kind() {
                EndpointKind::Node(id) => scenario.nodes.get_mut(id.index()).map(|node| &mut node.name),
                EndpointKind::Client(id) => {
                    scenario.clients.get_mut(id.index()).map(|client| &mut client.name)
                }
            },
            Target::Link(..) | Target::Message(_) => None,
        };
        old.into_iter().for_each(|old| old.clone_from(&name));
    });
}

pub fn retitle(workspace: &mut Workspace, side: Side, title: &str) {
    change(workspace, side, &|scenario| scenario.title = title.trim().to_owned());
    workspace.example = None;
}
