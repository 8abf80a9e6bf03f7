//! Finds the sides of a network partition.

use netsplit_sim::ids::{Endpoint, NodeId};

use super::Run;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Partition {
    /// The side of each node. Sides are numbered in the order of their first nodes. Empty while the nodes are connected.
    nodes: Vec<u8>,
    /// The other side while the nodes are connected: two or more clients, at sites without nodes, that are cut off from every node.
    pub(crate) clients: Vec<Endpoint>,
}

impl Partition {
    /// Nodes are on the same side if messages can pass between them, even one way or through other nodes.
    pub(crate) fn of(run: &Run) -> Self {
        let cut = run.frame.links.iter().filter(|link| link.cut_forward && link.cut_back);
        if cut.clone().next().is_none() {
            return Self::default();
        }
        let count = run.frame.nodes.len();
        let (mut is_cut, mut cuts_of_client) = (vec![false; count * count], vec![0; run.frame.clients.len()]);
        for link in cut {
            match (link.a.node().map(NodeId::index), link.b.node().map(NodeId::index), link.b.client()) {
                (Some(a), Some(b), _) => (is_cut[a * count + b], is_cut[b * count + a]) = (true, true),
                (Some(_), _, Some(client)) => cuts_of_client[client.index()] += 1,
                _ => {}
            }
        }
        // An absent node passes no messages on, and is no side of its own.
        let mut present: Vec<usize> = (0..count).collect();
        present.retain(|node| run.is_present(run.frame.nodes[*node].id.into()));
        let sides = components(present.len(), &|a, b| is_cut[present[a] * count + present[b]]);
        let mut partition = Self::default();
        if sides.contains(&1) {
            partition.nodes.resize(count, 0);
            present.iter().zip(sides).for_each(|(node, side)| partition.nodes[*node] = side as u8);
            return partition;
        }
        for client in run.frame.clients.iter().filter(|one| cuts_of_client[one.id.index()] == present.len()) {
            let site =
                run.site_of(client.id.into()).filter(|site| run.placed().nodes_at(*site).next().is_none());
            partition.clients.extend(site.map(|_| Endpoint::from(client.id)));
        }
        if partition.clients.len() > 1 { partition } else { Self::default() }
    }

    pub(crate) fn of_node(&self, node: NodeId) -> Option<u8> {
        self.nodes.get(node.index()).copied()
    }
}

/// The connected component of each of `count` items. Components are numbered in the order of their first items.
pub(crate) fn components(count: usize, is_apart: &dyn Fn(usize, usize) -> bool) -> Vec<usize> {
    let (mut components, mut found) = (vec![usize::MAX; count], 0);
    while let Some(first) = components.iter().position(|component| *component == usize::MAX) {
        components[first] = found;
        let mut open = vec![first];
        while let Some(item) = open.pop() {
            for (other, component) in components.iter_mut().enumerate() {
                if *component == usize::MAX && !is_apart(item, other) {
                    *component = found;
                    open.push(other);
                }
            }
        }
        found += 1;
    }
    components
}
