//! Drawings that appear below the shops, to compare timings or outcomes.

pub(crate) mod checks;
pub(crate) mod latency_parts;
pub(crate) mod notes;
pub(crate) mod outcomes;
pub(crate) mod ruler;
pub(crate) mod timeout;
