//! Merges a run's trace with the events that nodes counted on their logical clocks.
//!
//! The trace has no entry for a local event, and no logical timestamps. Both are in the run's milestones, which aren't part
//! of the run hash.

use netsplit_sim::cluster::Cluster;
use netsplit_sim::ids::{Endpoint, EventId, MessageId, NodeId};
use netsplit_sim::observe::caption::LogicalTime;
use netsplit_sim::observe::milestone::{Milestone, Reached};
use netsplit_sim::time::Time;
use netsplit_sim::trace::{Event, EventKind, Trace};

/// Every event that the trace has kept and every tick of a logical clock, in the order in which they happened.
pub fn timeline(cluster: &Cluster) -> impl Iterator<Item = Entry<'_>> {
    let mut ticks = ticks(cluster).into_iter().peekable();
    let mut events = cluster.trace().numbered(0).peekable();
    std::iter::from_fn(move || {
        let next_event = events.peek().copied();
        let is_due =
            |tick: &Tick<'_>| next_event.is_none_or(|(id, event)| id.0 > tick.after.0 && event.at >= tick.at);
        let tick = ticks.next_if(is_due).map(Entry::Tick);
        tick.or_else(|| events.next().map(|(id, event)| Entry::Event(id, event)))
    })
}

#[derive(Debug)]
pub enum Entry<'a> {
    Event(EventId, &'a Event),
    Tick(Tick<'a>),
}

/// An event that a node counted on its logical clocks.
#[derive(Debug)]
pub struct Tick<'a> {
    pub node: NodeId,
    pub at: Time,
    pub kind: TickKind,
    pub time: &'a LogicalTime,
    /// The last event of the trace that is known to precede it. This orders it among the events of the same instant.
    after: EventId,
}

#[derive(Debug, PartialEq, Eq)]
pub enum TickKind {
    Local,
    /// A broadcast is one event with several receivers.
    Send(Vec<Endpoint>),
    Receipt(NodeId),
    /// It is in the thinned part of a long run, whose messages are gone.
    Unknown,
}

/// The sending of a message from one node to another.
struct Sending {
    message: MessageId,
    id: EventId,
    cause: EventId,
    to: Endpoint,
}

fn ticks(cluster: &Cluster) -> Vec<Tick<'_>> {
    let mut stamps = cluster.milestones().iter().filter_map(stamp).peekable();
    if stamps.peek().is_none() {
        return Vec::new();
    }
    let sendings = sendings(cluster.trace());
    let count_before = |stamp: &Reached| sendings.partition_point(|sent| sent.message < stamp.next_message);
    let (mut ticks, mut after) = (Vec::new(), EventId(0));
    while let Some((reached, time)) = stamps.next() {
        let start = count_before(reached);
        let end = stamps.peek().map_or(sendings.len(), |(next, _)| count_before(next)).max(start);
        let last_sent = sendings[..start].last().map_or(0, |sent| sent.id.0);
        after = EventId(after.0.max(reached.event.0).max(last_sent));
        let own = sendings[start..end].iter().filter(|sent| sent.cause == reached.event);
        let receivers: Vec<Endpoint> = own.map(|sent| sent.to).collect();
        let kind = match (&reached.milestone, reached.received) {
            (Milestone::StampedReceipt(_), Some((from, _))) => TickKind::Receipt(from),
            _ if reached.event.index() < cluster.trace().whole_from() => TickKind::Unknown,
            _ if receivers.is_empty() => TickKind::Local,
            _ => TickKind::Send(receivers),
        };
        ticks.push(Tick { node: reached.node, at: reached.at, kind, time, after });
    }
    ticks
}

fn stamp(reached: &Reached) -> Option<(&Reached, &LogicalTime)> {
    match &reached.milestone {
        Milestone::Stamped(time) | Milestone::StampedReceipt(time) => Some((reached, time.as_ref())),
        _ => None,
    }
}

/// In the order of the messages' ids.
fn sendings(trace: &Trace) -> Vec<Sending> {
    let sending = |(id, event): (EventId, &Event)| match event.kind {
        EventKind::Sent { message, from, to, .. } if from.node().is_some() && to.node().is_some() => {
            Some(Sending { message, id, cause: event.cause, to })
        }
        _ => None,
    };
    trace.numbered(0).filter_map(sending).collect()
}
