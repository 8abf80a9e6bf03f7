//! A coordinator's durable record of the writes that it has begun. If the network duplicates a request or the
//! client retries it, the coordinator reuses the write's version instead of creating a second write.

use netsplit_sim::durable_parts;
use netsplit_sim::ids::{OpId, Version};
use netsplit_watch_macro::watched;

use crate::parts::durable_map::DurableMap;

const REMEMBERED: usize = 512;

#[derive(Clone, Debug, Default, Hash)]
pub struct RequestMemory {
    begun: DurableMap<OpId, Option<Version>>,
    /// The highest operation that was evicted. Any operation up to this one may have been begun.
    forgotten: DurableMap<(), OpId>,
}

/// The recorded status of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Remembered {
    New,
    Begun(Version),
    /// The write was refused, so it must never take effect.
    Refused,
    /// The write is too old to tell whether it was begun.
    Forgotten,
}

#[watched]
impl RequestMemory {
    pub fn of(&self, op: OpId) -> Remembered {
        match self.begun.get(&op) {
            Some(Some(version)) => Remembered::Begun(*version),
            Some(None) => Remembered::Refused,
            None if self.forgotten.get(&()).is_some_and(|&last| op <= last) => Remembered::Forgotten,
            None => Remembered::New,
        }
    }

    /// Records a write's version. The caller must sync before it sends the write to any node.
    pub fn begin(&mut self, op: OpId, version: Version) {
        self.remember(op, Some(version));
    }

    /// Records that a write was refused. The caller must sync before it responds.
    pub fn refuse(&mut self, op: OpId) {
        self.remember(op, None);
    }

    fn remember(&mut self, op: OpId, version: Option<Version>) {
        self.begun.insert(op, version);
        self.forget_oldest();
    }

    /// Merges two records. The merge is commutative, associative and idempotent, because every step keeps the
    /// latest operations.
    pub fn merge(&mut self, other: &Self) {
        for (&op, &version) in other.begun.as_map() {
            // If a write has two versions, the newer wins. Any version wins over a refusal, because the write
            // may have taken effect.
            if self.begun.get(&op).is_none_or(|held| *held < version) {
                self.begun.insert(op, version);
            }
        }
        if let Some(&last) = other.forgotten.get(&()) {
            self.forget_up_to(last);
        }
        self.forget_oldest();
    }

    fn forget_oldest(&mut self) {
        while self.begun.as_map().len() > REMEMBERED
            && let Some(&oldest) = self.begun.as_map().first_key()
        {
            self.begun.remove(&oldest);
            self.forget_up_to(oldest);
        }
    }

    fn forget_up_to(&mut self, op: OpId) {
        let last = self.forgotten.get(&()).copied().unwrap_or(op);
        self.forgotten.insert((), last.max(op));
    }

    pub fn newest(&self) -> Option<Version> {
        self.begun.as_map().values().copied().max().flatten()
    }

    /// The approximate size on the wire: 4 bytes for each operation, and 10 for its version.
    pub fn wire_bytes(&self) -> u32 {
        self.begun.as_map().len() as u32 * 14
    }

    pub fn footprint(&self) -> usize {
        self.begun.as_map().len() * 48
    }
}

durable_parts!(RequestMemory: begun, forgotten);

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::durable::Durable;
    use netsplit_sim::ids::NodeId;

    const VERSION: Version = Version { counter: 7, node: NodeId(1) };

    #[test]
    fn it_tells_new_begun_refused_and_forgotten_apart() {
        let mut memory = RequestMemory::default();
        memory.begin(OpId(1), VERSION);
        memory.refuse(OpId(2));
        assert_eq!(memory.of(OpId(1)), Remembered::Begun(VERSION));
        assert_eq!(memory.of(OpId(2)), Remembered::Refused);
        assert_eq!(memory.of(OpId(3)), Remembered::New);
        for op in 10..10 + REMEMBERED as u32 {
            memory.begin(OpId(op), VERSION);
        }
        assert_eq!(memory.of(OpId(1)), Remembered::Forgotten);
        // An operation below the eviction mark counts as forgotten, even if this node never saw it.
        assert_eq!(memory.of(OpId(0)), Remembered::Forgotten);
        assert_eq!(memory.of(OpId(10)), Remembered::Begun(VERSION));
        assert_eq!(memory.begun.as_map().len(), REMEMBERED);
    }

    #[test]
    fn merging_gives_the_same_result_in_any_order() {
        let begin = |ops: std::ops::Range<u32>, counter| {
            let mut memory = RequestMemory::default();
            ops.for_each(|op| memory.begin(OpId(op), Version { counter, node: NodeId(1) }));
            memory
        };
        let merged = |parts: [&RequestMemory; 4]| {
            let mut all = RequestMemory::default();
            parts.into_iter().for_each(|part| all.merge(part));
            all
        };
        let mut refused = RequestMemory::default();
        refused.refuse(OpId(650));
        refused.refuse(OpId(900));
        let (a, b) = (begin(0..700, 7), begin(600..800, 8));
        let all = merged([&a, &b, &refused, &a]);
        let other = merged([&refused, &a, &a, &b]);
        assert_eq!(all.begun.as_map(), other.begun.as_map());
        assert_eq!(all.forgotten.as_map(), other.forgotten.as_map());
        assert_eq!(all.of(OpId(900)), Remembered::Refused);
        assert_eq!(all.of(OpId(650)), Remembered::Begun(Version { counter: 8, node: NodeId(1) }));
        // 512 of the operations 0 to 799 and 900 remain: the first of them is 289.
        assert_eq!(all.of(OpId(288)), Remembered::Forgotten);
        assert!(matches!(all.of(OpId(289)), Remembered::Begun(_)));
        assert_eq!(all.newest().map(|version| version.counter), Some(8));
    }

    #[test]
    fn an_unsynced_write_is_new_again_after_a_crash() {
        let mut memory = RequestMemory::default();
        memory.begin(OpId(1), VERSION);
        memory.synced();
        memory.begin(OpId(2), VERSION);
        memory.lose_unsynced();
        assert_eq!(memory.of(OpId(1)), Remembered::Begun(VERSION));
        assert_eq!(memory.of(OpId(2)), Remembered::New);
    }
}
