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
    EARLIER_ONES = "Earlier losses are listed under “Look closer”, with the guarantees.";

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
    is_violated(guarantee) = "{guarantee} is violated";
    LINEARIZABILITY_TITLE = "Linearizability";
    LINEARIZABILITY = "linearizability";
    READ_YOUR_WRITES_TITLE = "The read-your-writes guarantee";
    READ_YOUR_WRITES = "that clients read their own writes";
    MONOTONIC_READS_TITLE = "The monotonic-reads guarantee";
    MONOTONIC_READS = "monotonic reads";
    DURABILITY_TITLE = "Durability";
    DURABILITY = "that acknowledged writes survive";
    CONVERGENCE_TITLE = "Convergence";
    CONVERGENCE = "that the replicas converge";
    READ_ATOMICITY_TITLE = "Read atomicity";
    READ_ATOMICITY = "read atomicity";
    is_expected(guarantee) = "This is expected: these settings don’t guarantee {guarantee}.";
    is_a_bug(guarantee) = "These settings should guarantee {guarantee}, so this is a bug in the protocol.";
    stale(client) = "{client} read a stale value";
    stale_and_violated(client) = "Linearizability is violated: {client} read a stale value";
    behind(writes) = "⟦, {writes} behind⟧";
    read_began_after(gap) = "The read began {gap} after the write was acknowledged.";
    NO_PROOF = "That write was concurrent with the one that the read returned, so this read alone doesn’t violate linearizability.";
    write_is_lost(client) = "Durability is violated: {client}’s ⟦acknowledged ⟧write is lost";
    write_will_be_lost(client, will) = "{client}’s acknowledged write {will} be lost";
    takes_over(role) = "becomes {role}";
    LOSES_THE_WRITE = "loses it";
    KEEPS_OLDER_VALUE = "keeps an older value";
    lagged_at_failover(new, role) = "The cause is replication lag: {new} didn’t have the write yet when it became {role}.";
    accepted_after_failover(old, gap, new, role) = "The old {role}, {old}, accepted the write {gap} after {new} had replaced it.";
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

    replay_with(protocol) = "Replay with {protocol}";
    PRICE_MAJORITY = "In return, every write waits for a majority.";
    PRICE_BACKUPS = "In return, writes wait for backups.";
    PRICE_STALE_READS = "Reads can still be stale.";
    PRICE_MINORITY = "It needs only a majority, but elections take time.";
    PRICE_CONSISTENCY = "It doesn’t guarantee linearizability.";
}
