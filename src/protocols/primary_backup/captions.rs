//! The words on the arrows of a space-time diagram.

use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::observe::caption::{Caption, Topic};

use super::message::Message;
use crate::describe::replicated;

pub(super) fn caption(message: &Message) -> Option<Caption> {
    Some(match message {
        Message::Append(append) if append.entries.is_empty() => Caption::word(Topic::Routine, "heartbeat"),
        Message::Append(append) if append.entries.iter().all(|entry| entry.command.is_none()) => {
            Caption::new(Topic::Plain, "I’m the primary", "primary")
        }
        Message::Append(append) => {
            let commands = append.entries.iter().filter_map(|entry| entry.command);
            let caption = replicated("copy", commands.clone().map(|(_, call)| call));
            Caption { operations: commands.map(|(op, _)| op).collect(), ..caption }
        }
        Message::Ack { .. } => Caption::word(Topic::Acknowledgement, "ack"),
        Message::Forward { request, .. } => Caption::request(request.call),
        Message::ForwardRead { read, .. } => Caption::request(read.request.call),
        Message::Heartbeat { .. } | Message::NoPrimary { .. } => Caption::word(Topic::Routine, "heartbeat"),
        Message::Prepare { epoch } => {
            Caption::new(Topic::Vote, format!("vote for me, epoch {}", epoch.number), "vote?")
        }
        Message::Promise { epoch, .. } => {
            Caption::new(Topic::Vote, format!("yes, epoch {}", epoch.number), "yes")
        }
        Message::Stale { .. } => Caption::new(Topic::Refusal, "old epoch", "old"),
        Message::Confirm { .. } => Caption::new(Topic::Plain, "still primary?", "primary?"),
        Message::Confirmed { .. } => Caption::word(Topic::Acknowledgement, "yes"),
        Message::Snapshot { .. } | Message::Fetch { .. } | Message::Hello | Message::StandDown => {
            return None;
        }
    })
}

/// The words on the lane of a backup that suspects its primary.
pub(super) fn suspects(primary: NodeId) -> Caption {
    Caption::new(Topic::Refusal, format!("suspects {}", Endpoint::from(primary)), "suspects")
}
