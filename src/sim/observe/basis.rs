//! The facts on which a node or a client has based a decision. Whoever decides records them, so that an explanation doesn't have
//! to guess. They aren't part of the run hash.

use crate::ids::{EventId, Key, NodeId, OpId};
use crate::time::Time;

/// A message that a node has handled. It has the true time, so a protocol may only report it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Contact {
    pub event: EventId,
    pub at: Time,
}

/// A node has given up waiting for another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Silence {
    pub suspect: NodeId,
    /// Whether the node took the suspect for its leader.
    pub is_leader: bool,
    /// The last message that counted as a sign of life. `None` if there has been none since the node started.
    pub last: Option<Contact>,
}

/// Each belongs to one event: see [`Cluster::bases`](crate::cluster::Cluster::bases).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Basis {
    Silence(Silence),
    /// A follower has timed out, and has heard from no leader of its term, or none since it started.
    NoLeader,
    /// A leader steps down, because too few voters have responded to it.
    NoMajority,
    /// A leader steps down, because its own removal from the cluster is committed.
    Removed,
    /// A node becomes a candidate, because no node before it in the order is fit to lead.
    NextInLine,
    /// The note is about the shard with this first key.
    Shard(Key),
    /// A client sends this request to another node than its last one of that kind, because it now avoids that node.
    LeftNode {
        node: NodeId,
        /// Its latest request that failed there. `None` if only health checks have failed.
        failed: Option<OpId>,
    },
    /// A crash left this acknowledged write on no disk, but by now a disk has it, or a newer write that replaces it.
    Rescued {
        write: OpId,
        crash: EventId,
    },
}

impl Basis {
    /// Translates the node numbers of a shard's replica into the cluster's.
    pub fn among(self, members: &[NodeId]) -> Option<Self> {
        Some(match self {
            Self::Silence(own) => {
                Self::Silence(Silence { suspect: *members.get(own.suspect.index())?, ..own })
            }
            other => other,
        })
    }
}
