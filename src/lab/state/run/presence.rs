//! The nodes and clients that haven't joined yet or have left, which the map doesn't show.

use netsplit_scenario::request_trace::RequestTrace;
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::protocol::MemberChange;

use super::Run;

impl Run {
    /// A sharded cluster's spare node is shown, on standby.
    pub(super) fn update_presence(&mut self) {
        let (cluster, is_sharded) = (self.session.cluster(), self.session.is_sharded());
        self.absent = self.names.endpoints();
        self.absent.retain(|one| cluster.is_absent(*one) && !(is_sharded && one.node().is_some()));
    }

    pub(crate) fn is_present(&self, endpoint: Endpoint) -> bool {
        !self.absent.contains(&endpoint)
    }

    /// The node's unfinished join or departure.
    pub(crate) fn member_change(&self, node: NodeId) -> Option<MemberChange> {
        self.session.cluster().member_changes().find(|change| change.node == node)
    }

    pub(crate) fn is_joining(&self, node: NodeId) -> bool {
        self.member_change(node).is_some_and(|change| change.is_join)
    }

    /// Whether a node gets a request's messages, although the request doesn't wait for it: a read replica, a node that has left,
    /// or a newcomer that the leader doesn't count yet. A request always needs the leader, and the node that its client sent it to.
    pub(crate) fn is_bystander(&self, trace: &RequestTrace, end: Endpoint) -> bool {
        let (Some(node), leader) = (end.node(), self.leader()) else { return false };
        let is_uncounted =
            leader.is_some_and(|leader| self.frame.nodes[leader.index()].replica.non_members.contains(&node));
        (self.session.is_read_replica(node) || !self.is_present(end) || is_uncounted && self.is_joining(node))
            && !self.frame.nodes[node.index()].replica.leads
            && !trace.hops.iter().any(|hop| hop.to == end && hop.from.client().is_some())
    }

    /// The nodes that count for a quorum.
    pub(crate) fn voters(&self) -> Vec<NodeId> {
        let mut voters = self.members();
        voters.retain(|node| self.is_voter(*node));
        voters
    }

    pub(crate) fn is_voter(&self, node: NodeId) -> bool {
        self.is_present(node.into()) && !self.is_joining(node) && !self.session.is_read_replica(node)
    }
}
