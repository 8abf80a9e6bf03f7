//! The errors in a level's file.

use netsplit_texts::texts;

texts! {
    FILE_NAME = "expected a file name such as 01-shop.toml: a number, and an id of small letters, digits and hyphens";
    same_id(file) = "{file} has the same id; expected a different name after the number";
    A_TEXT = "a text of 1 to 1,500 characters";
    AN_ADDRESS = "an address that starts with https://";
    A_LIST = "a list with at least one entry";
    A_TABLE = "a table";
    A_SCENARIO = "a table with the fields of a scenario file";
    A_PERCENTAGE = "a percentage from 0 to 100";
    A_LIMIT = "a number from 0 to 100000";
    A_DISTANCE = "a whole number of kilometres from 0 to 65535";
    up_to(most) = "a whole number from 1 to {most}";
    expected(what, found) = "expected {what}, found {found}";
    NO_SCRIPT = "this goal is tested in the outage, but start.script is missing";
    UNUSED_SCRIPT = "no goal is tested under this script; expected a goal with when = \"outage\"";
    ONLY_START_HAS_A_SCRIPT = "only the start can have a script, which applies to every design";
    NOT_AN_OUTAGE_STEP = "expected a fault or set-pace, before 14 s";
    TOO_LARGE = "the cluster is too large for a link";
    goal(number, measured) = "goal {number} ({measured})";
    should_win(goals) = "expected this design to win, but it misses {goals}";
    should_lose(goals) = "expected this design to lose, but it meets {goals}";
}
