//! How a replica responds to a client's health check. See [`super::Protocol::readiness`].

use crate::collections::node_set::Nodes;
use crate::history::Call;
use crate::ids::NodeId;
use crate::level::Level;

/// Asks whether a request would be served. It takes the request's path through the cluster, but changes nothing.
#[derive(Clone, Copy, Debug)]
pub struct HealthCheck {
    pub call: Call,
    pub level: Level,
    /// The node that forwarded the check, unless it came from the client.
    pub forwarded_by: Option<NodeId>,
    /// This node, and the peers that have responded to its pings for this check.
    pub reached: Nodes,
}

impl HealthCheck {
    /// A check that `node` has just received from a client.
    pub fn new(node: NodeId, call: Call, level: Level) -> Self {
        Self { call, level, forwarded_by: None, reached: Nodes::default().with(node) }
    }

    pub fn is_read(&self) -> bool {
        matches!(self.call, Call::Read { .. })
    }
}

/// The way in which a replica would handle a request, judging by its own state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Readiness {
    Serves,
    Forwards(NodeId),
    Redirects(NodeId),
    /// It needs more of these peers. The node pings them, and asks the replica again after each response.
    Awaits(Nodes),
    /// It can't serve the request, for example because it knows no leader.
    Unavailable,
}

impl Readiness {
    /// For a replica that serves a request once it has a quorum of `peers`.
    pub fn with_quorum(has_quorum: bool, peers: Nodes) -> Self {
        if has_quorum { Self::Serves } else { Self::Awaits(peers) }
    }
}
