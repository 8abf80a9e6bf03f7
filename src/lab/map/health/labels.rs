//! A node's state in words. “Up to date” compares a node with other replicas, so a node that has none gets another label.

use netsplit_sim::frame::NodeFrame;
use netsplit_sim::frame::Stores;
use netsplit_sim::ids::Key;

use super::{ReplicaState, texts};
use crate::map::Map;
use crate::state::run::Run;
use crate::state::run::large_cluster::is_large_cluster;
use crate::state::run::replicas::stores_data;

impl Map<'_> {
    pub(crate) fn state_label(&self, node: &NodeFrame, state: ReplicaState) -> &'static str {
        // A tick needs no words, but a value in its place does.
        let has_tick = state == ReplicaState::UpToDate && self.run.values.is_none();
        unreplicated(self.run, node, state).unwrap_or(if has_tick { "" } else { state.label() })
    }

    pub(crate) fn state_description(&self, node: &NodeFrame, state: ReplicaState) -> String {
        unreplicated(self.run, node, state).map_or_else(|| state.description(), str::to_owned)
    }
}

/// The label of a healthy node that shares no key with another node.
fn unreplicated(run: &Run, node: &NodeFrame, state: ReplicaState) -> Option<&'static str> {
    if state != ReplicaState::UpToDate || run.is_joining(node.id) {
        return None;
    } else if run.is_scripted() {
        // The simulator can prove that a script's replica is behind, but not that it is up to date.
        return Some(texts::RUNNING);
    } else if !stores_data(node) {
        return Some(texts::NO_DATA);
    } else if only_votes(node) {
        return Some(texts::ONLY_VOTES);
    }
    let keys = run.session.scenario().keys;
    if let Some(sharding) = &node.replica.sharding {
        let own = sharding.map.shards.iter().filter(|shard| shard.members.contains(&node.id));
        return match own.map(|shard| shard.members.len()).max() {
            None if sharding.copies.is_empty() => Some(texts::NO_DATA),
            Some(1) => Some(texts::ONLY_COPY),
            _ => None,
        };
    } else if let Some(part) = node.replica.part {
        return Some(if part.first < keys { texts::ONLY_COPY } else { texts::NO_DATA });
    }
    // All keys have equally many replicas, so one key decides. In a large cluster, finding that key takes too long.
    let searched = if is_large_cluster(run.frame.nodes.len()) { 1 } else { keys };
    let key = (0..searched).map(Key).find(|key| run.is_replica_of(node, *key))?;
    let shares =
        |other: &NodeFrame| other.id != node.id && (run.is_replica_of(other, key) || only_votes(other));
    (!run.frame.nodes.iter().any(shares)).then_some(texts::ONLY_COPY)
}

pub(crate) fn only_votes(node: &NodeFrame) -> bool {
    node.replica.stores == Stores::Votes
}
