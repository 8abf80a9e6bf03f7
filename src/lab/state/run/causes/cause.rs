//! The reasons that a headline or an explanation can give. Their words come only from their evidence, so a test can check both
//! against the trace.

use netsplit_sim::frame::Leaderless;
use netsplit_sim::ids::{Endpoint, Key, NodeId, OpId};
use netsplit_sim::reasons::Reason;
use netsplit_sim::time::Span;

use super::fault::Fault;
use super::losses::{Failover, LossReason};
use super::stale::Miss;

/// States are those at the playhead. In the explanation of a request, they are those that its messages met.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Cause {
    Down(Vec<NodeId>),
    /// Each of these links is cut in at least one direction.
    Cuts(Vec<[Endpoint; 2]>),
    /// Any one fault, such as a pause.
    Fault(Fault),
    /// None of `from` can exchange messages with any of `to`. With a role, `to` is the leader.
    Unreachable {
        from: Vec<Endpoint>,
        to: Vec<Endpoint>,
        role: Option<&'static str>,
    },
    /// The link from the first to the second is cut, and the second waits for a response.
    ResponsesLost([Endpoint; 2]),
    Shortfall(Shortfall),
    /// These clients would fail over, but reach no running node.
    Stranded(Vec<Endpoint>),
    /// Something else happened to a request at this place.
    Request {
        op: OpId,
        place: Endpoint,
        mishap: Mishap,
    },
    /// All the nodes that can't keep up, if there are several.
    Overloaded(Vec<NodeId>),
    /// The protocol's diagnosis of its nodes' states.
    Leaderless(Leaderless),
    /// The shard with this first key doesn't serve everything, or has lost a replica.
    Shard(Key),
    /// This node leads, and another one did before the present faults.
    TookOver(NodeId),
    /// The read missed the write, and no node on its side of the partition had applied that write.
    Separated {
        write: OpId,
        read: OpId,
    },
    /// The write was acknowledged before the read began, but the read didn't see it.
    Missed {
        write: OpId,
        read: OpId,
        miss: Miss,
    },
    /// The write was lost in this failover.
    Failover(OpId, Failover),
    /// The last replica of the write was destroyed in another way.
    Destroyed(OpId, LossReason),
    /// The leader lacks these acknowledged writes.
    Lacks(NodeId, Vec<OpId>),
    /// A concurrent write displaced each of these. `were_apart` says that their nodes had no path between them.
    Concurrent {
        writes: Vec<OpId>,
        were_apart: bool,
    },
}

/// Some nodes reach fewer nodes than a request needs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shortfall {
    /// Each such node, and the voters that it reaches, including itself.
    pub groups: Vec<(NodeId, Vec<NodeId>)>,
    /// Whether each group consists of the running voters on one side of a partition.
    pub is_partition: bool,
    pub needed: usize,
    pub voters: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mishap {
    /// The node's queue was long or full.
    Overloaded,
    /// The request spent much of its time at the node, although the queue is short.
    Slow,
    /// The network lost one of its messages at random.
    RandomLoss,
    /// A step of the script dropped one of its messages.
    Dropped,
    /// With the words of the error.
    Error(Reason),
    /// Its messages were travelling all the time, and this timeout of its client ended before they had arrived.
    OutOfTime(Span),
    /// Its trace ends there.
    Stalled,
}

impl Cause {
    /// Whether it is a condition of service, which the faults after it break.
    pub(crate) fn is_rule(&self) -> bool {
        matches!(self, Self::Shortfall(_) | Self::Stranded(_))
    }

    /// Whether two writes were lost in the same way.
    pub(crate) fn is_same_loss(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Destroyed(_, own), Self::Destroyed(_, theirs)) => own == theirs,
            (Self::Failover(_, own), Self::Failover(_, theirs)) => {
                let [own_fault, their_fault] =
                    [own, theirs].map(|one| one.fault.as_ref().map(|fault| &fault.kind));
                (own.old, own.new, own.accepted_afterwards, own_fault)
                    == (theirs.old, theirs.new, theirs.accepted_afterwards, their_fault)
            }
            _ => false,
        }
    }

    /// Adds another cause to this one, if one clause can state both.
    pub(crate) fn absorb(&mut self, other: &Self) -> bool {
        fn extend<T: PartialEq + Clone>(all: &mut Vec<T>, more: &[T]) -> bool {
            for one in more {
                if !all.contains(one) {
                    all.push(one.clone());
                }
            }
            true
        }
        match (self, other) {
            (Self::Down(nodes), Self::Down(more)) => extend(nodes, more),
            (Self::Stranded(clients), Self::Stranded(more)) => extend(clients, more),
            (Self::Cuts(links), Self::Cuts(more)) => extend(links, more),
            (Self::Unreachable { from, to, .. }, Self::Unreachable { from: others, to: theirs, .. }) => {
                let is_alike = from[0].node().is_some() == others[0].node().is_some();
                from == theirs && to == others || is_alike && to == theirs && extend(from, others)
            }
            (Self::Unreachable { from, to, .. }, Self::ResponsesLost([sender, receiver])) => {
                from.contains(receiver) && to.contains(sender)
            }
            (Self::Shortfall(own), Self::Shortfall(theirs)) if own.needed == theirs.needed => {
                own.is_partition &= theirs.is_partition;
                let is_known = |(_, reached): &(NodeId, Vec<NodeId>)| {
                    own.groups.iter().any(|(_, known)| known == reached)
                };
                theirs.groups.iter().all(is_known) || extend(&mut own.groups, &theirs.groups)
            }
            (Self::Request { place, mishap, .. }, Self::Request { place: other, mishap: theirs, .. }) => {
                mishap == theirs
                    && (place == other
                        || matches!(mishap, Mishap::RandomLoss | Mishap::Dropped | Mishap::OutOfTime(_)))
            }
            (own, other) => own == other,
        }
    }
}

/// Merges the causes that one clause can state.
pub(crate) fn merged(causes: impl IntoIterator<Item = Cause>) -> Vec<Cause> {
    let mut all: Vec<Cause> = Vec::new();
    for cause in causes {
        if !all.iter_mut().any(|known| known.absorb(&cause)) {
            all.push(cause);
        }
    }
    all
}
