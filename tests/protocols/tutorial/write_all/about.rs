//! The name and the timers of write-all replication.

use netsplit_protocols::prelude::*;

pub(super) const NAME: Name = Name {
    id: "write-all",
    title: "Write all",
    summary: "The primary acknowledges a write once every backup has stored it.",
    paper: "Takada, Distributed systems for fun and profit, chapter 4",
};

kinds! {
    #[derive(Clone, Copy)]
    pub(crate) enum Timer {
        /// Sends a write to the backups that haven't confirmed it.
        Send(Request, Version),
    }
}
