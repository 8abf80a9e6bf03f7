//! Jump consistent hash (Lamping and Veach, *A Fast, Minimal Memory, Consistent Hash Algorithm*, arXiv
//! 1406.2294, 2014): it maps a key to one of n numbered buckets, in a few steps and without any stored state.
//!
//! Imagine adding the buckets one by one, numbered from 0. When bucket n is added, each key jumps to it with
//! probability 1/(n+1), and otherwise stays. So the keys are always spread evenly, and they only ever move to
//! the new bucket. The random numbers come from a generator that is seeded with the key, so a key always
//! makes the same jumps. The trick (section 2 of the paper) is to compute the *next* jump from a single
//! random number, and to skip the buckets in between. The constants are the paper's.
//!
//! The drawback is that buckets have numbers, not names, so only the **last** bucket can be removed without
//! moving other buckets' keys. Here the buckets are the nodes in ascending order. When a node in the middle
//! leaves or joins, all nodes after it are renumbered, and their keys move too. The paper intends the buckets
//! to be replicated shards of a data store, not nodes that can fail.
//!
//! The other replicas are in the next buckets.

use netsplit_sim::sharding::Picture;

use super::{About, Layout, Partitioner, Wanted, hash, placement};

pub const SCHEME: Partitioner =
    Partitioner { about, place, reshape: hash::reshape, automatic: super::no_rules, picture };

fn about() -> About {
    About {
        id: "jump",
        title: "Jump hash",
        summary: "A short calculation on the key’s hash picks the node. Keys are spread evenly without a lookup table, but \
            only the last node can be removed cheaply.",
        paper: "Lamping and Veach, A Fast, Minimal Memory, Consistent Hash Algorithm, arXiv 1406.2294, 2014",
        parameters: Vec::new(),
        ordered: false,
    }
}

/// The bucket of a key, or 0 if there are no buckets.
pub fn bucket(key: u64, buckets: usize) -> usize {
    let (mut key, mut bucket, mut next) = (key, 0_u64, 0_u64);
    while next < buckets as u64 {
        bucket = next;
        key = key.wrapping_mul(2_862_933_555_777_941_757).wrapping_add(1);
        let draw = (1_u64 << 31) as f64 / ((key >> 33) + 1) as f64;
        next = ((bucket + 1) as f64 * draw) as u64;
    }
    bucket as usize
}

fn place(layout: &Layout) -> Vec<Wanted> {
    let nodes = layout.nodes.len();
    placement::shards_by_hash(layout, &mut |hash| placement::turn(layout, bucket(hash, nodes)))
}

fn picture(layout: &Layout) -> Picture {
    Picture { places: placement::places(layout), ..Picture::default() }
}
