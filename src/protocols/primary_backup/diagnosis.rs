//! Explains why no write can complete: there is no primary, or it reaches too few backups. This looks at all
//! nodes at once, which no node can do, so it is only for display.

use netsplit_sim::frame::Leaderless;
use netsplit_sim::protocol::Carries;

use super::{PrimaryBackup, Role};
use crate::prelude::*;

/// Returns `None` if a primary can complete writes, or if no node is running. `nodes` is indexed by node id,
/// with `None` for a node that is down or paused. `carries(from, to)` says whether a link delivers messages.
pub(super) fn why(nodes: &[Option<&PrimaryBackup>], carries: Carries<'_>) -> Option<Leaderless> {
    let working = || {
        nodes.iter().copied().flatten().filter(|node| !node.is_read_replica() || node.role == Role::Primary)
    };
    if let Some(newest) = working()
        .max_by_key(|node| (node.membership.leader_since, node.membership.epoch))
        .filter(|node| node.settings.is_supervised())
    {
        let refuses =
            working().any(|node| node.me == newest.membership.leader() && node.refuses_in_isolation());
        return with_controller(newest, nodes, carries).or(refuses.then_some(Leaderless::Reconfiguring));
    }
    let hears = |one: &PrimaryBackup, other: &PrimaryBackup| carries(other.me, one.me);
    let reached = |one: &PrimaryBackup| {
        working().filter(|other| other.me != one.me && hears(one, other) && hears(other, one)).count()
    };
    // A primary that is about to step down, or whose backups reject it, completes no more writes.
    let lasts = |node: &PrimaryBackup| {
        (!node.checks_majority() || reached(node) as u32 + 1 >= node.majority())
            && (node.leading.replaced_by.is_none() || node.settings.required_acks() == 0)
    };
    let primaries = || working().filter(|node| node.role == Role::Primary && lasts(node));
    if primaries().any(|primary| reached(primary) >= primary.settings.required_acks()) {
        return None;
    }
    let wins =
        |node: &PrimaryBackup| !node.settings.has_epochs() || reached(node) as u32 + 1 >= node.majority();
    let fit = |one: &PrimaryBackup, node: &PrimaryBackup| {
        if node.me == one.me { !one.disk.resigned.get() } else { hears(one, node) && node.would_lead() }
    };
    // The primary of the newest epoch that `one` can learn of, if `one` considers that primary fit.
    let followed = |one: &PrimaryBackup| {
        let known = working().filter(|node| node.me == one.me || hears(one, node));
        let newest = known.map(|node| node.disk.epoch.get()).max().unwrap_or_default().node;
        let led = one.settings.has_epochs() && newest != one.me;
        working().find(|node| led && node.me == newest && fit(one, node))
    };
    // The node that `one` expects to be primary.
    let turn = |one: &PrimaryBackup| {
        followed(one).or_else(|| working().find(|node| fit(one, node))).map(|node| node.me)
    };
    let majority_lost_primary = |one: &PrimaryBackup| {
        let heard = working().filter(|other| other.me != one.me && hears(one, other));
        let agreeing = heard.filter(|other| other.role == Role::Backup && followed(other).is_none());
        !one.settings.has_epochs() || agreeing.count() as u32 + 1 >= one.majority()
    };
    let stands = |node: &PrimaryBackup| {
        node.role == Role::Candidate
            || node.is_automatic() && turn(node) == Some(node.me) && majority_lost_primary(node)
    };
    let mut backups = working().filter(|node| node.role != Role::Primary);
    if let Some(next) = backups.find(|node| stands(node) && wins(node)) {
        return Some(Leaderless::Next(next.me));
    }
    if let Some(leader) = primaries().next() {
        let (reached, needed) = (reached(leader) as u32, leader.settings.required_acks() as u32);
        return Some(Leaderless::Waits { leader: leader.me, reached, needed });
    }
    let best = working().max_by_key(|node| reached(node))?;
    // An operator can promote a backup by force, without a majority.
    if best.is_automatic() && !wins(best) {
        let (reached, needed) = (reached(best) as u32 + 1, best.majority());
        return Some(Leaderless::NoMajority { reached, needed, members: best.nodes.into() });
    }
    // Even the preferred node may have to wait for a backup that follows a primary which only that backup can
    // reach.
    let follows_another = || working().find(|node| hears(best, node) && followed(node).is_some());
    let other = turn(best).filter(|_| best.is_automatic());
    let other =
        other.map(|other| follows_another().filter(|_| other == best.me).map_or(other, |node| node.me));
    Some(other.map_or(Leaderless::ByHand, |other| Leaderless::Yields(best.me, other)))
}

/// `newest` is the node that knows the newest membership.
fn with_controller(
    newest: &PrimaryBackup,
    nodes: &[Option<&PrimaryBackup>],
    carries: Carries<'_>,
) -> Option<Leaderless> {
    let (settings, members, leader) =
        (&newest.settings, &newest.membership.members, newest.membership.leader());
    let is_working = |node: &NodeId| nodes[node.index()].is_some();
    let Some(primary) = nodes[leader.index()].filter(|node| !node.disk.resigned.get()) else {
        let has_successor = settings.unclean_election || members[1..].iter().any(is_working);
        return Some(match (settings.fails_over(), has_successor) {
            (false, _) => Leaderless::ByHand,
            (true, true) => Leaderless::Reconfiguring,
            (true, false) => Leaderless::NoneInSync,
        });
    };
    // It has stepped down for a forced primary that the controller doesn't know of.
    if !is_working(&primary.leader()) {
        return Some(Leaderless::Reconfiguring);
    }
    let is_reached = |node: &NodeId| is_working(node) && carries(leader, *node) && carries(*node, leader);
    if !settings.in_sync {
        let (reached, needed) =
            (primary.others().filter(is_reached).count() as u32, settings.required_acks() as u32);
        (reached < needed).then_some(Leaderless::Waits { leader, reached, needed })
    } else if members.len() < usize::from(settings.min_in_sync) {
        Some(Leaderless::TooFewInSync { in_sync: members.len() as u32, needed: settings.min_in_sync.into() })
    } else {
        (!members[1..].iter().all(is_reached)).then_some(Leaderless::Reconfiguring)
    }
}
