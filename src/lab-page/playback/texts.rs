//! The texts of playback, bookmarks and branches.

use netsplit_texts::texts;

use crate::widgets::panel::PanelTexts;
pub(crate) use crate::widgets::texts::SHOW;

texts! {
    FORK_WITH_KEY = "Fork: keep this run and try something else (F)";
    BOOKMARK_WITH_KEY = "Bookmark this moment (B)";
    ALL_CONTROLS = "All controls";
    ALL_CONTROLS_HINT = "Show or hide the controls for speed, single steps, bookmarks and zoom";

    TIME = "Time";
    TIME_OF_THE_RUN = "Time of the run, in milliseconds";
    BACK_TO_THE_START = "Back to the start";
    STEP_BACK = "One step back (,)";
    PAUSE = "Pause";
    PLAY = "Play";
    PAUSE_WITH_KEY = "Pause (Space)";
    PLAY_WITH_KEY = "Play (Space)";
    STEP_ON = "One step forward (.)";
    STEP_SIZE = "Size of a step";
    SPEED = "Speed: virtual time per second";
    SLOW_DOWN = "Slow down when something happens";
    UNDO = "Undo (Ctrl Z)";
    REDO = "Redo (Ctrl Y)";

    BOOKMARKS = "Bookmarks";
    BOOKMARKS_SAY = "Moments that you gave a caption. The link to this run includes them.";
    at_moment(time) = "At {time}: ";
    WHAT_TO_SEE = "What is there to see?";
    KEEP = "Keep";
    NONE_YET = "None yet.";
    PREVIOUS_BOOKMARK = "Previous (P)";
    NEXT_BOOKMARK = "Next (N)";
    BRANCHES = "Branches";
    NO_BRANCHES = "None yet. Fork (F) keeps this run and lets you try something different from this point.";
    BRANCHES_SAY = "Each has its own undo.";
    caption_at(time) = "Caption at {time}";
    REMOVE_BOOKMARK = "Remove this bookmark";
    forked_at(time, changes) = "forked at {time}, {changes}";
    ON_STAGE = "On stage";
    BRANCH_NAME = "Branch name";
    DELETE_BRANCH = "Delete this branch";
}

pub(crate) const STORY_TAB: PanelTexts =
    ["Bookmarks", "Bookmark a moment, or fork the run to try something else."];
