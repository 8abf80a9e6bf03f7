//! Describes the events of a run.

use netsplit_scenario::Session;
use netsplit_scenario::claims::measure::is_visible_to;
use netsplit_scenario::describe::fault_spans::{FaultSpan, fault_spans};
use netsplit_scenario::model::names::Names;
use netsplit_sim::ids::EventId;
use netsplit_sim::time::Time;
use netsplit_sim::trace::{Event, EventKind};

use super::changes::Change;
use super::{Run, markers, texts};
use crate::describe;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoteMarker {
    pub at: Time,
    pub text: String,
}

impl Run {
    pub fn describe_event(&self, id: EventId) -> String {
        describe_event(id, &self.session, &self.names)
    }

    /// Whether an event may be shown. From the viewpoint of a node, only the events that it can observe are.
    pub fn is_visible(&self, event: &Event) -> bool {
        self.viewpoint.is_none_or(|viewpoint| is_visible_to(event, viewpoint))
    }

    /// The time bar's marks. Empty from the viewpoint of a node.
    pub fn marks(&self) -> Vec<Change> {
        if self.viewpoint.is_some() { Vec::new() } else { self.grouped_steps(Time::MAX) }
    }

    /// Whether a change is a single step that found nothing to do.
    pub(crate) fn is_no_op(&self, change: Change) -> bool {
        change.first_step == change.step && self.session.no_op_steps().any(|step| step == change.step)
    }

    pub fn describe_mark(&self, mark: Change) -> String {
        let is_gesture = self.is_gesture(&self.session.scenario().script[mark.step]);
        // Only a step's own description says that it changed nothing.
        if is_gesture && !self.is_no_op(mark) {
            self.describe_change(mark)
        } else {
            self.session.describe_step_with(mark.step, &self.map_names())
        }
    }

    /// Empty from the viewpoint of a node.
    pub fn bands(&self) -> Vec<FaultSpan> {
        if self.viewpoint.is_some() { Vec::new() } else { fault_spans(&self.session.played_scenario()) }
    }

    pub fn note_markers(&self) -> Vec<NoteMarker> {
        let (cluster, names) = (self.session.cluster(), self.map_names());
        let latest = self.markers.latest(cluster.trace()).filter(|(_, event)| self.is_visible(event));
        let mark = |(id, event): (EventId, &Event)| NoteMarker {
            at: event.at,
            text: match event.kind {
                // The message isn't described, because finding its send event for every marker would be too slow.
                EventKind::Held { .. } => texts::MESSAGE_HELD.to_owned(),
                EventKind::Released { .. } => texts::MESSAGE_RELEASED.to_owned(),
                _ => describe::event(id, cluster, self.session.about(), &names),
            },
        };
        latest.take(markers::NOTES).map(mark).collect()
    }

    /// The notice for a view of messages that reaches back to `from`, if the trace is thinned there.
    pub fn thinning_notice(&self, from: Time) -> Option<String> {
        let until = self.session.thinned_until().filter(|until| from <= *until)?;
        Some(texts::messages_cleared(crate::units::playhead(until)))
    }
}

pub(crate) fn describe_event(id: EventId, session: &Session, names: &Names) -> String {
    let cluster = session.cluster();
    if let Some(EventKind::Acted { index }) = cluster.trace().get(id.index()).map(|event| event.kind)
        && let Some(step) = session.step_of(index)
    {
        return describe::with_reason(texts::action(session.describe_step_with(step, names)), id, cluster);
    }
    describe::event(id, cluster, session.about(), names)
}
