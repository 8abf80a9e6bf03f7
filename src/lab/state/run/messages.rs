//! The messages that are in flight: finding them, and describing them.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::FlightFrame;
use netsplit_sim::ids::{MessageId, NodeId};

use super::{Run, texts};
use crate::describe::{self, Names};
use crate::units;

impl Run {
    pub(crate) fn flight(&self, message: MessageId) -> Option<&FlightFrame> {
        self.frame.flights.iter().find(|flight| flight.message == message)
    }

    /// Such as `Append from n1 to n2`.
    pub fn describe_message(&self, flight: &FlightFrame, names: &Names) -> String {
        let kind = describe::message_kind(flight.label, self.session.about());
        texts::message_from_to(kind, names.endpoint(flight.from), names.endpoint(flight.to))
    }

    pub fn carried(&self, flight: &FlightFrame) -> String {
        let history = self.session.cluster().history();
        let operation = flight.op.and_then(|op| history.operations.get(op.index()));
        match (operation, flight.version) {
            (Some(op), _) => texts::operation(self.names.client(op.client), describe::call(op.call)),
            (None, Some((key, _))) => texts::value_of(describe::key(key)),
            (None, None) => String::new(),
        }
    }

    pub fn arrival(&self, flight: &FlightFrame) -> String {
        match flight.held {
            Some(_) => texts::HELD.to_owned(),
            None => texts::arrives_in(units::span(flight.arrives.since(self.frame.now))),
        }
    }

    /// The messages in flight, in order of arrival: those of a node, or all. Empty from the viewpoint of a node.
    pub fn messages_of(&self, node: Option<NodeId>) -> Vec<&FlightFrame> {
        if self.viewpoint.is_some() {
            return Vec::new();
        }
        let mine = |flight: &&FlightFrame| {
            node.is_none_or(|node| flight.from == node.into() || flight.to == node.into())
        };
        let mut flights: Vec<&FlightFrame> = self.frame.flights.iter().filter(mine).collect();
        // Held messages come first, because they are waiting for the user.
        flights.put_in_order_by_key(|flight| (flight.held.is_none(), flight.arrives, flight.message));
        flights
    }
}
