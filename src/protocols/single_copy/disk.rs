//! The state that survives a crash.

use netsplit_sim::durable::Kept;
use netsplit_sim::durable_parts;

use crate::parts::state_machine::StateMachine;

/// The data, and the number of updates that have been applied to it.
#[derive(Clone, Default)]
pub struct Disk {
    pub(super) machine: StateMachine,
    pub(super) applied: Kept<u64>,
}

durable_parts!(Disk: machine, applied);
