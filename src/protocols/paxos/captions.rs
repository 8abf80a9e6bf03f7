//! The words on the arrows of a space-time diagram.

use netsplit_sim::observe::caption::{Caption, Topic};

use super::{Body, Message};
use crate::parts::store::Cell;

pub(super) fn caption(message: &Message) -> Caption {
    let numbered = |topic, verb: &str| Caption::new(topic, format!("{verb} {}", message.number), verb);
    match message.body {
        Body::Prepare => numbered(Topic::Vote, "prepare"),
        Body::Promise(None) => numbered(Topic::Vote, "promise"),
        Body::Promise(Some(accepted)) => {
            let verb = format!("promise {}, accepted", message.number);
            let short = proposal_caption("has", accepted).text;
            Caption { topic: Topic::Vote, short, ..proposal_caption(&verb, accepted) }
        }
        Body::Accept(cell) => Caption::carrying(&format!("accept {}:", message.number), cell.value),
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

/// The caption of an accepted proposal, such as `accepted v1 (2)`. The number decides which value a later proposer adopts.
pub(super) fn proposal_caption(verb: &str, (number, cell): (u64, Cell)) -> Caption {
    let caption = Caption::carrying(verb, cell.value);
    Caption { text: format!("{} ({number})", caption.text), ..caption }
}
