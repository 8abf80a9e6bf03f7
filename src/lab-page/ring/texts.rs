//! The texts of the ring's controls.

use netsplit_texts::texts;

texts! {
    VIEW = "View of the keys";
    SHARDS = "Shards";
    RING = "Ring";
    NO_KEY = "No key is selected";
    TRY_MODULO = "Try modulo";
    TRY_RING = "Try the hash ring";
    TRY_SAYS = "Replay the same run with the other sharding scheme";
}
