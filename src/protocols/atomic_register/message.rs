//! The messages and timers of the atomic register.

use netsplit_sim::ids::{Key, OpId, Value, Version};
use netsplit_sim::protocol::Label;

use crate::parts::store::Cell;

#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// The coordinator asks a replica for its value and tag.
    Query(OpId, Key),
    /// The reply to `Query`.
    Holds(OpId, Option<Cell>),
    /// The coordinator asks a replica to store a value, unless it has one with a higher tag.
    Store(OpId, Key, Cell),
    /// A replica acknowledges that this tag, or a higher one, is on its disk.
    Stored(OpId, Version),
}

#[derive(Clone, Copy, Debug)]
pub enum Timer {
    Deadline(OpId),
    Again(OpId),
}

impl Message {
    pub(super) fn forge(&mut self, value: Value) {
        match self {
            Self::Holds(_, Some(cell)) | Self::Store(_, _, cell) => cell.value = value,
            Self::Holds(_, None) | Self::Query(..) | Self::Stored(..) => {}
        }
    }

    pub(super) fn label(&self) -> Label {
        let (kind, bytes, op, version) = match self {
            Self::Query(op, _) => (0, 44, *op, None),
            Self::Holds(op, cell) => (1, if cell.is_some() { 72 } else { 44 }, *op, None),
            Self::Store(op, key, cell) => (2, 72, *op, Some((*key, cell.version))),
            Self::Stored(op, _) => (3, 48, *op, None),
        };
        Label { kind, bytes, op: Some(op), version }
    }
}
