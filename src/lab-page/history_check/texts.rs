//! The texts of the page that checks histories.

use netsplit_texts::texts;

texts! {
    JUDGE_A_HISTORY = "Judge a history";
    HISTORY_IS = "A history is what the clients of a system saw: who asked what and when, and what the answer was. Open one from any system, and see which consistency models it satisfies. If it violates one, you see which operations are to blame.";
    CHOOSE_A_FILE = "Choose a file";
    OR_DROP_ONE = "or drop one here";
    SHOW_AN_EXAMPLE = "Show an example";
    WHICH_FILES = "Which files can be read?";
    STAYS_HERE = "The file stays on your machine.";
    INITIAL_VALUE = "Initial value of every key: ";
    NONE = "none";
    judging(file) = "Reading and checking {file} …";
    CHOOSE_A_COLUMN = "choose a column";
    NO_COLUMN = "no column";
    which_columns(file) = "What does each column of {file} hold?";
    ALL_KEYS = "all";
    JUDGE_IT = "Judge it";
    history_has(format, operations, sessions, keys) = "{format}: {operations} by {sessions} on {keys}.";
    NOT_KEPT = "Not kept";
    UNDECIDED = "Can’t be decided";
    OPERATIONS = "Operations";
    KEY = "Key ";
    UNTIMED_BARS = "Each row shows one client’s operations in order. The history has no times, so it doesn’t matter how the rows line up.";
    BARS = "Each bar runs from call to answer. Only the order matters, not the length. A dashed bar has an unknown outcome. Dots show when the operations may have taken effect, if some order explains the answers.";
    KEPT = "Kept";
    some_drawn(some, all) = "{some} of {all} operations are drawn. All were judged.";
    first_drawn(count) = "Only the first {count} operations are drawn. All were judged.";
    events_to(first, last) = "events {first} to {last}";
    events_from(first) = "from event {first} on";
}
