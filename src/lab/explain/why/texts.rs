//! The texts of the answers to “Why?”. See [`crate::state::page::emphasis`] for the brackets.

use netsplit_texts::texts;

texts! {
    WRITE = "write";
    SALE = "sale";
    will_be_lost(writes, will) = "{writes} {will} be lost";
    lost(writes) = "{writes} lost";
    overwritten(writes) = "{writes} overwritten";
    lost_and_more(writes, more, will) = "{writes} lost, {more} more {will} be";
    leader_lacks(leader) = "{leader} has taken over, and doesn’t have these writes. They are discarded when the other nodes resync from it.";
    confirmed_from(name, time) = "{name}’s writes, first acknowledged at {time}";
    at(time, why) = "At {time} {why}.";
    EARLIER_ONES = "Earlier losses are listed in the Results tab.";

    ONE_ENTRY = "1 entry";
    entries(count) = "{count} entries";
    will_drop(node, entries, leader, doom) = "{node}’s log has {entries} that {doom}, because the new leader, {leader}, has a different log.";
    has_dropped(node, leader) = "{node} has replaced its old entries with {leader}’s.";

    sentence(clause) = "{clause}.";
    holds(key, value) = "holds «{key}\u{a0}=\u{a0}{value}»";
    holds_nothing(key) = "has «no value for {key}»";
    is_violated(guarantee) = "{guarantee} is violated";
    is_violated_by(guarantee, what) = "{guarantee} is violated: {what}";
    read_stale(client) = "{client} read a stale value";
    read_went_back(client) = "{client}’s read went back in time";
    read_made_up(client) = "{client} read a value that no client wrote";
    still_differ(one, other) = "{one} and {other} still differ";
    stamped_by(node, value) = "{node} timestamped {value} with its faulty clock. ";
    older_timestamp(later, earlier, gap) = "{later} was written after {earlier}, but its timestamp is {gap} older, so last-write-wins kept {earlier}.";
    read_siblings(client) = "{client} read several values";
    SIBLINGS = "Neither write had seen the other, so the cluster kept both as siblings. A linearizable register holds only one value.";
    later_read_proves(value) = " The two writes were concurrent, but the later read shows that {value} came last.";
    MADE_UP = "A Byzantine node made the value up, and the protocol trusted it.";
    NOTHING_REPAIRS = "The cluster is idle and no link is cut, but nothing brings the two replicas back in sync.";
    NO_FAULT_NEEDED = " «No fault is needed» to violate this guarantee.";
    HAPPENS_ANYWAY = " «No fault is to blame»: this also happens in a replay without any faults.";
    SEVERAL_CAUSES = " No single fault is to blame: it still happens in a replay without any one of them.";
    LINEARIZABILITY_TITLE = "Linearizability";
    LINEARIZABILITY = "linearizability";
    READ_YOUR_WRITES_TITLE = "Read-your-writes";
    READ_YOUR_WRITES = "that clients read their own writes";
    MONOTONIC_READS_TITLE = "Monotonic-read consistency";
    MONOTONIC_READS = "monotonic reads";
    DURABILITY_TITLE = "Durability";
    DURABILITY = "that acknowledged writes survive";
    CONVERGENCE_TITLE = "Convergence";
    CONVERGENCE = "that the replicas converge";
    READ_ATOMICITY_TITLE = "Read atomicity";
    READ_ATOMICITY = "read atomicity";
    AGREEMENT_TITLE = "Agreement";
    AGREEMENT = "that only one value is chosen";
    FENCING_TITLE = "Fencing";
    FENCING = "that accepted tokens never decrease";
    MUTUAL_EXCLUSION_TITLE = "Mutual exclusion";
    MUTUAL_EXCLUSION = "that the lock has one holder within a lease";
    DELIVERY_ORDER_TITLE = "Delivery order";
    DELIVERY_ORDER = "the order of deliveries";
    SNAPSHOT_TITLE = "Snapshot consistency";
    SNAPSHOT = "that snapshots are consistent";
    NO_RETRACTION_TITLE = "The no-retraction guarantee";
    NO_RETRACTION = "that answers are final";
    CLOCK_CONDITION_TITLE = "The clock condition";
    CLOCK_CONDITION = "that timestamps follow happened-before";
    stale(client) = "{client} read a stale value";
    READ_BEGAN_IMMEDIATELY = "The read began as soon as the write was acknowledged.";
    read_began_after(gap) = "The read began {gap} after the write was acknowledged.";
    sent_first_but_newer(newer, older) = "{newer} was sent before {older}, but the cluster ordered it later, so it is the newer value.";
    NO_PROOF = "That write was concurrent with the one that the read returned, so this read alone doesn’t violate linearizability.";
    write_is_lost(client) = "{client}’s ⟦acknowledged ⟧write is lost";
    write_will_be_lost(client, will) = "{client}’s acknowledged write {will} be lost";
    accepted_after_failover(old, gap, new, role) = "The old {role}, {old}, committed the write {gap} after {new} had replaced it.";
    write_is_overwritten(client) = "{client}’s acknowledged write was overwritten⟦ by a concurrent write⟧";
    last_write_wins(client, kept, lost) = "{client}’s {kept} was accepted where {lost} hadn’t arrived yet, and it has the newer timestamp.";
    IN_SEQUENCE = " The writes count as concurrent for that reason, even though they didn’t overlap in time.";
    OVERWRITING_IS_EXPECTED = "This is expected: last-write-wins keeps only one of two concurrent writes.";
    is_waiting(client, kind, time) = "{client}’s {kind} has been waiting for {time}";
    was_refused(client, kind) = "{client}’s {kind} was refused";
    timed_out(client, kind, time) = "{client}’s {kind} timed out after {time}";
    was_slow(client, kind, time) = "{client}’s {kind} took {time}";
    has_no_result(client, kind) = "{client}’s {kind} ended without a result";
    not_served_because(reason) = "The request isn’t served, because {reason}.";
    was_not_served_because(reason) = "The request wasn’t served, because {reason}.";
    longest_part(part, time) = "Its longest step was “{part}”, which took {time}.";
    refusal(why) = " The reason given was “{why}”.";
    outcome_unknown(client) = " {client} can’t know whether it took effect.";
    NO_LEADER_YET = "The cluster hadn’t elected its first leader yet.";
    NO_RESULT_IN_TIME = "The cluster didn’t complete the request in time.";
    ONLY_AVAILABILITY = "An unserved request costs availability, but by itself it violates no consistency guarantee.";
    throughput_is_limited(reason, advice) = " Throughput is limited, because {reason}. {advice}";

    // Shards
    KEY = "key";
    shard_does(letter, what) = "Shard {letter} {what}";
    shard_is_unavailable(letter, keys) = "Shard {letter} is unavailable, with its {keys}";
    shard_is_read_only(letter, keys) = "Shard {letter} can’t write its {keys}";
    shard_is_unreadable(letter, keys) = "Shard {letter} can’t read its {keys}";
    shard_serves_partly(letter) = "Shard {letter} serves only some requests";
    shard_is_at_risk(letter) = "Shard {letter} has lost a replica";
    SERVES_NOTHING = "serves no requests";
    SERVES_ONLY_READS = "serves only reads";
    SERVES_ONLY_WRITES = "serves only writes";
    SERVES_PARTLY = "serves only some requests";
    SERVES_WITH_FEWER = "serves with fewer replicas";
    why_not_alone(role, needed, all, node) = "A shard’s {role} needs a majority: {needed} of its {all} replicas. {node} can’t tell whether the others have crashed or are only cut off. They might be accepting writes without it, so it must not serve alone.";
    why_no_majority(role, needed, all) = "A shard’s {role} needs a majority: {needed} of its {all} replicas. No replica reaches that many. If a minority could serve, two of them could accept conflicting writes.";
    why_election(role) = "The shard has no working {role}. Enough replicas are left to choose a new one, but they first wait for a timeout.";
    why_no_leader(role) = "Only the shard’s {role} accepts writes. It has no working {role}, and no other replica takes over by itself.";
    why_unstable(role) = "The shard keeps losing its {role} without a new fault, and its requests wait each time. Heartbeats may be lost or too late for the timeout.";
    WHY_NO_BACKUP = "The primary acknowledges a write only once enough backups have it, and it reaches too few of them.";
    WHY_NO_QUORUM = "A request needs replies from a quorum of the shard’s replicas, and too few of them can reach each other.";
    WHY_DOWN = "No running node has the shard’s keys. The other nodes hold only other shards, so they can’t serve these keys.";
    WHY_CUT_OFF = "The shard’s replicas can serve, but a request has to reach the right replica, and its response has to get back.";
    WHY_HANDOVER = "The shard has stopped serving, so that a new shard can take over its keys. Requests wait until that handover finishes or is aborted.";
    WHY_AT_RISK = "The remaining replicas are enough to serve, but the shard now tolerates fewer failures.";
    WHY_REPAIR = "The controller has given up on a node. Other nodes copy the shard’s keys from the remaining replicas, which keep serving meanwhile.";
    OTHER_SHARDS_SERVE = "Each shard has its own replicas, so other shards keep serving.";
}

// In a guided scene, instead of the stepper.
texts! {
    STALE_MEANS = "A read didn’t return the latest acknowledged write.";
    LOST_MEANS = "A write was acknowledged, but was later discarded.";
    OVERWRITTEN_MEANS = "A write was acknowledged, but a concurrent write to the same key replaced it.";
    UNSERVED_MEANS = "The store has refused a request, or hasn’t responded to it.";
    ASK_IN_THE_LAB = "To see why, open this run in the lab at the end of the scene.";
}
