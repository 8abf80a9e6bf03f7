//! Raft in words, and its settings.

use netsplit_sim::protocol::{About, Command, Parameter};
use netsplit_sim::time::Span;

use crate::describe::{choice, count, kinds, replicas, time};

/// Indices into [`About::notes`].
pub mod note {
    pub const CANDIDATE: u8 = 0;
    pub const LEADER: u8 = 1;
    pub const STEPPED_DOWN: u8 = 2;
    pub const SPLIT_VOTE: u8 = 3;
    pub const PRE_VOTE_LOST: u8 = 4;
    pub const LOG_TOO_OLD: u8 = 5;
    pub const NO_QUORUM: u8 = 6;
    pub const CONFLICT: u8 = 7;
    pub const SNAPSHOT_TAKEN: u8 = 8;
    pub const SNAPSHOT_INSTALLED: u8 = 9;
    pub const MEMBERS_CHANGED: u8 = 10;
    pub const JOINING: u8 = 11;
    pub const JOINING_FAILED: u8 = 12;
    pub const TRANSFER: u8 = 13;
    pub const TRANSFER_ABANDONED: u8 = 14;
    pub const LEASE_EXPIRED: u8 = 15;
    pub const HELD: u8 = 16;
    pub const REFUSED: u8 = 17;
}

/// Indices into [`About::commands`].
pub(super) mod command {
    pub(in crate::raft) const ADD: u8 = 0;
    pub(in crate::raft) const REMOVE: u8 = 1;
    pub(in crate::raft) const TRANSFER: u8 = 2;
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ReadBy {
    Log,
    Index,
    Lease,
    Any,
}

/// What a node does with a request that only the leader can handle.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Routing {
    Redirect,
    Forward,
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Settings {
    pub(super) timeout: Span,
    pub(super) spread: Span,
    pub(super) heartbeat: Span,
    pub(super) pre_vote: bool,
    pub(super) reads: ReadBy,
    pub(super) routing: Routing,
    pub(super) snapshot_after: u64,
    /// Whether a node that hears a leader votes for nobody else.
    pub(super) keeps_leader: bool,
    /// Whether a leader without a majority steps down.
    pub(super) checks_quorum: bool,
}

impl Settings {
    pub(super) fn read(parameters: &[u64]) -> Self {
        let timeout = Span(parameters[0]);
        Self {
            timeout,
            spread: Span(parameters[1]),
            // Slower ones would have the followers give up on a healthy leader.
            heartbeat: Span(parameters[2].min(timeout.0 / 2).max(1)),
            pre_vote: parameters[3] == 1,
            reads: reads(parameters),
            routing: if parameters[5] == 0 { Routing::Redirect } else { Routing::Forward },
            snapshot_after: parameters[6],
            keeps_leader: parameters[8] == 1,
            checks_quorum: parameters[9] == 1,
        }
    }
}

fn reads(parameters: &[u64]) -> ReadBy {
    [ReadBy::Log, ReadBy::Index, ReadBy::Lease, ReadBy::Any][parameters[4].min(3) as usize]
}

/// How many nodes start as members.
pub(super) fn first_members(parameters: &[u64], nodes: u16) -> u64 {
    parameters[7].clamp(1, u64::from(nodes).max(1))
}

pub(super) fn about() -> About {
    let command = |id, title, summary, done| Command { id, title, summary, done, target: true };
    About {
        id: "raft",
        title: "Raft",
        summary: "The nodes elect a leader, which puts all operations into one log. An entry from the leader’s current term is committed once a majority has stored it, and so is everything before it. If the leader falls silent, the others elect a new one.",
        paper: "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, 2014; Ongaro, \
                Consensus: Bridging Theory and Practice, 2014",
        parameters: parameters(),
        messages: kinds(&[
            ("PreVote", "A node that hears no leader asks whether it could win an election."),
            ("PreVoteReply", "The sender says whether it would vote for the node that asked."),
            ("RequestVote", "A candidate asks for a vote."),
            ("Vote", "The sender says whether the candidate gets its vote."),
            ("Append", "The leader sends log entries to a follower."),
            ("Heartbeat", "The leader is alive, and says how much of the log is committed."),
            ("Appended", "The follower says how much of the log it has, or where its log differs."),
            ("InstallSnapshot", "The leader sends its snapshot to a follower that is too far behind."),
            ("TimeoutNow", "The leader tells a follower to take over."),
            ("Forward", "A follower forwards a client's request to the leader."),
            ("Command", "A follower forwards a person's command to the leader."),
        ]),
        timers: kinds(&[
            ("Silence", "The follower has not heard from a leader for the whole election timeout."),
            ("Election", "The extra random wait is over, or an election had no winner."),
            ("Heartbeat", "Time for the leader's next heartbeat."),
            ("Quorum", "The leader checks whether a majority still answers."),
            ("Lease", "A round of heartbeats is now too old for reads to rely on."),
            ("Give up", "A request has waited too long for a leader."),
            ("Written", "The node's own disk has the entry, and no other node is needed for a majority."),
            ("Abandon", "A transfer of leadership took too long."),
            ("Ask again", "A candidate asks again for votes that have not arrived."),
        ]),
        notes: kinds(&[
            ("became candidate", "It starts a new term and asks for votes."),
            ("became leader", "A majority voted for it: it leads this term."),
            ("stepped down", "It is no longer the leader."),
            ("split vote", "No candidate got a majority in time, so it tries again in a new term."),
            ("pre-vote lost", "No majority would vote for it, so it does not start a new term."),
            ("refused an older log", "It does not vote for the candidate, whose log is older than its own."),
            ("lost its majority", "The leader did not hear from a majority for a whole election timeout."),
            ("cut off a conflict", "Entries that contradict the leader's log were removed."),
            ("took a snapshot", "A snapshot of the data replaced the log up to here."),
            ("installed a snapshot", "It got the leader's snapshot instead of the entries that it lacked."),
            ("members changed", "A new set of members is committed."),
            ("began adding a server", "The new node is brought up to date before it becomes a member."),
            ("joining failed", "The new node did not catch up, so the leader gave up on it."),
            ("hands leadership on", "The leader told a follower to take over."),
            ("gave up a transfer", "The follower did not take over, so the leader stays."),
            ("lease expired", "The leader can no longer answer reads without asking the others."),
            ("waits for a leader", "A request waits until a leader is known."),
            ("refused a command", "This command can’t be run here right now."),
        ]),
        commands: vec![
            command(
                "add",
                "Add a node",
                "The leader brings this node up to date, and then makes it a member.",
                "told {node} to add {target}",
            ),
            command(
                "remove",
                "Remove a node",
                "This node stops being a member.",
                "told {node} to remove {target}",
            ),
            command(
                "transfer",
                "Hand leadership to",
                "The leader brings this node up to date, and then tells it to take over.",
                "told {node} to hand leadership to {target}",
            ),
        ],
        transactions: false,
    }
}

fn parameters() -> Vec<Parameter> {
    let range = |least_ms, default_ms| [least_ms, 60_000, default_ms].map(Span::from_ms);
    let off_on = &[("off", "off"), ("on", "on")];
    vec![
        time(
            "timeout",
            "Election timeout",
            "How long a follower waits for its leader before it prepares for an election.",
            range(1, 150),
        ),
        time(
            "spread",
            "Random spread",
            "Before it stands for election, a node also waits a random time, up to this long. Without this wait, all nodes stand at once and keep splitting the vote.",
            range(0, 150),
        ),
        time(
            "heartbeat",
            "Heartbeat every",
            "How often the leader sends a heartbeat. It can't be more than half the election timeout.",
            range(1, 50),
        ),
        choice(
            "prevote",
            "Pre-vote",
            "Before it starts a new term, a node asks whether it could win.",
            1,
            off_on,
        ),
        choice(
            "reads",
            "Reads are answered",
            "Through the log, a read costs as much as a write. ReadIndex costs a round of heartbeats. A lease costs nothing, but relies on the clocks. If any node may answer, the answer may be stale.",
            1,
            &[
                ("log", "through the log"),
                ("read-index", "by the leader, after asking a majority (ReadIndex)"),
                ("lease", "by the leader, on its lease"),
                ("any", "by the node asked, stale or not"),
            ],
        ),
        choice(
            "routing",
            "When a follower is asked",
            "A follower tells the client which node leads, or forwards the request.",
            0,
            &[("redirect", "redirect the client"), ("forward", "forward the request")],
        ),
        count(
            "snapshot",
            "Snapshot after entries",
            "How many entries to keep before a snapshot replaces them. 0: never.",
            [0, 1_000_000, 200],
        ),
        replicas(
            "members",
            "Members at the start",
            "The first nodes form the cluster. The others are spare until you add them.",
            [1, 0, u64::from(u16::MAX)],
        ),
        choice(
            "keep_leader",
            "No votes while a leader is heard",
            "If this is off, as in the paper's figure 2, a node that can't hear the leader can depose it again and again.",
            1,
            off_on,
        ),
        choice(
            "check_quorum",
            "A leader without a majority steps down",
            "If this is off, as in the paper’s figure 2, a leader without a majority stays, and followers that still hear it don’t start an election.",
            1,
            off_on,
        ),
    ]
}
