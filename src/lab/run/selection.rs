//! One thing is selected in all views: for an operation, the space-time diagram shows its events, the list its row, and
//! the inspector its card.

use netsplit_sim::ids::{Endpoint, EventId, MessageId, OpId, SiteId};

/// Something on the stage that can have the focus, be pressed or be dragged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Target {
    Endpoint(Endpoint),
    Site(SiteId),
    /// The link between two endpoints, the lower first.
    Link(Endpoint, Endpoint),
    Message(MessageId),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selected {
    Target(Target),
    Operation(OpId),
    Event(EventId),
    /// A message that may have arrived long ago.
    Message(MessageId),
}
