//! Looks up the names of nodes, clients and sites by id, and their ids by name.

use netsplit_sim::ids::{ClientId, Endpoint, EndpointKind, NodeId, SiteId};

use crate::model::{Role, Scenario};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Names {
    pub nodes: Vec<String>,
    pub clients: Vec<String>,
    pub sites: Vec<String>,
}

impl Names {
    pub fn node(&self, node: NodeId) -> &str {
        self.nodes
            .get(node.index())
            .map_or_else(|| Role::of(node.into()).map_or("?", Role::name), String::as_str)
    }

    pub fn client(&self, client: ClientId) -> &str {
        self.clients.get(client.index()).map_or("?", String::as_str)
    }

    pub fn site(&self, site: SiteId) -> &str {
        self.sites.get(site.index()).map_or("?", String::as_str)
    }

    pub fn endpoint(&self, endpoint: Endpoint) -> &str {
        match endpoint.kind() {
            EndpointKind::Node(node) => self.node(node),
            EndpointKind::Client(client) => self.client(client),
        }
    }

    /// The name of the endpoint's site if the endpoint is the only node there, and otherwise its own name.
    pub fn place(&self, scenario: &Scenario, endpoint: Endpoint) -> &str {
        let is_alone = |site: &SiteId| scenario.nodes_at(*site).map(Endpoint::from).eq([endpoint]);
        scenario.site_of(endpoint).filter(is_alone).map_or(self.endpoint(endpoint), |site| self.site(site))
    }

    /// The names of its ends, sorted.
    pub fn link(&self, a: Endpoint, b: Endpoint) -> String {
        let (mut first, mut second) = (self.endpoint(a), self.endpoint(b));
        if second < first {
            std::mem::swap(&mut first, &mut second);
        }
        format!("{first}-{second}")
    }

    /// The nodes, then the clients.
    pub fn endpoints(&self) -> Vec<Endpoint> {
        let clients = (0..self.clients.len() as u16).map(|client| ClientId(client).into());
        (0..self.nodes.len() as u16).map(|node| NodeId(node).into()).chain(clients).collect()
    }

    pub fn has(&self, endpoint: Endpoint) -> bool {
        match endpoint.kind() {
            EndpointKind::Node(node) => node.index() < self.nodes.len(),
            EndpointKind::Client(client) => client.index() < self.clients.len(),
        }
    }

    pub fn find(&self, name: &str) -> Option<Endpoint> {
        let node = self.nodes.iter().position(|n| n == name).map(|n| NodeId(n as u16).into());
        node.or_else(|| self.clients.iter().position(|c| c == name).map(|c| ClientId(c as u16).into()))
    }

    /// The role with this name, unless a node, a client or a site has the name.
    pub(crate) fn find_role(&self, name: &str) -> Option<Role> {
        let is_free = self.find(name).is_none() && self.find_site(name).is_none();
        Role::ALL.into_iter().find(|role| is_free && role.name() == name)
    }

    pub fn find_site(&self, name: &str) -> Option<SiteId> {
        self.sites.iter().position(|site| site == name).map(|site| SiteId(site as u16))
    }

    pub fn of(scenario: &Scenario) -> Self {
        Self {
            nodes: scenario.nodes.iter().map(|node| node.name.clone()).collect(),
            clients: scenario.clients.iter().map(|client| client.name.clone()).collect(),
            sites: scenario.sites.iter().map(|site| site.name.clone()).collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_is_named_by_its_ends_in_order() {
        let names =
            Names { nodes: vec!["n1".into(), "n2".into()], clients: vec!["c1".into()], sites: Vec::new() };
        let (n1, c1) = (Endpoint::from(NodeId(0)), Endpoint::from(ClientId(0)));
        assert_eq!(names.link(NodeId(1).into(), n1), "n1-n2");
        assert_eq!(names.link(n1, c1), "c1-n1");
        assert_eq!(names.find("c1"), Some(c1));
        assert_eq!(names.find("n9"), None);
    }
}
