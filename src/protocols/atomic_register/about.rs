//! The name, timers and notes of the atomic register.

use crate::prelude::*;

pub(super) const NAME: Name = Name {
    id: "abd",
    title: "Atomic register",
    summary: "A linearizable register without a leader or clocks (ABD). Any node can coordinate a request: it asks a \
        majority for the newest value, and stores the value that it reads or writes on a majority before it \
        responds.",
    paper: "Attiya, Bar-Noy and Dolev, Sharing Memory Robustly in Message-Passing Systems, JACM 1995; Lynch and \
        Shvartsman, Robust Emulation of Shared Memory, FTCS 1997",
};

kinds! {
    #[derive(Clone, Copy, Debug)]
    pub enum Timer {
        /// A majority didn’t respond in time.
        Deadline(OpId),
        /// Resend the request to replicas that haven’t responded.
        Again(OpId) = "Send again",
    }
}

kinds! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Note {
        /// The replicas disagreed, so the read stores the newest value on a majority before it returns.
        WroteBack = "wrote back",
        /// A majority agreed, so the read returns without a write-back.
        FastRead = "fast read",
        /// Some replicas haven’t responded, so the coordinator resends the request.
        SentAgain = "sent again" | "retransmitted",
        /// A majority didn’t respond in time.
        GaveUp = "coordinator gave up" | "coordinator timed out",
    }
}
