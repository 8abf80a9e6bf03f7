//! The only message between nodes.

use crate::prelude::*;

kinds! {
    #[derive(Clone, Debug, Hash)]
    pub enum Message {
        /// A node forwards a client's request to the node that holds the data.
        Forward(Request),
    }
}

impl protocol::Message for Message {
    type Kind = Self;

    fn label(&self) -> Label {
        let Self::Forward(request) = self;
        Label::new(self, 64).of(request.op)
    }

    fn forge(&mut self, value: Value) {
        let Self::Forward(request) = self;
        request.call.forge(value);
    }

    fn is_forwarded_request(&self) -> bool {
        true
    }
}
