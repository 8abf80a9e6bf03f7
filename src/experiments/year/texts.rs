//! The texts of a year.

use netsplit_texts::texts;

texts! {
    writes_are_down(duration) = "Writes are down {duration} a year";
    at_most(duration) = "at most {duration}";
    about(duration) = "about {duration}";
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
    because_of_pauses_and(need) = "because crashes pause writes, and a write {need}";
    because_of_only_site(site) = "mostly because all nodes fail together when {site} does";
    because_of_site(nodes, all, site) = "mostly because {nodes} of the {all} nodes fail together when {site} does";
    because_of_sites_and(need) = "mostly because whole sites fail, and a write {need}";
    BECAUSE_OF_SITES = "mostly because whole sites fail";
    ALWAYS_OVERLOADED = "because the nodes can’t keep up with the load";
    OVERLOADED_AFTER_CRASH = "because after a crash the other nodes can’t keep up with the load";
    ALWAYS_SLOW = "because requests take over 1 s";
    SLOW_AFTER_CRASH = "because after a crash requests take over 1 s";
    NO_PROMOTION = "because no one promotes a backup when the primary is down";
    only_serves_reads(name) = "only {name} serves reads";
    a_read(need) = "a read {need}";

    ALL_UP = "All up";
    down(count) = "{count} down";
    FAILED_SITE = "mostly a site";
    WORK = "work";
    FAIL = "fail";
    of_writes(result) = "writes {result}";
    some_fail(percent) = "{percent}% fail";
    FEW_FAIL = "under 1% fail";
    MOST_FAIL = "over 99% fail";
    sum(terms, total) = "Writes are down for {terms} = {total}.";
    pauses(duration) = "Failovers after crashes cause {duration} of the downtime.";
    FIXED_CLIENTS = "Client failover is off for some clients, so they stay with a node that is down.";
    BOUND = "Dead nodes aren’t replaced in these runs, so the real downtime is shorter.";
    LEFT_OUT = "A year leaves out partitions, lost disks, bugs and catching up.";
    UNDER_A_TENTH = "under 0.1";
    urgent(count) = "{count} end an outage";

    too_many_nodes(most, nodes) = "A year plays every combination of failed nodes, so it is limited to {most} nodes. This design has {nodes}.";
    TOO_MANY_EVENTS = "This design has no year, because one of its runs needs over a million events. Try fewer shards or clients, or shorter timeouts.";
    NO_RECOVERY = "This design has no year, because its requests keep failing after a crashed node has restarted.";
    invalid(problem) = "This design has no year, because it can’t be played: {problem}";
}
