//! The selection, which all views share. For an operation, the space-time diagram shows its events, the list its row, and the
//! inspector its card.

use netsplit_sim::history::Operation;
use netsplit_sim::ids::{Endpoint, EventId, MessageId, NodeId, OpId, SiteId};
use netsplit_sim::trace::Event;

use super::Run;

pub use netsplit_shards::Pointed;

/// An element of the map that can be focused, clicked or dragged.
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

impl Run {
    pub fn select(&mut self, selected: Option<Selected>) {
        self.selected = selected;
    }

    pub fn selected_event(&self) -> Option<(EventId, Event)> {
        let Some(Selected::Event(id)) = self.selected else { return None };
        self.session.cluster().trace().get(id.index()).map(|event| (id, *event))
    }

    pub fn selected_operation(&self) -> Option<&Operation> {
        let Some(Selected::Operation(op)) = self.selected else { return None };
        self.session.cluster().history().operations.get(op.index())
    }

    pub fn selected_endpoint(&self) -> Option<Endpoint> {
        let Some(Selected::Target(Target::Endpoint(endpoint))) = self.selected else { return None };
        Some(endpoint)
    }

    pub fn selected_node(&self) -> Option<NodeId> {
        self.selected_endpoint()?.node()
    }
}
