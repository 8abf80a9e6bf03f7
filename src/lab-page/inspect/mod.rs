//! The State and Timeline tabs.

pub(crate) mod charts;
pub(crate) mod menu_items;
pub(crate) mod views;
pub(crate) mod script;
