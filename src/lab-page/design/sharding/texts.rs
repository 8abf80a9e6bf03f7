//! The texts of sharding.

use netsplit_texts::texts;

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
}
