//! The facts with which a protocol describes a node's state, in words.

use netsplit_sim::frame::{Fact, Shape};

use super::{Names, key, value};

/// A fact's text followed by its shape, such as `accepted v3 (5)`.
pub fn fact(fact: &Fact, names: &Names) -> String {
    format!("{} {}", fact.text, shape(&fact.shape, names)).trim().to_owned()
}

pub fn shape(shape: &Shape, names: &Names) -> String {
    match shape {
        Shape::None => String::new(),
        Shape::Node(node) => names.node(*node).to_owned(),
        Shape::Lock(locked) => key(*locked),
        Shape::Counters(counters) => {
            let counters =
                counters.iter().map(|counter| format!("{}:{}", names.node(counter.node), counter.count));
            counters.collect::<Vec<_>>().join(" ")
        }
        Shape::Replies(replies) => {
            format!("{}/{}", replies.iter().filter(|(_, has_replied)| *has_replied).count(), replies.len())
        }
        Shape::Tally(has, needs) => format!("{has}/{needs}"),
        Shape::Position { number, of, .. } => super::texts::position_in_chain(number, of),
        Shape::Token(number) | Shape::Minimum(number) => number.to_string(),
        Shape::Proposal { number, value: proposed } => format!("{} ({number})", value(*proposed)),
        Shape::HeldBack(messages) => messages.to_string(),
    }
}
