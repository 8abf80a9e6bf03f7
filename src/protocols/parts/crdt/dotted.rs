//! A map from dots to values, with a causal context. Both the multi-value register and the observed-remove
//! set are built on it (see the optimised OR-set of Bieniusa, Zawirski, Preguiça, Shapiro, Baquero, Balegas
//! and Duarte, *An Optimized Conflict-free Replicated Set*, INRIA RR-8083, 2012).
//!
//! The **context** covers every update that this replica has seen. If it covers a dot that has no entry, that
//! entry was removed, so removals need no tombstones. In a merge, an entry that only one replica has survives
//! only if the other's context doesn't cover it.

use netsplit_watch_macro::watched;

use netsplit_sim::collections::ordered::{OrderedMap, OrderedSet};
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::Value;

use super::Crdt;
use super::context::Context;
use super::dots::Dot;
use crate::parts::store::Cell;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Dotted {
    context: Context,
    entries: OrderedMap<Dot, Cell>,
}

#[watched]
impl Dotted {
    /// Every update that this replica has seen.
    pub fn context(&self) -> &Context {
        &self.context
    }

    pub fn entries(&self) -> impl Iterator<Item = (Dot, Cell)> {
        self.entries.iter().map(|(&dot, &cell)| (dot, cell))
    }

    /// The values, oldest version first. Of several with the same `identity`, it has only the oldest.
    pub fn distinct(&self, identity: fn(&Cell) -> u64) -> Vec<Cell> {
        let mut cells: Vec<Cell> = self.entries.values().copied().collect();
        cells.put_in_order_by_key(|cell| (cell.version, cell.op));
        // Values and operations are numbered as they begin, so they arrive almost in order, which is the set's fast path.
        let mut seen = OrderedSet::new();
        cells.retain(|cell| seen.insert(identity(cell)));
        cells
    }

    /// Removes the entries that match a predicate, and returns whether there were any.
    pub fn remove(&mut self, picks: impl Fn(Dot, &Cell) -> bool) -> bool {
        let before = self.entries.len();
        self.entries.retain(|&dot, cell| !picks(dot, cell));
        self.entries.len() < before
    }

    pub fn insert(&mut self, dot: Dot, cell: Cell) {
        self.context.add_own(dot);
        self.entries.insert(dot, cell);
    }

    /// Adds the dot of a local update that creates no entry, such as a removal.
    pub fn add_own(&mut self, dot: Dot) {
        self.context.add_own(dot);
    }

    /// Adds updates to the context. The caller must remove the entries that they replaced.
    pub fn cover(&mut self, changes: &Context) {
        self.context.join(changes);
    }

    /// A deliberate flaw: takes the union of the entries without checking the contexts, so removed entries
    /// come back.
    pub fn unite(&mut self, other: &Self) -> bool {
        let before = self.entries.len();
        self.entries.extend(other.entries());
        self.context.join(&other.context);
        self.entries.len() > before
    }

    /// Replaces every value, for a Byzantine node.
    pub fn forge(&mut self, value: Value) {
        for cell in self.entries.values_mut() {
            cell.value = value;
        }
    }
}

impl Crdt for Dotted {
    fn merge(&mut self, other: &Self) -> bool {
        let mut changed =
            self.remove(|dot, _| other.context.contains(dot) && !other.entries.contains_key(&dot));
        for (dot, cell) in other.entries() {
            // Add only unseen entries. If the context covers the dot, its entry is either here already or was
            // removed.
            if !self.context.contains(dot) {
                self.entries.insert(dot, cell);
                changed = true;
            }
        }
        self.context.join(&other.context) || changed
    }
}
