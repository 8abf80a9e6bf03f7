//! The texts of leaving an assignment, and of storage that fails.

use netsplit_texts::texts;

texts! {
    LEFT_CHALLENGE = "You’ve left the challenge.";
    LEFT_ASSIGNMENT = "You’ve left the assignment.";
    PROGRESS_NOT_SAVED = "Your progress wasn’t saved, because this browser’s storage is full or turned off.";
    SUBMISSIONS_NOT_SAVED = "The submissions aren’t being saved, because this browser’s storage is full or \
        turned off. Download the grades before you reload or leave this page.";
}
