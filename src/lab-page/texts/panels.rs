//! What the panels beside the stage and the views below it say.

use netsplit_texts::texts;

/// What a panel or a view is called on its tab, its heading, and what it is for.
pub(crate) type TabTexts = [&'static str; 3];

pub(crate) const CLIENTS_TAB: TabTexts = [
    "Clients",
    "What the clients saw",
    "How long each answer took and whether it was right, with all the numbers.",
];
pub(crate) const INSIDE_TAB: TabTexts =
    ["Inside", "What is inside", "What a node holds and believes, and the messages on their way."];
pub(crate) const SPLIT_TAB: TabTexts =
    ["Data", "How the data is split", "Which node has which shard. Drag a shard to move it."];
pub(crate) const MODELS_TAB: TabTexts =
    ["Models", "Consistency models", "The models that held in this run, from the strongest to the weakest."];
pub(crate) const TASK_TAB: TabTexts =
    ["Task", "Set and mark the task", "Its goals, its link, and the answers of your class."];
pub(crate) const HUNT_TAB: TabTexts =
    ["Break", "Break it", "How few faults does it take to break a promise? Try it, or let the lab find out."];
pub(crate) const RUNS_TAB: TabTexts =
    ["Runs", "Many runs", "The same run again and again, with one setting varied."];
pub(crate) const COMPARE_TAB: TabTexts =
    ["Compare", super::TWO_RUNS_COMPARED, "Two set-ups side by side, under the same faults."];
pub(crate) const SPACE_TIME_TAB: TabTexts = [
    "Space-time",
    "Messages over time",
    "Each node is a line, each message an arrow: what could have caused what.",
];
pub(crate) const OPERATIONS_TAB: TabTexts =
    ["Operations", "Requests over time", "What each client asked, how long it took, and what it was told."];
pub(crate) const EVENTS_TAB: TabTexts =
    ["Events", "Everything that happened", "One line for each event. Search them, or go to one."];
pub(crate) const DATA_TAB: TabTexts =
    ["Data", "All replicas side by side", "What each node holds, and where they differ."];
pub(crate) const CODE_TAB: TabTexts =
    ["Code", "The code that ran", "The lines of the protocol that handled the last event."];
pub(crate) const CHARTS_TAB: TabTexts = ["Charts", "Charts", "Everything that was measured, over time."];
pub(crate) const STORY_TAB: TabTexts =
    ["Story", "Moments and branches", "Bookmark a moment, or keep this run and try another way."];
pub(crate) const WORDS_TAB: TabTexts =
    ["Words", "What the words mean", "Versions, terms, quorums and the rest, in a sentence each."];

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

texts! {
    // What the clients saw.
    MORE_CHARTS = "More charts";
    BEFORE = "before";
    SINCE_LAST_CHANGE = "since the last change";
    WHOLE_RUN = "whole run";
    FIGURES_SAY = "A dash means that nothing was measured. Press a name to see what it means.";
    MORE_FIGURES = "More figures";

    // Charts.
    NONE_CHOSEN = "none chosen";
    NOTHING_MEASURED = "Nothing measured yet.";
    save_svg(chart) = "Save the chart of {chart} as SVG";
    SVG = "SVG";
    save_csv(chart) = "Save the numbers of {chart} as CSV";
    CSV = "CSV";
    CHART_KEYS = "Arrow keys read it.";
    CHART_KEYS_SELECT = "Arrow keys move along it, Enter selects.";
    NUMBERS = "Numbers";
    in_numbers(title) = "{title}, in numbers";
    WHAT_TO_SHOW = "What to show";
    CHART = "Chart";
    WHICH_OPERATIONS = "Which operations";
    WHICH_TIME = "Which time";
    SAVE_OPERATIONS = "Save all operations as CSV";

    // What is inside a node.
    SHOW = "Show";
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

    // Consistency models.
    // In the boxes, in one line or two.
    LINEARIZABLE_BOX = "Linearizable";
    SEQUENTIAL_BOX = "Sequential";
    CAUSAL_MEMORY_BOX = "Causal/memory";
    CAUSAL_CONVERGENCE_BOX = "Causal/convergence";
    PRAM_BOX = "PRAM";
    CAUSAL_BOX = "Causal";
    BOUNDED_STALENESS_BOX = "Bounded/staleness";
    READ_YOUR_WRITES_BY_CLOCK_BOX = "Your writes/by the clock";
    MONOTONIC_READS_BY_CLOCK_BOX = "Monotonic/by the clock";
    MONOTONIC_WRITES_BOX = "Monotonic/writes";
    WRITES_FOLLOW_READS_BOX = "Writes/follow reads";
    READ_YOUR_WRITES_BOX = "Read your/writes";
    MONOTONIC_READS_BOX = "Monotonic/reads";
    JUDGING = "Judging the run …";
    judged_up_to(time) = "Judged up to {time}";
    MODELS_SAY = "What the clients saw, judged by each model. Each model implies those below it.";
    MODELS_STRONGEST_FIRST = "Consistency models, strongest first";
    MODEL_KEPT = " kept";
    MODEL_BROKEN = " broken";
    MODEL_UNKNOWN = " unknown";
    NOT_IN_PARTITION = " impossible in a partition";
    IF_STICKY = " possible if clients stay with their replicas";
    ALWAYS = " always possible";
    UNAVAILABLE = "In a partition some clients must wait or be refused: no system can promise this and still answer every client.";
    STICKY = "This holds even during a partition, as long as clients still reach the replicas they used before.";
    AVAILABLE = "This holds even during a partition, for anyone who can reach a replica.";
    KEPT_BY_THIS_RUN = "kept by this run";
    BROKEN_BY_THIS_RUN = "broken by this run";
    UNKNOWN_FOR_THIS_RUN = "unknown for this run";
    NOT_JUDGED = "not judged yet";
    IMPLIES = "It implies: ";
    RUN_KEPT_IT = "This run kept it.";
    RUN_BROKE_IT = "This run broke it: ";
    RUN_UNKNOWN = "Unknown for this run: ";
    RUN_NOT_JUDGED = "This run has not been judged yet.";
    SMALLEST_BREAK = "The shortest history that breaks it";
    BREAKING_HISTORY = "A history that breaks it";

    // How the data is split.
    RANGES = "Keys in order, cut into ranges. Each tick is a key: the taller the tick, the more requests that key gets.";
    RING = "Each key belongs to the next node clockwise.";
    OWNERS = "Keys grouped by node: hashing has mixed up their order.";
    map_version(version) = " map version {version}";
    OPERATIONS_PER_SECOND = " operations per second";
    NO_REPLICA_UP = ", no replica is up";
    replicas_up(up, all) = ", {up} of {all} replicas are up";
    shard_spoken(shard, owners, keys, load, up) = "{shard} {owners}: shard of {keys}, {load} operations per second{up}";
    the_keys(shards) = "The keys: {shards}";
    split_point(shard, key, before) = "Split point: {shard} begins at {key}, {before} ends before it";
    begins_at(key) = "begins at {key}";
    the_ring(shards, points) = "The ring: {shards}, {points} virtual nodes";
    KEYS_OF_SHARD = "keys";
    ON_NODES = "on";
    LOAD = "load";
    per_second(load) = "{load} per s";
    REPLICAS_UP = "replicas up";
    move_from(node) = "Move from {node} to";
    shard(name) = "Shard {name}";
    ADD_REPLICA = "Add a replica on";
    REMOVE_REPLICA = "Remove the replica on";
    SPLIT_IN_MIDDLE = "Split in the middle";
    new_range(key) = "a new range begins at {key}";
    MERGE = "Merge";
    WITH_RANGE_BEFORE = "with the range before it";
    IN_THE_CLUSTER = "In the cluster";
    DRAGGING_COPIES = "Dragging a shard copies it";
    DRAGGING_MOVES = "Dragging a shard moves it";
    STANDING_BY_HEADING = "Standing by";
    NOBODY_STANDS_BY = "None. Drag a node here to take it out of the cluster.";
    CRASHED = "crashed";
    PAUSED = "paused";
    STANDING_BY = "standing by";
    KEEPS_THE_MAP = "keeps the map";
    JOIN = "Join";
    REMOVE = "Remove";
    LEAVE = "Leave";
    HOLDS_NOTHING = "empty";
    bytes(count) = "{count} bytes";
    knows_map(version) = " · has map version {version}";
    LEADS = ", leader";
    SEALED = ", about to be removed";
    arriving(share) = ", {share} has arrived";
    NOT_HERE_YET = ", not here yet";
    replica_spoken(shard, state, bytes) = "Replica of shard {shard}{state}, {bytes} bytes";
    spoken_on(replica, node) = "{replica}, on {node}";
    MOVING_NOW = "Moving now";
    NOTHING_MOVES = "Nothing.";
    STOPPING_OLD = "stopping the old replicas";
    rebuilt_on(nodes) = "rebuilt on {nodes}";
    NO_KEY = "no key";
    keys_to(first, last) = "{first} to {last}";
    keys_and(first, second) = "{first} and {second}";
    keys_and_more(first, second, count) = "{first}, {second} and {count} more";
    BUSIEST = "Busiest node ÷ average";
    BUSIEST_MEANS = "1 means that all nodes in the cluster did the same amount of work. Counted over the whole run";
    VARIATION = "Coefficient of variation";
    VARIATION_MEANS = "The standard deviation of the nodes’ loads, divided by their mean. 0 means that the load is even";
    KEYS_MOVED = "Keys moved by the last change";
    KEYS_MOVED_MEANS = "Keys now on different nodes than before; each new replica counts";
    LEAST_MOVED = "A fair share would be";
    LEAST_MOVED_MEANS = "A new node’s fair share of the keys, or all the keys of a node that leaves. With few virtual nodes, a new node may get less";
    BYTES_MOVED = "Bytes moved by the last change";
    BYTES_MOVED_MEANS = "Size of the keys sent to other nodes";
    KEYS_AVAILABLE = "Keys that can be read now";
    KEYS_AVAILABLE_MEANS = "Keys with enough running replicas for a read. Cut links are ignored";
    WITH_ONE_DOWN = "With one node down";
    WITH_ONE_DOWN_MEANS = "Keys that could still be read if one node were down, averaged over all nodes";
    WITH_TWO_DOWN = "With two nodes down";
    WITH_TWO_DOWN_MEANS = "Keys that could still be read if two nodes were down, averaged over all pairs";
    QUERY_KEYS = "Query several keys";
    NO_QUERIES = "No queries yet.";

    // Many runs.
    from_to(least, most) = "From {least} to {most}: a list like 1, 2, 5 or a range like 1..9";
    any_of(choices) = "Any of {choices}";
    RUNS_SAY = "Repeat this run with different settings, each with several seeds.";
    VARY = "Vary";
    VALUES = "Values";
    AND_VARY = "Also vary this (a line for each value)";
    NOTHING_ELSE = "nothing else";
    UP_TO_FOUR = "Up to four";
    SEEDS = "Seeds";
    SEEDS_SAY = "More seeds give narrower intervals";
    SECONDS = "Seconds per run";
    SECONDS_SAY = "In virtual time";
    RUN = "Run";
    runs_done(done, all) = "{done} of {all} runs";
    stopped_after(done, all) = "Stopped after {done} of {all} runs";
    runs_took(runs, length, took, speed) = "{runs} runs of {length} s in {took} s: {speed} times real time";
    RUN_AGAIN = ". To measure this too, run again.";
    RUNS_DONE = "Runs done";
    POINTS_AS_RUNS_END = "Points appear as runs end";
    open_seed(seed) = "Open seed {seed}";
    RUNS_THAT_BROKE = "Runs that lost a write or broke a promise";
    WITH = "With";
    BROKEN = "Broken";

    // The windows of time of both diagrams.
    SHOW_WHOLE_RUN = "Show the whole run (0)";
    ALL = "All";
    KEEP_PLAYHEAD = "Keep the playhead in view (F)";
    FOLLOW = "Follow";

    // Messages over time.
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
    SHOW_ALL = "Show all";

    // Requests over time.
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

    // The list of events.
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

    // All replicas side by side.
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

    // The code that ran.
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

    // Bookmarks and branches.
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

// Break it.
texts! {
    THE_PROMISE = "The promise to break";
    BREAK_IT_FOR_ME = "Break it for me";
    THE_HUNT_MAY_USE = "The hunt may use";
    SHOW_ME = "Show me";
    COPY_ITS_LINK = "Copy its link";
}
