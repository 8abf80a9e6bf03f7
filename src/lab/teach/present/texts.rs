//! The texts of presentations.

use netsplit_texts::texts;

texts! {
    MORE_PROBLEMS = " There are more problems like this.";
    list_incomplete(problem, more) = "Some entries of this list can’t be opened: {problem}.{more}";
    LIST_KEPT = "These slides are now in your lessons.";
    NOT_SAVED = "Your work isn’t being saved, because this browser’s storage is full or turned off.";
    list_is_full(most) = "The list is full: it holds at most {most} slides.";
    untitled_run(number) = "Slide {number}";
    is_listed(title) = "Added {title} to the list";
    slides_listed(count) = "Added {count} slides to the list";
    EXAMPLE_HAS_NO_RUN = "the lab has no example at this address. If it compares two designs, open one of its pictures in the lab, and add that run";
    cant_be_listed(problem) = "This can’t be added to the list: {problem}.";
    SLIDE_REMOVED = "Slide removed.";
    STOP_REMOVED = "Stop removed.";
    slide_updated(title) = "Saved the run to “{title}”.";
    CANT_BE_TIMED = "this slide has no run whose start or stops can be changed";
    cant_be_changed(problem) = "The slide wasn’t changed: {problem}.";
    cant_be_shared(problem) = "This run can’t be shared: {problem}.";

    too_many_runs(most) = "expected at most {most} runs, so the rest were skipped";
    run_has_problem(number, problem) = "run {number}: {problem}";
    NEWER_SLIDE = "its answers were saved by a newer version of Netsplit";

    ASK_FOR_PREDICTIONS = "Ask the class to predict the outcome. Page Down plays the run";
    PRESENTING = "Presenting. Page Down continues, Page Up goes back, B blanks the screen, and Escape exits";
    BACK_IN_THE_LAB = "Back in the lab";
    presented(title, number, of) = "{title}, slide {number} of {of}";
    OUTCOME_IS_SHOWN = "The outcome is revealed, and the run continues";
    LAST_RUN = "That was the last slide";

}
