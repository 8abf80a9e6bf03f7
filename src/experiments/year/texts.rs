//! The texts of a year.

use netsplit_texts::texts;

texts! {
    are_down(requests, duration) = "{requests} are down {duration} a year";
    about(duration) = "about {duration}";
    WRITES = "Writes";
    READS = "Reads";
    DAY = "day";
    HOUR = "hour";
    MINUTE = "minute";
    SECOND = "second";
    UNDER_A_SECOND = "under a second";
    up(percent) = "{percent}% up";
    up_with_nines(percent, nines) = "{percent}% up: {nines}";
    ONE_NINE = "one nine";
    nines(count) = "{count} nines";
    ALWAYS_UP = "over 99.9999999% up";

    NEEDS_ITS_NODE = "needs its only node";
    NEEDS_BOTH = "needs both nodes";
    needs_all(nodes) = "needs all {nodes} nodes";
    NEEDS_ANY = "needs any one node";
    needs_some(count, nodes) = "needs {count} of {nodes} nodes";
    needs_node(name) = "needs {name}";
    because_a_write(need) = "because a write {need}";
    because_of_pauses(pause) = "mostly because a crash pauses writes for {pause} on average";
    only_serves_reads(name) = "only {name} serves reads";
    a_read(need) = "a read {need}";

    ALL_UP = "All up";
    down(count) = "{count} down";
    WORK = "work";
    FAIL = "fail";
    of_writes(result) = "writes {result}";
    some_fail(percent) = "{percent}% fail";
    FEW_FAIL = "under 1% fail";
    MOST_FAIL = "over 99% fail";
    sum(terms, sign, total) = "Writes are down for {terms} {sign} {total}.";
    pauses(duration) = "Failovers after crashes cause {duration} of the downtime.";
    FIXED_CLIENTS = "Client failover is off for some clients, so they stay with a node that is down.";
    ASSUMPTIONS = "This assumes independent crashes, no partitions, and a day for each repair.";

    too_many_nodes(most, nodes) = "A year plays every combination of failed nodes, so it is limited to {most} nodes. This design has {nodes}.";
    TOO_MANY_EVENTS = "This design has no year, because one of its runs needs over a million events. Try fewer shards or clients, or shorter timeouts.";
    invalid(problem) = "This design has no year, because it can’t be played: {problem}";
}
