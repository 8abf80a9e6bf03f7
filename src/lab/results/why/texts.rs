//! The texts of the “Why?” panel. See [`crate::page::emphasis`] for the brackets.

use netsplit_texts::texts;

pub(crate) use crate::texts::PRIMARY;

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
    EARLIER_ONES = "Earlier losses are listed in the Guarantees tab.";

    ONE_ENTRY = "1 entry";
    entries(count) = "{count} entries";
    will_drop(node, entries, leader, doom) = "{node}’s log has {entries} that {doom}, because the new leader, {leader}, has a different log.";
    has_dropped(node, leader) = "{node} has replaced its old entries with {leader}’s.";

    sentence(clause) = "{clause}.";
    so_cant_reach(fault, node) = "{fault}⟦, so the write can’t reach {node}⟧";
    LAG = "Replication lag⟦: one replica doesn’t have the write yet⟧";
    lag_to(node) = "Replication lag⟦: the write hasn’t reached {node} yet⟧";
    cache_is_old(client) = "{client}’s cache holds an old value";
    writes(key, value) = "writes «{key}\u{a0}=\u{a0}{value}»";
    writes_acknowledged(key, value) = "writes «{key}\u{a0}=\u{a0}{value}»⟦, acknowledged⟧";
    reads(key, value) = "reads «{key}\u{a0}=\u{a0}{value}»";
    reads_nothing(key) = "finds «{key} empty»";
    asks_to(call) = "asks to «{call}»";
    fails_to(call) = "fails to «{call}»";
    writes_but_is_discarded(key, value) = "writes «{key}\u{a0}=\u{a0}{value}», acknowledged but discarded";
    holds(key, value) = "holds «{key}\u{a0}=\u{a0}{value}»";
    holds_nothing(key) = "has «no value for {key}»";
    is_violated(guarantee, what) = "{guarantee} is violated{what}";
    read_stale(client) = ": {client} read a stale value";
    read_went_back(client) = ": {client}’s read went back in time";
    read_made_up(client) = ": {client} read a value that no client wrote";
    still_differ(one, other) = ": {one} and {other} still differ";
    stamped_by(node, value) = "{node} timestamped {value} with its faulty clock. ";
    older_timestamp(later, earlier, gap) = "{later} was written after {earlier}, but its timestamp is {gap} older, so last-write-wins kept {earlier}.";
    not_applied_yet(node) = "The read was served by {node}, which hadn’t applied the write when the read began.";
    read_from_cache(client) = "{client} read from its own cache, which didn’t have the write yet.";
    forgot_after_wipe(node) = "{node} lost the write when its disk was wiped, and then served the read without it.";
    old_leader_took_write(role, old, new) = "The old {role}, {old}, committed the write after {new} had replaced it, so {new} didn’t have it.";
    old_leader_served_read(role, old, new) = "The old {role}, {old}, kept serving reads after {new} had replaced it and accepted the write.";
    read_siblings(client) = ": {client} read several values";
    SIBLINGS = "Neither write had seen the other, so the cluster kept both as siblings. A linearizable register holds only one value.";
    later_read_proves(value) = " The two writes were concurrent, but the later read shows that {value} came last.";
    MADE_UP = "A Byzantine node made the value up, and the protocol trusted it.";
    NOTHING_REPAIRS = "The cluster is idle and no link is cut, but nothing brings the two replicas back in sync.";
    NO_FAULT_NEEDED = " «No fault is needed» to violate this guarantee.";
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
    stale(client) = "{client} read a stale value";
    stale_and_violated(client) = "Linearizability is violated: {client} read a stale value";
    behind(writes) = "⟦, {writes} behind⟧";
    read_began_after(gap) = "The read began {gap} after the write was acknowledged.";
    NO_PROOF = "That write was concurrent with the one that the read returned, so this read alone doesn’t violate linearizability.";
    write_is_lost(client) = "Durability is violated: {client}’s ⟦acknowledged ⟧write is lost";
    write_will_be_lost(client, will) = "{client}’s acknowledged write {will} be lost";
    takes_over(role) = "becomes {role}";
    LOSES_THE_WRITE = "loses the write";
    KEEPS_OLDER_VALUE = "keeps an older value";
    lagged_at_failover(new, role) = "{new} became {role} before the write had been replicated to it.";
    accepted_after_failover(old, gap, new, role) = "The old {role}, {old}, committed the write {gap} after {new} had replaced it.";
    write_is_overwritten(client) = "{client}’s acknowledged write was overwritten⟦ by a concurrent write⟧";
    THEN_OVERWRITTEN = "⟦, overwritten⟧";
    NEWER_TIMESTAMP = "⟦, wins⟧";
    last_write_wins(winner) = "{winner}’s write was accepted by replicas that hadn’t seen the other one, and it has the newer timestamp.";
    OVERWRITING_IS_EXPECTED = "This is expected: last-write-wins keeps only one of two concurrent writes.";
    is_waiting(client, kind, time) = "{client}’s {kind} has been waiting for {time}";
    was_refused(client, kind) = "{client}’s {kind} was refused";
    timed_out(client, kind, time) = "{client}’s {kind} timed out after {time}";
    was_slow(client, kind, time) = "{client}’s {kind} took {time}";
    has_no_result(client, kind) = "{client}’s {kind} ended without a result";
    not_served_because(reason) = "The request isn’t served, because {reason}.";
    refusal(why) = " The reason given was “{why}”.";
    outcome_unknown(client) = " {client} can’t know whether it took effect.";
    NO_LEADER_YET = "The cluster hadn’t elected its first leader yet.";
    NO_RESULT_IN_TIME = "The cluster didn’t complete the request in time.";
    ONLY_AVAILABILITY = "An unserved request costs availability, but by itself it violates no consistency guarantee.";

    FAULT = "Fault";
    NO_FAULT = "Delay";
    OPERATOR = "Operator";

    replay_with(protocol) = "Replay with {protocol}";
    PRICE_MAJORITY = "In return, every write waits for a majority.";
    PRICE_LEADER = "In return, writes go through one leader.";
    PRICE_BACKUPS = "In return, writes wait for backups.";
    PRICE_STALE_READS = "Reads can still be stale.";
    PRICE_MINORITY = "It needs only a majority, but elections take time.";
    PRICE_CONSISTENCY = "It doesn’t guarantee linearizability.";
}
