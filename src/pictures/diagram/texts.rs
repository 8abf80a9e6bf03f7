//! The words in a space-time diagram, and those that describe it.

use netsplit_texts::texts;

texts! {
    EMPTY = "empty";
    OK = "ok";
    FAILED = "failed";
    REFUSED = "refused";
    TIMED_OUT = "timed out";
    UNKNOWN = "unknown";
    WAITING = "waiting";
    REDIRECT = "redirect";
    CRASHED = "crashed";
    DOWN = "down";
    PAUSED = "paused";
    LOCKED = "locked";
    TIMEOUT = "timeout";
    PARTITION = "network partition";
    PARTITION_SHORT = "partition";
    CUT = "cut";
    STARTS_LATER = "starts later";
    TIME = "time";
    COUNTER = "counter";
    VECTOR = "vector";
    skipped(time) = "{time} skipped";
    entry_of(lane) = "{lane}’s entry";
    carries(timestamp) = "carries {timestamp}";
    maximum(own, received, result) = "max({own}, {received}) + 1 = {result}";
    own_clock(reading) = "own clock: {reading}";
    hours_and(hours, ms) = "{hours} h + {ms}";
    flaw(title) = "Deliberate flaw: {title}";
    hashes_of(first, second) = "Each box compares {first}’s hash with {second}’s.";
    suspect_leaves(count, all) = "Leaves that may differ: {count} of {all}";
    clock(time) = "Time: {time}";
    locked(keys) = "{keys} locked";
    link_cut(a, b) = "{a}–{b} cut";
    term(number) = "term {number}";
    epoch(number) = "epoch {number}";
    votes(received, needed) = "{received} of the {needed} votes needed";
    write_both(first, second) = "write {first} and {second}";
    READ_SEVERAL = "read several keys";
    SHADING_LEGEND = "Shaded: the event’s causal past.";
    WEDGE_LEGEND = "Wedge: a timer running out.";
    TICK_LEGEND = "Tick: a heartbeat arrives.";
    OMITTED_LEGEND = "Faint: other messages.";
    too_many(shown, all) = "Showing the first {shown} of {all} messages";
}

// The names of handles and menu items.
texts! {
    NOW_HANDLE = "Current time";
    message(text, from, to) = "“{text}” from {from} to {to}";
    arrival_of(message) = "Arrival of {message}";
    timeout_of(node) = "Timeout of {node}";
    time_of(step) = "Time of “{step}”";
    DROP = "Drop";
    DUPLICATE = "Duplicate";
    RESTORE = "Restore";
}

// The list of events for screen readers.
texts! {
    at(time, event) = "{time}: {event}";
    sends(from, text, to) = "{from} sends “{text}” to {to}.";
    receives(to, text, from) = "{to} receives “{text}” from {from}.";
    is_lost(text, from, to) = "“{text}” from {from} to {to} is lost.";
    calls(client, call) = "{client} starts: {call}.";
    returns(client, call, result) = "{client} finishes: {call}, {result}.";
    event(name, sentences) = "Event {name}: {sentences}";
    receives_from_event(to, text, from, event) = "{to} receives “{text}”, which {from} sent at event {event}.";
    local_step(lane) = "{lane} takes a local step.";
    timestamp_is(timestamp) = "The event’s timestamp is {timestamp}.";
    point(name, y, y_title, x, x_title) = "{name}: {y} {y_title} at {x} {x_title}.";
    level(number, compared, different) = "Level {number} of the tree. Hashes compared: {compared}. Different: {different}.";
    state_is(node, state) = "{node}: {state}.";
    partition_begins(what) = "The network fails: {what}.";
    HEALS = "The network heals.";
}
