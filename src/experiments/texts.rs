//! Every sentence of the experiments that people read.

use netsplit_texts::texts;

pub(crate) mod hunt;

texts! {
    // Published figures: what a group measures, and who published it.
    PBS_WARS = "How stale quorums are: the model";
    PBS_WARS_ABOUT = "A read may miss the newest write if the read and the write have no replica in common. How often that happens depends on which messages arrive first. This model doesn’t run a cluster; it just gives each message a random delay. The delays follow measurements at LinkedIn and Yammer.";
    PBS_PROTOCOL = "How stale quorums are: the protocol";
    PBS_PROTOCOL_ABOUT = "These are the same figures, measured on the leaderless store itself, with the paper’s message delays. Each trial is one write, and one read that begins when the write is acknowledged. If they agree with the model’s figures, the model describes the protocol, and the protocol does what it should.";
    PBS_SOURCE = "Bailis, Venkataraman, Franklin, Hellerstein and Stoica, Probabilistically Bounded Staleness, VLDB 2012";
    K_STALENESS = "How many versions behind";
    K_STALENESS_ABOUT = "Suppose that each operation reaches only a random quorum. If a read misses the latest write with probability \
        p, it misses every one of the last k writes with probability p to the power of k. This is measured with the leaderless store: \
        for each operation, the links to all nodes outside its quorum are cut.";
    K_STALENESS_SOURCE = "Bailis, Venkataraman, Franklin, Hellerstein and Stoica, Probabilistically Bounded Staleness, VLDB \
        2012, section 3";
    NINES = "What the nines mean in a year";
    NINES_ABOUT = "Availability is the share of time that a system is up, or the share of operations that succeed. Each extra nine cuts the downtime to a tenth. A node’s availability is MTBF / (MTBF + MTTR), where MTBF is its mean time from a repair to the next failure (also called MTTF) and MTTR its mean time to repair.";
    NINES_SOURCE = "The definition, with a year of 365.25 days";
    K_OF_N = "Available if k of n nodes are up";
    K_OF_N_ABOUT = "There is a quorum as long as enough nodes are up, no matter which ones. The probability of having one is the tail of a binomial distribution. We measure this probability on the leaderless store: its nodes crash and restart at random while a client tries one node after another.";
    K_OF_N_SOURCE = "The binomial distribution";
    TAIL = "The tail at scale";
    TAIL_ABOUT = "A request that needs an answer from every node is as slow as the slowest of them. A delay that is rare on one node \
        becomes common when you ask many nodes.";
    TAIL_SOURCE = "Dean and Barroso, The Tail at Scale, CACM 2013";
    DATACENTRE = "The data centre as a computer";
    DATACENTRE_ABOUT = "A job computes for 1 ms and reads the same amount of data from every node. A local access takes 100 ns, and a \
        remote one takes 100 µs. In a large cluster nearly all the data is already remote, so adding more nodes hardly slows the job \
        down. In the cluster measured here, each of these times is 1,000 times longer.";
    DATACENTRE_SOURCE = "Barroso, Clidaras and Hölzle, The Datacenter as a Computer, 2nd edition 2013, figure 3.2";
    PARTITIONING = "Spreading keys over nodes";
    PARTITIONING_ABOUT = "These figures show how evenly each scheme spreads the keys, and how many keys move when a node joins or leaves. Hashing is effectively random, so they are measured over many rings or sets of keys.";
    PARTITIONING_SOURCE = "Karger et al. 1997, Thaler and Ravishankar 1998, Lamping and Veach 2014, Mirrokni et al. 2018, and by \
        counting";
    QUEUE = "A node that is nearly always busy";
    QUEUE_ABOUT = "Operations reach a node at random, and each takes a random time to process (M/M/1). The response takes 1 / (1 - load) times as long as the processing: twice as long at 50 % load, ten times at 90 %.";
    QUEUE_SOURCE = "Erlang's M/M/1 queue; Kleinrock, Queueing Systems, 1975";
    BATCHING = "Many operations in one message";
    BATCHING_ABOUT = "A message costs the node 1 ms, and each operation in it another 0.02 ms, so a batch spreads that 1 ms over many operations. But a batch takes time to fill: throughput is paid for with latency.";
    BATCHING_SOURCE = "The model itself: b / (1 + 0.02 b) operations per millisecond, a wait of (b - 1) / 2 gaps";
    ELECTIONS = "Who stands for election first";
    ELECTIONS_ABOUT = "Raft's servers wait a random time before they start an election. The more servers there are, the sooner one of \
        them does. With slower messages, others may become candidates before they hear from the first, which can split the vote.";
    ELECTIONS_SOURCE = "Ongaro, Consensus: Bridging Theory and Practice, 2014, chapter 9";

    // Each figure, and why it may differ.
    setting(store, r, w) = "{store}, R = {r}, W = {w}";
    reads_current(setting, ms) = "{setting}: reads current {ms} ms after the acknowledgement";
    YMMR_SHAPE = "The shape parameter is 3.5 here, as in the authors’ simulator, although their text says 3.35.";
    latency(setting, kind) = "{setting}: {kind}, p99.9 in ms";
    ONE_PERCENT_LOW = "Running the model for 200 million trials gives 32.94, so the published number is 1 % too low.";
    YMMR_AS_PRINTED = "YMMR with the shape 3.35, R = 1, W = 1: reads current 0 ms after the acknowledgement";
    MISPRINT = "The published shape parameter must be a misprint: its result is further off than chance can explain.";
    STALE_WHERE_QUORUMS_MEET = "stale reads with R + W > N, in all of these stores, at any time";
    quantile(store) = "{store}, R = 1, W = 1: t in ms at which 99.9 % of reads are current";
    FIRST_CROSSING = "The paper's number is too low. Its authors tried one value after another, and stopped as soon as 50,000 trials \
        happened to give 99.9 %. The next line does what the paper did.";
    first_found(store) = "{store}, R = 1, W = 1: mean t in ms at which a sweep first finds 99.9 %";
    sweeps(step) = "200 sweeps in steps of {step} ms, with 50,000 trials in each step; the paper ran one such sweep.";
    BY_THE_MODEL = "This number isn’t in the paper; it comes from the model.";
    STALE_WITH_MAJORITIES = "LNKD-DISK, R = 2, W = 2: stale reads 0 ms after the acknowledgement";
    within_one_version(n, r, w) = "N = {n}, R = {r}, W = {w}: reads within 1 version";
    within_versions(n, r, w, k) = "N = {n}, R = {r}, W = {w}: reads within {k} versions";
    downtime(percent, unit) = "downtime per year at {percent} % availability, in {unit}";
    YEAR = "By the formula, with 365.25 days in a year.";
    felt_downtime(up) = "downtime a client sees per year, in days, if the node is up for {up} s and down for 1 s on average";
    MTBF = "MTBF / (MTBF + MTTR), measured with a node that crashes and restarts.";
    k_of_n_up(k, n, p) = "{k} of {n} nodes up, each with probability {p}, by the formula";
    served_by_k_of_n(k, n, p) = "operations served by {k} of {n} replicas, each up with probability {p}";
    BOTH_NEEDED = "Two nodes are worse than one if both have to be up.";
    MOSTLY_DOWN = "If each node is down more than half the time, a majority is available less often than a single node.";
    first_candidate(live) = "mean share of the spread that has passed when the first of {live} servers stands for election";
    split_votes(live, servers, latency) = "split votes, {live} of {servers} servers up, one-way latency {latency} % of the spread";
    response_time(load) = "response time as a multiple of the work, at {load} % load";
    LONG_MEMORY = "On a busier node, long queues take longer to clear, so a reliable average needs more operations.";
    batch_throughput(batch) = "most operations per millisecond, batches of {batch}";
    batch_wait(batch) = "added wait in ms, batches of {batch}, 20 arrivals in a millisecond";
    keys_moved(scheme) = "{scheme}: keys on a different node after a fifth node joined under load";
    IN_A_CLUSTER = "Measured in a running cluster.";
    met_a_slow_node(count) = "queries that hit a slow node, with {count} nodes that are each slow 1 % of the time";
    job_on_one_node(communication) = "a job with {communication} communication, 1 node, in µs";
    job(communication, count) = "a job with {communication} communication, {count} nodes, in µs";

    // What a formula says, for the legend of a chart.
    LIGHT_FLOOR = "light’s round trip, and the extra delay";
    UTILISATION = "operations/s × work per operation";
    LOSS = "(1 − loss)²";
    SLOW_SHARE = "1 − (1 − p)ⁿ";
    RANDOM_WORK = "round trip + work / (1 − load)";
    SEVERAL_WORKERS = "round trip + work × (1 + C / (workers × (1 − load))), where C is Erlang’s chance that all workers are busy";
    CONSTANT_WORK = "round trip + work × (1 + load / (2 (1 − load)))";

    // What a sweep can turn.
    DISTANCES = "Distances";
    NODES = "Nodes";
    KEYS = "Keys";
    CLIENTS = "Clients";
    NETWORK = "Network";
    READ_SHARE = "Share of reads among reads and writes";
    ZIPF = "Favourite keys (Zipf)";
    setting_of(whose, title) = "{whose}: {title}";
    runs_that_broke(promise) = "Runs that broke: {promise}";

    // What is wrong with a sweep.
    expected_whole(knob, least, most, found) = "{knob}: expected a whole number from {least} to {most} and found “{found}”";
    expected_number(knob, least, most, found) = "{knob}: expected a number from {least} to {most} and found “{found}”";
    expected_choice(knob, choices, found) = "{knob}: expected one of {choices} and found “{found}”";
    expected_step(knob) = "{knob}: expected a step above 0 after `by`";
    expected_values(knob) = "{knob}: expected values such as 0, 1, 5 or 1..9";
    no_such_knob(knob, all) = "there is no “{knob}” to change here; there are {all}";
    ONE_KNOB_OR_TWO = "a sweep changes one knob or two";
    TWO_KNOBS_ALIKE = "choose two different knobs";
    count_of_values(knob, most, found) = "{knob}: expected from 1 to {most} values and found {found}";
    count_of_seeds(most, found) = "expected from 1 to {most} seeds and found {found}";
    count_of_measures(most, found) = "expected 1 to {most} measures and found {found}";
    no_such_promise(name) = "there is no promise called “{name}”";
    LENGTH_OF_RUN = "a run has to last longer than 0, and at most a day";
    too_many_runs(runs, most) = "that makes {runs} runs; {most} is the limit";
    with_values(values, problem) = "with {values}: {problem}";

    // What else can go wrong.
    no_such_figures(group) = "there are no figures called “{group}”";
    no_such_form(form) = "there is no form called “{form}”";
    CANT_BEGIN = "a run can't begin";

    // Operations of a history that is drawn: in full, and as short as can be.
    SHIVIZ = "ShiViz log";
    log_ends(at) = "The log ends at {at}: it has no room for more events.";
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
    never_answered(call) = "{call}, never answered";
    found(call, value) = "{call}: {value}";
    found_set(call, values) = "{call}: {{{values}}}";
    found_another(call) = "{call}: it was something else";
    refused(call) = "{call}, refused";
    unknown(call) = "{call}, outcome unknown";
}

// Assignments.
texts! {
    A_TASK = "Change who decides and where the machines are until you meet every goal. Hand in your answer on the course page.";
    NOTHING_IS_LOST = "No acknowledged write is lost or overwritten";
    WRITES_GO_ON = "Somebody can still write";
    WRITES_ARE_QUICK = "99 of 100 writes are quick";
    NO_TASK = "expected the link of a task, with #/task/ in it";
    DAMAGED_TASK = "the link of this task is incomplete or damaged";
    not_allowed(part) = "The task doesn’t allow changing {part}.";
    cant_be_replayed(why) = "Can’t be replayed: {why}.";
    bad_goal(number, why) = "Goal {number} can’t be read: {why}.";
    TOO_BUSY = "Too much happens in this cluster to judge it. Use fewer machines or requests.";
    NO_ANSWER_AT_ALL = "no request was answered";
    measure_is(measure, value) = "{measure} is {value}";
    not_measured(measure) = "nothing was measured for {measure}";
    without(lost, measured) = "without {lost}, {measured}";
    machines_in(count, site) = "{count} in {site}";
    MACHINE = "machine";
    NO_TOKENS = "No answers were found in this text. An answer begins with “netsplit:”.";
    line_without_token(line, text) = "line {line} has no token, so it was not graded: “{text}”";
    damaged_token(line, text) = "line {line} has a damaged token, so it was not graded: “{text}”";
    lines_without_token(count, line, text) = "{count} lines have text but no token, so check them for missed submissions. The first is line {line}: “{text}”";
    EDITED = "This token was edited or cut short: its check letters don’t match its name and run.";
}

pub(crate) const PARTS: [&str; 5] =
    ["the protocol", "the machines", "the network", "the clients", "the faults"];
pub(crate) const TRIALS: [&str; 3] =
    ["when nothing fails", "when any one machine fails", "when any one site fails"];
