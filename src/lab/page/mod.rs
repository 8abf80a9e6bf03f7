//! The page around the runs: its address, its panels, the user's preferences, and the effects that it has to perform.

pub mod announcer;
pub mod dock;
pub mod effect;
pub mod emphasis;
pub mod job_queue;
pub mod keystroke;
pub mod panels;
pub mod route;
