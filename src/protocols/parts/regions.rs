//! The region of each node, for protocols that count replicas by region. The regions are encoded as integers,
//! and appended to the protocol's own parameters. In a cluster with sites, each site is a region.

use std::rc::Rc;

use netsplit_sim::ids::NodeId;

#[derive(Clone, Debug, Default)]
pub struct Regions {
    /// The region of each node. It is empty if all nodes are in one region.
    of: Rc<[u16]>,
    /// How many replicas of each key each region has. It is empty if replicas are placed without regard to
    /// regions.
    quotas: Rc<[u16]>,
}

/// Encodes the nodes' regions and, optionally, each region's replica count, for [`Regions::behind`]. The
/// result is empty if there is only one region and there are no counts.
pub fn words(regions: &[u16], quotas: &[u16]) -> Vec<u64> {
    let is_one = regions.windows(2).all(|pair| pair[0] == pair[1]);
    let all = regions.iter().chain(quotas).copied().map(u64::from);
    if is_one && quotas.is_empty() { Vec::new() } else { all.collect() }
}

impl Regions {
    /// Decodes the regions that follow the protocol's `own` parameters.
    pub fn behind(parameters: &[u64], own: usize, nodes: u16) -> Self {
        let words: Vec<u16> = parameters.iter().skip(own).map(|&word| word as u16).collect();
        match words.split_at_checked(usize::from(nodes)) {
            Some((of, quotas)) => Self { of: of.into(), quotas: quotas.into() },
            None => Self::default(),
        }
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
