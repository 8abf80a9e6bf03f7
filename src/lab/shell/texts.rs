//! The texts of the lab as a whole.

use netsplit_texts::texts;

texts! {
    NOT_LOADED = "A part of this page did not load. Check your connection.";
    NOT_AN_ASSIGNMENT = "That isn’t the link of an assignment. Paste the link that you gave your students, which contains “#/task/”.";
    BROKE_OFF = "This stopped halfway. Try again or reload the page.";
}
