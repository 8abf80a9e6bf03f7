//! Decides which nodes may join and leave a cluster that has no controller.

use netsplit_protocols::Entry;
use netsplit_sim::action::Reshape;
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Joining;

use crate::build::validate::Validator;
use crate::model::{Role, Scenario};
use crate::problem::texts;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct MembershipRules {
    pub(crate) joining: Joining,
    /// The number of nodes that aren't spare.
    pub(crate) initial: u16,
}

impl MembershipRules {
    pub(crate) fn of(scenario: &Scenario, entry: &Entry) -> Self {
        let initial = scenario.initial_size();
        let joining = if scenario.has_controller_with(entry) { Joining::Controller } else { entry.joining };
        Self { joining, initial }
    }

    pub(crate) fn allows_spares(self) -> bool {
        matches!(self.joining, Joining::Members | Joining::ReadReplicas)
    }

    pub(crate) fn allows(self, change: &Reshape) -> bool {
        match *change {
            Reshape::Leave(_) if self.joining == Joining::Members => true,
            Reshape::Join(node) | Reshape::Leave(node) => {
                self.allows_spares() && node.0 >= self.initial && Role::of(node.into()).is_none()
            }
            _ => false,
        }
    }

    /// The reason why a cluster that takes spare nodes doesn't allow this change, with the field to correct.
    pub(crate) fn mistake(
        self,
        change: &Reshape,
        departed: &[NodeId],
        check: &Validator,
    ) -> Option<(&'static str, String)> {
        Some(match *change {
            _ if !self.allows_spares() => return None,
            Reshape::Remove(node) if node.0 < self.initial && self.joining == Joining::ReadReplicas => {
                ("node", texts::voter_cant_leave(check.names.node(node)))
            }
            Reshape::Remove(_) => ("action", texts::REMOVAL_NEEDS_CONTROLLER.to_owned()),
            Reshape::Join(node) | Reshape::Leave(node) if Role::of(node.into()).is_some() => {
                ("node", texts::NEEDS_A_SPARE.to_owned())
            }
            Reshape::Join(node) if departed.contains(&node) => {
                ("node", texts::cant_return(check.names.node(node)))
            }
            Reshape::Join(node) => ("node", texts::is_no_spare(check.names.node(node))),
            Reshape::Leave(node) => ("node", texts::voter_cant_leave(check.names.node(node))),
            _ => return None,
        })
    }
}

impl Scenario {
    /// How nodes join and leave this cluster while it runs.
    pub fn joining(&self) -> Joining {
        self.membership_rules().joining
    }

    pub(crate) fn membership_rules(&self) -> MembershipRules {
        let unknown = MembershipRules { joining: Joining::Never, initial: self.initial_size() };
        netsplit_protocols::find(&self.protocol.name)
            .map_or(unknown, |entry| MembershipRules::of(self, entry))
    }

    /// The number of nodes that aren't spare, and at least 1.
    pub(crate) fn initial_size(&self) -> u16 {
        u16::try_from(self.nodes.iter().filter(|node| !node.spare).count().max(1)).unwrap_or(u16::MAX)
    }
}

pub(super) fn check_spares(check: &mut Validator, scenario: &Scenario, entry: &Entry) {
    let rules = MembershipRules::of(scenario, entry);
    for (index, _) in scenario.nodes.iter().enumerate().filter(|(_, node)| node.spare) {
        let problem = match scenario.partitioning {
            Some(_) if index == 0 => texts::FIRST_IS_NO_SPARE,
            None if !rules.allows_spares() => texts::SPARE_NEEDS_SHARDING,
            None if index < rules.initial.into() => texts::SPARES_COME_LAST,
            _ => continue,
        };
        check.add(format!("nodes[{}].spare", index + 1), problem);
    }
}
