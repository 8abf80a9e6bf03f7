//! The messages between a protocol's nodes.

use std::hash::Hash;

use super::{Described, Never};
use crate::ids::{Key, OpId, Value, Version};
use crate::observe::caption::Caption;

/// Its content is part of the run hash.
pub trait Message: Clone + Hash + 'static {
    /// `Self`, unless one variant has several kinds, as an `Append` without entries is a heartbeat.
    type Kind: Described;

    fn label(&self) -> Label;

    /// Replaces every value, for a node that lies.
    fn forge(&mut self, value: Value);

    /// Lists its operations if it carries several, so that each of them can be traced. [`Label::op`] counts without
    /// this. A message that names no operation, such as an acknowledgement, belongs to the message that caused it.
    fn carries(&self, _each: &mut dyn FnMut(OpId)) {}

    /// The words on its arrow in a space-time diagram. With `None`, the arrow shows the name of its kind.
    fn caption(&self) -> Option<Caption> {
        None
    }

    /// Whether it hands clients' requests to its receiver. An overloaded node sheds such a message like a request.
    fn is_forwarded_request(&self) -> bool {
        false
    }
}

impl Message for Never {
    type Kind = Self;

    fn label(&self) -> Label {
        match *self {}
    }

    fn forge(&mut self, _value: Value) {}
}

/// A message's kind and what it carries, for display.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Label {
    pub kind: u8,
    pub bytes: u32,
    /// The operation that it belongs to.
    pub op: Option<OpId>,
    /// The newest version that it carries: its colour on the stage.
    pub version: Option<(Key, Version)>,
    /// Whether it overtakes the other messages that are queued on its link, as a heartbeat on its own connection does. Otherwise
    /// one large message would make its sender look dead.
    pub is_urgent: bool,
}

impl Label {
    pub fn new(kind: &impl Described, bytes: u32) -> Self {
        Self::plain(kind.kind(), bytes)
    }

    pub const fn plain(kind: u8, bytes: u32) -> Self {
        Self { kind, bytes, op: None, version: None, is_urgent: false }
    }

    #[must_use]
    pub fn urgent(self) -> Self {
        Self { is_urgent: true, ..self }
    }

    #[must_use]
    pub fn of(self, op: OpId) -> Self {
        Self { op: Some(op), ..self }
    }

    #[must_use]
    pub fn carrying(self, key: Key, version: Version) -> Self {
        Self { version: Some((key, version)), ..self }
    }
}
