//! Divides a script in two: moves, loads and settings belong to the design, and the rest are faults.

use std::mem::take;

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::ids::EndpointKind;
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Time;

use super::network;
use crate::fault_search::is_intervention;

/// Applies the design's steps from the start of the run. Returns the faults, and whether a step was neither and was dropped.
pub(crate) fn take_faults(base: &mut Scenario) -> (Vec<Step>, bool) {
    let (mut faults, mut skips_steps) = (Vec::new(), false);
    for step in take(&mut base.script) {
        let mut from_start = |action| base.script.push(Step { at: Time::ZERO, action });
        match step.action {
            StepAction::Do(Action::Site(site, SiteAction::Move(place))) => {
                base.sites[site.index()].place = place;
            }
            StepAction::Do(Action::Relocate(endpoint, site)) => base.put_at(endpoint, site),
            StepAction::Do(Action::Move(endpoint, to)) => match endpoint.kind() {
                EndpointKind::Node(id) => {
                    base.nodes.get_mut(id.index()).into_iter().for_each(|node| node.position = to);
                }
                EndpointKind::Client(id) => base.clients[id.index()].position = to,
            },
            StepAction::Do(Action::SetPace(client, pace)) => base.clients[client.index()].pace = pace,
            StepAction::Do(Action::Reshape(Reshape::Remove(_))) => faults.push(step),
            StepAction::Do(Action::Reshape(_)) if base.partitioning.is_some() => from_start(step.action),
            StepAction::Configure { .. } => from_start(step.action),
            StepAction::SetLink { .. } | StepAction::SetNetwork { .. } => {
                network::apply(base, &step.action);
            }
            StepAction::EditMessage { .. } | StepAction::SetTimeout { .. } => skips_steps = true,
            StepAction::Do(ref action) if action.is_about_a_message() || !is_intervention(&step.action) => {
                skips_steps = true;
            }
            _ => faults.push(step),
        }
    }
    (faults, skips_steps)
}
