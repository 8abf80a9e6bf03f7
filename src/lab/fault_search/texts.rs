//! The texts of the fault search.

use netsplit_texts::texts;

pub(crate) use crate::texts::STEP;

texts! {
    TRY_IT = "Try it yourself first. Cut lines, crash machines, change the leader. How few steps do you need?";
    BROKEN_ANYWAY = "This run breaks it even with no faults.";
    holds_after(steps) = "It still holds after {steps}. Some damage only shows after a repair.";
    broken_in(steps) = "This run breaks it in {steps}.";

    ALL_MEANS = "faults and commands";
    ONLY_FAULTS = "only faults";
    WITHIN_CONTRACT = "faults it should survive";
    runs_so_far(done, all) = "{done} of {all} runs…";
    SHRINKING = "Found one. Making it smaller…";
    you_took(steps) = "Your run took {steps}.";
    A_DRAW = "Your run took the same number of steps.";
    YOU_WIN = "Your run did better than the hunt.";
}
