//! The words on a node's tile and in the legend.

use netsplit_texts::texts;

texts! {
    // Tiles
    NEW_LEADER = "new leader";
    COPYING = "copying";
    COPIED = "copied";
    for_shards(shards) = "for {shards}";
    STANDBY = "standby";
    leads(shards) = "leads {shards}";
    follows(shards) = "follows {shards}";
    SHARD = "shard";
    more(replicas) = "+{replicas}";
    BUSY = "busy";
    per_second(rate) = "{rate}/s";

    // For screen readers
    spoken_leader(shard) = "{shard} as leader";
    spoken_copying(shard, percent) = "{shard} ({percent:.0}% copied)";
    spoken_obstacle(shard, obstacle) = "{shard} ({obstacle})";
    holds_shards(shards) = "holds shards {shards}";
    SPOKEN_STANDBY = "on standby outside the cluster";
    SPOKEN_CONTROLLER = "member of the controller";

    // The legend
    LEADER = "leader";
    LEADER_BRIEFLY = "leader: takes writes";
    LEADER_IN_FULL = "leader: takes the shard’s writes";
    FOLLOWER = "follower";
    FOLLOWER_IN_FULL = "follower: copies the leader";
    REPLICA = "replica";
    REPLICA_IN_FULL = "replica: one copy of a shard";
    ONLY_COPY = "only copy";
    ONLY_COPY_IN_FULL = "a shard’s only copy";
    CANNOT_SERVE = "can’t serve";
    LOAD = "load";
    CONTROLLER = "controller";
    CONTROLLER_IN_FULL = "controller: assigns the shards";
    LINKS_HINT = "Select a node to see its links.";
}
