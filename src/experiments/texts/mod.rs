//! The texts of the experiments.

use netsplit_texts::texts;

pub(crate) mod fault_search;

texts! {
    // Published results: what a group measures, and who published it.
    PBS_WARS = "Quorum staleness: the model";
    PBS_WARS_ABOUT = "A read may miss the newest write if the read and the write have no replica in common. How often that happens depends on which messages arrive first. This model doesn’t run a cluster; it just gives each message a random delay. The delays follow measurements at LinkedIn and Yammer.";
    PBS_PROTOCOL = "Quorum staleness: the protocol";
    PBS_PROTOCOL_ABOUT = "These are the same results, measured on the simulated leaderless store with the paper’s message delays. Each trial is one write, and one read that begins when the write is acknowledged. If they match the model’s results, that validates both the model and the protocol’s implementation.";
    PBS_SOURCE = "Bailis, Venkataraman, Franklin, Hellerstein and Stoica, Probabilistically Bounded Staleness, VLDB 2012";
    K_STALENESS = "Staleness in versions (k-staleness)";
    K_STALENESS_ABOUT = "Suppose that each operation reaches only a random quorum. If a read misses the latest write with probability \
        p, it misses every one of the last k writes with probability p to the power of k. This is measured with the leaderless store: \
        for each operation, the links to all nodes outside its quorum are cut.";
    K_STALENESS_SOURCE = "Bailis, Venkataraman, Franklin, Hellerstein and Stoica, Probabilistically Bounded Staleness, VLDB \
        2012, section 3";
    NINES = "Nines and yearly downtime";
    NINES_ABOUT = "Availability is the fraction of time that a system is up, or the fraction of operations that succeed. Each extra nine cuts the downtime to a tenth. A node’s availability is MTBF / (MTBF + MTTR), where MTBF is its mean time from a repair to the next failure (also called MTTF) and MTTR its mean time to repair.";
    NINES_SOURCE = "The definition, with a year of 365.25 days";
    K_OF_N = "Availability of k-of-n quorums";
    K_OF_N_ABOUT = "There is a quorum as long as enough nodes are up, no matter which ones. The probability of having one is the tail of a binomial distribution. We measure this probability on the leaderless store: its nodes crash and restart at random while a client tries one node after another.";
    K_OF_N_SOURCE = "The binomial distribution";
    TAIL = "The tail at scale";
    TAIL_ABOUT = "A request that needs a response from every node is as slow as the slowest of them. A delay that is rare on one node becomes common when you ask many nodes.";
    TAIL_SOURCE = "Dean and Barroso, The Tail at Scale, CACM 2013";
    DATACENTRE = "The data centre as a computer";
    DATACENTRE_ABOUT = "A job computes for 1 ms and reads the same amount of data from every node. A local access takes 100 ns, and a \
        remote one takes 100 µs. In a large cluster nearly all the data is already remote, so adding more nodes hardly slows the job \
        down. In the cluster measured here, each of these times is 1,000 times longer.";
    DATACENTRE_SOURCE = "Barroso, Clidaras and Hölzle, The Datacenter as a Computer, 2nd edition 2013, figure 3.2";
    PARTITIONING = "Spreading keys over nodes";
    PARTITIONING_ABOUT = "These results show how evenly each scheme spreads the keys, and how many keys move when a node joins or leaves. Hashing is effectively random, so they are measured over many rings or sets of keys.";
    PARTITIONING_SOURCE = "Karger et al. 1997, Thaler and Ravishankar 1998, Lamping and Veach 2014, Mirrokni et al. 2018, and by \
        counting";
    QUEUE = "Queueing at high utilisation";
    QUEUE_ABOUT = "Operations reach a node at random, and each takes a random time to process (M/M/1). The response time is 1 / (1 - load) times the service time: twice as long at 50% load, and ten times at 90%.";
    QUEUE_SOURCE = "Erlang's M/M/1 queue; Kleinrock, Queueing Systems, 1975";
    BATCHING = "Batching";
    BATCHING_ABOUT = "A message costs the node 1 ms, and each operation in it another 0.02 ms, so a batch spreads that 1 ms over many operations. But a batch takes time to fill, so the higher throughput costs latency.";
    BATCHING_SOURCE = "The model itself: b / (1 + 0.02 b) operations per millisecond, and a wait of (b - 1) / 2 arrival intervals";
    ELECTIONS = "Election timing in Raft";
    ELECTIONS_ABOUT = "Raft nodes wait a random time before they start an election. The more nodes there are, the sooner one of them does. With slower messages, other nodes may become candidates before the first vote request reaches them, which can split the vote.";
    ELECTIONS_SOURCE = "Ongaro, Consensus: Bridging Theory and Practice, 2014, chapter 9";

    // Each result, and why it may differ.
    setting(store, r, w) = "{store}, R = {r}, W = {w}";
    reads_current(setting, ms) = "{setting}: fresh reads {ms} ms after the acknowledgement";
    YMMR_SHAPE = "The shape parameter is 3.5 here, as in the authors’ simulator, although their text says 3.35.";
    latency(setting, kind) = "{setting}: {kind}, p99.9 in ms";
    ONE_PERCENT_LOW = "Running the model for 200 million trials gives 32.94, so the published number is 1% too low.";
    YMMR_AS_PRINTED = "YMMR with the shape 3.35, R = 1, W = 1: fresh reads 0 ms after the acknowledgement";
    MISPRINT = "The published shape parameter must be a misprint: its result is further off than chance can explain.";
    STALE_WHERE_QUORUMS_MEET = "stale reads with R + W > N, in all of these stores, at any time";
    quantile(store) = "{store}, R = 1, W = 1: t in ms at which 99.9% of reads are fresh";
    FIRST_CROSSING = "The paper's number is too low. Its authors tried one value after another, and stopped as soon as 50,000 trials \
        happened to give 99.9%. The next line does what the paper did.";
    first_found(store) = "{store}, R = 1, W = 1: mean t in ms at which a sweep first finds 99.9%";
    sweeps(step) = "200 sweeps in steps of {step} ms, with 50,000 trials in each step; the paper ran one such sweep.";
    BY_THE_MODEL = "This number isn’t in the paper; it comes from the model.";
    STALE_WITH_MAJORITIES = "LNKD-DISK, R = 2, W = 2: stale reads 0 ms after the acknowledgement";
    within_one_version(n, r, w) = "N = {n}, R = {r}, W = {w}: reads within 1 version";
    within_versions(n, r, w, k) = "N = {n}, R = {r}, W = {w}: reads within {k} versions";
    downtime(percent, unit) = "downtime per year at {percent}% availability, in {unit}";
    YEAR = "By the formula, with 365.25 days in a year.";
    client_downtime(up) = "downtime a client sees per year, in days, if the node is up for {up} s and down for 1 s on average";
    MTBF = "MTBF / (MTBF + MTTR), measured with a node that crashes and restarts.";
    k_of_n_up(k, n, p) = "{k} of {n} nodes up, each with probability {p}, by the formula";
    served_by_k_of_n(k, n, p) = "operations served by {k} of {n} replicas, each up with probability {p}";
    BOTH_NEEDED = "Two nodes are worse than one if both have to be up.";
    MOSTLY_DOWN = "If each node is down more than half the time, a majority is available less often than a single node.";
    first_candidate(live) = "mean fraction of the timeout range that passes before the first of {live} nodes becomes a candidate";
    split_votes(live, servers, latency) = "split votes, {live} of {servers} nodes up, one-way latency {latency}% of the timeout range";
    response_time(load) = "response time as a multiple of the service time, at {load}% load";
    LONG_MEMORY = "On a busier node, long queues take longer to clear, so a reliable average needs more operations.";
    batch_throughput(batch) = "maximum operations per millisecond, batches of {batch}";
    batch_wait(batch) = "added wait in ms, batches of {batch}, 20 arrivals per millisecond";
    keys_moved(scheme) = "{scheme}: keys on a different node after a fifth node joined under load";
    IN_A_CLUSTER = "Measured in a running cluster.";
    met_a_slow_node(count) = "queries that hit a slow node, with {count} nodes that are each slow 1% of the time";
    job_on_one_node(communication) = "a job with {communication} communication, 1 node, in µs";
    job(communication, count) = "a job with {communication} communication, {count} nodes, in µs";

    // The formulas, for the legend of a chart.
    LIGHT_FLOOR = "the fastest round trip between a client and a node";
    UTILISATION = "operations/s × service time";
    LOSS = "(1 − loss)²";
    SLOW_SHARE = "1 − (1 − p)ⁿ";
    RANDOM_WORK = "round trip + service time / (1 − load)";
    SEVERAL_WORKERS = "round trip + service time × (1 + C / (workers × (1 − load))), where C is the probability that all workers are busy (Erlang C)";
    CONSTANT_WORK = "round trip + service time × (1 + load / (2 (1 − load)))";

    // The parameters of a sweep.
    DISTANCES = "Distances";
    NODES = "Nodes";
    KEYS = "Keys";
    CLIENTS = "Clients";
    NETWORK = "Network";
    READ_SHARE = "Read fraction";
    ZIPF = "Key skew (Zipf)";
    setting_of(whose, title) = "{whose}: {title}";
    violation_rate(guarantee) = "Violation rate: {guarantee}";

    // Errors in a sweep.
    expected_whole(knob, least, most, found) = "{knob}: expected a whole number from {least} to {most}, but found “{found}”";
    expected_number(knob, least, most, found) = "{knob}: expected a number from {least} to {most}, but found “{found}”";
    expected_choice(knob, choices, found) = "{knob}: expected one of {choices}, but found “{found}”";
    expected_step(knob) = "{knob}: expected a step above 0 after `by`";
    expected_values(knob) = "{knob}: expected values such as 0, 1, 5 or 1..9";
    no_such_knob(knob, all) = "this scenario has no parameter “{knob}”; expected one of {all}";
    ONE_OR_TWO_PARAMETERS = "a sweep varies one or two parameters";
    SAME_PARAMETER_TWICE = "choose two different parameters";
    count_of_values(knob, most, found) = "{knob}: expected 1 to {most} values, but found {found}";
    count_of_seeds(most, found) = "expected 1 to {most} seeds, but found {found}";
    count_of_measures(most, found) = "expected 1 to {most} metrics, but found {found}";
    no_such_metric(name, hint) = "this scenario has no metric “{name}”{hint}";
    LENGTH_OF_RUN = "a run has to last longer than 0, and at most a day";
    runs_stopped(settings, count, runs, seed, reason) = "With {settings}, {count} of {runs} runs stopped early, so \
        the results leave them out. The first was seed {seed}: {reason}";
    too_many_runs(runs, most) = "this sweep needs {runs} runs, but the limit is {most}";
    with_values(values, problem) = "with {values}: {problem}";

    // Other errors.
    one_of_fields(meaning, candidates) = "{meaning} (one of {candidates})";
    and_more_files(first, count) = "{first} and {count} more files";
    bad_errors(text) = "`--errors` is `{text}`, but it must be `unknown` or `failed`";
    bad_time_unit(text) = "`--time-unit` is `{text}`, but it must be `ns`, `us`, `ms` or `s`";
    bad_budget(text) = "`--budget` is `{text}`, but it must be a whole number of steps, such as 100000000";
    no_such_form(form) = "there is no format called “{form}”";

    // Exported files, and the labels of a history’s operations.
    SHIVIZ = "ShiViz log";
    log_ends(at) = "The log ends at {at}, because the run reached its event limit.";
    NOTHING = "nothing";
    read(key) = "read {key}";
    final_read(key) = "final read {key}";
    delete(key) = "delete {key}";
    write(key, value) = "write {key} = {value}";
    cas(key, from, to) = "{key}: if {from} then {to}";
    append(key, value) = "append to {key}: {value}";
    add(key, amount) = "add {amount} to {key}";
    insert(key, element) = "insert {element} into {key}";
    remove(key, element) = "remove {element} from {key}";
    no_response(call) = "{call}, no response";
    found(call, value) = "{call}: {value}";
    found_set(call, values) = "{call}: {{{values}}}";
    cas_failed(call) = "{call}: failed, the value was different";
    refused(call) = "{call}, refused";
    unknown(call) = "{call}, outcome unknown";
}
