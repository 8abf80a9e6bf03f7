//! The headline's sentences about the health of shards. See [`crate::state::page::emphasis`] for the brackets.

use netsplit_texts::texts;

texts! {
    SHARD = "shard";
    KEY = "key";
    CLIENT = "client";
    FOLLOWER = "follower";
    BACKUP = "backup";
    IS = "is";
    ARE = "are";
    HAS = "has";
    HAVE = "have";
    shard(letter) = "Shard {letter}";
    shards(letters) = "Shards {letters}";
    of_shard(letter) = "shard {letter}";
    of_shards(letters) = "shards {letters}";
    EVERY_SHARD = "every shard";

    sentence(problem, reason) = "«{problem}»{reason}.";
    reason(fault) = ": {fault}";
    only_one_is_left(node, needed, replicas) = ": only {node} is left⟦. It has a replica, but serving needs {needed} of {replicas}⟧";
    only_replica_is_down(node) = ": its only replica is on {node}⟦, which is down⟧";

    // Problems
    lost_its_majority(shard) = "{shard} has lost its majority";
    lost_their_majorities(shards) = "{shards} have no majority";
    elects_a_leader(shard) = "{shard} is electing a leader";
    elect_leaders(shards) = "{shards} are electing leaders";
    failing_over(shards, is) = "{shards} {is} failing over";
    has_no(shards, has, role) = "{shards} {has} no {role}";
    lacks_backups(shards, has) = "{shards} {has} too few backups to commit";
    has_no_quorum(shards, has) = "{shards} {has} no quorum";
    is_unavailable(shards, is) = "{shards} {is} unavailable";
    is_unreachable(shards, is) = "{shards} {is} unreachable";
    is_unstable(shards, is, role) = "{shards} {is} unable to keep a {role}";
    is_cut_off_from(clients, is, shards) = "{clients} {is} cut off from {shards}";
    waits_for_handover(shards, is) = "{shards} {is} waiting for a handover";
    lost_a_replica(shards, has) = "{shards} {has} lost a replica";
    is_being_repaired(shards, is) = "{shards} {is} being repaired";

    // The second line
    some_keys(count, all) = "{count} of {all}";
    more_keys(count) = "another {count}";
    AND = ", and ";
    cant_be_written(keys) = "{keys} can’t be written";
    cant_be_read(keys) = "{keys} can’t be read";
    is_partly_available(keys, is) = "{keys} {is} only partly available";
    meanwhile(fault) = "Meanwhile, {fault}.";
    READS_STILL_WORK = "Reads still work.";
    WRITES_STILL_WORK = "Writes still work.";
    PROMOTE_A_BACKUP = "Promote a backup to continue.";
    NO_OTHER_COPY = "No running node has a copy of its keys.";
    NO_OTHER_COPIES = "No running node has a copy of their keys.";
    COPIES = "Other nodes copy the keys from the remaining replicas.";
    ITS_REPLICAS_SERVE = "Its other replicas keep serving.";
    THEIR_REPLICAS_SERVE = "Their other replicas keep serving.";
    elected_a_leader(shard) = "{shard} elected a new leader.";
    elected_leaders(shards) = "{shards} elected new leaders.";
    has_a_new_primary(shard) = "{shard} has a new primary.";
    have_new_primaries(shards) = "{shards} have new primaries.";
    moved_to(client, node) = "{client} moved to {node}.";
    moved_to_other_nodes(clients) = "{clients} moved to other nodes.";

    // No faults
    ONE_AT_EACH_SITE = "⟦, one at each site⟧";
    one_leader(followers, places) = "Each shard has «1 leader and {followers}»{places}.";
    one_primary(backups, places) = "Each shard has «1 primary and {backups}»{places}.";
    equal_replicas(count, places) = "Each shard has «{count} replicas»{places}.";
    replicas_vary(fewest, most) = "The shards have «{fewest} to {most} replicas».";
    ONE_COPY = "Each shard is stored on «only one node».";
    LEADER_MEANS = "The leader orders the shard’s writes, and the followers copy them.";
    PRIMARY_MEANS = "The primary orders the shard’s writes, and the backups copy them.";
    LEADERLESS_MEANS = "There is no leader, so any replica can accept a write.";
    ONE_COPY_MEANS = "If that node crashes, the shard’s keys are unavailable.";
}
