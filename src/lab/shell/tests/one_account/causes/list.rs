//! Checks that the stepper's list tells each event once and in order, with the names and roles of its moment.

use netsplit_protocols::profile::recovery::NoteRole;
use netsplit_sim::history::Operation;
use netsplit_sim::trace::{Event, EventKind};

use super::super::recount::is_fault_or_repair;
use super::evidence::{events, operations};
use super::phrases::{IS_LEADER, IS_PRIMARY};
use super::stepper::Step;
use super::*;
use crate::explain::finding::step::Fact;

pub(super) const ONCE: &str = "no two steps have the same event";
pub(super) const REQUEST_ONCE: &str = "no two steps tell the same request";
pub(super) const IN_ORDER: &str = "the steps are in the order of their events";
pub(super) const ROLE: &str = "a step's role is true at its event";
pub(super) const NAMES: &str = "a step has the names that the map shows at it";

fn kind(run: &Run, step: &Step) -> Option<EventKind> {
    Some(run.session.cluster().trace().get(step.event?.index())?.kind)
}

/// The request that a step tells, unless it only marks the end of a pause or a switch.
pub(super) fn request<'a>(run: &'a Run, step: &Step) -> Option<&'a Operation> {
    let op = step.request.filter(|_| {
        step.event.is_some() && matches!(step.fact, Fact::Request { .. } | Fact::ReachedOnly(..))
    })?;
    operations(run).get(op.index())
}

/// The step of the script that a step tells.
fn action(run: &Run, step: &Step) -> Option<netsplit_scenario::model::Step> {
    let played = run.session.played_scenario();
    let mut same = played.script.iter().filter(|one| one.at == step.at);
    let first = same.next().filter(|_| matches!(kind(run, step), Some(EventKind::Acted { .. })));
    first.filter(|_| same.next().is_none()).cloned()
}

/// Compares a step with the earlier ones.
pub(super) fn check_place(run: &Run, step: &Step, earlier: &[Step]) -> [(&'static str, Check); 3] {
    let op = |step: &Step| request(run, step).map(|one| one.id);
    let event = |step: &Step| request(run, step).map(|one| one.returned_event).or(step.event);
    let none = |is_wrong: &dyn Fn(&Step) -> bool| match earlier.iter().find(|other| is_wrong(other)) {
        Some(other) => Check::Violated(format!("“{}” follows “{}”.", step.text, other.text)),
        None => Check::Holds,
    };
    let loss = |step: &Step| matches!(step.fact, Fact::Lost(_)).then(|| step.why.clone());
    let (own_op, own_event) = (op(step), event(step));
    let is_later = |other: &Step| {
        other.at > step.at || other.at == step.at && own_event.is_some() && event(other) > own_event
    };
    [
        // A loss is the consequence of an event, such as a wipe, and not that event again.
        (ONCE, none(&|other| step.event.is_some() && other.event == step.event && loss(other) == loss(step))),
        (REQUEST_ONCE, if own_op.is_some() { none(&|other| op(other) == own_op) } else { Check::NoCase }),
        (IN_ORDER, none(&is_later)),
    ]
}

/// The names of all nodes and sites, at any time.
fn places(run: &Run) -> impl Iterator<Item = &str> {
    let nodes = run.frame.nodes.iter().map(|node| run.names.node(node.id));
    nodes.chain(run.names.sites.iter().map(String::as_str)).chain(sequences::CITIES)
}

pub(super) fn check_role(run: &Run, step: &Step) -> Check {
    let text = format!("{} {}", step.text, step.lead);
    let claims = [IS_LEADER, IS_PRIMARY]
        .into_iter()
        .flat_map(|role| run.members().into_iter().map(move |node| (node, role)));
    let mut claims = claims.filter(|(node, role)| text.contains(&format!("{}{role}", run.node_name(*node))));
    let Some((node, role)) = claims.next() else { return Check::NoCase };
    let change = |event: &Event| match event.kind {
        EventKind::Noted { node: own, note } if event.at < step.at => match run.roles.note(note)? {
            NoteRole::TookOver => Some((event.at, own == node)),
            NoteRole::SteppedDown if own == node => Some((event.at, false)),
            _ => None,
        },
        _ => None,
    };
    let (since, leads) =
        events(run).rev().find_map(change).unwrap_or((Time::ZERO, role == IS_PRIMARY && node == NodeId(0)));
    // An elected leader restarts as a follower.
    let has_crashed = run.session.scenario().script.iter().any(|one| {
        (since..step.at).contains(&one.at)
            && matches!(one.action, StepAction::Do(Action::Crash(own) | Action::Wipe(own)) if own == node)
    });
    Check::that(leads && !(role == IS_LEADER && has_crashed), || step.text.clone())
}

/// A step that moves, adds or removes something may use the names from before it.
pub(super) fn check_names(run: &Run, step: &Step) -> Check {
    let action = action(run, step);
    if matches!(kind(run, step), Some(EventKind::Acted { .. }))
        && !action.as_ref().is_some_and(is_fault_or_repair)
    {
        return Check::NoCase;
    }
    let sites = run.occupied_sites().into_iter().map(|site| run.names.site(site));
    let shown: Vec<&str> = sites.chain(run.frame.nodes.iter().map(|node| run.node_name(node.id))).collect();
    let stray = places(run).find(|name| has_word(&step.text, name) && !shown.contains(name));
    // A count of lost writes can have the event of the fault that destroyed them.
    let missing = match action.filter(|_| !matches!(step.fact, Fact::Lost(_))).map(|one| one.action) {
        Some(StepAction::Do(
            Action::Crash(node)
            | Action::Wipe(node)
            | Action::Pause(node)
            | Action::Restart(node)
            | Action::Resume(node),
        )) => Some(run.node_name(node)).filter(|name| !has_word(&step.text, name)),
        _ => None,
    };
    Check::that(stray.or(missing).is_none(), || format!("“{}”, but the map shows {shown:?}.", step.text))
}
