//! The texts of the ring's controls.

use netsplit_texts::texts;

texts! {
    VIEW = "View of the keys";
    SHARDS = "Shards";
    RING = "Ring";
    VIRTUAL_NODES = "Virtual nodes";
    VIRTUAL_NODES_HELP = "How many points each node has on the ring. More points spread the keys more evenly.";
    NO_KEY = "No key is selected";
    TRY_MODULO = "Try modulo";
    TRY_RING = "Try the hash ring";
    TRY_SAYS = "Replay the same run with the other sharding scheme";
}
