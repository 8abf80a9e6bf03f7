//! The State and Timeline tabs.

pub mod charts;
pub mod views;

use netsplit_sim::ids::OpId;

use crate::state::page::effect::Effect;
use crate::state::page::panels::Panel;
use crate::state::run::side::{PerSide, Side};
use crate::state::workspace::{Event, Workspace};
use charts::percentiles::Percentiles;
use views::Views;
use views::spacetime::follow::witness;

#[derive(Default)]
pub struct Inspect {
    pub views: PerSide<Views>,
    pub percentiles: Percentiles,
}

impl Inspect {
    pub(crate) fn drop_stale(&mut self, workspace: &Workspace, event: &Event) {
        match event {
            Event::Replaced => self.views[Side::A].spacetime.reset(),
            Event::ComparisonStarted => self.views[Side::B] = Views::default(),
            Event::KeptB => self.views.0.swap(0, 1),
            _ => {}
        }
        if let Some(side) = event.rewritten(&workspace.runs) {
            self.views[side].invalidate();
        }
    }

    /// The event log catches up only while it is open.
    pub(crate) fn tick(&mut self, workspace: &mut Workspace, has_time: &mut dyn FnMut() -> bool) {
        let side = workspace.runs.shown_side();
        if workspace.page.is_open(Panel::EVENTS) {
            let news = self.views[side].events.follow(&workspace.runs[side], has_time);
            workspace.out.extend(news.map(Effect::Announce));
        }
    }

    pub(crate) fn is_catching_up(&self, workspace: &Workspace) -> bool {
        let side = workspace.runs.shown_side();
        workspace.page.is_open(Panel::EVENTS) && self.views[side].events.is_behind(&workspace.runs[side])
    }

    /// Brings the space-time diagram up to the playhead.
    pub fn update_diagram(&mut self, workspace: &Workspace, side: Side) {
        self.views[side].spacetime.update(
            &workspace.runs[side],
            workspace.watched(),
            workspace.clock.playing,
        );
        if workspace.shows_results(side) {
            self.views[side].spacetime.sample_outcomes(&workspace.runs[side]);
        }
    }
}

/// The violated guarantee that the diagram marks, and its witness. `None` while results are hidden.
pub fn violation(workspace: &mut Workspace, side: Side) -> Option<(&'static str, Vec<OpId>)> {
    workspace.shows_results(side).then(|| witness(&mut workspace.runs[side])).flatten()
}
