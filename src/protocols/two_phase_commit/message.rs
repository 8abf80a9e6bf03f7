//! The messages of two-phase commit.

use netsplit_sim::history::QueryId;
use netsplit_sim::ids::{NodeId, OpId, Value};
use netsplit_sim::protocol::{Answer, Ask, Label, Request};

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
pub(super) type Vote = Result<Vec<(OpId, Answer)>, &'static str>;

/// The size of a message without its operations, and the size of each operation.
const BYTES: u32 = 32;
const BYTES_OF_PART: u32 = 24;

impl Message {
    pub(super) fn label(&self) -> Label {
        let (kind, parts, op) = match self {
            Self::Forward(request) => (0, 1, Some(request.op)),
            Self::Prepare(ask) => (1, ask.parts.len(), first(ask)),
            Self::Vote { vote: Ok(answers), .. } => (2, answers.len(), answers.first().map(|(op, _)| *op)),
            Self::Vote { vote: Err(_), .. } => (3, 0, None),
            Self::Verdict { commits: true, .. } => (4, 0, None),
            Self::Verdict { commits: false, .. } => (5, 0, None),
            Self::Acknowledge(_) => (6, 0, None),
            Self::Inquire { ask, .. } => (7, ask.parts.len(), first(ask)),
        };
        Label { kind, bytes: BYTES + BYTES_OF_PART * parts as u32, op, version: None }
    }

    /// Replaces every value, for a Byzantine node.
    pub(super) fn forge(&mut self, value: Value) {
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
}

fn first(ask: &Ask) -> Option<OpId> {
    ask.parts.first().map(|part| part.op)
}
