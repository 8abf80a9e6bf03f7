//! The texts of the pinned setting.

use netsplit_texts::texts;

texts! {
    UNPIN = "Unpin";
}
