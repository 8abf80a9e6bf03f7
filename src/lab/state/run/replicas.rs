//! Queries about the nodes and links of the current frame: which nodes store a key, and which can reach each other.

use netsplit_scenario::model::StepAction;
use netsplit_sim::action::Action;
use netsplit_sim::frame::{LinkFrame, NodeFrame, Stores};
use netsplit_sim::ids::{Endpoint, EndpointKind, Key, NodeId, Version};

use super::Run;
use super::large_cluster::links_of;
use super::values::colours::HUES;

pub(crate) fn stores_data(node: &NodeFrame) -> bool {
    node.replica.stores != Stores::Nothing
}

pub(crate) fn held_version(node: &NodeFrame, key: Key) -> Option<Version> {
    let keys = &node.replica.keys;
    let last = keys[..keys.partition_point(|held| held.key <= key)].last();
    last.filter(|held| held.key == key).map(|held| held.version)
}

impl Run {
    /// Whether a node is supposed to store a key.
    pub(crate) fn is_replica_of(&self, node: &NodeFrame, key: Key) -> bool {
        let replica = &node.replica;
        let keeps_key = replica.foreign_keys.binary_search(&key).is_err();
        match &replica.sharding {
            Some(sharding) => {
                sharding.map.owner(key).is_some_and(|shard| shard.members.contains(&node.id))
                    && (keeps_key || held_version(node, key).is_some())
            }
            None => replica.stores == Stores::Data && keeps_key || self.is_joining(node.id),
        }
    }

    /// The value that a node has for one of the protocol's parameters.
    pub(crate) fn parameter(&self, node: NodeId, id: &str) -> Option<u64> {
        let place = self.session.about().parameters.iter().position(|parameter| parameter.id == id)?;
        self.session.parameters(node).get(place).copied()
    }

    pub(crate) fn carries(&self, from: Endpoint, to: Endpoint) -> bool {
        self.link(from, to).is_none_or(|link| !if link.a == from { link.cut_forward } else { link.cut_back })
    }

    /// Whether a request can get from one endpoint to the other, and its response back.
    pub(crate) fn is_connected(&self, a: Endpoint, b: Endpoint) -> bool {
        self.link(a, b).is_none_or(|link| !link.cut_forward && !link.cut_back)
    }

    pub(crate) fn cut_links(&self) -> impl Iterator<Item = &LinkFrame> {
        self.frame.links.iter().filter(|link| link.cut_forward || link.cut_back)
    }

    /// The link between two endpoints, whether it is drawn or not.
    pub(crate) fn link(&self, a: Endpoint, b: Endpoint) -> Option<LinkFrame> {
        self.session.cluster().link(a, b)
    }

    /// All links of an endpoint.
    pub(crate) fn links_of(&self, endpoint: Endpoint) -> Vec<LinkFrame> {
        let mut links = links_of(&self.session, endpoint);
        links.retain(|link| self.is_present(link.a) && self.is_present(link.b));
        links
    }

    /// The running node with the newest term among those that consider themselves the leader.
    pub(crate) fn leader(&self) -> Option<NodeId> {
        self.frame.leader()
    }

    /// The side of a partition that an endpoint is on. A client is on the side of the nodes that it reaches, and on none if it
    /// reaches several sides.
    pub(crate) fn side_of(&self, endpoint: Endpoint) -> Option<u8> {
        let node = match endpoint.kind() {
            _ if !self.sides.clients.is_empty() => {
                return Some(self.sides.clients.contains(&endpoint).into());
            }
            EndpointKind::Node(node) => node,
            EndpointKind::Client(client) => {
                let mut reached = self.frame.nodes.iter().map(|node| node.id).filter(|node| {
                    self.is_present((*node).into()) && self.is_connected((*node).into(), endpoint)
                });
                let near = self.site_of(endpoint).and_then(|site| self.placed().nodes_at(site).next());
                let first = reached.next().or(near).unwrap_or(self.frame.clients.get(client.index())?.home);
                reached.all(|node| self.sides.of_node(node) == self.sides.of_node(first)).then_some(first)?
            }
        };
        self.sides.of_node(node).map(|side| side % HUES)
    }

    /// Whether clients send only the requests that the user or the script tells them to.
    pub(crate) fn has_only_manual_requests(&self) -> bool {
        let scenario = self.session.scenario();
        scenario.clients.iter().all(|client| client.pace.sends_nothing())
            && !scenario.script.iter().any(|step| matches!(step.action, StepAction::Do(Action::SetPace(_, pace)) if !pace.sends_nothing()))
    }
}
