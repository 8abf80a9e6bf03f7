//! Checks each step's reason against the run at that step, and that no fault, repair or takeover lacks a step.

use netsplit_protocols::profile::recovery::{MessageRole, NoteRole};
use netsplit_sim::frame::Status as NodeStatus;
use netsplit_sim::trace::{Event, EventKind};

use super::super::recount::{DEADLINE, is_fault_or_repair};
use super::evidence::{applied_at, events, takeovers, talks};
use super::stepper::Step;
use super::*;
use crate::units;

pub(super) const NEXT: &str =
    "Why? opens at the first step, and Next visits every fault, repair and takeover";
pub(super) const COMMON: [&str; 6] = [SILENCE, FIRST, STEPPED_DOWN, LEARNED, KEPT, REFUSED];
/// Each with the name of its scenario.
pub(super) const RARE: [(&str, &str); 2] = [("no-leader-heard", NO_LEADER), ("faster", FASTER)];

// The words that state each kind of cause.
const SILENCE: &str = "had heard nothing from ";
const NO_LEADER: &str = "had heard from no ";
const FIRST: &str = "ran out first";
const FASTER: &str = "It timed out after ";
const STEPPED_DOWN: &str = "could no longer reach a majority";
const LEARNED: &str = "learned from ";
const KEPT: &str = "kept acknowledging writes";
const REFUSED: &str = "It got no response from ";

/// The node whose name follows these words.
fn named_after(run: &Run, text: &str, words: &str) -> Option<NodeId> {
    let rest = text.split_once(words)?.1;
    let names = run
        .frame
        .nodes
        .iter()
        .flat_map(|node| [run.node_name(node.id), run.names.node(node.id)].map(|name| (name, node.id)));
    let named = names.filter(|(name, _)| rest.starts_with(name) && has_word(rest, name));
    named.max_by_key(|(name, _)| name.len()).map(|(_, node)| node)
}

fn is_true(run: &Run, step: &Step, text: &str, kind: &str, start: Time) -> Option<bool> {
    let (now, node) = (run.session.now(), named_after(run, &format!(">{text}"), ">")?);
    let took_over = takeovers(run).into_iter().rfind(|(at, _)| *at < now);
    let since = took_over.map_or(start, |(at, _)| at.max(start));
    let is_vote =
        |label| matches!(run.roles.message(label), Some(MessageRole::Vote | MessageRole::VoteRequest));
    let heard = |leader: NodeId| {
        let is_it = |event: &&Event| matches!(event.kind, EventKind::Delivered { from, to, label, .. } if (from, to) == (leader.into(), node.into()) && !is_vote(label));
        events(run).rfind(is_it).map(|event| event.at)
    };
    let timeouts = || {
        events(run).filter(|event| event.at >= since).filter_map(|event| match event.kind {
            EventKind::TimerFired { node, label } if run.roles.election_timer == Some(label.into()) => {
                Some(node)
            }
            _ => None,
        })
    };
    let voters = run.voters();
    Some(match kind {
        SILENCE => {
            let leader = named_after(run, text, SILENCE)?;
            let last = heard(leader)?;
            took_over.is_none_or(|(at, own)| own == leader && at <= last)
                && text.contains(&units::span(now.since(last)))
        }
        NO_LEADER => {
            let (at, leader) = took_over.unwrap_or((Time::ZERO, NodeId(0)));
            heard(leader).is_none_or(|last| last < at || now.since(last) > DEADLINE)
        }
        FIRST => timeouts().next() == Some(node),
        FASTER => {
            let other = named_after(run, text, FASTER)?;
            timeouts().any(|one| one == other) && talks(run, node, other)
        }
        STEPPED_DOWN => 2 * voters.iter().filter(|other| talks(run, node, **other)).count() <= voters.len(),
        LEARNED => {
            let (trace, other) = (run.session.cluster().trace(), named_after(run, text, LEARNED)?);
            let note = trace[step.event?.index()];
            matches!(note.kind, EventKind::Noted { note, .. } if run.roles.note(note) == Some(NoteRole::SteppedDown))
                && matches!(trace[note.cause.index()].kind, EventKind::Delivered { from, to, .. } if (from, to) == (other.into(), node.into()))
        }
        KEPT => {
            let (other, all) =
                (named_after(run, text, "can’t reach ")?, &run.session.cluster().history().operations);
            let mut writes = all.iter().filter(|one| one.returned == Some(now));
            !talks(run, node, other)
                && writes.any(|write| {
                    applied_at(run, write.id, node).is_some() && applied_at(run, write.id, other).is_none()
                })
        }
        _ => {
            let Some(other) = named_after(run, text, REFUSED).filter(|other| {
                !text.contains(&format!("{}.", run.node_name(*other)))
                    || run.site_of((*other).into()).is_some()
            }) else {
                return Some(true);
            };
            let asked = events(run).rfind(|event| event.at < now && matches!(event.kind, EventKind::TimerFired { node: own, label } if own == node && run.roles.election_timer == Some(label.into())))?.at;
            let is_reply = |event: &Event| matches!(event.kind, EventKind::Delivered { from, to, label, .. } if (from, to) == (other.into(), node.into()) && run.roles.message(label) == Some(MessageRole::Vote));
            let is_candidate = events(run).any(|event| event.at > asked && event.at < now && matches!(event.kind, EventKind::Noted { node: own, note } if own == node && run.roles.note(note) == Some(NoteRole::BecameCandidate)));
            // A node that resumes also responds to the requests of earlier rounds.
            let cause = |event: &Event| run.session.cluster().trace().get(event.cause.index());
            let is_of_round = |reply: &Event| {
                let request = cause(reply).and_then(cause).and_then(cause);
                request.is_none_or(|request| request.at >= asked)
            };
            is_candidate
                || !events(run).any(|event| event.at > asked && is_reply(event) && is_of_round(event))
        }
    })
}

/// The moments that need a step: every fault, repair and takeover since the oldest fault that is still active, or since the first step.
fn required(run: &Run, first: Time) -> Vec<Time> {
    let script = run
        .session
        .scenario()
        .script
        .iter()
        .filter(|step| step.at <= run.session.now() && is_fault_or_repair(step));
    let is_active = |action: &StepAction| match *action {
        StepAction::Do(Action::Crash(node) | Action::Wipe(node) | Action::Pause(node)) => {
            run.frame.nodes[node.index()].status != NodeStatus::Up
        }
        StepAction::Do(Action::Cut(a, b) | Action::CutOneWay(a, b)) => super::evidence::is_cut(run, a, b),
        _ => false,
    };
    let start =
        script.clone().filter(|step| is_active(&step.action)).map(|step| step.at).fold(first, Time::min);
    let leaders = takeovers(run).into_iter().map(|(at, _)| at).filter(|_| !run.session.is_sharded());
    script.map(|step| step.at).chain(leaders).filter(|at| *at >= start).collect()
}

/// Checks each kind of cause that a step states. `start` is the time of the first step.
pub(super) fn check_reasons(run: &Run, step: &Step, start: Time) -> Checks {
    let text = format!("{} {}", step.lead, step.reason);
    let is_about_several = !step.lead.starts_with(char::is_alphabetic)
        || step.lead.contains(" and ")
        || run.names.sites.iter().any(|site| step.lead.starts_with(site))
            && named_after(run, &format!(">{text}"), ">").is_none();
    let check = |kind| match is_true(run, step, &text, kind, start) {
        None if is_about_several => Check::NoCase,
        holds => {
            Check::that(holds == Some(true), || format!("This isn't true at {} ms: {text}", step.at.as_ms()))
        }
    };
    COMMON
        .into_iter()
        .chain(RARE.map(|(_, kind)| kind))
        .filter(|kind| text.contains(kind))
        .map(|kind| (kind, check(kind)))
        .collect()
}

/// The playhead has to be at the end of the steps.
pub(super) fn check_next(run: &Run, steps: &[Step], opened_at: usize) -> Check {
    let mut missing = required(run, steps[0].at);
    missing.retain(|at| steps.iter().all(|step| step.at != *at));
    Check::that(opened_at == 0 && missing.is_empty(), || {
        format!("It opened at {opened_at}, and skipped {missing:?}.")
    })
}
