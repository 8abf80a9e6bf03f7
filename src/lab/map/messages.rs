//! Finds the message in flight under the pointer.

use netsplit_sim::ids::MessageId;
use netsplit_sim::time::Span;

use super::Map;
use super::flights::{Context, Flight, flights};
use crate::inspect::views::selected_write;
use crate::state::geometry::Point;
use crate::units;

/// How near a mouse has to be to a message, in pixels.
pub(crate) const MOUSE_REACH: f64 = 14.0;
pub(crate) const FINGER_REACH: f64 = 26.0;
/// How long a lost message stays visible, in seconds of real time.
const AFTERGLOW_S: f64 = 0.9;

pub const LISTED: usize = 24;

impl Map<'_> {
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

    /// Fills `into` with the messages in flight, reusing its allocation.
    pub fn flights(&self, into: &mut Vec<Flight>) {
        // The background traffic would hide the messages of the watched key.
        if self.run.is_watched {
            return into.clear();
        }
        // A paused run looks the same whatever the speed at which it got there.
        let clock = &self.workspace.clock;
        let speed = if clock.playing { clock.speed } else { self.workspace.default_speed() };
        let afterglow = units::SPEEDS[speed].0 as f64 * AFTERGLOW_S;
        let context = Context {
            map: *self,
            afterglow: Span(afterglow as u64),
            lit: &selected_write::highlighted(self.run, &self.workspace.page),
        };
        flights(&context, into);
    }
}
