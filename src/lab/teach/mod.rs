//! Sharing, scenes, slides and assignments.

pub mod assignments;
pub mod guided;
pub mod present;
pub mod share;
