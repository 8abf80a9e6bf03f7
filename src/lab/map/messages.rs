//! Messages on their way: which one a pointer means, what it is in words, and a list of them.

use netsplit_sim::frame::FlightFrame;
use netsplit_sim::ids::{MessageId, NodeId};
use netsplit_sim::sorting::InOrder;

use crate::describe;
use crate::geometry::Point;
use crate::shell::Lab;
use crate::texts::runs as texts;
use crate::units;

/// How near a mouse has to be to a message, in pixels.
pub(crate) const MOUSE_REACH: f64 = 14.0;
pub(crate) const FINGER_REACH: f64 = 26.0;
pub const LISTED: usize = 24;

impl Lab {
    pub(crate) fn message_at(&self, at: Point, reach: f64) -> Option<MessageId> {
        let mut flights = Vec::new();
        self.flights(&mut flights);
        let mut best = (reach, None);
        for flight in &flights {
            let far = flight.at.distance(at);
            if flight.message.is_some() && far < best.0 {
                best = (far, flight.message);
            }
        }
        best.1
    }

    pub fn place_of_message(&self, message: MessageId) -> Option<Point> {
        let mut flights = Vec::new();
        self.flights(&mut flights);
        flights.iter().find(|flight| flight.message == Some(message)).map(|flight| flight.at)
    }

    pub(crate) fn flight(&self, message: MessageId) -> Option<&FlightFrame> {
        self.run.frame.flights.iter().find(|flight| flight.message == message)
    }

    /// Such as `Append from n1 to n2`.
    pub fn message_words(&self, flight: &FlightFrame) -> String {
        let kind = describe::message_kind(flight.label, self.run.session.about());
        texts::message_from_to(kind, self.run.names.endpoint(flight.from), self.run.names.endpoint(flight.to))
    }

    pub fn carried(&self, flight: &FlightFrame) -> String {
        let history = self.run.session.cluster().history();
        let operation = flight.op.and_then(|op| history.operations.get(op.index()));
        match (operation, flight.version) {
            (Some(op), _) => texts::operation(self.run.names.client(op.client), describe::call(op.call)),
            (None, Some((key, _))) => texts::value_of(describe::key(key)),
            (None, None) => String::new(),
        }
    }

    pub fn arrival(&self, flight: &FlightFrame) -> String {
        match flight.held {
            Some(_) => texts::HELD.to_owned(),
            None => texts::arrives_in(units::span(flight.arrives.since(self.run.frame.now))),
        }
    }

    /// The messages on their way, the next to arrive first: those of a node, or all. None through the eyes of a node.
    pub fn messages_of(&self, node: Option<NodeId>) -> Vec<&FlightFrame> {
        if self.run.ground.attention.eyes.is_some() {
            return Vec::new();
        }
        let mine = |flight: &&FlightFrame| {
            node.is_none_or(|node| flight.from == node.into() || flight.to == node.into())
        };
        let mut flights: Vec<&FlightFrame> = self.run.frame.flights.iter().filter(mine).collect();
        // Held messages first, because a person waits with them.
        flights.put_in_order_by_key(|flight| (flight.held.is_none(), flight.arrives, flight.message));
        flights
    }

    /// The message whose menu is open, or that is under the pointer.
    pub fn pointed_message(&self) -> Option<MessageId> {
        self.run.pointed_message()
    }
}
