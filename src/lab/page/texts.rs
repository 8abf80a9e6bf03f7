//! The texts of notices and announcements.

use netsplit_texts::texts;

pub(crate) use crate::texts::CRASHED;

texts! {
    IMPOSSIBLE = "That can’t be done";
    and_more_problems(count) = " (and {count} more)";

    TELL_OWN = "only what I do";
    TELL_REMARKABLE = "also what goes wrong";
    TELL_OPERATIONS = "also every operation";
    TELL_EVERYTHING = "every event";
    more(count) = "and {count} more";
    is_broken(promise, how) = "{promise} is broken: {how}";
    PAUSED = "paused";
    times_slower(times) = "{times} × slow";
    lies(how) = "lies: {how}";
}
