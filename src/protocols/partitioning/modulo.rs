//! Hash modulo n: the obvious way to spread keys evenly, but a poor choice if nodes join and leave.
//!
//! The nodes are numbered from 0 to n - 1, and a key belongs to the node whose number is the key's hash
//! modulo n. With a good hash function, that spreads any set of keys evenly. But the formula depends on n.
//! When a cluster goes from a to b nodes, a key stays only if its hash has the same remainder for both, which
//! is a fraction min(a, b) / lcm(a, b) of the keys. From 4 to 5 nodes, four fifths of all keys move, although
//! one fifth would be enough to fill the new node. Consistent hashing was designed to solve this problem
//! (Karger et al., *Consistent Hashing and Random Trees*, STOC 1997, section 4).
//!
//! The other replicas are on the next nodes. When a node in the middle leaves, the nodes after it are
//! renumbered, so their keys move too.

use netsplit_sim::sharding::Picture;

use super::{About, Layout, Partitioner, Wanted, hash, placement};

pub const SCHEME: Partitioner =
    Partitioner { about, place, reshape: hash::reshape, automatic: super::no_rules, picture };

fn about() -> About {
    About {
        id: "modulo",
        title: "Hash modulo n",
        summary: "The key's hash modulo the number of nodes picks the node. Keys are spread evenly, but most of them move when the number of nodes changes.",
        paper: "Karger et al., Consistent Hashing and Random Trees, STOC 1997, section 4",
        parameters: Vec::new(),
        ordered: false,
    }
}

pub fn bucket(hash: u64, nodes: usize) -> usize {
    (hash % nodes.max(1) as u64) as usize
}

/// The fraction of keys that change buckets when the number of nodes goes from `before` to `after`.
pub fn moved(before: u64, after: u64) -> f64 {
    let (mut divisor, mut rest) = (before.max(1), after.max(1));
    while rest > 0 {
        (divisor, rest) = (rest, divisor % rest);
    }
    // min / lcm equals the greatest common divisor divided by the larger number.
    1.0 - divisor as f64 / before.max(after).max(1) as f64
}

fn place(layout: &Layout) -> Vec<Wanted> {
    let nodes = layout.nodes.len();
    placement::shards_by_hash(layout, &mut |hash| placement::turn(layout, bucket(hash, nodes)))
}

fn picture(layout: &Layout) -> Picture {
    Picture { places: placement::places(layout), ..Picture::default() }
}
