//! The texts around the list of steps.

use netsplit_texts::texts;

texts! {
    WHAT_HAPPENED = "What happened";
    REPLAY = "Replay";
    REPLAY_SLOWLY = "Replay slowly";
    DISMISS = "Hide the steps";
}
