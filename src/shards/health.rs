//! Whether each shard serves its keys.

use netsplit_scenario::Session;
use netsplit_sim::frame::Status;

use crate::Shards;

/// In order of severity.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Condition {
    #[default]
    Working,
    /// It serves, but has lost a replica.
    AtRisk,
    /// It serves only some clients, or only reads.
    Partial,
    Unavailable,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct ShardHealth {
    pub condition: Condition,
    pub replicas_up: usize,
    pub replicas: usize,
    /// Why its running replicas can't serve, in two or three words, such as “no leader”. It is empty if they can.
    pub obstacle: &'static str,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Health {
    /// By the shard's index in the map.
    pub shards: Vec<ShardHealth>,
}

impl Health {
    pub fn of(_session: &Session, shards: &Shards<'_>) -> Self {
        let health = |shard: &netsplit_sim::sharding::Shard| {
            let is_up =
                |node: &&netsplit_sim::ids::NodeId| shards.frame.nodes[node.index()].status == Status::Up;
            let (replicas_up, replicas) = (shard.members.iter().filter(is_up).count(), shard.members.len());
            let condition = match replicas_up {
                0 => Condition::Unavailable,
                up if up < replicas => Condition::AtRisk,
                _ => Condition::Working,
            };
            ShardHealth { condition, replicas_up, replicas, obstacle: "" }
        };
        Self { shards: shards.map.shards.iter().map(health).collect() }
    }

    /// By the shard's index in the map.
    pub fn condition(&self, place: usize) -> Condition {
        self.shards.get(place).map_or(Condition::Working, |shard| shard.condition)
    }
}
