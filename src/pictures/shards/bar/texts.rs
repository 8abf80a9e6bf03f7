//! The texts of the key-space bar.

use netsplit_texts::texts;

texts! {
    PER_KEY = "requests per key";
    split_evenly(key, rate) = "a split at {key} gives {rate}/s to each half";
    split_unevenly(key, first, second) = "a split at {key} gives {first}/s and {second}/s";
    moving_to(nodes) = "→ {nodes}";
    some_moving_to(keys, nodes) = "{keys} → {nodes}";
    boundary(before, after) = "Boundary between shards {before} and {after}";
    starts_at(shard, key) = "{shard} starts at {key}";
}
