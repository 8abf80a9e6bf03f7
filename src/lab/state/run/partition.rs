//! Finds the sides of a network partition.

use netsplit_sim::frame::Frame;
use netsplit_sim::ids::NodeId;

/// The side of each node. Sides are numbered in the order of their first nodes. Empty while the cluster is connected.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Partition(Vec<u8>);

impl Partition {
    /// Nodes are on the same side if messages can pass between them, even one way or through other nodes.
    pub(crate) fn of(frame: &Frame) -> Self {
        let cut = frame.links.iter().filter(|link| link.cut_forward && link.cut_back);
        let cut = cut.filter_map(|link| Some((link.a.node()?.index(), link.b.node()?.index())));
        let count = frame.nodes.len();
        if cut.clone().count() + 1 < count {
            return Self::default();
        }
        let mut is_cut = vec![false; count * count];
        cut.for_each(|(a, b)| (is_cut[a * count + b], is_cut[b * count + a]) = (true, true));
        let sides = components(count, &|a, b| is_cut[a * count + b]);
        let is_divided = sides.contains(&1);
        Self(sides.into_iter().filter(|_| is_divided).map(|side| side as u8).collect())
    }

    pub(crate) fn of_node(&self, node: NodeId) -> Option<u8> {
        self.0.get(node.index()).copied()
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
