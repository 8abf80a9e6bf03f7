//! The words on the arrows of a space-time diagram.

use netsplit_sim::observe::caption::{Caption, Topic};

use super::message::Message;

pub(super) fn caption(message: &Message) -> Caption {
    match message {
        Message::Query(..) => Caption::word(Topic::Plain, "read"),
        Message::Holds(_, Some(cell)) => Caption::carrying("has", cell.value),
        Message::Holds(_, None) => Caption::word(Topic::Plain, "empty"),
        Message::Store(_, _, cell) => Caption::carrying("store", cell.value),
        Message::Stored(..) => Caption::word(Topic::Acknowledgement, "ack"),
    }
}
