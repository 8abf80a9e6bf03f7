//! Which operation or query caused an event, event by event.
//!
//! What a timer sets off has no owner: heartbeats, gossip, and messages that wait to be sent together.

use netsplit_sim::history::QueryId;
use netsplit_sim::ids::{EventId, OpId};
use netsplit_sim::tail::Tail;
use netsplit_sim::trace::{Event, EventKind};

/// What caused an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Owner {
    /// An operation on one key.
    Operation(OpId),
    Query(QueryId),
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Owners(Tail<Option<Owner>>);

impl Owners {
    /// Takes in the next event, and says what caused it. The first may be anywhere in the run.
    pub(crate) fn follow(&mut self, id: EventId, event: &Event) -> Option<Owner> {
        if self.0.end() != id.index() {
            self.0 = Tail::new(id.index(), Vec::new());
        }
        let owner = match event.kind {
            // The answer that a cache gives is caused by that to another operation.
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
