//! The texts of the results.

use netsplit_texts::texts;

texts! {
    HOLDS = "holds";
    VIOLATED = "violated";
    UNKNOWN = "unknown";
    SOME_OVERWRITTEN = "some overwritten";
}
