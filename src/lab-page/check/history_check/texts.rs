//! The texts of the page that checks histories.

use netsplit_texts::texts;

texts! {
    CHECK_A_HISTORY = "Check a history";
    HISTORY_IS = "A history is a record of what a system’s clients saw: each request, its response, and when they \
        happened. Open a history from any system to see which [consistency models](consistency-model) it satisfies, and \
        which operations violate the others.";
    CHOOSE_A_FILE = "Choose files";
    OR_DROP_ONE = "or drop them here";
    SHOW_AN_EXAMPLE = "Show an example";
    WHICH_FILES = "Supported formats";
    STAYS_HERE = "Files that you open together are checked as one history. They never leave your computer.";
    INITIAL_VALUE = "Initial value of every key";
    COLUMNS = "Columns or fields";
    OUTCOMES = "Words for outcomes";
    TIME_UNIT = "Unit of the times";
    ERRORS = "Outcome after an unfamiliar error";
    NO_VALUE = "Response for a missing key";
    BUDGET = "Limit on search steps";
    NOT_SET = "not set";
    MORE_OPTIONS = "Show more options";
    FEWER_OPTIONS = "Show fewer options";
    CHECK_AGAIN = "Check again";
    NONE = "none";
    checking(file) = "Checking {file}…";
    CHOOSE_A_COLUMN = "choose a column";
    NO_COLUMN = "no column";
    which_columns(file) = "What does each column of {file} contain?";
    ALL_KEYS = "all";
    CHECK = "Check the history";
    history_has(format, operations, sessions, keys) = "{format}: {operations} by {sessions} on {keys}.";
    VIOLATED = "Violated";
    UNDECIDED = "Undecided";
    OPERATIONS = "Operations";
    KEY = "Key ";
    UNTIMED_BARS = "Each row shows one client’s operations in order. The history has no timestamps, so it doesn’t matter how the rows line up.";
    BARS = "Each bar runs from request to response. Only the order matters, not the length. A dashed bar has an unknown \
        outcome. If the history is linearizable, dots show when each operation may have taken effect.";
    SATISFIED = "Satisfied";
    some_drawn(some, all) = "{some} of {all} are drawn, but all were checked.";
    PROOF = "The operations that violate this model";
    outlined(model) = "Together, the bars with a red outline violate “{model}”.";
}
