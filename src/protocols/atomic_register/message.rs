//! The messages of the atomic register.

use netsplit_sim::observe::caption::Caption;

use super::captions;
use crate::parts::store::Cell;
use crate::prelude::*;

kinds! {
    #[derive(Clone, Debug, Hash)]
    pub enum Message {
        /// The coordinator asks a replica for its value and tag (version).
        Query(OpId, Key),
        /// The replica sends its value and tag.
        Holds(OpId, Option<Cell>),
        /// The coordinator asks a replica to store a value and its tag.
        Store(OpId, Key, Cell),
        /// The replica has this tag or a greater one on disk.
        Stored(OpId, Version),
    }
}

impl protocol::Message for Message {
    type Kind = Self;

    fn label(&self) -> Label {
        match *self {
            Self::Query(op, _) | Self::Holds(op, None) => Label::new(self, 44).of(op),
            Self::Holds(op, Some(_)) => Label::new(self, 72).of(op),
            Self::Store(op, key, cell) => Label::new(self, 72).of(op).carrying(key, cell.version),
            Self::Stored(op, _) => Label::new(self, 48).of(op),
        }
    }

    fn forge(&mut self, value: Value) {
        match self {
            Self::Holds(_, Some(cell)) | Self::Store(_, _, cell) => cell.value = value,
            Self::Holds(_, None) | Self::Query(..) | Self::Stored(..) => {}
        }
    }

    fn caption(&self) -> Option<Caption> {
        Some(captions::caption(self))
    }
}
