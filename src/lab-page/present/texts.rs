//! The texts of presentations.

use netsplit_texts::texts;

pub(crate) use crate::widgets::texts::{PRESENT, THIS_RUN, place_of};

texts! {
    REVEAL = "Reveal";
    ASK = "Ask";
    NEXT_RUN = "Next";
    THE_END = "The end";
    PRESENTATION = "Presentation";
    QUESTION = "Question for the class";
    BACK = "Back";
    BLACK = "Blank screen";
    FULL_SCREEN = "Full screen";
    STOP_PRESENTING = "Stop presenting";
    UNBLANK = "The screen is blank. Show the presentation again";
    PRESENT_SAYS = "You ask a question, the class predicts, and the run shows the answer. Page Down continues, Page Up \
        goes back, B blanks the screen, and Escape exits.";
    ADD_TO_MY_LIST = "Add these to my lessons";
    USE_OFFLINE = "Use Netsplit offline";
    CONTINUE = "Continue";
    BACK_TO_THE_LESSON = "Back to the lesson";
    LESSON_PLANS = "Lesson plans";
    ANSWERS_AND_VIEW = "Answers, view and speed";
    answer_number(number) = "Answer {number}";
    IS_RIGHT = "Correct";
    PROJECTOR_VIEW = "Projector view";
    HIDDEN_AT_FIRST = "Hidden until the reveal";
    ITS_SPEED = "Speed";
    FITTING_SPEED = "Automatic";
    STOPS_AT_BOOKMARKS = "The run starts at the moment when you added it, and pauses at each later bookmark.";
    PRESENT_RUN = "Present this run";
    PRESENT_LIST = "Present the list (F5)";
    THE_LIST = "My lessons";
    LIST_EMPTY = "The list is empty.";
    LIST_SAYS = "The list is saved only in this browser. To use it elsewhere, copy it as a link.";
    COPY_LIST = "Copy the list as a link";
    LIST_LINK = "Link to the list";
    title_of_run(place) = "Title {place}";
    question_about_run(place) = "Question {place}";
    move_up(place) = "Move entry {place} up";
    move_down(place) = "Move entry {place} down";
    open_run(place) = "Open entry {place}";
    OPEN = "Open";
    remove_run(place) = "Remove entry {place}";
    CREATE_ASSIGNMENT = "Create an assignment";

    OUTCOME_HIDDEN = "The results are hidden.";
    GET_A_TICKET = "You’ll be asked for a prediction. Scan the code to vote with your phone, or use your fingers.";
    HOLD_IT_UP = "Hold up your phone, or your fingers.";
    HAS_NO_ELECTIONS = "This run has no votes to show.";
    HAS_NO_LOGS = "This run has no logs to show.";
    HAS_NO_SHARDS = "This run isn’t sharded, so no keys move.";

    FROM_THE_SHELVES = "Choose a scene or a glossary term";
    ADD_THIS_RUN = "Add this run";
    LINK_TO_A_RUN = "Or paste a link";
    ADD = "Add";

    A_MACHINE = "node";
    WRITES_GO_ON = "if lost: writes continue";
    WRITES_STOP = "if lost: writes stop";
    median_write(client) = "{client}’s median write";
}

pub(crate) const VIEW_NAMES: [&str; 5] =
    ["Cluster", "Logs", "Keys", "Timers and votes", "Space-time diagram"];

pub(crate) const HIDDEN: [&str; 3] = ["The outcome", "The whole run", "Nothing"];

pub(crate) const SHELVES: [&str; 3] = ["Scenes", "Scenes in the lab", "Glossary terms"];
