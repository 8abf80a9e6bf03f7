//! Finds where a phone call or a silence lies in a run. Neither is a message, so the diagram wouldn't show them by itself.

use netsplit_diagram::draw::Mark;
use netsplit_diagram::record::State;
use netsplit_diagram::{Recording, View};
use netsplit_scenario::describe::units;
use netsplit_sim::ids::Endpoint;
use netsplit_sim::observe::caption::Topic;

use super::setup::Setup;
use super::texts;

pub(super) fn find(setup: &Setup, recording: &Recording, view: &View) -> Vec<Mark> {
    let mut marks = setup.silence.map(|lane| silences(recording, lane)).unwrap_or_default();
    marks.extend(setup.call.and_then(|(from, to)| call(recording, from, to)));
    marks.retain(|mark| mark.to.1 <= view.to);
    marks
}

/// From the caller's first result to the next operation that the other client begins.
fn call(recording: &Recording, from: Endpoint, to: Endpoint) -> Option<Mark> {
    let of =
        |lane: Endpoint| recording.operations.iter().filter(move |own| Some(own.client) == lane.client());
    let begins = of(from).next()?.result.as_ref()?.at;
    let ends = of(to).find(|operation| operation.invoked > begins)?.invoked;
    Some(Mark { from: (from, begins), to: (to, ends), label: texts::PHONE_CALL.to_owned() })
}

/// From the last message that the node received to the start of each of its suspicions.
fn silences(recording: &Recording, lane: Endpoint) -> Vec<Mark> {
    let Some(node) = lane.node() else { return Vec::new() };
    let silence = |pair: &[State]| {
        let suspects = |index: usize| {
            pair[index].lane.caption.as_ref().is_some_and(|caption| caption.topic == Topic::Refusal)
        };
        let ends = (!suspects(0) && suspects(1)).then_some(pair[1].since)?;
        let received = recording.messages.iter().filter(|message| message.to == lane);
        let begins = received
            .flat_map(|message| &message.deliveries)
            .map(|(at, _)| *at)
            .filter(|at| *at < ends)
            .max()?;
        Some(Mark {
            from: (lane, begins),
            to: (lane, ends),
            label: texts::silence(units::span(ends.since(begins))),
        })
    };
    recording.states[node.index()].windows(2).filter_map(silence).collect()
}
