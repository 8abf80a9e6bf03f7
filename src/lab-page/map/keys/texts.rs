//! The texts of the keys on the map.

use netsplit_texts::texts;

texts! {
    ADD_NODE = "Add a node";
    REMOVE_NODE = "Remove a node";
}
