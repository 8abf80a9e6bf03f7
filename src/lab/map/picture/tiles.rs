//! Finds the replica under the pointer.

use netsplit_sim::ids::{Key, NodeId};

use crate::geometry::Point;
use crate::map::Map;

/// How far from a node's centre its first replica can be picked up.
const REACH: f64 = 10.0;

impl Map<'_> {
    /// The node whose chip is at a point, and one of the keys of the chip's shard.
    pub fn chip_at(&self, at: Point) -> Option<(NodeId, Key)> {
        let node =
            self.run.frame.nodes.iter().find(|node| self.point_of(node.id.into()).distance(at) < REACH)?;
        Some((node.id, self.run.shards()?.copies(node.id).first()?.key))
    }
}
