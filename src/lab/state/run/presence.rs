//! The nodes and clients that haven't joined yet or have left, which the map doesn't show.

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

    /// The nodes that count for a quorum.
    pub(crate) fn voters(&self) -> Vec<NodeId> {
        let mut voters = self.members();
        voters.retain(|node| !self.is_joining(*node) && !self.session.is_read_replica(*node));
        voters
    }
}
