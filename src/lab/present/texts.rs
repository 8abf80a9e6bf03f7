//! The texts of presentations.

use netsplit_texts::texts;

texts! {
    MORE_PROBLEMS = " There are more problems like this.";
    list_incomplete(problem, more) = "Some entries of this list can’t be opened: {problem}.{more}";
    RUN = "run";
    list_from_link(runs) = "This link contains a list of {runs}. Use Page Down to begin. If you edit the list, its runs are added to your own list.";
    list_is_full(most) = "The list is full: it holds at most {most} runs.";
    untitled_run(number) = "Run {number}";
    is_listed(title) = "Added {title} to the list";
    cant_be_listed(problem) = "This can’t be added to the list: {problem}.";
    is_unlisted(title) = "Removed {title} from the list";

    too_many_runs(most) = "expected at most {most} runs, so the rest were skipped";
    run_has_problem(number, problem) = "run {number}: {problem}";
    NEWER_SLIDE = "its answers were saved by a newer version of Netsplit";

    ASK_FOR_PREDICTIONS = "Ask the class to predict the outcome. Page Down plays the run";
    PRESENTING = "Presenting. Page Down continues, Page Up goes back, B blanks the screen, and Escape exits";
    BACK_IN_THE_LAB = "Back in the lab";
    presented(title, number, of) = "{title}, run {number} of {of}";
    OUTCOME_IS_SHOWN = "The outcome is revealed, and the run continues";
    LAST_RUN = "That was the last run";

    keys_moved(moved, all) = "{moved} of {all} keys moved";
}
