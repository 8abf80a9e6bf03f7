//! The texts of playback, bookmarks and branches.

use netsplit_texts::texts;

use crate::state::widgets::panel::PanelTexts;
pub(crate) use crate::state::widgets::texts::SHOW;

texts! {
    FORK_WITH_KEY = "Fork here (F)";
    ALL_CONTROLS = "All controls";
    ALL_CONTROLS_HINT = "Show or hide the controls for speed, single steps and zoom";

    TIME = "Time";
    TIME_OF_THE_RUN = "Simulated time, in milliseconds";
    TIME_HINT = "Drag to go back or forward in time";
    BACK_TO_THE_START = "Rewind to the start";
    STEP_BACK = "Step back (,)";
    PAUSE = "Pause";
    PLAY = "Play";
    PAUSE_WITH_KEY = "Pause (Space)";
    PLAY_WITH_KEY = "Play (Space)";
    STEP_FORWARD = "Step forward (.)";
    STEP_SIZE = "Step size";
    SPEED = "Speed";
    SPEED_HINT = "How much simulated time passes in one second";
    SLOW_DOWN = "Slow down when something happens";
    UNDO = "Undo (Ctrl Z)";
    REDO = "Redo (Ctrl Y)";

    BOOKMARKS = "Bookmarks";
    BOOKMARKS_SAY = "A bookmark adds a caption to a moment of the run. Links to the run include its bookmarks.";
    at_moment(time) = "At {time}: ";
    CAPTION = "Caption";
    ADD_BOOKMARK = "Add";
    NONE_YET = "None yet.";
    PREVIOUS_BOOKMARK = "Previous (P)";
    NEXT_BOOKMARK = "Next (N)";
    BRANCHES = "Branches";
    NO_BRANCHES = "None yet. Fork the run to try something different from this point without losing the original.";
    BRANCHES_SAY = "Each branch has its own actions and bookmarks.";
    caption_at(time) = "Caption at {time}";
    REMOVE_BOOKMARK = "Remove this bookmark";
    forked_at(time, changes) = "forked at {time}, {changes}";
    CURRENT = "Current";
    BRANCH_NAME = "Branch name";
    DELETE_BRANCH = "Delete this branch";
}

pub(crate) const BOOKMARKS_TAB: PanelTexts =
    ["Bookmarks", "Bookmark a moment, or fork the run to try something else."];
