//! The State and Timeline tabs.

pub(crate) mod charts;
pub(crate) mod menu_items;
pub(crate) mod script;
pub(crate) mod views;
