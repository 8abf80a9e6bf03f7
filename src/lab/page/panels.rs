//! The panels beside the stage and the views below it. The page has a component for each. This crate knows only their
//! names, so a new one needs no change here.

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Panel(pub &'static str);

impl Panel {
    pub const OVERVIEW: Self = Self("overview");
    pub const SETUP: Self = Self("setup");
    pub const CLIENTS: Self = Self("clients");
    pub const INSIDE: Self = Self("inside");
    pub const SPLIT: Self = Self("split");
    /// Which consistency models the run kept.
    pub const MODELS: Self = Self("models");
    pub const RUNS: Self = Self("runs");
    pub const HUNT: Self = Self("hunt");
    pub const TASK: Self = Self("task");
    pub const COMPARE: Self = Self("compare");

    pub const SPACE_TIME: Self = Self("spacetime");
    pub const OPERATIONS: Self = Self("operations");
    pub const EVENTS: Self = Self("events");
    pub const DATA: Self = Self("data");
    /// The code that handled the selected event.
    pub const CODE: Self = Self("code");
    pub const CHARTS: Self = Self("charts");
    pub const STORY: Self = Self("story");
}
