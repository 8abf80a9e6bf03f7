//! The settings of Raft.

use super::Flaw;
use crate::prelude::*;

settings! {
    pub struct Settings {
        /// How long a follower waits for its leader before it prepares for an election.
        timeout: Span = time("Election timeout", ms(1)..=seconds(60), ms(150)),
        /// A random extra wait, up to this long, before a node becomes a candidate. Without it, nodes time out together and
        /// keep splitting the vote.
        spread: Span = time("Election jitter", ms(0)..=seconds(60), ms(150)),
        /// How often the leader sends a heartbeat. It can't be more than half the election timeout.
        heartbeat: Span = time("Heartbeat interval", ms(1)..=seconds(60), ms(50)),
        /// Before it starts a new term, a node asks whether it could win.
        prevote: bool = switch("Pre-vote", true),
        /// A read through the log costs as much as a write. ReadIndex costs a round of heartbeats. A lease needs no extra
        /// messages, but relies on bounded clock drift. A read from any replica can be stale.
        reads: ReadMode = choice("Read mode", ReadMode::Index),
        /// A follower either redirects the client to the leader or forwards the request.
        routing: Routing = choice("Request routing", Routing::Redirect),
        /// How many log entries a node keeps before it replaces them with a snapshot. A leader waits for followers that are
        /// catching up. 0 turns snapshots off.
        snapshot: u64 = count("Snapshot threshold", 0..=1_000_000, 200),
        /// How many nodes form the cluster at the start. The others are spares until you add them.
        members: u16 = replicas("Initial members", 1, u16::MAX),
        /// A node ignores vote requests while it is in contact with a leader. If this is off, as in the paper’s figure 2, a
        /// node that can’t hear the leader can depose it repeatedly.
        keep_leader: bool = switch("Leader stickiness", true),
        /// A leader steps down when it loses contact with a majority. If this is off, as in the paper’s figure 2, it stays
        /// leader, and followers that still hear it don’t start an election.
        check_quorum: bool = switch("Check quorum", true),
        /// The node that starts the first election immediately, counted from 1. With 0, the first node to time out does.
        first_leader: u16 = replicas("First leader", 0, 0),
        /// A follower applies an entry once it learns that the entry is committed. Announcing that immediately, as etcd does,
        /// costs more messages, but followers are stale for less time.
        announce_commits: Announcement = choice("Commit announcement", Announcement::NextAppend),
        /// Reads that arrive while others wait for a majority form the next batch. Either any later heartbeat confirms it,
        /// or, as in etcd, it starts only when the previous batch is done, and a follower’s read gets a round of its own.
        read_batches: ReadBatches = choice("ReadIndex batches", ReadBatches::Overlapping),
        ..Flaw
    }
}

choices! {
    pub enum ReadMode {
        Log = "log" | "through the log",
        Index = "read-index" | "leader, confirmed by a majority (ReadIndex)",
        Lease = "lease" | "leader, with a lease",
        Any = "any" | "any replica (can be stale)",
    }
}

choices! {
    /// What a node does with a request that only the leader can handle.
    pub enum Routing {
        Redirect = "redirect" | "redirect the client",
        Forward = "forward" | "forward the request",
    }
}

choices! {
    /// When a leader tells its followers about a commit.
    pub enum Announcement {
        NextAppend = "next-append" | "with the next append or heartbeat",
        Immediately = "immediately" | "immediately",
    }
}

choices! {
    pub enum ReadBatches {
        Overlapping = "overlapping" | "overlapping",
        Serial = "serial" | "one at a time",
    }
}

impl Settings {
    /// With less frequent heartbeats, followers would time out on a healthy leader.
    pub(super) fn capped_heartbeat(&self) -> Span {
        Span(self.heartbeat.0.min(self.timeout.0 / 2).max(1))
    }

    /// How many nodes start as members.
    pub(super) fn first_members(&self, nodes: u16) -> u16 {
        self.members.clamp(1, nodes.max(1))
    }

    /// How a read at this level is served.
    pub(super) fn read_mode(&self, level: Level) -> ReadMode {
        match level {
            Level::Default => self.reads,
            Level::One => ReadMode::Any,
            Level::Majority | Level::All => ReadMode::Index,
        }
    }
}
