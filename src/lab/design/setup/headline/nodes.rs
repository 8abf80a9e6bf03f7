//! The sentence's first phrase: how many nodes are in the cluster.

use netsplit_experiments::design;
use netsplit_scenario::Scenario;
use netsplit_scenario::model::Lock;
use netsplit_sim::frame::Status;

use super::{Change, Choice, texts};
use crate::design::setup::change;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

const SIZES: [(usize, &str, &str, &str); 9] = [
    (1, "1", texts::NODES_1_EXPLAINED, texts::NODES_1_SYSTEM),
    (2, "2", texts::NODES_2_EXPLAINED, texts::NODES_2_SYSTEM),
    (3, "3", texts::NODES_3_EXPLAINED, texts::NODES_3_SYSTEM),
    (4, "4", texts::NODES_4_EXPLAINED, texts::NODES_4_SYSTEM),
    (5, "5", texts::NODES_5_EXPLAINED, texts::NODES_5_SYSTEM),
    (6, "6", texts::NODES_6_EXPLAINED, texts::NODES_6_SYSTEM),
    (7, "7", texts::NODES_7_EXPLAINED, texts::NODES_7_SYSTEM),
    (9, "9", texts::NODES_9_EXPLAINED, texts::NODES_9_SYSTEM),
    (32, "32", texts::NODES_32_EXPLAINED, texts::NODES_32_SYSTEM),
];

pub(super) fn counted(nodes: usize) -> String {
    if nodes == 1 { texts::ONE_NODE.to_owned() } else { texts::nodes(nodes) }
}

pub(super) fn phrase(run: &Run) -> String {
    match run.members().len() {
        1 if run.has_shops() => texts::ONE_SHOP.to_owned(),
        shops if run.has_shops() => texts::shops(shops),
        nodes if has_crashed_outsider(run) => texts::some_nodes(nodes, run.frame.nodes.len()),
        nodes => counted(nodes),
    }
}

/// Whether a crashed node is outside the cluster, for example because the controller has replaced it. The map marks a running
/// outsider as “standby”, but a crashed one looks like a member.
fn has_crashed_outsider(run: &Run) -> bool {
    let members = run.members();
    run.frame.nodes.iter().any(|node| {
        node.status == Status::Down && run.is_present(node.id.into()) && !members.contains(&node.id)
    })
}

pub(super) fn choices(run: &Run) -> Vec<Choice> {
    let members = run.members().len();
    let choice = |(count, id, explains, system)| Choice {
        says: counted(count),
        ..Choice::new(
            id,
            ["", explains, system],
            count == members && !has_crashed_outsider(run),
            Change::Nodes(count),
        )
    };
    SIZES.into_iter().filter(|(count, ..)| *count <= run.most_nodes()).map(choice).collect()
}

/// Replays the run with this many nodes from its start.
pub(crate) fn resize_cluster(workspace: &mut Workspace, side: Side, count: usize) {
    let now = workspace.runs[side].session.scenario().nodes.len();
    let scenario = change::changed(workspace, side, now as f64, count as f64, &|scenario, chosen, count| {
        design::resize(scenario, chosen, count as usize);
    });
    workspace.edit_from_start(side, scenario);
}

/// `scenario` is the run's, or a variant with the same replication mode.
pub(crate) fn resize(run: &Run, scenario: &mut Scenario, count: usize) {
    design::resize(scenario, run.chosen_mode, count);
}

/// Turns a single node into three, because the sentence would otherwise say “no replication” under every mode.
pub(crate) fn grow_for_replication(workspace: &mut Workspace, side: Side) {
    let run = &workspace.runs[side];
    let is_free = !run.has_shops() && !run.is_locked(Lock::Protocol) && workspace.page.assignment().is_none();
    if is_free && run.session.scenario().nodes.len() == 1 {
        workspace.begin_undo_group();
        resize_cluster(workspace, side, 3);
    }
}
