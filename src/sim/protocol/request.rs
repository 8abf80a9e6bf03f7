//! Clients' requests, and the responses to them.

use std::rc::Rc;

use crate::history::{Call, Many, QueryId};
use crate::ids::{ClientId, NodeId, OpId, Value, Version};
use crate::level::Level;
use crate::reasons::Reason;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// A retry has the same number.
    pub op: OpId,
    /// The client that gets the answer.
    pub client: ClientId,
    pub call: Call,
    /// The client's read level if this is a read, and otherwise its write level.
    pub level: Level,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Ask {
    pub query: QueryId,
    /// The client that gets the answer.
    pub client: ClientId,
    pub many: Many,
    /// One request for each key.
    pub parts: Rc<[Request]>,
}

impl Ask {
    /// The answer to it: what the parts that were answered in time came to, and how many shards were asked.
    pub fn told(&self, answers: Vec<(OpId, Answer)>, shards: u32) -> Told {
        Told { query: self.query, client: self.client, answers, shards }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Told {
    pub query: QueryId,
    pub client: ClientId,
    /// The answers that arrived in time.
    pub answers: Vec<(OpId, Answer)>,
    pub shards: u32,
}

/// The causal context of Dynamo (section 4.4): clients get it with an answer, and send it back with the next request
/// for the key.
pub type Token = Rc<[u64]>;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Answer {
    /// `None` if the key was never written.
    Read(Option<(Value, Version)>),
    /// Several values: siblings, or the elements of a set. Registers with at most one value use [`Answer::Read`].
    Values(Vec<(Value, Version)>),
    /// A write, addition, insertion or removal took effect at this version.
    Written(Version),
    /// The compare-and-set wrote at this version.
    Swapped(Version),
    /// The compare-and-set found another value and wrote nothing.
    NotSwapped,
    /// Refused, certainly without effect: it is a read, or every node would refuse every copy of the request.
    Refused(Reason),
    /// It may or may not take effect.
    Unknown(Reason),
    /// Nothing was done here; this node may do it. The client asks there, and begins there the next time.
    Redirect(NodeId),
    /// This key is kept elsewhere: the client asks there, and begins there the next time it is about this key.
    Moved(NodeId),
    /// This node refuses this copy of the request. If the client has retried, or the network has duplicated a message meanwhile,
    /// another copy may still take effect, so the outcome is unknown.
    RefusedAttempt(Reason),
}

impl Answer {
    /// The newest version in it.
    pub fn version(&self) -> Option<Version> {
        match self {
            Self::Read(found) => found.map(|(_, version)| version),
            Self::Values(several) => several.iter().map(|(_, version)| *version).max(),
            Self::Written(version) | Self::Swapped(version) => Some(*version),
            _ => None,
        }
    }
}
