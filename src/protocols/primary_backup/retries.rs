//! The flaw `applies-retries` marks a retry's id in the log, so that every replica executes it again.

use crate::parts::state_machine::StateMachine;
use crate::prelude::*;

/// The entry skips the check for duplicates.
const UNCHECKED: u32 = 1 << 30;

pub(super) fn mark(op: OpId) -> OpId {
    OpId(op.0 | UNCHECKED)
}

/// Every id that a client's operation can have in the log.
pub(super) fn ids(op: OpId) -> [OpId; 2] {
    [op, mark(op)]
}

pub(super) fn original(op: OpId) -> OpId {
    OpId(op.0 & !UNCHECKED)
}

/// Applies a log entry's command, and returns whether it wrote to the key.
pub(super) fn apply(machine: &mut StateMachine, op: OpId, call: Call, version: Version) -> bool {
    let apply = if op.0 & UNCHECKED == 0 { StateMachine::apply } else { StateMachine::carry_out };
    apply(machine, original(op), call, version).1
}
