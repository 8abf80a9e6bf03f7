//! The errors in a chapter's files, and the heading for scenes without a section.

use netsplit_texts::texts;

texts! {
    OTHER = "Other";
    TITLE = "the chapter’s title";
    SECTION_NAME = "the section’s heading";
    TERM = "the usual name of the scene’s idea, such as \"Latency\"";
    SCENE = "a scene’s id, which by default is the name of its file without .toml";
    CHAPTER_NUMBER = "the number of the chapter in the card’s published address";
    NUMBERED_FOLDER = "expected a folder whose name is the chapter’s number";
    NO_CHAPTER = "expected at least one numbered folder with a chapter.toml";
    NO_START = "expected start.toml, the drawn scene on the start page";
    NO_ADDRESS = "expected a name with at least one letter from a to z, or a digit";
    NO_BEATS = "expected at least one of [[beats]]";
    NO_SECTION = "no section";
    no_such_scene(id, near) = "no scene is called “{id}”{near}";
    id_is_taken(id) = "another scene is already called “{id}”; rename this file, or change its id field if it has one";
    address_is_taken(chapter, address) = "another card already has the address “{address}” in book/{chapter}/";
    listed_twice(id) = "“{id}” is the main part of two cards";
    unknown_entry(id, near) = "expected the scene of a card in this chapter, quiz, level.ID or exercise.ID, but found “{id}”{near}";
    listed_under_other(known, found, near) = "the scene is listed under “Other”: expected {known}, but found {found}{near}";
}
