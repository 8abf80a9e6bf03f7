//! The words on the arrows and lanes of a space-time diagram.

use netsplit_sim::ids::Endpoint;
use netsplit_sim::observe::caption::{Caption, Lane, Topic};

use super::{Flaw, Lock, Message, Phase};
use crate::prelude::*;

pub(super) fn caption(message: &Message) -> Caption {
    match message {
        Message::Acquire(_) => Caption::word(Topic::Vote, "acquire"),
        Message::Grant { token, .. } => {
            Caption::new(Topic::Vote, format!("token {token}"), token.to_string())
        }
        Message::Release(_) => Caption::word(Topic::Plain, "release"),
        Message::Write { token, request } => {
            let caption = Caption::request(request.call);
            let (text, short) =
                (format!("{} (token {token})", caption.text), format!("{} ({token})", caption.short));
            Caption { text, short, ..caption }
        }
        Message::Outcome { answer: Answer::Refused(_), highest, .. } => {
            Caption::new(Topic::Refusal, format!("no: seen {highest}"), "no")
        }
        Message::Outcome { .. } => Caption::word(Topic::Acknowledgement, "ok"),
        Message::Forward(request) => Caption::request(request.call),
        Message::Read { token, .. } => {
            Caption::new(Topic::Plain, format!("read (token {token})"), format!("read ({token})"))
        }
        Message::Value { value: Some(value), .. } => Caption::carrying("value", *value),
        Message::Value { value: None, .. } => Caption::new(Topic::Plain, "no value", "none"),
    }
}

impl Lock {
    pub(super) fn lane(&self, key: Key) -> Lane {
        // Storage that ignores tokens shows only its value.
        let stored =
            self.disk.machine.get(key).filter(|_| self.settings.flaw != Flaw::IgnoresTokens).map(|cell| {
                let caption = Caption::carrying("", cell.value);
                Caption { text: format!("{} (token {})", caption.short, self.disk.highest.get()), ..caption }
            });
        Lane { caption: stored.or(self.service_caption()).or(self.worker_caption()), ..Lane::default() }
    }

    fn worker_caption(&self) -> Option<Caption> {
        match self.phase {
            Phase::Idle => None,
            Phase::Acquiring => Some(Caption::new(Topic::Plain, "waits for lock", "waits")),
            Phase::Reading(token) | Phase::Preparing(token) | Phase::Writing(token) => Some(Caption::new(
                Topic::Vote,
                format!("holds lock, token {token}"),
                format!("holds {token}"),
            )),
        }
    }

    fn service_caption(&self) -> Option<Caption> {
        let (token, worker) = self.lease.and(self.disk.granted.get())?;
        let worker = Endpoint::from(worker);
        Some(Caption::new(
            Topic::Vote,
            format!("lease for {worker} (token {token})"),
            format!("lease {token}"),
        ))
    }
}
