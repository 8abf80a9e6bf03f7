//! The words on the arrows of a space-time diagram.

use netsplit_sim::caption::{Caption, Topic};

use super::message::{Message, News};

pub(super) fn caption(message: &Message) -> Option<Caption> {
    Some(match message {
        Message::News(News { objects, .. }) | Message::Rumors { objects, .. } if !objects.is_empty() => {
            let operations = objects.iter().flat_map(|(_, object)| object.operations()).collect();
            Caption { operations, ..Caption::word(Topic::Plain, "update") }
        }
        Message::Heard(_) => Caption::word(Topic::Acknowledgement, "ack"),
        _ => Caption::new(Topic::Routine, "anything new?", "new?"),
    })
}
