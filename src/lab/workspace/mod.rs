//! The open runs, the clock that plays them, and their saved history.

pub(crate) mod back_button;
pub mod branches;
pub mod clock;
mod editing;
mod keeping;
pub(crate) mod links;
pub mod locks;
mod lockstep;
pub(crate) mod runs;
pub mod saved_runs;
