//! The texts of the view that follows a request.

use netsplit_texts::texts;

// The caption.
texts! {
    took(subject, part, total) = "{subject} took {part} of the {total}.";
    took_all(subject, total) = "{subject} took the whole {total}.";
    took_nearly_all(subject, total) = "{subject} took nearly all of the {total}.";
    THE_NETWORK = "The network";
    QUEUEING = "Queueing";
    PROCESSING = "Processing";
    THE_DISK = "The disk";
    WAITING = "Waiting";
    MESSAGE = "message";
    on_link(messages, a, b, time) = "{messages} between {a} and {b} took {time}.";
    longest(step, time) = "The longest step was “{step}”, at {time}.";
    from_cache(client) = "{client} read from the cache, and sent no message.";
    NO_TIME = "The request took no time.";
    SEARCHING = "Looking for the request…";
    NOT_SENT = "The request hasn’t been sent yet.";
    GONE = "The run has changed, and no longer has this request.";
    DISCARDED = "The messages of this request have been discarded.";
}

// Reasons to move the playhead to the end of the request.
texts! {
    PLAYHEAD_IS_EARLIER = "The playhead is before this request.";
    REPLAY_RESTORES = "A long run keeps only its latest messages, but going back replays the older ones.";
    STILL_PENDING = "The request is still in progress.";
    MAP_IS_LATER = "The map shows a later moment.";
}

// The waterfall and the map.
texts! {
    title(client, call) = "{client}: {call}";
    subtitle(number, time) = "Operation {number}, sent at {time}.";
    ACKNOWLEDGED = "It was acknowledged.";
    one_way(from, to) = "{from} to {to}";
    there_and_back(from, to) = "{from} to {to} and back";
    early(messages) = "Arrived earlier (thin arrows): {messages}.";
    not_waited_for(messages) = "Not waited for (dashed arrows): {messages}.";
    other_messages(messages) = "Other messages (dashed arrows): {messages}.";
    lost(messages) = "Lost (crosses): {messages}.";
    fan_out(messages) = "To and from the other shards (thin arrows): {messages}.";
    faster_shards(number) = "{number} faster shards";
    KEY = "key";
    STOPPED_HERE = "stopped here";
}

// Notices.
texts! {
    NO_REQUEST = "There is no request to follow here yet.";
    NO_LATER_REQUEST = "There is no later request. You can send one from a client’s menu.";
    no_request_until(time) = "The run has been played to {time}, but the client sent no further request.";
    script_failed_at(time) = "The script failed at {time}, so the run ends there.";
    no_end_until(time) = "The run has been played to {time}, but the request hasn’t ended.";
    link_with_unknown_operation(number, last) = "This link asks to follow operation “{number}”, but the run has only the operations 0 to {last} at this point.";
    link_without_operations(number) = "This link asks to follow operation “{number}”, but the run has no operations at this point.";
}
