//! Dots, which identify single updates, and version vectors, which cover each actor's updates up to a counter
//! (Almeida, Baquero, Gonçalves, Preguiça, Fonte, *Scalable and Accurate Causality Tracking for Eventually
//! Consistent Stores*, DAIS 2014; version vectors are Parker et al., *Detection of Mutual Inconsistency in
//! Distributed Systems*, 1983).

use netsplit_watch_macro::watched;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::ids::NodeId;
use netsplit_sim::observe::lost_writes::Name;

/// One incarnation of a node. A node that lost its disk must not reuse its dots, so it becomes a new actor.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Actor {
    pub node: NodeId,
    /// A random number that the node picks when it starts with an empty disk.
    pub incarnation: u32,
}

/// Identifies an update by its actor and a sequence number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Dot<A = Actor> {
    pub actor: A,
    /// The update's position among the actor's updates, starting at 1.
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

/// A version vector: for each actor, the counter up to which all its updates are covered.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Vector<A = Actor>(OrderedMap<A, u64>);

impl<A> Default for Vector<A> {
    fn default() -> Self {
        Self(OrderedMap::new())
    }
}

#[watched]
impl<A: Copy + Ord> Vector<A> {
    /// The counter of the actor's last covered update, or 0 if there is none.
    pub fn get(&self, actor: A) -> u64 {
        self.0.get(&actor).copied().unwrap_or(0)
    }

    pub fn contains(&self, dot: Dot<A>) -> bool {
        dot.counter <= self.get(dot.actor)
    }

    /// Whether this vector covers every update that `other` covers.
    pub fn includes(&self, other: &Self) -> bool {
        other.iter().all(|dot| self.contains(dot))
    }

    /// Raises the actor's entry to cover this dot and all earlier ones. Returns whether the entry changed.
    pub fn add(&mut self, dot: Dot<A>) -> bool {
        let new = !self.contains(dot);
        if new {
            self.0.insert(dot.actor, dot.counter);
        }
        new
    }

    /// Takes the maximum of each entry, and returns whether any entry changed.
    pub fn join(&mut self, other: &Self) -> bool {
        let mut changed = false;
        for dot in other.iter() {
            changed |= self.add(dot);
        }
        changed
    }

    /// The highest dot of each actor, sorted by actor.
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
