//! The texts of the views.

use netsplit_texts::texts;

pub(crate) use crate::texts::{DOOMED, and_more};

texts! {
    handles_nothing_more(node) = "{node} has no further events in the near future.";
    handled_nothing_before(node) = "{node} has no earlier events.";

    waits(called, asked) = "The client sent the request to {asked} at {called}, and is still waiting for a response.";
    got_response(called, asked, at, took) = "The client sent the request to {asked} at {called}, and got the response at {at}, after {took}.";
    got_response_from(called, asked, endpoint, at, took) = "The client sent the request to {asked} at {called}, but the response came from {endpoint} at {at}, after {took}.";
    had_enough(called, at, took) = "The client sent the request to every node at {called}, and had enough responses at {at}, after {took}.";
    was_cached(called, client, age) = "At {called}, {client} read from its own cache without contacting a node. The cached value had arrived {age} earlier.";
    gave_up(called, asked, at, took) = "The client sent the request to {asked} at {called}, and gave up at {at}, after {took}.";
    unknown(why) = "{why}. The client can’t know whether the operation took effect.";
    was_refused(why) = "The request was rejected, so it had no effect: {why}.";
    WAS_ACKNOWLEDGED = "The write was acknowledged.";
    NOT_SWAPPED = "The compare-and-set didn’t find the expected value, so it wrote nothing.";
    returned(value) = "The read returned {value}.";
    RETURNED_NOTHING = "The read returned nothing, because the replica that responded had no value for this key.";
    MADE_UP = "A Byzantine node forged this value: no client wrote it.";
    acknowledged_before(at, before) = "acknowledged at {at}, {before} before this read began";
    acknowledged_after(at) = "acknowledged at {at}, after this read began";
    NOT_ACKNOWLEDGED = "not acknowledged";
    returned_write(value, writer, called, acknowledged) = "The read returned {value}. {writer} began that write at {called}, and it was {acknowledged}.";
    stale(writer, value, at) = "This value is stale: {writer}’s newer write of {value} was acknowledged at {at}, before this read began.";
    reading(client) = "{client} reading";
    changing(client, call) = "{client} ({call})";
    nothing_concurrent(key) = "No other operation on {key} was in progress at the same time.";
    concurrent(key, operations, more) = "Concurrent operations on {key}: {operations}{more}.";

    OVERLAPPED = "The two writes overlapped in time, and neither writer had seen the other’s value.";
    NOT_SEEN = "One write ended before the other began, but the second writer had not seen it, so the two count as concurrent.";
    concurrent_write(write, why) = "Concurrent write: {write} {why}";
    acknowledged_at(time) = "and got an acknowledgement at {time}";
    failed_at(time) = "but had no acknowledgement when the request ended at {time}";
    STILL_WAITING = "and is still waiting for a response";
    asked(client, node, time, call, ended) = "{client} asked {node} at {time} to {call}, {ended}.";

    SENT = "Sent";
    HANDLED = "Delivered";
    LOST = "Lost";
    TIMERS = "Timers";
    OPERATIONS = "Operations";
    VISIBLE = "Applied";
    NOTES = "Protocol events";
    ACTIONS = "Faults and actions";
    EVENT = "event";
    matching(matches, events) = "{matches} of {events} match";
    so_far(events, share) = "{events} so far ({share} searched)";
    last_listed(events, last) = "{events}; the last {last} are listed";

    LANE = "lane";
    MESSAGE = "message";
    some_of(shown, all) = "{shown} of {all}";
    drawn(from, to, lanes, messages) = "{from} to {to}: {lanes} and {messages}.";
    first_lanes(shown, all) = "Only {shown} of the {all} lanes are shown. Hide some to see others, or follow an operation.";
    window_is_full(time) = "There are too many messages to draw the time after {time}. Zoom in to see it.";
    NO_ARROWS = "There are no messages to draw in this time span. Zoom out, or check the filters under “Show”.";
    lost_at(time) = "The message was lost at {time}.";
    edited(choice, message) = "{choice}: {message}.";
    violation_of(guarantee) = "The violation: {guarantee}";
    election_at(time, result) = "{time}: election, {result}";
    operation_at(time, operation) = "{time}: {operation}";
    election_in(protocol, result) = "{protocol}: an election, {result}";
    operation_in(protocol, client, call) = "{protocol}: client {client} asks to {call}";
    wins(node) = "{node} wins";
    NO_WINNER = "no winner yet";
    is_violated(guarantee) = "violated: {guarantee}";
    several_violated(count) = "{count} guarantees violated";
    NO_VIOLATION = "no violation";
    leads(node) = "{node} leads";
    NO_LEADER = "no leader";
    BLOCKED = "blocked";
    SUCCEEDS = "succeeds";
    FAILS = "fails";
    STILL_WAITS = "still waiting";
    from_viewpoint(node) = "From {node}’s viewpoint: only its own lane is shown.";
    PLAY_THE_RUN = "Nothing has happened yet. Play the run to see events.";
    AFTER_THE_PLAYHEAD = "The selected event comes after the playhead, so it hasn’t happened yet.";
    NOT_HANDLED_YET = "The message hasn’t been delivered yet.";
    at(time, words) = "{time}: {words}.";
    NO_RESPONSE_YET = "The operation has no response yet.";
    causes(before, after, concurrent, are) = "{before} happened before this event and could have influenced it, {after} happened after it, and {concurrent} {are} concurrent with it.";
    IS = "is";
    ARE = "are";
    between(events) = "{events} in view led from the request to its response.";

    CODE_IS_SHORT = "The code that handled this event is too short to highlight.";
    NO_CODE_CUT = "No protocol code ran: the link is cut, so the message never arrived.";
    NO_CODE_LOSS = "No protocol code ran: the network lost the message.";
    NO_CODE_BUSY = "No protocol code ran: the receiver was overloaded and dropped the message.";
    NO_CODE_DOWN = "No protocol code ran: the receiver is down.";
    NO_CODE_HAND = "No protocol code ran: the message was dropped manually.";
    NO_CODE_OUTSIDE = "No protocol code ran: this event is a fault or an action from outside the cluster.";
    NO_CODE_YET = "No protocol code has run yet: the node is just taking longer than usual to process this message.";
    NO_CODE_AT_START = "This node has nothing to do when it starts.";
    CODE_UNKNOWN = "The code behind this event wasn’t recorded.";
    NO_CODE_CLIENT = "No protocol code ran: a client did this, and clients are part of the simulator.";

    NO_VALUE = "no value";
    OLDER = "older";
    MISSING = "missing";
    DIFFERS = "differs";
}
