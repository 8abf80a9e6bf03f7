//! Responds to a client's health check for the shard of its key.

use super::Sharded;
use crate::prelude::*;

impl Sharded {
    pub(super) fn shard_readiness(&self, check: &HealthCheck) -> Readiness {
        if let Some(member) = self.only_member() {
            return member.readiness(check);
        }
        let Some(shard) = self.disk.records.map.owner(check.call.key()) else {
            return Readiness::Unavailable;
        };
        if !shard.members.contains(&self.me) {
            let replica = self.preferred_replica(shard);
            let redirects = self.redirects() && check.forwarded_by.is_none();
            return if redirects { Readiness::Redirects(replica) } else { Readiness::Forwards(replica) };
        }
        let Some(member) = self.disk.members.get(&shard.id).filter(|_| self.serves(shard.id)) else {
            return Readiness::Unavailable;
        };
        // A shard's replicas know each other by their positions in its list of members.
        let position =
            |node: NodeId| Some(NodeId(shard.members.iter().position(|member| *member == node)? as u16));
        let node = |position: NodeId| shard.members.get(position.index()).copied();
        let mut inner = *check;
        inner.forwarded_by = check.forwarded_by.and_then(position);
        inner.reached = check.reached.iter().filter_map(position).collect();
        match member.readiness(&inner) {
            Readiness::Forwards(next) => node(next).map_or(Readiness::Unavailable, Readiness::Forwards),
            Readiness::Redirects(next) => node(next).map_or(Readiness::Unavailable, Readiness::Redirects),
            Readiness::Awaits(peers) => Readiness::Awaits(peers.iter().filter_map(node).collect()),
            other => other,
        }
    }
}
