//! The texts of the views.

use netsplit_texts::texts;

use crate::state::widgets::panel::PanelTexts;
pub(crate) use crate::state::widgets::texts::{and_more, place_of};

texts! {
    BEFORE = "before";
    HIDE_HEARTBEATS = "Hide heartbeats";
    HIDE_REPEATS = "Hide resent messages";
    SPACE_TIME_HINT = "Click an arrow to drop or duplicate it, and to see what [happened before](happened-before) it. Drag an arrowhead to delay its message.";
    EVERYTHING = "Everything";
    SHOW = "Show";
    LANES = "Lanes";
    SELECTION = "Selection";
    BANDS = "Bands on the nodes’ lanes";
    VALUES_OR_ROLES = "Values, or roles in an election";
    VALUES_ON_LANES = "Values";
    ROLES_ON_LANES = "Roles";
    EVENTS_ON_LANES = "Events";
    TIMESTAMPS = "Timestamps";
    NO_TIMESTAMPS = "No timestamps";
    LAMPORT_TIMESTAMPS = "Lamport timestamps";
    LAMPORT_WITH_NAMES = "Lamport timestamps with names";
    VECTOR_TIMESTAMPS = "Vector timestamps";
    SAVE_FOR_A_SLIDE = "Save for a slide";
    AFTER = "after";
    DIAGRAM = "diagram";
    SPACE_TIME_DIAGRAM = "Space-time diagram";
    SPACE_TIME_KEYS = "Use the arrow keys to move between events. Enter moves the playhead to the selected event. Hold Shift with the arrow keys to scroll through time. Plus and minus zoom, F follows the playhead, and H hides heartbeats. Tab reaches the handles, and the arrow keys move them.";
    hidden(count) = " ({count} hidden)";
    MESSAGE_TYPES = "Message types";

    STATE_OF_NODES = "State of each node";
    NODE = "Node";
    TERM = "[Term]";
    EPOCH = "[Epoch]";
    VOTED_FOR = "Voted for";
    ELECTION_TIMER = "[Election timer](leader-election)";
    time_left(ms) = "{ms} ms";
    TIMER_LEGEND = "Each message from the leader resets the election timer. If it runs out, the node waits a random time (dark \
        bar) and then starts an election.";
    COMMIT_INDEX = "[Commit index](committed)";
    LOG_BY_INDEX = "[Log], by index";
    log_legend(term) = "Each box is a log entry, marked with the {term} in which it was created. It is filled once the node knows \
        that it is committed.";
    LOG_LEGEND_NO_TERMS = "Each box is a log entry. It is filled once the node knows that it is committed.";
    ACKNOWLEDGED_LEGEND = " ✓\u{a0}means that the primary has this backup’s acknowledgement.";
    doomed_legend(fate) = " An entry with ✕ {fate}.";
    SNAPSHOT_LEGEND = " Hatched entries have been compacted into a snapshot.";
    log_entry(index, command, term, state, more) = "Entry {index}: {command}, {term}{state}{more}";
    COMMITTED = "committed";
    NOT_COMMITTED = "not known to be committed";
    AND_ACKNOWLEDGED = ", acknowledged";
    LOG_IS_EMPTY = "empty";
    log_ends_at(index) = "← ends at index {index}";
    VALUE_OF = "Value of ";
    with_version(version) = " and its {version}";
    NO_VALUE_YET = "no value yet";
    NOT_STORED_HERE = "not stored here";
    stores_instead(key) = "stores {key}:";
    SHARDS = "[Shards]";
    LEADER_OF = "leader of ";
    shard_legend(key, shard) = "{key} belongs to shard {shard}. If a shard has a leader, a crown marks it.";
    REPLY_MISSING = ": no reply yet";
    ROLES = "Nodes by role";
    replicas_of(key) = "Replicas by value of {key}";

    NOTATION = "Notation and definitions";
    IN_THE_GLOSSARY = "The glossary explains [replica], [partition](network-partition), [stale](stale-read), [linearizable], \
        [convergence], and [p50 and p99](tail-latency).";
    DETAILS = "Details";
    CLOCK = "clock";
    DATA = "Data";
    WHOLE_CLUSTER = "Whole cluster";
    DISK_OF_DOWN = "This node is down, so you are seeing what is on its disk.";
    NOTHING_WRITTEN = "Nothing has been written yet.";
    SHOW_WRITE = "Show which client wrote this value";
    LOG = "Log";
    in_snapshot(index) = "Entries up to {index} are in a snapshot. ";
    log_reaches(committed, applied) = "Committed up to {committed}, applied up to {applied}.";
    LOG_SIGNS = "A filled entry is committed, and ✓ means that the node has applied it.";
    COMMITTED_AND_APPLIED = ", committed and applied";
    AND_COMMITTED = ", committed";
    NONE_NOW = "None.";
    IN_FLIGHT = "Messages in flight";
    NO_MESSAGES = "None right now.";
    RECENT_EVENTS = "Recent protocol events";
    NO_RECENT_EVENTS = "None yet. Events such as the election of a leader will appear here.";

    SELECTED = "Selection";
    SELECT_NOTHING = "Clear the selection";
    A_MESSAGE = "Message";
    message_from_to(kind, from, to) = "{kind} from {from} to {to}";
    GO_TO_SENDING = "Go to when it was sent";
    GO_TO_ARRIVAL = "Go to when it arrived";
    GO_TO_LOSS = "Go to when it was lost";
    GO_THERE = "Go to this event";
    FOLLOW_THIS = "Follow it on the map";
    GO_TO_CALL = "Go to the request";
    GO_TO_RESPONSE = "Go to the response";
    WHEN = "time";
    NUMBER = "event number";
    RIGHT_AFTER = "right after it happened";
    CAUSE = "cause";
    GO_TO_CAUSE = "Go to its cause";
    EFFECT = "effect";
    GO_TO_EFFECT = "Go to its effect";

    SHOW_ALL = "Show all";
    TO_NEWEST = "Go to the newest";
    EVENTS_LIST = "Events, oldest first. Press Enter to jump to the selected event.";
    NO_EVENTS = "There are no events yet. Play the run to see some.";
    NO_EVENT_MATCHES = "No events match. Turn on more event types, or change the search.";
    EVENTS_HINT = "Click an event to select it. Double-click or press Enter to jump to that point in the run.";
    ALL_ENDPOINTS = "All nodes and clients";
    SEARCH_EVENTS = "Search the events";
    SEARCH_SUCH_AS = "Search, for example Append or k1";
    NODE_OR_CLIENT = "Node or client";
    KINDS_OF_EVENTS = "Event types";

    READ = "read";
    WRITE = "write";
    OUTCOME_UNKNOWN = "outcome unknown";
    OPERATIONS_LEGEND = "Each bar spans an operation from request to response. Click one to see why it got its result.";
    TIMELINE = "timeline";
    OPERATIONS_OF_CLIENTS = "Client operations";
    drawn(window, operations) = "{window}: {operations} drawn.";
    OPERATIONS_KEYS = "Use the arrow keys to move between operations and clients. Enter moves the playhead to the selected operation. Hold Shift with the arrow keys to scroll through time. Press plus or minus to zoom, and F to follow the playhead.";
    OPERATIONS_IN_VIEW = "Operations in view";
    sees_no_operations(node) = "{node} can’t see the clients’ operations. Switch back to the whole cluster to see them.";
    NO_REQUESTS = "There are no requests yet. Play the run to see some.";
    TOO_LONG_FOR_TICKS = "[Linearizable] so far. The history is too long to show the point at which each operation may have taken effect.";
    LINEARIZABLE_TICKS = "[Linearizable] so far. Each tick marks a moment at which the operation may have taken effect.";
    NOT_LINEARIZABLE = "Not [linearizable]: no order of the operations that respects real time explains these responses.";
    MORE_OPERATION = "more operation";
    not_drawn(operations) = "{operations} not shown. Zoom in to see them all.";
    read_nothing(key) = "r {key}→nothing";
    SELECTED_OPERATION = "Selected operation";
    violated(guarantee) = "{guarantee}: violated. ";
    show_that_write(write) = "Show the write that it returned: {write}";

    KEYS_OF_NODES = "Keys of every node";
    STATE_ON_DISK = "state on disk";
    in_the_last(time) = "in the last {time}";
    AT_LATEST_EVENT = "at the latest event";
    ONLY_DIFFERING = "Only keys that differ";
    KEY_COLUMN = "key";
    REPLICAS_AGREE = "All replicas agree.";
    ONE_KEY_DIFFERS = "1 key differs between replicas.";
    keys_differ(count) = "{count} keys differ between replicas.";
    changed(moment) = " ● new: changed {moment}. Click a value to select its write.";
    PREVIOUS_PAGE = "Previous page";
    FROM = "from ";
    of_rows(count) = " of {count}";
    LOG_PAGES = "Pages of the logs";
    KEY_PAGES = "Pages of the keys";
    NEXT_PAGE = "Next page";
    NEW = "new";
    logs_diverge(index, entries) = "The logs diverge at index {index}, with {entries} in conflict.";
    logs_doomed(index, entries, doom) = "The logs diverge at index {index}: {entries} {doom}.";
    FOLLOW_THE_RUN = "Follow the run";
    IN_A_SNAPSHOT = "in a snapshot";

    function_at(file, from, to) = " in protocols/{file}, lines {from} to {to}";
    HANDLING = "event: ";
    CAUSED_BY = "caused by: ";
    events_at(node) = "Events at {node}";
    previous_at(node) = "◀ Previous at {node}";
    next_at(node) = "Next at {node} ▶";
    CAUSED_BY_BEGINNING = "Caused by: ";
    FUNCTIONS = "Functions that ran, in call order";
    SOURCE = "Source code; lines that ran are marked";
    event_at(event, time) = "{event}, at {time}";
    PAUSE_FOR_CODE = "Pause the run to see the code of the latest event.";
    NO_CODE_YET = "No code has run yet. Play the run, or step through it, to see the code that handles each event.";
    DID_RUN = "ran: ";
    DID_NOT_RUN = "did not run: ";
    SAME_SOURCE = "This is the exact code that the simulator runs.";
    OTHER_SOURCE = "This file differs from the code that the simulator runs, so the wrong lines may be highlighted.";
    NO_SOURCE = "The source code didn’t load. Select the function again to retry.";
    LOADING_SOURCE = "Loading the source code…";
    BAR_MEANS = " ran for this event";
    ONLY_FUNCTION = "Show only this function";
    WHOLE_FILE = "Show the whole file";

    SHOW_WHOLE_RUN = "Show the whole run (0)";
    ALL = "Fit";
    KEEP_PLAYHEAD = "Keep the playhead in view (F)";
    FOLLOW = "Follow";
    PLAYHEAD = "Playhead";
}

pub(crate) const STATE_TAB: PanelTexts = ["State", "Each node’s state and data, and the messages in flight."];

pub(crate) const SPACE_TIME_TAB: PanelTexts =
    ["Diagram", "Each node is a lane and each message is an arrow."];

pub(crate) const OPERATIONS_TAB: PanelTexts =
    ["Operations", "Each client’s requests, from start to response."];

pub(crate) const EVENTS_TAB: PanelTexts = ["Events", "Every event of the run, with search and filters."];

pub(crate) const CODE_TAB: PanelTexts = ["Code", "The lines of the protocol that handled an event."];

/// The notation of every run. A protocol's profile adds its own terms.
pub(crate) const WORDS: &[(&str, &str)] = &[
    ("k1, k2, …", "Keys: the names under which values are stored."),
    (
        "v5",
        "The value written by the run’s fifth request, counting reads too. A higher number isn’t always the newer value.",
    ),
    ("acknowledged", "A write is acknowledged when its client receives a response that says it succeeded."),
    (
        "by the clock",
        "In real-time order: one operation precedes another if it finished before the other began, even if they came from different clients.",
    ),
];
