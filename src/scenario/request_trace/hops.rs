//! Finds the messages of a request, and what became of each.

use netsplit_sim::cluster::Cluster;
use netsplit_sim::ids::{Endpoint, EventId, MessageId};
use netsplit_sim::time::Time;
use netsplit_sim::trace::{Event, EventKind};

use super::{Fate, Hop, HopRole, Request};

/// The most events after a request's end in which to look for its remaining messages. A paused node may never handle one.
const LOOK_AHEAD: usize = 50_000;

/// A message belongs to a request if it carries the request. A message between nodes that carries no operation at all also
/// does if the handler of such a message sent it. Messages that were sent after `until`, or after the event `last`, don't count.
pub(super) fn collect(request: &Request<'_>, until: Time, last: EventId) -> Vec<Hop> {
    let cluster = request.cluster;
    let mut hops: Vec<Hop> = Vec::new();
    let (mut in_flight, mut events_after) = (0, 0);
    for (id, event) in cluster.trace().numbered(request.operation.invoked_event.index()) {
        let is_over = event.at > until || id > last;
        events_after += usize::from(is_over);
        if is_over && (in_flight == 0 || events_after > LOOK_AHEAD) {
            break;
        }
        match event.kind {
            EventKind::Sent { message, from, to, label } if !is_over => {
                let parent = handled_in(cluster, &hops, event.cause);
                let mut carried = cluster.activity().carried_by(message).peekable();
                let belongs = if carried.peek().is_some() {
                    carried.any(|op| request.ops.contains(&op.0))
                } else {
                    parent.is_some() && from.node().is_some() && !cluster.is_control(label)
                };
                if belongs {
                    hops.push(Hop { parent, ..sent(id, event.at, message, [from, to], label) });
                    in_flight += 1;
                }
            }
            EventKind::Delivered { message, .. } | EventKind::Dropped { message, .. } => {
                // A duplicate has the same id. One copy may be lost and the other still be handled.
                let Some(hop) = position(&hops, message).map(|index| &mut hops[index]) else { continue };
                in_flight -= usize::from(hop.fate == Fate::InFlight);
                if hop.handled().is_none() {
                    hop.fate = fate(cluster, id, event);
                }
            }
            _ => {}
        }
    }
    for hop in hops.iter_mut().filter(|hop| hop.fate == Fate::InFlight) {
        if let Some(arrived) = cluster.queued_since(hop.message) {
            hop.fate = Fate::Queued { arrived };
        }
    }
    hops
}

pub(super) fn sent(
    event: EventId,
    at: Time,
    message: MessageId,
    [from, to]: [Endpoint; 2],
    label: u8,
) -> Hop {
    let (fate, role) = (Fate::InFlight, HopRole::NotWaitedFor);
    Hop { message, from, to, label, sent: at, sent_event: event, fate, role, parent: None }
}

/// The fate of a hop that was delivered or dropped in this event.
pub(super) fn fate(cluster: &Cluster, id: EventId, event: &Event) -> Fate {
    if let EventKind::Dropped { why, .. } = event.kind {
        return Fate::Lost { at: event.at, why };
    }
    let arrived = cluster.activity().service(id).map_or(event.at, |service| service.arrived);
    Fate::Handled { arrived, at: event.at, event: id }
}

pub(super) fn position(hops: &[Hop], message: MessageId) -> Option<usize> {
    hops.binary_search_by_key(&message, |hop| hop.message).ok()
}

/// The index of the hop that was handled in this event.
pub(super) fn handled_in(cluster: &Cluster, hops: &[Hop], event: EventId) -> Option<usize> {
    match cluster.trace().get(event.index())?.kind {
        EventKind::Delivered { message, .. } => position(hops, message),
        _ => None,
    }
}

/// Marks the hops that arrived before a critical one of the same kind and round, and the hops that led to them.
pub(super) fn assign_roles(hops: &mut [Hop]) {
    let critical: Vec<Hop> = hops.iter().copied().filter(|hop| hop.role == HopRole::Critical).collect();
    for index in (0..hops.len()).rev() {
        let hop = hops[index];
        let asked = hop.parent.map_or(hop.sent_event, |parent| hops[parent].sent_event);
        let ends_round =
            |other: &&Hop| (other.to, other.label) == (hop.to, hop.label) && other.handled() > Some(asked);
        let is_early = |last: &Hop| hop.handled().is_some() && hop.handled() < last.handled();
        if hop.role == HopRole::NotWaitedFor && critical.iter().find(ends_round).is_some_and(is_early) {
            hops[index].role = HopRole::Early;
        }
        if hops[index].role == HopRole::Early
            && let Some(parent) = hop.parent.filter(|parent| hops[*parent].role == HopRole::NotWaitedFor)
        {
            hops[parent].role = HopRole::Early;
        }
    }
}
