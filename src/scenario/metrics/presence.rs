//! Tracks which nodes exist, so that the metrics don't count a node before it joins or after it has left.

use std::ops::Range;

use netsplit_sim::cluster::Cluster;
use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;

use crate::model::Scenario;

#[derive(Debug, Default)]
pub(super) struct Presence {
    /// Each node's price per hour, and its lifetime.
    nodes: Vec<(f64, Range<Time>)>,
    /// The departures that [`Self::next_departure`] hasn't returned yet.
    departures: Vec<(Time, NodeId)>,
    departed: Nodes,
}

impl Presence {
    pub(super) fn of(scenario: &Scenario) -> Self {
        let nodes = scenario.nodes.iter().map(|node| (node.price, Time::ZERO..Time::MAX)).collect();
        Self { nodes, ..Self::default() }
    }

    pub(super) fn observe(&mut self, cluster: &Cluster) {
        for (node, (_, lifetime)) in (0..).map(NodeId).zip(&mut self.nodes) {
            *lifetime = cluster.lifetime(node);
            if lifetime.end < Time::MAX && !self.departed.contains(node) {
                self.departed.insert(node);
                self.departures.push((lifetime.end, node));
            }
        }
    }

    /// A node that left before this time. Each is returned once.
    pub(super) fn next_departure(&mut self, before: Time) -> Option<NodeId> {
        let index = self.departures.iter().position(|(at, _)| *at < before)?;
        Some(self.departures.remove(index).1)
    }

    /// The cluster's mean price per hour in a window.
    pub(super) fn price(&self, from: Time, to: Time) -> f64 {
        let fraction = |lifetime: &Range<Time>| match to.since(from).0 {
            0 => f64::from(lifetime.contains(&from)),
            whole => lifetime.end.min(to).since(lifetime.start.max(from)).0 as f64 / whole as f64,
        };
        self.nodes.iter().map(|(price, lifetime)| price * fraction(lifetime)).sum()
    }
}
