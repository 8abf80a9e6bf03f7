//! Attributes each event to the operation or query that caused it.
//!
//! Events caused by a timer have no owner: heartbeats, gossip, and batched messages.

use netsplit_sim::collections::tail::Tail;
use netsplit_sim::history::QueryId;
use netsplit_sim::ids::{EventId, OpId};
use netsplit_sim::trace::{Event, EventKind};

/// The cause of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Owner {
    /// An operation on one key.
    Operation(OpId),
    Query(QueryId),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Owners(Tail<Option<Owner>>);

impl Owners {
    /// Processes the next event and returns its owner. The first event may be anywhere in the run.
    pub(crate) fn attribute(&mut self, id: EventId, event: &Event) -> Option<Owner> {
        if self.0.end() != id.index() {
            self.0 = Tail::new(id.index(), Vec::new());
        }
        let owner = match event.kind {
            // A response from a cache is caused by the response to another operation.
            EventKind::Invoked { op } | EventKind::Retried { op, .. } | EventKind::Returned { op } => {
                Some(Owner::Operation(op))
            }
            EventKind::Asked { query } => Some(Owner::Query(query)),
            EventKind::TimerFired { .. } => None,
            _ => self.0.get(event.cause.index()).copied().flatten(),
        };
        self.0.push(owner);
        owner
    }
}
