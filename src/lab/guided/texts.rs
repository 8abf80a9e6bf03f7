//! The texts of guided scenes.

use netsplit_texts::texts;

texts! {
    NO_SUCH_GUIDED_RUN = "That guided run doesn’t exist, so here’s the first one.";
    guided_runs_unreadable(problem) = "The guided runs can’t be read: {problem}";
    GUIDED_RUNS_NOT_LOADED = "Could not load the guided runs. Reload the page to try again.";
    FOLLOW_THE_BUTTONS = "In a guided run, the buttons lead the way. In the lab you can change everything.";
}
