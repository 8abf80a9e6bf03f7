//! Consistent hashing (Karger, Lehman, Leighton, Panigrahy, Levine and Lewin, *Consistent Hashing and Random
//! Trees*, STOC 1997, section 4): keys and nodes are hashed onto the same ring, and a key belongs to the next
//! node clockwise.
//!
//! A joining node takes only the keys between its point and the previous one. On average that is 1/(n+1) of
//! all keys, and they come from one neighbour. A leaving node passes its keys to the next node. No other key
//! moves, and no table of keys is needed.
//!
//! With one point for each node, the arcs have very unequal lengths. On average, the longest of n arcs is
//! H(n)/n of the ring, where H(n) is the n-th harmonic number. For ten nodes, that is about three times the
//! mean. So each node gets several points, called **virtual nodes** (Dynamo, DeCandia et al., SOSP 2007,
//! section 4.2). With v virtual nodes, a node's fraction of the ring has a relative standard deviation of
//! sqrt((n-1)/(vn+1)), and a leaving node's keys are spread over many others. The cost is a larger number of
//! shards.
//!
//! A key's order of preference lists the nodes clockwise from the key. As in Dynamo, it skips further points
//! of a node that is already in the list.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Settings as _;
use netsplit_sim::protocol::settings::{Setting, count};
use netsplit_sim::sharding::Picture;

use super::layout::own_settings;
use super::{About, Layout, Partitioner, Wanted, hash, placement};

pub const SCHEME: Partitioner =
    Partitioner { about, place, reshape: hash::reshape, automatic: super::no_rules, picture };

netsplit_sim::settings! {
    pub struct Settings {
        /// How many positions each node has on the ring. More virtual nodes spread the keys more evenly.
        virtual_nodes: u64 = virtual_nodes(),
    }
}

pub(super) fn virtual_nodes() -> Setting<u64> {
    count("Virtual nodes", 1..=256, 8)
}

fn about() -> About {
    About {
        id: "ring",
        title: "Consistent hashing",
        summary: "Keys and nodes are hashed onto a ring, and each key belongs to the next node clockwise. A new node takes \
            a few keys from the others, and no other key moves.",
        paper: "Karger et al., Consistent Hashing and Random Trees, STOC 1997, section 4",
        parameters: Settings::parameters(),
        ordered: false,
    }
}

/// The nodes' points on the ring, in ascending order. A cluster always uses salt 0. [`super::figures`] uses
/// other salts to measure many rings.
pub fn points(nodes: &[NodeId], virtual_nodes: u64, salt: u64) -> Vec<(u64, NodeId)> {
    let mut points: Vec<(u64, NodeId)> = Vec::new();
    for &node in nodes {
        let first = hash::of_node(node, salt);
        points.extend((0..virtual_nodes).map(|copy| (hash::mix(first.wrapping_add(copy)), node)));
    }
    points.put_in_order();
    points
}

pub(super) fn points_of(layout: &Layout, virtual_nodes: u64) -> Vec<(u64, NodeId)> {
    points(&layout.nodes, virtual_nodes.max(1), 0)
}

/// The node of the next point clockwise from a position, or `None` if there are no points.
pub fn owner(points: &[(u64, NodeId)], place: u64) -> Option<NodeId> {
    let next = points.partition_point(|&(point, _)| point < place);
    points.get(next).or(points.first()).map(|&(_, node)| node)
}

/// Each node's fraction of the ring.
pub fn shares(nodes: &[NodeId], points: &[(u64, NodeId)]) -> Vec<f64> {
    let mut shares = vec![0.0; nodes.len()];
    let mut before = points.last().map_or(0, |&(point, _)| point);
    for &(point, node) in points {
        // A node owns the arc from the previous point to its own. The first arc wraps around zero.
        let arc = point.wrapping_sub(before) as f64 / (1_u128 << 64) as f64;
        if let Some(place) = nodes.iter().position(|&other| other == node) {
            shares[place] += if points.len() == 1 { 1.0 } else { arc };
        }
        before = point;
    }
    shares
}

/// The distinct nodes, in clockwise order from a position.
pub fn clockwise(points: &[(u64, NodeId)], place: u64) -> Vec<NodeId> {
    let start = points.partition_point(|&(point, _)| point < place);
    let (before, after) = points.split_at(start);
    let mut met = Vec::new();
    let mut known = vec![false; points.iter().map(|(_, node)| node.index() + 1).max().unwrap_or(0)];
    for &(_, node) in after.iter().chain(before) {
        if !known[node.index()] {
            known[node.index()] = true;
            met.push(node);
        }
    }
    met
}

fn place(layout: &Layout) -> Vec<Wanted> {
    let Settings { virtual_nodes } = own_settings(layout);
    let points = points_of(layout, virtual_nodes);
    placement::shards_by_hash(layout, &mut |hash| clockwise(&points, hash))
}

fn picture(layout: &Layout) -> Picture {
    let Settings { virtual_nodes } = own_settings(layout);
    Picture { places: placement::places(layout), points: points_of(layout, virtual_nodes).into() }
}
