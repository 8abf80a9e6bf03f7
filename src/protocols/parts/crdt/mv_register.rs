//! The multi-value register (RR-7506, specification 10; Dynamo, SOSP 2007, section 4.4): concurrent writes
//! are all kept, as **siblings**, until a write that has seen them replaces them.

use netsplit_sim::ids::Value;
use netsplit_watch_macro::watched;

use super::Crdt;
use super::context::Context;
use super::dots::Dot;
use super::dotted::Dotted;
use crate::parts::store::Cell;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct MvRegister(Dotted);

#[watched]
impl MvRegister {
    /// Every update that this replica has seen. A read returns it as the client's causal context.
    pub fn context(&self) -> &Context {
        self.0.context()
    }

    /// Writes a value that replaces all values that the writer had `seen`, at this replica or at another.
    pub fn write(&mut self, dot: Dot, cell: Cell, seen: &Context) {
        self.0.remove(|dot, _| seen.contains(dot));
        self.0.cover(seen);
        self.0.insert(dot, cell);
    }

    /// The values, oldest version first. Two attempts of the same operation are two entries, but count as one
    /// sibling.
    pub fn siblings(&self) -> Vec<Cell> {
        self.0.distinct(|cell| cell.op.0.into())
    }

    pub fn entries(&self) -> impl Iterator<Item = (Dot, Cell)> {
        self.0.entries()
    }

    pub fn len(&self) -> usize {
        self.entries().count()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Replaces every value, for a Byzantine node.
    pub fn forge(&mut self, value: Value) {
        self.0.forge(value);
    }
}

impl Crdt for MvRegister {
    fn merge(&mut self, other: &Self) -> bool {
        self.0.merge(&other.0)
    }
}
