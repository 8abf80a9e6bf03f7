//! The texts of comparisons.

use netsplit_texts::texts;

use crate::state::widgets::panel::PanelTexts;
pub(crate) use crate::state::widgets::texts::{GUARANTEE, METRIC, METRICS};

texts! {
    SO_FAR = "So far:";
    NO_SECOND_RUN = "There is no second run yet.";
    GUARANTEES_AND_METRICS = "Guarantees and metrics";
    SHOWN = "Show ";
    CHANGE_ONE_THING = "Change one thing in B";
    ONE_DIFFERENCE = "Each button makes B the same as A except for that one change. Or ";
    CHANGE_SET_UP_LINK = "change the settings";
    set_up_changes(sides) = " of {sides}.";
    WHAT_DIFFERS = "Differences";
    NOTHING_DIFFERS = "None yet: B is identical to A.";
    SETTING = "Setting";
    PROMISES = "Guarantees";
    B_IS = "B is";
    WHOLE_RUN_HINT = "“Better” means better for the clients, over the whole run unless a metric says otherwise. One run proves little, so try other seeds too.";
    ALL_METRICS = "All metrics";

    COMPARISON = "Comparison";
    CONTROLS_CHANGE = "Apply settings to";
    HAPPENS_ON_BOTH = "Anything you do on one map happens on both.";
    panels_show(side) = " The panels show {side}.";
    SAME_SO_FAR = " So far both runs are the same.";
    END_COMPARISON = "End the comparison";
    KEEP_A = "End, keep A";
    KEEP_B = "End, keep B";
}

pub(crate) const COMPARE_TAB: PanelTexts =
    ["Two runs", "Two runs with different settings, under the same faults."];
