//! A set of nodes, stored as a bitmap.

use crate::ids::NodeId;

const WORDS: usize = 4;

/// A set that can contain any of the first [`Nodes::MOST`] nodes. Inserting any other node has no effect.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Nodes([u64; WORDS]);

/// The index of a node's word, and its bit mask within that word.
fn place(node: NodeId) -> (usize, u64) {
    (node.index() / 64, 1 << (node.0 % 64))
}

impl Nodes {
    pub const MOST: usize = WORDS * 64;

    /// The first `count` nodes.
    pub fn first(count: u64) -> Self {
        let word = |word: usize| match count.saturating_sub(64 * word as u64) {
            some @ 0..64 => (1 << some) - 1,
            _ => u64::MAX,
        };
        Self(std::array::from_fn(word))
    }

    pub fn contains(&self, node: NodeId) -> bool {
        let (word, bit) = place(node);
        self.0.get(word).is_some_and(|word| word & bit != 0)
    }

    /// Adds a node, and returns whether the set changed.
    pub fn insert(&mut self, node: NodeId) -> bool {
        let (word, bit) = place(node);
        let Some(word) = self.0.get_mut(word).filter(|word| **word & bit == 0) else { return false };
        *word |= bit;
        true
    }

    #[must_use]
    pub fn with(mut self, node: NodeId) -> Self {
        self.insert(node);
        self
    }

    #[must_use]
    pub fn without(mut self, node: NodeId) -> Self {
        let (word, bit) = place(node);
        if let Some(word) = self.0.get_mut(word) {
            *word &= !bit;
        }
        self
    }

    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    pub fn count(&self) -> u32 {
        self.0.iter().map(|word| word.count_ones()).sum()
    }

    /// The size of the smallest majority of these nodes.
    pub fn majority(&self) -> u32 {
        self.count() / 2 + 1
    }

    /// Whether `some` contains a majority of these nodes.
    pub fn majority_in(&self, some: Self) -> bool {
        let common = self.0.iter().zip(some.0).map(|(word, other)| (word & other).count_ones());
        common.sum::<u32>() >= self.majority()
    }

    pub fn iter(&self) -> impl Iterator<Item = NodeId> + use<> {
        let (mut left, mut word) = (self.0, 0);
        std::iter::from_fn(move || {
            while left[word] == 0 {
                word += 1;
                if word == WORDS {
                    word = 0;
                    return None;
                }
            }
            let bit = left[word].trailing_zeros();
            left[word] &= left[word] - 1;
            Some(NodeId((word * 64) as u16 + bit as u16))
        })
    }
}

impl FromIterator<NodeId> for Nodes {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Self {
        nodes.into_iter().fold(Self::default(), Self::with)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_node_counts_once() {
        let mut nodes = Nodes::default();
        assert!(nodes.is_empty());
        assert!(nodes.insert(NodeId(3)) && nodes.insert(NodeId(255)) && !nodes.insert(NodeId(3)));
        assert_eq!(nodes.count(), 2);
        assert!(nodes.contains(NodeId(255)) && !nodes.contains(NodeId(4)));
        assert!(!nodes.insert(NodeId(256)) && !nodes.contains(NodeId(256)) && !nodes.is_empty());
    }

    #[test]
    fn it_has_its_nodes_in_order() {
        let some = [0, 2, 63, 64, 127, 128, 200, 255].map(NodeId);
        assert_eq!(Nodes::from_iter(some).iter().collect::<Vec<_>>(), some);
        assert_eq!(Nodes::default().iter().count(), 0);
        assert_eq!(Nodes::first(300).iter().count(), 256);
        assert_eq!(Nodes::first(256).without(NodeId(70)).count(), 255);
    }

    #[test]
    fn a_majority_is_more_than_half() {
        let sizes: Vec<u32> = (1..=6).map(|count| Nodes::first(count).majority()).collect();
        assert_eq!(sizes, [1, 2, 2, 3, 3, 4]);
        let four = Nodes::first(5).without(NodeId(1));
        assert!(!four.majority_in(Nodes::from_iter([0, 1, 2].map(NodeId))));
        assert!(four.majority_in(four.without(NodeId(4))));
        let all = Nodes::first(256);
        assert!(all.majority_in(Nodes::first(129)) && !all.majority_in(Nodes::first(128)));
    }
}
