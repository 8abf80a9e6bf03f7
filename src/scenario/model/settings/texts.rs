//! The titles and help texts of the settings.

use netsplit_texts::texts;

// The network, or one link.
texts! {
    STRETCH = "Path length";
    STRETCH_HELP = "The cable’s length ÷ the straight distance. For real cables, the ratio is at least 1.15.";
    BASE = "Extra delay";
    BASE_HELP = "The time that switches and software add to every message, on top of the distance.";
    LOSS = "Messages lost";
    LOSS_HELP = "The share of messages that never arrive.";
    DUPLICATE = "Messages duplicated";
    DUPLICATE_HELP = "The share of messages that arrive twice.";
    REORDER = "Messages reordered";
    REORDER_HELP = "The share of messages delayed by up to 50 ms, so that later ones overtake them.";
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
    LINKEDIN = "measured at LinkedIn (flash)";
    TAIL = "Tail";
    TAIL_HELP = "The smaller this is, the longer the rare delays. At 1 or below, their mean is infinite.";
    LOW = "Jitter from";
    LOW_HELP = "The shortest random delay.";
    HIGH = "Jitter to";
    HIGH_HELP = "The longest random delay.";
    MEAN = "Mean jitter";
    MEAN_HELP = "Most delays are shorter than the mean, a few are several times as long.";
    MINIMUM = "Least jitter";
    MINIMUM_HELP = "The minimum random delay.";
    MEDIAN = "Median jitter";
    MEDIAN_HELP = "Half of the random delays are longer.";
    SIGMA = "Spread";
    SIGMA_HELP = "Higher values make the occasional long delays even longer.";
    USUAL = "Usual";
    USUAL_HELP = "The share of delays that are close to the shortest; the others form the tail.";
    USUAL_MINIMUM_HELP = "The shortest usual delay.";
    TAIL_MEAN = "Mean of the tail";
    TAIL_MEAN_HELP = "The mean of the delays in the tail.";
}

// Nodes.
texts! {
    AT_SITE = "Replicas at this site";
    AT_SITE_HELP = "How many copies of each key this site holds. This applies only to quorums and sharded data. If no site sets it, the copies can go anywhere.";
    REGION = "Region";
    REGION_HELP = "A number that identifies a rack, data centre or continent. Copies can be spread over regions, and a region can fail as a whole.";
    SPARE = "At the start";
    SPARE_HELP = "Whether it is in the cluster from the start, or waits outside until it joins.";
    INSIDE = "in the cluster";
    STANDING_BY = "standing by";
    PRICE = "Price";
    PRICE_HELP = "What a node costs per hour, in any currency. With it, you can see how much an operation costs.";
    HOLDS = "Holds";
    HOLDS_HELP = "The most keys that a node can hold. When it is full, clients can’t write new ones. 0: any number.";
    ANY_NUMBER = "= any number";
    WORKERS = "Workers";
    WORKERS_HELP = "How many messages a node works on at once. The rest wait in a single queue.";
    SERVICE = "Service time";
    SERVICE_HELP = "How long a node works on one message.";
    QUEUE = "Longest queue";
    QUEUE_HELP = "A node drops a client’s request if this many messages are already waiting. 0: any number may wait.";
    SHED = "Shed load after";
    SHED_HELP = "A node drops clients’ requests while the oldest message in its queue has waited longer than this. At 0 it never does.";
    NO_LIMIT = "= no limit";
    NEVER = "= never";
    FSYNC = "Disk flush";
    FSYNC_HELP = "How long a node waits for its disk whenever something must survive a crash.";
}

// When clients send.
texts! {
    PACE = "Sends";
    PACE_HELP = "When the client starts an operation.";
    CLOSED = "one at a time";
    OPEN = "at a rate, whatever happens";
    SILENT = "only when told";
    JOB = "as a job: several, then work";
    THINK = "Pause between";
    THINK_HELP = "How long the client waits after an answer before it sends the next operation.";
    RATE = "Rate";
    RATE_HELP = "Operations per second on average, at random intervals.";
    ACCESSES = "Operations per round";
    ACCESSES_HELP = "How many operations the client runs in a row before it pauses to compute.";
    COMPUTE = "Work per round";
    COMPUTE_HELP = "How long it spends computing between rounds.";
    BATCH = "Send together";
    BATCH_HELP = "How many operations for the same node are batched into one message. A batch costs the node no more than a single operation.";
    LINGER = "Wait for others";
    LINGER_HELP = "How long an operation may wait to be sent together with others.";
    CACHE = "Cache answers";
    CACHE_HELP = "How long it serves a key from its cache before fetching it again. 0 turns the cache off.";
    TIMEOUT = "Timeout";
    TIMEOUT_HELP = "How long it waits for an answer before it gives up or tries again.";
    RETRIES = "Retries";
    RETRIES_HELP = "How many times it tries again after a timeout, each time at the next node.";
    BACKOFF = "Backoff";
    BACKOFF_HELP = "How long it waits before the first retry. The wait doubles with each retry, up to 64 times the first wait.";
    BACKOFF_JITTER = "Jitter of the backoff";
    BACKOFF_JITTER_HELP = "Each wait is shortened by a random amount, up to this fraction of its length, so that clients don’t all retry at once.";
    BUDGET = "Retry budget";
    BUDGET_HELP = "The share of its operations that it may retry or hedge. It can bank up to ten unused retries. 0 means no limit.";
    BREAKER = "Circuit breaker";
    BREAKER_HELP = "After this many timeouts in a row it stops sending, and its operations fail at once. 0: never.";
    BREAKER_REST = "Breaker tries again after";
    BREAKER_REST_HELP = "How long it waits before letting one trial operation through. If the trial is answered, normal traffic resumes.";
    HEDGE = "Hedge reads after";
    HEDGE_HELP = "If a read has no answer after this long, it asks the next node too, and takes the first answer. 0: never.";
}

// The mix of operations. Each help text says how its weight counts.
texts! {
    READS = "Reads";
    READS_HELP = "How often it reads, compared with the other kinds.";
    WRITES = "Writes";
    WRITES_HELP = "How often it writes, compared with the other kinds.";
    CAS = "Compare-and-set";
    CAS_HELP = "How often it uses compare-and-set: a write that takes effect only if nobody has changed the value meanwhile.";
    ADDITIONS = "Additions";
    ADDITIONS_HELP = "How often it adds 1 to a key’s value.";
    INSERTIONS = "Insertions";
    INSERTIONS_HELP = "How often it adds a new element to a key’s set.";
    REMOVALS = "Removals";
    REMOVALS_HELP = "How often it removes an element from a key’s set. It removes only elements that it has seen.";
    SCANS = "Range scans";
    SCANS_HELP = "How often it reads several neighbouring keys at once.";
    QUERIES_OF_ALL = "Queries of all data";
    QUERIES_OF_ALL_HELP = "How often it reads every key at once.";
    PAIRS = "Writes of two keys";
    PAIRS_HELP = "How often it writes two keys at once; only two-phase commit makes that atomic.";
    SCAN_KEYS = "Keys per scan";
    SCAN_KEYS_HELP = "How many keys a range scan reads.";
    APART = "Two keys lie";
    APART_HELP = "When it writes two keys at once, they can be neighbours or far apart.";
    NEIGHBOURS = "next to each other, from one tenant";
    ANYWHERE = "anywhere";
}

// Which keys.
texts! {
    KEYS = "Keys";
    KEYS_HELP = "Which keys the client asks for.";
    ALIKE = "all keys alike";
    FAVOURITES = "some keys are favourites";
    SEQUENTIAL = "one key after another";
    BY_TENANT = "each tenant has its own keys";
    GROWING = "one tenant grows";
    ZIPF = "Favourite keys";
    ZIPF_HELP = "With 0, all keys are equally popular. With 1, the first is by far the most popular (Zipf’s law).";
    TENANTS = "Tenants";
    TENANTS_HELP = "How many tenants share the keys; each has a range of its own.";
    FAVOURITE_TENANTS = "Favourite tenants";
    DOUBLING = "Its share doubles in";
    DOUBLING_HELP = "How long it takes the first tenant’s share to double.";
}
