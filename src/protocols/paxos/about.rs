//! The name, timers, notes and refusals of Paxos.

use crate::prelude::*;

pub(super) const NAME: Name = Name {
    id: "paxos",
    title: "Paxos",
    summary: "Single-decree Paxos chooses one value for each key, and never changes it. A proposer collects promises from a \
        majority of the acceptors, and then asks them to accept a value. Later writes to the key are refused.",
    paper: "Lamport, Paxos Made Simple, 2001, sections 2.2 to 2.4",
};

kinds! {
    #[derive(Clone, Copy, Debug)]
    pub enum Timer {
        /// The proposal hasn’t succeeded in time.
        Retry(Key),
    }
}

kinds! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Note {
        /// The node now knows which value is chosen.
        Learned = "learned",
        /// The promises reported accepted proposals, so the proposer takes the value of the highest-numbered one instead of
        /// its own.
        Adopted = "adopted",
        /// The proposer starts again with a higher number.
        Retried = "retried",
    }
}

refusals! {
    pub enum Refusal {
        WriteOnce = "Paxos chooses one value for each key, and can’t change it",
    }
}
