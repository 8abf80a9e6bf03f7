//! The texts that describe a request's trace.

use netsplit_texts::texts;

// The rows of the critical path.
texts! {
    hop(from, to) = "{from} to {to}";
    queue(node) = "queue at {node}";
    paused(node) = "{node} is paused";
    processing(node) = "processing at {node}";
    disk(node) = "disk at {node}";
    timer(name, node) = "{name} timer at {node}";
    behind(client, kind, node) = "behind {client}’s {kind} at {node}";
    waiting(node) = "waiting at {node}";
    batch(client) = "{client} fills a batch";
    retry(client) = "{client} waits, then retries";
    deadline(node) = "{node} waits until the deadline";
    NO_RESPONSE = "no response";
}

// The messages that route a request to its shards.
texts! {
    REDIRECT = "redirect";
    FORWARDED_REQUEST = "forwarded request";
    RETURNED_REQUEST = "returned request";
    SUBQUERY = "subquery";
    SHARDS_RESULT = "shard’s result";
    BATCH = "batch of messages";
}

// Sentences about a request that didn't succeed.
texts! {
    never_sent(client) = "{client} didn’t send the request.";
    REACHED_NO_NODE = "No node handled the request.";
    NO_NODE_YET = "No node has handled the request yet.";
    stopped(node) = "The request stopped at {node}.";
    waits_at(node) = "The request is waiting at {node}.";
    responded(node) = "{node} responded, but the response didn’t arrive in time.";
    responding(node) = "{node} has responded, but the response hasn’t arrived.";
    failed_at(node) = "{node} responded, but didn’t report a success.";
    incomplete(node) = "{node} responded without a result for every key.";
    too_few_responses(client) = "The responses that {client} got didn’t complete the request.";
    was_paused(node) = "The request waited while {node} was paused.";
    crashed(node) = "{node} crashed while it held the request.";
    lost(kind, from, to, why) = "The {kind} from {from} to {to} was lost, because {why}.";
    lost_nearby(kind, from, to, why) = "Meanwhile, the {kind} from {from} to {to} was lost, because {why}.";
    queued(kind, from, to) = "The {kind} from {from} reached {to}, but was still in its queue.";
    in_flight(kind, from, to) = "The {kind} from {from} to {to} was still in flight.";
}
