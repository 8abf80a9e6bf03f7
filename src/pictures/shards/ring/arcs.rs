//! The arcs between virtual nodes: which node owns each, which node owned it before, and whether its keys are served.

use netsplit_protocols::partitioning::ring::owner;
use netsplit_sim::ids::NodeId;

use super::{Plan, Ring, Source};
use crate::health::Condition;
use crate::names::Colour;

/// The hash values that belong to one node, up to one of its virtual nodes.
#[derive(Clone, Debug, PartialEq)]
pub struct Arc {
    /// Less than 0 if the arc crosses the top.
    pub from: f64,
    pub to: f64,
    pub owner: NodeId,
    /// `None` means grey.
    pub colour: Option<Colour>,
    /// The owner before the last change and its colour, if the arc moves.
    pub previous: Option<(NodeId, Option<Colour>)>,
    /// The worst condition of its keys.
    pub condition: Condition,
    pub keys: usize,
    /// Its keys that move, and those of them that have yet to be copied.
    pub moved: usize,
    pub waiting: usize,
    pub is_lit: bool,
    pub is_dimmed: bool,
}

/// An arrow from the virtual node that sends keys to the one that receives them.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Transfer {
    pub from: f64,
    pub to: f64,
    pub colour: Option<Colour>,
}

impl Ring {
    pub(super) fn add_arcs(&mut self, plan: &Plan<'_>) {
        let Source { shards, moves, focus, .. } = plan.source;
        let old_points = moves.change.as_ref().map_or(&[][..], |change| &change.old_points);
        let points = &plan.positions.points;
        for (index, point) in points.iter().enumerate() {
            let node = owner(&shards.map.picture.points, point.hash).unwrap_or(point.node);
            let previous = owner(old_points, point.hash).filter(|old| *old != node);
            // An arc without keys has no shard whose health could be looked up.
            let is_lost = plan.is_down(node) && !moves.is_replicated && previous.is_none();
            self.arcs.push(Arc {
                from: plan.positions.start(index),
                to: point.position,
                owner: node,
                colour: plan.colour(node),
                previous: previous.map(|old| (old, plan.colour(old))),
                condition: if is_lost { Condition::Unavailable } else { Condition::Working },
                keys: 0,
                moved: 0,
                waiting: 0,
                is_lit: focus.node == Some(node),
                is_dimmed: focus.lit_shards.is_some(),
            });
        }
        for dot in &self.keys {
            let arc = &mut self.arcs[dot.arc];
            arc.condition = if arc.keys == 0 { dot.condition } else { arc.condition.max(dot.condition) };
            arc.keys += 1;
            arc.moved += usize::from(dot.moves);
            arc.waiting += usize::from(dot.is_waiting);
            arc.is_dimmed &= dot.is_dimmed;
        }
        if self.disc.is_some() {
            self.add_transfers(plan);
        }
    }

    /// Keys come from the next virtual node when a node joins, and go to the next one when a node leaves.
    fn add_transfers(&mut self, plan: &Plan<'_>) {
        let count = self.arcs.len();
        for (index, arc) in self.arcs.iter().enumerate().filter(|(_, arc)| arc.waiting > 0) {
            let Some((previous, _)) = arc.previous else { continue };
            let has_left = plan.positions.points[index].has_left;
            let partner = if has_left { arc.owner } else { previous };
            let is_partner = |other: &usize| plan.positions.points[other % count].node == partner;
            let Some(other) = (index + 1..index + count).find(is_partner) else { continue };
            let far = self.arcs[other % count].to + (other / count) as f64;
            let (from, to) = if has_left { (arc.to, far) } else { (far, arc.to) };
            self.transfers.push(Transfer { from, to, colour: arc.colour });
        }
    }
}
