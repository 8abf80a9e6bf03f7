//! The messages of the lock protocol, and their captions.

use netsplit_sim::ids::{OpId, Value};
use netsplit_sim::observe::caption::{Caption, Topic};
use netsplit_sim::protocol::{Answer, Label, Request};
use netsplit_sim::time::Time;

#[derive(Clone, Debug, Hash)]
pub enum Message {
    /// Carries the current time on the worker's monotonic clock.
    Acquire(Time),
    /// The lease lasts until this time on the worker's monotonic clock.
    Grant {
        token: u64,
        until: Time,
    },
    Release(u64),
    Write {
        token: u64,
        request: Request,
    },
    /// Storage's highest token is only for display.
    Outcome {
        request: Request,
        answer: Answer,
        highest: u64,
    },
    Forward(Request),
    /// Asks for the number that this addition changes.
    Read {
        token: u64,
        request: Request,
    },
    /// The response to the read with this token.
    Value {
        token: u64,
        op: OpId,
        value: Option<Value>,
    },
}

impl Message {
    pub(super) fn label(&self) -> Label {
        let (kind, op) = match self {
            Self::Acquire(_) => (0, None),
            Self::Grant { .. } => (1, None),
            Self::Release(_) => (2, None),
            Self::Write { request, .. } => (3, Some(request.op)),
            Self::Outcome { request, .. } => (4, Some(request.op)),
            Self::Forward(request) => (5, Some(request.op)),
            Self::Read { request, .. } => (6, Some(request.op)),
            Self::Value { op, .. } => (7, Some(*op)),
        };
        Label { kind, bytes: if op.is_some() { 64 } else { 24 }, op, version: None }
    }

    pub(super) fn caption(&self) -> Caption {
        match self {
            Self::Acquire(_) => Caption::word(Topic::Vote, "acquire"),
            Self::Grant { token, .. } => {
                Caption::new(Topic::Vote, format!("token {token}"), token.to_string())
            }
            Self::Release(_) => Caption::word(Topic::Plain, "release"),
            Self::Write { token, request } => {
                let caption = Caption::request(request.call);
                let (text, short) =
                    (format!("{} (token {token})", caption.text), format!("{} ({token})", caption.short));
                Caption { text, short, ..caption }
            }
            Self::Outcome { answer: Answer::Refused(_), highest, .. } => {
                Caption::new(Topic::Refusal, format!("no: seen {highest}"), "no")
            }
            Self::Outcome { .. } => Caption::word(Topic::Acknowledgement, "ok"),
            Self::Forward(request) => Caption::request(request.call),
            Self::Read { token, .. } => {
                Caption::new(Topic::Plain, format!("read (token {token})"), format!("read ({token})"))
            }
            Self::Value { value: Some(value), .. } => Caption::carrying("value", *value),
            Self::Value { value: None, .. } => Caption::new(Topic::Plain, "no value", "none"),
        }
    }
}
