//! The messages of the broadcast protocol, and their captions.

use std::rc::Rc;

use netsplit_sim::ids::{NodeId, Value, Version};
use netsplit_sim::observe::caption::{Caption, LogicalTime, Topic};
use netsplit_sim::observe::milestone::Order;
use netsplit_sim::protocol::{Label, Request};

use super::SEQUENCER;

#[derive(Clone, Debug, Hash)]
pub struct Message {
    /// The timestamps of the send event.
    pub time: Rc<LogicalTime>,
    pub body: Body,
    /// The number with which the receiver acknowledges it, if the sender wants an acknowledgement.
    pub id: Option<u64>,
}

#[derive(Clone, Debug, Hash)]
pub enum Body {
    Broadcast(Update),
    /// Asks the sequencer to number and broadcast an update.
    Submit(Update),
    Note,
    /// An item, with its sequence number on the channel between two nodes.
    Channel(u64, Item),
    /// The sender has closed after this many sales.
    Closed(u64),
    /// The sender has stored the message with this id.
    Ack(u64),
}

#[derive(Clone, Copy, Debug, Hash)]
pub enum Item {
    /// A number of tickets, and the request that sent them.
    Transfer(u64, Request),
    /// The marker of a snapshot, counted from 0.
    Marker(usize),
}

/// A client's request, with the data that decides when it is delivered.
#[derive(Clone, Debug, Hash)]
pub struct Update {
    pub request: Request,
    /// The node that the client asked.
    pub origin: NodeId,
    pub order: Order,
    /// Its position, from 1, among the messages that [`Update::sender`] sent with this order.
    pub number: u64,
    /// Under causal order: how many messages the origin had delivered from each node.
    pub after: Rc<[u64]>,
    /// The Lamport timestamp of its broadcast.
    pub version: Version,
}

impl Update {
    /// The node that numbers it and sends it to the others.
    pub fn sender(&self) -> NodeId {
        if self.order == Order::Total { SEQUENCER } else { self.origin }
    }

    pub(super) fn caption(&self, verb: &str) -> Caption {
        Caption::carrying(verb, self.request.call.writes().unwrap_or(Value::FRESH))
    }
}

pub(super) fn tickets(count: u64) -> Caption {
    Caption::new(
        Topic::Plain,
        format!("{count} ticket{}", if count == 1 { "" } else { "s" }),
        count.to_string(),
    )
}

impl Message {
    pub(super) fn label(&self) -> Label {
        let bytes = 24 + 8 * self.time.vector.len() as u32;
        let plain = |kind, bytes, op| Label { kind, bytes, op, version: None };
        let (kind, update) = match &self.body {
            Body::Broadcast(update) => (0, update),
            Body::Submit(update) => (1, update),
            Body::Note => return plain(2, bytes, None),
            Body::Channel(_, Item::Transfer(_, request)) => return plain(3, bytes + 16, Some(request.op)),
            Body::Channel(_, Item::Marker(_)) => return plain(4, bytes + 16, None),
            Body::Closed(_) => return plain(5, bytes + 8, None),
            Body::Ack(_) => return plain(6, bytes + 8, None),
        };
        Label {
            kind,
            bytes: bytes + 48 + 8 * update.after.len() as u32,
            op: Some(update.request.op),
            version: Some((update.request.call.key(), update.version)),
        }
    }

    pub(super) fn caption(&self) -> Caption {
        match &self.body {
            Body::Broadcast(update) if update.order == Order::Total => {
                let caption = update.caption(&format!("#{}", update.number));
                Caption { short: caption.text.clone(), ..caption }
            }
            Body::Broadcast(update) => {
                let caption = update.caption("");
                Caption { text: caption.short.clone(), ..caption }
            }
            Body::Submit(update) => update.caption("submit"),
            Body::Note => Caption::word(Topic::Plain, "message"),
            Body::Channel(_, Item::Transfer(count, request)) => {
                Caption { value: request.call.writes(), ..tickets(*count) }
            }
            Body::Channel(_, Item::Marker(_)) => Caption::word(Topic::Vote, "marker"),
            Body::Closed(_) => Caption::word(Topic::Vote, "closed"),
            Body::Ack(_) => Caption::word(Topic::Acknowledgement, "ack"),
        }
    }
}
