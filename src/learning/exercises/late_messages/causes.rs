//! Recognises requests, replies and phases by their causes, because every solution has its own messages.

use netsplit_sim::ids::NodeId;
use netsplit_sim::trace::{Event, EventKind, Trace};

/// A message from the coordinator to another node.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Request {
    pub(super) label: u8,
    /// The number of round trips since the client's request, the command or the timer that began the attempt.
    pub(super) phase: usize,
}

/// The coordinator's last message among this event and its causes. For a reply, that is its request.
pub(super) fn last_request(trace: &Trace, event: &Event, coordinator: NodeId) -> Option<Request> {
    // Another node's timer may only have postponed a reply, so it doesn't end the chain.
    let begins_attempt = |event: &Event| match event.kind {
        EventKind::TimerFired { node, .. } => node == coordinator,
        EventKind::Sent { from, .. } => from.node().is_none(),
        _ => false,
    };
    let chain = std::iter::successors(Some(event), |event| trace.get(event.cause.0 as usize));
    let mut labels = chain.take_while(|event| !begins_attempt(event)).filter_map(|event| match event.kind {
        EventKind::Sent { from, label, .. } if from.node() == Some(coordinator) => Some(label),
        _ => None,
    });
    Some(Request { label: labels.next()?, phase: labels.count() })
}
