//! Milestones are the steps of a protocol that clients can't see, such as the delivery of a broadcast. The checkers for
//! properties such as agreement and delivery order read them.
//!
//! A replica reports only its own step, and draws no conclusion from it. The kernel records the milestone once the step is
//! on disk, and keeps it through crashes, wipes and thinning. Milestones aren't part of the run hash.

use std::rc::Rc;

use crate::ids::{EventId, Key, MessageId, NodeId, OpId, Value};
use crate::observe::caption::LogicalTime;
use crate::time::{Span, Time};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Milestone {
    /// The node broadcast a client's write, to be delivered in this order.
    Broadcast { op: OpId, order: Order },
    /// The node delivered a write that `origin` broadcast.
    Delivered { op: OpId, origin: NodeId, order: Order },
    /// The node gave these timestamps to a local event or a send.
    Stamped(Rc<LogicalTime>),
    /// The node gave these timestamps to the receipt of the message that it is handling.
    StampedReceipt(Rc<LogicalTime>),
    /// A step that matters for snapshots, and whether the node's channels were FIFO at the time.
    Snapshot { step: SnapshotStep, is_fifo: bool },
    /// The node gave a new answer to a standing query. It is final if the settings guarantee that it won't change.
    Answered { query: u8, answer: &'static str, is_final: bool },
    /// The node, which is one of `acceptors`, accepted the proposal with this number.
    Accepted { key: Key, number: u64, value: Value, op: OpId, acceptors: u16 },
    /// The node concluded that this value is chosen.
    Learned { key: Key, value: Value, op: OpId },
    /// The node granted a lock with this fencing token.
    Granted { token: u64 },
    /// The lease of the node's last grant ran out before the lock was released.
    LeaseExpired,
    /// The node began to act as the holder of the grant with this token. By its own clock, the lease lasts this much longer.
    Acquired { token: u64, remaining: Span },
    /// The node gave up the grant with this token.
    Released { token: u64 },
    /// The node stored a write that `worker` sent with this fencing token.
    Stored { token: u64, worker: NodeId, op: OpId },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SnapshotStep {
    /// The node sent a transfer, which has this number on its channel.
    Sent {
        to: NodeId,
        number: u64,
        tickets: u64,
    },
    Received {
        from: NodeId,
        number: u64,
    },
    /// The node recorded its own state for its next snapshot.
    Recorded {
        balance: u64,
    },
    /// The node finished recording an incoming channel. Snapshots are counted from 0.
    RecordedChannel {
        snapshot: usize,
        from: NodeId,
        tickets: u64,
    },
}

crate::choices! {
    /// The order in which nodes deliver broadcasts.
    #[derive(PartialOrd, Ord)]
    pub enum Order {
        Immediate = "immediate" | "immediate",
        Fifo = "fifo" | "FIFO",
        Causal = "causal" | "causal",
        Total = "total" | "total",
    }
}

impl Order {
    pub const ALL: [Self; 4] = [Self::Immediate, Self::Fifo, Self::Causal, Self::Total];
}

/// A milestone, and its place in the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reached {
    pub milestone: Milestone,
    pub node: NodeId,
    pub at: Time,
    /// The event that the node was handling.
    pub event: EventId,
    /// The message that the node was handling and its sender, if another node sent it.
    pub received: Option<(NodeId, MessageId)>,
    /// The node sent its messages with lower ids before this milestone, and all others after it.
    pub next_message: MessageId,
}

/// The most milestones of a run, because thinning doesn't remove them. The limit is lower in a large cluster, where each
/// vector timestamp is longer. It comes to about 100 MB.
pub(crate) fn limit(nodes: usize) -> usize {
    12_000_000 / (nodes + 8)
}
