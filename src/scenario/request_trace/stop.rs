//! Finds the place where an unsuccessful request stopped, and the messages whose loss may have stopped it.

use netsplit_sim::cluster::Cluster;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::Status;
use netsplit_sim::ids::{Endpoint, EventId};
use netsplit_sim::time::Time;
use netsplit_sim::trace::{EventKind, RESPONSE};

use super::{Fate, Hop, Loss, Request, RequestTrace, Stop, hops};
use crate::metrics::meters::DEADLINE;

pub(super) fn find(request: &Request<'_>, hops: &[Hop], end: Time, response: Option<EventId>) -> Stop {
    let cluster = request.cluster;
    let responder =
        response.and_then(|event| hops::handled_in(cluster, hops, event)).map(|index| hops[index].from);
    let holder = responder.unwrap_or_else(|| holder(request, hops, end));
    let queued = queued_hop(hops, holder, end).filter(|_| response.is_none());
    let place = queued.map_or(holder, |hop| hop.to);
    let arrivals = hops.iter().filter(|hop| hop.to == place).filter_map(|hop| handled_by(hop, end));
    let (since, latest) = (arrivals.clone().min(), arrivals.max());
    let crashed = latest.filter(|_| response.is_none()).and_then(|latest| {
        let mut statuses = cluster.activity().statuses.iter();
        statuses.find(|(at, node, status)| {
            (place, Status::Down) == ((*node).into(), *status) && (latest..=end).contains(at)
        })
    });
    let mut lost = Vec::new();
    for hop in hops {
        if let Fate::Lost { at, why } = hop.fate
            && at <= end
        {
            add(&mut lost, Loss { from: hop.from, to: hop.to, label: hop.label, at, why });
        }
    }
    let first = request.operation.invoked_event.index();
    let lost_nearby =
        since.map(|since| lost_nearby(cluster, place, first, (since, end), &lost)).unwrap_or_default();
    Stop {
        place,
        crashed: crashed.map(|(at, ..)| *at),
        queued: queued.map(|hop| hop.message),
        lost,
        lost_nearby,
    }
}

fn handled_by(hop: &Hop, end: Time) -> Option<Time> {
    match hop.fate {
        Fate::Handled { at, .. } if at <= end => Some(at),
        _ => None,
    }
}

/// Follows the request from its client to the last place that held it. A message passes it on, unless the receiver only replies.
/// A node that doesn't hold the request can't pass it on with a message of its own accord, such as an inquiry.
fn holder(request: &Request<'_>, hops: &[Hop], end: Time) -> Endpoint {
    if let Some(response) = hops.iter().rfind(|hop| hop.label == RESPONSE && handled_by(hop, end).is_none()) {
        return response.from;
    }
    let is_in_time = |(_, hop): &(usize, &Hop)| handled_by(hop, end).is_some();
    let mut handled: Vec<_> =
        hops.iter().enumerate().filter(is_in_time).map(|(index, hop)| (hop.handled(), index)).collect();
    handled.put_in_order();
    let (mut holder, mut is_followed) = (request.operation.client.into(), vec![false; hops.len()]);
    for (_, index) in handled {
        let hop = &hops[index];
        is_followed[index] = hop.from.client().is_some()
            || hop.parent.map_or(hop.from == holder, |parent| is_followed[parent]);
        let mut sent = hops[index..].iter().filter(|next| next.parent == Some(index)).peekable();
        let has_only_replied = sent.peek().is_some() && sent.all(|next| next.to == hop.from);
        let is_reply = hop.parent.is_some_and(|parent| hops[parent].from == hop.to);
        if is_followed[index] {
            holder = if has_only_replied && !is_reply { hop.from } else { hop.to };
        }
    }
    holder
}

/// The holder's latest message, if it sent no other with it, and the message was still in a queue at the end.
fn queued_hop(hops: &[Hop], holder: Endpoint, end: Time) -> Option<&Hop> {
    let last = hops.iter().rfind(|hop| hop.from == holder)?;
    let is_alone = hops.iter().filter(|hop| (hop.from, hop.sent) == (holder, last.sent)).count() == 1;
    let is_queued = last.arrived().is_some_and(|at| at <= end) && handled_by(last, end).is_none();
    (is_alone && is_queued).then_some(last)
}

/// How many events before a request's end [`RequestTrace::recent_losses`] searches.
const LOOK_BACK: usize = 2_000;

impl RequestTrace {
    /// Like [`Stop::lost_nearby`], for the last second before the request ended. A node that knows no leader may
    /// refuse a request immediately, so the messages that explain it were lost before it began.
    pub fn recent_losses(&self, cluster: &Cluster) -> Vec<Loss> {
        let Some(stop) = &self.stop else { return Vec::new() };
        let first = cluster.trace().partition_point(|event| event.at <= self.end).saturating_sub(LOOK_BACK);
        lost_nearby(cluster, stop.place, first, (Time(self.end.0.saturating_sub(DEADLINE.0)), self.end), &[])
    }
}

/// The search begins at the event with the index `first`.
fn lost_nearby(
    cluster: &Cluster,
    place: Endpoint,
    first: usize,
    (since, end): (Time, Time),
    own: &[Loss],
) -> Vec<Loss> {
    let (events, mut lost) = (cluster.trace().since(first).iter(), own.to_vec());
    for event in events.skip_while(|event| event.at < since).take_while(|event| event.at <= end) {
        if let EventKind::Dropped { from, to, why, .. } = event.kind
            && [from, to].contains(&place)
            && from.node().and(to.node()).is_some()
            && let Some(EventKind::Sent { label, .. }) =
                cluster.trace().get(event.cause.index()).map(|sent| sent.kind)
        {
            add(&mut lost, Loss { from, to, label, at: event.at, why });
        }
    }
    lost.split_off(own.len())
}

fn add(all: &mut Vec<Loss>, loss: Loss) {
    if !all.iter().any(|known| (known.from, known.to, known.why) == (loss.from, loss.to, loss.why)) {
        all.push(loss);
    }
}
