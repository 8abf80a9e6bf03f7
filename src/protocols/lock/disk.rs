//! The state that survives a crash.

use crate::parts::answers::Answers;
use crate::parts::state_machine::StateMachine;
use crate::prelude::*;

#[derive(Clone, Default)]
pub struct Disk {
    /// On the lock service, this is the last token and the worker that got it.
    pub(super) granted: Kept<Option<(u64, NodeId)>>,
    /// On a worker, this is the highest token that it has been granted. A duplicate of a grant can arrive after a restart.
    pub(super) received: Kept<u64>,
    /// On storage, this is the highest token of a worker's read or write.
    pub(super) highest: Kept<u64>,
    pub(super) writes: Kept<u64>,
    pub(super) machine: StateMachine,
    /// A rejection is final, even if a duplicate of the write arrives with a newer token.
    pub(super) rejected: Answers,
}

durable_parts!(Disk: granted, received, highest, writes, machine, rejected);
