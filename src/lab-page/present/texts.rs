//! The texts of presentations.

use netsplit_texts::texts;

pub(crate) use crate::widgets::texts::{PRESENT, THIS_RUN, place_of};

texts! {
    REVEAL = "Reveal";
    ASK = "Ask";
    NEXT_RUN = "Next";
    THE_END = "The end";
    PRESENTATION = "Presentation";
    QUESTION = "A question for the class";
    BACK = "Back";
    BLACK = "Black";
    FULL_SCREEN = "Full screen";
    STOP_PRESENTING = "Stop presenting";
    WALL_IS_BLACK = "The screen is black: bring it back";
    PRESENT_SAYS = "You ask, the class bets, and the run shows the answer. Page Down goes forward, Page Up goes back, B turns the \
        screen black, Escape stops.";
    ADD_TO_MY_LIST = "Add these to my list";
    WITHOUT_A_NETWORK = "Use it without a network";
    PLAY_ON = "Go on";
    BACK_TO_THE_LESSON = "Back to the lesson";
    READY_LESSONS = "Ready lessons, week by week";
    ANSWERS_AND_VIEW = "Answers, view and speed";
    answer_number(number) = "Answer {number}";
    IS_RIGHT = "Right";
    ON_THE_WALL = "What the wall shows";
    HIDDEN_AT_FIRST = "Hidden until the reveal";
    ITS_SPEED = "Speed";
    FITTING_SPEED = "To fit the run";
    STOPS_AT_BOOKMARKS = "The run begins where it stood when you added it, and stops at each later bookmark.";
    PRESENT_RUN = "Present this run";
    PRESENT_LIST = "Present the list (F5)";
    THE_LIST = "The list";
    LIST_EMPTY = "Still empty.";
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
    SET_A_TASK = "Set a task";

    OUTCOME_HIDDEN = "What the clients saw is hidden.";
    GET_A_TICKET = "In a moment you’ll place a bet. Get a ticket on your phone, or just hold up your fingers.";
    HOLD_IT_UP = "Hold up your ticket, or your fingers.";
    HOW_TO_READ_VOTES = "A pale timer waits for the leader. When a dark one runs out, its node asks for votes.";
    HAS_NO_ELECTIONS = "This run has no votes to show.";
    time_left(ms) = "{ms} ms";
    LOG_INDEX = "log index";
    how_to_read_logs(term) = "Each box is an entry, with its {term}. Filled: the node knows that it is committed.";
    HAS_NO_LOGS = "This run has no logs to show.";
    HAS_NO_SHARDS = "This run isn’t sharded, so no keys move.";

    FROM_THE_SHELVES = "A scene, a guided run or a term";
    ADD_THIS_RUN = "Add this run";
    LINK_TO_A_RUN = "Or paste a link";
    ADD = "Add";

    A_MACHINE = "machine";
    WRITES_GO_ON = "if lost: writes go on";
    WRITES_STOP = "if lost: writes stop";
    median_write(client) = "{client}’s median write";
}

pub(crate) const VIEW_NAMES: [&str; 4] = ["Cluster", "Logs", "Keys", "Timers and votes"];

pub(crate) const HIDDEN: [&str; 3] = ["The outcome", "The whole run", "Nothing"];

pub(crate) const SHELVES: [&str; 3] = ["Scenes", "Guided runs", "Terms"];

pub(crate) const ELECTION_COLUMNS: [&str; 3] = ["election timer", "voted for", "votes to win"];
