//! The texts of presentations.

use netsplit_texts::texts;

pub(crate) use crate::state::widgets::texts::{PRESENT, THIS_RUN, place_of};

texts! {
    REVEAL = "Reveal";
    ASK = "Ask";
    NEXT_RUN = "Next";
    THE_END = "The end";
    PRESENTATION = "Presentation";
    QUESTION = "Question for the class";
    CONTROLS = "Controls";
    BACK = "Back";
    BLACK = "Blank screen";
    FULL_SCREEN = "Full screen";
    EXIT = "Exit";
    DONE = "Done";
    UNBLANK = "The screen is blank. Show the presentation again";
    PRESENT_SAYS = "You ask a question, the class predicts, and the run shows the answer. Page Down continues, Page Up \
        goes back, B blanks the screen, and Escape exits.";
    ADD_TO_MY_LIST = "Add these to my lessons";
    USE_OFFLINE = "Use Netsplit offline";
    CONTINUE = "Continue";
    BACK_TO_THE_LESSON = "Back to the lesson";
    LESSON_PLANS = "Lesson plans";
    EDIT_SLIDE = "Stops and answers";
    EDIT_ANSWERS = "Answers";
    ANSWERS_TO_CHOOSE_FROM = "Answers to choose from";
    VIEW_AND_SPEED = "View and speed";
    answer_number(number) = "Answer {number}";
    IS_RIGHT = "Correct";
    PROJECTOR_VIEW = "Projector view";
    HIDDEN_AT_FIRST = "Hidden until the reveal";
    ITS_SPEED = "Speed";
    FITTING_SPEED = "Automatic";
    START_AND_STOPS = "Start and stops";
    TIMING_SAYS = "The class predicts at the start. The run then plays to each stop and shows its caption. Drag a slider to see that moment on the map.";
    NO_STOPS = "Without a stop, the run keeps playing after the reveal.";
    START = "Start";
    stop_number(number) = "Stop {number}";
    time_in_ms(moment) = "{moment}, in milliseconds";
    MS = "ms";
    caption_of_stop(number) = "Caption at stop {number}";
    remove_stop(number) = "Remove stop {number}";
    ADD_STOP = "Add a stop";
    TIMELINE = "Timeline of the run";
    first_fault(ms, fault) = "First fault at {ms} ms: {fault}";
    CHANGE_THE_RUN = "Change the run in the lab";
    SET_UP_A_RUN = "Set up a run first";
    NEW_DRAFT_SAYS = "Cut a link or crash a node, and let the run play until the result shows.";
    NEW_SLIDE = "New slide";
    editing_slide(title) = "Editing “{title}”";
    DRAFT_SAYS = "Change the run as you like. The slide keeps its question, answers and stops.";
    ADD_AS_A_SLIDE = "Add as a slide";
    SAVE_TO_SLIDE = "Save to the slide";
    CANCEL = "Cancel";
    PRESENT_RUN = "Present this run";
    PRESENT_LIST = "Present the slides (F5)";
    resume_at(place) = "Resume at slide {place}";
    THE_LIST = "My slides";
    LINKED_LIST = "This lesson";
    LINKED_LIST_SAYS = "This lesson came from a link. If you edit it, its slides are added to your own lessons.";
    SHOW_MY_LIST = "Show my lessons";
    LIST_EMPTY = "You have no slides yet. To make one:";
    ADD_A_SLIDE = "Add a slide";
    LIST_NOT_SAVED = "This browser can’t save the list. To keep it, copy it as a link before you leave.";
    LIST_SAYS = "The list is saved only in this browser. To use it elsewhere, copy it as a link.";
    COPY_LIST = "Copy the list as a link";
    LIST_LINK = "Link to the list";
    COPIED = "Copied";
    NOT_COPIED = "Couldn’t copy";
    COPY_LINK = "Copy the link";
    SHARE = "Share";
    share_slide(place) = "Share slide {place} with students";
    SHARE_THIS_SLIDE = "Share this slide with students (S)";
    SHARE_LIST = "Share with students";
    LINK_FOR_STUDENTS = "Link for students";
    STUDENT_LINK_SAYS = "The link opens the question, with the answer hidden until the student chooses “Reveal”.";
    TRY_THE_LINK = "Open it as a student";
    TOO_LONG_FOR_A_CODE = "This link is too long for a QR code. Send the link instead, or share one slide at a time.";
    title_of_run(place) = "Title {place}";
    question_about_run(place) = "Question {place}";
    move_up(place) = "Move slide {place} up";
    move_down(place) = "Move slide {place} down";
    open_run(place) = "Open slide {place}";
    OPEN = "Open";
    remove_run(place) = "Remove slide {place}";
    CREATE_ASSIGNMENT = "Create an assignment";

    FROM_THE_SHELVES = "Choose a scene or a glossary term";
    ADD_THIS_RUN = "Add this run";
    LINK_TO_A_RUN = "Or paste a link";
    ADD = "Add";
}

pub(crate) const VIEW_NAMES: [&str; 8] = [
    "Cluster",
    "Logs",
    "Keys",
    "Timers and votes",
    "Space-time diagram",
    "Meters",
    "Lamport timestamps",
    "Vector timestamps",
];

pub(crate) const FIRST_STEPS: [&str; 3] = [
    "Make something happen in the lab. For example, cut a link and let the run play.",
    "Choose “Add this run”.",
    "Write your question, and adjust where the run starts and stops.",
];

pub(crate) const HIDDEN: [&str; 3] = ["The outcome", "The whole run", "Nothing"];

pub(crate) const SHELVES: [&str; 3] = ["Scenes", "Scenes in the lab", "Glossary terms"];
