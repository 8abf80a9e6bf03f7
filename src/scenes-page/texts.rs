//! What the front door's page says around its scenes.

use netsplit_texts::texts;

// The top line and the menu.
texts! {
    NETSPLIT = "Netsplit";
    CHAPTER = "Chapter 1";
    done(count) = ": {count} done";
    THE_LAB = "The lab";
    MENU = "Menu";
    ALL_QUESTIONS = "All questions in chapter 1";
    FIND_A_TERM = "Find a term";
    STRONG_OR_EVENTUAL = "Strong and eventual consistency";
    CHECK_A_HISTORY = "Check a history of your own";
    PUBLISHED_FIGURES = "Published figures";
}

// In other people's pages.
texts! {
    IN_YOUR_PAGE = "Put this scene in your page";
    COPY = "Copy";
    IS_COPIED = "Copied";
    COPY_IT_YOURSELF = "Please copy it by hand";
    OPEN_IN_NETSPLIT = "Open in Netsplit";
    START_OVER = "Start over";
}

// The strip below the stage.
texts! {
    STAGE = "The stage";
    WHY = "Why?";
    OPEN_IN_LAB = "Open in the lab";
    go_on(title) = "Go on: {title}";
}

// The explanation.
texts! {
    BOOK = "In the book “Distributed systems for fun and profit”: ";
    OPEN_THIS_RUN = "Open this very run in the lab";
    WITH_MACHINES = "The same with real machines";
    LOOK_IT_UP = "Look it up: ";
    CLOSE = "Close";
}

// The list of all scenes.
texts! {
    WHAT_TO_KNOW = "Chapter 1: what do you want to know?";
    OTHER_SECTION = "Other";
    NOT_COPIED = "Your browser didn’t copy the link. Here it is:";
    COPIED = "The link is copied";
    SEND = "Send it to a friend";
    PRINT = "Print them as posters";
    GO_TO_LAB = "Go to the lab";
}

// The index of terms.
texts! {
    INDEX = "The index";
    TYPE_A_TERM = "Type a term or a question";
    SEE_IT = "See it happen";
    PLAY_IT = "Try it yourself";
    also_called(names) = "also {names}";
    RELATED = "Related:";
    NOTHING_FOUND = "Nothing found. Try another word, or choose a term below.";
}

// When the page can't begin.
texts! {
    NOT_LOADED = "Could not load the scenes. Please reload the page.";
    NO_SCENES = "There are no scenes.";
    NO_TERMS = "Could not load the index. Please reload the page.";
}
