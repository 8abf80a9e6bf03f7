//! The texts that more than one feature uses. Each feature has its own `texts.rs` for the rest.

use netsplit_texts::texts;

texts! {
    STEP = "step";
    and_more(count) = " and {count} more";
    link_unreadable(problem) = "This link can’t be opened: {problem}. The previous run is still open.";
    step_at(step, time) = "{step} at {time}";
    SEED = "Seed";
    operation(client, call) = "{client}: {call}";
    DOOMED = "will be discarded";
    CRASHED = "crashed";
    PRIMARY = "primary";
}
