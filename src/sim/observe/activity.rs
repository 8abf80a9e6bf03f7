//! What nodes and gathering clients were busy with: kept beside the trace, for measurement only.
//!
//! Nothing of a run depends on it and it is no part of the run's hash, so a link that was made before it was kept
//! still opens as the same run. The trace says when a message was sent and when it was handled; this says when it
//! came to stand in its node's line, and when the node took it up. Of nodes whose work and disk take no time nothing
//! is kept: nobody ever waits there.

use crate::collections::tail::Tail;
use crate::ids::{ClientId, NodeId};
use crate::time::{Span, Time};

#[derive(Clone, Debug, Default)]
pub struct Activity {
    pub nodes: Tail<Step>,
    /// The messages that clients made of several operations, or of one that waited for others, in the order of time.
    pub sent: Vec<Gathered>,
    /// By message: its length in bytes.
    pub bytes: Tail<u32>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    pub at: Time,
    pub node: NodeId,
    pub what: What,
}

/// What a node did, or what happened to it. It takes messages up in the order in which they came; with several workers
/// it may finish them in another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum What {
    /// A message joined the queue.
    Came,
    Began,
    /// It finished the message.
    Served {
        /// How many of those that it works on it had taken up before.
        place: u16,
        /// Operations that a client asked for in it; 0 if no client sent it.
        operations: u16,
    },
    /// It waits for its disk.
    Flushing,
    Flushed,
    /// It was paused. Its current work starts again afterwards.
    Stopped,
    Crashed,
}

/// A message with gathered operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Gathered {
    pub at: Time,
    pub client: ClientId,
    pub operations: u16,
    /// The total time that they had waited.
    pub waited: Span,
}

impl Activity {
    /// For a checkpoint.
    pub(crate) fn lengths(&self) -> (usize, usize, usize) {
        (self.nodes.end(), self.sent.len(), self.bytes.end())
    }

    pub(crate) fn truncate(&mut self, (nodes, sent, bytes): (usize, usize, usize)) {
        self.nodes.truncate(nodes);
        self.sent.truncate(sent);
        self.bytes.truncate(bytes);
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
