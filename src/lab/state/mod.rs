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
