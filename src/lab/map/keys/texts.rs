//! The texts of the keys on the map.

use netsplit_texts::texts;

texts! {
    KEY = "key";
    JOINING = "joining";
    LEAVING = "leaving";
    STANDBY = "standby";
    ONE_KEY_PER_DOT = "Each dot is a key";
    keys_per_dot(keys) = "Each dot is up to {keys} keys";
    on_first_of(replicas) = ", shown on the first of its {replicas} replicas.";
    ON_FIRST_REPLICA = ", shown on its first replica.";
    keys_moving(moved, all) = "Moving {moved} of {all} keys";
    keys_moved(moved, all) = "{moved} of {all} keys moved";
    modulo_would_move(keys) = "Modulo would move {keys}.";
    ring_would_move(keys) = "A hash ring would move {keys}.";
}
