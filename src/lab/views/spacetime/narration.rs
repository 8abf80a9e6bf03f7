//! Describes the space-time diagram in text: the visible events, the selection, and how it relates to the other events.

use netsplit_sim::ids::EventId;
use netsplit_sim::sorting::InOrder;

use super::SpaceTime;
use super::picture::{Picture, Role, Shape};
use crate::describe;
use crate::run::Run;
use crate::run::selection::{Selected, Target};
use crate::units::{count, grouped, playhead};
use crate::views::texts;

/// The maximum number of events that are described: the latest in view, or those around the selected one.
const MAX_DESCRIBED: usize = 24;

pub fn whole(run: &Run, state: &SpaceTime, picture: &Picture) -> String {
    [summary(state, picture), selected(run, state), causes(run, state, picture), note(run, state, picture)]
        .join(" ")
}

pub fn summary(state: &SpaceTime, picture: &Picture) -> String {
    let lines = count(picture.lines.len() as u64, texts::LINE);
    let messages = count(picture.arrows.len() as u64, texts::MESSAGE);
    let events = count(picture.dots.len() as u64, texts::EVENT);
    texts::drawn(state.window.words(), &lines, &events, &messages)
}

/// A note about anything that is left out, or hidden from a node's viewpoint. Empty if nothing is.
pub fn note(run: &Run, state: &SpaceTime, picture: &Picture) -> String {
    if let Some(viewpoint) = run.viewpoint {
        let node = run.names.node(viewpoint);
        return texts::from_viewpoint(node);
    }
    if run.session.cluster().trace().is_empty() {
        return texts::PLAY_THE_RUN.to_owned();
    }
    if picture.left_out > 0 {
        let messages = count(picture.left_out as u64, texts::MORE_MESSAGE);
        return texts::not_drawn(&messages);
    }
    run.thinning_notice(state.window.from()).unwrap_or_default()
}

/// Describes the selected event, message or operation; empty if there is none.
pub fn selected(run: &Run, state: &SpaceTime) -> String {
    let cluster = run.session.cluster();
    let seen = |id: EventId| cluster.trace().get(id.index()).filter(|event| run.is_visible(event));
    let description = match run.selected {
        Some(Selected::Event(id)) if id.index() >= cluster.trace().len() => {
            Some(texts::AFTER_THE_PLAYHEAD.to_owned())
        }
        Some(Selected::Event(id)) => seen(id).map(|_| event(run, id)),
        Some(Selected::Message(message) | Selected::Target(Target::Message(message))) => {
            let index = &state.index;
            index.sent(message).filter(|sent| seen(*sent).is_some()).map(|sent| {
                let last = index.ends(message).last().map(|end| event(run, EventId(end)));
                let last = last.unwrap_or_else(|| texts::NOT_HANDLED_YET.to_owned());
                format!("{} {last}", event(run, sent))
            })
        }
        Some(Selected::Operation(op)) if run.viewpoint.is_none() => {
            cluster.history().operations.get(op.index()).map(|operation| {
                let words = describe::outcome(operation, cluster.history(), &run.names);
                texts::at(playhead(operation.invoked), &words)
            })
        }
        _ => None,
    };
    description.unwrap_or_default()
}

fn event(run: &Run, id: EventId) -> String {
    let cluster = run.session.cluster();
    let at = cluster.trace().get(id.index()).map(|event| playhead(event.at)).unwrap_or_default();
    texts::at(&at, describe::event(id, cluster, run.session.about(), &run.names))
}

/// Describes the selected event's causal past and future, and the concurrent events. For an operation, describes the events
/// between its call and its response.
pub fn causes(run: &Run, state: &SpaceTime, picture: &Picture) -> String {
    match state.causality.as_slice() {
        [] => String::new(),
        [_] if matches!(run.selected, Some(Selected::Operation(_))) => texts::NO_RESPONSE_YET.to_owned(),
        [one] => texts::causes(
            count(one.before as u64, texts::EVENT),
            grouped(one.after as f64),
            grouped(one.concurrent as f64),
            if one.concurrent == 1 { texts::IS } else { texts::ARE },
        ),
        _ => {
            let between = picture.dots.iter().filter(|dot| dot.role == Role::Between).count();
            texts::between(count(between as u64, texts::EVENT))
        }
    }
}

/// Some events in view, in the order of the trace.
pub fn events(run: &Run, picture: &Picture) -> Vec<(EventId, String)> {
    let has_room = picture.dots.len() <= 4 * MAX_DESCRIBED;
    let described = picture.dots.iter().filter(|dot| has_room || dot.shape != Shape::Speck);
    let mut events: Vec<EventId> = described.map(|dot| dot.event).collect();
    events.put_in_order();
    let place = match run.selected {
        Some(Selected::Event(chosen)) => events.partition_point(|event| *event < chosen),
        _ => events.len(),
    };
    let end = (place + MAX_DESCRIBED / 2).min(events.len());
    events[end.saturating_sub(MAX_DESCRIBED)..end].iter().map(|id| (*id, event(run, *id))).collect()
}
