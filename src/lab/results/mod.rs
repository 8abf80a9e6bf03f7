//! The results of a run, and their explanations.

pub mod checks;
pub mod meters;
pub mod models;
pub(crate) mod replay;
pub mod status;
pub mod why;
