//! Finds out why a request failed or a write was lost.

mod active;
pub mod cause;
pub(crate) mod clauses;
mod delays;
pub(crate) mod fault;
pub(crate) mod faults;
pub(crate) mod labels;
pub(crate) mod losses;
pub(crate) mod overload;
mod shards;
pub(crate) mod stale;
pub(crate) mod steps;
pub(crate) mod texts;
pub(crate) mod traces;
pub(crate) mod unserved;

use netsplit_sim::ids::{Endpoint, Key, OpId};

/// A link that a sentence or the map says is waited for, and the request whose trace shows that.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Wait {
    pub op: OpId,
    /// The sender of one of the request's messages, and its receiver.
    pub link: [Endpoint; 2],
}

/// The thing that the user asked about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// It missed an acknowledged write, or returned a forged value.
    StaleRead(OpId),
    /// Acknowledged, and later discarded.
    LostWrite(OpId),
    /// Acknowledged, and replaced by a concurrent write.
    OverwrittenWrite(OpId),
    /// Refused, timed out or still waiting.
    Unserved(OpId),
    /// The name of the checker.
    Violation(&'static str),
    /// The shard that owns this key fails, or has lost a replica.
    Shard(Key),
}
