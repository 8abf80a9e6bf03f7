//! The texts about load.

use netsplit_texts::texts;

texts! {
    serves(rate) = "serves {rate}/s";
    busy(percent) = "{percent} busy";
    waiting(count) = "{count} waiting";
    QUEUE_IS_FULL = "queue is full";
    QUEUE_IS_SLOW = "wait is too long";
    refused(rate) = "{rate}/s refused";

    is_overloaded(node) = "{node} is overloaded";
    are_overloaded(count) = "{count} nodes are overloaded";
    all_are_overloaded(count) = "All {count} nodes are overloaded";
    hot_shard(shard, keys, requests) = "Shard {shard}: {keys} of the keys, {requests} of the requests.";
    hot_key(key, requests) = "One key, {key}, gets {requests} of the requests.";
    several_shards(node, count, requests) = "{node} has {count} shards, with {requests} of the requests.";
    RISING_KEYS = "Rising keys hit one shard at a time.";
    forwards(node) = "{node} also forwards requests.";
    EVEN_LOAD = "No single shard is to blame.";
    has_no_shard(node) = "{node} has no shard yet.";
}
