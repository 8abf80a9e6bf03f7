//! The detailed views of a run. They share one selection.

pub mod causality;
pub mod code;
pub mod events;
pub mod operations;
pub mod replicas;
pub mod selected_write;
pub(crate) mod selection;
pub mod spacetime;
pub mod time_window;
pub(crate) mod viewing;
