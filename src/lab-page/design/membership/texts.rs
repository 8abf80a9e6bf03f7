//! The texts of the Add bar, and of Remove.

use netsplit_texts::texts;

texts! {
    ADD = "Add";
    ADD_HINT = "Add a node or a client";
    ADD_NODE = "Add a node";
    NODE = "Node";
    CLIENT = "Client";
    WHERE = "Click the map, or choose:";
    ANOTHER_CITY = "Another city…";
    REMOVE = "Remove";
}
