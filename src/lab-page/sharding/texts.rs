//! The texts of sharding.

use netsplit_texts::texts;

use crate::widgets::panel::PanelTexts;
pub(crate) use crate::widgets::texts::{KEYS_OF_SHARD, and_more, place_of};

texts! {
    RANGES = "Keys in order, cut into ranges. Each tick is a key: the taller the tick, the more requests that key gets.";
    RING = "Each key belongs to the next node clockwise.";
    OWNERS = "Keys grouped by node: hashing has mixed up their order.";
    map_version(version) = " map version {version}";
    OPERATIONS_PER_SECOND = " operations per second";
    NO_REPLICA_UP = ", no replica is up";
    replicas_up(up, all) = ", {up} of {all} replicas are up";
    shard_spoken(shard, owners, keys, load, up) = "{shard} {owners}: shard of {keys}, {load} operations per second{up}";
    the_keys(shards) = "The keys: {shards}";
    split_point(shard, key, before) = "Split point: {shard} begins at {key}, {before} ends before it";
    begins_at(key) = "begins at {key}";
    the_ring(shards, points) = "The ring: {shards}, {points} virtual nodes";
    ON_NODES = "on";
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
    WITH_RANGE_BEFORE = "with the range before it";
    IN_THE_CLUSTER = "In the cluster";
    DRAGGING_COPIES = "Dragging a shard copies it";
    DRAGGING_MOVES = "Dragging a shard moves it";
    STANDING_BY_HEADING = "Standing by";
    NOBODY_STANDS_BY = "None. Drag a node here to take it out of the cluster.";
    CRASHED = "crashed";
    PAUSED = "paused";
    STANDING_BY = "standing by";
    KEEPS_THE_MAP = "keeps the map";
    JOIN = "Join";
    REMOVE = "Remove";
    LEAVE = "Leave";
    HOLDS_NOTHING = "empty";
    bytes(count) = "{count} bytes";
    knows_map(version) = " · has map version {version}";
    LEADS = ", leader";
    SEALED = ", about to be removed";
    arriving(share) = ", {share} has arrived";
    NOT_HERE_YET = ", not here yet";
    replica_spoken(shard, state, bytes) = "Replica of shard {shard}{state}, {bytes} bytes";
    spoken_on(replica, node) = "{replica}, on {node}";
    MOVING_NOW = "Moving now";
    NOTHING_MOVES = "Nothing.";
    STOPPING_OLD = "stopping the old replicas";
    rebuilt_on(nodes) = "rebuilt on {nodes}";
    NO_KEY = "no key";
    keys_to(first, last) = "{first} to {last}";
    keys_and(first, second) = "{first} and {second}";
    keys_and_more(first, second, count) = "{first}, {second} and {count} more";
    BUSIEST = "Busiest node ÷ average";
    BUSIEST_MEANS = "1 means that all nodes in the cluster did the same amount of work. Counted over the whole run";
    VARIATION = "Coefficient of variation";
    VARIATION_MEANS = "The standard deviation of the nodes’ loads, divided by their mean. 0 means that the load is even";
    KEYS_MOVED = "Keys moved by the last change";
    KEYS_MOVED_MEANS = "Keys now on different nodes than before; each new replica counts";
    LEAST_MOVED = "A fair share would be";
    LEAST_MOVED_MEANS = "A new node’s fair share of the keys, or all the keys of a node that leaves. With few virtual nodes, a new node may get less";
    BYTES_MOVED = "Bytes moved by the last change";
    BYTES_MOVED_MEANS = "Size of the keys sent to other nodes";
    KEYS_AVAILABLE = "Keys that can be read now";
    KEYS_AVAILABLE_MEANS = "Keys with enough running replicas for a read. Cut links are ignored";
    WITH_ONE_DOWN = "With one node down";
    WITH_ONE_DOWN_MEANS = "Keys that could still be read if one node were down, averaged over all nodes";
    WITH_TWO_DOWN = "With two nodes down";
    WITH_TWO_DOWN_MEANS = "Keys that could still be read if two nodes were down, averaged over all pairs";
    QUERY_KEYS = "Query several keys";
    NO_QUERIES = "No queries yet.";
}

pub(crate) const SPLIT_TAB: PanelTexts =
    ["Shards", "The nodes that store each shard. Drag a shard to move it."];
