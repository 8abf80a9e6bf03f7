//! A message between scripted nodes, and its label in the lab and the diagram.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use netsplit_sim::frame::KeyView;
use netsplit_sim::ids::{OpId, Value};
use netsplit_sim::observe::caption::{Caption, Topic};
use netsplit_sim::protocol::{self, Label, Listed};

use crate::{numbers, texts};

const HEADER_BYTES: u32 = 32;

#[derive(Clone)]
pub(crate) struct Message {
    pub(crate) label: u8,
    pub(crate) kind: &'static str,
    pub(crate) is_reply: bool,
    /// JSON.
    pub(crate) body: Option<Rc<str>>,
    /// The tag that pairs a message from `node.ask` with its reply.
    pub(crate) ask: Option<Rc<str>>,
    /// The operation that it belongs to, as far as that can be told. Only for display.
    pub(crate) op: Option<OpId>,
    /// The latest write whose value is in the body. Only for display.
    pub(crate) write: Option<KeyView>,
}

impl Hash for Message {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_u8(self.label);
        for text in [&self.body, &self.ask] {
            state.write(text.as_deref().unwrap_or_default().as_bytes());
        }
    }
}

impl protocol::Message for Message {
    type Kind = Listed;

    fn label(&self) -> Label {
        Label {
            is_urgent: false,
            kind: self.label,
            bytes: HEADER_BYTES + self.body.as_ref().map_or(0, |body| body.len() as u32),
            op: self.op,
            version: self.write.map(|write| (write.key, write.version)),
        }
    }

    fn caption(&self) -> Option<Caption> {
        let (topic, word) =
            if self.is_reply { (Topic::Acknowledgement, texts::REPLY) } else { (Topic::Plain, self.kind) };
        Some(match self.write {
            Some(write) => Caption { topic, ..Caption::carrying(word, write.value) },
            None => Caption::word(topic, word),
        })
    }

    fn forge(&mut self, value: Value) {
        self.body = self.body.as_deref().map(|body| numbers::forged(body, value).into());
        self.write.iter_mut().for_each(|write| write.value = value);
    }
}
