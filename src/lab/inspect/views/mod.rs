//! The detailed views of a run. They share the run's selection.

pub mod causality;
pub mod code;
pub mod events;
pub mod node_state;
pub mod operations;
pub mod selected_write;
pub mod spacetime;
pub(crate) mod texts;
pub mod time_window;

use crate::inspect::charts::Charts;
use crate::state::run::Run;
use code::Code;
use events::EventLog;
use node_state::{Focus, Paging};
use operations::Operations;
use spacetime::SpaceTime;

/// The views of one run. Their settings survive when the run is replaced.
#[derive(Default)]
pub struct Views {
    pub focus: Focus,
    pub spacetime: SpaceTime,
    pub operations: Operations,
    pub events: EventLog,
    pub paging: Paging,
    pub code: Code,
    pub charts: Charts,
}

impl Views {
    /// Lays out the timeline of the operations, which shares its time window with the space-time diagram.
    pub fn lay_out_operations(&mut self, run: &mut Run, width: f64) {
        self.operations.follow(run);
        self.spacetime.lay_out_window(run, width);
    }

    /// Drops anything after the run's playhead.
    pub(crate) fn update(&mut self, run: &Run) {
        let cluster = run.session.cluster();
        self.spacetime.truncate(cluster.trace());
        self.events.truncate(cluster.trace());
        self.operations.truncate(cluster.history());
    }

    /// Drops anything that refers to the run's old past.
    pub(crate) fn invalidate(&mut self) {
        self.focus = Focus::default();
        self.spacetime.invalidate();
        self.operations.invalidate();
        self.events.invalidate();
        self.code.invalidate();
    }
}
