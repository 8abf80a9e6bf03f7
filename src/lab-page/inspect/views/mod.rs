//! The detailed views of a run.

pub(crate) mod code;
pub(crate) mod events;
pub(crate) mod inspector;
pub(crate) mod node_state;
pub(crate) mod operations;
pub(crate) mod spacetime;
pub(crate) mod texts;
mod time_window;
