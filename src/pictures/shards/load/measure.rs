//! Measures each node's work in a window, from the run's trace and its record of activity.

use netsplit_protocols::sharded::Routing;
use netsplit_scenario::Session;
use netsplit_scenario::metrics::meters::{Window, is_served};
use netsplit_sim::cluster::Cluster;
use netsplit_sim::collections::ordered::OrderedSet;
use netsplit_sim::frame::Frame;
use netsplit_sim::history::CallKind;
use netsplit_sim::time::Span;
use netsplit_sim::trace::{DropCause, Event, EventKind};

use super::NodeLoad;

pub(super) fn nodes(session: &mut Session, frame: &Frame, window: Window) -> Vec<NodeLoad> {
    let busy = busy(session, window);
    let (cluster, length) = (session.cluster(), window.to.since(window.from).0.max(1) as f64);
    let mut nodes = Vec::new();
    for ((node, setup), busy) in frame.nodes.iter().zip(&session.setup().nodes).zip(busy) {
        nodes.push(NodeLoad {
            busy: (setup.takes_time() || node.disk_delay > Span::ZERO).then_some(busy),
            queue_limit: (setup.queue > 0).then_some(setup.queue as usize),
            ..NodeLoad::default()
        });
    }
    count_requests(cluster, window, &mut nodes);
    count_query_parts(session, window, &mut nodes);
    for node in &mut nodes {
        for rate in [&mut node.served, &mut node.reads, &mut node.query_parts, &mut node.refused] {
            *rate *= 1e9 / length;
        }
    }
    nodes
}

/// The fraction of its capacity that each node used, rounded to a whole percent. It needs no frame, so the window may be
/// long past.
pub(super) fn busy(session: &mut Session, window: Window) -> Vec<f64> {
    let rounded = |fraction: f64| libm::round(100.0 * fraction.min(1.0)) / 100.0;
    session.utilisation(window).into_iter().map(rounded).collect()
}

pub(super) fn events(cluster: &Cluster, window: Window) -> impl Iterator<Item = &Event> {
    let trace = cluster.trace();
    let later = trace.since(trace.partition_point(|event| event.at < window.from));
    later.iter().take_while(move |event| event.at < window.to)
}

fn count_requests(cluster: &Cluster, window: Window, nodes: &mut [NodeLoad]) {
    let history = cluster.history();
    for event in events(cluster, window) {
        let (succeeded, is_read) = match event.kind {
            EventKind::Returned { op } => {
                let operation = &history.operations[op.index()];
                (
                    operation.node.is_some() && is_served(operation.outcome),
                    operation.call.kind() == CallKind::Read,
                )
            }
            EventKind::Told { query } => {
                let query = &history.queries[query.0 as usize];
                let first = history.operations.get(query.first.index());
                (query.is_exact(), first.is_some_and(|first| first.call.kind() == CallKind::Read))
            }
            EventKind::Dropped { message, to, why: DropCause::Busy, .. } => {
                // A client's health check carries no operation.
                for op in cluster.activity().carried_by(message) {
                    if let Some(node) = to.node().and_then(|node| nodes.get_mut(node.index())) {
                        node.refused += 1.0;
                        node.first_refused.get_or_insert(op);
                    }
                }
                continue;
            }
            _ => continue,
        };
        if succeeded
            && let Some(Event { kind: EventKind::Delivered { from, .. }, .. }) =
                cluster.trace().get(event.cause.index())
            && let Some(node) = from.node().and_then(|node| nodes.get_mut(node.index()))
        {
            node.served += 1.0;
            node.reads += f64::from(u8::from(is_read));
        }
    }
}

/// A node counts once for a query, however many keys and messages its part has.
fn count_query_parts(session: &Session, window: Window, nodes: &mut [NodeLoad]) {
    let (cluster, mut counted) = (session.cluster(), OrderedSet::default());
    let history = cluster.history();
    if history.queries.is_empty() {
        return;
    }
    for event in events(cluster, window) {
        if let EventKind::Delivered { message, from, to, label } = event.kind
            && let Some(Routing::PartDone | Routing::Batch) = Routing::of_message(label, session.about())
            && let Some(node) = from.node().filter(|_| from != to)
        {
            let parts = cluster.activity().carried_by(message);
            for query in parts.filter_map(|op| history.operations.get(op.index())?.query) {
                let is_reply = to.node() == Some(history.queries[query.0 as usize].node);
                if is_reply
                    && counted.insert((query.0, node))
                    && let Some(load) = nodes.get_mut(node.index())
                {
                    load.query_parts += 1.0;
                }
            }
        }
    }
}
