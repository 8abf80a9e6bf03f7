//! The messages of Paxos, and their captions.

use netsplit_sim::ids::{Key, OpId, Value};
use netsplit_sim::observe::caption::{Caption, Topic};
use netsplit_sim::protocol::Label;

use crate::parts::store::Cell;

#[derive(Clone, Copy, Debug, Hash)]
pub struct Message {
    pub key: Key,
    /// The number of the proposal that the message is about.
    pub number: u64,
    /// The request that started the proposal. It is only for display.
    pub op: OpId,
    pub body: Body,
}

#[derive(Clone, Copy, Debug, Hash)]
pub enum Body {
    Prepare,
    /// Carries the last proposal that the acceptor accepted, and its number.
    Promise(Option<(u64, Cell)>),
    Accept(Cell),
    /// The value is only for display.
    Accepted(Value),
    /// Carries the higher number that the acceptor has promised.
    Reject(u64),
    Chosen(Cell),
    Query,
    /// Whether the acceptor has accepted a proposal.
    Report(bool),
}

impl Message {
    pub(super) fn label(&self) -> Label {
        let (kind, cell) = match self.body {
            Body::Prepare => (0, None),
            Body::Promise(accepted) => (1, accepted.map(|(_, cell)| cell)),
            Body::Accept(cell) => (2, Some(cell)),
            Body::Accepted(_) => (3, None),
            Body::Reject(_) => (4, None),
            Body::Chosen(cell) => (5, Some(cell)),
            Body::Query => (6, None),
            Body::Report(_) => (7, None),
        };
        let bytes = if cell.is_some() { 64 } else { 32 };
        Label { kind, bytes, op: Some(self.op), version: cell.map(|cell| (self.key, cell.version)) }
    }

    pub(super) fn caption(&self) -> Caption {
        let numbered = |topic, verb: &str| Caption::new(topic, format!("{verb} {}", self.number), verb);
        match self.body {
            Body::Prepare => numbered(Topic::Vote, "prepare"),
            Body::Promise(None) => numbered(Topic::Vote, "promise"),
            Body::Promise(Some(accepted)) => {
                let verb = format!("promise {}, accepted", self.number);
                let short = proposal_caption("has", accepted).text;
                Caption { topic: Topic::Vote, short, ..proposal_caption(&verb, accepted) }
            }
            Body::Accept(cell) => Caption::carrying(&format!("accept {}:", self.number), cell.value),
            Body::Accepted(value) => {
                Caption { value: Some(value), ..numbered(Topic::Acknowledgement, "accepted") }
            }
            Body::Reject(promised) => Caption::new(Topic::Refusal, format!("no: promised {promised}"), "no"),
            Body::Chosen(cell) => Caption::carrying("chosen", cell.value),
            Body::Query => Caption::word(Topic::Plain, "query"),
            Body::Report(has_accepted) => {
                Caption::word(Topic::Plain, if has_accepted { "not empty" } else { "empty" })
            }
        }
    }
}

/// The caption of an accepted proposal, such as `accepted v1 (2)`. The number decides which value a later proposer adopts.
pub(super) fn proposal_caption(verb: &str, (number, cell): (u64, Cell)) -> Caption {
    let caption = Caption::carrying(verb, cell.value);
    Caption { text: format!("{} ({number})", caption.text), ..caption }
}
