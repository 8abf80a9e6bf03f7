//! The read mode in which the primary shows each write as soon as it is in the log, like MongoDB's read concern `local`
//! and Elasticsearch. A failover can then discard a write that clients have read.
//!
//! The state machine still applies only committed entries, because a client's own read level can ask for those.

use super::{PrimaryBackup, retries};
use crate::parts::answers::Answers;
use crate::parts::applied_writes::AppliedWrites;
use crate::parts::state_machine::StateMachine;
use crate::prelude::*;

#[watched]
impl PrimaryBackup {
    /// A state machine with only this key, after the whole log.
    pub(super) fn uncommitted_state(&self, key: Key) -> StateMachine {
        let committed = self.machine.get(key).map(|cell| (key, cell));
        let mut state = StateMachine::of(committed, Answers::default(), AppliedWrites::default());
        for (index, entry) in self.disk.log().from(self.applied + 1) {
            if let Some((op, call)) = entry.command
                && call.key() == key
            {
                retries::apply(&mut state, op, call, entry.version(index));
            }
        }
        state
    }

    /// Reports a new entry as visible, unless it changes nothing, like a compare-and-set that fails.
    pub(super) fn reveal(&self, request: Request, context: &mut Context<'_, Self>) {
        let key = request.call.key();
        if self.uncommitted_state(key).past().contains(request.op) {
            context.visible(key, request.op);
        }
    }

    pub(super) fn show_uncommitted(&self, view: &mut ReplicaView) {
        let mut state = self.machine.clone();
        for (index, entry) in self.disk.log().from(self.applied + 1) {
            if let Some((op, call)) = entry.command {
                retries::apply(&mut state, op, call, entry.version(index));
            }
        }
        view.keys.clear();
        state.view(view);
    }
}
