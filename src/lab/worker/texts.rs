//! The reasons why a task can fail.

use netsplit_texts::texts;

texts! {
    no_such_figures(group) = "there is no group of published results called “{group}”";
    CANT_START = "a run couldn’t be started";
}
