//! Finds the place where an unsuccessful request stopped, and the messages whose loss may have stopped it.

use netsplit_sim::ids::{Endpoint, EventId};
use netsplit_sim::observe::activity::MarkKind;
use netsplit_sim::time::Time;
use netsplit_sim::trace::{EventKind, RESPONSE};

use super::{Fate, Hop, Loss, Request, Stop, hops};

pub(super) fn find(request: &Request<'_>, hops: &[Hop], end: Time, response: Option<EventId>) -> Stop {
    let cluster = request.cluster;
    let responder =
        response.and_then(|event| hops::handled_in(cluster, hops, event)).map(|index| hops[index].from);
    let place = responder.or_else(|| holder(hops, end)).unwrap_or(request.operation.client.into());
    let arrivals = hops.iter().filter(|hop| hop.to == place).filter_map(|hop| handled_by(hop, end));
    let (since, latest) = (arrivals.clone().min(), arrivals.max());
    let crashed = place
        .node()
        .zip(latest)
        .filter(|_| response.is_none())
        .and_then(|(node, latest)| hops::marked(cluster, latest, end, MarkKind::Crashed(node)).next());
    let mut lost = Vec::new();
    for hop in hops {
        if let Fate::Lost { at, why } = hop.fate
            && at <= end
        {
            add(&mut lost, Loss { from: hop.from, to: hop.to, label: hop.label, at, why });
        }
    }
    let lost_nearby = since.map(|since| lost_nearby(request, place, since, end, &lost)).unwrap_or_default();
    Stop { place, crashed, lost, lost_nearby }
}

fn handled_by(hop: &Hop, end: Time) -> Option<Time> {
    match hop.fate {
        Fate::Handled { at, .. } if at <= end => Some(at),
        _ => None,
    }
}

/// The node that held the request last: the one that sent a response which didn't arrive, or else the last one that handled a
/// message of the request. A node that only replied to that message leaves the request with its sender.
fn holder(hops: &[Hop], end: Time) -> Option<Endpoint> {
    if let Some(response) = hops.iter().rfind(|hop| hop.label == RESPONSE && handled_by(hop, end).is_none()) {
        return Some(response.from);
    }
    let at_nodes =
        hops.iter().enumerate().filter(|(_, hop)| hop.to.node().is_some() && handled_by(hop, end).is_some());
    let (index, last) = at_nodes.max_by_key(|(_, hop)| hop.handled())?;
    let mut sent = hops.iter().filter(|hop| hop.parent == Some(index)).peekable();
    let has_only_replied =
        last.from.node().is_some() && sent.peek().is_some() && sent.all(|hop| hop.to == last.from);
    Some(if has_only_replied { last.from } else { last.to })
}

fn lost_nearby(request: &Request<'_>, place: Endpoint, since: Time, end: Time, own: &[Loss]) -> Vec<Loss> {
    let (cluster, mut lost) = (request.cluster, own.to_vec());
    let events = cluster.trace().since(request.operation.invoked_event.index()).iter();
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
