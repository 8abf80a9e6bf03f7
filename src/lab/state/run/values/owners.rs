//! The nodes that store the watched key in a sharded cluster, which change when its shard moves.

use netsplit_sim::frame::ReplicaView;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::sharding::{Shard, ShardMap};

use super::copies::{Held, Look};

/// Shown in place of the value at a node that is still copying the key's shard, and so can't serve any value yet.
pub(crate) const ARRIVING: Held = Held { value: None, look: Look::Arriving };

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ownership {
    Current,
    Next,
    None,
}

impl Ownership {
    /// According to the node's own shard map. Without sharding, every node is a current owner.
    pub(crate) fn of(node: NodeId, view: &ReplicaView, key: Key) -> Self {
        view.sharding.as_ref().map_or(Self::Current, |view| Self::in_map(node, &view.map, key))
    }

    pub(crate) fn in_map(node: NodeId, map: &ShardMap, key: Key) -> Self {
        let is_in = |shard: Option<&Shard>| shard.is_some_and(|shard| shard.members.contains(&node));
        if is_in(map.owner(key)) {
            Self::Current
        } else if is_in(map.next_owner(key)) {
            Self::Next
        } else {
            Self::None
        }
    }
}
