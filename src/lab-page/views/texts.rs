//! The texts of the views.

use netsplit_texts::texts;

use crate::widgets::panel::PanelTexts;
pub(crate) use crate::widgets::texts::{KEYS_OF_SHARD, KINDS, PAGES, SHOW, WHAT_TO_SHOW, and_more};

texts! {
    BEFORE = "before";
    HIDE_HEARTBEATS_SAYS = "Hide timers with no effect, and their messages (H)";
    HIDE_HEARTBEATS = "Hide heartbeats";
    SPACE_TIME_SAYS = "Time goes to the right. An arrow is a message, a cross a lost one. ";
    SPACE_TIME_SHAPES = "▲ call ▼ answer ○ timer ■ a replica shows a value ◆ note";
    SPACE_TIME_PRESS = ". Press any to see what led to it.";
    AFTER = "after";
    DIAGRAM = "diagram";
    SPACE_TIME_DIAGRAM = "Space-time diagram";
    SPACE_TIME_KEYS = "Arrow keys go from event to event, Enter takes the playhead there. Shift with an arrow key moves back or forward in time, + and − zoom, F follows the playhead, and H hides heartbeats.";
    EVENTS_IN_VIEW = "Events in view";
    hidden(count) = " ({count} hidden)";
    MESSAGES_TO_SHOW = "Messages to show";

    WHOLE_CLUSTER = "the whole cluster";
    IS = " is ";
    DISK_OF_DOWN = "It is down. This is what its disk holds.";
    DATA_IS_BELOW = "Its data is in the table below the stage.";
    ITS_DATA = "Its data";
    NOTHING_WRITTEN = "Nothing written yet.";
    more_keys(count) = "and {count} more keys";
    SHOW_WRITE = "Show who wrote it";
    ITS_LOG = "Its log";
    in_snapshot(index) = "Entries up to {index} are in a snapshot. ";
    log_reaches(committed, applied) = "Committed up to {committed}, applied up to {applied}.";
    earlier(entries) = "{entries} earlier";
    LOG_SIGNS = "Filled: committed. Ticked: applied.";
    COMMITTED_AND_APPLIED = ", committed and applied";
    AND_COMMITTED = ", committed";
    NONE_NOW = "None.";
    ON_THEIR_WAY = "Messages on their way";
    NO_MESSAGES = "None right now.";
    WHAT_HAPPENED = "What happened";
    NOTHING_HAPPENED = "Nothing yet. The protocol’s decisions, such as electing a new leader, will appear here.";

    SELECT_SOMETHING = "Select a node, a client, a message, an event or an operation to see it here.";
    SELECTED = "Selected";
    SELECT_NOTHING = "Clear the selection";
    A_MESSAGE = "A message";
    message_from_to(kind, from, to) = "{kind} from {from} to {to}";
    GO_TO_SENDING = "Go to when it was sent";
    GO_TO_ARRIVAL = "Go to when it arrived";
    GO_TO_LOSS = "Go to when it was lost";
    GO_THERE = "Go there";
    ASKED = "asked";
    ASKED_NODE = "node";
    NOT_SENT = "none: it wasn’t sent";
    OWN_CACHE = "none: from its cache";
    GO_TO_CALL = "Go to the call";
    ANSWERED = "answered";
    TOOK = "took";
    GO_TO_ANSWER = "Go to the answer";
    NOT_YET = "not yet";
    OUTCOME = "outcome";
    WHEN = "when";
    NUMBER = "number";
    RIGHT_AFTER = "right after it happened";
    CAUSE = "cause";
    GO_TO_CAUSE = "Go to its cause";
    EFFECT = "effect";
    GO_TO_EFFECT = "Go to its effect";

    SHOW_ALL = "Show all";
    TO_NEWEST = "Go to the newest";
    EVENTS_LIST = "Events, oldest first. Press Enter to jump to the selected event.";
    NO_EVENTS = "Nothing yet. Play the run.";
    NO_EVENT_MATCHES = "No event matches. Show more kinds, or search for something else.";
    EVENTS_HINT = "Click an event to select it. Double-click or press Enter to jump to that point in the run.";
    ALL_ENDPOINTS = "All nodes and clients";
    SEARCH_EVENTS = "Search the events";
    SEARCH_SUCH_AS = "Search, for example Append or k1";
    NODE_OR_CLIENT = "Node or client";
    KINDS_OF_EVENTS = "Kinds of events";

    READ = "read";
    WRITE = "write";
    OUTCOME_UNKNOWN = "outcome unknown";
    OPERATIONS_SAY = "Each bar runs from call to answer. Press one to see why it got that answer.";
    TIMELINE = "timeline";
    OPERATIONS_OF_CLIENTS = "Operations of the clients";
    drawn(window, operations) = "{window}: {operations} drawn.";
    OPERATIONS_KEYS = "Use the arrow keys to move between operations and clients. Enter moves the playhead to the selected operation. Hold Shift with the arrow keys to scroll through time. Press plus or minus to zoom, and F to follow the playhead.";
    OPERATIONS_IN_VIEW = "Operations in view";
    sees_no_operations(node) = "{node} does not see what clients see. To see their operations, look at the whole cluster.";
    NO_REQUESTS = "No requests yet. Play the run.";
    TOO_LONG_FOR_TICKS = "Linearizable so far. The history is too long to show the point at which each operation may have taken effect.";
    LINEARIZABLE_TICKS = "Linearizable so far. Each dot is a moment at which an operation may have taken effect.";
    NOT_LINEARIZABLE = "Not linearizable: no order of the operations explains these answers.";
    MORE_OPERATION = "more operation";
    not_drawn(operations) = "{operations} not drawn: zoom in to see all.";
    read_nothing(key) = "r {key}→nothing";
    SELECTED_OPERATION = "The selected operation";
    promise_broken(promise) = "{promise}: broken. ";
    show_that_write(write) = "Show that write: {write}";

    LOGS_OF_NODES = "Logs of every node";
    KEYS_OF_NODES = "Keys of every node";
    through_eyes(node) = "through the eyes of {node}, ";
    KEYS = "Keys";
    LOGS = "Logs";
    at(time) = "at {time}";
    WHAT_ITS_DISK_HOLDS = "what its disk holds";
    in_the_last(time) = "in the last {time}";
    AT_LATEST_EVENT = "at the latest event";
    ONLY_DIFFERING = "Only keys that differ";
    KEYS_THAT_DIFFER = "keys that differ";
    rows_shown(from, to, all, keys) = "{from} to {to} of {all} {keys}. ";
    KEY_COLUMN = "key";
    NO_KEY_DIFFERS = "No key differs.";
    REPLICAS_AGREE = "All replicas agree.";
    ONE_KEY_DIFFERS = "1 key differs between replicas.";
    keys_differ(count) = "{count} keys differ between replicas.";
    changed(moment) = " ● new: changed {moment}. Press a value to select its write.";
    FIRST_PAGE = "First page";
    PREVIOUS_PAGE = "Previous page";
    FROM = "from ";
    NEXT_PAGE = "Next page";
    LAST_PAGE = "Last page";
    NEW = "new";
    NOT_ITS_KEY = "not its key";
    NO_CONFLICTS = "No entries conflict.";
    logs_part(index, entries) = "The logs diverge at {index}: {entries} in conflict.";
    logs_doomed(index, entries, doom) = "The logs diverge at {index}: {entries} {doom}.";
    FOLLOW_THE_RUN = "Follow the run";
    log_state(committed, applied) = "committed {committed}, applied {applied}";
    IN_A_SNAPSHOT = "in a snapshot";
    LOGS_EMPTY = "The logs are empty.";
    INDEX = "index";
    LOGS_SAY = "Bar: committed. ✓ applied. ≠ other logs have a different entry here. ✕ discarded once the node hears from the new leader.";
    CONFLICTS = "conflicts";
    AND_APPLIED = ", applied";

    function_at(file, from, to) = " in protocols/{file}, lines {from} to {to}";
    BECAUSE = "because: ";
    CAUSED_BY = "caused by: ";
    events_at(node) = "Events at {node}";
    previous_at(node) = "◀ {node} before";
    next_at(node) = "{node} next ▶";
    CAUSED_BY_BEGINNING = "Caused by: ";
    FUNCTIONS = "Functions that ran, in the order of their first call";
    SOURCE = "Source code; lines that ran are marked";
    event_at(event, time) = "{event}, at {time}";
    PAUSE_FOR_CODE = "Pause the run to see the code of the latest event.";
    NO_CODE_YET = "Nothing yet. Play the run, or step through it, and the code that handles each event appears here.";
    DID_RUN = "ran: ";
    DID_NOT_RUN = "did not run: ";
    SAME_SOURCE = "This is exactly the code that runs here.";
    OTHER_SOURCE = "Careful: this file differs from the code that runs here, so marks may be on the wrong lines.";
    NO_SOURCE = "Could not load the source. Choose the function again to retry.";
    LOADING_SOURCE = "Loading the source …";
    BAR_MEANS = " ran for this event";
    ONLY_FUNCTION = "Only the function";
    WHOLE_FILE = "The whole file";

    SHOW_WHOLE_RUN = "Show the whole run (0)";
    ALL = "All";
    KEEP_PLAYHEAD = "Keep the playhead in view (F)";
    FOLLOW = "Follow";
}

pub(crate) const INSIDE_TAB: PanelTexts = ["Nodes", "Each node’s state, and the messages in flight."];

pub(crate) const SPACE_TIME_TAB: PanelTexts =
    ["Messages", "Each node is a line and each message is an arrow."];

pub(crate) const OPERATIONS_TAB: PanelTexts =
    ["Operations", "Each client’s requests, from start to response."];

pub(crate) const EVENTS_TAB: PanelTexts = ["Events", "Every event of the run. Click one to go to it."];

pub(crate) const DATA_TAB: PanelTexts = ["Replicas", "The data on each replica, and where they differ."];

pub(crate) const CODE_TAB: PanelTexts = ["Code", "The lines of the protocol that handled an event."];

pub(crate) const WORDS_TAB: PanelTexts = ["Terms", "Short definitions of the terms in these panels."];

/// The glossary terms of every run, with their definitions. A protocol's profile adds its own. Terms in brackets link to the
/// full glossary.
pub(crate) const WORDS: &[(&str, &str)] = &[
    ("k1, k2, …", "Keys: the names under which values are stored."),
    ("[replica]", "A copy of the data on one node."),
    ("[partition](network-partition)", "A cut in the network: some nodes can’t reach the others."),
    (
        "v5",
        "The value written by the run’s fifth request, counting reads too. A higher number isn’t always the newer value.",
    ),
    ("acknowledged", "The client was told that its write is done."),
    (
        "[stale](stale-read)",
        "An old answer: a newer write of that key was acknowledged before the read began.",
    ),
    (
        "[linearizable]",
        "Each operation takes effect at one instant, as if there were a single copy of the data.",
    ),
    (
        "by the clock",
        "Judged by when requests began and ended, not only by the order in which each client made them.",
    ),
    ("[convergence]", "Once writes stop, all replicas end up with the same values."),
    (
        "[p50, p99](tail-latency)",
        "Half of all requests finish within the p50 time, and 99 % within the p99 time.",
    ),
];
