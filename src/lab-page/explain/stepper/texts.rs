//! The texts around the steps.

use netsplit_texts::texts;

texts! {
    WHAT_HAPPENED = "What happened";
    step_of(number, all) = "step {number} of {all}";
    REPLAY_SLOWLY = "Replay slowly";
    MORE_STEP = "more step";
    show_more(steps) = "Show {steps}";
    PREVIOUS = "← Previous";
    NEXT = "Next →";
    DONE = "Done";
    ARROW_KEYS = "You can also use the arrow keys.";
    NOT_TO_SCALE = "in order of time, not to scale";
    EACH_WAS_ACKNOWLEDGED = "Each of these writes was acknowledged.";
}
