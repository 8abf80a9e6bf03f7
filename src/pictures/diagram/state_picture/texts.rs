//! The words in the pictures of the nodes' state.

use netsplit_texts::texts;

texts! {
    LOGS = "Logs";
    index(number) = "index {number}";
    copies(count, all) = "on {count} of {all}";
    copies_of(entry, count, all) = "{entry} on {count} of {all}";
    COMMIT_POINT = "Up to the bar, known to be committed";
    NOTHING_COMMITTED = "No entry is known to be committed";
    with_commit_point(entry) = "{entry}, at its commit point";
}

texts! {
    QUORUMS = "Quorums";
    possessive(name) = "{name}’s";
    WRITE = "write";
    READ = "read";
    WRITE_BACK = "write-back";
    replicas(count, all) = "{count} of {all}";
    with_fallbacks(replicas, count) = "{replicas}, and {count} fallback";
    FALLBACK = "fallback node";
    overlap(nodes) = "The sets overlap in {nodes}";
    last_overlap(kind, nodes) = "The last read and {kind} overlap in {nodes}";
    NO_OVERLAP = "The sets don’t overlap";
    no_finished_write(client) = "No write had finished when {client} asked";
}

texts! {
    ACCEPTORS = "Acceptors";
    PROMISED = "promised";
    ACCEPTED = "accepted";
    promised(number) = "promised {number}";
    proposal(number) = "proposal {number}";
    accepted(value, number) = "{value} ({number})";
    NOTHING_CHOSEN = "Nothing is chosen yet";
    chosen(value) = "{value} is chosen";
    several_chosen(values) = "{values} are chosen";
    AND = " and ";
}

texts! {
    SNAPSHOT = "Snapshot";
    RECORDED = "recorded";
    BALANCE = "balance";
    CHANNEL_FROM = "sent by";
    RECORDING = "recording";
    NO_MESSAGES = "empty";
    IN_FLIGHT = "in flight";
    balance(amount) = "balance {amount}";
    from(node, contents) = "{node}: {contents}";
    total(balances, in_flight, total) = "{balances} in balances + {in_flight} in flight = {total}";
    so_far(total) = "So far, {total}";
    NOTHING_RECORDED = "Nothing is recorded yet";
}

texts! {
    COUNTERS = "Counter at";
    ENTRY = "entry";
    TOTAL = "total";
    entry(node, count) = "{node}: {count}";
    total_is(count) = "total {count}";
}
