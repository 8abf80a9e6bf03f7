//! The words of the diagram's controls.

use netsplit_texts::texts;

texts! {
    DIAGRAM = "Space-time diagram";
    EVENTS = "Events in the diagram";
    CLOSE = "Close";
    edit(message) = "Edit {message}";
}
