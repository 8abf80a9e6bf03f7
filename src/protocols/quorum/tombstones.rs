//! Discards tombstones after their lifetime, as Cassandra does after `gc_grace_seconds`.
//!
//! The lifetime counts from the delete's timestamp, so that replicas don't keep a tombstone alive by exchanging it. One that
//! arrives too late still removes older values, and is then discarded. Afterwards the replica can't tell a deleted value from
//! a write that it missed, so it accepts that value from read repair, a hint or anti-entropy.

use super::{Note, Quorum, SHORTEST_WAIT, Timer, ring};
use crate::prelude::*;

#[watched]
impl Quorum {
    /// If the key is deleted, discards its tombstone or sets a timer to do so.
    pub(super) fn expire(&mut self, key: Key, context: &mut Context<'_, Self>) {
        let (Some(lifetime), Some(held)) = (self.rules.tombstone_lifetime(), self.disk.copies.get(&key))
        else {
            return;
        };
        let is_deleted = held.cells().all(|cell| cell.value == Value::TOMBSTONE);
        let Some(tombstone) = held.newest().filter(|_| is_deleted) else { return };
        let left = (tombstone.version.counter + lifetime.0).saturating_sub(context.clock().0);
        if left > 0 {
            context.set_timer(Span(left).max(SHORTEST_WAIT), Timer::Tombstone(key));
            return;
        }
        if let Some(trees) = &mut self.trees {
            trees.change(ring::start(key, self.nodes), key, held.digest(key), 0);
        }
        let expired = self.merge(self.disk.expired.get(&key), held);
        self.disk.expired.insert(key, expired);
        self.disk.copies.remove(&key);
        self.sync(context);
        context.note(Note::TombstoneExpired);
    }

    pub(super) fn expire_all(&mut self, context: &mut Context<'_, Self>) {
        if self.rules.tombstone_lifetime().is_some() {
            for key in self.disk.copies.as_map().keys().copied().collect::<Vec<_>>() {
                self.expire(key, context);
            }
        }
    }

    /// Whether this replica holds a value that an expired tombstone would have removed.
    pub(super) fn is_undeleted(&self, key: Key) -> bool {
        self.disk.expired.get(&key).zip(self.disk.copies.get(&key)).is_some_and(|(expired, held)| {
            let merged = self.merge(Some(expired), held);
            held.cells().any(|cell| cell.value != Value::TOMBSTONE && !merged.holds(cell.op))
        })
    }

    pub(super) fn report_undelete(&self, key: Key, context: &mut Context<'_, Self>) {
        if let Some(expired) = self.disk.expired.get(&key).filter(|_| self.is_undeleted(key)) {
            context.note(Note::Undeleted);
            expired.cells().for_each(|cell| context.undeletes(cell.op));
        }
    }
}
