//! The texts that describe operations, events, faults and units.

use netsplit_texts::texts;

// Changed settings. These follow “set”.
texts! {
    to(what, value) = "{what} to {value}";
    ahead(size) = "{size} ahead";
    behind(size) = "{size} behind";
    fast(size) = "{size} ppm fast";
    slow(size) = "{size} ppm slow";
    CORRECT = "correct";
    ROUND_TRIP = "the round trip";
    BY_DISTANCE = "that of the distance";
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
    NO_CHANGE = "the same values";
}

// Requests. These follow “asked c1 to”.
texts! {
    read(key) = "read {key}";
    write(value, key) = "write {value} to {key}";
    delete(key) = "delete {key}";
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
    DELETE = "delete";
    TOMBSTONE = "a tombstone";
    DELETED = "deleted";
    FORGED_VALUE = "a forged value";
    NOTHING = "nothing";
    and_more(first, more) = "{first} and {more} more";
}

// How an operation ended. `took` is empty, or “ after 4.20 ms”.
texts! {
    after(time) = " after {time}";
    FROM_CACHE = " from its cache";
    waits(client, call) = "{client} is waiting for a response: {call}";
    has_read(client, key, value, took) = "{client} read {key} = {value}{took}";
    has_read_several(client, key, values, took) = "{client} read {key}: {values}{took}";
    never_written(client, key, took) = "{client} read {key}{took} and found no value";
    acknowledged(client, call, took) = "{client}’s request was acknowledged{took}: {call}";
    swapped(client, key, value, took) = "{client} changed {key} to {value}{took}";
    not_swapped(client, key, took) = "{client}’s compare-and-set failed{took}, because {key} had a different value";
    refused(client, why, took) = "{client}’s request was refused{took}: {why}";
    unknown(client, call, why, took) = "{client} doesn’t know whether its request took effect: {call} ({why}{took})";
}

// Outcomes of queries over several keys.
texts! {
    query_asked(client, node, what) = "{client} asked {node} to {what}";
    wanted(client, what) = "{client} tried to {what}";
    asked_cache(client, what) = "{client} asked its cache to {what}";
    query_answered(client, what, came) = "{client} got a response to “{what}”: {came}";
    NO_RESPONSE_YET = "no response yet";
    from_shards(shards) = " from {shards}";
    shards_asked(shards) = " ({shards} asked)";
    exact(keys, shards, took) = "complete: all {keys}{shards}, after {took}";
    partial(missing, keys, shards, took) = "partial: {missing} of {keys} missed the deadline{shards}, after {took}";
    one_of_two_written(key, took) = "only {key} was acknowledged, after {took}: the two writes aren’t atomic, so one can fail without the other";
    neither_written(took) = "neither write was acknowledged, after {took}: one or both may still have taken effect";
    written_together(took) = "both written after {took}, in one transaction";
    nothing_done(took, why) = "the transaction had no effect, after {took}: {why}";
    all_or_nothing(took, why) = "the client doesn’t know whether the transaction committed or aborted, after {took}: {why}";
    both_written(took) = "both were written after {took}, but not atomically, so other clients may have seen one without the other";
}

// Events.
texts! {
    REQUEST = "request";
    RESPONSE = "response";
    MESSAGE = "message";
    A_MESSAGE = "a message";
    message(kind, from, to) = "{kind} from {from} to {to}";
    sent(from, kind, to) = "{from} sent {kind} to {to}";
    handled(to, kind, from) = "{to} handled {kind} from {from}";
    lost(message, why) = "{message} was lost: {why}";
    LINK_IS_CUT = "the link is cut";
    NETWORK_DROPPED_IT = "the network dropped it";
    RECEIVER_IS_BUSY = "the receiver is overloaded";
    RECEIVER_IS_DOWN = "the receiver is down";
    DROPPED_MANUALLY = "it was dropped manually";
    TIMER = "timer";
    timer_fired(node, timer) = "{node}: {timer} timer fired";
    retried(client, node) = "{client} retried at {node}";
    hiccup(node) = "{node} stalled, so this message takes longer than usual";
    shows(node, what) = "{node} applied {what}";
    started(node) = "{node} started";
    noted(node, note) = "{node}: {note}";
    UNKNOWN_NOTE = "unknown event";
    on_hold(message) = "held: {message}";
    EARLIER_VERSION = "This run was made with an earlier version of Netsplit, so its figures may differ from the original’s.";
    NUMBERS_MAY_DIFFER = " It names a message or a request by number, which may now be another one.";
    released(message) = "released: {message}";
    local_event(node) = "{node} had a local event";
    sent_message(node, receivers) = "{node} sent a message to {receivers}";
    received_message(node, sender) = "{node} received a message from {sender}";
    advanced_clocks(node) = "{node} advanced its logical clocks";
    timestamps(event, lamport, vector) = "{event}: Lamport {lamport}, vector [{vector}]";
    ACTED = "a script step was applied";
}

// Reasons why there is no leader.
texts! {
    ANOTHER = "another member";
    more_than(count) = "more than {count}, counting itself";
    no_majority(needed, members, reached) = "No leader can be elected: a leader needs {needed} of the {members} members, but no node can reach {reached}.";
    old_log(node, newer) = "No leader can be elected: {node} reaches a majority, but its log is behind {newer}’s.";
    leads_no_majority(leader) = "{leader} is still the leader, but has lost its majority. It doesn’t step down, and nodes that still get its heartbeats won’t elect another.";
    cut_off(leader) = "{leader} is isolated, so the other nodes can elect a new leader.";
    leads_only(leader, reached, members) = "{leader} reaches only {reached} of {members} nodes, so the others can elect a new leader.";
    split_vote(one, other) = "No leader yet: {one} and {other} are both candidates.";
    ELECTION = "No leader yet: waiting for an election.";
    takes_over(node) = "No leader yet: {node} is taking over.";
    yields(node, to) = "No failover yet: {node} could take over, but is waiting for {to}.";
    NO_CONTROLLER = "The controller has no majority, so writes wait for a replica that it can’t replace.";
    RECONFIGURING = "A replica is unreachable, so writes wait until the controller takes it out.";
    NONE_IN_SYNC = "There’s no working primary, and no backup is in sync to replace it.";
    too_few_in_sync(in_sync, needed) = "Writes are refused, because too few replicas are in sync ({in_sync}, and the minimum is {needed}).";
    MANUAL_FAILOVER = "There’s no primary. Promote a backup to continue.";
    in_doubt(node, coordinator) = "{node} voted yes and can’t reach the coordinator, {coordinator}. It can’t tell whether there is a decision yet, so its keys stay locked.";
    both_in_doubt(one, other, coordinator) = "{one} and {other} voted yes and can’t reach the coordinator, {coordinator}. They can’t tell whether there is a decision yet, so their keys stay locked.";
    NONE = "none";
    only(count) = "only {count}";
    A_BACKUP = "a backup";
    backups(count) = "{count} backups";
    cant_commit(leader, needed, reached) = "{leader} can’t commit any writes: it needs {needed}, but reaches {reached}.";
}

// Faults on the time bar: first the categories, then the faults, which follow the name of a node if there is one.
texts! {
    LINKS_CUT = "links cut";
    NODE_DOWN = "node down";
    NODE_PAUSED = "node paused or slow";
    OTHER_FAULT = "other fault";
    DOWN = "down";
    PAUSED = "paused";
    SLOW = "slow";
    SLOW_DISK = "slow disk";
    CLOCK_SKEWED = "clock skewed";
    BYZANTINE = "Byzantine";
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
    percent(value) = "{value}%";
    times(value) = "{value} times";
    times_distance(value) = "{value} ×";
    kilobytes_per_second(value) = "{value} kB/s";
    speed(time) = "1 s = {time}";
    microseconds(value) = "{value} µs";
}

// Guarantees and overwritten writes.
texts! {
    NO_GUARANTEES = "no guarantees";
    SOME_GUARANTEES = "some guarantees";
    was(writes) = "{writes} was";
    were(writes) = "{writes} were";
    ACKNOWLEDGED_WRITE = "acknowledged write";
    overwritten(writes_were) = "{writes_were} overwritten by a concurrent write. Last-write-wins does that by design, so it is counted separately from lost writes.";
}

// The state of a node.
texts! {
    position_in_chain(number, of) = "{number} of {of}";
}
