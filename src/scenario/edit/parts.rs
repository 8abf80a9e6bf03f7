//! The parts of a scenario that a step can change, and the scenario that results from a script's changes.

use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::sites::SiteAction;
use netsplit_sim::time::Time;
use serde::{Deserialize, Serialize};

use crate::Scenario;
use crate::model::StepAction;

/// An assignment lists the parts that a student may change, so links store these by position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Part {
    Protocol,
    Nodes,
    Network,
    Clients,
    Faults,
}

impl Part {
    pub const ALL: [Self; 5] = [Self::Protocol, Self::Nodes, Self::Network, Self::Clients, Self::Faults];
}

/// The part that a step changes.
pub fn part_of(step: &StepAction) -> Part {
    match step {
        StepAction::Configure { .. } | StepAction::Do(Action::Configure(..) | Action::Reshape(_)) => {
            Part::Protocol
        }
        StepAction::SetLink { .. }
        | StepAction::SetNetwork { .. }
        | StepAction::Do(Action::SetLink(..) | Action::SetNetwork(_)) => Part::Network,
        StepAction::Do(Action::Move(one, _)) if one.node().is_some() => Part::Nodes,
        StepAction::Do(Action::Move(..) | Action::SetPace(..)) => Part::Clients,
        StepAction::Do(_)
        | StepAction::Command { .. }
        | StepAction::EditMessage { .. }
        | StepAction::SetTimeout { .. } => Part::Faults,
    }
}

/// The cluster that the user ended up with: every setting and move in the script applies from the start.
pub fn settled(mut scenario: Scenario, keeps_faults: bool) -> Scenario {
    for mut step in std::mem::take(&mut scenario.script) {
        match &step.action {
            StepAction::Do(Action::Site(site, SiteAction::Move(to))) => {
                scenario.sites[site.index()].place = *to;
            }
            StepAction::Configure { node: None, parameters, partitioning } if partitioning.is_empty() => {
                scenario.protocol.parameters.extend(parameters.clone());
            }
            action if part_of(action) == Part::Faults => scenario.script.extend(keeps_faults.then_some(step)),
            _ => {
                step.at = Time::ZERO;
                scenario.script.push(step);
            }
        }
    }
    scenario.script.put_in_order_by_key(|step| step.at);
    Scenario { note: String::new(), bookmarks: Vec::new(), locked: Default::default(), ..scenario }
}
