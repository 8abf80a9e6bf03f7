//! The observed-remove set (RR-7506, specification 15), optimised to need no tombstones (Bieniusa et al., INRIA
//! RR-8083, 2012): a removal takes out the insertions that its copy has seen. An insertion that it has not seen
//! stays, so when an element is inserted and removed at once, it stays.
//!
//! It deviates in one thing: a removal takes a dot too, without an entry, so that the context alone shows whether a
//! copy lacks something.

use netsplit_sim::collections::sorting::InOrder;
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
    /// Every change that this copy has seen.
    pub fn context(&self) -> &Context {
        self.0.context()
    }

    /// Inserts an element. Its dot replaces all earlier insertions of it seen here.
    pub fn insert(&mut self, dot: Dot, cell: Cell) {
        self.0.remove(|_, held| held.value == cell.value);
        self.0.insert(dot, cell);
    }

    /// Removes the insertions of an element that this copy has seen; `true` if there were any.
    pub fn remove(&mut self, dot: Dot, element: Value) -> bool {
        let there = self.0.remove(|_, held| held.value == element);
        self.0.add_own(dot);
        there
    }

    pub fn contains(&self, element: Value) -> bool {
        self.0.entries().any(|(_, cell)| cell.value == element)
    }

    /// The elements, by the first insertion of each that is still here, oldest version first.
    pub fn elements(&self) -> Vec<Cell> {
        let mut cells: Vec<Cell> = self.0.entries().map(|(_, cell)| cell).collect();
        cells.put_in_order_by_key(|cell| (cell.version, cell.op));
        let mut seen: Vec<Value> = Vec::new();
        cells.retain(|cell| {
            let first = !seen.contains(&cell.value);
            seen.push(cell.value);
            first
        });
        cells
    }

    pub fn insertions(&self) -> impl Iterator<Item = (Dot, Cell)> {
        self.0.entries()
    }

    /// Unites the insertions and ignores removals. No sound protocol does that.
    pub fn unite(&mut self, other: &Self) -> bool {
        self.0.unite(&other.0)
    }

    /// Replaces every element, for a node that lies.
    pub fn forge(&mut self, value: Value) {
        self.0.forge(value);
    }
}

impl Crdt for OrSet {
    fn merge(&mut self, other: &Self) -> bool {
        self.0.merge(&other.0)
    }
}
