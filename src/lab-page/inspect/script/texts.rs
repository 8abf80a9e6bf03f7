//! The texts about a user's script.

use netsplit_texts::texts;

texts! {
    failed(node) = "The script failed at {node}";
    failed_on_line(node, line) = "The script failed at {node}, on line {line}";
    of_side(side) = "{side}: ";
    REWIND = "Rewind";
    REWIND_SAYS = "Go back to one second before the error";
    SHOW_THE_CODE = "Show the code";
    EDIT_THE_CODE = "Edit the code";
    HOW_TO_EDIT = "To change the script, save the scenario under Share, edit that file, and drop it on this page.";

    SOURCE = "The script; lines that had an effect are marked";
    HAD_AN_EFFECT = "had an effect: ";
    FAILED_HERE = "failed here: ";
    BAR_MEANS = " had an effect in this event";
    repeated(effect, times) = "{effect} ({times} times)";
    and_more(count) = "and {count} more";
    PAUSE_FOR_LINES = "Pause the run to see which lines had an effect.";
    FINDING_LINES = "Finding the lines…";
    LINES_NOT_FOUND = "The lines couldn’t be found.";
    NO_EFFECT = "The script handled this event without any effect.";
    NO_TURN = "The script didn’t run for this event.";
    too_late(events) = "Lines are marked only for the first {events} events of a run.";
}
