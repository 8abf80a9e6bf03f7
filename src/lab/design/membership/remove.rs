//! Plans the removal of a node or a client.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::Lock;
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::frame::Status;
use netsplit_sim::ids::{Endpoint, EndpointKind, NodeId};
use netsplit_sim::protocol::Joining;
use netsplit_sim::setup::Pace;

use super::plan::{Change, Plan};
use super::texts;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

pub fn plan_removal(workspace: &Workspace, side: Side, endpoint: Endpoint) -> Plan {
    let run = &workspace.runs[side];
    let clients = run.frame.clients.iter().filter(|client| run.is_present(client.id.into()));
    match endpoint.kind() {
        _ if !run.names.has(endpoint) || !run.is_present(endpoint) => Plan::refused(texts::NOT_IN_CLUSTER),
        EndpointKind::Node(id) => node(workspace, side, id).if_allowed(workspace, side, Lock::Protocol),
        EndpointKind::Client(_) if clients.count() == 1 => Plan::refused(texts::LAST_CLIENT),
        EndpointKind::Client(id) => Plan::new(
            texts::CLIENT_LEAVES,
            Change::Act(Action::SetPace(id, Pace::Absent)),
        )
        .if_allowed(workspace, side, Lock::Workload),
    }
}

fn node(workspace: &Workspace, side: Side, node: NodeId) -> Plan {
    let run = &workspace.runs[side];
    let (scenario, members, replicas) = (run.session.scenario(), run.members(), run.session.group_size());
    let is_staying = |other: &NodeId| *other != node && run.member_change(*other).is_none();
    // A gesture goes to both runs of a comparison, so if one renumbers its nodes, the other has to as well.
    let mut runs = workspace.runs.sides().iter().map(|each| &workspace.runs[*each]);
    if !members.contains(&node) {
        Plan::refused(texts::NOT_IN_CLUSTER)
    } else if run.member_change(node).is_some_and(|change| !change.is_join) {
        Plan::refused(texts::ALREADY_LEAVING)
    } else if !members.iter().any(is_staying) {
        Plan::refused(texts::LAST_NODE)
    } else if workspace.page.assignment().is_some()
        || !runs.all(|run| can_leave(run.session.scenario(), node))
    {
        Plan::replay(workspace, side, &|scenario| scenario.remove_node(node))
    } else if scenario.partitioning.is_none() {
        Plan::new(texts::NODE_LEAVES, Change::Act(Action::Reshape(Reshape::Leave(node))))
    } else if members.len() <= usize::from(replicas) {
        Plan::refused(texts::needs_its_nodes(replicas))
    } else {
        let is_down = run.frame.nodes[node.index()].status == Status::Down;
        Plan::new(
            if is_down { texts::IS_REPLACED } else { texts::HANDS_OVER },
            Change::Reshape { node, is_join: false },
        )
    }
}

fn can_leave(scenario: &Scenario, node: NodeId) -> bool {
    match scenario.joining() {
        Joining::Members => true,
        Joining::ReadReplicas => scenario.nodes.get(node.index()).is_some_and(|node| node.spare),
        _ => scenario.partitioning.is_some(),
    }
}
