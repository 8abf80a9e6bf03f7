//! Roles, which a script step can name in place of a node: `leader` and `old-leader`.
//!
//! A step stores a role as a node id that no real node has. The runner replaces it when the step's time comes, so the
//! simulator never sees one.

use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, NodeId};

use super::StepAction;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// The leader or primary at the time of the step: see [`netsplit_sim::frame::Frame::leader`].
    Leader,
    /// The node that `leader` last stood for in an earlier step.
    OldLeader,
}

impl Role {
    pub const ALL: [Self; 2] = [Self::Leader, Self::OldLeader];

    /// Its name in a file.
    pub fn name(self) -> &'static str {
        match self {
            Self::Leader => "leader",
            Self::OldLeader => "old-leader",
        }
    }

    /// The id that stands for it in a step.
    pub fn id(self) -> NodeId {
        NodeId(0x7FFE + self as u16)
    }

    /// `None` for a real node or a client.
    pub fn of(endpoint: Endpoint) -> Option<Self> {
        Self::ALL.into_iter().find(|role| endpoint == role.id().into())
    }
}

impl StepAction {
    pub fn roles(&self) -> Vec<Role> {
        self.endpoints().into_iter().filter_map(Role::of).collect()
    }

    /// This step with nodes in place of its roles. A role stays if `node_of` returns `None`.
    #[must_use]
    pub fn with_roles(&self, node_of: &dyn Fn(Role) -> Option<NodeId>) -> Self {
        let with = |node: NodeId| Role::of(node.into()).and_then(node_of).unwrap_or(node);
        let mut step = self.clone();
        // In a partition, a role takes its node out of the group that lists it by name.
        if let Self::Do(Action::Partition(groups)) = &mut step {
            let taken: Vec<Endpoint> =
                self.roles().into_iter().filter_map(node_of).map(Endpoint::from).collect();
            groups.retain_mut(|group| {
                let was_empty = group.is_empty();
                group.retain(|endpoint| !taken.contains(endpoint));
                was_empty || !group.is_empty()
            });
        }
        step.replace_nodes(&with);
        step
    }

    pub(crate) fn replace_nodes(&mut self, with: &dyn Fn(NodeId) -> NodeId) {
        match self {
            Self::Do(action) => action.replace_nodes(with),
            Self::Command { node, target, .. } => (*node, *target) = (with(*node), target.map(with)),
            Self::EditMessage { from, to, .. } => (*from, *to) = (from.map_node(with), to.map_node(with)),
            Self::SetTimeout { node, .. } => *node = with(*node),
            Self::SetLink { between, .. } => *between = between.map(|end| end.map_node(with)),
            Self::Configure { node, .. } => *node = node.map(with),
            Self::SetNetwork { .. } => {}
        }
    }
}
