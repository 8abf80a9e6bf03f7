//! Makes the scenarios of a year: the user's design without its faults, one node to compare it with, and a combination to watch.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Overrides, Step, StepAction};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::ids::NodeId;
use netsplit_sim::setup::LinkQuality;
use netsplit_sim::time::Time;

use super::start;
use crate::all_modes::ensure_load;
use crate::design::{network, script};
use crate::replication_modes::{MODES, no_replication};
use crate::trial::{crashes, design_at};

/// The design that a run has at an instant, from a healthy start and on a network that loses nothing.
pub fn healthy(scenario: &Scenario, at: Time) -> Scenario {
    let mut design = Scenario { seat: None, ..scenario.clone() };
    design.script.retain(|step| step.at <= at);
    (design.title, design.note, design.bookmarks, design.locked) = Default::default();
    start_with_members(&mut design);
    script::take_faults(&mut design);
    network::take_faults(&mut design, &LinkQuality::default());
    // A link's own rate of loss may have been lower than the network's.
    for link in &mut design.links {
        link.quality = Overrides { loss: None, duplicate: None, reorder: None, ..link.quality };
    }
    ensure_load(&mut design, &mut Vec::new());
    design_at(&design, Time::ZERO)
}

/// Makes the final members the only nodes.
fn start_with_members(design: &mut Scenario) {
    let mut is_member: Vec<bool> = design.nodes.iter().map(|node| !node.spare).collect();
    design.script.retain(|step| {
        let StepAction::Do(Action::Reshape(change)) = &step.action else { return true };
        let (Reshape::Join(node) | Reshape::Leave(node) | Reshape::Remove(node)) = change else {
            return true;
        };
        is_member.get_mut(node.index()).into_iter().for_each(|one| *one = matches!(change, Reshape::Join(_)));
        false
    });
    design.nodes.iter_mut().for_each(|node| node.spare = false);
    for (node, _) in is_member.into_iter().enumerate().rev().filter(|(_, is_member)| !is_member) {
        design.remove_node(NodeId(node as u16));
    }
}

/// The first node of a [`healthy`] design, without replication.
pub fn single_node(design: &Scenario) -> Scenario {
    let mut single = Scenario { script: Vec::new(), partitioning: None, ..design.clone() };
    single.remove_sharding();
    single.sites.iter_mut().for_each(|site| site.replicas = 0);
    single.resize_nodes(1);
    let mode = MODES.iter().find(|mode| mode.id == no_replication().id);
    mode.expect("every preset is a mode").over(&single).0
}

/// A [`healthy`] design whose script crashes these nodes as a trial does. Also returns the period in which the last crash settles.
pub fn with_crashes(design: &Scenario, order: &[u16]) -> Option<(Scenario, [Time; 2])> {
    let (mut scenario, settling) = (design.clone(), crashes::settling_time(&start(design).ok()?));
    let mut at = Time::ZERO;
    for node in order {
        at += settling;
        scenario.script.push(Step { at, action: StepAction::Do(Action::Crash(NodeId(*node))) });
    }
    Some((scenario, [at, at + settling]))
}

/// A node that is alone at its site has the site's name, as on the map.
pub fn node_name(design: &Scenario, node: u16) -> &str {
    let site = design.site_of(NodeId(node).into()).filter(|site| design.nodes_at(*site).count() == 1);
    site.map_or(&design.nodes[usize::from(node)].name, |site| &design.sites[site.index()].name)
}
