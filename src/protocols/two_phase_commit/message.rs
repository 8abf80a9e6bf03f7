//! The messages of two-phase commit.

use netsplit_sim::history::QueryId;
use netsplit_sim::observe::caption::Caption;
use netsplit_sim::protocol::Ask;

use super::captions;
use crate::prelude::*;

#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// A client's single-key request, forwarded to the node that stores the key.
    Forward(Request),
    Prepare(Ask),
    Vote {
        transaction: QueryId,
        vote: Vote,
    },
    /// The decision to commit or abort.
    Verdict {
        transaction: QueryId,
        commits: bool,
    },
    /// A participant has committed.
    Acknowledge(QueryId),
    /// A participant in doubt asks for the decision.
    Inquire {
        ask: Ask,
        coordinator: NodeId,
    },
}

/// A yes vote has the result of each operation if the transaction commits. A no vote has the reason.
pub(super) type Vote = Result<Vec<(OpId, Answer)>, Reason>;

kinds! {
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Kind {
        /// A node forwards a request to the node that has the key.
        Forward,
        /// The coordinator asks a participant to prepare its part of the transaction and vote.
        Prepare,
        /// The participant votes to commit. It keeps its keys locked until it learns the decision.
        Yes,
        /// The participant votes to abort.
        No,
        /// The decision is to commit, so every participant applies its writes.
        Commit,
        /// The decision is to abort, so no participant applies its writes.
        Abort,
        /// The participant has committed, so the coordinator no longer needs to remind it.
        Acknowledge,
        /// A participant in doubt asks for the decision.
        Inquire,
    }
}

/// The size of a message without its operations, and the size of each operation.
const BYTES: u32 = 32;
const BYTES_OF_PART: u32 = 24;

impl protocol::Message for Message {
    type Kind = Kind;

    fn label(&self) -> Label {
        let (kind, parts, op) = match self {
            Self::Forward(request) => (Kind::Forward, 1, Some(request.op)),
            Self::Prepare(ask) => (Kind::Prepare, ask.parts.len(), first(ask)),
            Self::Vote { vote: Ok(answers), .. } => {
                (Kind::Yes, answers.len(), answers.first().map(|(op, _)| *op))
            }
            Self::Vote { vote: Err(_), .. } => (Kind::No, 0, None),
            Self::Verdict { commits: true, .. } => (Kind::Commit, 0, None),
            Self::Verdict { commits: false, .. } => (Kind::Abort, 0, None),
            Self::Acknowledge(_) => (Kind::Acknowledge, 0, None),
            Self::Inquire { ask, .. } => (Kind::Inquire, ask.parts.len(), first(ask)),
        };
        Label { op, ..Label::new(&kind, BYTES + BYTES_OF_PART * parts as u32) }
    }

    fn forge(&mut self, value: Value) {
        match self {
            Self::Forward(request) => request.call.forge(value),
            Self::Prepare(ask) | Self::Inquire { ask, .. } => {
                let forged = |part: &Request| {
                    let mut part = *part;
                    part.call.forge(value);
                    part
                };
                ask.parts = ask.parts.iter().map(forged).collect();
            }
            Self::Vote { vote: Ok(answers), .. } => {
                for (_, answer) in answers {
                    if let Answer::Read(Some((told, _))) = answer {
                        *told = value;
                    }
                }
            }
            Self::Vote { .. } | Self::Verdict { .. } | Self::Acknowledge(_) => {}
        }
    }

    fn caption(&self) -> Option<Caption> {
        captions::caption(self)
    }

    fn is_forwarded_request(&self) -> bool {
        matches!(self, Self::Forward(..))
    }
}

fn first(ask: &Ask) -> Option<OpId> {
    ask.parts.first().map(|part| part.op)
}
