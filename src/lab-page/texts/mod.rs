//! The words that people read on the lab's page, part by part. Those of the panels are in [`panels`].

mod panels;

use netsplit_texts::texts;

pub(crate) use self::panels::*;

texts! {
    // The top line and the parts of the page.
    colours(now, next) = "Colours: {now}. Switch to {next}";
    PAGES = "Pages";
    CHAPTER_1 = "Chapter 1";
    LAB = "Lab";
    LESSONS_FOR_A_CLASS = "Lessons for a class";
    HISTORIES = "Histories";
    HOW_DO_WE_KNOW = "How do we know?";
    SHARE = "Share";
    PRESENT = "Present";
    HIDE_TOOLS = "Hide the tools";
    HELP_WITH_KEY = "Help (?)";
    HELP = "Help";
    NETSPLIT = "Netsplit";
    MORE = "More";
    SELECTED_BEFORE = "Selected: ";
    INSPECT = "Inspect";
    SET_UP = "Set-up";
    THIS_RUN = "This run";
    BACK_TO_THE_RUN = "Back to the run";
    PANELS = "Panels";
    VIEWS_OF_THE_RUN = "Views of this run";
    VIEWS = "Views";
    FORK = "Fork: keep this run and try another way (F)";
    BOOKMARK_NOW = "Bookmark this moment (B)";
    CLOSE_VIEW = "Close this view";
    TO_THE_MAP = "← The map";
    inside(site) = "Inside {site}";
    RENAME = "Change the name";
    NAME_THIS_RUN = "Name this run";
    MOVE_TO = "Move to …";
    CHANGE_SET_UP = "Change the set-up";
    OVER_THE_WHOLE_RUN = "Over the whole run:";
    EXAMPLES = "Examples";
    TWO_RUNS_COMPARED = "Two runs compared";
    LOOK_CLOSER = "Look closer";
    COMPARE_SAYS = "Add a second run, change one thing in it, and see the difference.";
    STEP_BY_STEP = "Step by step";
    STEP_BY_STEP_SAYS = "One message at a time, forwards or back.";
    SHOW_TOOLS = "Show all tools";
    CLOSE = "Close";
    OPEN_THIS_RUN = "Open this run: ";

    // Notices and help.
    NOTICES = "Notices";
    TRY_AGAIN = "Try again";
    TOOLS_NOT_LOADED = "This part did not load. Check your connection and press anywhere, or reload the page.";
    DISMISS = "Dismiss";
    HOW_TO_USE = "How to use the lab";
    KEYBOARD = "Keyboard";
    SHORTCUTS = " Single-key shortcuts";
    SCREEN_READER = "A screen reader is told ";

    // The map.
    A_CLUSTER = "A cluster in Netsplit";
    THE_CLUSTER = "The cluster";
    STAGE = "Stage: nodes, clients and links. Tab into the stage, then use the arrow keys to move around. Enter grabs a node or cuts a link, and M opens a menu. Messages are listed under “What is inside”.";
    LINKS = "Links";
    NODES_AND_CLIENTS = "Nodes and clients";
    ZOOM_IN_WITH_KEY = "Zoom in (+)";
    ZOOM_IN = "Zoom in";
    ZOOM_OUT_WITH_KEY = "Zoom out (−)";
    ZOOM_OUT = "Zoom out";
    SHOW_EVERYTHING = "Show everything";
    and_more(count) = "and {count} more";
    queued(count) = "{count} queued";
    menu_of(endpoint) = "Menu of {endpoint}";
    scale(distance) = "Scale: this line is {distance}";
    why_client(client, trouble) = "{client}: {trouble}. Why?";
    WATCHED_KEY = "Key to read and write ";

    // Menus and settings.
    SOUTH = "South";
    EAST = "East";
    NOT_SPLIT = "Every node holds all the data. If you split it, each shard has its own replicas.";
    SPLIT_SETTINGS = "Replicas, moves, routing";
    CHANGES_AT_START = "The run is at its start: what you change becomes part of the scenario.";
    CHANGES_NOW = "Changes take effect now. Those marked ↺ replay the run from its start.";
    HIDE_EXPLANATIONS = "Hide explanations";
    EXPLAIN_SETTINGS = "Explain the settings";
    NETWORK = "Network";
    least_delay(time) = "A message takes at least {time} to travel 1,000 km.";
    CLIENTS = "Clients";
    CLUSTER = "Cluster";
    CUSTOM_RUN = "Custom run";
    TRY = "Ready runs";
    FOR = "For";
    ALL_CLIENTS = "all clients";
    refused(kinds) = "Refused: {kinds}";
    refuses(protocol) = "{protocol} refuses these with its present settings.";
    still_asked(kinds) = " The clients still ask for {kinds}.";
    changes_made(count) = "Changes ({count})";
    REPLAYS = "Replays the run from its start";
    slider(title) = "{title}, slider";
    NOT_SURVIVED = " · may break promises";
    RANDOM_FAULTS = "Random faults";
    KINDS = "Kinds";
    ADD_FAULTS = "Add these faults";
    OR_WEAR = "Or let every node wear out";
    ADD_WEAR = "Add crashes and repairs";

    // The protocol and its contract.
    PROTOCOL = "Protocol";
    KEEP_PROTOCOL = "Keep this one";
    CHOOSE_PROTOCOL = "Choose another";
    SAME_CLUSTER = "Cluster, clients, faults and seed stay as they are.";
    BASED_ON = "Based on ";
    CONTRACT = "Contract";
    WHAT_IT_PROMISES = "What it promises";
    CONSISTENCY = "Consistency";
    DURABILITY = "Durability";
    A_READ_NEEDS = "A read needs";
    A_WRITE_NEEDS = "A write needs";
    PROMISE = "Promise";
    MADE = "Made";
    SO_FAR = "So far";
    FAULT = "Fault";
    STAYS_CORRECT = "Stays correct";
    KEEPS_SERVING = "Keeps serving";
    YES = "yes";
    NO = "no";
    survived(correct, all, serving) = "Stays correct in {correct} of {all} faults, keeps serving in {serving}";
    UP_TO_ONE_NODE = "up to 1 node";
    up_to_nodes(count) = "up to {count} nodes";
    ANY_ONE_NODE = "any one node";
    all_nodes(count) = "all {count} nodes";
    any_nodes(some, all) = "any {some} of {all} nodes";
    PRIMARY_ALONE = "only the primary";
    primary_and(others) = "the primary and {others} more";
    LINEARIZABLE = "Each operation takes effect at one instant, as if there were a single copy of the data.";
    SEQUENTIAL = "All clients see the operations in the same order, but possibly with a delay.";
    CAUSAL = "Nobody sees an effect before its cause.";
    EVENTUAL = "Once writes stop and messages get through, all replicas agree.";
    NO_CONSISTENCY = "Replicas may differ for ever.";

    // Verdicts.
    VERDICTS = "Verdicts";
    others_hold(count) = "{count} other verdicts hold. ";
    SEE_ALL = "See all";
    OLD_REVISION = "This run predates some bug fixes in the simulator, and replays exactly as it did then.";
    RERUN_WITH_FIXES = "Rerun with the fixes";
    GO_TO_THAT_MOMENT = "go to that moment";
    LOOK_IT_UP = "Look it up";

    // The time bar.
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

    // Guided runs.
    GUIDED_RUN = "Guided run";
    LOADING = "Loading …";
    POINTS_AS_YOU_GO = "Points appear as you go";
    YOUR_BET = "Your bet: ";
    WHY = "Why?";
    PLAY_WITH_THIS = "Play with this";
    WHAT_NEXT = "What next?";
    READ_MORE = "Read more: ";

    // Two runs compared.
    BACK_TO_ONE_RUN = "Back to one run: A stays";
    ADD_A_RUN = "Add a second run with the same seed and the same faults";
    COMPARE = "Compare";
    COMPARISON = "Comparison";
    CONTROLS_CHANGE = "Controls change";
    HAPPENS_ON_BOTH = "What you do on one stage happens on both.";
    panels_show(side) = " The panels show {side}.";
    SAME_SO_FAR = " So far both runs are the same.";
    END_COMPARISON = "End the comparison";
    KEEP_A = "Keep only A";
    KEEP_B = "Keep only B";
    PRESS_COMPARE = "Press Compare below the stage to add a second run.";
    PROMISES_AND_FIGURES = "Promises and figures";
    SHOWN = "Show ";
    CHANGE_ONE_THING = "Change one thing in B";
    ONE_DIFFERENCE = "B becomes a copy of A with just this difference. Or ";
    CHANGE_SET_UP_LINK = "change the set-up";
    set_up_changes(sides) = " of {sides}.";
    WHAT_DIFFERS = "What differs";
    NOTHING_DIFFERS = "Nothing yet: B is a copy of A.";
    SETTING = "Setting";
    PROMISES = "Promises";
    B_IS = "B is";
    FIGURE = "Figure";
    FIGURES = "Figures";
    WHOLE_RUN_HINT = "“Better” means better for the clients, over the whole run. One run proves little: try another seed.";
    ALL_FIGURES = "All figures";

    // When Netsplit itself fails.
    STOPPED = "Netsplit has stopped";
    STOPPED_SAYS = "This is a bug in Netsplit, not something you did. Please send this message and the link below to the people who run this page. The link opens the run just before the error.";

    // Sharing and saving.
    SHARE_THIS_RUN = "Share this run";
    LINK = "Link";
    COPY = "Copy";
    QR_CODE = "QR code";
    SHOW_FULL_SCREEN = "Show it full screen";
    EMBED = "In another page";
    EMBED_HOST = "What your page is made with";
    EMBED_CLIENTS = "Show the meters’ strips";
    EMBED_HTML = "Snippet";
    EMBED_FILE = "The file to save once";
    COPY_HTML = "Copy the snippet";
    LOCKS = "Locks";
    LOCKS_SAY = "People who open the link can’t change what you lock here. This is for teaching, not for security: the page offers them an unlocked copy.";
    lock(what) = "Lock {what}";
    FILES = "Files";
    PICTURES = "Pictures";
    PICTURES_SAY = "The stage as it is now, and the space-time diagram as you left it, on white. Charts have their own buttons.";
    STAGE_SVG = "Stage as SVG";
    STAGE_PNG = "Stage as PNG";
    SPACE_TIME_SVG = "Space-time as SVG";
    SPACE_TIME_PNG = "Space-time as PNG";
    QR_CODE_OF_LINK = "QR code of the link";
    SCENARIO_SAYS = "The scenario is a text file (TOML) that you can edit. To open one, choose it here or drop it anywhere on the lab.";
    SAVE_SCENARIO = "Save the scenario";
    OPEN_SCENARIO = "Open a scenario";
    RUN_SAYS = "The run up to the playhead, in full or numbers only:";
    RUN_AS_JSON = "Run as JSON";
    FIGURES_AS_CSV = "Figures as CSV";
    HISTORY_SAYS = "What the clients saw, in the formats of other tools:";
    list_and(most, last) = "{most}; and {last}";
    locked(what) = "The person who shared this link has locked {what}.";
    OPEN_UNLOCKED = "Open an unlocked copy";
    OPEN_IN_NETSPLIT = "Open in Netsplit";
    too_large(file, megabytes) = "{file} is too large: at most {megabytes} MB";
    unreadable(file) = "{file}: the browser can’t read this file";
    NO_PNG = "This browser can’t draw the picture as PNG. Save it as SVG instead.";
    OTHER_VERSION = "this page and its worker are different versions: reload the page";

    // In front of a class.
    REVEAL = "Reveal";
    ASK = "Ask";
    NEXT_RUN = "Next";
    THE_END = "The end";
    PRESENTATION = "Presentation";
    place_of(place, all) = "{place} of {all}";
    QUESTION = "A question for the class";
    BACK = "Back";
    BLACK = "Black";
    FULL_SCREEN = "Full screen";
    STOP_PRESENTING = "Stop presenting";
    WALL_IS_BLACK = "The screen is black: bring it back";
    OUTCOME_HIDDEN = "What the clients saw is hidden.";
    PRESENT_SAYS = "You ask, the class bets, and the run shows the answer. Page Down goes forward, Page Up goes back, B turns the \
        screen black, Escape stops.";
    ADD_TO_MY_LIST = "Add these to my list";
    WITHOUT_A_NETWORK = "Use it without a network";
    HANDOUT = "A handout to print";
    PLAY_ON = "Go on";
    BACK_TO_THE_LESSON = "Back to the lesson";
    GET_A_TICKET = "In a moment you’ll place a bet. Get a ticket on your phone, or just hold up your fingers.";
    HOLD_IT_UP = "Hold up your ticket, or your fingers.";
    READY_LESSONS = "Ready lessons, week by week";
    ANSWERS_AND_VIEW = "Answers, view and speed";
    answer_number(number) = "Answer {number}";
    IS_RIGHT = "Right";
    ON_THE_WALL = "What the wall shows";
    HIDDEN_AT_FIRST = "Hidden until the reveal";
    ITS_SPEED = "Speed";
    FITTING_SPEED = "To fit the run";
    FROM_THE_SHELVES = "A scene, a guided run or a term";
    HOW_TO_READ_VOTES = "A pale timer waits for the leader. When a dark one runs out, its node asks for votes.";
    HAS_NO_ELECTIONS = "This run has no votes to show.";
    time_left(ms) = "{ms} ms";
    A_MACHINE = "machine";
    WRITES_GO_ON = "if lost: writes go on";
    WRITES_STOP = "if lost: writes stop";
    median_write(client) = "{client}’s median write";
    STOPS_AT_BOOKMARKS = "The run begins where it stood when you added it, and stops at each later bookmark.";
    LOG_INDEX = "log index";
    how_to_read_logs(term) = "Each box is an entry, with its {term}. Filled: the node knows that it is committed.";
    HAS_NO_LOGS = "This run has no logs to show.";
    HAS_NO_SHARDS = "This run isn’t sharded, so no keys move.";
    PRESENT_RUN = "Present this run";
    PRESENT_LIST = "Present the list (F5)";
    THE_LIST = "The list";
    LIST_EMPTY = "Still empty.";
    ADD_THIS_RUN = "Add this run";
    LINK_TO_A_RUN = "Or paste a link";
    ADD = "Add";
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

    // The page that judges histories.
    JUDGE_A_HISTORY = "Judge a history";
    HISTORY_IS = "A history is what the clients of a system saw: who asked what and when, and what the answer was. Open one from any system, and see which consistency models it satisfies. If it violates one, you see which operations are to blame.";
    CHOOSE_A_FILE = "Choose a file";
    OR_DROP_ONE = "or drop one here";
    SHOW_AN_EXAMPLE = "Show an example";
    WHICH_FILES = "Which files can be read?";
    STAYS_HERE = "The file stays on your machine.";
    INITIAL_VALUE = "Initial value of every key: ";
    NONE = "none";
    judging(file) = "Reading and checking {file} …";
    CHOOSE_A_COLUMN = "choose a column";
    NO_COLUMN = "no column";
    which_columns(file) = "What does each column of {file} hold?";
    ALL_KEYS = "all";
    JUDGE_IT = "Judge it";
    history_has(format, operations, sessions, keys) = "{format}: {operations} by {sessions} on {keys}.";
    NOT_KEPT = "Not kept";
    UNDECIDED = "Can’t be decided";
    OPERATIONS = "Operations";
    KEY = "Key ";
    UNTIMED_BARS = "Each row shows one client’s operations in order. The history has no times, so it doesn’t matter how the rows line up.";
    BARS = "Each bar runs from call to answer. Only the order matters, not the length. A dashed bar has an unknown outcome. Dots show when the operations may have taken effect, if some order explains the answers.";
    KEPT = "Kept";
    some_drawn(some, all) = "{some} of {all} operations are drawn. All were judged.";
    first_drawn(count) = "Only the first {count} operations are drawn. All were judged.";
    events_to(first, last) = "events {first} to {last}";
    events_from(first) = "from event {first} on";

    // The page “How do we know?”.
    EVIDENCE_SAYS = "A simulator can be made to show anything. So here are published results, side by side with this page’s own. Press \
        a button, and your own browser works it out.";
    MEASURE_ALL = "Measure everything";
    STOP = "Stop";
    MORE_TRIALS = " More trials (takes minutes)";
    SAVE_AS_CSV = "Save as CSV";
    NOT_MEASURED = "Nothing measured yet.";
    measured(count, agree) = "{count} figures measured in this browser; {agree} agree with the published ones.";
    ON_COMMAND_LINE = "On the command line: ";
    MEASURING = "measuring …";
    WAITING = "waiting";
    MEASURE = "Measure";
    MEASURE_AGAIN = "Measure again";
    figures_of(title) = "{title}, figures";
    MEASURED = "measured";
    PUBLISHED = "published";
    DIFFERENCE = "difference";
    DOES_AGREE = "agrees";
    DIFFERS = "differs";
    AGREES = "Agrees";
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

/// What the help says, each with the word that it begins with.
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

/// The key below the map on a handout.
pub(crate) const MARKS: &[(&str, &str)] = &[
    (
        "disc",
        "A node. A tick means that it is up to date, and a number counts writes: those it is missing, or those that are uncommitted or diverged.",
    ),
    ("card", "A node or a site. A site is a city or a data centre."),
    ("person", "A client, with its latency or its trouble."),
    ("crown", "The node believes that it is the leader."),
    (
        "line",
        "A link, with its round-trip time. A dotted line joins a client to its node. A dashed line with a cross is cut.",
    ),
    ("thick line", "The round trip that limits writes."),
    ("tinted ground", "The sides of a partition. No message gets from one side to the other."),
];

pub(crate) const WALL_VIEWS: [&str; 4] = ["Cluster", "Logs", "Keys", "Timers and votes"];
pub(crate) const HIDDEN: [&str; 3] = ["The outcome", "The whole run", "Nothing"];
pub(crate) const SHELVES: [&str; 3] = ["Scenes", "Guided runs", "Terms"];
pub(crate) const ELECTION_COLUMNS: [&str; 3] = ["election timer", "voted for", "votes to win"];

// A task for a class.
texts! {
    SET_A_TASK = "Set a task";
    YOUR_TASK = "The task";
    you_may_change(parts) = "You may change: {parts}. ";
    wanted_and_found(condition, measured) = "Needed: {condition}. Now: {measured}.";
    HAND_IN = "Hand in";
    NAME_OR_NUMBER = "Your name or student number";
    YOUR_TOKEN = "Your answer: copy it, and hand it in";
    FOR_THE_LECTURER = "For the lecturer";
    CHANGE_GOALS = "Change goals and rules";
    STUDENTS_MAY_CHANGE = "Students may change";
    GOAL_IN_WORDS = "The goal, in words";
    GOAL_AS_CONDITION = "Its condition, such as read.p99_ms < 50";
    GOAL_TRIAL = "When it must hold";
    ADD_A_GOAL = "Add a goal";
    REMOVE_GOAL = "Remove";
    CAN_IT_BE_SOLVED = "Can it be solved?";
    guesses_solve(solved, all) = "It can be solved: {solved} of {all} random guesses did it.";
    search_solves(guesses) = "It can be solved: a step-by-step search found a way. None of {guesses} random guesses did.";
    no_solution_yet(tries) = "Looking for a solution: {tries} tries so far.";
    solve_it_first(tries, reached, goals) = "No solution in {tries} tries: the best met {reached} of {goals} goals. It may be impossible, so solve it yourself before you hand it out.";
    LINK_FOR_STUDENTS = "The link for your students. Keep it for marking.";
    MARK_THE_ANSWERS = "Mark the answers";
    PASTE_ANSWERS = "Paste them here, all at once";
    OPEN_AN_EXPORT = "Or open a file with them";
    NOT_GRADED = "Not graded";
    marked_so_far(done, all) = "Marking: {done} of {all}";
    solved_it(solved, all) = "{solved} of {all} solved it";
    FOR_THE_GRADEBOOK = "CSV for the gradebook";
    misses_goals(numbers) = "; misses goal {numbers}";
    CLEAR_MARKS = "Clear";
    SHOW_NEXT_TIME = "Present the most different solutions";
    LEAVE_THE_TASK = "Leave the task";
}
