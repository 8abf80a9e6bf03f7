//! The space-time diagram of a prepared slide. Its axis stays fixed from the opening bookmark to the last stop, so a reveal
//! only adds to the picture that the class saw with the question.

use netsplit_diagram::timestamps::Timestamps;
use netsplit_diagram::view::{Bands, View as DiagramView};
use netsplit_diagram::{Recorder, Recording, Scope};
use netsplit_protocols::profile::Purpose;
use netsplit_sim::ids::{Endpoint, Key};
use netsplit_sim::time::{Span, Time};

use crate::state::run::Run;
use crate::teach::present::Present;
use crate::teach::present::list::View;

impl Present {
    /// The diagram's time axis. `None` if the slide lacks an opening or a stop, or the lecturer has left the plan.
    pub fn diagram_window(&self) -> Option<(Time, Time)> {
        let (from, end) = (self.opening()?.at, self.showing.stops.last()?.at);
        // The margin has room for the last labels.
        (!self.showing.is_live).then_some((from, end + Span(end.since(from).0 / 25)))
    }

    pub fn timestamps(&self) -> Option<Timestamps> {
        match self.showing.view {
            View::Lamport => Some(Timestamps::Lamport),
            View::Vectors => Some(Timestamps::Vector),
            _ => None,
        }
    }
}

/// Keep one for each run of a slide.
#[derive(Default)]
pub struct SlideDiagram {
    recorder: Option<Recorder>,
}

impl SlideDiagram {
    /// Records up to the playhead. `None` without a [window](Present::diagram_window).
    pub fn update(&mut self, present: &Present, run: &Run) -> Option<(&Recording, DiagramView)> {
        let ((from, to), now) = (present.diagram_window()?, run.session.now());
        let from = run.recordable_from(from);
        let scope = Scope { from, key: Key(0), has_details: false };
        self.recorder.take_if(|old| old.recording().scope != scope || old.recording().to > now.max(from));
        let recorder = self.recorder.get_or_insert_with(|| Recorder::new(&run.session, scope));
        recorder.advance(&run.session, to);
        let (recording, timestamps) = (recorder.recording(), present.timestamps());
        let lanes = lanes(run, recording);
        let bands = match timestamps {
            Some(_) => Bands::Events,
            // Without clients there are no values, so the run is about who leads.
            None if run.names.clients.is_empty() => Bands::Roles,
            None => Bands::Values,
        };
        Some((
            recording,
            DiagramView { to, now, lanes, bands, timestamps, hides_repeats: true, ..DiagramView::default() },
        ))
    }
}

fn lanes(run: &Run, recording: &Recording) -> Vec<Endpoint> {
    if !matches!(run.session.purpose(), Purpose::Broadcast | Purpose::Consensus) {
        return DiagramView::lanes_for(recording);
    }
    // Broadcast and Paxos are about the nodes. Two proposers go on opposite sides of the acceptors, so that their arrows
    // don't cross each other's lanes.
    let nodes = &run.frame.nodes;
    let mut lanes: Vec<Endpoint> = nodes.iter().map(|node| node.id.into()).collect();
    if let Some(first) = nodes.iter().position(|node| node.replica.proposes) {
        lanes[..=first].rotate_right(1);
    }
    lanes
}
