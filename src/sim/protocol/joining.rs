//! How nodes join and leave a running cluster.

use crate::collections::node_set::Nodes;
use crate::ids::NodeId;

/// The membership changes that a protocol supports.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Joining {
    /// The protocol assumes a fixed group.
    Never,
    /// Spare nodes become full members, and any member can leave.
    Members,
    /// Spare nodes join and leave without a vote. They aren't in the count that [`super::Protocol::boot`] gets.
    ReadReplicas,
    /// The cluster's controller decides every change.
    Controller,
}

/// A join or a departure that the operator has asked for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MemberChange {
    pub node: NodeId,
    pub is_join: bool,
}

/// The operator's next step in a [`MemberChange`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextStep {
    /// Give this node the [`super::Order::Reshape`].
    Ask(NodeId),
    Wait,
    /// The node can't leave, for this reason, unless another one joins first.
    Refuse(&'static str),
    /// Clients may use the new node, or the old one may be switched off.
    Finish,
}

/// The nodes that exist now, as service discovery would list them. It says nothing about whether they respond.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Roster {
    /// The spare nodes that haven't joined yet, and the nodes that have left.
    pub absent: Nodes,
    /// The spare nodes that have been started, and haven't left.
    pub added: Nodes,
}
