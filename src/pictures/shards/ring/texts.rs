//! The texts of the ring. A line break in one is kept in the picture.

use netsplit_texts::texts;

texts! {
    KEY = "key";
    POINT = "point";
    spoken(keys, rule, points) = "A hash ring with {keys}. {rule} {points} Use the arrow keys to go from key to key.";

    HASH_ZERO = "hash 0";
    EACH_KEY = "Each key belongs\nto the next node\nclockwise.";
    MOST_KEYS = "A key usually goes\nto the next node\nclockwise.";
    SHORT_RULE = "next node\nclockwise";
    points_of_a_node(points) = "Each node has\n{points} on the ring.";

    COPY = "copy";
    from_node(node) = "from {node}";
    to_node(node) = "to {node}";
    and_more(count) = "+{count} more";
    NEW_OWNER = "new owner";
    OLD_OWNER = "old owner";
    CRASHED = "crashed";
    PAUSED = "paused";

    // The key in focus
    hash_at(percent) = "hash at {percent:.0}%";
    stored_on(nodes) = "on {nodes}";
    moving_to(node) = "moving to {node}";
    moved_from(node) = "moved from {node}";
    UNAVAILABLE = "unavailable";
    PARTLY_AVAILABLE = "partly available";
}
