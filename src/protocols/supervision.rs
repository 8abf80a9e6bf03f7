//! The interface through which the controller changes a group's members by epoch. The group needs no majority of its
//! own, because the controller has one.
//!
//! A protocol asks for this with [`crate::portable::Portable::supervision`]. Each replica then sends its [`Standing`] to the
//! controller with every heartbeat, and gets each new [`netsplit_sim::sharding::Membership`] with the shard map.

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::protocol::Needs;
use netsplit_sim::time::Span;

/// How the controller looks after a group.
#[derive(Clone, Copy, Debug)]
pub struct Supervision {
    pub rule: Rule,
    pub heartbeat: Span,
    /// How late a heartbeat may be before the controller suspects its sender.
    pub timeout: Span,
    /// Whether the controller acts on its suspicions. Otherwise it waits for an operator.
    pub is_automatic: bool,
    /// Whether the leader may refuse a write that it would accept at another time.
    pub may_refuse: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rule {
    /// The most up-to-date backup replaces a failed primary.
    AnyBackup,
    /// The primary proposes the members, and a failed one is taken out. Only a member replaces the primary. If none is running, an unclean election takes any backup.
    InSync { allows_unclean: bool },
    /// A failed member is taken out, and a replica that returns is added at the end.
    Chain,
}

/// A replica's report to the controller.
#[derive(Clone, Copy, Debug, Default, Hash)]
pub struct Standing {
    /// The newest epoch that the replica knows. The controller ignores a proposal from any other epoch than the current one.
    pub epoch: u64,
    pub proposal: Option<Proposal>,
    /// See [`crate::portable::Portable::rank`].
    pub rank: (u64, u64),
    /// Whether an operator has demoted the replica.
    pub is_demoted: bool,
}

/// A change that a replica asks for. It repeats the request until it gets a new epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Proposal {
    /// The primary wants these members.
    Members(Nodes),
    /// An operator has promoted the replica. With force, it doesn't have to be a member.
    Lead { by_force: bool },
    /// The joining member has copied the data.
    Joined,
}

/// The nodes that a supervised group needs, if an operation needs `least` replicas. The controller's three members survive only
/// one failure, whichever nodes fail.
pub(crate) fn needs(nodes: u16, least: u16) -> Needs {
    match nodes {
        2 if least < 2 => Needs::Roles("one replica, and a majority of the controller"),
        _ => Needs::Any(least.max(nodes - 1).min(nodes)),
    }
}
