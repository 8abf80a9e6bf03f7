//! The labels of the view that follows a request.

use netsplit_texts::texts;

pub(crate) use crate::map::texts::FOLLOW;

texts! {
    FOLLOW_SAYS = "See a request go from its key to its shard and replicas. Select a key or a shard to choose which.";
    NEXT = "Next request";
    DONE = "Done";
    DONE_HINT = "Return to the meters (Escape)";
    WATERFALL = "Where the request’s time went";
    STEPS = "Steps of the request";
    TOTALS = "Totals in milliseconds";
    GO_TO_END = "Go to the request’s end";
}
