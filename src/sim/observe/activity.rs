//! A record of the work of nodes and the batches of clients, for metrics and for tracing a request.
//!
//! The run doesn't depend on this record, and it isn't part of the run hash. The trace says when a message
//! was sent and when it was handled. This record adds when it joined its node's queue, and when the node
//! started to process it. Nothing is recorded for a node whose processing and disk take no time.

use crate::collections::tail::Tail;
use crate::frame::Status;
use crate::ids::{ClientId, EventId, MessageId, NodeId, OpId};
use crate::observe::service::RecordedSurvey;
use crate::time::{Span, Time};

#[derive(Clone, Debug, Default)]
pub struct Activity {
    pub nodes: Tail<Step>,
    /// The batches that clients sent, in order of time. A batch has only one operation if no other arrived in
    /// time.
    pub sent: Vec<SentBatch>,
    /// The length of each message in bytes, indexed by its id.
    pub bytes: Tail<u32>,
    /// The operations that messages carry, in order of the messages.
    pub carried: Tail<(MessageId, OpId)>,
    /// The messages that went through a queue, in the order in which they were handled.
    pub services: Tail<Service>,
    /// Every pause, resumption and crash of a node, in order.
    pub statuses: Vec<(Time, NodeId, Status)>,
    /// Every change in what the shards can serve, in order. It is empty without sharding.
    pub surveys: Vec<RecordedSurvey>,
}

/// The stages of one message at its receiver. It is handled after `finished`, once the disk is free.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Service {
    /// The event in which it was handled. A duplicate has the same message id, but its own event.
    pub event: EventId,
    pub arrived: Time,
    pub began: Time,
    pub finished: Time,
}

/// The lengths of the lists of an [`Activity`], which a checkpoint saves.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Lengths {
    pub(crate) nodes: usize,
    sent: usize,
    bytes: usize,
    carried: usize,
    services: usize,
    statuses: usize,
    surveys: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    pub at: Time,
    pub node: NodeId,
    pub what: ActivityKind,
}

/// A change in a node's work. A node starts messages in arrival order, but with several workers it may finish
/// them in a different order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ActivityKind {
    /// A message joined the queue.
    Came,
    Began,
    /// The node finished processing a message.
    Served {
        /// The message's position among the messages in progress, in the order in which they were started.
        place: u16,
        /// The number of client operations in the message, or 0 if it came from another node.
        operations: u16,
    },
    /// The node started to flush its disk.
    Flushing {
        /// With group commit, no worker waits for the disk.
        occupies_worker: bool,
    },
    Flushed,
    /// The node was paused. Its current work restarts when it resumes.
    Stopped,
    Crashed,
}

/// A batch of operations that a client sent as one message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SentBatch {
    pub at: Time,
    pub client: ClientId,
    pub operations: u16,
    /// The sum of the times that the operations waited for the batch to be sent.
    pub waited: Span,
}

impl Activity {
    pub(crate) fn lengths(&self) -> Lengths {
        Lengths {
            nodes: self.nodes.end(),
            sent: self.sent.len(),
            bytes: self.bytes.end(),
            carried: self.carried.end(),
            services: self.services.end(),
            statuses: self.statuses.len(),
            surveys: self.surveys.len(),
        }
    }

    pub(crate) fn truncate(&mut self, lengths: Lengths) {
        self.nodes.truncate(lengths.nodes);
        self.sent.truncate(lengths.sent);
        self.bytes.truncate(lengths.bytes);
        self.carried.truncate(lengths.carried);
        self.services.truncate(lengths.services);
        self.statuses.truncate(lengths.statuses);
        self.surveys.truncate(lengths.surveys);
    }

    /// The operations that a message carries, according to its protocol. One may be listed twice.
    pub fn carried_by(&self, message: MessageId) -> impl Iterator<Item = OpId> + Clone {
        let later = self.carried.since(self.carried.partition_point(|(other, _)| *other < message));
        later.iter().take_while(move |(other, _)| *other == message).map(|(_, op)| *op)
    }

    /// `None` if the message of this event didn't go through a queue.
    pub fn service(&self, event: EventId) -> Option<&Service> {
        let index = self.services.partition_point(|service| service.event < event);
        self.services.get(index).filter(|service| service.event == event)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_step_is_small() {
        assert!(size_of::<Step>() <= 16, "{}", size_of::<Step>());
    }
}
