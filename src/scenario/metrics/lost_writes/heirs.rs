//! Finds the nodes whose data may replace that of the other replicas, in each shard. See [`succession`] for a single group.

use netsplit_sim::cluster::Cluster;
use netsplit_sim::frame::Frame;
use netsplit_sim::ids::NodeId;
use netsplit_sim::observe::succession::{self, Faults, Succession, Successors};
use netsplit_sim::sharding::{Shard, ShardId, ShardMap, ShardState, ShardView};
use netsplit_sim::time::Span;

use crate::metrics::sharding::newest_map;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Heir {
    /// `None` in an unsharded cluster.
    pub(super) shard: Option<ShardId>,
    pub(super) node: NodeId,
}

pub(super) fn heirs(cluster: &Cluster, frame: &Frame) -> Vec<Heir> {
    let Some(map) = newest_map(frame) else {
        let group: Vec<Option<Succession>> = frame.nodes.iter().map(|node| node.replica.succession).collect();
        return succession::heirs(&group, cluster).iter().map(|node| Heir { shard: None, node }).collect();
    };
    let merges = frame.nodes.iter().any(|node| node.replica.merges);
    let mut heirs = Vec::new();
    for shard in &map.shards {
        let succession_on = |node: &NodeId| copy_of(shard, frame, *node)?.succession;
        let group: Vec<Option<Succession>> = shard.members.iter().map(succession_on).collect();
        let by_protocol = succession::heirs(&group, &InShard { cluster, shard });
        let was_wiped = |node: NodeId| cluster.wipes().iter().any(|(wiped, _)| *wiped == node);
        for (place, &node) in (0..).map(NodeId).zip(&shard.members) {
            // A handover that merges its replicas' data loses a write only if another replica lacks it too.
            let has_wiped_peer = || shard.members.iter().any(|other| *other != node && was_wiped(*other));
            let hands_over_loss =
                || may_move(shard, map, frame) && if merges { has_wiped_peer() } else { was_wiped(node) };
            if by_protocol.contains(place)
                || hands_over_loss()
                || was_wiped(node) && may_lead_again(place, &group)
            {
                heirs.push(Heir { shard: Some(shard.id), node });
            }
        }
    }
    heirs
}

/// A handover can take its data from a wiped replica.
fn may_move(shard: &Shard, map: &ShardMap, frame: &Frame) -> bool {
    frame.waiting_changes > 0 || map.moves.iter().any(|moved| moved.from.contains(&shard.id))
}

/// A first member that has lost its replica gets a new one in the shard's first term, in which it leads.
fn may_lead_again(place: NodeId, group: &[Option<Succession>]) -> bool {
    let others = || group.iter().flatten();
    let has_newer_leader = others().any(|other| other.leads && other.successors != Successors::Rivals);
    place == NodeId(0) && group[0].is_none() && others().any(|other| other.can_seize) && !has_newer_leader
}

pub(super) fn copies_on(frame: &Frame, node: NodeId) -> &[ShardView] {
    let sharding = frame.nodes.get(node.index()).and_then(|node| node.replica.sharding.as_ref());
    sharding.map_or(&[], |view| &view.copies)
}

/// A node's replica of a shard, unless that is still arriving.
pub(super) fn copy_of<'a>(shard: &Shard, frame: &'a Frame, node: NodeId) -> Option<&'a ShardView> {
    let is_complete = |copy: &&ShardView| !matches!(copy.state, ShardState::Arriving { .. });
    copies_on(frame, node).iter().find(|copy| copy.id == shard.id).filter(is_complete)
}

/// The cluster's faults, for nodes that are numbered by their place in a shard.
struct InShard<'a> {
    cluster: &'a Cluster,
    shard: &'a Shard,
}

impl Faults for InShard<'_> {
    fn separate(&self, leader: NodeId, other: NodeId) -> bool {
        self.cluster.separate(self.shard.members[leader.index()], self.shard.members[other.index()])
    }

    fn silence(&self, leader: NodeId) -> bool {
        self.cluster.silence(self.shard.members[leader.index()])
    }

    fn delay_command(&self, node: NodeId) -> bool {
        self.cluster.delay_command(self.shard.members[node.index()])
    }

    fn have_changed_within(&self, time: Span) -> bool {
        self.cluster.have_changed_within(time)
    }
}
