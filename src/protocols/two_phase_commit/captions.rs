//! The words on the arrows of a space-time diagram.

use netsplit_sim::caption::{Caption, Topic};

use super::message::Message;

pub(super) fn caption(message: &Message) -> Option<Caption> {
    Some(match message {
        Message::Forward(request) => Caption::request(request.call),
        Message::Prepare(_) => Caption::word(Topic::Plain, "prepare"),
        Message::Vote { vote: Ok(_), .. } => Caption::new(Topic::Vote, "vote yes", "yes"),
        Message::Vote { .. } => Caption::new(Topic::Refusal, "vote no", "no"),
        Message::Verdict { commits, .. } => {
            Caption::word(Topic::Plain, if *commits { "commit" } else { "abort" })
        }
        Message::Acknowledge(_) => Caption::word(Topic::Acknowledgement, "ack"),
        Message::Inquire { .. } => Caption::word(Topic::Plain, "decision?"),
    })
}
