//! The controls for the parameters of sharding. They are generated from the schemes' descriptions.

use netsplit_gradebook::assignment::Permission;
use netsplit_protocols::partitioning::Partitioner;
use netsplit_scenario::model::{Partitioning, Scenario};
use netsplit_sim::layout::ShardSettings;
use netsplit_sim::protocol::Parameter;
use netsplit_sim::protocol::Settings as _;

use crate::design::setup::controls::{self, AppliesFrom, Control, Entry, Form};
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::state::workspace::locks::Lock;

/// Comes before the name of a parameter, as in scenarios.
pub(crate) const PREFIX: &str = "partitioning.";
/// The general parameters that decide where keys and the controller are. Like all of a scheme's own, they change the run from its start.
const FROM_START: [&str; 4] = ["replicas", "placement", "tag", "controllers"];

/// The parameters of the scheme, the most useful first.
pub(crate) fn controls(run: &Run) -> Vec<Control> {
    let nodes = run.names.nodes.len() as u16;
    let all = run.session.partitioning();
    let control = |(place, (parameter, mut value)): (usize, (Parameter, u64))| {
        let takes = if is_structural(place, &parameter) { AppliesFrom::Start } else { AppliesFrom::Now };
        controls::list(takes, |form| controls::parameter(&parameter, PREFIX, &mut value, nodes, form))
    };
    let mut controls: Vec<Control> = all.into_iter().enumerate().flat_map(control).collect();
    // The number of replicas, then the scheme's own, then the rest.
    let own = controls.len().saturating_sub(ShardSettings::parameters().len());
    if let Some(rest) = controls.get_mut(1..) {
        rest.rotate_right(own);
    }
    controls
}

/// Sets a parameter of the sharding. `false` if there is none of that name.
pub(crate) fn set(workspace: &mut Workspace, side: Side, control: &str, entry: &Entry) -> bool {
    let nodes = workspace.runs[side].names.nodes.len() as u16;
    let mut known = workspace.runs[side].session.partitioning().into_iter().enumerate();
    let found = known.find_map(|(place, (parameter, old))| {
        let mut new = old;
        let set = |form: &mut Form<'_>| controls::parameter(&parameter, PREFIX, &mut new, nodes, form);
        controls::enter(control, entry, set).then_some((place, parameter, old, new))
    });
    let Some((place, parameter, old, new)) = found else { return false };
    if new == old {
        return true;
    }
    if is_structural(place, &parameter) || workspace.runs[side].is_at_start() {
        let mut scenario = workspace.runs[side].session.scenario().clone();
        if let Some(chosen) = &mut scenario.partitioning {
            chosen.set(&parameter, new, nodes);
        }
        scenario.clamp_counts();
        workspace.page.undo_side_effects(&mut scenario);
        workspace.edit_from_start(side, scenario);
    } else if workspace.allows(side, Lock::Protocol) && !workspace.page.forbids(Permission::Sharding) {
        workspace.configure_sharding(side, parameter.id, new);
    }
    true
}

/// Whether a parameter decides where keys are placed. `place` is its index among all parameters.
fn is_structural(place: usize, parameter: &Parameter) -> bool {
    place >= ShardSettings::parameters().len() || FROM_START.contains(&parameter.id)
}

pub(crate) fn change_scheme(scenario: &mut Scenario, to: Option<&'static Partitioner>) {
    let Some(to) = to else {
        scenario.partitioning = None;
        scenario.remove_sharding();
        scenario.clamp_counts();
        return;
    };
    let about = (to.about)();
    let old = scenario.partitioning.take();
    let mut chosen = Partitioning::new(about.id);
    if let Some(old) = old {
        chosen.parameters = old.parameters;
        let known: Vec<_> = ShardSettings::parameters().into_iter().chain(about.parameters).collect();
        chosen.parameters.retain(|id, _| known.iter().any(|parameter| parameter.id == id));
        if about.ordered {
            chosen.blocks = old.blocks;
        }
    }
    scenario.partitioning = Some(chosen);
    scenario.clamp_counts();
}
