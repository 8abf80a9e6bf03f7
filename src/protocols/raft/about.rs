//! The name, timers, notes and commands of Raft.

use crate::prelude::*;

pub(super) const NAME: Name = Name {
    id: "raft",
    title: "Raft",
    summary: "A consensus algorithm. An elected leader appends each write to a log. An entry from the leader’s current \
        term is committed once a majority has stored it, and so is everything before it. If the leader fails, the \
        others elect a new one.",
    paper: "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, 2014; Ongaro, \
        Consensus: Bridging Theory and Practice, 2014",
};

kinds! {
    /// A `u32` is the timer's sequence number, and a `u64` is a round of heartbeats.
    #[derive(Clone, Copy, Debug)]
    pub enum Timer {
        /// The follower has not heard from a leader for the whole election timeout.
        Silence(u32),
        /// The extra random wait is over, or an election had no winner.
        Election(u32),
        /// Time for the leader's next heartbeat.
        Heartbeat(u32),
        /// The leader checks whether a majority is still responding.
        Quorum(u32),
        /// A round of heartbeats is now too old for reads to rely on.
        Lease(u64),
        /// A request has waited too long for a leader.
        GiveUp(OpId) = "Give up",
        /// The entry is on the leader’s disk, and the leader alone is a majority.
        // A candidate that is a majority by itself also waits for its own vote this way.
        Written,
        /// A leadership transfer timed out.
        Abandon(u32),
        /// A candidate resends the vote requests that got no response.
        Ask(u32) = "Ask again",
    }
}

kinds! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Note {
        /// The node starts a new term and requests votes.
        BecameCandidate = "became candidate",
        /// A majority voted for this node, so it is the leader for this term.
        BecameLeader = "became leader",
        /// The node is no longer the leader.
        SteppedDown = "stepped down",
        /// No candidate got a majority in time, so the node tries again in a new term.
        SplitVote = "split vote",
        /// A majority wouldn’t vote for this node, so it doesn’t start a new term.
        PreVoteLost = "pre-vote lost",
        /// The node denies its vote, because the candidate’s log is less up to date than its own.
        LogTooOld = "refused an older log" | "denied its vote to an outdated log",
        /// The leader did not hear from a majority for a whole election timeout.
        LostMajority = "lost its majority",
        /// The node removed entries that conflict with the leader’s log.
        Conflict = "cut off a conflict" | "truncated conflicting entries",
        /// A snapshot of the data replaced the log up to here.
        SnapshotTaken = "took a snapshot",
        /// The node received the leader’s snapshot in place of the entries that it was missing.
        SnapshotInstalled = "installed a snapshot",
        /// A membership change is committed.
        MembersChanged = "members changed" | "membership changed",
        /// The new node is brought up to date before it becomes a member.
        Joining = "began adding a server" | "started adding a node",
        /// The new node did not catch up, so the leader gave up on it.
        JoiningFailed = "joining failed" | "failed to add a node",
        /// The leader asked a follower to take over.
        Transfer = "hands leadership on" | "started a leadership transfer",
        /// The follower didn’t take over in time, so the leader keeps its role.
        TransferAbandoned = "gave up a transfer" | "abandoned a leadership transfer",
        /// The leader can no longer serve reads without checking with a majority.
        LeaseExpired = "lease expired",
        /// A request waits until a leader is known.
        Held = "waits for a leader",
        /// The node can’t run this command right now.
        Refused = "refused a command",
    }
}

commands! {
    pub enum Command {
        /// The leader brings this node up to date, and then makes it a member.
        Add { id: "add", title: "Add a node", done: "asked the leader to add {target}", target: true },
        /// This node stops being a member.
        Remove { id: "remove", title: "Remove a node", done: "asked the leader to remove {target}", target: true },
        /// The leader brings this node up to date, and then tells it to take over.
        Transfer {
            id: "transfer",
            title: "Transfer leadership to",
            done: "asked the leader to hand over to {target}",
            target: true,
        },
    }
}
