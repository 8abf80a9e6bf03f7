//! The texts of comparisons.

use netsplit_texts::texts;

use crate::widgets::panel::PanelTexts;
pub(crate) use crate::widgets::texts::{FIGURE, FIGURES, PROMISE};

texts! {
    OVER_THE_WHOLE_RUN = "Over the whole run:";
    PRESS_COMPARE = "Press Compare below the stage to add a second run.";
    PROMISES_AND_FIGURES = "Promises and figures";
    SHOWN = "Show ";
    CHANGE_ONE_THING = "Change one thing in B";
    ONE_DIFFERENCE = "B becomes a copy of A with just this difference. Or ";
    CHANGE_SET_UP_LINK = "change the set-up";
    set_up_changes(sides) = " of {sides}.";
    WHAT_DIFFERS = "What differs";
    NOTHING_DIFFERS = "Nothing yet: B is a copy of A.";
    SETTING = "Setting";
    PROMISES = "Promises";
    B_IS = "B is";
    WHOLE_RUN_HINT = "“Better” means better for the clients, over the whole run. One run proves little: try another seed.";
    ALL_FIGURES = "All figures";

    COMPARISON = "Comparison";
    CONTROLS_CHANGE = "Controls change";
    HAPPENS_ON_BOTH = "What you do on one stage happens on both.";
    panels_show(side) = " The panels show {side}.";
    SAME_SO_FAR = " So far both runs are the same.";
    END_COMPARISON = "End the comparison";
    KEEP_A = "Keep only A";
    KEEP_B = "Keep only B";
}

pub(crate) const COMPARE_TAB: PanelTexts =
    ["Compare", "Two runs with different settings, under the same faults."];
