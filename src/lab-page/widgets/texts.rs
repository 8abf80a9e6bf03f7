//! The texts of the widgets, and those that more than one feature uses. Each feature has its own `texts.rs` for the rest.

use netsplit_texts::texts;

texts! {
    PAGES = "Pages";
    HOW_DO_WE_KNOW = "How do we know?";
    PRESENT = "Present";
    THIS_RUN = "This run";
    CLOSE = "Close";
    TRY_AGAIN = "Try again";
    TOOLS_NOT_LOADED = "This part did not load. Check your connection and press anywhere, or reload the page.";
    ZOOM_IN_WITH_KEY = "Zoom in (+)";
    ZOOM_OUT_WITH_KEY = "Zoom out (−)";
    and_more(count) = "and {count} more";
    CUSTOM_RUN = "Custom run";
    KINDS = "Kinds";
    PROMISE = "Promise";
    LOADING = "Loading …";
    COMPARE = "Compare";
    FIGURE = "Figure";
    FIGURES = "Figures";
    COPY = "Copy";
    too_large(file, megabytes) = "{file} is too large: at most {megabytes} MB";
    unreadable(file) = "{file}: the browser can’t read this file";
    place_of(place, all) = "{place} of {all}";
    STOP = "Stop";
    WHAT_TO_SHOW = "What to show";
    SHOW = "Show";
    KEYS_OF_SHARD = "keys";
    RUNS_DONE = "Runs done";
}
