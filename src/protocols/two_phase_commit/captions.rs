//! The words on the arrows and lanes of a space-time diagram.

use netsplit_sim::observe::caption::{Caption, Lane, Topic};

use super::{Message, TwoPhaseCommit};
use crate::prelude::*;

/// How a transaction ended, from one node's point of view.
#[derive(Clone, Copy, Debug)]
pub(super) enum Outcome {
    /// The node was the coordinator.
    Decided { commits: bool },
    /// The node was only a participant.
    Ended { commits: bool },
}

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

pub(super) fn lane(node: &TwoPhaseCommit, _key: Key) -> Lane {
    Lane { caption: state(node), ..Lane::default() }
}

/// A node's state in an open transaction, or else in the last one that ended.
fn state(node: &TwoPhaseCommit) -> Option<Caption> {
    if !node.voting.is_empty() {
        return Some(Caption::new(Topic::Plain, "waiting for votes", "waiting"));
    }
    if node.disk.prepared.as_map().values().any(|prepared| prepared.coordinator != node.me) {
        return Some(Caption::new(Topic::Vote, "voted yes", "yes"));
    }
    let on_disk = (!node.disk.decided.as_map().is_empty()).then_some(Outcome::Decided { commits: true });
    Some(match node.last_outcome.or(on_disk)? {
        Outcome::Decided { commits: true } => Caption::new(Topic::Plain, "decided: commit", "commit"),
        Outcome::Decided { commits: false } => Caption::new(Topic::Refusal, "decided: abort", "abort"),
        Outcome::Ended { commits: true } => Caption::word(Topic::Plain, "committed"),
        Outcome::Ended { commits: false } => Caption::word(Topic::Refusal, "aborted"),
    })
}
