//! In a protocol that replicates a log, the leader's log replaces all others. So an acknowledged write is safe only if it is
//! in every log that may still prevail. Each replica reports its [`Succession`], and [`heirs`] finds those logs.

use crate::collections::node_set::Nodes;
use crate::ids::NodeId;
use crate::time::Span;

/// A replica's part in deciding whose log prevails. Nodes are numbered within their group.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Succession {
    /// The newest term that it has accepted. Of two leaders, the one with the higher term stays.
    pub term: u64,
    /// Whether it leads, or will lead as soon as it runs.
    pub leads: bool,
    /// Whether it already wants another leader.
    pub has_lost_leader: bool,
    pub successors: Successors,
    /// Whether a replica can lead without being chosen: when an operator forces it, or as the first member of a shard.
    pub can_seize: bool,
    /// How long a fault that has ended can still cause a failover. `None` if only an operator replaces the leader.
    pub failover_time: Option<Span>,
}

/// The nodes that can replace the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Successors {
    /// A majority of the voters elects the most up-to-date of its logs. `log` is the last term and index of this replica's.
    Elected { voters: Nodes, log: (u64, u64) },
    /// A controller picks one of these nodes.
    Appointed(Nodes),
    /// There are no terms, so any node that is promoted makes the leader step down with a message.
    Rivals,
}

/// The faults that may cost a leader its role.
pub trait Faults {
    /// Whether a fault affects either node, or the link between them.
    fn separate(&self, leader: NodeId, other: NodeId) -> bool;
    /// Whether a fault may keep a node's heartbeats from the controller.
    fn silence(&self, leader: NodeId) -> bool;
    /// Whether a node has yet to execute an operator's command, for example because it is paused.
    fn delay_command(&self, node: NodeId) -> bool;
    /// Whether a fault ended, or an operator changed the cluster, within this time.
    fn have_changed_within(&self, time: Span) -> bool;
}

/// How long an operator's command may take to reach the other nodes.
const COMMAND_TIME: Span = Span::from_s(1);

/// The replicas whose log may prevail if no further fault occurs. `group` has `None` for a node without a replica.
pub fn heirs(group: &[Option<Succession>], faults: &dyn Faults) -> Nodes {
    let newest_term = members(group).map(|(_, member)| member.term).max();
    let newest = || members(group).filter(|(_, member)| Some(member.term) == newest_term);
    let commanded = members(group).filter(|(node, member)| member.can_seize && faults.delay_command(*node));
    let mut heirs: Nodes = commanded.map(|(node, _)| node).collect();
    let mut add = |nodes: Nodes| heirs = nodes.iter().fold(heirs, Nodes::with);
    match newest().find(|(_, member)| member.leads) {
        Some((leader, own)) if is_secure(leader, own, group, faults) => add(Nodes::default().with(leader)),
        Some((leader, own)) => add(successors(own, group).with(leader)),
        None => newest().for_each(|(_, member)| add(successors(member, group))),
    }
    heirs
}

fn members(group: &[Option<Succession>]) -> impl Iterator<Item = (NodeId, &Succession)> {
    (0..).map(NodeId).zip(group).filter_map(|(node, member)| Some((node, member.as_ref()?)))
}

/// Whether only a further fault or command can replace the leader.
fn is_secure(leader: NodeId, own: &Succession, group: &[Option<Succession>], faults: &dyn Faults) -> bool {
    let is_loyal = |&(node, member): &(NodeId, &Succession)| {
        let is_cut_off = || match own.successors {
            Successors::Appointed(_) => faults.silence(leader),
            Successors::Elected { .. } | Successors::Rivals => faults.separate(leader, node),
        };
        let may_suspect = |time| is_cut_off() || faults.have_changed_within(time);
        !member.has_lost_leader && !own.failover_time.is_some_and(may_suspect)
    };
    let loyal: Nodes = members(group).filter(is_loyal).map(|(node, _)| node).collect();
    let are_all_loyal = loyal.count() as usize == members(group).count();
    match own.successors {
        Successors::Elected { voters, .. } => voters.majority_in(loyal),
        Successors::Appointed(_) => are_all_loyal,
        Successors::Rivals => are_all_loyal && !faults.have_changed_within(COMMAND_TIME),
    }
}

/// The replicas whose log can prevail in the next term, by the rule that `member` knows.
fn successors(member: &Succession, group: &[Option<Succession>]) -> Nodes {
    let election = |node: NodeId| match group.get(node.index()).copied().flatten()?.successors {
        Successors::Elected { voters, log } => Some((voters, log)),
        Successors::Appointed(_) | Successors::Rivals => None,
    };
    let can_win = |node: &NodeId| {
        election(*node).is_some_and(|(voters, log)| {
            let is_no_newer = |voter: &NodeId| election(*voter).is_some_and(|(_, other)| other <= log);
            voters.majority_in(voters.iter().filter(is_no_newer).collect())
        })
    };
    let present = members(group).map(|(node, _)| node);
    match member.successors {
        Successors::Elected { .. } => present.filter(can_win).collect(),
        Successors::Appointed(nodes) => present.filter(|node| nodes.contains(*node)).collect(),
        Successors::Rivals => present.collect(),
    }
}
