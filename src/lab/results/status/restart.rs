//! The status line's offer to restart the nodes that have crashed.

use netsplit_scenario::model::Lock;
use netsplit_sim::action::Action;
use netsplit_sim::frame::Status as NodeStatus;
use netsplit_sim::ids::NodeId;

use super::sharding_code::SHARDING;
use super::texts;
use crate::page::effect::Effect;
use crate::run::side::Side;
use crate::workspace::Workspace;

/// An assignment gets no offer, because choosing the next step is the student's job.
fn offered_nodes(workspace: &Workspace, side: Side) -> Vec<NodeId> {
    let run = &workspace.runs[side];
    if run.is_locked(Lock::Faults) || workspace.page.assignment().is_some() {
        return Vec::new();
    }
    let crashed = run
        .frame
        .nodes
        .iter()
        .filter(|node| node.status == NodeStatus::Down && run.is_present(node.id.into()))
        .map(|node| node.id);
    SHARDING.get().and_then(|code| (code.crashed_replicas)(run)).unwrap_or_else(|| crashed.collect())
}

/// The text of the button. `None` if there is nothing to restart.
pub fn label(workspace: &Workspace, side: Side) -> Option<String> {
    Some(match offered_nodes(workspace, side)[..] {
        [] => return None,
        [node] => texts::restart(workspace.runs[side].names.node(node)),
        [_, _] => texts::RESTART_BOTH.to_owned(),
        _ => texts::RESTART_ALL.to_owned(),
    })
}

/// Restarts the nodes at the playhead, as one step of undo.
pub fn accept(workspace: &mut Workspace, side: Side) {
    let actions = offered_nodes(workspace, side).into_iter().map(Action::Restart).collect();
    workspace.act_all(side, actions);
    // The button is about to disappear, so the focus needs another place.
    workspace.out.push(Effect::Show("status"));
}
