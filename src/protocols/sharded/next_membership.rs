//! Computes a shard's next membership from the current one and from the controller's knowledge of its replicas. These functions
//! are pure; [`super::membership`] decides when to apply them.

use netsplit_sim::ids::NodeId;
use netsplit_sim::sharding::Membership;

use crate::supervision::{Proposal, Rule, Standing, Supervision};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Liveness {
    Alive,
    /// It may have failed together with a suspected node, so the controller doesn't rely on it.
    Late,
    Suspected,
}

/// The controller's knowledge of one replica.
#[derive(Clone, Copy, Debug)]
pub(super) struct Replica {
    pub liveness: Liveness,
    /// Whether an operator has removed its node.
    pub is_removed: bool,
    /// `None` if it hasn't reported to this leader, or doesn't serve the shard yet.
    pub standing: Option<Standing>,
    /// See [`crate::portable::Portable::newest_leader`].
    pub newest_leader: Option<(u64, NodeId)>,
}

struct Group<'a> {
    supervision: Supervision,
    current: &'a Membership,
    replicas: &'a [Replica],
}

/// The membership of a new epoch with this number, or `None` if the current one stays. `replicas` are in the shard's order.
pub(super) fn next_membership(
    supervision: Supervision,
    current: &Membership,
    replicas: &[Replica],
    epoch: u64,
) -> Option<Membership> {
    let group = Group { supervision, current, replicas };
    let removed = group.all().filter(|node| replicas[node.index()].is_removed).collect();
    let mut next = Membership { removed, ..current.clone() };
    // A primary can withdraw a proposal only by getting a new epoch, even if that has the same members.
    let mut has_proposal = false;
    if supervision.rule == Rule::Chain {
        group.repair_chain(&mut next);
        if next.leader() != current.leader() {
            next.leader_since = epoch;
        }
    } else {
        let (newest_epoch, newest_primary) = group.newest_leader();
        // A handover also raises the primary's epoch, so the same primary has to say that it was forced.
        let is_forced_again = newest_epoch > current.leader_since
            && group.proposal(current.leader()) == Some(Proposal::Lead { by_force: true });
        if newest_primary != current.leader() || is_forced_again {
            // It was promoted by force, and may have committed writes alone, so no other replica is in sync.
            next.members = match supervision.rule {
                Rule::AnyBackup => group.members_under(newest_primary),
                _ => vec![newest_primary],
            };
            next.leader_since = newest_epoch;
        } else if let Some(primary) = group.new_primary() {
            next.members = group.members_under(primary);
            next.leader_since = epoch.max(newest_epoch + 1);
        } else if let Some(Proposal::Members(wanted)) = group.proposal(current.leader()) {
            next.members.truncate(1);
            next.members
                .extend(group.all().filter(|node| wanted.contains(*node) && *node != current.leader()));
            // Otherwise a backup that reaches only its primary would get a new epoch at every heartbeat.
            has_proposal =
                !wanted.iter().any(|node| group.has_failed(node) && !replicas[node.index()].is_removed);
        } else if supervision.rule == Rule::AnyBackup {
            next.members = group.members_under(current.leader());
        }
        let primary = next.leader();
        // If the primary may have failed too, any member that returns has to be able to replace it.
        let drops_failed =
            matches!(supervision.rule, Rule::InSync { .. }) && group.reliable(primary).is_some();
        let is_out =
            |node: NodeId| replicas[node.index()].is_removed || drops_failed && group.has_failed(node);
        next.members.retain(|node| *node == primary || !is_out(*node));
    }
    (has_proposal || next != *current).then_some(Membership { epoch, ..next })
}

impl Group<'_> {
    fn all(&self) -> impl DoubleEndedIterator<Item = NodeId> + use<> {
        (0..self.replicas.len() as u16).map(NodeId)
    }

    fn newest_leader(&self) -> (u64, NodeId) {
        let reported = self.replicas.iter().filter_map(|replica| replica.newest_leader);
        reported.fold((self.current.leader_since, self.current.leader()), Ord::max)
    }

    fn is_member(&self, node: NodeId) -> bool {
        self.current.members.contains(&node)
    }

    fn has_failed(&self, node: NodeId) -> bool {
        let replica = &self.replicas[node.index()];
        replica.is_removed || self.supervision.is_automatic && replica.liveness == Liveness::Suspected
    }

    /// The standing of a replica that the controller can rely on.
    fn reliable(&self, node: NodeId) -> Option<Standing> {
        let replica = &self.replicas[node.index()];
        replica.standing.filter(|_| replica.liveness == Liveness::Alive && !replica.is_removed)
    }

    fn proposal(&self, node: NodeId) -> Option<Proposal> {
        let replica = &self.replicas[node.index()];
        // A removed node that was promoted by force has no successor until it has added one to its in-sync set.
        let is_last = self.current.members == [node]
            && replica.newest_leader.is_some()
            && replica.liveness == Liveness::Alive;
        self.reliable(node)
            .or(replica.standing.filter(|_| is_last))
            .filter(|standing| standing.epoch == self.current.epoch)?
            .proposal
    }

    /// The replica that an operator has promoted, or else the successor of a primary that has failed or was demoted.
    fn new_primary(&self) -> Option<NodeId> {
        let is_promoted = |node: &NodeId| matches!(self.proposal(*node), Some(Proposal::Lead { by_force }) if by_force || self.is_member(*node));
        if let Some(promoted) = self.all().find(is_promoted) {
            return Some(promoted);
        }
        let primary = self.current.leader();
        let is_demoted = self.reliable(primary).is_some_and(|standing| standing.is_demoted);
        if !(self.has_failed(primary) || is_demoted && self.supervision.is_automatic) {
            return None;
        }
        let allows_unclean = self.supervision.rule == Rule::InSync { allows_unclean: true }
            && self
                .current
                .members
                .iter()
                .all(|node| self.replicas[node.index()].liveness == Liveness::Suspected);
        let fitness = |node: NodeId| {
            let standing = self.reliable(node).filter(|standing| !standing.is_demoted)?;
            (self.is_member(node) || allows_unclean).then_some((node, (self.is_member(node), standing.rank)))
        };
        // In a tie, the first replica wins.
        self.all().rev().filter_map(fitness).max_by_key(|(_, fitness)| *fitness).map(|(node, _)| node)
    }

    fn members_under(&self, primary: NodeId) -> Vec<NodeId> {
        // After an unclean election, the old members have a different log from the new primary.
        let stays = |node: &NodeId| {
            self.supervision.rule == Rule::AnyBackup
                || self.is_member(primary) && self.is_member(*node) && !self.has_failed(*node)
        };
        [primary].into_iter().chain(self.all().filter(|node| *node != primary).filter(stays)).collect()
    }

    /// Takes the failed members out, or else takes one step towards adding a replica at the tail.
    fn repair_chain(&self, next: &mut Membership) {
        let joiner = self.current.members.last().copied().filter(|_| self.current.is_joining);
        let has_data = |node: &NodeId| Some(*node) != joiner && self.reliable(*node).is_some();
        if joiner.is_some_and(|node| self.proposal(node) == Some(Proposal::Joined)) {
            next.is_joining = false;
        } else if self.current.members.iter().any(|node| self.has_failed(*node)) {
            // The last members with the data stay, because no other replica may have every acknowledged write.
            if self.current.members.iter().any(has_data) {
                next.members.retain(|node| !self.has_failed(*node));
                next.is_joining = joiner.is_some_and(|node| !self.has_failed(node));
            }
        } else if joiner.is_none()
            && let Some(node) =
                self.all().find(|node| !self.is_member(*node) && self.reliable(*node).is_some())
        {
            next.members.push(node);
            next.is_joining = true;
        }
    }
}
