//! The panels beside the map and the views below it. The page has a component for each. This crate knows only their names, so a
//! new one needs no change here.

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Panel(pub &'static str);

impl Panel {
    pub const OVERVIEW: Self = Self("overview");
    pub const SETUP: Self = Self("setup");
    pub const RESULTS: Self = Self("clients");
    pub const NODE_STATE: Self = Self("inside");
    pub const SHARDING: Self = Self("split");
    /// The consistency models that the run satisfies.
    pub const MODELS: Self = Self("models");
    pub const SWEEP: Self = Self("runs");
    pub const FAULT_SEARCH: Self = Self("hunt");
    pub const ASSIGNMENT: Self = Self("task");
    pub const COMPARE: Self = Self("compare");

    pub const SPACE_TIME: Self = Self("spacetime");
    pub const OPERATIONS: Self = Self("operations");
    pub const EVENTS: Self = Self("events");
    pub const REPLICAS: Self = Self("data");
    /// The code that handled the selected event.
    pub const CODE: Self = Self("code");
    pub const CHARTS: Self = Self("charts");
    pub const BOOKMARKS: Self = Self("story");
}
