//! The texts of presentations.

use netsplit_texts::texts;

pub(crate) use crate::texts::CRASHED;

texts! {
    MORE_PROBLEMS = " There are more problems like this.";
    list_incomplete(problem, more) = "Not everything on this list can be opened: {problem}.{more}";
    RUN = "run";
    list_from_link(runs) = "This link has a list of {runs}. Press Page Down to begin. If you edit the list, its runs are added to your own.";
    list_is_full(most) = "The list is full: it holds at most {most} runs.";
    untitled_run(number) = "Run {number}";
    is_listed(title) = "{title} is on the list";
    cant_be_listed(problem) = "This can’t be put on the list: {problem}.";
    is_unlisted(title) = "{title} is off the list";

    too_many_runs(most) = "expected at most {most} runs; the rest is left out";
    run_has_problem(number, problem) = "run {number}: {problem}";
    NEWER_SLIDE = "its answers were written by a newer version of this page";

    PLACE_YOUR_BETS = "Let the class bet. Page Down plays the run";
    PRESENTING = "Presenting. Page Down goes on, Page Up goes back, B blanks the screen, Escape leaves";
    BACK_IN_THE_LAB = "Back in the lab";
    presented(title, number, of) = "{title}, run {number} of {of}";
    OUTCOME_IS_SHOWN = "The outcome is shown, and the run goes on";
    LAST_RUN = "That was the last run";

    keys_moved(moved, all) = "{moved} of {all} keys moved";
}
