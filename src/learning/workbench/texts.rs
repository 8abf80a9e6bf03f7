//! The texts that describe a run's events and lines.

netsplit_texts::texts! {
    line(number) = "line {number}";
    line_heading(number) = "Line {number}";
    arrow(from, to, text) = "{from} → {to}: {text}";
    at(name, time) = "{name} at {time}";
    at_time(time) = "At {time},";
    the_test(action) = "the test {action}";
    was_lost(message, from, to, why) = "{message} from {from} to {to} was lost because {why}";
    ERROR = "error";
    lost_for(receiver) = "{receiver} (lost)";
    unanswered(node, client) = "{node} left {client}’s last request unanswered";
    last_store(node, key) = "{node} last stored {key} here";
    unsynced_store(node, key) = "{node} last stored {key} here, not synced";

    // A turn.
    STARTED = "started";
    received_request(call, client) = "received {client}’s request to {call}";
    received(message, from) = "received {message} from {from}";
    quoted(text) = "“{text}”";
    reply_to(kind) = "a reply to “{kind}”";
    ignored(event) = "{event} too late to use it";
    TIMER = "ran a timer";
    TIMEOUT = "stopped waiting for replies";
    asked_to_move(shard, to) = "was asked to move shard {shard} to {to}";
    sent(message, to) = "sent {message} to {to}";
    replied(to) = "replied to {to}";
    responded(text, client) = "replied “{text}” to {client}";
    stored(key) = "stored {key}";
    deleted(key) = "deleted {key}";
    SYNCED = "synced";
    SET_TIMER = "set a timer";
    FAILED = "failed";
    on_line(effect, line) = "{effect} on line {line}";
    more(count) = "did {count} more things";
    and(first, last) = "{first}, and {last}";
    body(json) = "body: {json}";
    log(text) = "log: {text}";

    // A message.
    arrived(time) = "It arrived at {time}.";
    used(time, node) = "It arrived at {time}, and {node} used it.";
    unused(time) = "It arrived at {time}, too late to be used.";
    then(node, effects) = "{node} then {effects}.";
    no_effect(node) = "{node}’s handler ran, but stored and sent nothing.";
    lost(why) = "It was lost because {why}. Your code has to expect that.";
    IN_FLIGHT = "It’s still in flight.";

    // A line.
    line_sent(count) = "sent {count} in this run.";
}
