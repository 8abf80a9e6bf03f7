//! Finds out why a request failed or a write was lost.

pub(crate) mod faults;
pub(crate) mod losses;
pub(crate) mod unserved;
