//! The texts of sharding.

use netsplit_texts::texts;

use crate::widgets::panel::PanelTexts;

texts! {
    FIND_A_KEY = "Find a key";
    split(shard) = "Split {shard}";
    split_at(key) = "Split at {key}";
    CHANGE = "Change";
    DESELECT = "Clear the selection";
    merge_with(shard) = "Merge with shard {shard}";
    move_from(node) = "Move the replica on {node} to";
    ADD_REPLICA = "Add a replica on";
    REMOVE_REPLICA = "Remove the replica on";

    map_version(version) = " shard map version {version}";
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
    ["Shards", "How evenly the shards are loaded, how much data has moved, and the results of queries."];
