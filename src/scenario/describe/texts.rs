//! The texts that describe operations, events, faults and units.

use netsplit_texts::texts;

// Changed settings. These follow “set”.
texts! {
    to(what, value) = "{what} to {value}";
    on_time(size) = "{size} ahead";
    behind_time(size) = "{size} behind";
    fast(size) = "{size} ppm fast";
    slow(size) = "{size} ppm slow";
    RIGHT = "right";
    BASE = "extra delay";
    JITTER = "jitter";
    MEAN_JITTER = "mean jitter";
    MEDIAN_JITTER = "median jitter";
    between(low, high) = "between {low} and {high}";
    PARETO = "a Pareto distribution";
    PARETO_EXPONENTIAL = "a Pareto distribution with an exponential tail";
    LOSS = "loss";
    DUPLICATES = "duplicated messages";
    REORDERED = "reordered messages";
    PATH_LENGTH = "path length";
    BANDWIDTH = "bandwidth";
    UNLIMITED = "unlimited";
    NOTHING_NEW = "nothing new";
}

// Requests. These follow “asked c1 to”.
texts! {
    read(key) = "read {key}";
    write(value, key) = "write {value} to {key}";
    change(key, from, to) = "change {key} from {from} to {to}";
    set_if_empty(key, value) = "set {key} to {value} if it is empty";
    add(amount, key) = "add {amount} to {key}";
    subtract(amount, key) = "subtract {amount} from {key}";
    insert(value, key) = "insert {value} into {key}";
    remove(value, key) = "remove {value} from {key}";
    scan(first, last) = "scan {first} to {last}";
    READ_ALL = "read every key";
    write_both(first, second) = "write {first} and {second}";
    READ = "read";
    WRITE = "write";
    CAS = "compare-and-set";
    ADD = "add";
    INSERT = "insert";
    REMOVE = "remove";
    A_LIE = "a lie";
    NOTHING = "nothing";
    and(first, last) = "{first} and {last}";
    and_more(first, more) = "{first} and {more} more";
}

// How an operation ended. `took` is empty, or “ after 4.20 ms”.
texts! {
    after(time) = " after {time}";
    FROM_CACHE = " from its cache";
    waits(client, call) = "{client} is waiting for an answer: {call}";
    has_read(client, key, value, took) = "{client} read {key} = {value}{took}";
    has_read_several(client, key, values, took) = "{client} read {key}: {values}{took}";
    never_written(client, key, took) = "{client} read {key}{took}: it found no value";
    acknowledged(client, call, took) = "{client} got its acknowledgement{took}: {call}";
    swapped(client, key, value, took) = "{client} changed {key} to {value}{took}";
    not_swapped(client, key, took) = "{client} wrote nothing{took}: {key} held another value";
    refused(client, why, took) = "{client} was refused{took}: {why}";
    unknown(client, call, why, took) = "{client} can’t know whether this worked: {call} ({why}{took})";
}

// Outcomes of queries over several keys.
texts! {
    query_asked(client, node, what) = "{client} asked {node} to {what}";
    wanted(client, what) = "{client} wanted to {what}";
    asked_cache(client, what) = "{client} asked its own cache to {what}";
    query_answered(client, what, came) = "{client} got its answer to “{what}”: {came}";
    NO_ANSWER_YET = "no answer yet";
    from_shards(shards) = " from {shards}";
    shards_asked(shards) = " ({shards} asked)";
    exact(keys, shards, took) = "exact: all {keys}{shards}, after {took}";
    partial(missing, keys, shards, took) = "partial: {missing} of {keys} did not answer before the deadline{shards}, after {took}";
    one_of_two_written(key, took) = "only {key} was acknowledged, after {took}: the two writes are not atomic, and one can fail without the other";
    neither_written(took) = "neither write was acknowledged, after {took}: either may have taken effect, or both";
    written_together(took) = "both written after {took}, in one transaction";
    nothing_done(took, why) = "nothing was done, after {took}: {why}";
    all_or_nothing(took, why) = "all or nothing was done, and the client can’t know which, after {took}: {why}";
    both_written(took) = "both were written after {took}, but not atomically: others may have seen one without the other";
}

// Events.
texts! {
    REQUEST = "request";
    ANSWER = "answer";
    MESSAGE = "message";
    A_MESSAGE = "a message";
    message(kind, from, to) = "{kind} from {from} to {to}";
    sent(from, kind, to) = "{from} sent {kind} to {to}";
    handled(to, kind, from) = "{to} handled {kind} from {from}";
    lost(message, why) = "{message} was lost: {why}";
    LINK_IS_CUT = "the link is cut";
    NETWORK_DROPPED_IT = "the network dropped it";
    RECEIVER_IS_BUSY = "the receiver is too busy";
    RECEIVER_IS_DOWN = "the receiver is down";
    DROPPED_BY_HAND = "it was dropped by hand";
    TIMER = "timer";
    timer_fired(node, timer) = "{node}: timer {timer} went off";
    retried(client, node) = "{client} tried again at {node}";
    hiccup(node) = "{node} hiccups: this message takes it longer than usual";
    shows(node, what) = "{node} now shows {what}";
    started(node) = "{node} started";
    noted(node, note) = "{node}: {note}";
    SOMETHING_HAPPENED = "something happened";
    on_hold(message) = "held: {message}";
    let_go(message) = "released: {message}";
    ACTED = "an action took effect";
}

// Reasons why there is no leader.
texts! {
    ANOTHER = "another";
    more_than(count) = "more than {count}";
    no_majority(needed, members, reached) = "Nobody can lead: a leader needs {needed} of the {members} members, and no node can \
        contact {reached} of them.";
    old_log(node, newer) = "Nobody can lead: {node} reaches a majority, but its log is older than {newer}’s.";
    leads_no_majority(leader) = "{leader} still leads, but it no longer has a majority. It does not step down, and as long as the others hear it they elect nobody else.";
    cut_off(leader) = "{leader} is cut off. The others can elect a new leader.";
    leads_only(leader, reached, members) = "{leader} leads only {reached} of {members}. The others can elect a new leader.";
    split_vote(one, other) = "No leader yet: {one} and {other} both ask for votes.";
    ELECTION = "No leader yet: an election is coming.";
    takes_over(node) = "No leader yet: {node} is taking over.";
    yields(node, to) = "Nobody takes over: {node} could, but waits for {to}.";
    BY_HAND = "Nobody leads: a person has to promote a backup.";
    in_doubt(node, coordinator) = "{node} voted yes and can’t reach the coordinator, {coordinator}. It can’t tell whether there is a decision yet, so its keys stay locked.";
    both_in_doubt(one, other, coordinator) = "{one} and {other} voted yes and can’t reach the coordinator, {coordinator}. They can’t tell whether there is a decision yet, so their keys stay locked.";
    NONE = "none";
    only(count) = "only {count}";
    A_BACKUP = "a backup";
    backups(count) = "{count} backups";
    finishes_no_write(leader, needed, reached) = "{leader} can’t finish any write: it needs {needed}, and reaches {reached}.";
}

// Faults on the time bar: first the categories, then the faults, which follow the name of a node if there is one.
texts! {
    LINKS_CUT = "links cut";
    NODE_DOWN = "node down";
    NODE_PAUSED = "node paused or slow";
    SOMETHING_ODD = "network, clock or node at fault";
    DOWN = "down";
    PAUSED = "paused";
    SLOW = "slow";
    CLOCK_WRONG = "clock wrong";
    LIES = "lies";
    MESSAGES_LOST = "messages lost";
    MESSAGES_DUPLICATED = "messages duplicated";
    MESSAGES_REORDERED = "messages reordered";
    of_node(node, trouble) = "{node} {trouble}";
}

// Units.
texts! {
    seconds(value) = "{value} s";
    milliseconds(value) = "{value} ms";
    kilometres(value) = "{value} km";
    percent(value) = "{value} %";
    times(value) = "{value} times";
    times_distance(value) = "{value} ×";
    kilobytes_per_second(value) = "{value} kB/s";
    speed(time) = "1 s = {time}";
    microseconds(value) = "{value} µs";
}

// Guarantees and overwritten writes.
texts! {
    NO_PROMISE = "no promise";
    SOME_PROMISES = "some promises";
    was(writes) = "{writes} was";
    were(writes) = "{writes} were";
    ACKNOWLEDGED_WRITE = "acknowledged write";
    overwritten(writes_were) = "{writes_were} overwritten by a concurrent write. Last-write-wins does that by design, so it is counted separately from lost writes.";
}
