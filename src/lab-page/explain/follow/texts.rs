//! The labels of the view that follows a request.

use netsplit_texts::texts;

texts! {
    FOLLOW = "Follow a request";
    FOLLOW_HINT = "see where the latest one spent its time";
    FOLLOW_SAYS = "See a request go from its key to its shard and replicas. Select a key or a shard to choose which.";
    NEXT = "Next request";
    DONE = "Done";
    DONE_HINT = "Return to the meters (Escape)";
    WATERFALL = "Where the request’s time went";
    STEPS = "Steps of the request";
    TOTALS = "Totals in milliseconds";
    GO_TO_END = "Go to the request’s end";
}
