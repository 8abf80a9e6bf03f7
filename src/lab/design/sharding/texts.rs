//! The texts of sharding.

use netsplit_texts::texts;

texts! {
    shard_map_is_down(node) = "This change can’t be applied, because {node} is the only controller and isn’t running.";
    WAITS_FOR_CONTROLLER = "This change waits until the controller has a leader.";
    refused(why) = "The controller refused this change: {why}.";
    shard_starts_at(key) = "starts at {key}";
    is_on_standby(node) = "{node} is on standby. Add it to the cluster first.";
    already_has_shard(node, shard) = "{node} already has a replica of shard {shard}.";
    is_down(node) = "{node} is down, so it can’t take a replica. Restart it first.";
    STILL_ARRIVING = "This replica is still being copied. You can move it once the copy has finished.";
    halves_stay(node, other) = "Both halves stay on {node}, because one of them would overload {other}. Add a node to take a half.";
    no_such_key(typed, last) = "There is no key “{typed}”. The keys are k1 to {last}.";
    only_replica(shard) = "This is the only replica of shard {shard}. Move it instead.";
    KEY = "key";
    hot_key_on(key, node) = "The hot key, {key}, is on {node}.";
    hot_key_in(key, shard) = "The hot key, {key}, is in shard {shard}.";
    keys_per_node(fewest, most) = "Nodes own {fewest} to {most} keys.";
    has_to_stay(node) = "{node} is the only controller, so it can’t leave the cluster.";
}
