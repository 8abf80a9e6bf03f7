//! Sharing, scenes, slides, assignments and unfinished work.

pub(crate) mod assignments;
pub(crate) mod guided;
pub(crate) mod present;
pub(crate) mod share;
pub(crate) mod unfinished;
