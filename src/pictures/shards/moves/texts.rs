//! The texts about keys that move.

use netsplit_texts::texts;

texts! {
    // A node's keys
    KEY = "key";
    STANDBY = "standby";
    joining(keys) = "joining: {keys}";
    leaving(keys) = "leaving: {keys}";
    before_and_after(before, keys) = "{before} → {keys}";
    unchanged(keys) = "{keys}, no change";

    // The headline
    some_keys(count, all, verb) = "{count} of {all} keys {verb}";
    MOVE = "move";
    MOVES = "moves";
    MOVED = "moved";
    GET_A_REPLICA = "get a new replica";
    GETS_A_REPLICA = "gets a new replica";
    GOT_A_REPLICA = "got a new replica";
    copies(verb, count, all) = "{verb} {count} of {all} keys";
    COPYING = "Copying";
    COPIED = "Copied";
    modulo_would_copy(keys) = "Modulo would copy {keys}.";
    ring_would_copy(keys) = "A hash ring would copy {keys}.";
    to(node) = " to {node}";
    on(node) = " on {node}";
    modulo_would_move(keys) = "Modulo would move {keys}.";
    ring_would_move(keys) = "A hash ring would move {keys}.";

    // The meters
    MODULO = "Modulo";
    HASH_RING = "Hash ring";
    of_run(letter, scheme) = "{letter}: {scheme}";
    NODE = "node";
    when_nodes_become(before, verb, after) = "when {before} {verb} {after}";
    BECOME = "become";
    BECOMES = "becomes";
    FIRST_REPLICAS = ", by first replica";
    serves_meanwhile(node) = "{node} serves these keys meanwhile";
    serve_meanwhile(one, other) = "{one} and {other} serve these keys meanwhile";
    OLD_NODES_SERVE = "their old nodes serve these keys meanwhile";
    HANDING_OVER = "the old nodes are handing these keys over";
    FINISHED = "the new nodes now serve these keys";
    now_serves(node) = "{node} now serves these keys";
    moved_and_others(moved, others) = "{moved} that move, {others} for other replicas";
    NEW_REPLICAS = "keys that get a new replica";
}
