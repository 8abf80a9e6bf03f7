//! Failover before [`crate::revision::LaterFix::ClientFindsServingNode`], which stored runs replay with.
//!
//! A client avoids a node after a timeout, uses the next one in the list, and returns as soon as the node responds.

use crate::cluster::Cluster;
use crate::cluster::health_checks::HEALTH_CHECK;
use crate::cluster::messages::Payload;
use crate::collections::node_set::Nodes;
use crate::history::Call;
use crate::ids::{ClientId, EventId, NodeId};
use crate::revision::Fix;
use crate::setup::Failover;
use crate::time::{Span, Time};

/// The shortest time between two rounds of a client's health checks.
const CHECK_EVERY: Span = Span::from_ms(500);

#[derive(Clone, Debug, Default)]
pub(crate) struct LegacyFailover {
    /// The nodes at which a request has timed out, and that haven't responded since.
    unresponsive: Nodes,
    /// The node that the client uses while its own is unresponsive.
    pub(crate) fallback: Option<NodeId>,
    /// When each node last responded. Only a client with failover records this.
    last_heard: Vec<Option<Time>>,
    next_check: Time,
}

impl LegacyFailover {
    pub(super) fn fallback_from(&self, home: NodeId) -> Option<NodeId> {
        self.fallback.filter(|_| self.unresponsive.contains(home))
    }
}

impl Cluster {
    /// The node for the first attempt of an operation, or of a multi-key query if there is no call.
    pub(super) fn legacy_first_node(&mut self, id: ClientId, call: Option<Call>) -> NodeId {
        let client = &self.state.clients[id.index()];
        let is_unresponsive = |node: NodeId| client.routing.legacy.unresponsive.contains(node);
        let told = call
            .and_then(|call| client.redirected_to(call))
            .filter(|node| !is_unresponsive(*node) && self.state.network.is_listed(*node));
        let by_map = || {
            let members = client.routing.map.as_ref()?.owner(call?.key())?.members.iter().copied();
            members.min_by_key(|&node| (is_unresponsive(node), self.is_at_another_site(id, node)))
        };
        let home = self.state.home(id);
        match told.or_else(by_map) {
            Some(node) => node,
            None if is_unresponsive(home) => self.fallback(id, home),
            None => home,
        }
    }

    pub(super) fn legacy_fail_over(&mut self, id: ClientId, call: Call, tried: NodeId) -> Option<NodeId> {
        let chosen = self.legacy_timed_out_at(id, tried).then(|| self.legacy_first_node(id, Some(call)));
        chosen.filter(|node| !self.state.clients[id.index()].routing.legacy.unresponsive.contains(*node))
    }

    /// The node that a client uses instead of an unresponsive one, or that same node if its setting allows no other.
    fn fallback(&mut self, id: ClientId, home: NodeId) -> NodeId {
        let (client, nodes) = (&self.state.clients[id.index()], self.state.nodes.len() as u16);
        let is_allowed = |node: &NodeId| {
            !client.routing.legacy.unresponsive.contains(*node)
                && self.state.network.is_listed(*node)
                && match client.setup.failover {
                    Failover::Off => false,
                    Failover::OwnSite => !self.is_at_another_site(id, *node),
                    Failover::AnySite => true,
                }
        };
        let others = (1..nodes).map(|step| NodeId((home.0 + step) % nodes)).filter(is_allowed);
        let next = || others.min_by_key(|node| self.is_at_another_site(id, *node));
        let chosen = client.routing.legacy.fallback.filter(is_allowed).or_else(next);
        self.state.clients[id.index()].routing.legacy.fallback = chosen;
        self.note_failover(home, chosen.unwrap_or(home));
        chosen.unwrap_or(home)
    }

    /// Records a timeout. Returns whether the client now avoids the node.
    pub(crate) fn legacy_timed_out_at(&mut self, id: ClientId, node: NodeId) -> bool {
        let client = &mut self.state.clients[id.index()];
        let avoids = (client.setup.failover != Failover::Off || client.setup.caches_map)
            && !self.state.replicas.asks_all();
        // If the node responded while this request waited, then the request's shard has failed, not the node.
        let last_heard = client.routing.legacy.last_heard.get(node.index()).copied().flatten();
        let is_responsive = last_heard.is_some_and(|heard| heard + client.setup.timeout > self.state.now)
            && !client.setup.caches_map
            && (0..self.state.nodes.len() as u16)
                .any(|one| self.state.replicas.shard_map(NodeId(one)).is_some())
            && self.revision.has(Fix::ClientKeepsResponsiveNode);
        let avoids = avoids && !is_responsive;
        if avoids {
            client.routing.legacy.unresponsive.insert(node);
        }
        avoids
    }

    pub(super) fn legacy_heard_from(&mut self, id: ClientId, node: NodeId) {
        let routing = &mut self.state.clients[id.index()].routing.legacy;
        routing.unresponsive = routing.unresponsive.without(node);
        self.legacy_served_through(id, node);
    }

    /// A node that forwards requests never responds itself, but a response to one of them shows that it works.
    pub(crate) fn legacy_served_through(&mut self, id: ClientId, node: NodeId) {
        let client = &mut self.state.clients[id.index()];
        let routing = &mut client.routing.legacy;
        if client.setup.failover != Failover::Off {
            routing.last_heard.resize(self.state.nodes.len(), None);
            routing.last_heard[node.index()] = Some(self.state.now);
        }
    }

    /// Asks the unresponsive nodes whether they have recovered. A real request would be lost if they haven't.
    pub(super) fn legacy_check_health(&mut self, cause: EventId, id: ClientId) {
        let routing = &mut self.state.clients[id.index()].routing.legacy;
        if !routing.unresponsive.is_empty() && self.state.now >= routing.next_check {
            routing.next_check = self.state.now + CHECK_EVERY;
            for node in routing.unresponsive.iter() {
                if !self.state.is_absent(node) {
                    self.send(cause, id.into(), node.into(), HEALTH_CHECK, Payload::HealthCheck);
                }
            }
        }
    }
}
