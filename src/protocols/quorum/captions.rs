//! The words on the arrows of a space-time diagram.

use netsplit_sim::observe::caption::{Caption, Topic};
use netsplit_sim::time::Time;

use super::content::{Content, Siblings};
use super::message::Message;
use crate::describe::value_name;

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
        Message::Repair(_, content) => carrying("repair", content)?,
        Message::Handoff(_, content) => carrying("hand off", content)?,
        Message::Stored(..) | Message::Taken(..) => Caption::word(Topic::Acknowledgement, "ack"),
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

/// The siblings and their version vector, such as `v1 and v2 [n1:1 n2:1]`.
pub(super) fn with_vector(siblings: &Siblings) -> Option<Caption> {
    let names: Vec<_> = siblings.values.iter().map(|sibling| value_name(sibling.cell.value)).collect();
    let (short, value) = (names.join(" and "), siblings.values.last()?.cell.value);
    let caption = Caption::new(Topic::Plain, format!("{short} [{}]", siblings.seen.describe()), short);
    Some(Caption { value: (names.len() == 1).then_some(value), ..caption })
}
