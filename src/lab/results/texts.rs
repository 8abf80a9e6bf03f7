//! The texts of the results.

use netsplit_texts::texts;

texts! {
    BUT_OVERWRITTEN = "but some overwritten";
}
