//! The texts of the comparison of all modes.

use netsplit_texts::texts;

pub(super) const COLUMNS: [[&str; 2]; 6] = [
    ["Read", "ms"],
    ["Write", "ms"],
    ["Fresh", "reads"],
    ["Served", "in 1 s"],
    ["Lost", "writes"],
    ["Overwritten", "writes"],
];

texts! {
    WITHOUT_FAULTS = "Without faults";
    WITH_OWN_FAULTS = "With this run’s faults";
    WITH_SITE_CUT_OFF = "With the leader’s site cut off";
    WITH_LEADER_CUT_OFF = "With the leader cut off";
    with_place_cut_off(place) = "With {place} cut off";
    STALLED = "stalled";
    TOO_FEW = "too few";
    LINEARIZABLE = "linearizable";
    READ_YOUR_WRITES = "read-your-writes";
    CAN_BE_STALE = "can be stale";
    KEEPS_WRITES = "keeps every write";
    CAN_OVERWRITE = "can overwrite writes";
    CAN_LOSE = "can lose writes";
    CAN_LOSE_OR_OVERWRITE = "can lose or overwrite writes";
    NO_FAILOVER = "no failover";
    LEGEND = "Each tile is a cost, and a stronger colour is worse. Times in brackets leave out unserved requests, and “too few” replaces a share of a handful of requests. A linearizable mode behaves like a single copy, so it is never stale. A lost write was acknowledged and then discarded; an overwritten one was replaced by a concurrent write.";
    METHOD = "Each mode runs with its standard settings, the same first leader, and the final map and load from the start. The faults begin by 5 s, and requests are measured from then until 15 s. \
        Then links heal and nodes restart. Lost and overwritten writes are counted until 20 s.";
}

// How the runs differ from the scenario.
texts! {
    cut_off(place) = "The replays cut {place} off from the other nodes for 10 s.";
    cut_off_with_clients(node) = "The replays cut {node} and its clients off from the rest for 10 s.";
    own_faults(steps) = "The replays measure the 10 s after these steps: {steps}.";
    more_steps(count) = "and {count} more";
    SKIPS_EARLIER_FAULTS = "Earlier faults, and commands outside the latest outage, are left out.";
    LIFTS_LIMITS = "Clients send for the whole run.";
    CORRECTS_CLOCKS = "The clocks are correct in the runs without faults.";
    ADDS_FAILOVER = "Every client fails over to any site.";
    RAISES_TIMEOUTS = "The clients’ timeouts are raised to suit the delays.";
    NEWCOMERS_ARE_MEMBERS = "Added nodes are full members from the start, so writes may wait for them.";
    adds_client(node) = "This run has no client, so one is added next to {node}.";
    fails_without_faults(mode, why) = "Under {mode}, requests fail even without faults, because {why}.";
    guarantee_ends(mode) = "The guarantee of {mode} doesn’t cover this run’s faults, commands or clocks.";
    skips_slowdown(node) = "The slowdown of {node} is skipped, because it has no service time or flush time to multiply.";
    SKIPS_STEPS = "Scripted requests and changes to messages or timers are left out.";
    adds_load(rate) = "This run has no load, so each client sends {rate} requests per second, half of them writes.";
    more_replicas(count) = "Each shard gets {count} replicas, so that all modes have the same number.";
    other_leader(mode, node) = "Under {mode}, {node} has taken over before the faults begin.";
    no_leader(mode, node) = "Under {mode}, {node} gets the leader’s faults.";
    dropped(mode, steps) = "Under {mode}, these steps don’t apply: {steps}.";
}

// Why a mode can't run the scenario.
texts! {
    NOT_SHARDABLE = "This mode can’t be sharded here.";
    needs_nodes(count) = "This mode needs at least {count} nodes.";
    unsupported(kind) = "This mode doesn’t support the load’s “{kind}” requests.";
    NO_TRANSACTIONS = "This mode doesn’t support the load’s transactions.";
    TOO_MANY_EVENTS = "The run has too many events. Lower the load.";
    invalid(problem) = "This mode can’t run the scenario: {problem}.";
}

// The summary.
texts! {
    NONE_IS_FRESH_AND_AVAILABLE = "No mode stays both fresh and available during this fault.";
    NONE_IS_AVAILABLE = "No mode serves every request during this fault.";
    fresh_and_available(mode) = "During this fault, {mode} stays both fresh and available.";
    available(mode) = "During this fault, {mode} serves every request.";
    available_but_loses(mode) = "During this fault, {mode} stays fresh and available, but loses acknowledged writes.";
    recovers(mode) = "During this fault, {mode} stays fresh, and soon serves every request again.";
    weaker_modes_dont_help(served) = "Weaker guarantees don’t help here: no mode serves more than {served}% of requests.";
    latency_cost(requests, safe, weak) = "Without faults, {requests} take {safe} ms in the fastest linearizable mode, and {weak} ms in the fastest weaker one.";
    READS = "reads";
    WRITES = "writes";
    best_safe_mode(served, mode) = "The modes that stay linearizable serve at most {served}% of requests, as {mode} does.";
    serves_stale_reads(mode, served, stale) = "With {mode}, {served}% are served, but {stale}% of reads are stale.";
}
