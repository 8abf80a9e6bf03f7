//! The texts of the trade button and of the table of two designs.

use netsplit_texts::texts;

texts! {
    KEEP_WRITES = "Keep every write";
    KEEP_SERVING = "Keep serving";
    KEEP_READS_FRESH = "Keep reads fresh";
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
    gain_but_price(period, gain, price) = "{period}, {gain}, but {price}.";
    only(period, change) = "{period}, {change}.";
    and(first, second) = "{first} and {second}";
    fall(what, from, to) = "{what} fall from {from} to {to}";
    rise(what, from, to) = "{what} rise from {from} to {to}";
    after_a_heal(change) = "{change} after a heal";
    take_instead(requests, new, old) = "{requests} take {new} instead of {old}";
    RISKS_WRITES = "it no longer guarantees that writes are kept";
    RISKS_FRESHNESS = "it no longer guarantees linearizability";
    LOST_WRITES = "lost writes";
    FAILED_REQUESTS = "failed requests";
    STALE_READS = "stale reads";
    WRITES = "writes";
    READS = "reads";

    BEFORE = "Before";
    NOW = "Now";
    REPLICATION = " replication";
    NO = "no ";
    FAILED_TITLE = "Failed requests";
    STALE_TITLE = "Stale reads";
    LOST_TITLE = "Lost writes";
    LATENCY_TITLE = "Time to write";
    AVAILABILITY = "Availability";
    CONSISTENCY = "Consistency";
    LATENCY = "Latency";
    out_of(count) = "of {count}";
    AFTER_A_HEAL = "after a heal";
    STALLED = "stalled";
    reads(latency) = "reads {latency}";

    BAD_LINK = "The part of this link that names the previous design is damaged, so the table of both designs is missing. Ask for the link again.";
    CANT_COMPARE = "One of the two designs couldn’t be replayed within a million events, so there is no table.";
}
