//! Key locks: a write holds its key's lock until it is acknowledged, as a PostgreSQL transaction holds a row's lock while it
//! waits for a synchronous standby. Reads don't take the lock, and return the last committed value.

use super::{Note, PrimaryBackup};
use crate::prelude::*;

/// The most writes that wait for locks. Further ones are dropped, and their clients time out.
const MAX_LOCKED_OUT: usize = 256;

#[watched]
impl PrimaryBackup {
    pub(super) fn is_locked(&self, key: Key) -> bool {
        let mut uncommitted = self.disk.log().from(self.applied + 1).filter_map(|(_, entry)| entry.command);
        // A write whose level is above `acks` is committed before it is replicated.
        self.settings.key_locks
            && (self.leading.is_replicating(key) || uncommitted.any(|(_, call)| call.key() == key))
    }

    pub(super) fn wait_for_lock(&mut self, request: Request, context: &mut Context<'_, Self>) {
        if self.leading.locked_out.len() < MAX_LOCKED_OUT {
            context.note(Note::WaitsForLock);
            self.leading.locked_out.push(request);
        }
    }

    /// Starts the oldest waiting write whose key is free. That write ends in another commit attempt, which starts the next.
    pub(super) fn start_unlocked_writes(&mut self, context: &mut Context<'_, Self>) {
        let waiting = &self.leading.locked_out;
        if let Some(place) = waiting.iter().position(|request| !self.is_locked(request.call.key())) {
            let request = self.leading.locked_out.remove(place);
            self.accept(request, context);
        }
    }
}
