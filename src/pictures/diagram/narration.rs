//! Lists the events of a diagram as sentences, in order, for screen readers.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::time::Time;

use crate::record::Recording;
use crate::texts;
use crate::timestamps::stamp;
use crate::view::{Bands, View};

/// A longer list would be of no use to a listener.
const MOST_EVENTS: usize = 200;

pub fn events(recording: &Recording, view: &View) -> Vec<String> {
    // The number orders the events of one instant: a cause comes before its effects.
    let mut events: Vec<(Time, u8, String)> = Vec::new();
    let name = |endpoint| view.name(recording, endpoint);
    for operation in view.operations(recording).take(MOST_EVENTS) {
        let (client, call) = (name(operation.client.into()), view.say(&operation.text));
        events.push((operation.invoked, 0, texts::calls(&client, &call)));
        if let Some(result) = &operation.result {
            events.push((result.at, 2, texts::returns(client, call, view.say(&result.text))));
        }
    }
    for message in view.arrows(recording).take(MOST_EVENTS) {
        let (from, to, text) = (name(message.from), name(message.to), view.say(&message.caption.text));
        events.push((message.sent, 3, texts::sends(&from, &text, &to)));
        events.extend(message.deliveries.iter().map(|(at, _)| (*at, 1, texts::receives(&to, &text, &from))));
        events.extend(message.lost.map(|(at, _)| (at, 4, texts::is_lost(&text, &from, &to))));
    }
    let has_events = view.bands == Bands::Events;
    for event in has_events.then(|| stamp(recording, view)).into_iter().flatten() {
        let lane = name(event.lane);
        let stamped = |kind| texts::stamped_event(&event.name, &lane, event.text(kind, &lane));
        events.push((event.at, 2, view.timestamps.map_or_else(|| texts::event(&event.name, &lane), stamped)));
    }
    for node in view.lanes.iter().filter_map(|lane| lane.node().filter(|_| !has_events)) {
        let mut last = None;
        for state in recording.states[node.index()].iter().take(MOST_EVENTS) {
            let text = view.band(recording, state).texts.into_iter().next();
            if let Some(text) = text.as_ref().filter(|_| text != last) {
                events.push((state.since, 2, texts::state_is(name(node.into()), text)));
            }
            last = text;
        }
    }
    for partition in &recording.partitions {
        let links = partition.cuts.iter().filter(|(a, b)| a.node().and(b.node()).is_some());
        let links: Vec<_> = links.take(6).map(|(a, b)| texts::link_cut(name(*a), name(*b))).collect();
        let what = if links.is_empty() { texts::PARTITION.to_owned() } else { links.join(", ") };
        events.push((partition.from.max(recording.scope.from), 0, texts::partition_begins(what)));
        if recording.partitions.iter().all(|next| next.from != partition.to) {
            events.push((partition.to, 0, texts::HEALS.to_owned()));
        }
    }
    events.retain(|(at, ..)| (recording.scope.from..=view.now.min(view.to)).contains(at));
    events.put_in_order_by_key(|(at, order, _)| (*at, *order));
    let events = events.into_iter().take(MOST_EVENTS).map(|(at, _, text)| texts::at(view.time(at), text));
    events
        .chain(view.state_picture.into_iter().flat_map(|picture| picture.sentences(recording, view)))
        .collect()
}
