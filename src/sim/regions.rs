//! The region of each node, for protocols that count replicas by region. In a cluster with sites, each site is a region.

use std::sync::Arc;

use crate::ids::NodeId;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Regions {
    /// The region of each node. It is empty if all nodes are in one region.
    of: Arc<[u16]>,
    /// How many replicas of each key each region has. It is empty if replicas are placed without regard to
    /// regions.
    quotas: Arc<[u16]>,
}

impl Regions {
    pub fn new(of: &[u16], quotas: &[u16]) -> Self {
        let is_one = of.windows(2).all(|pair| pair[0] == pair[1]);
        if is_one && quotas.is_empty() {
            Self::default()
        } else {
            Self { of: of.into(), quotas: quotas.into() }
        }
    }

    /// The same regions, unless they leave out some nodes of a group of this size. Then all nodes are in one region.
    #[must_use]
    pub fn covering(&self, nodes: u16) -> Self {
        if self.of.len() < usize::from(nodes) { Self::default() } else { self.clone() }
    }

    pub fn of(&self, node: NodeId) -> u16 {
        self.of.get(node.index()).copied().unwrap_or(0)
    }

    /// Whether each region has its own replica count.
    pub fn have_shares(&self) -> bool {
        !self.quotas.is_empty()
    }

    /// The number of replicas of each key, if each region has its own replica count.
    pub fn replicas(&self) -> Option<u16> {
        let in_region = |(region, &quota): (usize, &u16)| {
            let nodes = self.of.iter().filter(|&&of| usize::from(of) == region).count();
            quota.min(nodes as u16)
        };
        self.have_shares().then(|| self.quotas.iter().enumerate().map(in_region).sum())
    }

    /// Returns a filter that decides whether a node gets a replica of a key. Call it on the nodes in the
    /// key's order of preference.
    pub fn places(&self) -> impl FnMut(NodeId) -> bool + use<> {
        let (regions, mut left) = (self.clone(), self.quotas.to_vec());
        move |node| {
            let Some(quota) = left.get_mut(usize::from(regions.of(node))) else {
                return regions.quotas.is_empty();
            };
            let has_room = *quota > 0;
            *quota -= u16::from(has_room);
            has_room
        }
    }
}
