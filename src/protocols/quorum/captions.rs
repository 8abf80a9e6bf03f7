//! The words on the arrows and lanes of a space-time diagram.

use netsplit_sim::observe::caption::{Caption, Lane, Topic};
use netsplit_sim::protocol::{SessionToken, Token};
use netsplit_sim::time::Time;

use super::content::{Content, Siblings};
use super::{Message, Quorum, ring};
use crate::describe::value_name;
use crate::parts::version_vector::Seen;
use crate::prelude::*;

impl Quorum {
    pub(super) fn lane(&self, key: Key) -> Lane {
        let waits = self.delayed.values().any(|delayed| delayed.request.call.key() == key);
        let caption = match self.disk.copies.get(&key) {
            _ if waits => Some(Caption::new(Topic::Plain, "commit wait", "wait")),
            Some(Content::Siblings(siblings)) => with_vector(siblings),
            _ => None,
        };
        let tree = self.trees.as_ref().map(|trees| trees.levels(ring::start(key, self.nodes)));
        Lane { caption, tree: tree.unwrap_or_default(), ..Lane::default() }
    }
}

pub(super) fn caption(message: &Message) -> Option<Caption> {
    let carrying = |verb, content: &Content| content.newest().map(|cell| Caption::carrying(verb, cell.value));
    Some(match message {
        Message::Store { content: Content::Stamped(cell), owner: None, .. } => {
            let caption = Caption::carrying("store", cell.value);
            let time = Time(cell.version.counter).as_ms().round();
            Caption {
                text: format!("{} (time {time})", caption.short),
                short: format!("{} ({time})", caption.short),
                ..caption
            }
        }
        Message::Store { content: Content::Siblings(siblings), owner: None, .. } => with_vector(siblings)?,
        Message::Store { content, .. } => carrying("hint", content)?,
        Message::Fetched(_, Some(content)) => carrying("has", content)?,
        Message::Repair { content, .. } => carrying("repair", content)?,
        Message::Handoff(_, content) => carrying("hand off", content)?,
        Message::Stored(..) | Message::Repaired(..) | Message::Taken(..) => {
            Caption::word(Topic::Acknowledgement, "ack")
        }
        Message::Fetch(..) => Caption::word(Topic::Plain, "read"),
        Message::Fetched(_, None) => Caption::word(Topic::Plain, "empty"),
        Message::Trees(places) if places.iter().all(|(place, _)| place.level == 0) => {
            Caption::new(Topic::Routine, "root hashes", "roots")
        }
        Message::Trees(places) => Caption::new(Topic::Plain, format!("{} hashes", places.len()), "hashes"),
        Message::Leaves(_) => Caption::word(Topic::Plain, "keys"),
        Message::Exchange(gives, _) => match &gives[..] {
            [] => Caption::new(Topic::Plain, "send them", "send"),
            [(_, content)] => carrying("repair", content)?,
            _ => Caption::new(Topic::Plain, format!("repair {} keys", gives.len()), "repair"),
        },
        Message::Forward(..) | Message::Forwarded(..) => return None,
    })
}

/// A write with the vector that its client sends back, such as `write v2 with [n1:1]`.
pub(super) fn request(call: Call, token: &Token) -> Option<Caption> {
    let has_vector = call.writes().is_some() && SessionToken::from_token(Some(token)).is_empty();
    has_vector.then(|| {
        let (plain, vector) = (Caption::request(call), format!("[{}]", Seen::from_token(token).describe()));
        Caption { text: format!("{} with {vector}", plain.text), short: vector, ..plain }
    })
}

/// Each sibling's own version vector. A replica stores only the join of these vectors, and a dot for each sibling. So they
/// are known only if every sibling is its node's first write, and replaced nothing.
fn own_vectors(siblings: &Siblings) -> Option<String> {
    let (mut dots, mut texts) = (Seen::default(), Vec::new());
    for sibling in siblings.values.iter().filter(|sibling| sibling.dot.counter == 1) {
        dots.insert(sibling.dot);
        texts.push(format!("{} [{}]", value_name(sibling.cell.value), sibling.dot.describe()));
    }
    dots.covers(&siblings.seen).then(|| texts.join(" and "))
}

/// The siblings with their own vectors, such as `v1 [n1:1] and v2 [n2:1]`, or else with their joint one.
pub(super) fn with_vector(siblings: &Siblings) -> Option<Caption> {
    let names: Vec<_> = siblings.values.iter().map(|sibling| value_name(sibling.cell.value)).collect();
    let (short, value) = (names.join(" and "), siblings.values.last()?.cell.value);
    let text = own_vectors(siblings).unwrap_or_else(|| format!("{short} [{}]", siblings.seen.describe()));
    let caption = Caption::new(Topic::Plain, text, short);
    Some(Caption { value: (names.len() == 1).then_some(value), ..caption })
}
