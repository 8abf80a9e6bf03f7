//! The settings of Paxos.

use super::Flaw;
use crate::prelude::*;

settings! {
    pub struct Settings {
        /// How many of the last nodes are only proposers. The others are then only acceptors. With 0, every node has both
        /// roles. A change during a run has no effect.
        proposers: u16 = other_replicas("Separate proposers", 0, 0),
        /// Whether a proposer’s first attempt goes to all acceptors or only to a majority. The first proposer’s majority
        /// starts at the first acceptor, the second’s at the second, and so on. Retries go to all.
        ask: Asked = choice("Acceptors to ask", Asked::All),
        /// A proposer that hasn’t succeeded tries again with a higher number, after a random time between this and twice
        /// this.
        retry: Span = time("Retry timeout", ms(1)..=seconds(60), ms(300)),
        /// A proposer tells all other nodes which value is chosen. If this is off, a node learns the value only by running a
        /// proposal of its own.
        announce: bool = switch("Announce decisions", false),
        ..Flaw
    }
}

choices! {
    /// The acceptors that get a proposer's first attempt.
    pub enum Asked {
        All = "all" | "all",
        Majority = "majority" | "a majority",
    }
}

impl Settings {
    /// How many nodes are only proposers. At least one node remains an acceptor.
    pub(super) fn separate_proposers(&self, nodes: u16) -> u16 {
        self.proposers.min(nodes - 1)
    }
}
