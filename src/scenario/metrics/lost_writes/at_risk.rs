//! Finds the acknowledged writes that aren't lost yet, but that the cluster could discard without a further fault, for example
//! when a partition heals.

use netsplit_sim::cluster::Cluster;
use netsplit_sim::collections::ordered::{OrderedMap, OrderedSet};
use netsplit_sim::frame::{Frame, KeyView, NodeFrame};
use netsplit_sim::history::{History, Operation};
use netsplit_sim::ids::{Key, NodeId, OpId, Value, Version};
use netsplit_sim::sharding::{ShardId, ShardMap, ShardState, ShardView};

use super::heirs::{Heir, copies_on, copy_of, heirs};
use super::{LostWrites, is_acknowledged, known_to_client, texts};
use crate::describe::units;
use crate::metrics::sharding::newest_map;
use crate::model::names::Names;

/// Why a write could be discarded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Risk {
    /// Only a message in flight, or a node's memory, can bring it back.
    OnNoDisk,
    /// This node lacks the write, and its data may replace that of the other replicas.
    MissingFrom(NodeId),
    /// A majority of the acceptors lacks it, and no node has learned it.
    OnMinority,
    /// No node has delivered it, and a wiped sender can give its number to another message.
    Undelivered,
    /// An earlier write has a newer timestamp.
    Outdated,
    /// The write is a delete whose tombstone can expire, and this node still has the value.
    DeletedValueOn(NodeId),
}

#[derive(Clone, Debug, Default)]
pub struct WritesAtRisk {
    pub risks: OrderedMap<OpId, Risk>,
    /// The heirs have every acknowledged write before this operation. The lab asks in every frame, so only the rest is checked.
    safe_prefix: usize,
    /// The heirs, and the cluster's number of discards, for which that prefix holds.
    basis: (Vec<Heir>, u64),
}

impl WritesAtRisk {
    /// `frame` and `lost` must be current. After a rewind, start from an empty value.
    pub fn update(&mut self, cluster: &Cluster, frame: &Frame, lost: &LostWrites) {
        self.risks = OrderedMap::new();
        self.find_missing_from_heirs(cluster, frame);
        if let Some(map) = newest_map(frame) {
            self.find_writes_to_obsolete_shards(cluster, frame, map);
        }
        if cluster.has_clock_errors() && frame.nodes.iter().any(|node| node.replica.merges_by_timestamp) {
            self.find_older_values(cluster.history(), frame, lost);
        }
        if frame.nodes.iter().any(|node| node.replica.forgets_deletes) {
            self.find_deleted_values(cluster, frame);
        }
        if !cluster.wipes().is_empty() {
            self.find_forgotten_votes(cluster, frame);
            self.find_undelivered(cluster, frame);
        }
        for op in cluster.missing_writes() {
            self.risks.insert(op, Risk::OnNoDisk);
        }
        if !self.risks.is_empty() {
            let lost: OrderedSet<OpId> = lost.discarded.iter().map(|write| write.op).collect();
            self.risks.retain(|op, _| !lost.contains(op));
        }
    }

    fn find_missing_from_heirs(&mut self, cluster: &Cluster, frame: &Frame) {
        let basis = (heirs(cluster, frame), cluster.discards());
        if basis != self.basis {
            self.basis = basis;
            self.safe_prefix = 0;
        }
        let operations = &cluster.history().operations;
        let unchecked = &operations[self.safe_prefix..];
        let map = newest_map(frame);
        let mut writes: OrderedMap<Option<ShardId>, Vec<OpId>> = OrderedMap::new();
        for write in unchecked.iter().filter(|operation| is_acknowledged(operation)) {
            let shard = map.and_then(|map| map.owner(write.call.key()));
            writes.or_default(shard.map(|shard| shard.id)).push(write.id);
        }
        for heir in &self.basis.0 {
            let Some(writes) = writes.get(&heir.shard) else { continue };
            for op in cluster.lacks_among(heir.node, writes) {
                self.risks.insert(op, Risk::MissingFrom(heir.node));
            }
        }
        let is_safe =
            |operation: &&Operation| operation.returned.is_some() && !self.risks.contains_key(&operation.id);
        self.safe_prefix += unchecked.iter().take_while(is_safe).count();
    }

    fn find_older_values(&mut self, history: &History, frame: &Frame, lost: &LostWrites) {
        // A replica has already preferred the older write, but that counts only once both requests have ended.
        for overwrite in &lost.open {
            let write = &history.operations[overwrite.op.index()];
            if is_acknowledged(write) && precedes(&history.operations[overwrite.by.index()], write, history) {
                self.risks.insert(write.id, Risk::Outdated);
            }
        }
        let writes = || history.operations.iter().filter(|operation| is_acknowledged(operation));
        let acknowledged = writes().filter_map(|write| Some((write.call.key(), write.version?, write.id)));
        let held = frame
            .nodes
            .iter()
            .flat_map(|node| &node.replica.keys)
            .map(|held| (held.key, held.version, held.op));
        let mut newest: OrderedMap<Key, Option<(Version, OpId)>> = OrderedMap::new();
        for (key, version, op) in acknowledged.chain(held) {
            let known = newest.or_default(key);
            *known = (*known).max(Some((version, op)));
        }
        for write in writes() {
            let Some((_, winner)) = newest.get(&write.call.key()).copied().flatten() else { continue };
            if winner < write.id && precedes(&history.operations[winner.index()], write, history) {
                self.risks.insert(write.id, Risk::Outdated);
            }
        }
    }

    /// A wiped node starts again with the first shard map, so it may accept writes for a shard that no longer exists.
    fn find_writes_to_obsolete_shards(&mut self, cluster: &Cluster, frame: &Frame, map: &ShardMap) {
        let is_obsolete = |copy: &ShardView| {
            copy.keys > 0 && copy.state == ShardState::Serving && map.shard(copy.id).is_none()
        };
        if !cluster.wipes().iter().any(|(node, _)| copies_on(frame, *node).iter().any(is_obsolete)) {
            return;
        }
        for shard in &map.shards {
            let is_in_shard =
                |write: &&Operation| map.owner(write.call.key()).is_some_and(|owner| owner.id == shard.id);
            let mut writes: Vec<OpId> =
                cluster.history().operations.iter().filter(is_in_shard).map(|write| write.id).collect();
            let mut replicas =
                shard.members.iter().filter(|node| copy_of(shard, frame, **node).is_some()).peekable();
            let Some(&&first) = replicas.peek() else { continue };
            for &replica in replicas {
                writes = cluster.lacks_among(replica, &writes);
            }
            for op in writes {
                self.risks.insert(op, Risk::MissingFrom(first));
            }
        }
    }

    fn find_forgotten_votes(&mut self, cluster: &Cluster, frame: &Frame) {
        let acceptors = || frame.nodes.iter().filter(|node| node.replica.is_acceptor);
        let mut lacking: OrderedMap<OpId, usize> = OrderedMap::new();
        for op in acceptors().flat_map(|acceptor| cluster.lacks(acceptor.id)) {
            *lacking.or_default(op) += 1;
        }
        for (&op, &count) in lacking.iter() {
            let key = cluster.history().operations[op.index()].call.key();
            let is_learned = || frame.nodes.iter().any(|node| values_of(node, key).any(|held| held.op == op));
            if 2 * count > acceptors().count() && !is_learned() {
                self.risks.insert(op, Risk::OnMinority);
            }
        }
    }

    fn find_undelivered(&mut self, cluster: &Cluster, frame: &Frame) {
        let held_back = frame.nodes.iter().flat_map(|node| &node.replica.held_back);
        let is_write = |op: &&OpId| cluster.history().operations.get(op.index()).is_some_and(is_acknowledged);
        let held_back: OrderedSet<OpId> = held_back.filter(is_write).copied().collect();
        let mut undelivered: Vec<OpId> = held_back.iter().copied().collect();
        for node in &frame.nodes {
            let own = node.replica.held_back.iter().copied().collect::<OrderedSet<OpId>>();
            let lacking: OrderedSet<OpId> = cluster.lacks_among(node.id, &undelivered).into_iter().collect();
            undelivered.retain(|op| own.contains(op) || lacking.contains(op));
        }
        for op in undelivered {
            self.risks.insert(op, Risk::Undelivered);
        }
    }

    fn find_deleted_values(&mut self, cluster: &Cluster, frame: &Frame) {
        let is_delete = |operation: &&Operation| operation.call.writes() == Some(Value::TOMBSTONE);
        let mut last_deletes: OrderedMap<Key, OpId> = OrderedMap::new();
        for delete in cluster.history().operations.iter().filter(is_delete) {
            if is_acknowledged(delete) {
                last_deletes.insert(delete.call.key(), delete.id);
            }
        }
        for (&key, &delete) in last_deletes.iter() {
            let has_missed_it = |node: &&NodeFrame| {
                values_of(node, key).any(|held| held.value != Value::TOMBSTONE)
                    && !cluster.lacks_among(node.id, &[delete]).is_empty()
            };
            if let Some(node) = frame.nodes.iter().find(has_missed_it) {
                self.risks.insert(delete, Risk::DeletedValueOn(node.id));
            }
        }
    }

    /// `None` if no write is at risk.
    pub(crate) fn describe(&self, acknowledged: usize, names: &Names) -> Option<String> {
        let first = *self.risks.values().next()?;
        let count = self.risks.len();
        let all = units::count(acknowledged as u64, texts::ACKNOWLEDGED_WRITE);
        let same = self.risks.values().filter(|risk| **risk == first).count();
        let them = match same {
            _ if count == 1 => texts::IT.to_owned(),
            _ if same == count => texts::THEM.to_owned(),
            _ => texts::some_of_them(same),
        };
        let why = match first {
            Risk::OnNoDisk => texts::on_no_disk(them),
            Risk::MissingFrom(node) => texts::missing_from(names.node(node), them),
            Risk::OnMinority => texts::on_minority(them),
            Risk::Undelivered => texts::undelivered(them),
            Risk::Outdated => texts::outdated(them),
            Risk::DeletedValueOn(node) => texts::deleted_value_on(names.node(node), them),
        };
        Some(texts::may_be_lost(count, all, why))
    }
}

fn values_of(node: &NodeFrame, key: Key) -> impl Iterator<Item = &KeyView> {
    let keys = &node.replica.keys;
    keys[keys.partition_point(|held| held.key < key)..].iter().take_while(move |held| held.key == key)
}

/// Whether `later` should replace `earlier`, because that was acknowledged first or was known to the client.
fn precedes(earlier: &Operation, later: &Operation, history: &History) -> bool {
    is_acknowledged(earlier) && earlier.returned_event < later.invoked_event
        || known_to_client(later.id, earlier, history).contains(&earlier.id)
}
