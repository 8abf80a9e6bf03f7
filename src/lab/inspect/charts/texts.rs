//! The texts of the charts.

use netsplit_texts::texts;

texts! {
    LATENCY_OVER_TIME = "Latency over time";
    DISTRIBUTION = "Distribution";
    THROUGHPUT = "Throughput";
    AVAILABILITY = "Availability";
    STALENESS = "Staleness of reads";
    VISIBLE = "Time until visible";
    QUEUES = "Queue length per node";
    UTILISATION = "Utilisation per node";
    TRAFFIC = "Messages and bytes";
    ALL = "all";
    READS = "reads";
    WRITES = "writes";
    WHOLE_RUN = "whole run";
    LAST_10_S = "last 10 s";
    LAST_1_S = "last 1 s";
    LAST_100_MS = "last 100 ms";
    OF_READS = "Reads";
    OF_WRITES = "Writes";
    OF_ALL = "All operations";
    OF_REPLICAS = "Time until a write is visible on each replica";
    OF_REPLICAS_AFTER_ACK = "Time from acknowledgement until visible on each replica";
    OF_ALL_REPLICAS = "Time until a write is visible on all replicas";
    OF_STALE_VALUES = "Age of stale values";

    each_point(ms) = "Each point covers {ms} ms. A gap means that nothing was measured.";
    some_dots(all, dots) = " {dots} of {all} operations are drawn as dots.";
    FROM = "from";
    TO = "to";
    MEANWHILE = "meanwhile";
    spoken(title, about) = "{title}. {about}";
    NEEDS_WORK = "There is no data for this period. Give the nodes a service time.";
    NOTHING_MEASURED = "There is no data for this period. Play the run, or choose a longer time range.";
    LATENCY_MS = "Latency, ms";
    OPERATIONS = "operations";
    SUCCEEDED = "succeeded";
    FAILED = "failed";
    OPERATIONS_PER_S = "Operations per second";
    OF_THE_TIME = "of the time";
    OF_OPERATIONS = "of operations";
    SERVED = "Served, %";
    MEAN = "mean";
    MOST = "most";
    AGE_P50 = "age p50";
    AGE_P99 = "age p99";
    VERSIONS_BEHIND = "Versions behind";
    AGE_MS = "Age of stale values, ms";
    NOT_VISIBLE_YET = "not visible yet";
    VISIBLE_MS = "Time until a write is visible on a replica, ms";
    WAITING = "Messages queued at each node";
    BUSY = "Utilisation of each node, %";
    SENT = "sent";
    SENT_BY_ALL = "Traffic from all nodes and clients";
    MESSAGES_PER_S = "Messages per second";
    KB_PER_S = "kB per second";
    MESSAGES = "messages";

    FLOOR = "lower bound";
    MEASURED = "measured";
    FORMULA = "formula";
    formula(kind, formula) = "{kind}: {formula}";
    MEAN_OF_COMPLETE_RUNS = "mean of complete runs, with 95% confidence interval";
    MEAN_OF_SEEDS = "mean of all seeds, with 95% confidence interval";
    of_scenario(title) = " Scenario: {title}.";
    measured(unit) = "measured, {unit}";
    LINE = "line";
    by_formula(unit) = "formula, {unit}";
    spoken_plot(title, across, unit, taken, of) = "{title}. Horizontal: {across}. Vertical: {unit}. {taken} of {of} \
        points are measured; the table below has the numbers.";

    EXPECTED_MEAN = "expected mean";
    OFFERED = "offered load";
    EXPECTED = "expected";
    LOAD = "load";
    load(load, from) = "Load, {load}: {from}.";
    floor(ms, formula, stretch, base) = "Lower bound, {ms}: {formula}. That is the shortest path from a client to its node, at 200 km per ms. The \
        distance is multiplied by {stretch}, and {base} is added each way.";
    load_from(rate, work) = "{rate} operations per second × {work} of work each";
    load_shared(load, workers) = "{load}, shared by {workers} workers";
    queue(formula, name, load, from) = "{formula} ({name}); load {load} from {from}.";
    expected_mean(ms, queue) = "Expected mean, {ms}: {queue}";
    QUEUE_RANDOM_SERVICE = "load² / (1 − load)";
    QUEUE_SEVERAL_WORKERS = "C × load / (1 − load), where C is the probability that all workers are busy (Erlang C)";
    QUEUE_CONSTANT_SERVICE = "load² / (2 (1 − load))";
    expected_queue(count, queue) = "Expected mean queue length, {count}: {queue}";
    expected_success(share, formula, loss) = "Expected success rate: {share} (from {formula}, with {loss} of messages lost).";
    offered(rate) = "Offered load, {rate} per s: the sum of all clients’ request rates.";

    READ = "read";
    WRITE = "write";
    STALE = "stale";
    NO_RESULT = "no result";
    without_result(client, kind, took, ended) = "{client}: {kind} with no result after {took}, at {ended}";
    ended(client, kind, took, stale, ended) = "{client}: {kind} {took}{stale}, at {ended}";
    AND_STALE = ", stale";
    and_others(one, two) = "{one}, {two}…";
    LIGHT = "round trip of light";
    LATENCY = "Latency";
    OF_EACH_OPERATION = "of each operation, ms";
    spoken_latency(count, failed) = "Latency of {count} operations over time, in milliseconds; {failed} got no \
        result.";
    from_to(from, to) = "{from} to {to}";
    MEDIANS = "Median latency in each interval.";
    WHEN = "when";

    missing(nodes) = "{nodes} …";
    many_missing(count) = "{count} not yet";
    ACKNOWLEDGED = "acknowledged";
    REPLICAS = "replica n1, n2 …";
    written(key, value) = "{key} = {value}";
    LATEST_WRITES = "How long the latest writes took to be acknowledged, and to become visible on each replica.";
    VISIBLE_ABOUT = "ms from the start of a write until it is visible on each replica";
    VISIBLE_SPOKEN = "When each write became visible on each replica. The newest write comes first.";
    NO_WRITE_YET = "No write is visible on any replica yet.";

    PERCENTILE = "percentile";

    LONGEST = "the longest";
    samples(count) = "by percentile, ms. Samples: {count}.";
    AND = " and ";
    AT_MOST = "at most";
    spoken_percentiles(title, values) = "{title}, percentiles in milliseconds: {values}";
    NO_RESPONSES_YET = "No responses yet.";
    NO_DOWNTIME = "Clients were served the whole time. This run is too short to say how many nines that is.";
    and_operations(share) = " {share} of their operations succeeded.";
    served(share, nines, lost, operations) = "Clients were served {share} of the time: {nines:.1} nines, or {lost} of \
        downtime a year.{operations}";
}
