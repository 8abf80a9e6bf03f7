//! Measures each node's work in a window, from the run's trace and its record of activity.

use netsplit_protocols::sharded::Routing;
use netsplit_scenario::Session;
use netsplit_scenario::metrics::meters::{Window, is_served};
use netsplit_sim::cluster::Cluster;
use netsplit_sim::collections::ordered::OrderedSet;
use netsplit_sim::frame::{Frame, Status};
use netsplit_sim::history::CallKind;
use netsplit_sim::observe::activity::ActivityKind;
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::{DropCause, Event, EventKind};

use super::NodeLoad;

pub(super) fn nodes(session: &Session, frame: &Frame, window: Window) -> Vec<NodeLoad> {
    let (cluster, length) = (session.cluster(), window.to.since(window.from).0.max(1) as f64);
    let mut nodes = Vec::new();
    let work = work(cluster, frame.nodes.len(), window);
    for ((node, setup), work) in frame.nodes.iter().zip(&session.setup().nodes).zip(work) {
        let busy = if work.has_steps {
            work.fraction(window, f64::from(setup.workers))
        } else {
            // One message can take longer than the whole window.
            f64::from(u8::from(node.status == Status::Up && node.queue > 1 && window.to > Time::ZERO))
        };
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

/// The fraction of its capacity that the busiest node used. It needs no frame, so the window may be long past.
pub(super) fn busiest(session: &Session, window: Window) -> f64 {
    let nodes = &session.setup().nodes;
    let all = work(session.cluster(), nodes.len(), window);
    all.iter()
        .zip(nodes)
        .map(|(work, setup)| work.fraction(window, f64::from(setup.workers)))
        .fold(0.0, f64::max)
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

#[derive(Clone, Copy, Default)]
struct Work {
    /// The time that its workers and its disk were in use, added up.
    done_ns: u64,
    in_progress: u64,
    /// `done_ns` is complete up to here, counted from the start of the window.
    until_ns: u64,
    has_steps: bool,
}

impl Work {
    /// The fraction of the node's capacity that this work used, rounded to a whole percent.
    fn fraction(&self, window: Window, workers: f64) -> f64 {
        let length = window.to.since(window.from).0.max(1) as f64;
        libm::round(100.0 * (self.done_ns as f64 / length / workers).min(1.0)) / 100.0
    }

    fn advance(&mut self, to_ns: u64) {
        self.done_ns += self.in_progress * (to_ns - self.until_ns);
        self.until_ns = to_ns;
    }
}

fn work(cluster: &Cluster, nodes: usize, window: Window) -> Vec<Work> {
    let (mut all, steps) = (vec![Work::default(); nodes], &cluster.activity().nodes);
    let later = steps.since(steps.partition_point(|step| step.at < window.from));
    for step in later.iter().take_while(|step| step.at < window.to) {
        let Some(work) = all.get_mut(step.node.index()) else { continue };
        work.advance(step.at.since(window.from).0);
        work.has_steps |= step.what != ActivityKind::Came;
        match step.what {
            ActivityKind::Came => {}
            ActivityKind::Began | ActivityKind::Flushing => work.in_progress += 1,
            // This work began before the window.
            ActivityKind::Served { .. } | ActivityKind::Flushed if work.in_progress == 0 => {
                work.done_ns += work.until_ns;
            }
            ActivityKind::Served { .. } | ActivityKind::Flushed => work.in_progress -= 1,
            ActivityKind::Stopped | ActivityKind::Crashed => work.in_progress = 0,
        }
    }
    for work in &mut all {
        work.advance(window.to.since(window.from).0);
    }
    all
}
