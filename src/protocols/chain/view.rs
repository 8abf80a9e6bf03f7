//! The state that the map and the Node state panel show.

use netsplit_sim::frame::{Column, Fact, Leaderless, Shape};
use netsplit_sim::protocol::Carries;

use super::{Chain, Repair};
use crate::prelude::*;

impl Chain {
    pub(super) fn show(&self, view: &mut ReplicaView) {
        view.leads = self.me == self.head();
        view.role = match self.position() {
            None => "out of the chain",
            Some(0) => "head",
            _ if self.is_copying() => "joining",
            _ if self.me == self.tail() => "tail",
            _ => "middle",
        };
        if self.settings.repair != Repair::Off {
            (view.term, view.is_epoch) = (Some(self.membership.epoch), true);
            view.succession = Some(self.succession());
        }
        if view.leads {
            view.non_members
                .extend((0..self.nodes).map(NodeId).filter(|node| !self.membership.members.contains(node)));
        }
        let of = self.membership.members.len() as u16;
        let position = |index: usize| {
            Fact::new("", Shape::Position { number: index as u16 + 1, of, predecessor: self.predecessor() })
        };
        let meaning =
            "In [chain replication], a write passes through the nodes in the order of their positions.";
        view.summary = vec![Column::new("Position", meaning, self.position().map(position))];
        self.disk.machine.view(view);
    }

    /// A node that rejoins replaces its data with that of the last node that isn't joining, so that node's data prevails.
    fn succession(&self) -> Succession {
        let members = &self.membership.members;
        let settled = &members[..members.len() - usize::from(self.membership.is_joining)];
        Succession {
            term: self.membership.epoch,
            leads: settled.last() == Some(&self.me),
            has_lost_leader: false,
            successors: Successors::Appointed(settled.iter().copied().collect()),
            can_seize: false,
            failover_time: Some(self.settings.suspect_after + self.settings.suspect_after),
        }
    }

    pub(super) fn inspect(&self, inspection: &mut Inspection) {
        inspection.fields.push(("writes applied", self.disk.sent.end().to_string()));
        inspection.fields.push(("not acknowledged by the tail", self.disk.sent.len().to_string()));
    }
}

/// Reports that the controller is going to take a member out, because it is down or isolated. `nodes` has `None` for a node that
/// is down or paused.
pub(super) fn awaits_repair(nodes: &[Option<&Chain>], carries: Carries<'_>) -> Option<Leaderless> {
    let working = || nodes.iter().flatten();
    let newest = working().max_by_key(|node| node.membership.epoch)?;
    let is_reachable = |member: &NodeId| {
        nodes[member.index()].is_some()
            && (working().count() == 1
                || working().any(|other| other.me != *member && carries(*member, other.me)))
    };
    let members = &newest.membership.members;
    let awaits = newest.settings.repair == Repair::Automatic
        && members.iter().any(is_reachable)
        && !members.iter().all(is_reachable);
    awaits.then_some(Leaderless::Reconfiguring)
}
