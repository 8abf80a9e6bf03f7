//! The texts of the header, the help and the panels' frames.

use netsplit_texts::texts;

pub(crate) use crate::widgets::texts::{
    COMPARE, HOW_DO_WE_KNOW, PAGES, PRESENT, SET_UP, THIS_RUN, TRY_AGAIN,
};

texts! {
    colours(now, next) = "Colours: {now}. Switch to {next}";
    CHAPTER_1 = "Chapter 1";
    LAB = "Lab";
    LESSONS_FOR_A_CLASS = "Lessons for a class";
    HISTORIES = "Histories";
    SHARE = "Share";
    HIDE_TOOLS = "Hide the tools";
    HELP_WITH_KEY = "Help (?)";
    HELP = "Help";
    NETSPLIT = "Netsplit";
    MORE = "More";
    SELECTED_BEFORE = "Selected: ";
    INSPECT = "Inspect";
    BACK_TO_THE_RUN = "Back to the run";
    PANELS = "Panels";
    VIEWS_OF_THE_RUN = "Views of this run";
    VIEWS = "Views";
    FORK = "Fork: keep this run and try another way (F)";
    BOOKMARK_NOW = "Bookmark this moment (B)";
    CLOSE_VIEW = "Close this view";
    NAME_THIS_RUN = "Name this run";

    CHANGE_SET_UP = "Change the set-up";
    EXAMPLES = "Examples";
    LOOK_CLOSER = "Look closer";
    COMPARE_SAYS = "Add a second run, change one thing in it, and see the difference.";
    STEP_BY_STEP = "Step by step";
    STEP_BY_STEP_SAYS = "One message at a time, forwards or back.";
    SHOW_TOOLS = "Show all tools";

    OPEN_THIS_RUN = "Open this run: ";

    NOTICES = "Notices";
    DISMISS = "Dismiss";
    HOW_TO_USE = "How to use the lab";
    KEYBOARD = "Keyboard";
    SHORTCUTS = " Single-key shortcuts";
    SCREEN_READER = "A screen reader is told ";
}

/// The keys, and what they do.
pub(crate) const KEY_HELP: &[(&str, &str)] = &[
    ("Space", "play or pause"),
    (", .", "one step back, one step forward"),
    ("← →", "back and forward in time; with Shift, ten times as far"),
    ("Home, End", "to the start; to the end of what was played"),
    ("F", "fork: keep this run and try another way"),
    ("B", "bookmark this moment"),
    ("P, N", "previous bookmark, next bookmark"),
    ("1 … 8", "open or close a view below the stage"),
    ("I", "what is inside a node"),
    ("C", "what the clients saw"),
    ("+ −, 0", "zoom in, zoom out, show everything"),
    ("S", "share this run"),
    ("[ ]", "slower, faster"),
    ("Ctrl Z, Ctrl Y", "undo, redo"),
    ("Tab", "into the stage: first the links, then nodes and clients"),
    ("arrows, Enter", "on the stage: move on; cut a link, or grab a node (Enter drops it, Esc puts it back)"),
    ("M", "on the stage: open the menu"),
    ("?", "this help"),
    ("Page Down, Page Up", "while presenting: next step, previous step"),
    ("B or .", "while presenting: turn the screen black, and back"),
    ("F5, Esc", "start presenting the list; stop"),
];

/// The paragraphs of the help, each with its leading word.
pub(crate) const HELP_SAYS: &[(&str, &str)] = &[
    (
        "Cards",
        " show nodes, and the labels with a person show clients. The dots between them are messages in flight: light in fibre covers 200 km in a millisecond.",
    ),
    ("Drag", " a node or a client: distance is latency."),
    ("Press", " a link to cut it, or swipe across several. Press again to repair it."),
    ("Press long,", " or right-click, to crash, pause or isolate a node, and to read or write."),
    ("Press a message", " to hold, drop or duplicate it. “What is inside” lists them all."),
    (
        "A crown",
        " marks a node that believes it is the leader. Two crowns mean a split brain, or an old leader that has not heard of the new one yet.",
    ),
    (
        "Colours",
        " have one meaning each. Blue is latency, green is up to date, amber is stale or behind, purple is lost or diverged, and red is no response.",
    ),
    ("A small cross", " is a lost message."),
    ("Whatever you do", " becomes part of the run. Go back, undo it, or share it as a link."),
    (
        "Back",
        " in the browser returns to the run that was open before, with its undo and its branches. This tab keeps the last sixteen \
         runs, and the latest of them even after a reload. They are gone when you close it.",
    ),
];
