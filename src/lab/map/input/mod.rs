//! Pointer and keyboard input on the map.

pub mod pointer;
pub(crate) mod state;
