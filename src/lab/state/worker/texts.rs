//! The reasons why a task can fail, and the effects of a script.

use netsplit_texts::texts;

texts! {
    no_such_figures(group) = "there is no group of published results called “{group}”";

    SENDS = "sends a message";
    sends(body) = "sends {body}";
    sets(key, value) = "sets {key} = {value}";
    deletes(key) = "deletes {key}";
    SYNCS = "flushes to disk";
    sets_timer(time) = "sets a timer for {time}";
    sets_label(text) = "sets the label “{text}”";
    logs(text) = "logs “{text}”";
}
