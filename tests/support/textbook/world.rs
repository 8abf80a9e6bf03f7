//! Who can reach whom, and how fast, in one phase of a case.

use netsplit_sim::ids::{Endpoint, NodeId};

use super::case::{Case, Fault};

/// The time that a message takes if it never arrives.
pub(super) const NEVER: f64 = f64::INFINITY;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    Healthy,
    Faulty,
    Repaired,
}

#[derive(Clone, Copy)]
pub(super) struct World<'a> {
    pub(super) case: &'a Case,
    pub(super) phase: Phase,
}

impl World<'_> {
    /// The nodes that are in the cluster, whether or not they are running.
    pub(super) fn nodes(self) -> Vec<NodeId> {
        let is_present = |node: &NodeId| match self.case.fault {
            Fault::Join(new) if new == *node => self.phase != Phase::Healthy,
            Fault::Leave(old) if old == *node => self.phase == Phase::Healthy,
            _ => true,
        };
        self.case.node_ids().filter(is_present).collect()
    }

    /// In milliseconds, one way.
    pub(super) fn delay(self, from: impl Into<Endpoint>, to: impl Into<Endpoint>) -> f64 {
        let (from, to) = (from.into(), to.into());
        let is_end = |node: &NodeId| [from, to].contains(&(*node).into());
        let is_lost = match &self.case.fault {
            Fault::Crash(nodes) => nodes.iter().any(is_end),
            Fault::Pause(node) => is_end(node),
            Fault::Cut(a, b) => a.contains(&from) && b.contains(&to) || a.contains(&to) && b.contains(&from),
            Fault::Slow(_) | Fault::Join(_) | Fault::Leave(_) => false,
        };
        if is_lost && self.phase == Phase::Faulty {
            NEVER
        } else if from == to {
            0.0
        } else {
            self.case.delay_ms(from, to)
        }
    }

    pub(super) fn connects(self, from: impl Into<Endpoint>, to: impl Into<Endpoint>) -> bool {
        self.delay(from, to).is_finite()
    }

    /// The round trip to the `count`-th nearest replica, counting the node itself.
    pub(super) fn quorum(self, node: NodeId, replicas: &[NodeId], count: usize) -> f64 {
        let mut trips: Vec<f64> = replicas.iter().map(|other| 2.0 * self.delay(node, *other)).collect();
        trips.sort_by(f64::total_cmp);
        trips[count - 1]
    }

    pub(super) fn majority(self, node: NodeId, replicas: &[NodeId]) -> f64 {
        self.quorum(node, replicas, replicas.len() / 2 + 1)
    }

    pub(super) fn is_same_site(self, one: impl Into<Endpoint>, other: impl Into<Endpoint>) -> bool {
        !self.case.has_sites || self.case.place(one.into()) == self.case.place(other.into())
    }
}
