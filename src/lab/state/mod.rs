//! The state that all features share: the open runs, the views, the clock, undo, the address, storage and workers.

pub mod downloads;
pub mod examples;
pub mod geometry;
pub mod on_demand;
pub mod page;
pub mod playback;
pub mod run;
pub mod views;
pub mod worker;
pub mod workspace;

use page::announcer::{Announcer, Verbosity};
use page::effect::Effect;
use playback::later_changes::LaterChanges;
use run::side::Side;
use worker::jobs::Jobs;
use workspace::{Event, Workspace};

/// The features of this folder. Like all others, they borrow the [`Workspace`].
pub struct State {
    pub announcer: Announcer,
    pub jobs: Jobs,
    pub(crate) later_changes: LaterChanges,
}

impl State {
    pub(crate) fn new(cores: u8, verbosity: Verbosity) -> Self {
        Self {
            announcer: Announcer::new(verbosity),
            jobs: Jobs::new(cores),
            later_changes: LaterChanges::default(),
        }
    }

    pub(crate) fn drop_stale(&mut self, workspace: &mut Workspace, event: &Event) {
        if matches!(event, Event::Rewritten(_) | Event::ComparisonStarted | Event::Navigated) {
            self.later_changes.withdraw(&mut workspace.out);
        }
    }

    pub(crate) fn react(&mut self, workspace: &Workspace, event: &Event) {
        if let Event::Acted(side) = event {
            self.later_changes.find(workspace, *side);
        }
    }

    pub(crate) fn tick(&mut self, workspace: &mut Workspace) {
        let (run, clock) = (&mut workspace.runs[Side::A], &workspace.clock);
        let names = run.map_names();
        let news =
            self.announcer.follow(&mut run.session, &names, run.viewpoint, clock.playing, clock.clock_ms);
        workspace.out.extend(news.map(Effect::Announce));
    }
}
