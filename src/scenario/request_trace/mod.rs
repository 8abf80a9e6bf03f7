//! Traces one request through a run: which messages belong to it, where its time went, and where it stopped if it failed.
//!
//! This code knows no protocol. It reads the causes in the kernel's trace, and the operations that protocols say their messages carry.

mod hops;
mod path;
mod stop;
mod texts;
pub mod words;

use std::ops::Range;

use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::{Operation, Outcome};
use netsplit_sim::ids::{Endpoint, EventId, MessageId, NodeId, OpId};
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::{DropCause, REQUEST, RESPONSE};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestTrace {
    /// For a multi-key query, this is any one of its parts. The trace covers the whole query.
    pub operation: Operation,
    /// The time at which the client got its outcome, or the current time if it is still waiting.
    pub end: Time,
    /// The critical path. The parts follow each other without gaps from the call to `end`, so they add up to the latency.
    pub parts: Vec<Part>,
    /// The messages of the request that were sent until `end`, in order.
    pub hops: Vec<Hop>,
    /// `None` if the request succeeded.
    pub stop: Option<Stop>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Part {
    pub start: Time,
    pub end: Time,
    /// The node or client where the time was spent. For a message, this is its receiver.
    pub place: Endpoint,
    pub kind: PartKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartKind {
    /// A message was in flight. This is an index into [`RequestTrace::hops`].
    Network(usize),
    /// A message waited in its receiver's queue.
    Queue,
    /// The node that had to act next was paused.
    Paused,
    Processing,
    Disk,
    /// The request waited for a timer, which may be on another node. The label is an index into the protocol's timers.
    Timer {
        node: NodeId,
        label: u8,
    },
    /// The request waited until this other request had made progress.
    Behind(OpId),
    /// The request waited for something else, such as a restart or a change of the settings.
    Waiting,
    /// The client collected more requests for its batch.
    Batch,
    /// The client waited for its timeout, its backoff or its hedging delay, and then sent the request again.
    Retry,
    /// The request made no more progress, until the client gave up or until now.
    NoResponse,
}

/// The categories by which a request's time is totalled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Spent {
    Network,
    Queue,
    Processing,
    Disk,
    Waiting,
}

/// A message of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hop {
    pub message: MessageId,
    pub from: Endpoint,
    pub to: Endpoint,
    /// See [`crate::describe::message_kind`].
    pub label: u8,
    pub sent: Time,
    pub sent_event: EventId,
    pub fate: Fate,
    pub role: HopRole,
    /// The index of the hop whose handler sent this one.
    pub parent: Option<usize>,
}

/// The state of a message as of the current time, which may be after the end of its request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fate {
    InFlight,
    Queued { arrived: Time },
    Handled { arrived: Time, at: Time, event: EventId },
    Lost { at: Time, why: DropCause },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HopRole {
    /// It is on the critical path.
    Critical,
    /// It, or its reply, arrived before the critical one did. The faster members of a quorum are an example.
    Early,
    /// The request continued without it.
    NotWaitedFor,
}

/// The place where an unsuccessful request was refused or made no more progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stop {
    /// The last node that held the request, or its client if no node got it or every node had responded.
    pub place: Endpoint,
    /// The time at which that node crashed while it held the request.
    pub crashed: Option<Time>,
    /// The request's message that was still in that node's queue.
    pub queued: Option<MessageId>,
    /// The request's own lost messages. Only the first is listed for each direction of a link.
    pub lost: Vec<Loss>,
    /// Other messages between `place` and other nodes that were lost while it held the request, such as votes or heartbeats.
    pub lost_nearby: Vec<Loss>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Loss {
    pub from: Endpoint,
    pub to: Endpoint,
    pub label: u8,
    pub at: Time,
    pub why: DropCause,
}

impl RequestTrace {
    /// Returns `None` if there is no such operation, or if a long run has discarded its messages.
    pub fn of(cluster: &Cluster, op: OpId) -> Option<Self> {
        let request = Request::of(cluster, op)?;
        let operation = request.operation;
        let end = operation.returned.unwrap_or(cluster.now());
        let last = operation.returned.map_or(EventId(u32::MAX), |_| operation.returned_event);
        let mut hops = hops::collect(&request, end, last);
        let response = request.response();
        let stop = (!request.has_succeeded()).then(|| stop::find(&request, &hops, end, response));
        let parts = path::critical(&request, &mut hops, response, stop.as_ref(), end);
        hops::assign_roles(&mut hops);
        Some(Self { operation, end, parts, hops, stop })
    }

    pub fn latency(&self) -> Span {
        self.end.since(self.operation.invoked)
    }

    pub fn is_pending(&self) -> bool {
        self.operation.outcome == Outcome::Pending
    }

    /// The time that the critical path spent in one category.
    pub fn total(&self, spent: Spent) -> Span {
        Span(self.parts.iter().filter(|part| part.kind.spent() == spent).map(|part| part.duration().0).sum())
    }

    /// The messages on the critical path, in order. The lab and the command line number them from 1.
    pub fn critical_hops(&self) -> impl Iterator<Item = &Hop> + Clone {
        self.hops.iter().filter(|hop| hop.role == HopRole::Critical && !hop.is_local())
    }

    /// Whether a hop is a response that made the client send the request to another node.
    pub fn is_redirect(&self, hop: &Hop) -> bool {
        let Fate::Handled { at, event, .. } = hop.fate else { return false };
        let is_resent = |next: &Hop| next.label == REQUEST && next.sent == at && next.sent_event > event;
        hop.label == RESPONSE && self.hops.iter().any(|next| is_resent(next) && next.to != hop.from)
    }
}

/// The messages that carry an operation until an instant, which may be long after its response. This shows how a write spreads
/// to the replicas. Returns `None` in the same cases as [`RequestTrace::of`]. No hop has a role.
pub fn spread(cluster: &Cluster, op: OpId, until: Time) -> Option<Vec<Hop>> {
    Some(hops::collect(&Request::of(cluster, op)?, until, EventId(u32::MAX)))
}

impl Part {
    pub fn duration(&self) -> Span {
        self.end.since(self.start)
    }
}

impl PartKind {
    pub fn spent(self) -> Spent {
        match self {
            Self::Network(_) => Spent::Network,
            Self::Queue => Spent::Queue,
            Self::Processing => Spent::Processing,
            Self::Disk => Spent::Disk,
            _ => Spent::Waiting,
        }
    }

    /// The name in JSON and in `data-path-part`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Network(_) => "network",
            Self::Queue => "queue",
            Self::Paused => "paused",
            Self::Processing => "processing",
            Self::Disk => "disk",
            Self::Timer { .. } => "timer",
            Self::Behind(_) => "behind",
            Self::Waiting => "waiting",
            Self::Batch => "batch",
            Self::Retry => "retry",
            Self::NoResponse => "no-response",
        }
    }
}

impl Spent {
    pub const ALL: [Self; 5] = [Self::Network, Self::Queue, Self::Processing, Self::Disk, Self::Waiting];

    /// The name in JSON and in `data-spent`.
    pub fn name(self) -> &'static str {
        match self {
            Self::Network => "network",
            Self::Queue => "queue",
            Self::Processing => "processing",
            Self::Disk => "disk",
            Self::Waiting => "waiting",
        }
    }
}

impl Hop {
    /// Whether a node only put work into its own queue. Such a hop has no row and no number.
    pub fn is_local(&self) -> bool {
        self.from == self.to
    }

    pub fn arrived(&self) -> Option<Time> {
        match self.fate {
            Fate::Queued { arrived } | Fate::Handled { arrived, .. } => Some(arrived),
            _ => None,
        }
    }

    /// The event in which the receiver handled it.
    pub fn handled(&self) -> Option<EventId> {
        match self.fate {
            Fate::Handled { event, .. } => Some(event),
            _ => None,
        }
    }
}

/// The request that is being traced.
struct Request<'a> {
    cluster: &'a Cluster,
    operation: Operation,
    /// Its operation, or all parts of its query.
    ops: Range<u32>,
}

impl<'a> Request<'a> {
    fn of(cluster: &'a Cluster, op: OpId) -> Option<Self> {
        let history = cluster.history();
        let operation = *history.operations.get(op.index())?;
        let query = operation.query.and_then(|query| history.queries.get(query.0 as usize));
        let ops = query.map_or(op.0..op.0 + 1, |query| query.first.0..query.first.0 + query.parts);
        (operation.invoked_event.index() >= cluster.trace().whole_from()).then_some(Self {
            cluster,
            operation,
            ops,
        })
    }

    fn has_succeeded(&self) -> bool {
        self.ops.clone().all(|op| self.cluster.history().operations[op as usize].outcome.is_success())
    }

    /// The event in which the client handled the response that ended the request.
    fn response(&self) -> Option<EventId> {
        self.operation.returned?;
        let cause = self.cluster.trace().get(self.operation.returned_event.index())?.cause;
        // A timeout is caused by the call itself, and a hit in the client's cache by an earlier response.
        (cause > self.operation.invoked_event && cause != EventId::NONE).then_some(cause)
    }
}
