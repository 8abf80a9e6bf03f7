//! Lists the events of a diagram, with their logical timestamps and the happened-before relation between them.
//!
//! The relation is computed from the drawn arrows, and every lane starts at 0 where the window does. If the protocol keeps
//! logical clocks itself, an event shows the protocol's timestamps, even if a flaw makes them wrong.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Endpoint, EventId};
use netsplit_sim::observe::caption::LogicalTime;
use netsplit_sim::time::Time;

use crate::record::Recording;
use crate::view::View;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timestamps {
    /// Lamport (1978), “Logical Clocks”.
    Lamport,
    /// With the initial of the lane's name, which breaks ties. Lamport (1978), “Ordering the Events Totally”.
    LamportWithName,
    /// Mattern (1989), “Vector Time”.
    Vector,
}

/// A local step, or the sending or the receipt of a message. A broadcast is one event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stamped {
    /// A letter. Sends and local steps are lettered in order, and a receipt follows its send, so delays don't change it.
    pub name: String,
    /// `None` for a local step.
    pub event: Option<EventId>,
    pub lane: Endpoint,
    pub at: Time,
    /// For a receipt: the index of its send.
    pub send: Option<usize>,
    /// Its vector is in the order of the lanes.
    pub time: LogicalTime,
    /// By lane: how many of that lane's events are this one, or happened before it.
    pub past: Vec<u64>,
}

impl Stamped {
    pub fn happened_before(&self, other: &Self) -> bool {
        self.past != other.past && self.past.iter().zip(&other.past).all(|(own, others)| own <= others)
    }

    /// `lane` is the name of its lane.
    pub fn text(&self, kind: Timestamps, lane: &str) -> String {
        match kind {
            Timestamps::Lamport => self.time.lamport.to_string(),
            Timestamps::LamportWithName => {
                format!("{}{}", self.time.lamport, lane.chars().next().unwrap_or(' '))
            }
            Timestamps::Vector => vector(&self.time.vector),
        }
    }
}

pub fn vector(entries: &[u64]) -> String {
    format!("[{}]", entries.iter().map(u64::to_string).collect::<Vec<_>>().join(","))
}

/// The events up to “now”, in the order in which they happened.
pub fn stamp(recording: &Recording, view: &View) -> Vec<Stamped> {
    let mut stamped = Vec::<Stamped>::new();
    for (mut event, sent) in lettered(recording, view) {
        let Some(own) = view.lanes.iter().position(|lane| *lane == event.lane) else { continue };
        event.send = stamped.iter().rposition(|other| Some((other.lane, other.at)) == sent);
        let previous = stamped.iter().rfind(|other| other.lane == event.lane);
        let causes = || previous.into_iter().chain(event.send.map(|index| &stamped[index]));
        let entry = |index: usize| {
            causes().map(|cause| cause.past[index]).max().unwrap_or(0) + u64::from(index == own)
        };
        let past: Vec<_> = (0..view.lanes.len()).map(entry).collect();
        let lamport = causes().map(|cause| cause.time.lamport).max().unwrap_or(0) + 1;
        event.time = of_protocol(recording, view, &event)
            .unwrap_or_else(|| LogicalTime { lamport, vector: past.clone() });
        stamped.push(Stamped { past, ..event });
    }
    stamped
}

/// The events without timestamps, in order. A receipt comes with the lane and the time of its send.
fn lettered(recording: &Recording, view: &View) -> Vec<(Stamped, Option<(Endpoint, Time)>)> {
    let event = |event, lane, at| Stamped {
        name: String::new(),
        event,
        lane,
        at,
        send: None,
        time: LogicalTime::default(),
        past: Vec::new(),
    };
    let locals = recording.local_events.iter().filter(|(node, _)| view.lanes.contains(&(*node).into()));
    let mut events: Vec<_> = locals.map(|&(node, at)| (event(None, node.into(), at), None)).collect();
    let mut last_send = None;
    for message in view.arrows(recording) {
        let send = Some((message.from, message.sent));
        if std::mem::replace(&mut last_send, send) != send {
            events.push((event(Some(message.sent_event), message.from, message.sent), None));
        }
        // A receipt that is still to come takes its letter too, and is removed below.
        let first = message.deliveries.first().map_or((Time::MAX, None), |&(at, id)| (at, Some(id)));
        let copies = message.deliveries.iter().skip(1).map(|&(at, id)| (at, Some(id)));
        events.extend([first].into_iter().chain(copies).map(|(at, id)| (event(id, message.to, at), send)));
    }
    events.put_in_order_by_key(|(event, sent)| sent.map_or(event.at, |(_, at)| at));
    for ((event, _), letter) in events.iter_mut().zip('a'..='z') {
        event.name = letter.to_string();
    }
    events.retain(|(event, _)| event.at <= view.now.min(view.to));
    events.put_in_order_by_key(|(event, _)| (event.at, event.event));
    events
}

/// The protocol's own timestamps. They don't count the events of clients, so they fit only if every lane is a node's.
fn of_protocol(recording: &Recording, view: &View, event: &Stamped) -> Option<LogicalTime> {
    let time = recording.state(event.lane.node()?, event.at).lane.logical_time.as_ref()?;
    let entries = view.lanes.iter().map(|lane| time.vector.get(lane.node()?.index()).copied());
    Some(LogicalTime { lamport: time.lamport, vector: entries.collect::<Option<_>>()? })
}
