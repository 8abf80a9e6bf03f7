//! The texts of the widgets, and those that more than one feature uses. Each feature has its own `texts.rs` for the rest.

use netsplit_texts::texts;

texts! {
    FIXED_BY_ASSIGNMENT = "Fixed by the assignment";
    MORE_CHOICES = "More";
    BROWSING_HINT = "Press Enter to choose, or Escape to cancel";
    PAGES = "Pages";
    VALIDATION = "Validation";
    PRESENT = "Slides";
    THIS_RUN = "This run";
    CLOSE = "Close";
    TRY_AGAIN = "Try again";
    TOOLS_NOT_LOADED = "This panel didn’t load. Check your connection, then click anywhere to retry, or reload the page.";
    ZOOM_IN_WITH_KEY = "Zoom in (+)";
    ZOOM_OUT_WITH_KEY = "Zoom out (−)";
    and_more(count) = "and {count} more";
    NEW_CLUSTER = "New cluster";
    FROM_THE_BOOK = "From the book";
    ALL_EXAMPLES = "All examples…";
    DESIGN_CHALLENGES = "System design challenges…";
    CUSTOM_RUN = "Custom run";
    KINDS = "Types";
    GUARANTEE = "Guarantee";
    LOADING = "Loading…";
    COMPARE = "Compare";
    METRIC = "Metric";
    METRICS = "Metrics";
    COPY = "Copy";
    too_large(file, megabytes) = "{file} is too large: the limit is {megabytes} MB";
    unreadable(file) = "{file}: the browser can’t read this file";
    garbled(file, why) = "{file} can’t be read: {why}";
    place_of(place, all) = "{place} of {all}";
    STOP = "Stop";
    WHAT_TO_SHOW = "Data to show";
    SHOW = "Show";
    RUNS_DONE = "Runs finished";
}
