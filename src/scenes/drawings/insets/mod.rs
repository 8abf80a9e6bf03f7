//! Drawings that appear below the shops, to compare timings or outcomes.

pub(crate) mod parts;
pub(crate) mod plans;
pub(crate) mod ruler;
pub(crate) mod waits;
pub(crate) mod ways;
