//! The texts of the header, the help and the panels' frames.

use netsplit_texts::texts;

pub(crate) use crate::state::widgets::texts::{COMPARE, THIS_RUN, TRY_AGAIN};

texts! {
    PRESENT = "Slides";
    colours(now, next) = "Theme: {now}. Switch to {next}";
    DONE = "Done";
    LAB = "Lab";
    LAB_CONTROLS = "Lab controls";
    theme(name) = "Theme: {name}";
    SHARE = "Share";
    HELP_WITH_KEY = "Help (?)";
    HELP = "Help";
    MANUAL = "Manual";
    MORE = "More";
    RESET = "Reset";
    RESET_SAYS = "Remove the faults and other changes from this run";
    NAME_THIS_RUN = "Name this run";
    EXAMPLES = "Examples";
    LEAVE_ASSIGNMENT = "Leave assignment";
    LEAVE_CHALLENGE = "Leave challenge";
    LEAVE_PUZZLE = "Leave puzzle";
    LEAVE_GRADING = "Leave grading";
    LEAVE_SCENE = "Leave scene";
    BACK_TO_THE_LAB = "Back to the lab";

    next_experiment(name) = "Next: {name}\u{a0}→";
    TOOLS = "Tools";
    STATE = "State";
    TIMELINE = "Timeline";
    GUARANTEES = "Results";
    VIOLATED = " violated";
    SETTINGS = "Settings";
    ASSIGNMENT = "Assignment";

    VIEWS = "Views";
    PANEL_HEIGHT = "Panel height";
    ENLARGE_PANEL = "Enlarge the panel";
    SHOW_MAP = "Show the map again";
    CLOSE_PANEL = "Close the panel";
    SELECTED_BEFORE = "Selected: ";
    INSPECT = "Inspect";

    OPEN_THIS_RUN = "Open this run: ";

    START_FAILED = "A part of the lab didn’t download. Check your connection.";
    NOTICES = "Notices";
    DISMISS = "Dismiss";
    HOW_TO_USE = "How to use the lab";
    KEYBOARD = "Keyboard";
    SHORTCUTS = " Single-key shortcuts";
    SCREEN_READER = "Screen reader announcements ";
}

/// The keys, and what they do.
pub(crate) const KEY_HELP: &[(&str, &str)] = &[
    ("Space", "play or pause"),
    (", .", "one step back, one step forward"),
    ("← →", "back and forward in time, with Shift ten times as far; after “Why?”, by one step"),
    ("Home, End", "go to the start; go to the latest moment played"),
    ("F", "fork: keep this run and try something else"),
    ("B", "bookmark this moment"),
    ("P, N", "previous bookmark, next bookmark"),
    ("1 … 5", "open or close a tab under the map"),
    ("I", "open State"),
    ("C", "open Results"),
    ("+ −, 0", "zoom in, zoom out, show everything"),
    ("S", "share this run"),
    ("[ ]", "slower, faster"),
    ("Ctrl Z, Ctrl Y", "undo, redo"),
    ("Tab", "move into the map: first the links, then nodes and clients"),
    (
        "arrows, Enter",
        "on the map: select the next item; cut a link, or grab a node (Enter drops it, Esc puts it back)",
    ),
    ("X", "on the map: draw a partition (← → move the line, ↑ ↓ turn it, Enter cuts, Esc cancels)"),
    ("M", "on the map: open the menu"),
    ("↑ ↓, letters", "in a menu or a list: go to an entry (Enter chooses it, Esc cancels)"),
    ("?", "show this help"),
    ("Page Down, Page Up", "while presenting: next step, previous step"),
    ("B or .", "while presenting: blank the screen, or show it again"),
    ("F5, Esc", "start presenting the list; stop"),
];

/// The paragraphs of the help, each with its leading word.
pub(crate) const HELP_SAYS: &[(&str, &str)] = &[
    (
        "Cards",
        " show nodes, and the labels with a person show clients. The dots between them are messages in flight: light in fibre covers 200 km in a millisecond.",
    ),
    ("Drag", " a node or a client. The farther away it is, the longer its messages take."),
    ("Click", " a link to cut it, and click it again to heal it."),
    ("Drag across the map", " between two sites to partition the network along that line."),
    ("Right-click", " or long-press a node to crash, pause or isolate it, or a client to read or write."),
    ("Click a message", " to hold, drop or duplicate it. The State tab lists all messages in flight."),
    (
        "A crown",
        " marks a node that believes it is the leader. Two crowns mean a split brain, or an old leader that doesn’t know about the new one yet.",
    ),
    (
        "Colours",
        " have one meaning each. Blue is latency, green is up to date, amber is stale or behind, purple is lost or diverged, and red is no response.",
    ),
    (
        "Watch one key",
        " shows a key’s value at every replica, and lets you write and read it. A hatched value is old, a dashed one is uncommitted, one with a double border is in conflict, and one that is struck out was overwritten.",
    ),
    ("A small cross", " is a lost message."),
    ("Everything you do", " becomes part of the run. You can rewind it, undo it, or share it as a link."),
    (
        "Back",
        " in the browser returns to the run that was open before, with its undo history and branches. A browser tab keeps its last \
         16 runs until you close it, and the most recent ones survive a reload.",
    ),
];
