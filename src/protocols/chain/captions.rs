//! The words on the arrows of a space-time diagram.

use netsplit_sim::observe::caption::{Caption, Topic};

use super::Message;
use crate::describe::replicated;

pub(super) fn caption(message: &Message) -> Option<Caption> {
    Some(match message {
        Message::Update(_, writes) if writes.is_empty() => return None,
        Message::Update(_, writes) => replicated("store", writes.iter().map(|request| request.call)),
        Message::Ack(_) => Caption::word(Topic::Acknowledgement, "ack"),
        Message::Forward(request) | Message::Read(request) => Caption::request(request.call),
        Message::InEpoch(_, message) => return caption(message),
        Message::Resume | Message::State(_) => return None,
    })
}
