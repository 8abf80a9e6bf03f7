//! The name, timers, notes, commands and refusals of primary/backup replication.

use netsplit_sim::protocol::Promotion;

use crate::prelude::*;

pub(super) const NAME: Name = Name {
    id: "primary-backup",
    title: "Primary / backup",
    summary: "One node, the primary, accepts every write and replicates its log to the backups. You choose how many \
        backups must acknowledge a write before the client gets a response, and what happens when the primary \
        fails.",
    paper: "Alsberg and Day, A Principle for Resilient Sharing of Distributed Resources, 1976; \
            Budhiraja et al., The Primary-Backup Approach, 1993, section 8.2; \
            Oki and Liskov, Viewstamped Replication, 1988",
};

kinds! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Timer {
        /// Resend entries to backups that are lagging.
        Resend,
        /// Tell the primary how much of the log has arrived.
        Acknowledge,
        /// Send a heartbeat, and check for late heartbeats from other nodes.
        Heartbeat,
        /// Repeat a request for votes, for a log, or for the primary’s identity.
        Ask,
        /// Stop serving as a primary that has been replaced.
        Demote,
        // It has the last index to apply.
        /// Apply the entries that were flushed earlier.
        Apply(u64),
    }
}

kinds! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Note {
        /// A heartbeat is late, so the detector suspects that its sender has failed.
        Suspects = "suspects a node",
        /// A suspected node has responded again. It was slow, unreachable or restarting.
        Trusts = "trusts it again" | "no longer suspects a node",
        /// The node requests votes to become primary in the next epoch.
        Stands = "wants to take over" | "started an election",
        /// The node now accepts writes.
        Leads = "became primary",
        /// The node learnt of another primary, lost contact with a majority, or was demoted.
        SteppedDown = "stepped down",
        /// A message came from a primary that has been replaced.
        Refused = "refused an old epoch" | "rejected an old epoch",
        /// The node’s log had entries that the primary doesn’t have. An acknowledged write is lost if no other node has it.
        ThrewAway = "discarded entries",
        /// The node was lagging or down, and now has the whole log again.
        CaughtUp = "caught up",
        /// The primary had discarded the entries that this node was missing, so it sent its whole state.
        Snapshot = "took a snapshot",
        /// The node has been replaced, but it keeps serving until it is demoted.
        WasReplaced = "stays primary",
        /// An earlier write holds the key’s lock until it is replicated.
        WaitsForLock = "queued a write",
    }
}

commands! {
    pub enum Command {
        /// With epochs, this node becomes primary once a majority votes for it. Without epochs, it becomes primary
        /// immediately.
        Promote {
            id: "promote",
            title: "Promote",
            done: "asked {node} to take over as primary",
            promotion: Some(Promotion::Requested),
        },
        /// If this node is the primary, it stops accepting writes, so that another node can take over.
        Demote { id: "demote", title: "Demote", done: "asked {node} to step down" },
        /// This node becomes primary immediately, without a vote. Any write that it is missing is lost, even an acknowledged
        /// one.
        Force {
            id: "force",
            title: "Promote by force",
            done: "made {node} primary by force",
            promotion: Some(Promotion::Forced),
        },
    }
}

refusals! {
    pub enum Refusal {
        SetShrank = "the in-sync set fell below its minimum while the write was in progress",
    }
}
