//! Dots, which name single changes, and vectors, which name all changes up to a point (Almeida, Baquero,
//! Gonçalves, Preguiça, Fonte, *Scalable and Accurate Causality Tracking for Eventually Consistent Stores*,
//! DAIS 2014; version vectors are Parker et al., *Detection of Mutual Inconsistency in Distributed
//! Systems*, 1983).

use netsplit_watch_macro::watched;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::ids::NodeId;
use netsplit_sim::observe::lost_writes::Name;

/// A node with one life of its disk. A node that lost its disk may not reuse numbers, so it becomes another actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Actor {
    pub node: NodeId,
    /// A random number that the node drew when it found its disk empty.
    pub incarnation: u32,
}

/// One change: the `counter`-th of its actor, counted from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Dot<A = Actor> {
    pub actor: A,
    /// Its number among the actor's changes.
    pub counter: u64,
}

impl From<Dot> for Name {
    fn from(Dot { actor, counter }: Dot) -> Self {
        [u64::from(actor.node.0) << 32 | u64::from(actor.incarnation), counter]
    }
}

impl From<Name> for Dot {
    fn from([actor, counter]: Name) -> Self {
        Self { actor: Actor { node: NodeId((actor >> 32) as u16), incarnation: actor as u32 }, counter }
    }
}

/// For each actor, the number up to which all changes are covered.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Vector<A = Actor>(OrderedMap<A, u64>);

impl<A> Default for Vector<A> {
    fn default() -> Self {
        Self(OrderedMap::new())
    }
}

#[watched]
impl<A: Copy + Ord> Vector<A> {
    /// The last covered change of an actor; 0 for none.
    pub fn get(&self, actor: A) -> u64 {
        self.0.get(&actor).copied().unwrap_or(0)
    }

    pub fn contains(&self, dot: Dot<A>) -> bool {
        dot.counter <= self.get(dot.actor)
    }

    /// Whether it covers every change that another covers.
    pub fn includes(&self, other: &Self) -> bool {
        other.iter().all(|dot| self.contains(dot))
    }

    /// Covers a change and all earlier ones of its actor; `true` if it is new.
    pub fn add(&mut self, dot: Dot<A>) -> bool {
        let new = !self.contains(dot);
        if new {
            self.0.insert(dot.actor, dot.counter);
        }
        new
    }

    /// Covers what another covers; `true` if anything was new.
    pub fn join(&mut self, other: &Self) -> bool {
        let mut changed = false;
        for dot in other.iter() {
            changed |= self.add(dot);
        }
        changed
    }

    /// The last change of every actor, in the order of actors.
    pub fn iter(&self) -> impl Iterator<Item = Dot<A>> {
        self.0.iter().map(|(&actor, &counter)| Dot { actor, counter })
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }
}

impl<A: Copy + Ord> FromIterator<Dot<A>> for Vector<A> {
    fn from_iter<I: IntoIterator<Item = Dot<A>>>(dots: I) -> Self {
        let mut vector = Self::default();
        for dot in dots {
            vector.add(dot);
        }
        vector
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn dot(node: u16, incarnation: u32, counter: u64) -> Dot {
        Dot { actor: Actor { node: NodeId(node), incarnation }, counter }
    }

    #[test]
    fn vectors_are_a_partial_order() {
        let a = Vector::from_iter([dot(0, 7, 3), dot(1, 0, 1)]);
        let b = Vector::from_iter([dot(0, 7, 2), dot(1, 0, 4)]);
        assert!(!a.includes(&b) && !b.includes(&a), "concurrent");
        let mut both = a.clone();
        assert!(both.join(&b) && !both.join(&a));
        assert!(both.includes(&a) && both.includes(&b));
        assert_eq!(both.get(dot(0, 7, 0).actor), 3);
        assert!(!both.contains(dot(0, 8, 1)), "another incarnation is another actor");
    }
}
