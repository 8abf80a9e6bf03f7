//! Sorts a request's messages into requests, replies and replication, and finds the node that served it.

use netsplit_scenario::request_trace::{Hop, HopRole};
use netsplit_sim::history::Operation;
use netsplit_sim::ids::NodeId;

use crate::describe;
use crate::map::picture::values::ArrowKind;
use crate::state::run::Run;

/// The messages that a request waited for, in order. Until it succeeds, that may be any of its messages.
pub(super) fn hops(run: &Run, request: &Operation) -> Vec<(Hop, ArrowKind)> {
    let Some(trace) = run.request_trace(request.id) else { return Vec::new() };
    let mut hops: Vec<(Hop, ArrowKind)> = Vec::new();
    for hop in trace.hops.iter().filter(|hop| !hop.is_local()) {
        let was_asked = hops
            .iter()
            .any(|(other, kind)| (other.from, other.to) == (hop.to, hop.from) && *kind != ArrowKind::Reply);
        let kind = match hop.to.node() {
            _ if is_replication(run, hop.label) => ArrowKind::Replication,
            Some(_) if !was_asked => ArrowKind::Request,
            _ => ArrowKind::Reply,
        };
        hops.push((*hop, kind));
    }
    // A request that waited behind another has that one's messages on its critical path, instead of its own.
    let responder = hops.iter().rfind(|(hop, _)| is_response(hop)).map(|(hop, _)| hop.from);
    hops.retain(|(hop, kind)| {
        hop.role != HopRole::NotWaitedFor
            || !request.outcome.is_success()
            || *kind == ArrowKind::Request && Some(hop.to) == responder
    });
    hops
}

fn is_response(hop: &Hop) -> bool {
    hop.role == HopRole::Critical && hop.to.client().is_some()
}

/// The node where the response began. Other nodes may have passed it on.
pub(super) fn server(run: &Run, request: &Operation) -> Option<NodeId> {
    let hops = hops(run, request);
    let (mut reply, _) = *hops.iter().rfind(|(hop, _)| is_response(hop))?;
    for (hop, kind) in hops.iter().rev() {
        let is_asked = |(other, kind): &(Hop, ArrowKind)| {
            *kind == ArrowKind::Request && other.to == hop.from && is_own(run, request, other)
        };
        let is_source = *kind == ArrowKind::Reply && hop.role == HopRole::Critical && hop.to == reply.from;
        if is_source && is_own(run, request, hop) && hops.iter().any(is_asked) {
            reply = *hop;
        }
    }
    reply.from.node()
}

pub(super) fn is_replication(run: &Run, label: u8) -> bool {
    let about = run.session.about();
    run.session.profile().replication_messages.contains(&describe::message_kind(label, about))
}

/// Whether a message carries the request or its result, unlike a heartbeat that the request only waited for.
pub(super) fn is_own(run: &Run, request: &Operation, hop: &Hop) -> bool {
    run.session.cluster().activity().carried_by(hop.message).any(|op| op == request.id)
}
