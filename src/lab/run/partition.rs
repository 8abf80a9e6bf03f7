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
        let (mut sides, mut found) = (vec![None; count], 0);
        while let Some(first) = sides.iter().position(Option::is_none) {
            let mut open = vec![first];
            while let Some(node) = open.pop() {
                for (other, side) in sides.iter_mut().enumerate() {
                    if side.is_none() && !is_cut[node * count + other] {
                        *side = Some(found as u8);
                        open.push(other);
                    }
                }
            }
            found += 1usize;
        }
        Self(sides.into_iter().flatten().filter(|_| found > 1).collect())
    }

    pub(crate) fn of_node(&self, node: NodeId) -> Option<u8> {
        self.0.get(node.index()).copied()
    }
}
