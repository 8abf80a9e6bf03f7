//! Decides how much work a message is for the node that receives it, and whether an overloaded node may shed it.

use super::Cluster;
use super::messages::Payload;
use crate::ids::NodeId;
use crate::protocol::{Load, Request};

impl Cluster {
    /// In a sharded cluster, a node pays only for the operations that it executes itself.
    pub(super) fn load(&self, node: NodeId, slot: u32) -> Load {
        let (replicas, payload) = (&self.state.replicas, self.state.flights[slot as usize].payload.as_ref());
        let is_sharded = || replicas.shard_map(node).is_some();
        let executed = |requests: &mut dyn Iterator<Item = &Request>| match requests
            .filter(|request| !replicas.forwards(node, request))
            .count()
        {
            0 => Load::Light,
            count => Load::Operations(u16::try_from(count).unwrap_or(u16::MAX)),
        };
        match payload {
            Some(Payload::Check(_)) => Load::Light,
            Some(Payload::Peer(message)) if is_sharded() => replicas.load(node, *message),
            Some(Payload::Request(request, _)) if is_sharded() => executed(&mut std::iter::once(request)),
            Some(Payload::Batch(requests)) if is_sharded() => {
                executed(&mut requests.iter().map(|(request, _)| request))
            }
            // The node only scatters the query. Each shard then pays for its own part.
            Some(Payload::Ask(..)) if is_sharded() => Load::Light,
            _ => Load::Operations(payload.map_or(0, Payload::operations)),
        }
    }

    /// Only requests are shed, because the other messages between nodes finish work that has already started.
    pub(super) fn may_be_shed(&self, slot: u32) -> bool {
        match self.state.flights[slot as usize].payload {
            Some(Payload::Peer(message)) => self.state.replicas.is_forwarded_request(message),
            _ => true,
        }
    }
}
