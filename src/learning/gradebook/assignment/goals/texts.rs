//! The goals and their measurements in words.

use netsplit_texts::texts;

texts! {
    reading(label, value) = "{label}: {value}";
    NOT_MEASURED = "not measured";
    HOLDS = "holds";
    VIOLATED = "violated";
    of_calls(label, calls) = "{label} of {calls}s";
    successful(calls) = "successful {calls}s";
    STALE_READS = "stale reads";
    LOST_WRITES = "lost writes";
    OVERWRITTEN_WRITES = "overwritten writes";
    lost(count) = "{count} lost";
    NODES = "nodes";
    ON_TIME = "successful within a second";
    THROUGHPUT = "successful requests per second";
    MEDIAN = "median latency";
    p99(calls) = "p99 latency of {calls}s";
    finish_within(calls, time) = "99% of {calls}s finish within {time}";
    succeed(calls, percent) = "{percent} of {calls}s succeed";

    NO_DESCRIPTION = "Describe the goal, because students see the description and not the condition.";
    bad_condition(why) = "The condition can’t be read: {why}.";
    NO_PRICES = "The nodes have no price. Set one in Settings, under Cluster, and make that the starting cluster.";
    NO_METRIC = "The condition has no metric, so students couldn’t change its result.";
    unknown_metric(name, near) = "“{name}” isn’t a metric of this cluster{near}";
    no_calls(calls) = "The clients of this cluster send no {calls}s, so this goal could never be met. Change the workload first.";
}

// The meanings of the measures that only goals have.
texts! {
    WRITES_SERVED_MEANS = "The fraction of writes that succeeded, averaged over the clients with equal weights. A write that has waited for a second when the measurement ends counts as failed, but one that succeeded late counts as served";
    READS_SERVED_MEANS = "The same for reads. It also exists for the other kinds of operation";
    ON_TIME_MEANS = "The fraction of all requests that succeeded within a second. A request that is still waiting counts as failed";
    NODES_MEANS = "The number of nodes in the design";
}
