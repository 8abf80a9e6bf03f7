//! A record of which replicas of each shard could serve requests, and when.
//!
//! No node knows this, because it takes all replicas and all links at once. The run doesn't depend on it, and it isn't part of the
//! run hash.

use std::rc::Rc;

use crate::collections::node_set::Nodes;
use crate::frame::Leaderless;
use crate::ids::{ClientId, Endpoint, NodeId};
use crate::sharding::ShardMap;
use crate::time::Time;

/// The state of all shards, from an instant until the next survey.
#[derive(Clone, Debug, PartialEq)]
pub struct Survey {
    pub at: Time,
    /// The newest version that any node has had.
    pub map: Rc<ShardMap>,
    pub reach: Rc<Reach>,
    /// By the shard's index in the map.
    pub shards: Vec<Rc<ShardService>>,
}

/// Which nodes are running, and which links deliver messages.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reach {
    /// The nodes that are neither down nor paused.
    pub up: Nodes,
    /// By node: the nodes that its messages reach, including itself.
    pub nodes: Vec<Nodes>,
    pub clients: Vec<ClientReach>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientReach {
    pub nearest: NodeId,
    /// The nodes that its requests reach.
    pub to: Nodes,
    /// The nodes whose responses reach it.
    pub from: Nodes,
}

impl Reach {
    pub fn carries(&self, from: NodeId, to: NodeId) -> bool {
        self.nodes[from.index()].contains(to)
    }

    /// Whether both nodes are running, and messages get through in both directions.
    pub fn connects(&self, one: NodeId, other: NodeId) -> bool {
        self.up.contains(one)
            && self.up.contains(other)
            && self.carries(one, other)
            && self.carries(other, one)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ShardService {
    /// By member, for a read and for a write that arrives there: the node that completes it, if any does.
    pub executors: Vec<[Option<NodeId>; 2]>,
    /// Whether the executors can complete requests for only some of the shard's keys.
    pub lacks_keys: bool,
    /// The running members that have the shard's data and aren't sealed.
    pub serving: Nodes,
    /// Whether a running member is sealed for a handover.
    pub is_sealed: bool,
    /// The serving members that believe that they lead.
    pub leaders: Nodes,
    /// The protocol's own diagnosis. Its node ids are indices into the shard's members.
    pub leaderless: Option<Leaderless>,
}

/// The facts about a cluster that its replicas can't know, for [`crate::protocol::Protocol::survey`].
pub struct Surroundings<'a> {
    pub now: Time,
    /// The only node that has changed since the last survey. `None` at the start and after an action.
    pub changed: Option<NodeId>,
    pub last: Option<&'a Survey>,
    pub clients: usize,
    pub is_up: &'a dyn Fn(NodeId) -> bool,
    pub carries: &'a dyn Fn(Endpoint, Endpoint) -> bool,
    pub nearest: &'a dyn Fn(ClientId) -> NodeId,
}
