//! The words on the arrows and lanes of a space-time diagram.

use netsplit_sim::ids::Endpoint;
use netsplit_sim::observe::caption::{Caption, Lane, Topic};

use super::Gossip;
use super::data::{Data, Object, Slot};
use super::message::{Message, News};
use crate::parts::crdt::pn_counter::PnCounter;
use crate::prelude::*;

/// With more entries than this, a counter doesn't fit on an arrow or a lane.
const MOST_ENTRIES: usize = 3;

impl Gossip {
    pub(super) fn lane(&self, key: Key) -> Lane {
        let Some(Object::Counter(counter)) = self.disk.get(Slot { data: Data::Counter, key }) else {
            return Lane::default();
        };
        Lane { caption: entries(counter), ..Lane::default() }
    }
}

/// A counter's entries, such as `n1: 5, n2: 4`.
fn entries(counter: &PnCounter) -> Option<Caption> {
    let counts = || {
        counter
            .contributions()
            .map(|(actor, of)| (Endpoint::from(actor.node), (of.added as i64).wrapping_sub(of.taken as i64)))
    };
    let named: Vec<_> = counts().map(|(node, count)| format!("{node}: {count}")).collect();
    let plain: Vec<_> = counts().map(|(_, count)| count.to_string()).collect();
    let plain = if plain.len() == 1 { named.clone() } else { plain };
    (1..=MOST_ENTRIES)
        .contains(&named.len())
        .then(|| Caption::new(Topic::Plain, named.join(", "), plain.join(", ")))
}

pub(super) fn caption(message: &Message) -> Option<Caption> {
    Some(match message {
        Message::News(News { objects, .. }) | Message::Rumors { objects, .. } if !objects.is_empty() => {
            let operations = objects.iter().flat_map(|(_, object)| object.operations()).collect();
            let caption = match &objects[..] {
                [(_, Object::Counter(counter))] => entries(counter),
                _ => None,
            };
            Caption { operations, ..caption.unwrap_or_else(|| Caption::word(Topic::Plain, "update")) }
        }
        Message::Heard(_) => Caption::word(Topic::Acknowledgement, "ack"),
        _ => Caption::new(Topic::Routine, "anything new?", "new?"),
    })
}
