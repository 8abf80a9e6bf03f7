//! The titles and explanations of the metrics.

use netsplit_texts::texts;

// Endings of titles.
texts! {
    p50(title) = "{title}, p50";
    p90(title) = "{title}, p90";
    p99(title) = "{title}, p99";
    p999(title) = "{title}, p99.9";
    p9999(title) = "{title}, p99.99";
    max(title) = "{title}, max";
    mean(title) = "{title}, mean";
    count(title) = "{title}, count";
    of(title, client) = "{title} of {client}";
}

// Availability.
texts! {
    BY_TIME = "Availability";
    BY_TIME_MEANS = "The share of time in which a client that asked would have been served";
    NINES = "Nines";
    NINES_MEANS = "-log10(1 - availability): 99.9 % is three nines. There is no figure for a run without a failure";
    DOWNTIME = "Downtime per year";
    DOWNTIME_MEANS = "How long clients would go without service in a year of 365.25 days, at this availability";
    OUTAGES = "Outages felt";
    OUTAGES_MEANS = "How often a client stopped being served, counted separately for each client";
    MTBF = "Time between outages felt";
    MTBF_MEANS = "How long a client was served between outages, on average";
    MTTR = "Time to repair felt";
    MTTR_MEANS = "How long an outage lasted for a client, on average";
    SERVED = "Operations served";
    SERVED_MEANS = "The share of finished operations that gave their client what it asked for";
    served_client(client) = "Operations of {client} served";
    SERVED_CLIENT_MEANS = "The share of this client's finished operations that gave it what it asked for";
    served_node(node) = "Operations served at {node}";
    SERVED_NODE_MEANS = "Of the finished operations first sent to this node, the share that succeeded";
}

// Prices, where nodes have some.
texts! {
    PRICE = "Price of the nodes";
    PRICE_MEANS = "What all nodes together cost in an hour, also those that are down or stand by";
    PRICE_OF_OPERATIONS = "Price of operations";
    PRICE_OF_OPERATIONS_MEANS = "What the nodes cost in the time that a million operations take to succeed, at the measured throughput";
}

// Operations.
texts! {
    THROUGHPUT = "Throughput";
    THROUGHPUT_MEANS = "Successful operations per second of simulated time";
    OPERATIONS = "Operations";
    OPERATIONS_MEANS = "Finished operations";
    REFUSED = "Refused";
    REFUSED_MEANS = "Operations that the cluster refused: they had no effect";
    UNKNOWN = "Unknown outcomes";
    UNKNOWN_MEANS = "Operations whose client can't know whether they took effect";
    ACKNOWLEDGED = "Acknowledged writes";
    ACKNOWLEDGED_MEANS = "Writes whose client was told that they took effect";
    READS = "Reads";
    WRITES = "Writes";
    CAS = "Compare-and-sets";
    ADDITIONS = "Additions";
    INSERTIONS = "Insertions";
    REMOVALS = "Removals";
    succeeded(title) = "{title} that succeeded";
    SUCCEEDED_MEANS = "The share of these finished operations that gave their client what it asked for";
    LATENCY_MEANS = "The time from call to answer, for operations that succeeded";
    COUNT_MEANS = "How many succeeded";
    PENDING = "Pending";
    PENDING_MEANS = "Operations whose client is waiting now";
}

// When writes become visible.
texts! {
    EVERYWHERE = "Visible everywhere";
    EVERYWHERE_MEANS = "From the start of a write until every node's copy shows it or a newer one";
    EVERYWHERE_AFTER = "Visible everywhere after acknowledgement";
    EVERYWHERE_AFTER_MEANS = "From the acknowledgement of a write until every node’s copy shows it or a newer one; 0 if they all did already";
    AT_A_COPY = "Visible at a copy";
    AT_A_COPY_MEANS = "From the start of a write until a node's own copy shows it or a newer one, over all nodes";
    AT_A_COPY_AFTER = "From the acknowledgement until a copy shows the write";
    AT_A_COPY_AFTER_MEANS = "From a write's acknowledgement until a node's own copy shows it or something newer, over all nodes; 0 if it already did";
    visible_at(node) = "Visible at {node}";
    VISIBLE_AT_MEANS = "From the call of a write until this node's own copy shows it or a newer one";
    visible_at_after(node) = "Visible at {node} after acknowledgement";
    VISIBLE_AT_AFTER_MEANS = "From the acknowledgement of a write until this node's own copy shows it or a newer one; 0 if it already did";
    not_visible_at(node) = "Not visible at {node}";
    NOT_VISIBLE_AT_MEANS = "Acknowledged writes missing from this node’s own copy, with nothing newer in their place";
}

// Stale reads.
texts! {
    CACHED = "Reads from a cache";
    CACHED_MEANS = "The share of reads that clients answered from their own copy, without a message";
    STALE = "Stale reads";
    STALE_MEANS = "The share of reads that missed a write acknowledged before they began";
    BEHIND_MEAN = "Versions behind, mean";
    BEHIND_MEAN_MEANS = "How many acknowledged versions a read was behind when it began; fresh reads count as 0";
    BEHIND_MAX = "Versions behind, most";
    BEHIND_MAX_MEANS = "The most acknowledged versions that any read was behind when it began";
    BEHIND_P99 = "Versions behind, p99";
    BEHIND_P99_MEANS = "99 of 100 reads were at most this many versions behind when they began";
    OUT_OF_DATE = "Out of date";
    OUT_OF_DATE_MEANS = "For stale reads: how long the value had been out of date when the read began";
    OLDEST = "A read may miss a write for";
    OLDEST_MEANS = "The longest time between the acknowledgement of a write and the start of a read that still missed it; 0 if no read missed one";
}

// Messages, and the state of the replicas.
texts! {
    MESSAGES = "Messages";
    MESSAGES_MEANS = "Messages sent, including those of clients";
    MESSAGES_EACH = "Messages per operation";
    MESSAGES_EACH_MEANS = "Messages sent for each finished operation";
    BYTES_EACH = "Bytes per operation";
    BYTES_EACH_MEANS = "Bytes sent for each finished operation";
    DROPPED = "Messages dropped";
    DROPPED_MEANS = "Messages that never reached a running node";
    DIVERGED = "Diverged keys";
    DIVERGED_MEANS = "Keys on which the copies of running nodes differ now";
    SIBLINGS = "Keys with siblings";
    SIBLINGS_MEANS = "Keys with several values in some running node's copy, because no write has replaced them all yet";
    THROWN_AWAY = "Acknowledged, then lost";
    THROWN_AWAY_MEANS = "Acknowledged writes that are gone for good: no copy is left to bring them back";
    OVERWRITTEN = "Overwritten unseen";
    OVERWRITTEN_MEANS = "Acknowledged writes replaced by a write that had not seen them";
    UNSEEN = "Acknowledged writes unseen";
    UNSEEN_MEANS = "Acknowledged writes that no node shows now, nor anything newer. A node that is down or has just started may still have them";
}

// The work of nodes, and batches of clients.
texts! {
    utilisation(node) = "Utilisation of {node}";
    UTILISATION_MEANS = "The share of time this node was busy with messages or its disk; if it has several workers, their average";
    line_mean(node) = "Waiting at {node}, mean";
    LINE_MEAN_MEANS = "How many messages waited for this node on average over time, not counting those it’s working on";
    line_max(node) = "Waiting at {node}, most";
    LINE_MAX_MEANS = "The most messages that waited for this node at once, not counting those it’s working on";
    wait(node) = "Wait at {node}";
    WAIT_MEANS = "How long a message waited, on average, before this node got to it";
    service(node) = "Service at {node}";
    SERVICE_MEANS = "How long this node worked on a message, on average";
    response(node) = "Response time over service time at {node}";
    RESPONSE_MEANS = "Waiting plus service time, divided by service time: 1 if nothing waits; 1 / (1 - load) in an M/M/1 queue";
    per_busy_ms(node) = "Operations of {node} per ms at work";
    PER_BUSY_MS_MEANS = "Client operations that this node finished per millisecond of work by all its workers: its capacity";
    BATCH = "Operations per message";
    BATCH_MEANS = "Operations per batch, on average, where clients send batches";
    BATCH_WAIT = "Wait for a batch";
    BATCH_WAIT_MEANS = "How long an operation waits, on average, until its client sends the batch: the price of batching";
}

// Queries over several keys, and jobs.
texts! {
    SCANS = "Range scans";
    QUERIES_OF_ALL = "Queries of all keys";
    PAIRS = "Pairs";
    QUERIES_MEANS = "Finished queries of this kind";
    exact(title) = "{title}, exact";
    EXACT_MEANS = "Answers that cover every key that was asked for";
    partial(title) = "{title}, partial";
    PARTIAL_MEANS = "Answers that lack some keys, because their shards did not answer in time";
    QUERY_LATENCY_MEANS = "From question to answer, exact or partial";
    shards_touched(title) = "{title}, shards touched";
    SHARDS_TOUCHED_MEANS = "How many shards an answered query had to ask, on average";
    query_messages(title) = "{title}, messages";
    QUERY_MESSAGES_MEANS = "Messages that the query caused on average, including question and answer";
    SLOW_QUERIES = "Queries held up by a slow answer";
    SLOW_QUERIES_MEANS = "The share of finished queries in which some node took longer than usual over a message";
    JOBS = "Jobs";
    JOBS_MEANS = "Rounds in which every access has ended";
    JOB_LATENCY_MEANS = "From a round’s first access to the end of its computation";
}

// Sharding.
texts! {
    BALANCE = "The load of the busiest node over the mean";
    BALANCE_MEANS = "Operations of the cluster’s busiest node, divided by the mean of all its nodes; 1 is even";
    VARIATION = "Variation of load";
    VARIATION_MEANS = "The standard deviation of operations per node, divided by their mean; 0 is even";
    KEYS_MOVED = "Keys moved";
    KEYS_MOVED_MEANS = "Keys that nodes have taken over since the sharding last changed; each new copy counts";
    BYTES_MOVED = "Bytes moved";
    BYTES_MOVED_MEANS = "Bytes of keys sent to nodes since the sharding last changed";
    LEAST_MOVED = "Fewest keys that have to move";
    LEAST_MOVED_MEANS = "The fewest keys that this change had to move, whatever the scheme";
    MOVE_DONE = "Move done";
    MOVE_DONE_MEANS = "1 if nothing is left to move, else 0";
    READABLE = "Keys that can be read";
    READABLE_MEANS = "The share of keys whose shard has enough running members for a read";
    READABLE_1 = "Keys readable with 1 node down";
    READABLE_1_MEANS = "By the shard map, averaged over all nodes";
    READABLE_2 = "Keys readable with 2 nodes down";
    READABLE_2_MEANS = "By the shard map, averaged over all pairs of nodes";
    READABLE_3 = "Keys readable with 3 nodes down";
    READABLE_3_MEANS = "By the shard map, averaged over all groups of three nodes";
    operations_at(node) = "Operations at {node}";
    OPERATIONS_AT_MEANS = "Operations that its copies carried out";
    keys_at(node) = "Keys at {node}";
    KEYS_AT_MEANS = "How many written keys it holds";
    bytes_at(node) = "Bytes at {node}";
    BYTES_AT_MEANS = "About how many bytes its copies take";
    shards_at(node) = "Shards at {node}";
    SHARDS_AT_MEANS = "How many shards it has a copy of";
}
