//! The texts of a link's banner.

use netsplit_texts::texts;

texts! {
    WHAT_HAPPENED = "What happened before this link was shared";
    WATCH = "Watch what happened";
    DISMISS = "Dismiss the summary";
}
