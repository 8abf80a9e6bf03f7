//! The texts of the views.

use netsplit_texts::texts;

pub(crate) use crate::texts::{DOOMED, and_more};

texts! {
    handles_nothing_more(node) = "{node} handles nothing more for a long time.";
    handled_nothing_before(node) = "{node} handled nothing before that.";

    waits(called, asked) = "Called at {called}. It asked {asked} first and is still waiting for an answer.";
    was_answered(called, asked, at, took) = "Called at {called}. {asked} answered, and the answer came at {at}, after \
        {took}.";
    was_answered_by(called, asked, endpoint, at, took) = "Called at {called}. It asked {asked} first, but the answer came \
        from {endpoint} at {at}, after {took}.";
    had_enough(called, at, took) = "Called at {called}. It asked every node, and had enough answers at {at}, after {took}.";
    was_cached(called, client, age) = "Called at {called}. {client} didn’t contact any node: it answered from its cache, using a value it had received {age} earlier.";
    gave_up(called, asked, at, took) = "Called at {called}. The client asked {asked}, and gave up at {at}, after {took}.";
    unknown(first, rest) = "{first}{rest}. The client can’t know whether it took effect.";
    was_refused(why) = "It was refused: {why}. So it had no effect.";
    WAS_ACKNOWLEDGED = "It was acknowledged, so it took effect at some moment between the call and the answer.";
    NOT_SWAPPED = "It didn’t find the value it expected, so it wrote nothing.";
    returned(value) = "It returned {value}.";
    RETURNED_NOTHING = "It returned nothing: the replica that answered had no write to this key.";
    MADE_UP = "A lying node made this value up: no client wrote it.";
    acknowledged_before(at, before) = "acknowledged at {at}, {before} before this call";
    acknowledged_after(at) = "acknowledged at {at}, after this call";
    NOT_ACKNOWLEDGED = "not acknowledged";
    returned_write(value, writer, called, acknowledged) = "It returned {value}. {writer} began that write at {called}, and the write \
        was {acknowledged}.";
    out_of_date(writer, value, at) = "That was out of date: {writer}’s newer write of {value} was acknowledged at {at}, before this read began.";
    reading(client) = "{client} reading";
    changing(client, call) = "{client} ({call})";
    nothing_concurrent(key) = "No other operation on {key} was under way at the same time.";
    concurrent(key, operations, more) = "Other operations on {key} at the same time: {operations}{more}.";

    OVERLAPPED = "They overlapped in time, and neither knew of the other.";
    NOT_SEEN = "One write ended before the other began, but the second writer had not seen it, so this replica treats them as concurrent.";
    concurrent_write(write, why) = "Concurrent with it: {write} {why}";
    acknowledged_at(time) = "acknowledged at {time}";
    no_answer_by(time) = "without an answer by {time}";
    NOT_ANSWERED = "not answered yet";
    asked(client, node, time, call, ended) = "{client} asked {node} at {time} to {call}, {ended}.";

    SENT = "Sent";
    HANDLED = "Handled";
    LOST = "Lost";
    TIMERS = "Timers";
    OPERATIONS = "Operations";
    VISIBLE = "Visible";
    NOTES = "Notes";
    ACTIONS = "Actions";
    EVENT = "event";
    matching(matches, events) = "{matches} of {events} found";
    so_far(events, share) = "{events} so far ({share})";
    last_listed(events, last) = "{events}; the last {last} are listed";

    LINE = "line";
    MESSAGE = "message";
    drawn(time, lines, events, messages) = "{time}: {lines}, {events} and {messages} drawn.";
    through_the_eyes(node) = "Through the eyes of {node}: only what {node} itself notices.";
    PLAY_THE_RUN = "Nothing has happened yet. Play the run.";
    MORE_MESSAGE = "more message";
    not_drawn(messages) = "{messages} not drawn: zoom in to see them all.";
    AFTER_THE_PLAYHEAD = "The selected event comes after the playhead, so it is not in the record.";
    NOT_HANDLED_YET = "it has not been handled yet.";
    at(time, words) = "{time}: {words}.";
    NO_ANSWER_YET = "It has no answer yet.";
    causes(before, after, concurrent, are) = "{before} could have influenced it, {after} may depend on it, and \
        {concurrent} {are} concurrent: neither could know of the other.";
    IS = "is";
    ARE = "are";
    between(events) = "{events} in view followed from its call and led to its answer.";

    CODE_IS_SHORT = "The code that handled this is too short to highlight.";
    NO_CODE_CUT = "No protocol code ran: the link is cut, so the message never arrived.";
    NO_CODE_LOSS = "No protocol code ran: the network lost the message.";
    NO_CODE_BUSY = "No protocol code ran: the receiver is too busy.";
    NO_CODE_DOWN = "No protocol code ran: the receiver is down.";
    NO_CODE_HAND = "No protocol code ran: the message was dropped by hand.";
    NO_CODE_OUTSIDE = "No protocol code ran: this was done to the cluster from outside.";
    NO_CODE_YET = "No protocol code has run yet: the node is just taking longer than usual to process this message.";
    NO_CODE_AT_START = "This node has nothing to do when it starts.";
    CODE_UNKNOWN = "We don’t know which code did this.";
    NO_CODE_CLIENT = "No protocol code ran: a client did this, and clients are part of the simulator.";

    OLDER = "older";
    MISSING = "missing";
    DIFFERS = "differs";
}
