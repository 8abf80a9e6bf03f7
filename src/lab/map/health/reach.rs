//! Finds the nodes that are cut off from the nodes or clients that send them writes.

use netsplit_sim::frame::{NodeFrame, Status};
use netsplit_sim::ids::{Endpoint, NodeId};

use crate::state::run::Run;

/// By node: whether it is unreachable.
pub(super) fn unreachable(run: &Run) -> Vec<bool> {
    let (nodes, clients) = (&run.frame.nodes, &run.frame.clients);
    if run.cut_links().next().is_none() {
        return vec![false; nodes.len()];
    }
    // A crashed primary stays the primary until another node takes over, and its crash heals no link.
    let leaders = nodes.iter().filter(|node| node.replica.leads);
    let leader = run.leader().or(leaders.max_by_key(|node| node.replica.term).map(|node| node.id));
    let is_unreachable = |node: &NodeFrame| {
        let is_cut = |other: Endpoint| !run.is_connected(node.id.into(), other);
        match (node.replica.predecessor(), leader) {
            _ if node.replica.leads || !run.is_present(node.id.into()) => false,
            // These nodes never contact each other.
            _ if run.session.cluster().asks_all() => {
                !clients.is_empty() && clients.iter().all(|client| is_cut(client.id.into()))
            }
            // A chain passes writes on even if the acknowledgements don't get back.
            (Some(predecessor), _) => !run.carries(predecessor.into(), node.id.into()),
            // If the leader is cut off from a majority, then the leader is the one that can't be reached.
            (None, Some(leader)) => is_cut(leader.into()) && !is_majority_without(run, node.id, leader),
            (None, None) => {
                let others =
                    || nodes.iter().filter(|other| other.id != node.id && run.is_present(other.id.into()));
                others().all(|other| other.status == Status::Down || is_cut(other.id.into()))
                    && others().any(|other| is_cut(other.id.into()))
            }
        }
    };
    nodes.iter().map(is_unreachable).collect()
}

/// Whether a node's side of a partition has most of the nodes, but not the leader.
fn is_majority_without(run: &Run, node: NodeId, leader: NodeId) -> bool {
    let side = run.sides.of_node(node);
    let present = run.frame.nodes.iter().filter(|one| run.is_present(one.id.into()));
    side != run.sides.of_node(leader)
        && 2 * present.clone().filter(|one| run.sides.of_node(one.id) == side).count() > present.count()
}
