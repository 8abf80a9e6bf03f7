//! The name, timers, notes and refusals of the lock protocol.

use crate::prelude::*;

pub(super) const NAME: Name = Name {
    id: "lock",
    title: "Lock with fencing tokens",
    summary: "The first node stores the data, and the second is a lock service. A node that gets a write acquires the lock, \
        and sends the write to storage with the lock’s fencing token. Storage rejects a token below the highest that it has seen. \
        For an addition, the node reads the number under the lock, and writes the sum.",
    paper: "Burrows, The Chubby Lock Service for Loosely-Coupled Distributed Systems, 2006, section 2.4",
};

kinds! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Timer {
        /// The lease expires.
        Lease,
        /// The worker is ready to write.
        Work,
        /// The lock service or storage hasn’t responded in time.
        Retry,
    }
}

kinds! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Note {
        /// The worker didn’t release the lock in time, so the next one can have it.
        LeaseExpired = "lease expired",
        /// Storage has already seen a higher token.
        RejectedToken = "rejected a token",
    }
}

refusals! {
    pub enum Refusal {
        OldToken = "storage has already seen a higher fencing token",
        NotUnderLock = "the lock’s workers support only reads, writes, deletes and additions",
    }
}
