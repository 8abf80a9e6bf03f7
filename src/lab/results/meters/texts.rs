//! The texts of the meters.

use netsplit_texts::texts;

texts! {
    LATENCY = "Latency";
    CONSISTENCY = "Consistency";
    AVAILABILITY = "Availability";
    MEAN = "mean";
    TO_DELIVER = "to deliver";
    TO_DECIDE = "to decide";
    MEAN_OF_WRITES = "mean of writes";
    MEAN_OF_READS = "mean of reads";
    TIME_TO_DELIVER = "time to deliver locally";
    TIME_TO_DECIDE = "time to decide";
    AGREEMENT = "agreement";
    NO_LOST_UPDATES = "no lost updates";
    FENCING = "fencing";
    MUTUAL_EXCLUSION = "mutual exclusion";
    DELIVERY_ORDER = "Delivery order";
    OF_BROADCASTS = "of all broadcasts";
    CLOCKS = "Clocks";
    SNAPSHOTS = "Snapshots";
    CLOCK_CONDITION = "clock condition";
    CONSISTENT_SNAPSHOT = "consistent snapshot";
    NO_RETRACTION = "no retraction";
    FRESH_READS = "reads that are fresh";
    SERVED = "served within 1 s";
    last_seconds(count) = "last {count}\u{a0}s";
    SHARD = "shard";
    KEY = "key";
    excluding(quantity, shards) = "{quantity}, excluding {shards}";

    STALLED = "stalled";
    BEFORE = "before";
    MEASURING = "measuring…";
    NO_WRITES = "no writes yet";
    ONLY_REFUSALS = "only refusals";
    NO_READS = "no reads yet";
    NO_CHECKED_READS = "no reads to check";
    UNCHECKED_READS = "not measured for this data";
    NOT_COMPARABLE = "not comparable";
    NO_REQUESTS = "no requests yet";
    CLIENT = "client";
    unserved(clients) = "{clients} unserved";
    waiting(clients) = "{clients} waiting";
    FORGED_READ = "forged read";
    by_kind(writes, reads) = "writes {writes}%, reads {reads}%";
    of_side(side, text) = "{side}: {text}";
    CONFLICT = "conflict";
    BETWEEN_WRITES = "between writes";
    conflict(key) = "conflict on {key}";
    conflicts(count) = "conflicts on {count} keys";
    lost(count) = "{count} lost";
    overwritten(count) = "{count} overwritten";

    ALL_CLIENTS = "All";
    OUTAGE = "outage";
    WRITES = "writes";
    READS = "reads";

    // Flags.
    election(name) = "Election: {name}";
    failover(name) = "Failover: {name}";

    spoken_sides(a, b) = "A {a}, B {b}";
    spoken_count(count) = "Acknowledged writes: {count}";

    THROUGHPUT = "Throughput";
    AGAINST_OFFERED = "served against offered";
    OFFERED = "offered";
    SERVED_RATE = "served";
    each_node_handles(rate) = "Each node handles {rate} messages/s";
    not_served(rate) = "{rate}/s not served";
    skew_flag(node, offset) = "Skew: {node} {offset}";
    drift_flag(node, rate) = "Drift: {node} {rate}";
    drop_flag(message) = "Drop {message}";
    duplicate_flag(message) = "Duplicate {message}";
    delay_flag(message) = "Delay {message}";
    DELAY_REPLICATION = "Delay replication";
    RESTORE_REPLICATION = "Restore replication";
    loss_flag(percent) = "Loss {percent}";
    duplication_flag(percent) = "Duplication {percent}";
    reordering_flag(percent) = "Reordering {percent}";
    add(client) = "Add {client}";
    load_from_to(from, to) = "Load {from} to {to}";
    load_to(rate) = "Load to {rate}";
    move_site(site) = "Move {site}";
    move_to(city) = "Move to {city}";
}
