//! The name, timers, notes and refusals of the leaderless store.

use crate::prelude::*;

pub(super) const NAME: Name = Name {
    id: "quorum",
    title: "Leaderless quorums",
    summary: "Dynamo-style replication without a leader. Any node can coordinate a request, and sends it to the key’s N \
        replicas. A write waits for W of them, and a read waits for R.",
    paper: "DeCandia et al., Dynamo, SOSP 2007, sections 4.3 to 4.7 and 5; Gifford, Weighted Voting for \
        Replicated Data, SOSP 1979; Preguiça et al., Dotted Version Vectors, PODC 2012; Corbett et al., Spanner, OSDI \
        2012, section 4.1.2",
};

kinds! {
    #[derive(Clone, Copy, Debug)]
    pub enum Timer {
        /// Stop waiting for W replicas.
        WriteDeadline(OpId) = "Write deadline",
        /// Stop waiting for R replicas.
        ReadDeadline(OpId) = "Read deadline",
        /// Some replicas haven’t responded within the replica timeout.
        Silence(OpId),
        /// Try to deliver hinted writes to their replicas.
        Handoff(NodeId),
        /// Compare Merkle trees with another node.
        Compare,
        /// Discard a tombstone that has expired.
        Tombstone(Key),
        /// Respond, because the timestamp has certainly passed.
        CommitWait(OpId) = "Commit wait",
    }
}

kinds! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Note {
        /// A read found stale replicas, and sends them the newest version.
        ReadRepaired = "read repaired" | "started a read repair",
        /// A fallback node takes the place of a replica that isn’t responding.
        SloppyWrite = "sloppy write",
        /// One of the key’s replicas isn’t responding, so this node stores the write for it.
        HintStored = "hint stored",
        /// A hinted write has reached the replica that it was meant for.
        HintDelivered = "hint handed over" | "hint delivered",
        /// This replica now holds concurrent values of a key.
        SiblingsCreated = "siblings made" | "siblings created",
        /// This replica holds a single value for the key again.
        SiblingsResolved = "siblings resolved",
        /// Two nodes found keys on which they differ.
        TreesDiffer = "trees differ" | "Merkle trees differ",
        /// Too few replicas responded in time.
        TimedOut = "coordinator gave up" | "coordinator timed out",
        /// This replica has discarded a tombstone, and no longer knows of the delete.
        TombstoneExpired = "tombstone expired",
        /// A value arrived after its tombstone had expired, so this replica stores it again.
        Undeleted = "deleted value came back",
    }
}

refusals! {
    pub enum Refusal {
        NoCas = "a leaderless store doesn’t support compare-and-set",
        NoIncrements = "a leaderless store of registers doesn’t support increments",
        TooManySiblings = "the key already has 16 siblings, so the client must read them before it writes",
        ForwardedToNonReplica = "the write was forwarded to a node that doesn’t store the key",
    }
}
