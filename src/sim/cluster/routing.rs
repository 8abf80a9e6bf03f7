//! How a client chooses a node: by its copy of the shard map, if it caches one, and around the nodes that have timed out.
//!
//! A client never resends an operation here. Failover only changes where its later operations and its own retries go.

use std::rc::Rc;

use super::messages::Payload;
use super::{Cluster, State};
use crate::collections::node_set::Nodes;
use crate::history::Call;
use crate::ids::{ClientId, EventId, NodeId};
use crate::protocol::Label;
use crate::revision::Fix;
use crate::setup::Failover;
use crate::sharding::ShardMap;
use crate::time::{Span, Time};
use crate::trace::{REQUEST, RESPONSE};

/// The shortest time between two rounds of a client's health checks.
const CHECK_EVERY: Span = Span::from_ms(500);
const HEALTH_CHECK: Label = Label { kind: REQUEST, bytes: 16, op: None, version: None };
pub(super) const HEALTH_RESPONSE: Label = Label { kind: RESPONSE, ..HEALTH_CHECK };

/// A client's record of unresponsive nodes, and its cached shard map.
#[derive(Clone, Debug, Default)]
pub(crate) struct Routing {
    /// The nodes at which a request has timed out, and that haven't responded since.
    pub(super) unresponsive: Nodes,
    /// The node that it uses while its own is unresponsive.
    pub(super) fallback: Option<NodeId>,
    /// When each node last responded. Only a client with failover records this.
    last_heard: Vec<Option<Time>>,
    next_check: Time,
    map: Option<Rc<ShardMap>>,
}

impl State {
    /// The node that a client asks unless it has been redirected or has failed over.
    pub(super) fn home(&self, id: ClientId) -> NodeId {
        let nearest = self.network.nearest_node(id);
        let home = self.clients[id.index()].home(nearest);
        if self.network.is_listed(home) { home } else { nearest }
    }
}

impl Cluster {
    /// The node for the first attempt of an operation, or of a multi-key query if there is no call.
    pub(super) fn first_node(&mut self, id: ClientId, call: Option<Call>) -> NodeId {
        let client = &self.state.clients[id.index()];
        let is_unresponsive = |node: NodeId| client.routing.unresponsive.contains(node);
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

    fn is_at_another_site(&self, id: ClientId, node: NodeId) -> bool {
        self.state.network.site_of(node.into()) != self.state.network.site_of(id.into())
    }

    /// The node that a client uses instead of an unresponsive one, or that same node if its setting allows no other.
    fn fallback(&mut self, id: ClientId, home: NodeId) -> NodeId {
        let (client, nodes) = (&self.state.clients[id.index()], self.state.nodes.len() as u16);
        let is_allowed = |node: &NodeId| {
            !client.routing.unresponsive.contains(*node)
                && self.state.network.is_listed(*node)
                && match client.setup.failover {
                    Failover::Off => false,
                    Failover::OwnSite => !self.is_at_another_site(id, *node),
                    Failover::AnySite => true,
                }
        };
        let others = (1..nodes).map(|step| NodeId((home.0 + step) % nodes)).filter(is_allowed);
        let next = || others.min_by_key(|node| self.is_at_another_site(id, *node));
        let chosen = client.routing.fallback.filter(is_allowed).or_else(next);
        self.state.clients[id.index()].routing.fallback = chosen;
        chosen.unwrap_or(home)
    }

    /// Records a timeout. Returns whether the client now avoids the node.
    pub(super) fn timed_out_at(&mut self, id: ClientId, node: NodeId) -> bool {
        let client = &mut self.state.clients[id.index()];
        let avoids = (client.setup.failover != Failover::Off || client.setup.caches_map)
            && !self.state.replicas.asks_all();
        // If the node responded while this request waited, then the request's shard has failed, not the node.
        let last_heard = client.routing.last_heard.get(node.index()).copied().flatten();
        let is_responsive = last_heard.is_some_and(|heard| heard + client.setup.timeout > self.state.now)
            && !client.setup.caches_map
            && (0..self.state.nodes.len() as u16)
                .any(|one| self.state.replicas.shard_map(NodeId(one)).is_some())
            && self.revision.has(Fix::ClientKeepsResponsiveNode);
        let avoids = avoids && !is_responsive;
        if avoids {
            client.routing.unresponsive.insert(node);
        }
        avoids
    }

    pub(super) fn heard_from(&mut self, id: ClientId, node: NodeId) {
        let routing = &mut self.state.clients[id.index()].routing;
        routing.unresponsive = routing.unresponsive.without(node);
        self.served_through(id, node);
    }

    /// A node that forwards requests never responds itself, but a response to one of them shows that it works.
    pub(super) fn served_through(&mut self, id: ClientId, node: NodeId) {
        let client = &mut self.state.clients[id.index()];
        let routing = &mut client.routing;
        if client.setup.failover != Failover::Off {
            routing.last_heard.resize(self.state.nodes.len(), None);
            routing.last_heard[node.index()] = Some(self.state.now);
        }
    }

    /// Asks the unresponsive nodes whether they have recovered. A real request would be lost if they haven't.
    pub(super) fn check_health(&mut self, cause: EventId, id: ClientId) {
        let routing = &mut self.state.clients[id.index()].routing;
        if !routing.unresponsive.is_empty() && self.state.now >= routing.next_check {
            routing.next_check = self.state.now + CHECK_EVERY;
            for node in routing.unresponsive.iter() {
                if !self.state.is_absent(node) {
                    self.send(cause, id.into(), node.into(), HEALTH_CHECK, Payload::HealthCheck);
                }
            }
        }
    }

    /// Keeps the shard map that came with a redirect, if it is newer than the client's.
    pub(super) fn refresh_map(&mut self, id: ClientId, map: Rc<ShardMap>) {
        let client = &mut self.state.clients[id.index()];
        if client.routing.map.as_ref().is_none_or(|known| known.version < map.version) {
            client.routing.map = Some(map);
            client.routes.clear();
        }
    }
}
