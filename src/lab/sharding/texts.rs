//! The texts of sharding.

use netsplit_texts::texts;

texts! {
    shard_map_is_down(node) = "{node} keeps the shard map and is not running, so nobody can carry out this change.";
    LOOK_INSIDE_IT = "look inside it to find out more";
    refused(node, why) = "{node} refused this change: {why}.";
    shard_starts_at(key) = "starts at {key}";
    is_on_standby(node) = "{node} is on standby. Let it join the cluster first.";
    already_has_shard(node, shard) = "{node} already has shard {shard}";
    only_replica(shard) = "This is the only replica of shard {shard}. Move it instead.";
    has_to_stay(node) = "{node} keeps the shard map, so it has to stay.";

    node_joins(node) = "{node} joins the cluster.";
    too_many_nodes(most) = "A cluster can have at most {most} nodes.";
    needs_its_nodes(replicas) = "Each key has {replicas} replicas, so the cluster needs at least {replicas} nodes.";
    LAST_NODE = "The last node can’t be removed.";
}
