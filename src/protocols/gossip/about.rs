//! The name, timer, notes and refusals of gossip replication.

use crate::prelude::*;

pub(super) const NAME: Name = Name {
    id: "gossip",
    title: "Gossip with CRDTs",
    summary: "Any node applies a write locally and responds immediately. Updates spread by gossip, and conflict-free \
        replicated data types (CRDTs) merge them so that all replicas converge.",
    paper: "Demers et al., Epidemic Algorithms for Replicated Database Maintenance, PODC 1987; Shapiro et \
        al., Conflict-free Replicated Data Types, SSS 2011",
};

kinds! {
    #[derive(Clone, Copy, Debug)]
    pub enum Timer {
        /// Time to gossip with other nodes.
        Round,
    }
}

kinds! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Note {
        /// The node received an update that it didn’t have.
        HeardNews = "heard news" | "received new updates",
        /// The node stops spreading a rumour.
        LostInterest = "lost interest" | "stopped spreading a rumour",
        /// The node keeps concurrently written values as siblings.
        SiblingsCreated = "siblings made" | "siblings created",
        /// A write that had seen the siblings replaced them.
        SiblingsResolved = "siblings resolved",
        /// The exchange had no new updates for this node.
        NothingNew = "found nothing new" | "received no new updates",
    }
}

refusals! {
    pub enum Refusal {
        NoSuchElement = "the element isn’t in this replica’s set",
        NoCas = "compare-and-set needs coordination, and these replicas don’t coordinate",
        HoldsRegisters = "this store’s registers support only reads and writes",
        HoldsCounters = "this store’s counters support only reads and additions",
        HoldsSets = "this store’s sets support only reads, insertions and removals",
    }
}
