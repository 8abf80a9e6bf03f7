//! The words that a template inserts for conditions and check results.

use netsplit_texts::texts;

pub(super) use crate::describe::texts::times;

texts! {
    KEPT = "kept";
    VIOLATED = "violated";
    HOLDS = "it holds";
    UNKNOWN = "unknown";
}
