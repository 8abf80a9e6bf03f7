//! A causal context: the updates to one key that a replica or a client has seen, as a version vector plus
//! single dots (Almeida, Shoker, Baquero, *Delta State Replicated Data Types*, JPDC 2018, section 7).
//!
//! An actor numbers its updates across all keys, so one key's dots aren't consecutive. A vector is still
//! correct, because a key's state is always sent whole: a replica that has an actor's update also has that
//! actor's earlier updates to the key.
//!
//! That isn't true of a client. After a write, it knows its own update, but not the concurrent ones that the
//! same node accepted. So its write is recorded as a single dot. If it went into the vector, the client's
//! next write would overwrite siblings that it never saw.

use netsplit_watch_macro::watched;

use netsplit_sim::collections::ordered::OrderedSet;
use netsplit_sim::ids::NodeId;

use super::dots::{Actor, Dot, Vector};

/// The updates to one key that have been seen.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Context {
    vector: Vector,
    beyond: OrderedSet<Dot>,
}

#[watched]
impl Context {
    pub fn contains(&self, dot: Dot) -> bool {
        self.vector.contains(dot) || self.beyond.contains(&dot)
    }

    /// Whether a replica's version vector for all keys covers this whole context.
    pub fn is_within(&self, all: &Vector) -> bool {
        all.includes(&self.vector) && self.beyond.iter().all(|&dot| all.contains(dot))
    }

    /// Adds a dot to the vector. The context must already cover the actor's earlier updates to the key.
    pub fn add_own(&mut self, dot: Dot) {
        self.vector.add(dot);
        self.compact();
    }

    /// Adds a single dot, without the actor's earlier dots, and returns whether it is new.
    pub fn add_alone(&mut self, dot: Dot) -> bool {
        !self.vector.contains(dot) && self.beyond.insert(dot)
    }

    /// Adds every dot of `other`, and returns whether any was new.
    pub fn join(&mut self, other: &Self) -> bool {
        let mut new = self.vector.join(&other.vector);
        self.compact();
        for &dot in other.beyond.iter() {
            new |= self.add_alone(dot);
        }
        new
    }

    /// Drops single dots that the vector covers.
    fn compact(&mut self) {
        let vector = &self.vector;
        self.beyond.retain(|&dot| !vector.contains(dot));
    }

    /// The number of vector entries and single dots.
    pub fn len(&self) -> usize {
        self.vector.len() + self.beyond.len()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    pub fn vector(&self) -> &Vector {
        &self.vector
    }

    /// Encodes the context as a client's token: the length of the vector, and then two words for each entry
    /// and each single dot.
    pub fn to_words(&self) -> Vec<u64> {
        let words = |dot: Dot| {
            let Actor { node, incarnation } = dot.actor;
            [u64::from(node.0) << 32 | u64::from(incarnation), dot.counter]
        };
        let dots = self.vector.iter().chain(self.beyond.iter().copied());
        std::iter::once(self.vector.len() as u64).chain(dots.flat_map(words)).collect()
    }

    /// The inverse of [`Self::to_words`]. Malformed input is not an error, but gives an arbitrary context.
    pub fn from_words(words: &[u64]) -> Self {
        let Some((&length, words)) = words.split_first() else { return Self::default() };
        let mut dots = words.chunks_exact(2).map(|pair| Dot {
            actor: Actor { node: NodeId((pair[0] >> 32) as u16), incarnation: pair[0] as u32 },
            counter: pair[1],
        });
        let vector = dots.by_ref().take(usize::try_from(length).unwrap_or(usize::MAX)).collect();
        Self { vector, beyond: dots.collect() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn dot(node: u16, counter: u64) -> Dot {
        Dot { actor: Actor { node: NodeId(node), incarnation: 9 }, counter }
    }

    #[test]
    fn a_single_dot_covers_no_earlier_one_until_the_vector_does() {
        let mut context = Context::default();
        context.add_alone(dot(0, 3));
        assert!(context.contains(dot(0, 3)) && !context.contains(dot(0, 2)));
        assert!(!context.is_within(&Vector::from_iter([dot(0, 2)])));
        let mut whole = Context::default();
        whole.add_own(dot(0, 3));
        assert!(context.join(&whole) && !context.join(&whole));
        assert_eq!(context, whole);
    }

    #[test]
    fn a_client_carries_a_context_unchanged() {
        let mut context = Context::default();
        context.add_own(dot(u16::MAX, u64::MAX));
        context.add_own(dot(0, 1));
        context.add_alone(dot(0, 5));
        assert_eq!(Context::from_words(&context.to_words()), context);
        for words in [&[][..], &[5], &[u64::MAX, 1, 2, 3]] {
            let _ = Context::from_words(words);
        }
    }
}
