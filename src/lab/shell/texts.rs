//! The texts of the lab as a whole.

use netsplit_texts::texts;

texts! {
    NOT_LOADED = "A part of this page did not load. Check your connection.";
    unknown_address(fragment) = "This link can’t be opened, because the lab doesn’t recognise “{fragment}”. \
        The run that you see isn’t from the link. Check that you copied the whole address.";
    no_such_experiment(id) = "There is no experiment called “{id}”. The Examples menu lists them under “From the book”.";
    NOT_AN_ASSIGNMENT = "That isn’t the link of an assignment. Paste the link that you gave your students, which contains “#/task/” or “#assignment=”.";
    LEVEL_RESET = "The level was reset.";
    STARTED_OVER = "The assignment was reset.";
    DOWNLOADING = "Downloading the rest of the lab…";
    DOWNLOAD_FAILED = "That needs a part of the lab that didn’t download. Your run is unchanged. Check your connection, and try again.";
    FIELD_IS_INVALID = "Nothing was copied or saved, because the marked field needs a valid number.";
    EDIT_WAS_REFUSED = "Nothing was copied or saved, because your last edit was refused. Correct it, or try again to leave it out.";
    BROKE_OFF = "This stopped halfway. Try again or reload the page.";
}
