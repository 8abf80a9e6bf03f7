//! The texts around the list of steps.

use netsplit_texts::texts;

texts! {
    WHAT_HAPPENED = "What happened";
    REPLAY = "Replay";
    REPLAY_SLOWLY = "Replay slowly";
    MORE_STEP = "more step";
    show_more(steps) = "Show {steps}";
    DISMISS = "Hide the steps";
}
