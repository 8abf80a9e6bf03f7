//! The sentences around the diagram: what it shows, what it leaves out, and how the selection relates to the other events.

use netsplit_sim::ids::EventId;

use super::SpaceTime;
use super::filter::MOST_LANES;
use crate::describe;
use crate::inspect::views::causality::Relation;
use crate::inspect::views::texts;
use crate::state::run::Run;
use crate::state::run::selection::{Selected, Target};
use crate::units::{count, grouped, playhead};

/// Such as `12 of 3,400 messages`.
pub fn share(run: &Run, state: &SpaceTime) -> String {
    let arrows = state.shown().map_or(0, |(recording, view)| view.arrows(recording).count());
    texts::some_of(grouped(arrows as f64), count(run.session.cluster().totals().messages, texts::MESSAGE))
}

pub fn summary(run: &Run, state: &SpaceTime) -> String {
    let Some((recording, view)) = state.shown() else { return String::new() };
    let lanes = count(view.lanes.len() as u64, texts::LANE);
    texts::drawn(playhead(recording.scope.from), playhead(view.to), lanes, share(run, state))
}

/// A note about anything that is left out, or hidden from a node's viewpoint. Empty if nothing is.
pub fn note(run: &Run, state: &SpaceTime) -> String {
    let lanes = run.names.nodes.len() + run.names.clients.len();
    match (run.viewpoint, state.shown()) {
        (Some(node), _) => texts::from_viewpoint(run.shown_names.node(node)),
        _ if run.is_at_start() => texts::PLAY_THE_RUN.to_owned(),
        (_, Some((recording, _))) if recording.is_full => texts::window_is_full(playhead(recording.to)),
        (_, Some((_, view))) if view.lanes.len() == MOST_LANES && lanes > MOST_LANES => {
            texts::first_lanes(MOST_LANES, lanes)
        }
        (_, Some(_)) if !state.has_arrows() => texts::NO_ARROWS.to_owned(),
        _ => String::new(),
    }
}

/// Describes the selected event, message or operation; empty if there is none.
pub fn selected(run: &Run, state: &SpaceTime) -> String {
    let cluster = run.session.cluster();
    let description = match run.selected {
        Some(Selected::Event(id)) if id.index() >= cluster.trace().len() => {
            Some(texts::AFTER_THE_PLAYHEAD.to_owned())
        }
        Some(Selected::Event(id)) => event(run, id),
        Some(Selected::Message(_) | Selected::Target(Target::Message(_))) => {
            let sent = state.causality().first().and_then(|causality| event(run, causality.anchor));
            let fate =
                state.selected_message(run).map(|message| match (message.deliveries.last(), message.lost) {
                    (Some((_, id)), _) => event(run, *id).unwrap_or_default(),
                    (None, Some((at, _))) => texts::lost_at(playhead(at)),
                    (None, None) => texts::NOT_HANDLED_YET.to_owned(),
                });
            sent.map(|sent| format!("{sent} {}", fate.unwrap_or_default()))
        }
        Some(Selected::Operation(_)) if run.viewpoint.is_none() => {
            run.selected_operation().map(|operation| {
                texts::at(
                    playhead(operation.invoked),
                    describe::outcome(operation, cluster.history(), &run.shown_names),
                )
            })
        }
        _ => None,
    };
    description.unwrap_or_default()
}

fn event(run: &Run, id: EventId) -> Option<String> {
    let cluster = run.session.cluster();
    let at = cluster.trace().get(id.index()).filter(|event| run.is_visible(event))?.at;
    Some(texts::at(playhead(at), describe::event(id, cluster, run.session.about(), &run.shown_names)))
}

/// Describes the selected event's causal past and future, and the concurrent events. For an operation, describes the events
/// between its call and its response.
pub fn causes(run: &Run, state: &SpaceTime) -> String {
    match state.causality() {
        [] => String::new(),
        [_] if matches!(run.selected, Some(Selected::Operation(_))) => texts::NO_RESPONSE_YET.to_owned(),
        [one] => texts::causes(
            count(one.before as u64, texts::EVENT),
            grouped(one.after as f64),
            grouped(one.concurrent as f64),
            if one.concurrent == 1 { texts::IS } else { texts::ARE },
        ),
        _ => {
            let between =
                state.ends().into_iter().filter(|end| state.relation(end.event) == Some(Relation::Before));
            texts::between(count(between.count() as u64, texts::EVENT))
        }
    }
}
