//! Sorts a request's messages into requests, replies and replication, and finds the node that served it.

use netsplit_protocols::profile::replication_messages;
use netsplit_scenario::request_trace::{Hop, HopRole};
use netsplit_sim::history::Operation;
use netsplit_sim::ids::NodeId;

use crate::describe;
use crate::map::picture::values::ArrowKind;
use crate::run::Run;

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
    hops.retain(|(hop, _)| hop.role != HopRole::NotWaitedFor || !request.outcome.is_success());
    hops
}

/// The last node that a request was passed to.
pub(super) fn server(run: &Run, request: &Operation) -> Option<NodeId> {
    let activity = run.session.cluster().activity();
    let is_passed_on = |(hop, kind): &(Hop, ArrowKind)| {
        *kind == ArrowKind::Request
            && hop.role == HopRole::Critical
            && activity.carried_by(hop.message).any(|op| op == request.id)
    };
    hops(run, request).into_iter().rfind(is_passed_on)?.0.to.node()
}

pub(super) fn is_replication(run: &Run, label: u8) -> bool {
    let about = run.session.about();
    replication_messages(about.id).contains(&describe::message_kind(label, about))
}
