//! The words on the arrows and lanes of a space-time diagram.

use netsplit_sim::ids::Endpoint;
use netsplit_sim::observe::caption::{Caption, Lane, Topic};

use super::{Message, PrimaryBackup, Role};
use crate::describe::replicated;
use crate::prelude::*;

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

/// The lane of a backup that suspects its primary says so.
pub(super) fn lane(node: &PrimaryBackup, _key: Key) -> Lane {
    let primary = node.leader();
    let suspects = node.role == Role::Backup && node.detector.suspects(primary);
    let caption =
        || Caption::new(Topic::Refusal, format!("suspects {}", Endpoint::from(primary)), "suspects");
    Lane { caption: suspects.then(caption), ..Lane::default() }
}
