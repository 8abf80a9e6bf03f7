//! The messages of write-all replication.

use netsplit_protocols::prelude::*;

kinds! {
    #[derive(Clone, Hash)]
    pub(crate) enum Message {
        /// The primary sends a write to a backup.
        Store(Request, Version),
        /// The backup has the write on disk.
        Stored(Request, Version),
    }
}

impl protocol::Message for Message {
    type Kind = Self;

    fn label(&self) -> Label {
        let (Self::Store(write, version) | Self::Stored(write, version)) = *self;
        Label::new(self, 64).of(write.op).carrying(write.call.key(), version)
    }

    fn forge(&mut self, value: Value) {
        let (Self::Store(write, _) | Self::Stored(write, _)) = self;
        write.call.forge(value);
    }
}
