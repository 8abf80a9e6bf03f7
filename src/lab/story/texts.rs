//! The texts of a link's story.

use netsplit_texts::texts;

texts! {
    then(earlier, later) = "{earlier}, then {later}";
    made(changes) = "made {changes}";
    MORE_CHANGE = "more change";
    in_run(change, letter) = "{change} in {letter}";
    BEFORE_THE_FIRST_CHANGE = "This is the run before the first change.";
    change_number(number, count) = "Change {number} of {count}:";
    BACK_AT_THE_SHARED_MOMENT = "Paused at the moment that was shared.";
}
