//! Computes logical timestamps for the events at the ends of the drawn arrows. Every lane starts at 0 where the window does.

use netsplit_sim::ids::{Endpoint, EventId};
use netsplit_sim::sorting::InOrder;
use netsplit_sim::time::Time;

use crate::record::Message;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timestamps {
    /// Lamport (1978), “Logical Clocks”.
    Lamport,
    /// Mattern (1989), “Vector Time”.
    Vector,
}

/// The sending or the receipt of a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stamped {
    pub event: EventId,
    pub lane: Endpoint,
    pub at: Time,
    pub lamport: u32,
    /// In the order of the lanes.
    pub vector: Vec<u32>,
}

impl Stamped {
    pub fn text(&self, kind: Timestamps) -> String {
        match kind {
            Timestamps::Lamport => self.lamport.to_string(),
            Timestamps::Vector => {
                format!("[{}]", self.vector.iter().map(u32::to_string).collect::<Vec<_>>().join(","))
            }
        }
    }
}

/// The events of these messages, in order.
pub fn stamp(messages: &[&Message], lanes: &[Endpoint]) -> Vec<Stamped> {
    let mut events = Vec::new();
    for message in messages {
        events.push((message.sent_event, message.from, message.sent, None));
        events.extend(
            message.deliveries.iter().map(|&(at, event)| (event, message.to, at, Some(message.sent_event))),
        );
    }
    events.put_in_order_by_key(|(event, ..)| *event);
    let mut stamped = Vec::<Stamped>::new();
    for (event, lane, at, sent) in events {
        let Some(own) = lanes.iter().position(|other| *other == lane) else { continue };
        let previous = stamped.iter().rfind(|other| other.lane == lane);
        let received = stamped.iter().rfind(|other| Some(other.event) == sent);
        let causes = || previous.into_iter().chain(received);
        let entry = |index: usize| {
            causes().map(|cause| cause.vector[index]).max().unwrap_or(0) + u32::from(index == own)
        };
        let lamport = causes().map(|cause| cause.lamport).max().unwrap_or(0) + 1;
        let vector = (0..lanes.len()).map(entry).collect();
        stamped.push(Stamped { event, lane, at, lamport, vector });
    }
    stamped
}
