//! What every feature rests on: the open runs, the clock, undo, the address, storage and workers.

pub mod examples;
pub mod geometry;
pub mod on_demand;
pub mod page;
pub mod playback;
pub mod run;
pub mod unfinished;
pub mod worker;
pub mod workspace;

use page::announcer::Announcer;
use playback::later_changes::LaterChanges;
use unfinished::Unfinished;
use worker::jobs::Jobs;

/// The features of this folder. Like all others, they borrow the [`Workspace`](workspace::Workspace).
pub struct State {
    pub announcer: Announcer,
    pub jobs: Jobs,
    pub(crate) later_changes: LaterChanges,
    pub unfinished: Unfinished,
}
