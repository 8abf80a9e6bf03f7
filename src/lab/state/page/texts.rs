//! The texts of notices and announcements.

use netsplit_texts::texts;

pub(crate) use crate::texts::CRASHED;

texts! {
    FOLLOW_THE_BUTTONS = "You can’t change that in this step. Follow the caption, or go to the lab, where you can change everything.";
    IMPOSSIBLE = "That can’t be done";
    and_more_problems(count) = " (and {count} more)";
    UNDO = "Undo";
    RETURN_TO_ASSIGNMENT = "Return to it";
    CONTINUE_RUN = "Continue that run";
    KEEP_TIMEOUTS = "Keep the old timeouts";
    DROP_LATER_CHANGES = "Drop later changes";

    TELL_OWN = "only my actions";
    TELL_REMARKABLE = "my actions and any problems";
    TELL_OPERATIONS = "all of those, and every operation";
    TELL_EVERYTHING = "every event";
    more(count) = "and {count} more";
    is_violated(promise, how) = "{promise} is violated: {how}";
    PAUSED = "paused";
    times_slower(times) = "{times}× slower";
    lies(how) = "Byzantine: {how}";
}
