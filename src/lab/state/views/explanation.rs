//! The choices of the two explanations. Their works keep them current, for links.

use netsplit_sim::ids::{ClientId, Key, NodeId, OpId};
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;

use super::Kind;
use crate::state::run::causes::Subject;
use crate::state::run::side::Side;

pub(crate) enum Explanation {
    Steps(Steps),
    Request(Request),
}

impl Explanation {
    pub(in crate::state) fn kind(&self) -> Kind {
        match self {
            Self::Steps(_) => Kind::Steps,
            Self::Request(_) => Kind::Request,
        }
    }
}

/// The step at which the stepper opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Start {
    First,
    /// At the step that answers the question.
    Answer,
    /// The same, but the playhead stays where it is.
    Here,
    /// At the step with this number.
    Step(usize),
    /// At the step that is nearest to this moment, and among those, to this number. The playhead goes to the moment itself.
    Near(Time, usize),
    Last,
    /// It plays every step.
    Replay,
}

#[derive(Clone, Copy)]
pub(crate) struct Steps {
    pub(crate) side: Side,
    /// Without one, the steps explain the headline.
    pub(crate) subject: Option<Subject>,
    pub(crate) start: Start,
    /// The steps are those up to this moment.
    pub(crate) end: Time,
    pub(crate) is_linked: bool,
    /// The moment and the number of the step on which a slide ends.
    pub(crate) slide_end: Option<(Time, usize)>,
}

impl Steps {
    /// The subject in a link, such as `stale-41`, or `b-stale-41` for run B.
    pub(in crate::state) fn subject_name(&self) -> Option<String> {
        let side = if self.side == Side::B { "b-" } else { "" };
        let (kind, number) = match self.subject? {
            Subject::StaleRead(op) => ("stale", op.index()),
            Subject::LostWrite(op) => ("lost", op.index()),
            Subject::OverwrittenWrite(op) => ("overwritten", op.index()),
            Subject::Unserved(op) => ("unserved", op.index()),
            Subject::Shard(key) => ("shard", key.0 as usize + 1),
            Subject::Violation(checker) => return Some(format!("{side}{checker}")),
        };
        Some(format!("{side}{kind}-{number}"))
    }

    pub(in crate::state) fn parse_subject(name: &str) -> Option<(Side, Subject)> {
        let (side, name) = name.strip_prefix("b-").map_or((Side::A, name), |name| (Side::B, name));
        let numbered =
            name.split_once('-').and_then(|(kind, number)| Some((kind, number.parse::<u32>().ok()?)));
        let subject = match numbered {
            Some(("stale", number)) => Subject::StaleRead(OpId(number)),
            Some(("lost", number)) => Subject::LostWrite(OpId(number)),
            Some(("overwritten", number)) => Subject::OverwrittenWrite(OpId(number)),
            Some(("unserved", number)) => Subject::Unserved(OpId(number)),
            Some(("shard", number)) => Subject::Shard(Key(number.checked_sub(1)?)),
            _ => Subject::Violation(
                Promise::ALL.into_iter().map(Promise::checker).find(|checker| *checker == name)?,
            ),
        };
        Some((side, subject))
    }
}

/// The request that the user asked to follow.
#[derive(Clone, Debug, PartialEq)]
pub enum Choice {
    /// The client's latest request that has ended, or else the one that it is waiting for.
    Latest(ClientId),
    /// The request that this client has just sent.
    Sent(ClientId),
    Operation(OpId),
    /// The operation's number as a link gives it, which may not be a number at all.
    Linked(String),
    /// The request after the one that is being followed.
    Next,
}

pub(crate) struct Request {
    /// The work takes it in the next frame.
    pub(crate) choice: Option<Choice>,
    /// The number of the followed operation, if the run has it at the playhead.
    pub(crate) operation: Option<OpId>,
    pub(crate) spotlight: Option<Spotlight>,
}

/// The keys, shards and nodes of the followed request, which every picture of the shards highlights.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Spotlight {
    /// The indices of the shards that have the request's keys at the playhead.
    pub(crate) shards: Vec<usize>,
    /// Empty if the request has too many keys to mark each.
    pub(crate) keys: Vec<Key>,
    pub(crate) roles: Vec<(NodeId, &'static str)>,
}
