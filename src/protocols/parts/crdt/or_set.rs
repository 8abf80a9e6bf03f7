//! The observed-remove set (RR-7506, specification 15), optimised to need no tombstones (Bieniusa et al.,
//! INRIA RR-8083, 2012): a removal deletes only the insertions that its replica has seen. So if an element is
//! inserted and removed concurrently, the insertion wins.
//!
//! Unlike in the paper, a removal also gets a dot, though no entry. That way the context alone shows whether
//! a replica is missing an update.

use netsplit_sim::ids::Value;
use netsplit_watch_macro::watched;

use super::Crdt;
use super::context::Context;
use super::dots::Dot;
use super::dotted::Dotted;
use crate::parts::store::Cell;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct OrSet(Dotted);

#[watched]
impl OrSet {
    /// Every update that this replica has seen.
    pub fn context(&self) -> &Context {
        self.0.context()
    }

    /// Inserts an element. The new entry replaces this replica's earlier entries for the element.
    pub fn insert(&mut self, dot: Dot, cell: Cell) {
        self.0.remove(|_, held| held.value == cell.value);
        self.0.insert(dot, cell);
    }

    /// Removes the insertions of an element that this replica has seen, and returns whether there were any.
    pub fn remove(&mut self, dot: Dot, element: Value) -> bool {
        let there = self.0.remove(|_, held| held.value == element);
        self.0.add_own(dot);
        there
    }

    pub fn contains(&self, element: Value) -> bool {
        self.0.entries().any(|(_, cell)| cell.value == element)
    }

    /// The elements, oldest version first. An element with several insertions is represented by the oldest.
    pub fn elements(&self) -> Vec<Cell> {
        self.0.distinct(|cell| cell.value.0)
    }

    pub fn insertions(&self) -> impl Iterator<Item = (Dot, Cell)> {
        self.0.entries()
    }

    /// A deliberate flaw: takes the union of the insertions, so removed elements come back.
    pub fn unite(&mut self, other: &Self) -> bool {
        self.0.unite(&other.0)
    }

    /// Replaces every element, for a Byzantine node.
    pub fn forge(&mut self, value: Value) {
        self.0.forge(value);
    }
}

impl Crdt for OrSet {
    fn merge(&mut self, other: &Self) -> bool {
        self.0.merge(&other.0)
    }
}
