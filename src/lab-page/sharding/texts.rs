//! The texts of sharding.

use netsplit_texts::texts;

use crate::widgets::panel::PanelTexts;
pub(crate) use crate::widgets::texts::{KEYS_OF_SHARD, and_more, place_of};

texts! {
    RANGES = "The keys are sorted and split into ranges. Each tick is a key, and a taller tick gets more requests.";
    RING = "Each key belongs to the next node clockwise.";
    OWNERS = "The keys are grouped by node, because hashing scatters their order.";
    map_version(version) = " shard map version {version}";
    OPERATIONS_PER_SECOND = " operations per second";
    NO_REPLICA_UP = ", no replica is up";
    replicas_up(up, all) = ", {up} of {all} replicas are up";
    shard_spoken(shard, owners, keys, load, up) = "{shard} {owners}: shard of {keys}, {load} operations per second{up}";
    the_keys(shards) = "Key space: {shards}";
    split_point(shard, key, before) = "Split point: {shard} begins at {key}, {before} ends before it";
    begins_at(key) = "begins at {key}";
    the_ring(shards, points) = "Hash ring: {shards}, {points} virtual nodes";
    ON_NODES = "nodes";
    LOAD = "load";
    per_second(load) = "{load} per s";
    REPLICAS_UP = "replicas up";
    move_from(node) = "Move from {node} to";
    shard(name) = "Shard {name}";
    ADD_REPLICA = "Add a replica on";
    REMOVE_REPLICA = "Remove the replica on";
    SPLIT_IN_MIDDLE = "Split in the middle";
    new_range(key) = "a new range begins at {key}";
    MERGE = "Merge";
    WITH_RANGE_BEFORE = "with the previous range";
    IN_THE_CLUSTER = "Cluster members";
    DRAGGING_COPIES = "Dragging a shard adds a replica";
    DRAGGING_MOVES = "Dragging a shard moves it";
    STANDING_BY_HEADING = "Standby nodes";
    NO_STANDBY_NODES = "None. Drag a node here to remove it from the cluster.";
    CRASHED = "crashed";
    PAUSED = "paused";
    STANDING_BY = "on standby";
    ONLY_CONTROLLER = "the only controller";
    CONTROLLER_LEADER = "leads the controller";
    CONTROLLER = "controller";
    JOIN = "Join";
    REMOVE = "Remove";
    LEAVE = "Leave";
    HOLDS_NOTHING = "empty";
    bytes(count) = "{count} bytes";
    knows_map(version) = " · has map version {version}";
    LEADS = ", leader";
    SEALED = ", about to be removed";
    arriving(share) = ", {share} transferred";
    NOT_HERE_YET = ", not transferred yet";
    replica_spoken(shard, state, bytes) = "Replica of shard {shard}{state}, {bytes} bytes";
    spoken_on(replica, node) = "{replica}, on {node}";
    MOVING_NOW = "Moves in progress";
    NOTHING_MOVES = "None.";
    STOPPING_OLD = "stopping the old replicas";
    rebuilt_on(nodes) = "rebuilt on {nodes}";
    NO_KEY = "no keys";
    keys_to(first, last) = "{first} to {last}";
    keys_and(first, second) = "{first} and {second}";
    keys_and_more(first, second, count) = "{first}, {second} and {count} more";
    BUSIEST = "Busiest node ÷ average";
    BUSIEST_MEANS = "The busiest node’s load divided by the average, over the whole run. 1 means that the load is even";
    VARIATION = "Coefficient of variation";
    VARIATION_MEANS = "The standard deviation of the nodes’ loads, divided by their mean. 0 means that the load is even";
    KEYS_MOVED = "Keys moved by the last change";
    KEYS_MOVED_MEANS = "Keys that are now on different nodes than before. Each new replica counts once";
    LEAST_MOVED = "Keys moved, ideally";
    LEAST_MOVED_MEANS = "The keys that a new node needs for an even spread, or all the keys of a node that leaves. With \
        few virtual nodes, a new node may get fewer";
    BYTES_MOVED = "Bytes moved by the last change";
    BYTES_MOVED_MEANS = "Size of the keys sent to other nodes";
    KEYS_AVAILABLE = "Keys readable now";
    KEYS_AVAILABLE_MEANS = "Keys with enough running replicas for a read. Cut links are ignored";
    WITH_ONE_DOWN = "With one node down";
    WITH_ONE_DOWN_MEANS = "Keys that could still be read if one node were down, averaged over all nodes";
    WITH_TWO_DOWN = "With two nodes down";
    WITH_TWO_DOWN_MEANS = "Keys that could still be read if two nodes were down, averaged over all pairs";
    QUERY_KEYS = "Multi-key queries";
    NO_QUERIES = "No queries yet.";
}

pub(crate) const SHARDS_TAB: PanelTexts =
    ["Shards", "The nodes that store each shard. Drag a shard to move it."];
