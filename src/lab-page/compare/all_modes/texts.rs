//! The texts around the table of all modes.

use netsplit_texts::texts;

use crate::state::widgets::panel::PanelTexts;

pub(super) const TAB: PanelTexts = ["All modes", "Drag a node or cut a link, and every mode replays it."];

texts! {
    MODE = "Mode and guarantee";
    CHOOSE = "Choose a mode to use it.";
    SHOW_ALL_COLUMNS = "Show all columns";
    SHOW_MAIN_COLUMNS = "Show fewer columns";
    OPEN_RUN = "Open this run";
    CUT_OFF_LEADER = "Cut off the leader instead";
    USE_OWN_FAULTS = "Use this run’s faults";
    REPLAYING = "Replaying the run in each mode…";
    METHOD = "How this is measured";
    save(format) = "Save {format}";
}

/// Lets the longest heading wrap, because browsers don't reliably hyphenate capitalised words.
pub(super) fn hyphenated(heading: &str) -> String {
    heading.replace("Overwritten", "Over\u{ad}written")
}
