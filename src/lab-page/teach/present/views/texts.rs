//! The texts on the audience's side of a presentation.

use netsplit_texts::texts;

texts! {
    CHANGE_OF_DESIGN = "The design changes:";
    OUTCOME_HIDDEN = "The results are hidden.";
    GET_A_TICKET = "You’ll be asked for a prediction. Scan the code to vote with your phone, or use your fingers.";
    HOLD_IT_UP = "Hold up your phone, or your fingers.";
    YOUR_ANSWER = "Your answer";
    HAS_NO_ELECTIONS = "This run has no votes to show.";
    HAS_NO_LOGS = "This run has no logs to show.";
    HAS_NO_SHARDS = "This run isn’t sharded, so no keys move.";

    QUESTION = "Question";
    BEFORE = "Before";
    AFTER = "After";
    NO_OP = "A no-op is an entry without a write. A new leader appends one to start its term.";

    A_MACHINE = "node";
    WRITES_GO_ON = "if lost: writes continue";
    WRITES_STOP = "if lost: writes stop";
    median_write(client) = "{client}’s median write";
}
