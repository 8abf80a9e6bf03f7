//! The messages of the broadcast protocol, and their captions.

use std::rc::Rc;

use netsplit_sim::observe::caption::{Caption, LogicalTime, Topic};
use netsplit_sim::observe::milestone::Order;

use super::SEQUENCER;
use crate::prelude::*;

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

kinds! {
    /// A [`Body::Channel`] has the kind of its item.
    #[derive(Clone, Copy, Debug, PartialEq, Eq)]
    pub enum Kind {
        /// A write, sent to every other node.
        Broadcast,
        /// A node asks the sequencer to number a write and broadcast it.
        Submit,
        /// A message to one node, which carries only timestamps.
        Note,
        /// Tickets for one other node.
        Transfer,
        /// Separates the transfers that were sent before a snapshot from those sent after it.
        Marker,
        /// A shop will sell nothing more. It includes the shop’s number of sales.
        Closed,
        /// A node has stored a message, so its sender can stop resending it.
        Ack,
    }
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

impl protocol::Message for Message {
    type Kind = Kind;

    fn label(&self) -> Label {
        let bytes = 24 + 8 * self.time.vector.len() as u32;
        let (kind, update) = match &self.body {
            Body::Broadcast(update) => (Kind::Broadcast, update),
            Body::Submit(update) => (Kind::Submit, update),
            Body::Note => return Label::new(&Kind::Note, bytes),
            Body::Channel(_, Item::Transfer(_, request)) => {
                return Label::new(&Kind::Transfer, bytes + 16).of(request.op);
            }
            Body::Channel(_, Item::Marker(_)) => return Label::new(&Kind::Marker, bytes + 16),
            Body::Closed(_) => return Label::new(&Kind::Closed, bytes + 8),
            Body::Ack(_) => return Label::new(&Kind::Ack, bytes + 8),
        };
        Label::new(&kind, bytes + 48 + 8 * update.after.len() as u32)
            .of(update.request.op)
            .carrying(update.request.call.key(), update.version)
    }

    fn forge(&mut self, value: Value) {
        if let Body::Broadcast(update) | Body::Submit(update) = &mut self.body {
            update.request.call.forge(value);
        }
    }

    fn caption(&self) -> Option<Caption> {
        Some(match &self.body {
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
        })
    }
}
