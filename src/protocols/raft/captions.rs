//! The words on the arrows of a space-time diagram.

use netsplit_sim::observe::caption::{Caption, Topic};

use super::disk::{Entry, What};
use super::message::{Campaign, Message, Outcome};

pub(super) fn caption(message: &Message) -> Option<Caption> {
    Some(match message {
        Message::RequestVote { term, kind: Campaign::Pre, .. } => {
            Caption::new(Topic::Vote, format!("pre-vote for term {term}?"), "pre-vote?")
        }
        Message::RequestVote { term, .. } => {
            Caption::new(Topic::Vote, format!("vote for me, term {term}"), "vote?")
        }
        Message::Vote { granted: true, pre: true, .. } => Caption::new(Topic::Vote, "pre-vote: yes", "yes"),
        Message::Vote { granted: true, term, .. } => {
            Caption::new(Topic::Vote, format!("yes, term {term}"), "yes")
        }
        Message::Vote { granted: false, .. } => Caption::word(Topic::Refusal, "no"),
        Message::Append { term, entries, .. } => append(*term, entries),
        Message::Appended { outcome: Outcome::Matched(_), .. } => {
            Caption::word(Topic::Acknowledgement, "ack")
        }
        // Every log matches at index 0, so this rejection can only mean that the leader's term is out of
        // date.
        Message::Appended { term, outcome: Outcome::Missing { prev: 0, .. }, .. } => {
            Caption::new(Topic::Refusal, format!("no, it’s term {term}"), "old term")
        }
        Message::Appended { .. } => Caption::new(Topic::Acknowledgement, "log differs", "no"),
        Message::Forward { request, .. } => Caption::request(request.call),
        Message::InstallSnapshot { .. } | Message::TimeoutNow { .. } | Message::Command { .. } => {
            return None;
        }
    })
}

fn append(term: u64, entries: &[Entry]) -> Caption {
    let operations = entries.iter().filter_map(|entry| match entry.what {
        What::Operation { op, call } => Some((op, call)),
        What::NoOp | What::Members(_) | What::Decision(_) => None,
    });
    let caption = match entries {
        [] => Caption::word(Topic::Routine, "heartbeat"),
        [Entry { what: What::NoOp, .. }] => {
            Caption::new(Topic::Plain, format!("I lead term {term}"), "I lead")
        }
        _ => crate::describe::replicated("append", operations.clone().map(|(_, call)| call)),
    };
    Caption { operations: operations.map(|(op, _)| op).collect(), ..caption }
}
