//! The titles and help texts of the settings.

use netsplit_texts::texts;

// The network, or one link.
texts! {
    ROUND_TRIP = "Measured round trip";
    ROUND_TRIP_HELP = "The time that ping reports for this link. It replaces the delay of the distance and the extra delay.";
    BY_DISTANCE = "= by distance";
    STRETCH = "Path length";
    STRETCH_HELP = "The length of the route divided by the straight-line distance. On real networks it is at least 1.15.";
    BASE = "Extra delay";
    BASE_HELP = "The time that switches and software add to every message, on top of the distance.";
    LOSS = "Message loss";
    LOSS_HELP = "The fraction of messages that never arrive.";
    DUPLICATE = "Message duplication";
    DUPLICATE_HELP = "The fraction of messages that arrive twice.";
    REORDER = "Message reordering";
    REORDER_HELP = "The fraction of messages delayed by up to 50 ms, so that later ones overtake them.";
    BANDWIDTH = "Bandwidth";
    BANDWIDTH_HELP = "How much a link can carry. With 0, a message’s size adds no delay.";
    UNLIMITED = "= unlimited";
}

// Jitter.
texts! {
    JITTER = "Jitter";
    JITTER_HELP = "Extra random delay, different for each message.";
    NO_JITTER = "none";
    UNIFORM = "uniform";
    EXPONENTIAL = "exponential";
    PARETO = "Pareto (heavy tail)";
    LOG_NORMAL = "log-normal";
    LINKEDIN = "measured at LinkedIn (SSD)";
    TAIL = "Tail shape";
    TAIL_HELP = "Smaller values make the rare delays longer. At 1 or below, the mean delay is infinite.";
    LOW = "Minimum jitter";
    LOW_HELP = "The shortest random delay.";
    HIGH = "Maximum jitter";
    HIGH_HELP = "The longest random delay.";
    MEAN = "Mean jitter";
    MEAN_HELP = "Most delays are shorter than the mean, but a few are several times as long.";
    MINIMUM = "Minimum jitter";
    MINIMUM_HELP = "The shortest random delay.";
    MEDIAN = "Median jitter";
    MEDIAN_HELP = "Half of the random delays are longer than this.";
    SIGMA = "Spread";
    SIGMA_HELP = "Higher values make the occasional long delays even longer.";
    USUAL = "Typical delays";
    USUAL_HELP = "The fraction of delays that are close to the minimum. The rest form the tail.";
    USUAL_MINIMUM_HELP = "The shortest typical delay.";
    TAIL_MEAN = "Tail mean";
    TAIL_MEAN_HELP = "The mean of the delays in the tail.";
}

// Nodes.
texts! {
    AT_SITE = "Replicas at this site";
    AT_SITE_HELP = "How many replicas of each key this site holds. This applies only to quorums and sharded data. If no site sets it, replicas can go anywhere.";
    REGION = "Region";
    REGION_HELP = "A number that identifies a rack, data centre or continent. Replicas can be spread over regions, and a region can fail as a whole.";
    SPARE = "Initial membership";
    SPARE_HELP = "Whether the node is in the cluster from the start, or on standby until it joins.";
    INSIDE = "in the cluster";
    STANDING_BY = "on standby";
    PRICE = "Cost of a node";
    PRICE_HELP = "What the node costs per hour, in any currency. It is used to compute the cost of an operation.";
    HOLDS = "Key capacity";
    HOLDS_HELP = "The maximum number of keys on the node. When it is full, writes of new keys are refused. 0 means no limit.";
    WORKERS = "Workers";
    WORKERS_HELP = "How many messages the node processes in parallel. The rest wait in a single queue.";
    SERVICE = "Service time";
    SERVICE_HELP = "How long the node takes to process one message.";
    QUEUE = "Queue limit";
    QUEUE_HELP = "The node drops a request, even a forwarded one, if this many messages are already waiting. 0 means no limit.";
    SHED = "Load-shedding threshold";
    SHED_HELP = "The node drops requests, even forwarded ones, while the oldest message in its queue has waited longer than this. 0 turns this off.";
    NO_LIMIT = "= no limit";
    NEVER = "= never";
    PERSISTENT = "Persistence";
    PERSISTENT_HELP = "Without persistence, a crash wipes the node, and it restarts empty.";
    FSYNC = "Disk flush time";
    FSYNC_HELP = "How long the node waits for its disk (fsync) whenever something must survive a crash.";
    GROUP_COMMIT = "Group commit";
    GROUP_COMMIT_HELP = "Writes that arrive during a flush share the next one. Without this, each write has its own flush, and occupies a worker meanwhile.";
}

// When clients send.
texts! {
    PACE = "Load pattern";
    PACE_HELP = "When the client starts an operation.";
    CLOSED = "one at a time (closed loop)";
    OPEN = "fixed rate (open loop)";
    ABSENT = "absent: it hasn’t joined, or has left";
    SILENT = "manual requests only";
    JOB = "job: requests, then computation";
    THINK = "Think time";
    THINK_HELP = "How long the client waits after a response before it sends the next request.";
    RATE = "Rate per client";
    RATE_HELP = "Operations per second on average, at random intervals.";
    ACCESSES = "Operations per round";
    ACCESSES_HELP = "How many operations the client runs in a row before it pauses to compute.";
    COMPUTE = "Compute time per round";
    COMPUTE_HELP = "How long the client computes between rounds.";
    BATCH = "Batch size";
    BATCH_HELP = "How many operations for the same node are batched into one message. A batch costs the node no more than a single operation.";
    LINGER = "Batch delay";
    LINGER_HELP = "How long an operation may wait for its batch to fill.";
    CACHE = "Cache lifetime";
    CACHE_HELP = "How long the client serves a key from its cache before fetching it again. 0 turns the cache off.";
    READ_LEVEL = "Read level";
    READ_LEVEL_HELP = "How many replicas this client’s reads wait for. By default, the protocol’s settings decide.";
    WRITE_LEVEL = "Write level";
    WRITE_LEVEL_HELP = "How many replicas this client’s writes wait for. By default, the protocol’s settings decide.";
    TIMEOUT = "Timeout";
    TIMEOUT_HELP = "How long the client waits for a response before it retries or gives up.";
    RETRIES = "Retries";
    RETRIES_HELP = "How many times the client retries after a timeout, each time at the next node.";
    BACKOFF = "Backoff";
    BACKOFF_HELP = "How long the client waits before the first retry. The wait doubles with each retry, up to 64 times the first wait.";
    BACKOFF_JITTER = "Backoff jitter";
    BACKOFF_JITTER_HELP = "Each wait is shortened by a random amount, up to this fraction of its length, so that clients don’t all retry together.";
    BUDGET = "Retry budget";
    BUDGET_HELP = "The fraction of operations that the client may retry or hedge. It can save up to ten unused retries. 0 means no limit.";
    BREAKER = "Circuit breaker";
    NO = "no";
    YES = "yes";
    FAILOVER = "Client failover";
    FAILOVER_HELP = "If its node times out, or has no leader or quorum, the client uses the nearest node of its site that can serve it. It doesn’t resend the failed operation.";
    OTHER_SITES = "Failover to other sites";
    OTHER_SITES_HELP = "With failover, the client uses another site if no node of its own can serve it.";
    CACHES_MAP = "Cached shard map";
    CACHES_MAP_HELP = "The client keeps a copy of the shard map, and sends each request straight to a replica. It gets a new copy whenever it is redirected.";
    BREAKER_HELP = "After this many timeouts in a row, the client stops sending and its operations fail immediately. 0 turns this off.";
    BREAKER_COOLDOWN = "Breaker cooldown";
    BREAKER_COOLDOWN_HELP = "How long the breaker waits before it lets a trial request through. If that gets a response, normal traffic resumes.";
    HEDGE = "Hedging delay";
    HEDGE_HELP = "If a read has no response after this long, the client also asks the next node, and uses the first response. 0 turns this off.";
}

// The mix of operations. Each help text says how its weight counts.
texts! {
    READS = "Weight of reads";
    READS_HELP = "The relative weight of reads.";
    WRITES = "Weight of writes";
    WRITES_HELP = "The relative weight of writes.";
    CAS = "Compare-and-set";
    CAS_HELP = "The relative weight of compare-and-set: a write that takes effect only if the value hasn’t changed since the client last saw it.";
    ADDITIONS = "Additions";
    ADDITIONS_HELP = "The relative weight of adding 1 to a counter.";
    INSERTIONS = "Insertions";
    INSERTIONS_HELP = "The relative weight of inserting a new element into a set.";
    DELETES = "Deletes";
    DELETES_HELP = "The relative weight of deleting a key.";
    REMOVALS = "Removals";
    REMOVALS_HELP = "The relative weight of removing an element from a set. The client removes only elements that it has seen.";
    SCANS = "Range scans";
    SCANS_HELP = "The relative weight of reading a range of adjacent keys.";
    QUERIES_OF_ALL = "Full scans";
    QUERIES_OF_ALL_HELP = "The relative weight of reading every key.";
    PAIRS = "Two-key writes";
    PAIRS_HELP = "The relative weight of writing two keys in one request. Only two-phase commit makes that atomic.";
    SCAN_KEYS = "Keys per scan";
    SCAN_KEYS_HELP = "How many keys a range scan reads.";
    APART = "Key placement";
    APART_HELP = "Whether the keys of a two-key write can be anywhere, or are adjacent.";
    NEIGHBOURS = "adjacent, from one tenant";
    ANYWHERE = "anywhere";
}

// Which keys.
texts! {
    KEYS = "Key distribution";
    KEYS_HELP = "How the client picks the key for each operation.";
    UNIFORM_KEYS = "uniform";
    HOT_KEYS = "hot keys (Zipf)";
    SEQUENTIAL = "sequential";
    BY_TENANT = "a key range per tenant";
    GROWING = "one growing tenant";
    ZIPF = "Key skew";
    ZIPF_HELP = "With 0, all keys are equally popular. With 1, the first is by far the most popular (Zipf’s law).";
    TENANTS = "Tenants";
    TENANTS_HELP = "How many tenants share the keys. Each has its own range.";
    TENANT_SKEW = "Tenant skew";
    DOUBLING = "Doubling time";
    DOUBLING_HELP = "How long it takes the first tenant’s fraction of the load to double.";
}
