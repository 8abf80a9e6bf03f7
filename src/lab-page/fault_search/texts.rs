//! The texts of the fault search.

use netsplit_texts::texts;

use crate::widgets::panel::PanelTexts;
pub(crate) use crate::widgets::texts::{RUNS_DONE, STOP};

texts! {
    THE_PROMISE = "The promise to break";
    BREAK_IT_FOR_ME = "Break it for me";
    THE_HUNT_MAY_USE = "The hunt may use";
    SHOW_ME = "Show me";
    COPY_ITS_LINK = "Copy its link";
}

pub(crate) const HUNT_TAB: PanelTexts =
    ["Find a failure", "Search for the smallest fault that violates a guarantee."];
