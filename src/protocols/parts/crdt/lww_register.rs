//! The last-writer-wins register (RR-7506, specification 8): each value has a timestamp, and a merge keeps
//! the newest.

use super::Crdt;
use super::dots::Dot;
use crate::parts::store::Cell;
use netsplit_watch_macro::watched;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct LwwRegister {
    newest: Option<(Dot, Cell)>,
}

#[watched]
impl LwwRegister {
    /// The value, and the dot of the update that wrote it.
    pub fn get(&self) -> Option<(Dot, Cell)> {
        self.newest
    }

    /// Writes a value. The caller must give it a newer version than the current value's.
    pub fn write(&mut self, dot: Dot, cell: Cell) -> bool {
        self.merge(&Self { newest: Some((dot, cell)) })
    }

    /// A deliberate flaw: replaces the value even if the other one is older.
    pub fn overwrite(&mut self, other: &Self) -> bool {
        let changed = self != other;
        self.clone_from(other);
        changed
    }
}

impl Crdt for LwwRegister {
    fn merge(&mut self, other: &Self) -> bool {
        // Versions are unique, but the dot breaks ties anyway.
        let age = |register: &Self| register.newest.map(|(dot, cell)| (cell.version, dot));
        let newer = age(self) < age(other);
        if newer {
            self.newest = other.newest;
        }
        newer
    }
}
