//! The texts of assignments.

use netsplit_texts::texts;

pub(crate) use crate::texts::link_unreadable;

texts! {
    YOUR_SOLUTIONS = "Your solutions";
    WHICH_SOLUTION = "All three solutions meet the goals. Whose writes are the slowest? And which site can each one afford to lose?";

    PASTED_TEXT = "Pasted text";
    token_twice(source, name) = "{source}: {name}’s token appears more than once, and was graded only once. Another student may have submitted it.";
    tokens_known(source, known, all) = "{source}: {known} of {all} tokens were already in the list, so they count only once.";
}
