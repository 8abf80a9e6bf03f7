//! The State and Timeline tabs.

pub mod charts;
pub mod views;
