//! The state that the map and the Node state panel show.

use netsplit_sim::frame::{Column, Fact, Shape};
use netsplit_sim::ids::NodeId;

use super::Chain;

impl Chain {
    pub(super) fn summary(&self) -> Vec<Column> {
        let predecessor = self.me.0.checked_sub(1).map(NodeId);
        let position = Shape::Position { number: self.me.0 + 1, of: self.tail.0 + 1, predecessor };
        let meaning =
            "In [chain replication], a write passes through the nodes in the order of their positions.";
        vec![Column::new("Position", meaning, [Fact::new("", position)])]
    }
}
