//! The set of all writes that a replica has ever applied. The kernel needs it to ask whether a write was
//! lost. The rest of the state can't answer that, because a value doesn't record the values that it replaced,
//! and old responses are evicted.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use netsplit_sim::collections::ordered::OrderedMap;
use netsplit_sim::durable::Durable;
use netsplit_sim::ids::OpId;

/// The number of operations in a block. A clone copies a whole block when it first changes it.
const BLOCK: u32 = 512;

/// A bit set of operations. Clones share their unchanged blocks.
#[derive(Clone, Debug, Default)]
pub struct AppliedWrites {
    blocks: OrderedMap<u32, Rc<[u64; BLOCK as usize / 64]>>,
    /// The operations that were inserted since the last sync.
    unsynced: Vec<OpId>,
}

/// The set is only bookkeeping, so it must not affect the run hash.
impl Hash for AppliedWrites {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

fn bit_position(op: OpId) -> (u32, usize, u64) {
    (op.0 / BLOCK, (op.0 % BLOCK / 64) as usize, 1 << (op.0 % 64))
}

impl AppliedWrites {
    pub fn contains(&self, op: OpId) -> bool {
        let (block, word, bit) = bit_position(op);
        self.blocks.get(&block).is_some_and(|words| words[word] & bit != 0)
    }

    pub fn insert(&mut self, op: OpId) {
        if !self.contains(op) {
            self.flip(op);
            self.unsynced.push(op);
        }
    }

    fn flip(&mut self, op: OpId) {
        let (block, word, bit) = bit_position(op);
        Rc::make_mut(self.blocks.or_default(block))[word] ^= bit;
    }

    pub fn join(&mut self, other: &Self) {
        for (&block, theirs) in &other.blocks {
            let mine = self.blocks.or_default(block);
            if !Rc::ptr_eq(mine, theirs) {
                Rc::make_mut(mine).iter_mut().zip(theirs.iter()).for_each(|(mine, theirs)| *mine |= theirs);
            }
        }
    }
}

impl Durable for AppliedWrites {
    fn synced(&mut self) {
        self.unsynced.clear();
    }

    fn lose_unsynced(&mut self) {
        for op in std::mem::take(&mut self.unsynced) {
            self.flip(op);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(ops: &[u32]) -> AppliedWrites {
        let mut past = AppliedWrites::default();
        ops.iter().for_each(|&op| past.insert(OpId(op)));
        past.synced();
        past
    }

    #[test]
    fn a_crash_loses_only_unsynced_writes() {
        let mut past = of(&[0, 63, 64, 511, 512, 70_000]);
        past.insert(OpId(63));
        past.insert(OpId(65));
        let copy = past.clone();
        past.lose_unsynced();
        assert!([0, 63, 64, 511, 512, 70_000].iter().all(|&op| past.contains(OpId(op))));
        assert!(!past.contains(OpId(65)) && !past.contains(OpId(1)) && copy.contains(OpId(65)));
    }

    #[test]
    fn a_join_is_the_union() {
        let mut past = of(&[1, 600]);
        past.join(&of(&[2, 9_000]));
        assert!([1, 600, 2, 9_000].iter().all(|&op| past.contains(OpId(op))) && !past.contains(OpId(3)));
    }
}
