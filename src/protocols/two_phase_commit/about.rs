//! The name, timers, notes and refusals of two-phase commit.

use netsplit_sim::history::QueryId;

use crate::parts::flow::Backoff;
use crate::prelude::*;

pub(super) const NAME: Name = Name {
    id: "two-phase-commit",
    title: "Two-phase commit",
    summary: "Each node stores different keys. A transaction across several nodes commits on all of them or on none: \
        first each participant votes, then the coordinator decides. If the coordinator crashes in between, the \
        participants are stuck, unless they can ask one that knows the decision or hasn’t voted yes.",
    paper: "Gray, Notes on Data Base Operating Systems, 1978; Mohan, Lindsay and Obermarck, Transaction Management \
            in the R* Distributed Database Management System, 1986",
};

kinds! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Timer {
        /// Not every participant has voted in time.
        Votes(QueryId),
        /// The decision hasn’t arrived yet.
        Verdict(QueryId, Backoff),
        /// Not every participant has acknowledged the commit.
        Acknowledgement(QueryId, Backoff),
    }
}

kinds! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Note {
        /// A transaction has locked the key, so the request has to wait.
        WaitsForLock = "waits for a key" | "waits for a lock",
        /// The coordinator aborts the transaction, so nothing is written.
        Aborted = "aborted",
        /// The participant voted yes, and now asks whether the transaction committed.
        InDoubt = "in doubt",
        /// The node sends the decision to a participant that was in doubt.
        SharedDecision = "settled a doubt" | "shared the decision",
        /// After a crash, the node resumes the open transactions in its log.
        Recovered = "read its log" | "recovered from its log",
    }
}

refusals! {
    pub enum Refusal {
        KeyIsLocked = "another transaction has locked one of the keys",
        AlreadyAborted = "a participant had already aborted the transaction",
    }
}
