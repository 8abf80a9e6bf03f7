//! Gives each step a headline: what happened, and why. A step whose reason isn't known has none.

use netsplit_protocols::profile::recovery::NoteRole;
use netsplit_scenario::Scenario;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::{CallKind, Operation};
use netsplit_sim::ids::{EventId, NodeId};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::trace::EventKind;

use super::lines::whose;
use super::step::{Fact, Step};
use super::texts;
use crate::explain::finding::campaigns::{Campaign, Exchange, Outcome, Round, Says};
use crate::state::page::emphasis::plain;
use crate::state::run::Run;
use crate::state::run::causes::faults::Faults;
use crate::state::run::moment::Moment;
use crate::units;

/// The lead and the reason of the last of these steps.
pub(super) fn headline(run: &Run, played: &Scenario, steps: &[Step]) -> (String, String) {
    let Some((step, earlier)) = steps.split_last() else { return Default::default() };
    let then = run.moment(step.at);
    let name = step.node().map_or("", |node| then.name(node));
    let reason = reason(run, &then, played, step, earlier).unwrap_or_default();
    // The reason repeats the rest of these lines.
    let lead = plain(&match step.fact {
        Fact::TimedOut(..) => texts::timed_out(name),
        Fact::TookOver(Some(_)) => texts::was_elected(name),
        _ => step.text.clone(),
    });
    (if reason.starts_with(texts::BECAUSE) { texts::clause(lead) } else { texts::sentence(lead) }, reason)
}

fn reason(run: &Run, then: &Moment<'_>, played: &Scenario, step: &Step, earlier: &[Step]) -> Option<String> {
    Some(match &step.fact {
        Fact::Change(one) => change(&played.script[one.step].action)?.to_owned(),
        Fact::TimedOut(leader, silence) => {
            let because = silence.map_or_else(
                || texts::heard_no_leader(run.leader_word().unwrap_or_default()),
                |time| texts::heard_nothing_for(then.name(*leader), units::span(time)),
            );
            // A node that never heard of the leader may have been timing out since before its election.
            let is_first = silence.is_some() && is_first_timeout(run, step, earlier);
            because
                + match (run.roles.election_timer.map(|_| becomes_candidate(run, step)), is_first) {
                    (None, _) => "",
                    (Some(true), true) => texts::TIMER_WAS_FIRST,
                    (Some(false), true) => texts::STARTS_PRE_VOTE,
                    (Some(true), false) => texts::ASKS_FOR_VOTES,
                    (Some(false), false) => texts::ASKS_FOR_PRE_VOTES,
                }
        }
        Fact::TookOver(Some(round)) => won(run, then, &round.campaigns[0], step, earlier),
        Fact::TookOver(None) if matches!(cause(run, step), Some(EventKind::Acted { .. })) => {
            texts::WAS_PROMOTED.to_owned()
        }
        Fact::TookOver(None) => texts::NOW_ACCEPTS_WRITES.to_owned(),
        Fact::TookOverShards(..) => texts::SHARDS_FAIL_OVER_ALONE.to_owned(),
        Fact::FailedRound(round) => failed(then, round),
        Fact::Noted(role, nodes) => noted(run, then, step, *role, nodes.len())?,
        Fact::CaughtUp(_, None) => texts::HAD_MISSED_WRITES.to_owned(),
        Fact::CaughtUp(_, Some(op)) => texts::had_missed(whose(run, *op)?),
        Fact::Resumed(op, _) => {
            let write = run.operation(*op)?;
            texts::first_acknowledged(
                run.names.client(write.client),
                units::span(step.at.since(write.invoked)),
            )
        }
        Fact::Switched(_, all) => texts::got_no_result(then.name(all[0].1[0])),
        Fact::Request { op, is_stale: true, .. } => run.describe_miss(&run.why_stale(*op)?.1),
        Fact::Request { op, .. } => request(run, then, run.operation(*op)?)?,
        Fact::AcknowledgedAlone(op, other) => {
            texts::only_on(whose(run, *op)?, then.name(*other), holders(run, then, run.operation(*op)?)?)
        }
        Fact::ReachedOnly(..) => texts::NO_MAJORITY_HAS_IT.to_owned(),
        Fact::Lag(_) => texts::LAG_NEEDS_NO_FAULT.to_owned(),
        Fact::Lost(all) => {
            let reason = run.loss_reason(&all[0]);
            let is_common = all.iter().all(|one| run.loss_reason(one) == reason);
            if is_common { texts::because(reason) } else { texts::first_because(reason) }
        }
        Fact::Overwritten(_) => texts::NEWER_TIMESTAMP_WINS.to_owned(),
        Fact::Replaced(_) if run.has_primary() => texts::LOG_FOLLOWS_PRIMARY.to_owned(),
        Fact::Replaced(_) => texts::LOG_FOLLOWS_LEADER.to_owned(),
        Fact::Hint(_) => texts::HINTS_WAIT.to_owned(),
        Fact::Told(_) | Fact::Present(..) => return None,
    })
}

fn request(run: &Run, then: &Moment<'_>, request: &Operation) -> Option<String> {
    if request.is_from_cache() {
        return Some(texts::FROM_CACHE.to_owned());
    }
    let took = units::span(request.returned?.since(request.invoked));
    let (is_read, cache) =
        (request.call.kind() == CallKind::Read, run.session.setup().clients[request.client.index()].cache);
    Some(match holders(run, then, request) {
        Some(holders) if !is_read => texts::write_took(took, holders),
        _ if is_read && request.outcome.is_success() && run.has_cache(request.client) => {
            texts::request_took(took)
                + &texts::is_cached(run.names.client(request.client), units::span(cache))
        }
        _ => texts::request_took(took),
    })
}

/// The nodes that had applied a write when it ended. `None` if there are none.
fn holders(run: &Run, then: &Moment<'_>, write: &Operation) -> Option<String> {
    let mut holders: Vec<_> = run.applied(write, write.returned?).map(|(_, node)| node).collect();
    holders.put_in_order();
    holders.dedup();
    (!holders.is_empty()).then(|| then.names(&holders))
}

/// Whether no election timer has run out since the last takeover, or else since the first change.
fn is_first_timeout(run: &Run, timeout: &Step, steps: &[Step]) -> bool {
    let takeover = steps.iter().rfind(|one| one.is_takeover());
    let since = takeover
        .or(steps.iter().find(|one| matches!(one.fact, Fact::Change(_))))
        .and_then(|step| step.event)
        .map_or(0, EventId::index);
    let is_timeout = |kind| matches!(kind, EventKind::TimerFired { label, .. } if run.roles.election_timer == Some(label.into()));
    let first = run.session.cluster().trace().numbered(since).find(|(_, event)| is_timeout(event.kind));
    first.map(|(id, _)| id) == timeout.event
}

fn change(action: &StepAction) -> Option<&'static str> {
    let StepAction::Do(action) = action else { return None };
    Some(match action {
        Action::Crash(_) | Action::CrashUnsynced(_) => texts::CRASH_IS_SILENT,
        Action::Wipe(_) => texts::WIPE_FORGETS,
        Action::Pause(_) => texts::PAUSE_IS_SILENT,
        Action::Cut(..) | Action::Isolate(_) | Action::Site(_, SiteAction::CutOff) => texts::CUT_IS_SILENT,
        Action::Partition(groups) if groups.len() > 1 => texts::CUT_IS_SILENT,
        Action::Heal(..) | Action::HealAll | Action::Site(_, SiteAction::Rejoin) => texts::HEAL_RECONNECTS,
        Action::Resume(_) => texts::RESUME_IS_LATE,
        Action::Slow(_, 2..) => texts::SLOW_IS_SILENT,
        Action::SetClock(_, ahead_ns, drift_ppm) if (*ahead_ns, *drift_ppm) != (0, 0) => {
            texts::CLOCK_IS_UNNOTICED
        }
        Action::Restart(_) => texts::RESTART_IS_BEHIND,
        _ => return None,
    })
}

/// The event whose handler wrote the step's note.
fn cause(run: &Run, step: &Step) -> Option<EventKind> {
    let trace = run.session.cluster().trace();
    Some(trace.get(trace.get(step.event?.index())?.cause.index())?.kind)
}

/// Whether a timeout makes its node a candidate immediately, without a pre-vote.
fn becomes_candidate(run: &Run, timeout: &Step) -> bool {
    let later = run.session.cluster().trace().numbered(timeout.event.map_or(0, |event| event.index()));
    later.take_while(|(_, event)| event.at == timeout.at).any(|(_, event)| {
        let is_note = |note| run.roles.note(note) == Some(NoteRole::BecameCandidate);
        Some(event.cause) == timeout.event
            && matches!(event.kind, EventKind::Noted { note, .. } if is_note(note))
    })
}

/// The step's event is that of the first of `nodes` nodes.
fn noted(run: &Run, then: &Moment<'_>, step: &Step, role: NoteRole, nodes: usize) -> Option<String> {
    Some(match (role, cause(run, step)) {
        (NoteRole::SteppedDown, _) if nodes > 1 => return None,
        (NoteRole::SteppedDown, Some(EventKind::Delivered { from, .. })) if from.node().is_some() => {
            texts::learned_from(then.name(from))
        }
        (NoteRole::SteppedDown, Some(EventKind::TimerFired { .. })) if has_lost_majority(run, step) => {
            texts::LOST_ITS_MAJORITY.to_owned()
        }
        (NoteRole::BecameHead, _) => texts::HEAD_TAKES_WRITES.to_owned(),
        (NoteRole::DroppedReplica, _) => texts::NO_LONGER_WAITS.to_owned(),
        (NoteRole::InDoubt, _) => texts::NEEDS_THE_DECISION.to_owned(),
        (NoteRole::ChangedHints, _) => texts::HINTS_WAIT.to_owned(),
        _ => return None,
    })
}

fn has_lost_majority(run: &Run, step: &Step) -> bool {
    let exists = |node: &NodeId| run.session.cluster().lifetime(*node).contains(&step.at);
    let voters = run
        .frame
        .nodes
        .iter()
        .map(|node| node.id)
        .filter(|node| exists(node) && !run.session.is_read_replica(*node));
    let faults = Faults::during(run, step.at, step.at);
    let is_reached =
        |other: &NodeId| step.node().is_some_and(|own| faults.between(own.into(), (*other).into()).is_none());
    2 * voters.clone().filter(is_reached).count() <= voters.count()
}

fn voters(campaign: &Campaign, is_it: &dyn Fn(&Exchange) -> bool) -> Vec<NodeId> {
    campaign.exchanges.iter().filter(|one| is_it(one)).filter_map(|one| one.voter.node()).collect()
}

/// The first refusal that has arrived, with the others that gave the same reason.
fn refusal(then: &Moment<'_>, campaign: &Campaign) -> Option<String> {
    let reason = campaign.exchanges.iter().find_map(|one| match one.says {
        Says::No(reason) if one.has_arrived => Some(reason),
        _ => None,
    })?;
    let nodes = voters(campaign, &|one| one.has_arrived && one.says == Says::No(reason));
    Some(match nodes[..] {
        [node] => texts::refused(then.name(node), reason),
        _ => texts::each_refused(then.names(&nodes), reason),
    })
}

fn won(run: &Run, then: &Moment<'_>, campaign: &Campaign, step: &Step, earlier: &[Step]) -> String {
    let (node, faults) = (campaign.node, Faults::during(run, step.at, step.at));
    let mut this_term = earlier.iter().rev().take_while(|one| !one.is_takeover());
    let latest = this_term.find(|one| matches!(one.fact, Fact::TimedOut(..) | Fact::FailedRound(_)));
    let first = latest.filter(|one| matches!(one.fact, Fact::TimedOut(..))).and_then(Step::node);
    let supporters = voters(campaign, &|one| one.has_arrived && one.says == Says::Yes);
    let why_this_node = match first {
        _ if run.roles.election_timer.is_none() => {
            let is_next = first.is_some() && supporters.iter().all(|other| node < *other);
            is_next.then(|| texts::WAS_NEXT_IN_LINE.to_owned())
        }
        Some(first) if first == node => {
            is_first_timeout(run, latest.unwrap_or(step), earlier).then(|| texts::ASKED_FIRST.to_owned())
        }
        // A candidate that a fault has held back didn't lose a race.
        Some(first) => {
            let (since, took) =
                (latest.map_or(step.at, |one| one.at), step.at.since(run.time_of(campaign.since)));
            let faults = Faults::during(run, since, step.at);
            let mut voters = supporters.iter().chain([&node]).filter(|voter| **voter != first);
            let is_race = voters.all(|voter| faults.between(first.into(), (*voter).into()).is_none());
            is_race.then(|| texts::was_faster(then.name(first), units::span(took)))
        }
        None => latest.map(|_| texts::TRIED_AGAIN.to_owned()),
    };
    let late = voters(campaign, &|one| {
        !one.has_arrived && !one.is_lost && faults.between(node.into(), one.voter).is_none()
    });
    let others =
        refusal(then, campaign).or_else(|| (!late.is_empty()).then(|| texts::didnt_wait(then.names(&late))));
    let parts = [Some(texts::is_a_majority(campaign.votes(), campaign.voters())), why_this_node, others];
    parts.into_iter().flatten().collect()
}

fn failed(then: &Moment<'_>, round: &Round) -> String {
    let campaign = &round.campaigns[0];
    if round.outcome == Outcome::Split {
        return texts::nobody_has_majority(campaign.majority(), campaign.voters());
    }
    let silent = voters(campaign, &|one| !one.has_arrived || one.says == Says::Request);
    let silence = (!silent.is_empty()).then(|| texts::no_response(then.names(&silent)));
    let count = texts::too_few(campaign.votes(), campaign.voters(), texts::votes(campaign.is_pre_vote));
    [Some(count), refusal(then, campaign), silence].into_iter().flatten().collect()
}
