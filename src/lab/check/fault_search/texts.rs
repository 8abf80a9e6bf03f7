//! The texts of the fault search.

use netsplit_texts::texts;

pub(crate) use crate::texts::STEP;

texts! {
    TRY_IT = "Or try it yourself: cut links or crash nodes on the map. How few steps do you need?";
    VIOLATED_WITHOUT_FAULTS = "Your run already violates this guarantee, without any fault.";
    holds_after(steps) = "In your run, the guarantee still holds after {steps}. Some violations only appear after a repair.";
    violated_in(steps) = "Your run violates this guarantee in {steps}.";

    COMMON_AND_COMMANDS = "Faults and operator actions";
    COMMON = "Common faults only";
    TOLERATED = "Faults that it should tolerate";
    PARTITIONS = "Network partitions";
    MESSAGES = "Lost, duplicated or reordered messages";
    CRASHES = "Crashes";
    SLOW_NODES = "Slow or paused nodes";
    CLOCKS = "Clock skew and drift";
    WIPES = "Disk wipes";
    BYZANTINE = "Byzantine nodes";
    TRY_COMMON = "Try all common faults";
    TRY_WIPES = "Try disk wipes";
    TRY_BYZANTINE = "Try Byzantine nodes";
    try_mode(mode) = "Switch to {mode} and search";

    runs_so_far(done, all) = "{done} of {all} runs…";
    SHRINKING = "Found a failure. Reducing it to the fewest steps…";
    smallest_failure(steps) = "Smallest failure found: {steps}";
    you_needed(steps) = "You needed {steps} to violate this guarantee.";
    A_DRAW = "You needed the same number of steps.";
    YOU_WIN = "You did it in fewer steps than the automatic search.";
}
