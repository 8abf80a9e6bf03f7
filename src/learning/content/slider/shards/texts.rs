//! The texts of the picture of shards.

use netsplit_texts::texts;

texts! {
    A_PICTURE = "\"keys\", \"ranges\" or \"ring\"";
    KEY = "key";
    HASH = "hash";
    modulo(nodes) = "mod {nodes}";
    PER_KEY = "requests per key";
    scan(keys) = "scan {keys}";
    before_and_after(before, keys) = "{before} → {keys}";
    CRASHED = "crashed";
    PAUSED = "paused";
    spoken_node(name, keys) = "{name}: {keys}.";

    // Beside the ring
    modulo_rule(nodes) = "server = hash(key) mod {nodes}";
    hashes_to(key, percent) = "hash({key}) is at {percent:.0}%,";
    belongs_to(node) = "so it belongs to {node}";
    has_hash(key, hash) = "Key {key} has the hash {hash}.";
    remainder(key, hash, nodes, rest, node) = "{hash} mod {nodes} = {rest} puts {key} on {node}.";
    numbered(rest, node) = "{rest}: {node}";
    key_with_hash(key, hash) = "{key}: {hash}";
    moved(count, all) = "{count} of {all} keys moved";
    HOLLOW = "(hollow dots)";

    // The phases of a move
    BEFORE_MOVE = "Before the move";
    copying(old, copied, all) = "1. Copy while {old} serves: {copied} of {all} keys";
    HANDOVER = "2. Handover: requests for these keys wait";
    now_serves(new) = "3. Done: {new} serves these keys";
}
