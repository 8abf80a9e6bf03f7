//! The labels of “Watch one key”.

use netsplit_texts::texts;

texts! {
    WATCH_ONE_KEY = "Watch one key";
    WATCH_SAYS = "Show a key’s value at every replica, and write and read it yourself";
    WATCHING = "Watching";
    DONE = "Done";
    REQUEST = "request";
    REPLY = "reply";
    REPLICATION = "replication";
    CLIENTS = "Clients";
    send(action, client) = "{action}, as {client}";
    strip(key) = "Copies of {key} over time";
    omitted(count) = "{count} more not shown";
    THEN = ", then ";
    OLD = "old";
    UNCOMMITTED = "not known to be committed";
    HINT = "hint";
    CONCURRENT = "concurrent";
    LINK_CUT = "a link is cut";
}
