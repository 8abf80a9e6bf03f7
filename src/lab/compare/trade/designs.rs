//! Keeps the table's two designs through repairs. Any other event closes the table.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Client, Step, StepAction};
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::{Span, Time};

use super::period;
use crate::state::run::Run;
use crate::state::run::account::incident::ChangeKind;
use crate::state::views::Designs;

fn is_repaired_at(run: &Run, at: Time) -> bool {
    let mut changes = run.incident().changes.iter().filter(|(change, _)| change.to >= at).peekable();
    changes.peek().is_some() && changes.all(|(_, kind)| *kind == ChangeKind::Repair)
}

/// Whether two scenarios have the same seed, network, requests and events, so that only their design can explain a difference.
pub(crate) fn have_same_conditions(old: &Scenario, new: &Scenario) -> bool {
    let requests = |client: &Client| {
        (
            client.pace,
            client.mix,
            client.keys,
            client.scan_keys,
            client.apart,
            client.starts,
            client.operations,
        )
    };
    let is_event = |step: &&Step| match step.action {
        StepAction::Configure { node: None, .. } => false,
        // Another protocol has no such command, parameter or timer.
        StepAction::Configure { .. } | StepAction::Command { .. } | StepAction::SetTimeout { .. } => {
            old.protocol.name == new.protocol.name
        }
        _ => true,
    };
    // Another mode may reorder the nodes, so only the times of the events are compared.
    let events = |scenario: &Scenario| -> Vec<Time> {
        scenario.script.iter().filter(is_event).map(|step| step.at).collect()
    };
    let purpose =
        |scenario: &Scenario| netsplit_protocols::find(&scenario.protocol.name).map(|entry| entry.purpose);
    (old.seed, old.keys, old.network) == (new.seed, new.keys, new.network)
        && old.clients.iter().map(requests).eq(new.clients.iter().map(requests))
        && events(old) == events(new)
        && purpose(old) == purpose(new)
}

/// Gives the previous design the repair that the user has just made. `None` after any other edit.
pub(super) fn after_edit(designs: &Designs, run: &Run) -> Option<Designs> {
    let (mut edited, at) = (Designs::current_of(run), period::changed(run));
    let is_old = |step: &Step| designs.current.script.contains(step);
    let mut without = edited.clone();
    without.script.retain(|step| step.at != at || is_old(step));
    if without != designs.current || at < designs.changed || !is_repaired_at(run, at) {
        return None;
    }
    edited.script.retain(|step| !is_old(step));
    // Another mode may have moved the leader to the front of the list.
    for (index, node) in (0..).zip(designs.previous.nodes.iter().take(edited.nodes.len())) {
        let place = edited.nodes.iter().position(|other| other.name == node.name)?;
        edited.swap_nodes(NodeId(index), NodeId(place as u16));
    }
    let mut previous = designs.previous.clone();
    let place = previous.script.partition_point(|step| step.at <= at);
    previous.script.splice(place..place, edited.script);
    Some(Designs { goal: designs.goal, ..Designs::new(run, previous, designs.period, designs.changed) })
}

/// Extends the period over the repairs that the playhead has passed. `None` if it has passed another change.
pub(super) fn extended(designs: &Designs, run: &Run) -> Option<Designs> {
    let until = period::of(run).filter(|_| is_repaired_at(run, designs.changed + Span(1)))?.until_ns;
    let mut designs = Designs { changed: period::changed(run), ..designs.clone() };
    (designs.period.from_ns, designs.period.until_ns) =
        (designs.period.from_ns.min(designs.changed.0), until);
    Some(designs)
}
