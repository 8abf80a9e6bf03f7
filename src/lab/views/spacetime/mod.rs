//! The space-time diagram (Lamport, 1978): a line for every node and client with time to the right, an arrow for every message,
//! and a dot for every event. Selecting an event shows what could have influenced it, what may depend on it, and what is
//! concurrent.
//!
//! The picture is plain data in pixels ([`picture`]). It is drawn on a canvas in every frame, or into a file ([`drawing`]). An
//! index of the trace ([`index`]) also decides what is routine and can be hidden. The timeline of the operations shows the same
//! window of time ([`crate::views::time_window`]).
//!
//! The trace ends at the playhead, so the future of an event is its future so far. From the viewpoint of a node, only its own
//! events are shown, without arrows: a node does not know where its messages go.

pub mod drawing;
pub mod narration;
pub mod picture;
pub(crate) mod select;

mod bands;
mod index;
mod input;

use std::collections::BTreeSet;

use netsplit_scenario::Session;
use netsplit_sim::frame::Frame;
use netsplit_sim::ids::EventId;
use netsplit_sim::trace::Trace;

use self::bands::EndpointFault;
use self::index::Index;
use crate::geometry::Size;
use crate::run::Run;
use crate::run::large_cluster::longest_delay;
use crate::run::selection::{Selected, Target};
use crate::views::causality::Causality;
use crate::views::time_window::Window;

pub const NAMES: f64 = 46.0;
pub const MARGIN: f64 = 8.0;
/// The size until the page has measured the view.
const DEFAULT_SIZE: Size = Size { width: 600.0, height: 190.0 };
/// The initial window is this many times the delay of the longest link.
const WINDOW_IN_DELAYS: f64 = 12.0;

#[derive(Clone, Debug, Default)]
pub struct SpaceTime {
    index: Index,
    window: Window,
    /// `None` until the page has measured it.
    size: Option<Size>,
    unfolded: bool,
    hidden: BTreeSet<u8>,
    faults: Vec<EndpointFault>,
    faults_of: Option<[usize; 2]>,
    /// The past and future of the selection: one for an event, two for an operation that has returned.
    causality: Vec<Causality>,
    revealed: Option<Selected>,
}

impl SpaceTime {
    pub fn window(&self) -> &Window {
        &self.window
    }

    pub fn causality(&self) -> &[Causality] {
        &self.causality
    }

    pub fn shows_routine(&self) -> bool {
        self.unfolded
    }

    pub fn hidden(&self) -> &BTreeSet<u8> {
        &self.hidden
    }

    pub(crate) fn truncate(&mut self, trace: &Trace) {
        self.index.truncate(trace.len());
    }

    pub(crate) fn invalidate(&mut self) {
        self.index = Index::default();
        self.causality.clear();
        self.faults_of = None;
    }

    fn follow(&mut self, run: &Run) {
        let Run { session, frame, selected, viewpoint, .. } = run;
        let selected = *selected;
        let (scenario, trace, history) =
            (session.scenario(), session.cluster().trace(), session.cluster().history());
        if self.index.follow(trace, history, scenario.nodes.len(), scenario.clients.len()) {
            self.causality.clear();
        }
        let steps = Some([scenario.script.len(), session.resolved_count()]);
        if self.faults_of != steps {
            self.faults = bands::faults(&session.played_scenario());
            self.faults_of = steps;
        }
        self.follow_window(session, frame, selected);

        let mut anchors: Vec<EventId> = match selected {
            _ if viewpoint.is_some() => Vec::new(),
            Some(Selected::Event(event)) => vec![event],
            Some(Selected::Message(message) | Selected::Target(Target::Message(message))) => {
                self.index.sent(message).into_iter().collect()
            }
            Some(Selected::Operation(op)) => {
                let operation = history.operations.get(op.index());
                operation.map_or_else(Vec::new, |op| vec![op.invoked_event, op.returned_event])
            }
            _ => Vec::new(),
        };
        anchors.retain(|anchor| (trace.whole_from()..trace.len()).contains(&anchor.index()));
        if !self.causality.iter().map(|known| known.anchor).eq(anchors.iter().copied()) {
            let count = self.index.of_line.len();
            self.causality = anchors.into_iter().map(|anchor| Causality::new(anchor, count)).collect();
        }
        self.causality.iter_mut().for_each(|causality| causality.follow(trace, &self.index.lines));
    }

    /// Updates only the window, which the timeline of the operations shares.
    fn follow_window(&mut self, session: &Session, frame: &Frame, selected: Option<Selected>) {
        let longest = longest_delay(session, frame).0 as f64;
        self.window.lay_out(NAMES, self.size.unwrap_or(DEFAULT_SIZE).width - NAMES - MARGIN);
        self.window.set_default_span((longest * WINDOW_IN_DELAYS).clamp(20e6, 4e9));
        self.window.place(session.now());
        if self.revealed == selected {
            return;
        }
        self.revealed = selected;
        let cluster = session.cluster();
        let at = match selected {
            Some(Selected::Event(event)) => cluster.trace().get(event.index()).map(|event| event.at),
            Some(Selected::Operation(op)) => {
                cluster.history().operations.get(op.index()).map(|op| op.invoked)
            }
            _ => None,
        };
        if let Some(at) = at {
            self.window.reveal(at);
        }
    }

    /// Lays out the time window for the timeline of the operations, which shares it.
    pub(super) fn lay_out_window(&mut self, run: &Run, width: f64) {
        self.follow_window(&run.session, &run.frame, run.selected);
        self.window.lay_out(NAMES, width - NAMES - MARGIN);
        self.window.place(run.session.now());
    }
}

#[cfg(test)]
mod tests;
