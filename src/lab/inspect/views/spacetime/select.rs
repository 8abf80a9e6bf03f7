//! Connects the diagram to the run's selection: selecting by pointer or keyboard, and the selection's causal past and future.

use netsplit_diagram::draw::Cone;
use netsplit_diagram::record::Message;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::collections::tail::Tail;
use netsplit_sim::ids::{Endpoint, EndpointKind, EventId};
use netsplit_sim::time::Time;
use netsplit_sim::trace::{EventKind, Trace};

use super::{SpaceTime, narration};
use crate::inspect::views::causality::{Causality, NOWHERE, Relation, endpoint_of};
use crate::state::page::outbox::Outbox;
use crate::state::playback;
use crate::state::run::Run;
use crate::state::run::selection::{Selected, Target};
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// How every event of the trace relates to the selection. It grows with the trace.
#[derive(Clone, Default)]
pub(super) struct Relations {
    of: Option<Selected>,
    /// By event: the line of its node or client.
    lines: Tail<u16>,
    /// One for an event or a message, two for an operation that has returned.
    causality: Vec<Causality>,
}

fn line(run: &Run, endpoint: Endpoint) -> u16 {
    match endpoint.kind() {
        EndpointKind::Node(node) => node.0,
        EndpointKind::Client(client) => run.names.nodes.len() as u16 + client.0,
    }
}

impl Relations {
    pub(super) fn truncate(&mut self, trace: &Trace) {
        if trace.len() < self.lines.end() {
            *self = Self::default();
        }
    }

    pub(super) fn follow(&mut self, run: &Run) {
        let (trace, history) = (run.session.cluster().trace(), run.session.cluster().history());
        let selected = run.selected.filter(|_| run.viewpoint.is_none());
        if self.lines.start() != trace.whole_from() {
            *self = Self { lines: Tail::new(trace.whole_from(), Vec::new()), ..Self::default() };
        }
        // An operation gains its second event when it returns, and a selected event may be after the playhead.
        if self.of != selected
            || self.causality.is_empty()
            || matches!(selected, Some(Selected::Operation(_)))
        {
            let anchors = anchors(run, selected);
            if !self.causality.iter().map(|known| known.anchor).eq(anchors.iter().copied()) {
                let lines = run.names.nodes.len() + run.names.clients.len();
                self.causality = anchors.into_iter().map(|anchor| Causality::new(anchor, lines)).collect();
            }
            self.of = selected;
        }
        if self.causality.is_empty() {
            return;
        }
        for event in trace.since(self.lines.end()) {
            self.lines.push(endpoint_of(event.kind, history).map_or(NOWHERE, |endpoint| line(run, endpoint)));
        }
        self.causality.iter_mut().for_each(|causality| causality.follow(trace, &self.lines));
    }
}

fn anchors(run: &Run, selected: Option<Selected>) -> Vec<EventId> {
    let trace = run.session.cluster().trace();
    let mut anchors = match selected {
        Some(Selected::Event(event)) => vec![event],
        Some(Selected::Message(wanted) | Selected::Target(Target::Message(wanted))) => {
            let is_it = |kind| matches!(kind, EventKind::Sent { message, .. } if message == wanted);
            trace
                .before(trace.len())
                .find(|(_, event)| is_it(event.kind))
                .map(|(id, _)| id)
                .into_iter()
                .collect()
        }
        Some(Selected::Operation(_)) => {
            run.selected_operation().map_or_else(Vec::new, |one| vec![one.invoked_event, one.returned_event])
        }
        _ => Vec::new(),
    };
    anchors.retain(|anchor| (trace.whole_from()..trace.len()).contains(&anchor.index()));
    anchors
}

/// The sending or the receipt of a drawn message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct End {
    pub event: EventId,
    pub lane: Endpoint,
    pub at: Time,
}

impl SpaceTime {
    pub fn causality(&self) -> &[Causality] {
        &self.relations.causality
    }

    /// How an event relates to the selected one. For an operation, the events that led from its call to its response count as
    /// its past. `None` without a selection.
    pub fn relation(&self, event: EventId) -> Option<Relation> {
        let line = self.relations.lines.get(event.index()).copied().unwrap_or(NOWHERE);
        Some(match self.causality() {
            [] => return None,
            [one] => one.relation(event, line),
            [call, response, ..] => match (call.relation(event, line), response.relation(event, line)) {
                (Relation::After, Relation::Before) => Relation::Before,
                _ => Relation::Concurrent,
            },
        })
    }

    /// The causal past and future of the selection on each lane. For an operation, it is the past of its response.
    pub(super) fn cones(&self, run: &Run) -> Vec<Cone> {
        let (Some(causality), trace) = (self.causality().last(), run.session.cluster().trace()) else {
            return Vec::new();
        };
        let own = self.relations.lines.get(causality.anchor.index()).copied();
        let cone = |&lane: &Endpoint| {
            let line = line(run, lane);
            let events =
                if own == Some(line) { [Some(causality.anchor); 2] } else { causality.frontiers(line) };
            let [past_until, future_from] = events.map(|event| Some(trace.get(event?.index())?.at));
            Cone { lane, past_until, future_from: future_from.filter(|_| run.selected_operation().is_none()) }
        };
        self.view.lanes.iter().map(cone).collect()
    }

    /// The drawn message that is selected, or whose sending or receipt is.
    pub fn selected_message(&self, run: &Run) -> Option<&Message> {
        let (recording, view) = self.shown()?;
        let wanted = match run.selected? {
            Selected::Message(message) | Selected::Target(Target::Message(message)) => message,
            _ => match run.selected_event()?.1.kind {
                EventKind::Sent { message, .. } | EventKind::Delivered { message, .. } => message,
                _ => return None,
            },
        };
        view.arrows(recording).find(|message| message.id == wanted)
    }

    /// The ends of the arrows in the window, in the order of the trace.
    pub fn ends(&self) -> Vec<End> {
        let Some((recording, view)) = self.shown() else { return Vec::new() };
        let mut ends = Vec::new();
        for message in view.arrows(recording) {
            ends.push(End { event: message.sent_event, lane: message.from, at: message.sent });
            ends.extend(message.deliveries.iter().map(|&(at, event)| End { event, lane: message.to, at }));
        }
        ends.retain(|end| (recording.scope.from..=view.to).contains(&end.at));
        ends.put_in_order_by_key(|end| end.event);
        ends
    }

    /// Selects something, and announces how it relates to the other events.
    pub fn select(&mut self, run: &mut Run, selected: Option<Selected>, out: &mut Outbox) {
        (run.selected, self.revealed) = (selected, selected);
        self.relations.follow(run);
        if selected.is_some() {
            out.announce(
                format!("{} {}", narration::selected(run, self), narration::causes(run, self)).trim(),
            );
        }
    }

    /// Moves the selection along its lane, or across the lanes. Without a selection, it selects the latest event.
    pub fn move_selection(&mut self, run: &mut Run, step: Move, out: &mut Outbox) {
        let ends = self.ends();
        let anchor = self.causality().first().map(|causality| causality.anchor);
        let found = match ends.iter().find(|end| Some(end.event) == anchor) {
            Some(here) => step.from(here, &ends, &self.view.lanes),
            None => ends.last(),
        };
        if let Some(end) = found {
            self.select(run, Some(Selected::Event(end.event)), out);
        }
    }

    /// Moves the playhead to the selected event, or to the response of the selected operation.
    pub fn go_to_selected(&self, workspace: &mut Workspace, side: Side) {
        if let Some(causality) = self.causality().last() {
            playback::go_to(workspace, side, causality.anchor);
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    Earlier,
    Later,
    First,
    Last,
    PreviousLane,
    NextLane,
}

impl Move {
    fn from<'a>(self, here: &End, ends: &'a [End], lanes: &[Endpoint]) -> Option<&'a End> {
        let mut own = ends.iter().filter(|end| end.lane == here.lane);
        let nearest = |lane: &Endpoint| {
            ends.iter().filter(|end| end.lane == *lane).min_by_key(|end| end.at.0.abs_diff(here.at.0))
        };
        let place = lanes.iter().position(|lane| *lane == here.lane)?;
        match self {
            Self::Earlier => own.rfind(|end| end.event < here.event),
            Self::Later => own.find(|end| end.event > here.event),
            Self::First => own.next(),
            Self::Last => own.next_back(),
            Self::PreviousLane => lanes[..place].iter().rev().find_map(nearest),
            Self::NextLane => lanes[place + 1..].iter().find_map(nearest),
        }
    }
}
