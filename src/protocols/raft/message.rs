//! The messages of Raft.

use std::rc::Rc;

use netsplit_sim::observe::caption::Caption;

use super::{Command, Entry, Snapshot, What, captions};
use crate::prelude::*;

/// Each of the paper's remote procedure calls is two messages here, and either can be lost, duplicated or
/// delayed.
#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// A candidate asks for a vote (figure 2, `RequestVote`). In a pre-vote, it asks whether it would get
    /// one.
    RequestVote {
        /// The candidate's term. In a pre-vote, the term that it would have.
        term: u64,
        last_index: u64,
        last_term: u64,
        kind: Campaign,
    },
    Vote {
        /// The voter's term. If a pre-vote is granted, this is the requested term instead.
        term: u64,
        granted: bool,
        pre: bool,
    },
    /// The leader sends entries (figure 2, `AppendEntries`). With no entries, this is a heartbeat.
    Append {
        term: u64,
        /// The index of the entry before these.
        prev_index: u64,
        prev_term: u64,
        commit: u64,
        /// The latest round of heartbeats. The response repeats it.
        round: u64,
        entries: Vec<Entry>,
    },
    /// The response to `Append` and `InstallSnapshot`.
    Appended {
        term: u64,
        round: u64,
        outcome: Outcome,
    },
    /// A snapshot for a follower that needs entries which the leader has dropped (figure 13).
    InstallSnapshot {
        term: u64,
        /// The latest round of heartbeats. The response repeats it.
        round: u64,
        snapshot: Rc<Snapshot>,
    },
    /// The leader tells a follower to start an election immediately (thesis, section 3.10).
    TimeoutNow {
        term: u64,
    },
    Forward {
        request: Request,
        hops: u8,
    },
    /// A follower forwards an operator's command to the leader.
    Command {
        command: Command,
        target: NodeId,
    },
}

kinds! {
    /// The trace tells a pre-vote from a vote, and a heartbeat from other appends.
    #[derive(Clone, Copy, Debug)]
    pub enum Kind {
        /// A node that has lost contact with the leader checks whether it could win an election.
        PreVote,
        /// The sender says whether it would vote for the node that asked.
        PreVoteReply,
        /// A candidate asks for a vote.
        RequestVote,
        /// The sender says whether the candidate gets its vote.
        Vote,
        /// The leader sends log entries to a follower.
        Append,
        /// The leader is alive, and says how much of the log is committed.
        Heartbeat,
        /// The follower says how much of the log it has, or where its log differs.
        Appended,
        /// The leader sends its snapshot to a follower that is too far behind.
        InstallSnapshot,
        /// The leader tells a follower to start an election immediately, to transfer leadership.
        TimeoutNow,
        /// A follower forwards a client's request to the leader.
        Forward,
        /// A follower forwards an operator’s command to the leader.
        Command,
    }
}

/// Why a candidate asks for votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Campaign {
    /// It wants to know whether it could win (thesis, section 9.6).
    Pre,
    /// Its election timeout has passed.
    Real,
    /// The leader told it to take over, or it is the chosen first leader. Voters respond even if they have heard from a
    /// leader recently.
    Transfer,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// The logs match up to this index.
    Matched(u64),
    /// The follower lacks the entry at the message's `prev_index`.
    Missing {
        /// The index of that entry.
        prev: u64,
        /// The term of the follower's entry at that index, or 0 if it has none.
        conflict_term: u64,
        /// The follower's first index of that term, or the index after its last entry.
        first: u64,
    },
}

/// Versions are log indices. They are unique, so the node does not matter.
pub fn version(index: u64) -> Version {
    Version { counter: index, node: NodeId(0) }
}

impl protocol::Message for Message {
    type Kind = Kind;

    fn label(&self) -> Label {
        match self {
            Self::RequestVote { kind: Campaign::Pre, .. } => Label::new(&Kind::PreVote, 40),
            Self::Vote { pre: true, .. } => Label::new(&Kind::PreVoteReply, 40),
            Self::RequestVote { .. } => Label::new(&Kind::RequestVote, 40),
            Self::Vote { .. } => Label::new(&Kind::Vote, 40),
            Self::Append { entries, .. } if entries.is_empty() => Label::new(&Kind::Heartbeat, 56),
            Self::Append { entries, prev_index, .. } => {
                let label = Label::new(&Kind::Append, 56 + 40 * entries.len() as u32);
                match entries.last().map(|entry| &entry.what) {
                    Some(What::Operation { op, call: Call::Read { .. } }) => label.of(*op),
                    Some(What::Operation { op, call }) => {
                        label.of(*op).carrying(call.key(), version(prev_index + entries.len() as u64))
                    }
                    _ => label,
                }
            }
            Self::Appended { .. } => Label::new(&Kind::Appended, 48),
            Self::InstallSnapshot { snapshot, .. } => {
                Label::new(&Kind::InstallSnapshot, 64 + snapshot.machine.wire_bytes())
            }
            Self::TimeoutNow { .. } => Label::new(&Kind::TimeoutNow, 40),
            Self::Forward { request, .. } => Label::new(&Kind::Forward, 64).of(request.op),
            Self::Command { .. } => Label::new(&Kind::Command, 40),
        }
    }

    fn forge(&mut self, value: Value) {
        match self {
            Self::Append { entries, .. } => {
                for entry in entries {
                    if let What::Operation { call, .. } = &mut entry.what {
                        call.forge(value);
                    }
                }
            }
            Self::InstallSnapshot { snapshot, .. } => Rc::make_mut(snapshot).machine.forge(value),
            Self::Forward { request, .. } => request.call.forge(value),
            _ => {}
        }
    }

    fn carries(&self, each: &mut dyn FnMut(OpId)) {
        if let Self::Append { entries, .. } = self {
            for entry in entries {
                if let What::Operation { op, .. } = entry.what {
                    each(op);
                }
            }
        }
    }

    fn caption(&self) -> Option<Caption> {
        captions::caption(self)
    }

    fn is_forwarded_request(&self) -> bool {
        matches!(self, Self::Forward { .. })
    }
}
