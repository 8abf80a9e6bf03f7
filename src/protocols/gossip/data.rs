//! The value of a key, which is one of four CRDTs.

use netsplit_sim::frame::KeyView;

use super::{Flaw, Refusal};
use crate::parts::crdt::Crdt;
use crate::parts::crdt::context::Context;
use crate::parts::crdt::dots::{Dot, Vector};
use crate::parts::crdt::lww_register::LwwRegister;
use crate::parts::crdt::mv_register::MvRegister;
use crate::parts::crdt::or_set::OrSet;
use crate::parts::crdt::pn_counter::PnCounter;
use crate::parts::store::Cell;
use crate::prelude::*;

choices! {
    #[derive(PartialOrd, Ord)]
    pub enum Data {
        Lww = "lww-register" | "last-write-wins register",
        Mv = "mv-register" | "multi-value register",
        Counter = "pn-counter" | "counter (PN-Counter)",
        Set = "or-set" | "set (OR-Set)",
    }
}

/// A key together with a data type. A register and a counter with the same key are stored separately, so
/// nodes with different settings don't conflict.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Slot {
    pub data: Data,
    pub key: Key,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Object {
    Lww(LwwRegister),
    Mv(MvRegister),
    Counter(PnCounter),
    Set(OrSet),
}

#[watched]
impl Data {
    pub const ALL: [Self; 4] = [Self::Lww, Self::Mv, Self::Counter, Self::Set];

    pub fn calls(self) -> Vec<CallKind> {
        match self {
            Self::Lww | Self::Mv => vec![CallKind::Read, CallKind::Write, CallKind::Delete],
            Self::Counter => vec![CallKind::Read, CallKind::Add],
            Self::Set => vec![CallKind::Read, CallKind::Insert, CallKind::Remove],
        }
    }

    pub fn refusal(self, call: Call) -> Answer {
        let refusal = match (call, self) {
            (Call::Cas { .. }, _) => Refusal::NoCas,
            (_, Self::Lww | Self::Mv) => Refusal::HoldsRegisters,
            (_, Self::Counter) => Refusal::HoldsCounters,
            (_, Self::Set) => Refusal::HoldsSets,
        };
        Answer::Refused(refusal.reason())
    }

    pub fn empty(self) -> Object {
        match self {
            Self::Lww => Object::Lww(LwwRegister::default()),
            Self::Mv => Object::Mv(MvRegister::default()),
            Self::Counter => Object::Counter(PnCounter::default()),
            Self::Set => Object::Set(OrSet::default()),
        }
    }
}

#[watched]
impl Object {
    /// Applies a client's update. `seen` is the client's causal context for this key. Returns `false` if the
    /// call doesn't fit the data type, or if the element to remove is missing.
    pub fn change(&mut self, call: Call, dot: Dot, version: Version, op: OpId, seen: &Context) -> bool {
        match (self, call) {
            (Self::Lww(register), Call::Write { value, .. }) => {
                register.write(dot, Cell { value, version, op });
            }
            (Self::Mv(register), Call::Write { value, .. }) => {
                register.write(dot, Cell { value, version, op }, seen);
            }
            (Self::Counter(counter), Call::Add { amount, .. }) => counter.add(dot, amount, version, op),
            (Self::Set(set), Call::Insert { value, .. }) => set.insert(dot, Cell { value, version, op }),
            (Self::Set(set), Call::Remove { value, .. }) => {
                if !set.contains(value) {
                    return false;
                }
                set.remove(dot, value);
            }
            _ => return false,
        }
        true
    }

    /// Merges another replica's object, and returns whether this one changed.
    pub fn merge(&mut self, other: &Self, flaw: Flaw) -> bool {
        match (self, other) {
            (Self::Lww(mine), Self::Lww(theirs)) if flaw == Flaw::LastToArriveWins => mine.overwrite(theirs),
            (Self::Lww(mine), Self::Lww(theirs)) => mine.merge(theirs),
            (Self::Mv(mine), Self::Mv(theirs)) => mine.merge(theirs),
            (Self::Counter(mine), Self::Counter(theirs)) if flaw == Flaw::CountsTwice => {
                mine.accumulate(theirs)
            }
            (Self::Counter(mine), Self::Counter(theirs)) if flaw == Flaw::KeepsLargerTotal => {
                let is_larger = theirs.value().0 as i64 > mine.value().0 as i64;
                if is_larger {
                    mine.clone_from(theirs);
                }
                is_larger
            }
            (Self::Counter(mine), Self::Counter(theirs)) => mine.merge(theirs),
            (Self::Set(mine), Self::Set(theirs)) if flaw == Flaw::RemovedComesBack => mine.unite(theirs),
            (Self::Set(mine), Self::Set(theirs)) => mine.merge(theirs),
            // A slot includes the data type, so both objects always have the same type.
            _ => false,
        }
    }

    /// The state to send to a replica whose version vector is `base`, or `None` if that replica lacks
    /// nothing. A counter sends only the entries that changed.
    pub fn since(&self, base: &Vector) -> Option<Self> {
        let lacks = match self {
            Self::Lww(register) => register.get().is_some_and(|(dot, _)| !base.contains(dot)),
            Self::Mv(register) => !register.context().is_within(base),
            Self::Set(set) => !set.context().is_within(base),
            Self::Counter(counter) => {
                let newer = counter.since(base);
                return newer.newest().is_some().then_some(Self::Counter(newer));
            }
        };
        lacks.then(|| self.clone())
    }

    pub fn read(&self) -> Answer {
        let several = |cells: Vec<Cell>| cells.iter().map(|cell| (cell.value, cell.version)).collect();
        match self {
            Self::Set(set) => Answer::Values(several(set.elements())),
            Self::Mv(register) if register.siblings().len() > 1 => {
                Answer::Values(several(register.siblings()))
            }
            _ => Answer::Read(self.cells().last().map(|cell| (cell.value, cell.version))),
        }
    }

    /// The values, oldest version first. A counter has one value, with the version and operation of its
    /// latest addition.
    pub fn cells(&self) -> Vec<Cell> {
        match self {
            Self::Lww(register) => register.get().map(|(_, cell)| cell).into_iter().collect(),
            Self::Mv(register) => register.siblings(),
            Self::Set(set) => set.elements(),
            Self::Counter(counter) => {
                let cell = |newest: crate::parts::crdt::pn_counter::Contribution| Cell {
                    value: counter.value(),
                    version: newest.version,
                    op: newest.op,
                };
                counter.newest().map(cell).into_iter().collect()
            }
        }
    }

    /// The number of a multi-value register's values. The other data types have no siblings.
    pub fn siblings(&self) -> usize {
        if let Self::Mv(register) = self { register.siblings().len() } else { 0 }
    }

    /// The value with the highest version.
    pub fn newest(&self) -> Option<Cell> {
        match self {
            Self::Lww(register) => register.get().map(|(_, cell)| cell),
            _ => self.cells().pop(),
        }
    }

    /// The operations that wrote the current values. A counter records only the last operation of each actor.
    pub fn operations(&self) -> Vec<OpId> {
        match self {
            Self::Counter(counter) => counter.contributions().map(|(_, of)| of.op).collect(),
            _ => self.cells().iter().map(|cell| cell.op).collect(),
        }
    }

    pub fn view(&self, key: Key, view: &mut ReplicaView) {
        let shown = self.cells().into_iter();
        view.keys.extend(shown.map(|Cell { value, version, op }| KeyView { key, value, version, op }));
    }

    /// Replaces every value, for a Byzantine node.
    pub fn forge(&mut self, value: Value) {
        match self {
            Self::Lww(register) => {
                if let Some((dot, cell)) = register.get() {
                    let mut forged = LwwRegister::default();
                    forged.write(dot, Cell { value, ..cell });
                    *register = forged;
                }
            }
            Self::Mv(register) => register.forge(value),
            Self::Counter(counter) => counter.forge(value),
            Self::Set(set) => set.forge(value),
        }
    }

    /// The size on the wire, in bytes. A dot takes 14 and a cell 22. A counter's entry takes a dot, 16 for
    /// its two counts, and 14 for its version and operation.
    pub fn bytes(&self) -> u32 {
        const DOT: usize = 14;
        const CELL: usize = 22;
        let bytes = match self {
            Self::Lww(_) => DOT + CELL,
            Self::Mv(register) => register.context().len() * DOT + register.len() * (DOT + CELL),
            Self::Set(set) => set.context().len() * DOT + set.insertions().count() * (DOT + CELL),
            Self::Counter(counter) => counter.contributions().count() * (DOT + 16 + 14),
        };
        bytes as u32
    }
}
