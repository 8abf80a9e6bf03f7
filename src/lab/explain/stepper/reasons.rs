//! Gives each step of an incident a headline: what happened, and why.

use netsplit_protocols::profile::recovery::NoteRole;
use netsplit_scenario::Scenario;
use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::{Endpoint, EventId, NodeId, OpId};
use netsplit_sim::sites::SiteAction;
use netsplit_sim::trace::EventKind;

use super::texts;
use crate::explain::story::campaigns::{Campaign, Exchange, Outcome, Round, Says};
use crate::explain::story::step::{Kind, Step};
use crate::state::page::emphasis::plain;
use crate::state::run::Run;
use crate::state::run::causes::faults::Faults;
use crate::units;

/// The lead and the reason of the last of these steps.
pub(super) fn headline(
    run: &Run,
    played: &Scenario,
    steps: &[Step],
    round: Option<&Round>,
) -> (String, Option<String>) {
    let Some((step, earlier)) = steps.split_last() else { return Default::default() };
    let node = step.place.and_then(Endpoint::node);
    let name = node.map_or("", |node| run.node_name(node));
    let reason = match (step.kind, round) {
        (Kind::TimedOut(leader, silence), _) => {
            let leader = run.node_name(leader);
            let because = silence.map_or_else(
                || texts::heard_no_leader(run.leader_word().unwrap_or_default()),
                |time| texts::heard_nothing_for(leader, units::span(time)),
            );
            // A node that never heard of the leader may have been timing out since before its election.
            let is_first = silence.is_some() && is_first_timeout(run, step, earlier);
            let then = match (run.roles.election_timer.map(|_| becomes_candidate(run, step)), is_first) {
                (None, _) => "",
                (Some(true), true) => texts::TIMER_WAS_FIRST,
                (Some(false), true) => texts::STARTS_PRE_VOTE,
                (Some(true), false) => texts::ASKS_FOR_VOTES,
                (Some(false), false) => texts::ASKS_FOR_PRE_VOTES,
            };
            return (texts::timed_out(name), Some(because + then));
        }
        (Kind::TookOver(_), Some(round)) => {
            return (texts::was_elected(name), Some(won(run, &round.campaigns[0], step, earlier)));
        }
        (Kind::FailedRound(_), Some(round)) => Some(failed(run, round)),
        (Kind::Change(index), _) => change(&played.script[index].action).map(str::to_owned),
        (Kind::TookOver(_), None) => Some(match cause(run, step) {
            Some(EventKind::Acted { .. }) => texts::WAS_PROMOTED.to_owned(),
            _ if run.shows_shards() => texts::SHARDS_FAIL_OVER_ALONE.to_owned(),
            _ => texts::NOW_ACCEPTS_WRITES.to_owned(),
        }),
        (Kind::Noted(role), _) => noted(run, step, role),
        (Kind::CaughtUp, _) => Some(texts::HAD_MISSED_WRITES.to_owned()),
        (Kind::Resumed, _) => resumed(run, step),
        (Kind::Switched(old), _) => {
            Some(texts::got_no_result(old.map_or(texts::USUAL_NODES, |old| run.node_name(old))))
        }
        (Kind::Lost(op, _), _) => lost(run, op),
        _ => None,
    };
    let continues = reason.as_ref().is_some_and(|reason| reason.starts_with(texts::BECAUSE));
    let text = plain(&step.text);
    (if continues { texts::clause(text) } else { texts::sentence(text) }, reason)
}

/// Whether no election timer has run out since the last takeover, or else since the first step.
fn is_first_timeout(run: &Run, timeout: &Step, steps: &[Step]) -> bool {
    let takeover = steps.iter().rfind(|one| matches!(one.kind, Kind::TookOver(_)));
    let since = takeover.or(steps.first()).and_then(|step| step.event).map_or(0, EventId::index);
    let is_timeout = |kind| matches!(kind, EventKind::TimerFired { label, .. } if run.roles.election_timer == Some(label.into()));
    let first = run.session.cluster().trace().numbered(since).find(|(_, event)| is_timeout(event.kind));
    first.map(|(id, _)| id) == timeout.event
}

/// The ends of the link that a step cuts or heals.
pub(super) fn link_of(played: &Scenario, step: &Step) -> Option<[Endpoint; 2]> {
    let Kind::Change(index) = step.kind else { return None };
    match played.script[index].action {
        StepAction::Do(Action::Cut(a, b) | Action::CutOneWay(a, b) | Action::Heal(a, b)) => Some([a, b]),
        _ => None,
    }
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

fn noted(run: &Run, step: &Step, role: NoteRole) -> Option<String> {
    Some(match (role, cause(run, step)) {
        (NoteRole::SteppedDown, Some(EventKind::Delivered { from, .. })) if from.node().is_some() => {
            texts::learned_from(run.place_name(from))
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
    let (faults, voters) = (Faults::during(run, step.at, step.at), run.voters());
    let is_reached =
        |other: &&NodeId| step.place.is_some_and(|own| faults.between(own, (**other).into()).is_none());
    2 * voters.iter().filter(is_reached).count() <= voters.len()
}

/// The request whose response is the step's event.
pub(super) fn request<'a>(run: &'a Run, step: &Step) -> Option<&'a Operation> {
    let EventKind::Returned { op } = run.session.cluster().trace().get(step.event?.index())?.kind else {
        return None;
    };
    run.operation(op)
}

fn resumed(run: &Run, step: &Step) -> Option<String> {
    let write = request(run, step)?;
    Some(texts::first_acknowledged(run.names.client(write.client), units::span(step.at.since(write.invoked))))
}

fn lost(run: &Run, op: OpId) -> Option<String> {
    let (_, lost) = run.account.damage.lost.iter().find(|(_, lost)| lost.op == op)?;
    Some(texts::because(run.loss_reason(lost)))
}

fn voters(campaign: &Campaign, is_it: &dyn Fn(&Exchange) -> bool) -> Vec<NodeId> {
    campaign.exchanges.iter().filter(|one| is_it(one)).filter_map(|one| one.voter.node()).collect()
}

/// The first refusal that has arrived, with the others that gave the same reason.
fn refusal(run: &Run, campaign: &Campaign) -> Option<String> {
    let reason = campaign.exchanges.iter().find_map(|one| match one.says {
        Says::No(reason) if one.has_arrived => Some(reason),
        _ => None,
    })?;
    let nodes = voters(campaign, &|one| one.has_arrived && one.says == Says::No(reason));
    Some(match nodes[..] {
        [node] => texts::refused(run.node_name(node), reason),
        _ => texts::each_refused(run.place_names(&nodes), reason),
    })
}

fn won(run: &Run, campaign: &Campaign, step: &Step, earlier: &[Step]) -> String {
    let (node, faults) = (campaign.node, Faults::during(run, step.at, step.at));
    let mut this_term = earlier.iter().rev().take_while(|one| !matches!(one.kind, Kind::TookOver(_)));
    let latest = this_term.find(|one| matches!(one.kind, Kind::TimedOut(..) | Kind::FailedRound(_)));
    let first = latest.filter(|one| matches!(one.kind, Kind::TimedOut(..))).and_then(|one| one.place?.node());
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
            is_race.then(|| texts::was_faster(run.node_name(first), units::span(took)))
        }
        None => latest.map(|_| texts::TRIED_AGAIN.to_owned()),
    };
    let late = voters(campaign, &|one| {
        !one.has_arrived && !one.is_lost && faults.between(node.into(), one.voter).is_none()
    });
    let others = refusal(run, campaign)
        .or_else(|| (!late.is_empty()).then(|| texts::didnt_wait(run.place_names(&late))));
    let parts = [Some(texts::is_a_majority(campaign.votes(), campaign.voters())), why_this_node, others];
    parts.into_iter().flatten().collect()
}

fn failed(run: &Run, round: &Round) -> String {
    let campaign = &round.campaigns[0];
    if round.outcome == Outcome::Split {
        return texts::nobody_has_majority(campaign.majority(), campaign.voters());
    }
    let silent = voters(campaign, &|one| !one.has_arrived || one.says == Says::Request);
    let silence = (!silent.is_empty()).then(|| texts::no_response(run.place_names(&silent)));
    let count = texts::too_few(campaign.votes(), campaign.voters(), texts::votes(campaign.is_pre_vote));
    [Some(count), refusal(run, campaign), silence].into_iter().flatten().collect()
}
