//! The State and Timeline tabs.

pub(crate) mod charts;
pub(crate) mod views;
