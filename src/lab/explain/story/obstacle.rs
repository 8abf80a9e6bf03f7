//! The last step while the cluster hasn't recovered, or had no need to: it says why, and which setting is responsible.

use netsplit_sim::frame::Leaderless;

use super::election::{leading_candidate, reached_voters};
use super::record::Record;
use super::texts;
use crate::explain::finding::step::Step;
use crate::results::status::pause::shard_names;
use crate::state::run::Run;
use crate::state::run::account::pauses::{Pause, Scope};
use crate::units;

pub(super) fn find(run: &Run, record: &Record) -> Option<String> {
    let text = match run.frame.leaderless {
        Some(Leaderless::ByHand) => texts::FAILOVER_IS_MANUAL.to_owned(),
        Some(Leaderless::NoMajority { reached, members, .. }) => texts::no_majority(reached, members),
        Some(Leaderless::Waits { reached, needed, .. }) => {
            texts::too_few_backups(units::count(needed.into(), texts::BACKUP), reached)
        }
        Some(Leaderless::OldLog { node, .. }) => texts::log_is_old(run.node_name(node)),
        Some(Leaderless::Held(leader)) => texts::holds_on(run.node_name(leader)),
        Some(Leaderless::Yields(node, to)) => texts::yields(run.node_name(node), run.node_name(to)),
        Some(Leaderless::Split(one, other)) => texts::compete(run.node_name(one), run.node_name(other)),
        Some(Leaderless::NoController) => texts::NO_CONTROLLER.to_owned(),
        Some(Leaderless::Reconfiguring) => texts::WAITS_FOR_CONTROLLER.to_owned(),
        Some(Leaderless::NoneInSync | Leaderless::TooFewInSync { .. }) => texts::TOO_FEW_IN_SYNC.to_owned(),
        Some(Leaderless::InDoubt { coordinator, .. }) => {
            texts::waits_for_coordinator(run.node_name(coordinator))
        }
        Some(Leaderless::Election | Leaderless::Next(_) | Leaderless::CutOff { .. }) => {
            match leading_candidate(run) {
                Some((node, _)) if record.campaigns.of(node).is_some_and(|one| one.is_pre_vote) => {
                    texts::collects_pre_votes(run.node_name(node))
                }
                Some((node, _)) => texts::collects_votes(run.node_name(node)),
                None => texts::TIMERS_RUN.to_owned(),
            }
        }
        None => return still_paused(run).or_else(|| without_takeover(run, record)),
    };
    Some(text)
}

fn still_paused(run: &Run) -> Option<String> {
    let open = || run.account.pauses.iter().filter(|pause| pause.end.is_none());
    let is_general = run.leader_word().is_none() && open().any(|pause| pause.scope == Scope::Cluster);
    let shards = shard_names(run, &mut open().filter_map(Pause::shard)).map(texts::shard_is_paused);
    shards.or(is_general.then(|| texts::NO_WRITE_SUCCEEDS.to_owned()))
}

fn without_takeover(run: &Run, record: &Record) -> Option<String> {
    let (leader, role) = run.leader().zip(run.leader_word())?;
    if record.steps.iter().any(Step::is_takeover) {
        return None;
    }
    let mut campaigns = run.frame.nodes.iter().filter_map(|node| record.campaigns.of(node.id));
    if let Some(campaign) = campaigns.find(|one| one.is_pre_vote) {
        return Some(texts::pre_vote_prevents(run.node_name(campaign.node)));
    }
    let (reached, voters) = reached_voters(run, leader);
    let has_elections = run.frame.nodes[leader.index()].replica.ballot.is_some();
    (has_elections && reached < voters && 2 * reached > voters)
        .then(|| texts::keeps_majority(role, reached, voters))
}
