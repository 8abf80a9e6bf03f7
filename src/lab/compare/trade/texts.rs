//! The texts of the trade button, of the table of two designs, and of their headlines.

use netsplit_texts::texts;

texts! {
    KEEP_WRITES = "Keep every write";
    KEEP_SERVING = "Keep serving";
    KEEP_READS_FRESH = "Keep reads fresh";
    RESPOND_FASTER = "Respond faster";
    SERVE_MORE = "Serve more";
    REPLAY_WITHOUT_PRE_VOTE = "Replay without pre-vote";
    let_use(clients, place) = "Let {clients} use {place}";
    CLIENT = "client";
    OTHER_NODES = "other nodes";
    cut_off(place) = "Cut {place} off";
    copes(place) = "The cluster copes with one cut link. This cuts the other links of {place} too.";

    replays_with(design) = "Replays this run with {design}.";
    CLIENT_FAILOVER = "client failover";
    AUTOMATIC_FAILOVER = "automatic failover";
    CAUSES_AN_ELECTION = "Without pre-vote, the same faults cause an election.";
    in_the_first(until) = "In the first {until}";
    from_to(from, until) = "From {from} to {until}";
    so_far(period) = "{period}, so far";
    gain_but_price(period, gain, price) = "{period}, {gain}, but {price}.";
    only(period, change) = "{period}, {change}.";
    and(first, second) = "{first} and {second}";

    // A real difference
    fall(what, from, to) = "{what} fall from {from} to {to}";
    rise(what, from, to) = "{what} rise from {from} to {to}";
    after_a_heal(change) = "{change} after a heal";
    are_overwritten(writes, are) = "{writes} {are} overwritten";
    are_stale(percent) = "{percent}% of reads are stale";
    serves(new) = "throughput is {new}/s";
    take(requests, new) = "{requests} take {new}\u{a0}ms";
    visible_after(new) = "a write is visible everywhere after {new}\u{a0}ms";
    scan_asks(new, shards) = "a scan asks {new} {shards}";
    SHARD = "shard";
    SHARDS = "shards";
    needs(nodes) = "it takes {nodes}";
    has_replicas(replicas) = "each key has {replicas}";
    but_not(clause, old) = "{clause}, not {old}";
    instead_of(clause, old) = "{clause} instead of {old}";
    KEEPS_WRITES = "it now guarantees that writes are kept";
    KEEPS_FRESHNESS = "it now guarantees linearizability";
    RISKS_WRITES = "it no longer guarantees that writes are kept";
    RISKS_FRESHNESS = "it no longer guarantees linearizability";
    LOST_WRITES = "lost writes";
    OVERWRITTEN_WRITES = "overwritten writes";
    FAILED_REQUESTS = "failed requests";
    STALE_READS = "stale reads";
    WRITES = "writes";
    READS = "reads";
    WRITE = "write";
    NODE = "node";
    REPLICA = "replica";
    IS = "is";
    ARE = "are";

    // The headline. See `crate::state::page::emphasis` for the brackets.
    sentence(clause) = "{clause}.";
    lead(sentence, rest) = "«{sentence}» {rest}";
    lead_because(clause, cause) = "«{clause}», because {cause}";
    BECAUSE_OF_LAG = "writes ⟦are acknowledged before they reach every replica⟧⦃reach some replicas late⦄.";
    BECAUSE_OF_CACHE = "a client’s cache serves them.";
    BECAUSE_OF_RACES = "the last of two concurrent writes wins.";
    scales(throughput, nodes) = "{throughput} times the throughput, for {nodes} times the nodes.";
    still_overloaded(reason) = "The cluster is still overloaded, because {reason}.";
    FRESH = "Reads are fresh.";
    NOTHING_IS_LOST = "No write is lost.";
    NO_GAIN = "No gain in this run.";
    NO_PRICE = "No downside in this run.";
    NO_CLEAR_PRICE = "No clear downside in this run.";
    NO_DIFFERENCE = "No measurable difference.";
    MAY_MATTER = "This change may matter after a fault, or under a higher load.";
    NODES_MAY_MATTER = "More nodes may matter after a fault, or under a higher load.";
    COMPARING = "Comparing the two designs…";
    are_slower(requests) = "{requests} are slower";
    are_faster(requests) = "{requests} are faster";
    REQUESTS_ARE_UNCHANGED = "Requests take as long as before.";
    with_and_without(period) = "{period}, with your move and without it.";

    // The headings
    BEFORE = "Before";
    NOW = "Now";
    REPLICATION = " replication";
    NO = "no ";
    SHARDED = "sharded";
    NO_CACHE = "no cache";
    cache_ms(lifetime) = "cache for {lifetime}\u{a0}ms";
    cache_s(lifetime) = "cache for {lifetime}\u{a0}s";
    setting(title, value) = "{title}: {value}";

    // The rows
    THROUGHPUT_TITLE = "Throughput";
    FAILED_TITLE = "Failed requests";
    WRITE_TITLE = "Time to write";
    READ_TITLE = "Time to read";
    VISIBLE_TITLE = "Time until visible";
    STALE_TITLE = "Stale reads";
    LOST_TITLE = "Lost writes";
    SHARDS_PER_SCAN_TITLE = "Shards per scan";
    MEAN = "mean";
    NODES_TITLE = "Nodes";
    AVAILABILITY = "Availability";
    CONSISTENCY = "Consistency";
    LATENCY = "Latency";
    EVERYWHERE = "everywhere (median)";
    REPLICAS_PER_KEY = "and replicas per key";
    of_offered(rate) = "of {rate}/s offered";
    linear(rate) = "linear: {rate}/s";
    out_of(count) = "of {count}";
    of_failed(count) = "of {count} failed";
    STALE = "stale";
    with_share(out_of, percent) = "{out_of} ({percent})";
    OVERWRITTEN = "overwritten";
    some_overwritten(count) = "{count} overwritten";
    UNCHECKED = "not measured";
    STALLED = "stalled";
    PER_SECOND = "/s";
    MS = "\u{a0}ms";
    MS_IF_SERVED = "\u{a0}ms if served";

    NO_WORKER = "The two designs couldn’t be compared, because the background job didn’t load. Check your connection, and change the design again.";
    CANT_TRY_SCALING = "Shards or more nodes couldn’t be tried, because a replay of this run needs over a million events. Reset the run, and raise the load earlier.";
    CANT_COMPARE = "One of the two designs couldn’t be replayed within a million events, so there is no table.";
}
