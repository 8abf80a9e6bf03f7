//! Explains why the cluster has no working leader. This looks at all nodes at once, which no node can do, so
//! it is only for display.
//!
//! To be elected, a node needs two-way links to a majority whose logs are no more up to date than its own
//! (paper, section 5.4.1). Those voters must also not be following an old leader that keeps its role without
//! a majority (thesis, section 4.2.3).

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::Leaderless;

use super::{Members, Raft, Role};
use crate::prelude::*;

/// How far a node would get in an election.
struct Chance<'a> {
    server: &'a Raft,
    /// The members that it reaches, itself included.
    reached: Members,
    /// The reached members whose logs are no more up to date than its own.
    willing: Members,
    /// The willing members that no old leader keeps from voting. It is empty if one keeps this node from
    /// campaigning.
    free: Members,
}

/// Returns `None` if a leader reaches a majority, or if no running node may campaign. `servers` is indexed by
/// node id, with `None` for a node that is down or paused. `carries(from, to)` says whether a link delivers
/// messages.
pub(super) fn why<'a>(
    servers: &[Option<&'a Raft>],
    carries: &dyn Fn(NodeId, NodeId) -> bool,
) -> Option<Leaderless> {
    let running = || servers.iter().copied().flatten();
    let working = |node: NodeId| servers.get(node.index()).copied().flatten();
    let leaders = || running().filter(|server| server.role == Role::Leader);
    let meet = |one: NodeId, other: NodeId| one == other || carries(one, other) && carries(other, one);
    let hears = |server: &Raft, leader: &Raft| {
        (leader.me == server.me || carries(leader.me, server.me)) && leader.term() >= server.term()
    };
    // Without pre-vote and leader stickiness, a node that can't hear the leader draws others into its
    // elections.
    let disturbed = |server: &Raft, leader: &Raft| {
        let calm = server.settings.prevote || server.settings.keep_leader;
        !calm && running().any(|other| !hears(other, leader) && carries(other.me, server.me))
    };
    let those = |some: Members, hold: &dyn Fn(&Raft) -> bool| -> Members {
        some.iter().filter(|&node| working(node).is_some_and(hold)).collect()
    };
    let reached = |server: &Raft| those(server.members(), &|other| meet(server.me, other.me));
    let old: Vec<(&Raft, Members)> = leaders().map(|leader| (leader, reached(leader))).collect();
    if old.iter().any(|(leader, reached)| leader.members().majority_in(*reached)) {
        return None;
    }
    // With check quorum, a leader without a majority soon steps down, so it doesn't prevent an election.
    let stay = leaders().filter(|leader| !leader.settings.check_quorum && !disturbed(leader, leader));
    let stay: Vec<&Raft> = stay.collect();
    let is_held =
        |server: &Raft| stay.iter().any(|leader| hears(server, leader) && !disturbed(server, leader));
    // Until an old leader steps down, it replicates its log to the nodes that it reaches.
    let newness = |server: &Raft| {
        let leaders = leaders().filter(|leader| hears(server, leader) && meet(leader.me, server.me));
        leaders.map(Raft::last_term_and_index).fold(server.last_term_and_index(), Ord::max)
    };
    // This is computed once for each node, instead of for each pair of nodes.
    let newest: Vec<Option<(u64, u64)>> = servers.iter().map(|server| server.map(newness)).collect();
    let held: Members = running().filter(|server| is_held(server)).map(|server| server.me).collect();
    let chance = |server: &'a Raft| {
        let (reached, newness) = (reached(server), newest[server.me.index()]);
        let willing = those(reached, &|voter| newest[voter.me.index()] <= newness);
        let stands = !held.contains(server.me);
        let free = those(willing, &|voter| {
            let refuses = server.settings.prevote || voter.settings.keep_leader;
            stands && !(refuses && held.contains(voter.me))
        });
        Chance { server, reached, willing, free }
    };
    let chances: Vec<Chance<'_>> = running().filter(|server| server.may_campaign()).map(chance).collect();
    let with = |votes: fn(&Chance<'_>) -> Members| {
        chances.iter().filter(move |chance| chance.server.members().majority_in(votes(chance)))
    };
    let old = old.iter().max_by_key(|(leader, _)| leader.term());
    if with(|chance| chance.free).next().is_some() {
        if let Some((leader, reached)) = old {
            let (reached, members) = (reached.count(), leader.members().count());
            return Some(Leaderless::CutOff { leader: leader.me, reached, members });
        }
        let able = with(|chance| chance.free).map(|chance| chance.server);
        let candidates = able.filter(|server| server.role == Role::Candidate);
        let mut candidates: Vec<(u64, NodeId)> =
            candidates.map(|server| (server.term(), server.me)).collect();
        candidates.put_in_order();
        return Some(match candidates[..] {
            [.., (term, one), (its, other)] if term == its => Leaderless::Split(one, other),
            _ => Leaderless::Election,
        });
    }
    if with(|chance| chance.willing).next().is_some() {
        return old.map(|(leader, _)| Leaderless::Held(leader.me));
    }
    if let Some(chance) = with(|chance| chance.reached).next() {
        let newer = chance.reached.iter().find(|&voter| !chance.willing.contains(voter))?;
        return Some(Leaderless::OldLog { node: chance.server.me, newer });
    }
    // If no running node may campaign, there is nothing to report.
    let best = chances.iter().max_by_key(|chance| chance.reached.count())?;
    let (reached, members) = (best.reached.count(), best.server.members());
    Some(Leaderless::NoMajority { reached, needed: members.majority(), members: members.count() })
}
