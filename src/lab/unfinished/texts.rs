//! The texts of unfinished work.

use netsplit_texts::texts;

texts! {
    HAS_CHANGED_RUN = "You changed a run on an earlier visit. You can also find it under “More”.";
}
