//! Checks that the list, the chart and the map name the same values in the same way, and that no repair of a value is left out.

use netsplit_protocols::profile::recovery::Mechanism;
use netsplit_sim::history::{CallKind, Operation, Outcome};
use netsplit_sim::ids::Key;
use netsplit_sim::trace::{Event, EventKind};

use super::evidence::{operations, path};
use super::phrases::{BEHIND, number_of, values_in};
use super::stepper::{Answer, Look, Step};
use super::*;
use crate::explain::finding::step::Fact;
use crate::map::picture::MapPicture;
use crate::state::run::values::{Look as TileLook, ValueTile};

pub(super) const ONE_NAME: &str = "a value has the map's name in the list and in the chart";
pub(super) const SAME_VALUE: &str = "the map shows the value of a step's request";
pub(super) const SAME_WINNER: &str = "the map and the list name the same winner of an overwrite";
pub(super) const NO_FALSE_ORDER: &str = "a higher number isn't called behind a lower one";
pub(super) const REPAIR: &str = "a repair that changed the user's next read is a step";

/// The map calls the values of x `3`, and those of other registers `v3`.
fn check_spelling(run: &Run, key: Key, text: &str) -> Check {
    let values = values_in(text);
    if values.is_empty() || !run.session.has_registers() {
        return Check::NoCase;
    }
    Check::that(values.iter().all(|value| value.starts_with('v') != (key == Key::QUIET)), || text.to_owned())
}

pub(super) fn check_step(run: &Run, step: &Step, picture: &MapPicture) -> Vec<(&'static str, Check)> {
    let Some(request) = list::request(run, step) else { return Vec::new() };
    let text = format!("{}. {} {}", step.text, step.lead, step.reason);
    let mut checks = vec![(ONE_NAME, check_spelling(run, request.call.key(), &text))];
    let marks = picture.clients.iter().filter(|mark| mark.client == request.client);
    let tiles = marks.flat_map(|mark| {
        mark.card.iter().flat_map(|card| &card.results).flat_map(|(_, tiles)| tiles).chain(&mark.tiles)
    });
    let shown: Vec<u64> = tiles.filter_map(|tile| number_of(&tile.text)).collect();
    if let Some(value) =
        values_in(&step.text).first().and_then(|value| number_of(value)).filter(|_| !shown.is_empty())
    {
        checks.push((
            SAME_VALUE,
            Check::that(shown.contains(&value), || format!("“{}”, but the map shows {shown:?}.", step.text)),
        ));
    }
    checks
}

/// At the step of an overwrite, a replica shows the discarded value and then the one that replaced it.
pub(super) fn check_winner(
    run: &Run,
    step: &Step,
    earlier: &[Step],
    answer: &Answer,
    picture: &MapPicture,
) -> Check {
    let Subject::OverwrittenWrite(op) = answer.subject else { return Check::NoCase };
    let loser = operations(run).get(op.index()).and_then(|write| write.call.writes()).map(|value| value.0);
    let tiles = picture.nodes.iter().filter_map(|mark| Some(&mark.shown.as_ref()?.tiles[..]));
    let winner = |tiles: &[ValueTile]| match tiles {
        [lost, kept] if lost.look == TileLook::Overwritten && number_of(&lost.text) == loser => {
            number_of(&kept.text)
        }
        _ => None,
    };
    let shown: Vec<u64> = tiles.filter_map(winner).collect();
    if shown.is_empty() || !matches!(step.fact, Fact::Overwritten(_)) {
        return Check::NoCase;
    }
    let texts = earlier.iter().chain([step]).map(|one| &one.text).chain([&step.lead, &step.reason]);
    let texts = texts.chain(answer.bars.iter().map(|bar| &bar.text));
    let named: Vec<u64> = texts.flat_map(|text| values_in(text)).filter_map(number_of).collect();
    Check::that(shown.iter().all(|value| named.contains(value)), || {
        format!("The map shows {shown:?}, and the words name {named:?}.")
    })
}

pub(super) fn check_answer(run: &Run, answer: &Answer, steps: &[Step]) -> Vec<(&'static str, Check)> {
    let (Subject::StaleRead(op)
    | Subject::LostWrite(op)
    | Subject::OverwrittenWrite(op)
    | Subject::Unserved(op)) = answer.subject
    else {
        return Vec::new();
    };
    let request = &operations(run)[op.index()];
    let texts = || answer.bars.iter().map(|bar| &bar.text).chain([&answer.title, &answer.sentence]);
    let mut checks: Vec<_> =
        texts().map(|text| (ONE_NAME, check_spelling(run, request.call.key(), text))).collect();
    let writes =
        answer.bars.iter().filter(|bar| bar.look == Look::Plain).flat_map(|bar| values_in(&bar.text));
    if let (Outcome::Read(Some(read)), Some(missed)) = (request.outcome, writes.filter_map(number_of).max()) {
        let claim = texts().chain(steps.iter().map(|step| &step.text)).find(|text| {
            text.contains(BEHIND) && values_in(text).iter().any(|value| number_of(value) == Some(read.0))
        });
        checks.push((
            NO_FALSE_ORDER,
            Check::that(claim.is_none() || read.0 <= missed, || format!("{claim:?} has missed {missed}.")),
        ));
    }
    checks
}

/// Whether a repair caused this event. Without a leader, a read also repairs its own coordinator, with no message for that.
fn is_repair(run: &Run, event: &Event) -> bool {
    let trace = run.session.cluster().trace();
    let mut chain =
        std::iter::successors(Some(event), |event| trace.get(event.cause.index())).map(|event| event.kind);
    let is_read = |kind| matches!(kind, EventKind::Invoked { op } if operations(run)[op.index()].call.kind() == CallKind::Read);
    let mechanism = match chain.nth(1) {
        Some(EventKind::Delivered { label, .. }) => run.roles.mechanism(label),
        _ => None,
    };
    matches!(mechanism, Some(Mechanism::ReadRepair | Mechanism::HintedHandoff | Mechanism::AntiEntropy))
        || run.leader_word().is_none()
            && chain.find(|kind| matches!(kind, EventKind::Invoked { .. })).is_some_and(is_read)
}

/// When and where a repair brought a read's value, before the read began. `None` if one of its replicas got it in another way.
fn repair_before(run: &Run, read: &Operation) -> Option<(Time, NodeId)> {
    let Outcome::Read(value @ Some(_)) = read.outcome else { return None };
    let write =
        operations(run).iter().find(|one| one.call.key() == read.call.key() && one.call.writes() == value)?;
    let (nodes, later) = (path(run, read), run.session.cluster().trace().since(write.invoked_event.index()));
    let arrivals = later.iter().take_while(|event| Some(event.at) <= read.returned).filter_map(|event| {
        match event.kind {
            EventKind::Visible { node, op, .. } if op == write.id && nodes.contains(&node) => {
                Some((event.at < read.invoked && is_repair(run, event)).then_some((event.at, node)))
            }
            _ => None,
        }
    });
    arrivals.collect::<Option<Vec<_>>>()?.pop()
}

/// It covers the repairs between the first step and the last.
pub(super) fn check_repairs(run: &Run, steps: &[Step]) -> Check {
    let script = &run.session.scenario().script;
    let own = script.iter().filter_map(|step| {
        let StepAction::Do(Action::Operate(client, _)) = step.action else { return None };
        operations(run).iter().rfind(|one| (one.invoked, one.client) == (step.at, client))
    });
    let (span, mut check) = (steps[0].at..=steps[steps.len() - 1].at, Check::NoCase);
    for (at, node) in own.filter_map(|read| repair_before(run, read)).filter(|(at, _)| span.contains(at)) {
        let names_it = |step: &Step| {
            matches!(step.fact, Fact::CaughtUp(_))
                && (step.at == at || step.at > at && step.node == Some(node))
        };
        if !steps.iter().any(names_it) {
            return Check::Violated(format!(
                "No step says that {} was repaired at {} ms.",
                run.node_name(node),
                at.as_ms()
            ));
        }
        check = Check::Holds;
    }
    check
}
