//! Compares two runs with the same seed, the same faults and the same gestures.
//!
//! The [`Workspace`] keeps the two runs in lockstep. This module starts a comparison, suggests what to vary (`presets`), and
//! shows what differs (`differences`) and the results (`table`).

pub(crate) mod differences;
mod presets;
mod table;
#[cfg(test)]
mod tests;
pub(crate) mod texts;
pub(crate) mod titles;

use crate::state::page::panels::Panel;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::state::workspace::runs::Sides;

pub use differences::Difference;
pub use presets::{Preset, apply_preset};
pub use table::{CompareTable, MetricComparison, ResultComparison, is_same_run, table};
pub use titles::Titles;

/// Starts a comparison in which run B is a copy of run A.
pub fn start(workspace: &mut Workspace) {
    // A guided scene shows one thing at a time.
    if workspace.runs.is_comparing() || !workspace.page.allowed().panels {
        return;
    }
    if let Some(b) = workspace.build(workspace.runs[Side::A].session.scenario().clone()) {
        workspace.keep_runs_for_undo();
        workspace.compare_with(b);
        workspace.page.open_panel(Panel::COMPARE, &mut workspace.out);
        workspace.out.announce(texts::COMPARING);
    }
}

/// Makes the panels show this side.
pub(crate) fn show_side(workspace: &mut Workspace, side: Side) {
    if workspace.runs.shown_side() != side {
        workspace.runs.choose(if side == Side::A { Sides::A } else { Sides::B });
        workspace.out.announce(texts::now_shows(side.letter()));
    }
}
