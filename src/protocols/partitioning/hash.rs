//! The hash function that all hashing schemes use. It must never change, so that a link always shows the same
//! run.
//!
//! It is the output function of `SplitMix64` (Steele, Lea and Flood, *Fast Splittable Pseudorandom Number
//! Generators*, OOPSLA 2014), a permutation of 64-bit numbers in which a change of one input bit changes each
//! output bit about half of the time. Keys and nodes are hashed with different seeds. Otherwise the lowest
//! keys would land exactly on the points of the nodes with the same numbers.

use netsplit_sim::action::Reshape;
use netsplit_sim::ids::NodeId;

use super::Layout;

/// The seed for hash tags.
const KEYS: u64 = 0;
/// The seed for nodes. It is far larger than any tag.
const NODES: u64 = 0x6E6F_6465 << 32;

/// Maps consecutive numbers to values that are far apart.
pub fn mix(number: u64) -> u64 {
    let mut z = number.wrapping_add(0x9E37_79B9_7F4A_7C15);
    z = (z ^ (z >> 30)).wrapping_mul(0xBF58_476D_1CE4_E5B9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94D0_49BB_1331_11EB);
    z ^ (z >> 31)
}

pub fn of_tag(tag: u64) -> u64 {
    mix(tag.wrapping_add(KEYS))
}

/// A node's hash. A cluster always uses salt 0. [`super::figures`] uses other salts to measure many rings.
pub fn of_node(node: NodeId, salt: u64) -> u64 {
    mix(mix(salt) ^ NODES ^ u64::from(node.0))
}

/// Combines two hashes.
pub fn of_both(one: u64, other: u64) -> u64 {
    mix(one ^ other)
}

/// A hashing scheme has no split points, so it refuses to change them. It has nothing to update when a node
/// joins or leaves.
pub(super) fn reshape(_: &mut Layout, change: &Reshape) -> Result<(), &'static str> {
    match change {
        Reshape::Split(_) | Reshape::Merge(_) | Reshape::Shift(..) => {
            Err("this scheme hashes keys, so there are no ranges to split")
        }
        _ => Ok(()),
    }
}
