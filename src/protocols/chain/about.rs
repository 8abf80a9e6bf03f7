//! The name, timer and notes of chain replication.

use crate::prelude::*;

pub(super) const NAME: Name = Name {
    id: "chain",
    title: "Chain replication",
    summary: "Each write passes through all nodes in order, from the head to the tail. The tail acknowledges it and serves \
        all reads. Writes wait for a failed node, unless the chain is repaired.",
    paper: "van Renesse and Schneider, Chain Replication for Supporting High Throughput and Availability, 2004, section 3",
};

kinds! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Timer {
        // It has the last write that was acknowledged when it was set.
        /// Resend the writes that the tail hasn’t acknowledged.
        Resend(u64),
    }
}

kinds! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Note {
        /// The tail’s acknowledgement didn’t arrive in time.
        Resent = "resent writes",
        /// The node has joined the chain as its tail, with its predecessor’s data.
        Copied = "copied the data",
        /// The controller has taken the nodes before this one out of the chain.
        BecameHead = "became the head",
    }
}
