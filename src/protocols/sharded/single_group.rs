//! Runs a supervised protocol without sharding: as one shard that has every key and every node.
//!
//! Only the controller is added. The cluster's parameters, responses and views are the protocol's own, so everything outside this
//! layer sees an ordinary unsharded cluster.

use netsplit_sim::action::Reshape;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::frame::Leaderless;
use netsplit_sim::protocol::Carries;
use netsplit_sim::setup::Setup;
use netsplit_sim::sharding::{ControllerRole, ShardId, ShardMap};

use super::Sharded;
use super::member::Member;
use super::message::Message;
use super::shard_map::ControllerState;
use crate::partitioning::{self, Layout, ShardSettings};
use crate::prelude::*;

/// The first shard of any cluster has this id.
pub(super) const SHARD: ShardId = ShardId(1);

/// The layout of a single group.
pub(super) fn layout(setup: &Setup) -> Layout {
    let nodes = setup.nodes.len() as u16;
    let scheme = partitioning::ALL.iter().position(|scheme| (scheme.about)().id == "none");
    Layout {
        keys: setup.keys,
        nodes: (0..nodes).map(NodeId).collect(),
        regions: setup.nodes.iter().map(|node| node.region).collect(),
        rooms: Vec::new(),
        scheme: scheme.expect("it is registered") as u16,
        settings: ShardSettings { replicas: nodes, ..ShardSettings::defaults(nodes) },
        own: Vec::new(),
        blocks: Vec::new(),
        pins: Vec::new(),
    }
}

/// The protocol's own diagnosis, unless that waits for a controller which has no majority.
pub(super) fn leaderless(nodes: &[Option<&Sharded>], carries: Carries<'_>) -> Option<Leaderless> {
    let working = || nodes.iter().flatten();
    let first = working().next()?.only_member()?;
    let group: Vec<Option<&dyn Member>> =
        nodes.iter().map(|node| node.and_then(Sharded::only_member)).collect();
    let why = first.leaderless(&group, carries)?;
    let reaches_majority = |node: &&Sharded| {
        let is_reached =
            |other: &NodeId| *other == node.me || carries(node.me, *other) && carries(*other, node.me);
        let reached = working().map(|other| other.me).filter(is_reached).collect();
        node.disk
            .raft
            .as_ref()
            .is_some_and(|raft| raft.members().contains(node.me) && raft.members().majority_in(reached))
    };
    let is_stuck = why == Leaderless::Reconfiguring && !working().any(reaches_majority);
    Some(if is_stuck { Leaderless::NoController } else { why })
}

#[watched]
impl Sharded {
    pub(super) fn is_single_group(&self) -> bool {
        self.disk.single_group.is_some()
    }

    /// This node's replica, if the cluster is a single group.
    pub(super) fn only_member(&self) -> Option<&dyn Member> {
        self.disk.members.get(&SHARD).filter(|_| self.is_single_group()).map(|member| &**member)
    }

    /// The form in which a message is sent.
    pub(super) fn marked(&self, message: Message) -> Message {
        match message {
            _ if !self.is_single_group() => message,
            Message::Member { wire, .. } => Message::Own(wire),
            Message::Map(_) => message,
            _ => Message::Routine(Box::new(message)),
        }
    }

    /// Applies an operator's removal or return of a node. The membership follows at the next heartbeat. Returns `false` if the
    /// change is impossible.
    pub(super) fn change_nodes(
        &mut self,
        number: u32,
        change: &Reshape,
        context: &mut Context<'_, Self>,
    ) -> Result<(), &'static str> {
        let before = self.leader_state().ok_or(crate::texts::NOT_THE_CONTROLLER)?;
        let mut state = ControllerState { last_change: number, ..ControllerState::clone(&before) };
        let nodes = &mut state.layout.nodes;
        match change {
            Reshape::Join(node) if !nodes.contains(node) => {
                nodes.push(*node);
                nodes.put_in_order();
            }
            Reshape::Leave(node) | Reshape::Remove(node) if nodes.contains(node) && nodes.len() > 1 => {
                nodes.retain(|other| other != node);
            }
            Reshape::Join(_) => return Err(crate::texts::IS_IN_CLUSTER),
            Reshape::Leave(node) | Reshape::Remove(node) if nodes.contains(node) => {
                return Err(crate::texts::IS_LAST_NODE);
            }
            Reshape::Leave(_) | Reshape::Remove(_) => return Err(crate::texts::IS_OUTSIDE_CLUSTER),
            _ => return Err(crate::texts::HAS_NO_SHARDS),
        }
        let map = ShardMap {
            version: before.map.version + 1,
            nodes: nodes.clone(),
            ..ShardMap::clone(&before.map)
        };
        self.decide_map(state, map, context);
        Ok(())
    }

    pub(super) fn inspect_single_group(&self, member: &dyn Member, inspection: &mut Inspection) {
        member.inspect(inspection);
        let role = match self.controller_role() {
            Some(ControllerRole::Only | ControllerRole::Leader) => "leader",
            Some(ControllerRole::Follower) => "member",
            None => "none",
        };
        inspection.fields.push(("role in the controller", role.to_owned()));
    }
}
