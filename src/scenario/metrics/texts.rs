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
    of(title, client) = "{title} by {client}";
}

// Availability.
texts! {
    BY_TIME = "Availability";
    BY_TIME_MEANS = "The fraction of time during which a client’s request would have been served";
    NINES = "Nines";
    NINES_MEANS = "-log10(1 - availability), so 99.9% is three nines. A run without failures has no value";
    DOWNTIME = "Downtime per year";
    DOWNTIME_MEANS = "How long clients would go without service in a year of 365.25 days, at this availability";
    OUTAGES = "Outages seen by clients";
    OUTAGES_MEANS = "How often a client stopped being served, counted separately for each client";
    MTBF = "Mean time between outages";
    MTBF_MEANS = "How long a client was served between outages, on average";
    MTTR = "Mean outage duration";
    MTTR_MEANS = "How long an outage lasted for a client, on average";
    SERVED = "Success rate";
    SERVED_MEANS = "The fraction of finished operations that succeeded";
    served_client(client) = "Success rate of {client}";
    SERVED_CLIENT_MEANS = "The fraction of this client’s finished operations that succeeded";
    served_node(node) = "Success rate at {node}";
    SERVED_NODE_MEANS = "The fraction of finished operations that succeeded, among those first sent to this node";
}

// Prices, where nodes have some.
texts! {
    PRICE = "Cluster cost";
    PRICE_MEANS = "The hourly cost of all nodes, including those that are down or on standby";
    PRICE_OF_OPERATIONS = "Cost of operations";
    PRICE_OF_OPERATIONS_MEANS = "The cost of a million successful operations, at the measured throughput";
}

// Operations.
texts! {
    THROUGHPUT = "Throughput";
    THROUGHPUT_MEANS = "Successful operations per second of simulated time";
    OPERATIONS = "Operations";
    OPERATIONS_MEANS = "Finished operations; a scan or a transaction counts as one";
    REFUSED = "Refused operations";
    REFUSED_MEANS = "Operations that the cluster refused, so they had no effect";
    UNKNOWN = "Unknown outcomes";
    UNKNOWN_MEANS = "Operations that may or may not have taken effect, for example after a timeout";
    ACKNOWLEDGED = "Acknowledged writes";
    ACKNOWLEDGED_MEANS = "Writes that the cluster confirmed to their client";
    READS = "Reads";
    WRITES = "Writes";
    CAS = "Compare-and-sets";
    ADDITIONS = "Additions";
    INSERTIONS = "Insertions";
    REMOVALS = "Removals";
    DELETES = "Deletes";
    succeeded(title) = "{title}, success rate";
    SUCCEEDED_MEANS = "The fraction of finished operations of this kind that succeeded";
    LATENCY_MEANS = "The time from request to response, for operations that succeeded";
    COUNT_MEANS = "The number of these operations that succeeded";
    PENDING = "Pending operations";
    PENDING_MEANS = "Operations that are still waiting for a response";
}

// When writes become visible.
texts! {
    EVERYWHERE = "Visible everywhere";
    EVERYWHERE_MEANS = "The time from the start of a write until every replica has it, or a newer write";
    EVERYWHERE_AFTER = "Visible everywhere after acknowledgement";
    EVERYWHERE_AFTER_MEANS = "The time from a write’s acknowledgement until every replica has it, or a newer write; 0 if they all had it already";
    AT_A_REPLICA = "Visible at a replica";
    AT_A_REPLICA_MEANS = "The time from the start of a write until a replica has it, or a newer write, over all replicas";
    AT_A_REPLICA_AFTER = "Visible at a replica after acknowledgement";
    AT_A_REPLICA_AFTER_MEANS = "The time from a write’s acknowledgement until a replica has it, or a newer write, over all replicas; 0 if it had it already";
    visible_at(node) = "Visible at {node}";
    VISIBLE_AT_MEANS = "The time from the start of a write until this replica has it, or a newer write";
    visible_at_after(node) = "Visible at {node} after acknowledgement";
    VISIBLE_AT_AFTER_MEANS = "The time from a write’s acknowledgement until this replica has it, or a newer write; 0 if it had it already";
    not_visible_at(node) = "Writes missing at {node}";
    NOT_VISIBLE_AT_MEANS = "Acknowledged writes that this replica lacks, with no newer write in their place";
}

// Stale reads.
texts! {
    CACHED = "Cache hit rate";
    CACHED_MEANS = "The fraction of reads that clients served from their own cache";
    STALE = "Stale reads";
    STALE_MEANS = "The fraction of reads that missed a write acknowledged before they began";
    BEHIND_MEAN = "Versions behind, mean";
    BEHIND_MEAN_MEANS = "How many acknowledged versions a read was behind when it began; fresh reads count as 0";
    BEHIND_MAX = "Versions behind, max";
    BEHIND_MAX_MEANS = "The most acknowledged versions that any read was behind when it began";
    BEHIND_P99 = "Versions behind, p99";
    BEHIND_P99_MEANS = "99% of reads were at most this many versions behind when they began";
    STALENESS = "Staleness";
    STALENESS_MEANS = "How long a stale read’s value had been out of date when the read began";
    OLDEST = "Inconsistency window";
    OLDEST_MEANS = "The longest time between the acknowledgement of a write and the start of a read that still missed it; 0 if no read missed one";
}

// Messages, and the state of the replicas.
texts! {
    MESSAGES = "Messages";
    MESSAGES_MEANS = "Messages sent, including those of clients";
    CONTROL_MESSAGES = "Control messages";
    CONTROL_MESSAGES_MEANS = "Messages of the controller and of failure detection. They aren’t part of the costs per operation";
    MESSAGES_EACH = "Messages per operation";
    MESSAGES_EACH_MEANS = "Messages sent for each finished operation";
    BYTES_EACH = "Bytes per operation";
    BYTES_EACH_MEANS = "Bytes sent for each finished operation";
    DROPPED = "Messages dropped";
    DROPPED_MEANS = "Messages that never reached a running node";
    DIVERGED = "Diverged keys";
    DIVERGED_MEANS = "Keys on which the running replicas currently disagree";
    SIBLINGS = "Keys with siblings";
    SIBLINGS_MEANS = "Keys with several concurrent values at a running replica, because no write has replaced them yet";
    LOST = "Lost writes";
    LOST_MEANS = "Acknowledged writes that are permanently lost, because no replica has them any more";
    OVERWRITTEN = "Overwritten writes";
    OVERWRITTEN_MEANS = "Acknowledged writes that were replaced by a concurrent write";
    UNSEEN = "Writes not visible anywhere";
    UNSEEN_MEANS = "Acknowledged writes that no replica currently shows, with no newer write in their place. A node that is down counts as showing a write, unless the write may be lost";
}

// The work of nodes, and batches of clients.
texts! {
    utilisation(node) = "Utilisation of {node}";
    UTILISATION_MEANS = "The fraction of time this node was busy with messages, averaged over its workers. Flushing the disk counts only with group_commit = false, because only then does a worker wait for it";
    queue_mean(node) = "Queue length at {node}, mean";
    QUEUE_MEAN_MEANS = "The average number of messages waiting at this node, not counting those being processed";
    queue_max(node) = "Queue length at {node}, max";
    QUEUE_MAX_MEANS = "The largest number of messages waiting at this node, not counting those being processed";
    wait(node) = "Queueing delay at {node}";
    WAIT_MEANS = "The average time that a message spent in this node’s queue";
    service(node) = "Service time at {node}";
    SERVICE_MEANS = "The average time that this node took to process a message";
    response(node) = "Response time ÷ service time at {node}";
    RESPONSE_MEANS = "Waiting plus service time, divided by service time: 1 if nothing waits; 1 / (1 - load) in an M/M/1 queue";
    per_busy_ms(node) = "Capacity of {node}";
    PER_BUSY_MS_MEANS = "Client operations that this node finishes per millisecond when all its workers are busy";
    BATCH = "Batch size";
    BATCH_MEANS = "The average number of operations in a client’s batch";
    BATCH_WAIT = "Batching delay";
    BATCH_WAIT_MEANS = "The average time that an operation waits for its client to send the batch";
}

// Queries over several keys, and jobs.
texts! {
    SCANS = "Range scans";
    QUERIES_OF_ALL = "Full scans";
    PAIRS = "Two-key writes";
    QUERIES_MEANS = "Finished queries of this kind";
    exact(title) = "{title}, complete";
    EXACT_MEANS = "Responses that cover every requested key";
    partial(title) = "{title}, partial";
    PARTIAL_MEANS = "Responses that lack some keys, because their shards didn’t reply in time";
    QUERY_LATENCY_MEANS = "The time from request to response, whether complete or partial";
    shards_touched(title) = "{title}, shards touched";
    SHARDS_TOUCHED_MEANS = "The average number of shards that a query contacted, for queries that got a response";
    query_messages(title) = "{title}, messages";
    QUERY_MESSAGES_MEANS = "The average number of messages per query, including the request and the response";
    SLOW_QUERIES = "Queries delayed by a slow node";
    SLOW_QUERIES_MEANS = "The fraction of finished queries in which a node took longer than usual to process a message";
    JOBS = "Jobs";
    JOBS_MEANS = "Job rounds in which every operation has finished";
    JOB_LATENCY_MEANS = "The time from a round’s first operation to the end of its computation";
}

// Sharding.
texts! {
    BALANCE = "Load imbalance (max ÷ mean)";
    BALANCE_MEANS = "Operations at the busiest node, divided by the mean over all nodes; 1 is perfectly even";
    VARIATION = "Load variation";
    VARIATION_MEANS = "The standard deviation of operations per node, divided by their mean; 0 is even";
    KEYS_MOVED = "Keys moved";
    KEYS_MOVED_MEANS = "Keys that nodes have taken over since the sharding last changed, counting each new replica";
    BYTES_MOVED = "Bytes moved";
    BYTES_MOVED_MEANS = "Bytes of keys sent to nodes since the sharding last changed";
    LEAST_MOVED = "Minimum keys to move";
    LEAST_MOVED_MEANS = "The fewest keys that this change had to move, whatever the scheme";
    MOVE_DONE = "Rebalancing finished";
    MOVE_DONE_MEANS = "1 if the last change was accepted and nothing is left to move, otherwise 0";
    MOVE_REFUSED = "Change refused";
    MOVE_REFUSED_MEANS = "1 if the controller refused the last change, otherwise 0";
    READABLE = "Readable keys";
    READABLE_MEANS = "The fraction of keys whose shard has enough running replicas for a read";
    READABLE_1 = "Keys readable with 1 node down";
    READABLE_1_MEANS = "Computed from the shard map, averaged over every node that could fail";
    READABLE_2 = "Keys readable with 2 nodes down";
    READABLE_2_MEANS = "Computed from the shard map, averaged over every pair of nodes that could fail";
    READABLE_3 = "Keys readable with 3 nodes down";
    READABLE_3_MEANS = "Computed from the shard map, averaged over every three nodes that could fail";
    operations_at(node) = "Operations at {node}";
    OPERATIONS_AT_MEANS = "Operations that this node’s shards executed";
    keys_at(node) = "Keys at {node}";
    KEYS_AT_MEANS = "The number of keys that this node stores";
    bytes_at(node) = "Bytes at {node}";
    BYTES_AT_MEANS = "The approximate size of this node’s data";
    shards_at(node) = "Shards at {node}";
    SHARDS_AT_MEANS = "The number of shards with a replica on this node";
}
