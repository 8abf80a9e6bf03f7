//! Consistency levels, which determine the replicas that an operation waits for: any R or W of them, or a
//! majority by region. The latter are Cassandra's consistency levels (*How are consistent read and write
//! operations handled?*, in its documentation): LOCAL_QUORUM is a majority of the replicas in the
//! coordinator's data centre, EACH_QUORUM a majority in every data centre.

use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::regions::Regions;

use super::{Flaw, Quorum, ring};
use crate::prelude::*;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Level {
    /// This many replicas, in any region.
    Any(u16),
    LocalQuorum,
    EachQuorum,
}

/// How many more replicas a quorum needs.
pub(super) enum Need {
    Any(u32),
    /// Pairs of a region and the number of replicas that are still missing there.
    In(Regions, Vec<(u16, u16)>),
}

impl Need {
    /// Counts a replica towards the quorum if it is still needed, and returns whether it was.
    pub(super) fn takes(&mut self, node: NodeId) -> bool {
        let missing = match self {
            Self::Any(missing) => {
                let takes = *missing > 0;
                *missing -= u32::from(takes);
                return takes;
            }
            Self::In(regions, missing) => {
                let region = regions.of(node);
                missing.iter_mut().find(|(of, missing)| *of == region && *missing > 0)
            }
        };
        missing.map(|(_, missing)| *missing -= 1).is_some()
    }

    fn is_met(&self) -> bool {
        match self {
            Self::Any(missing) => *missing == 0,
            Self::In(_, missing) => missing.iter().all(|(_, missing)| *missing == 0),
        }
    }
}

/// Counts the replicas in each region, as pairs of region and count.
pub(super) fn by_region(regions: &Regions, replicas: impl Iterator<Item = NodeId>) -> Vec<(u16, u16)> {
    let mut counts: Vec<(u16, u16)> = Vec::new();
    for region in replicas.map(|node| regions.of(node)) {
        match counts.iter_mut().find(|(of, _)| *of == region) {
            Some((_, count)) => *count += 1,
            None => counts.push((region, 1)),
        }
    }
    counts
}

pub(super) fn majority(of: u16) -> u16 {
    of / 2 + 1
}

#[watched]
impl Quorum {
    /// How many replicas `level` needs in addition to `counted`.
    pub(super) fn need(&self, level: Level, key: Key, counted: Nodes) -> Need {
        let here = self.regions.of(self.me);
        let mut need = match level {
            Level::Any(count) => return Need::Any(u32::from(count).saturating_sub(counted.count())),
            Level::LocalQuorum | Level::EachQuorum => {
                let mut counts = by_region(&self.regions, self.list(key));
                counts.retain(|(region, _)| level == Level::EachQuorum || *region == here);
                counts.iter_mut().for_each(|(_, count)| *count = majority(*count));
                Need::In(self.regions.clone(), counts)
            }
        };
        for node in self.list(key).filter(|node| counted.contains(*node)) {
            need.takes(node);
        }
        need
    }

    pub(super) fn is_enough(&self, level: Level, key: Key, replicas: Nodes) -> bool {
        if self.rules.flaw == Flaw::CountsReplicasAbroad && level == Level::LocalQuorum {
            let here = self
                .coordinators(self.rules.write_level(), key)
                .filter(|node| self.regions.of(*node) == self.regions.of(self.me));
            return replicas.count() >= u32::from(majority(here.count() as u16));
        }
        self.need(level, key, replicas).is_met()
    }

    /// Whether this node could complete an operation if only the nodes in `reached` responded.
    pub(super) fn can_complete(&self, level: Level, key: Key, reached: Nodes) -> bool {
        let replicas: Nodes = self.list(key).filter(|node| reached.contains(*node)).collect();
        let counted = if self.rules.is_sloppy() { reached } else { replicas };
        let has_quorum = self.is_enough(level, key, counted) || self.rules.accepts() && !counted.is_empty();
        has_quorum && self.can_coordinate(level, key)
    }

    /// Whether this node can coordinate an operation. A local quorum needs at least one replica in this
    /// node's region.
    pub(super) fn can_coordinate(&self, level: Level, key: Key) -> bool {
        let here = self.regions.of(self.me);
        level != Level::LocalQuorum || self.list(key).any(|node| self.regions.of(node) == here)
    }

    /// The nodes that can coordinate a write with version vectors, in the order in which they are asked.
    pub(super) fn coordinators(&self, level: Level, key: Key) -> impl Iterator<Item = NodeId> + use<> {
        let (regions, here) = (self.regions.clone(), self.regions.of(self.me));
        let is_local = level == Level::LocalQuorum;
        self.list(key).filter(move |node| !is_local || regions.of(*node) == here)
    }

    /// The nodes outside the key's preference list, in clockwise order.
    pub(super) fn fallback_nodes(&self, key: Key) -> impl Iterator<Item = NodeId> {
        ring::clockwise(key, self.nodes).filter(move |&node| !self.holds(node, key))
    }
}
