//! Says why the cluster has no working leader, or why it has two.

use netsplit_sim::frame::{Leaderless, Status as NodeStatus};
use netsplit_sim::ids::NodeId;

use super::faults::unreachable_from;
use super::{Status, Tone, texts};
use crate::state::run::Run;
use crate::state::run::causes::cause::Cause;
use crate::state::run::causes::clauses::without_brackets;
use crate::state::run::causes::faults::Faults;
use crate::units;

pub(super) fn without_leader(run: &Run, why: Leaderless, faults: &Faults<'_>) -> Status {
    let mut causes = Vec::new();
    let (name, role) = (|node: NodeId| run.node_name(node), run.role_word());
    let voters = run.voters();
    let missing = |leader: NodeId| {
        let mut nodes = unreachable_from(run, leader);
        nodes.retain(|node| run.is_voter(*node));
        nodes
    };
    let verb = |leader| run.lost_contact(&[leader], &missing(leader));
    let text = match why {
        Leaderless::Waits { leader, needed, .. } => {
            let missing = missing(leader);
            let to = missing.iter().map(|node| (*node).into()).collect();
            causes.push(Cause::Unreachable { from: vec![leader.into()], to, role: None });
            let is_all = needed as usize + usize::from(run.is_voter(leader)) == voters.len();
            let backups = if is_all {
                texts::EVERY_BACKUP.to_owned()
            } else {
                units::count(needed.into(), texts::BACKUP)
            };
            texts::no_write_commits(backups, verb(leader), run.place_names(&missing))
        }
        Leaderless::NoMajority { needed, members, .. } => {
            causes = faults.among(&voters);
            let because =
                (!causes.is_empty()).then(|| texts::because(without_brackets(&run.clauses(&causes))));
            texts::no_majority(role, needed, members, because.unwrap_or_default())
        }
        Leaderless::OldLog { node, newer } => texts::old_log(name(node), name(newer)),
        Leaderless::Held(leader) => texts::holds_on(name(leader)),
        Leaderless::CutOff { leader, .. } => texts::leader_is_cut_off(name(leader), verb(leader)),
        Leaderless::Split(one, other) => texts::split_vote(name(one), name(other)),
        Leaderless::Election => {
            match run.frame.nodes.iter().find(|node| node.status == NodeStatus::Paused && node.replica.leads)
            {
                Some(leader) => texts::leader_is_paused(name(leader.id)),
                None => texts::WAITS_FOR_TIMEOUT.to_owned(),
            }
        }
        Leaderless::Next(node) => texts::taking_over(name(node)),
        Leaderless::Yields(node, to) => texts::yields(name(node), name(to)),
        Leaderless::ByHand => texts::PROMOTE_A_BACKUP.to_owned(),
        Leaderless::NoController => texts::NO_CONTROLLER.to_owned(),
        Leaderless::Reconfiguring => texts::RECONFIGURING.to_owned(),
        Leaderless::NoneInSync => texts::NONE_IN_SYNC.to_owned(),
        Leaderless::TooFewInSync { in_sync, needed } => texts::too_few_in_sync(in_sync, needed),
        Leaderless::InDoubt { node, other, coordinator } => {
            let nodes: Vec<NodeId> = [Some(node), other].into_iter().flatten().collect();
            texts::in_doubt(
                run.place_names(&nodes),
                run.lost_contact(&nodes, &[coordinator]),
                name(coordinator),
            )
        }
    };
    Status::new(Tone::Failed, text).because(causes)
}

pub(super) fn two_leaders(run: &Run) -> Option<Status> {
    let new = run.leader().filter(|_| run.leader_word().is_some())?;
    let mut nodes = run.frame.nodes.iter();
    let old = nodes.find(|node| node.replica.leads && node.status == NodeStatus::Up && node.id != new)?;
    let [old, new] = [old.id, new].map(|node| run.node_name(node));
    Some(if run.has_primary() {
        Status::new(Tone::Plain, texts::two_primaries(old, new))
    } else {
        Status::new(Tone::Failed, texts::replaced_leader(new, old))
    })
}
