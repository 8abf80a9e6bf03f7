//! The state that survives a crash.

use crate::parts::log::Log;
use crate::parts::state_machine::StateMachine;
use crate::prelude::*;

#[derive(Clone, Default)]
pub struct Disk {
    pub(super) machine: StateMachine,
    /// The applied writes that the tail hasn't acknowledged, by sequence number.
    pub(super) sent: Log<Request>,
    /// The last epoch in which this node copied its predecessor's data.
    pub(super) copied_in: Kept<u64>,
}

durable_parts!(Disk: machine, sent, copied_in);
