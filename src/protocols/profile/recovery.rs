//! The part that a protocol's messages, timers and notes play in its recovery from a fault. The lab tells that story from them.

/// Messages, timers and notes are given by name, and parameters by id.
#[derive(Debug)]
pub struct Recovery {
    pub messages: &'static [(&'static str, MessageRole)],
    pub notes: &'static [(&'static str, NoteRole)],
    /// The timer at which a node starts an election or a pre-vote.
    pub election_timer: Option<&'static str>,
    /// The durations that add up to the silence after which a node gives up on its leader.
    pub silence: &'static [&'static str],
    /// Whether the replicas copy a leader's log.
    pub has_log: bool,
    /// The parameter and the choice that turn pre-vote off.
    pub without_pre_vote: Option<(&'static str, &'static str)>,
    /// The parameter and the choice with which a backup takes over by itself.
    pub automatic_failover: Option<(&'static str, &'static str)>,
}

impl Recovery {
    /// For a protocol whose story has only faults, pauses and losses.
    pub const NONE: Self = Self {
        messages: &[],
        notes: &[],
        election_timer: None,
        silence: &[],
        has_log: false,
        without_pre_vote: None,
        automatic_failover: None,
    };
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageRole {
    VoteRequest,
    /// The response to a vote request. It is a refusal if the voter [gives a reason](netsplit_sim::protocol::Context::explain).
    Vote,
    /// It can bring a replica a write that the replica has missed.
    Repair(Mechanism),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mechanism {
    Log,
    Snapshot,
    ReadRepair,
    HintedHandoff,
    AntiEntropy,
    /// The replicas exchange and merge their states, as they also do without any fault.
    Merge,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoteRole {
    Suspected,
    BecameCandidate,
    TookOver,
    SteppedDown,
    BecameHead,
    /// The controller took a replica out of its group.
    DroppedReplica,
    /// The node stored or delivered a hint.
    ChangedHints,
    /// A read's coordinator repairs the stale replicas. If it is one of them, it needs no message for that.
    RepairedAfterRead,
    /// A transaction's participant has voted, and can't learn the decision.
    InDoubt,
}
