//! A Merkle tree over keys (Merkle, *A Digital Signature Based on a Conventional Encryption Function*, CRYPTO 1987), as
//! replicas use it to find where their copies differ (Dynamo, section 4.7; Cassandra and Riak do the same).
//!
//! Keys are hashed to the leaves. A leaf's hash is the sum of the digests of its keys, and an inner node's
//! hash is a digest of its four children. Two replicas compare their roots. Where the hashes differ they
//! descend to the children, and at the leaves they compare keys. Equal subtrees are skipped, so the work
//! grows with the number of differences, not with the number of keys.
//!
//! The tree is updated incrementally: a change to a key touches one leaf and its ancestors. A sum of digests
//! detects accidental differences, but isn't secure against an attacker.

use netsplit_watch_macro::watched;
use std::hash::Hasher;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::digest::Digest;
use netsplit_sim::ids::Key;

/// The level of the leaves. The root has level 0.
pub const LEAVES: u8 = 3;
const FAN_OUT: u16 = 4;

/// The position of a tree node. There is one tree for each range of keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Place {
    /// The key range, which selects the tree. The caller defines the ranges.
    pub range: u16,
    /// The depth. The root has level 0.
    pub level: u8,
    /// The position within the level.
    pub index: u16,
}

/// A replica's Merkle trees. A subtree without keys has the digest 0, and isn't stored.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Merkle {
    digests: OrderedMap<Place, u64>,
}

impl Place {
    pub fn root(range: u16) -> Self {
        Self { range, level: 0, index: 0 }
    }

    /// The leaf of a key.
    pub fn leaf(range: u16, key: Key) -> Self {
        let mut digest = Digest::default();
        digest.word(u64::from(key.0));
        let places = FAN_OUT.pow(u32::from(LEAVES));
        Self { range, level: LEAVES, index: (digest.finish() % u64::from(places)) as u16 }
    }

    pub fn children(self) -> impl Iterator<Item = Self> {
        let count = if self.level < LEAVES { FAN_OUT } else { 0 };
        (0..count).map(move |child| Self {
            range: self.range,
            level: self.level + 1,
            index: self.index * FAN_OUT + child,
        })
    }

    fn parent(self) -> Option<Self> {
        let level = self.level.checked_sub(1)?;
        Some(Self { range: self.range, level, index: self.index / FAN_OUT })
    }
}

#[watched]
impl Merkle {
    /// The digest of a tree node, or 0 if there are no keys below it.
    pub fn digest(&self, place: Place) -> u64 {
        self.digests.get(&place).copied().unwrap_or(0)
    }

    /// All digests of one tree, level by level from the root.
    pub fn levels(&self, range: u16) -> Vec<Vec<u64>> {
        let level = |level| {
            (0..FAN_OUT.pow(u32::from(level)))
                .map(|index| self.digest(Place { range, level, index }))
                .collect()
        };
        (0..=LEAVES).map(level).collect()
    }

    /// Updates a range's tree after a key's digest has changed from `before` to `after`. A missing key has
    /// the digest 0.
    pub fn change(&mut self, range: u16, key: Key, before: u64, after: u64) {
        let mut place = Place::leaf(range, key);
        let sum = self.digest(place).wrapping_sub(before).wrapping_add(after);
        self.set(place, sum);
        while let Some(parent) = place.parent() {
            let digest = self.of_children(parent);
            self.set(parent, digest);
            place = parent;
        }
    }

    fn of_children(&self, place: Place) -> u64 {
        let mut digest = Digest::default();
        let mut any = false;
        for child in place.children() {
            let of_child = self.digest(child);
            any |= of_child != 0;
            digest.word(of_child);
        }
        if any { digest.finish() } else { 0 }
    }

    fn set(&mut self, place: Place, digest: u64) {
        if digest == 0 {
            self.digests.remove(&place);
        } else {
            self.digests.insert(place, digest);
        }
    }

    pub fn footprint(&self) -> usize {
        self.digests.len() * 24
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::random::{Purpose, Random, stream};
    use std::collections::{BTreeMap, BTreeSet};

    type Contents = BTreeMap<Key, u64>;

    fn tree(contents: &Contents) -> Merkle {
        let mut tree = Merkle::default();
        contents.iter().for_each(|(&key, &digest)| tree.change(range(key), key, 0, digest));
        tree
    }

    fn range(key: Key) -> u16 {
        (key.0 % 3) as u16
    }

    /// Compares two trees as replicas do. Returns the keys that differ, and the number of tree nodes that
    /// were compared.
    fn differences(a: &Contents, b: &Contents) -> (BTreeSet<Key>, usize) {
        let (tree_a, tree_b) = (tree(a), tree(b));
        let mut open: Vec<Place> = (0..3).map(Place::root).collect();
        let (mut keys, mut compared) = (BTreeSet::new(), 0);
        while let Some(place) = open.pop() {
            compared += 1;
            if tree_a.digest(place) == tree_b.digest(place) {
                continue;
            }
            open.extend(place.children());
            if place.level == LEAVES {
                let here = |key: &&Key| Place::leaf(range(**key), **key) == place;
                let differ = |key: &&Key| a.get(key) != b.get(key);
                keys.extend(a.keys().chain(b.keys()).filter(here).filter(differ));
            }
        }
        (keys, compared)
    }

    fn contents(random: &mut Random, keys: u32) -> Contents {
        let mut contents = Contents::new();
        for key in (0..keys).map(Key) {
            if random.below(3) > 0 {
                contents.insert(key, random.bits() | 1);
            }
        }
        contents
    }

    #[test]
    fn it_finds_exactly_the_keys_that_differ() {
        let mut random = stream(3, Purpose::Faults, 0, 0);
        for _ in 0..300 {
            let a = contents(&mut random, 200);
            let mut b = a.clone();
            let mut changed = BTreeSet::new();
            for _ in 0..random.below(12) {
                let key = Key(random.below(200) as u32);
                changed.insert(key);
                if b.remove(&key).is_none() || random.below(2) == 0 {
                    b.insert(key, random.bits() | 1);
                }
            }
            changed.retain(|key| a.get(key) != b.get(key));
            let (found, compared) = differences(&a, &b);
            assert_eq!(found, changed);
            // The bound is the three roots, plus the children of every node on the path to each difference.
            assert!(compared <= 3 + changed.len() * usize::from(LEAVES) * usize::from(FAN_OUT));
        }
    }

    #[test]
    fn incremental_updates_give_the_same_tree_as_a_rebuild() {
        let mut random = stream(4, Purpose::Faults, 0, 0);
        let (mut kept, mut held) = (Merkle::default(), Contents::new());
        for _ in 0..2_000 {
            let key = Key(random.below(50) as u32);
            let before = held.get(&key).copied().unwrap_or(0);
            let after = if random.below(4) == 0 { 0 } else { random.bits() | 1 };
            kept.change(range(key), key, before, after);
            match after {
                0 => held.remove(&key),
                digest => held.insert(key, digest),
            };
            assert_eq!(kept, tree(&held));
        }
    }
}
