//! Whether a run's shards are shown, and whether as a bar or as a ring.

use netsplit_sim::frame::NodeFrame;
use netsplit_sim::ids::NodeId;
use netsplit_sim::sharding::ShardMap;

use crate::state::run::Run;
use crate::state::run::values::Values;

impl Run {
    /// Whether the data is sharded. Always false from the viewpoint of a node.
    pub fn shows_shards(&self) -> bool {
        let is_sharded = |node: &NodeFrame| node.replica.sharding.is_some();
        self.viewpoint.is_none() && self.frame.nodes.iter().any(is_sharded)
    }

    pub fn can_show_ring(&self) -> bool {
        self.moves.has_ring && self.viewpoint.is_none()
    }

    /// Whether the ring takes the place of the bar. It shows only first replicas, so with replication the user has to ask for it.
    pub fn shows_ring(&self) -> bool {
        self.can_show_ring() && self.prefers_ring.unwrap_or(!self.moves.is_replicated)
    }

    /// The watched key, unless the user has selected a key or a shard to look at.
    pub(crate) fn lit_key(&self) -> Option<&Values> {
        self.values
            .as_ref()
            .filter(|values| self.is_watched && values.shard.is_some() && self.pointed.chosen.is_none())
    }

    /// The newest shard map; `None` without sharding.
    pub(crate) fn shard_map(&self) -> Option<&ShardMap> {
        let views = self.frame.nodes.iter().filter_map(|node| node.replica.sharding.as_ref());
        views.max_by_key(|view| (view.keeps_map, view.map.version)).map(|view| &*view.map)
    }

    /// The nodes that are in the cluster now, without those on standby.
    pub(crate) fn members(&self) -> Vec<NodeId> {
        self.shard_map().map_or_else(
            || {
                self.frame
                    .nodes
                    .iter()
                    .map(|node| node.id)
                    .filter(|id| self.is_present((*id).into()))
                    .collect()
            },
            |map| map.nodes.clone(),
        )
    }
}
