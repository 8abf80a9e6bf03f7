//! The texts of the lab as a whole.

use netsplit_texts::texts;

texts! {
    NOT_LOADED = "A part of this page did not load. Check your connection.";
    BROKE_OFF = "This stopped halfway. Try again or reload the page.";
}
