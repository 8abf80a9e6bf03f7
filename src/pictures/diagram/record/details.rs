//! The part of a node's state that only the state pictures show. It comes from the description that the lab's Node state uses.

use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::{Frame, Inspection, LogView, ReplicaView, Shape};
use netsplit_sim::ids::{ClientId, Key, NodeId, OpId, Value};
use netsplit_sim::observe::milestone::Milestone;

use super::Recording;

/// The pictures show no more of a log than this.
const LOG_ENTRIES: usize = 4;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Details {
    /// Only the last entries and the commit index.
    pub log: LogView,
    /// The operations in those entries, each with its client and the value that it writes.
    pub logged: Vec<(OpId, ClientId, Option<Value>)>,
    /// The version of the key's value, such as `timestamp 20.0 ms`. It may be empty.
    pub version: String,
    pub is_acceptor: bool,
    pub promised: Option<u64>,
    /// The number and the value of the last accepted proposal.
    pub accepted: Option<(u64, Value)>,
    /// The counts in the node's first column. For a counter, they say how much each node has added.
    pub counts: Vec<(NodeId, u64)>,
}

pub(super) fn of(cluster: &Cluster, node: NodeId, view: &ReplicaView, key: Key) -> Details {
    let Inspection { log, versions, columns, .. } = cluster.inspect(node);
    let log = log.unwrap_or_default();
    let entries = log.entries[log.entries.len().saturating_sub(LOG_ENTRIES)..].to_vec();
    let operations = entries.iter().filter_map(|entry| cluster.history().operations.get(entry.op?.index()));
    let version = versions.and_then(|column| {
        let fact = column.facts.iter().rfind(|fact| fact.key == Some(key) && !fact.text.is_empty())?;
        Some(format!("{} {}", column.title, fact.text.trim_end_matches(',')))
    });
    let mut details = Details {
        logged: operations
            .map(|operation| (operation.id, operation.client, operation.call.writes()))
            .collect(),
        log: LogView { entries, committed: log.committed, ..LogView::default() },
        version: version.unwrap_or_default(),
        is_acceptor: !view.proposes,
        ..Details::default()
    };
    for fact in columns.iter().take(1).flat_map(|column| &column.facts).filter(|fact| fact.key == Some(key)) {
        if let Shape::Counters(counters) = &fact.shape {
            details.counts = counters.iter().map(|counter| (counter.node, counter.count as u64)).collect();
        }
    }
    for fact in columns.iter().flat_map(|column| &column.facts).filter(|fact| fact.key == Some(key)) {
        match fact.shape {
            Shape::Minimum(number) => details.promised = Some(number),
            Shape::Proposal { number, value } => details.accepted = Some((number, value)),
            _ => {}
        }
    }
    details
}

/// Finds the key's replicas, and copies the milestones that the pictures need. Those from before the window count too.
pub(super) fn update(recording: &mut Recording, cluster: &Cluster) {
    let mut frame = Frame::default();
    cluster.frame(&mut frame);
    let replicas =
        frame.nodes.iter().filter(|node| !node.replica.foreign_keys.contains(&recording.scope.key));
    recording.replicas = replicas.map(|node| node.id).collect();
    recording.acceptances.clear();
    recording.snapshot_steps.clear();
    for reached in cluster.milestones() {
        match reached.milestone {
            Milestone::Accepted { key, number, value, .. } if key == recording.scope.key => {
                recording.acceptances.push((reached.at, reached.node, number, value));
            }
            Milestone::Snapshot { step, .. } => {
                recording.snapshot_steps.push((reached.at, reached.node, step));
            }
            _ => {}
        }
    }
}
