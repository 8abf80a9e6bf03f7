//! Lists the events of a diagram as sentences, in order, for screen readers.

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::time::Time;

use crate::record::Recording;
use crate::texts;
use crate::timestamps::{Stamped, stamp};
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
    let has_events = view.bands == Bands::Events;
    for message in view.arrows(recording).take(MOST_EVENTS) {
        let (from, to, text) = (name(message.from), name(message.to), view.say(&message.caption.text));
        if !has_events {
            events.push((message.sent, 3, texts::sends(&from, &text, &to)));
            events.extend(
                message.deliveries.iter().map(|(at, _)| (*at, 1, texts::receives(&to, &text, &from))),
            );
        }
        events.extend(message.lost.map(|(at, _)| (at, 4, texts::is_lost(&text, &from, &to))));
    }
    let circles = if has_events { stamp(recording, view) } else { Vec::new() };
    events.extend(
        circles.iter().take(MOST_EVENTS).map(|event| (event.at, 1, circle(recording, view, event, &circles))),
    );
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

/// Each circle is one item, so that a listener can count events. A receipt names its send, because messages may look alike.
fn circle(recording: &Recording, view: &View, event: &Stamped, all: &[Stamped]) -> String {
    let name = |endpoint| view.name(recording, endpoint);
    let (lane, send) = (name(event.lane), event.send.map(|index| &all[index]));
    let mut sentences = Vec::new();
    for message in view.arrows(recording) {
        let text = || view.say(&message.caption.text);
        if message.deliveries.iter().any(|(_, id)| Some(*id) == event.event) {
            sentences = vec![match send.filter(|send| !send.name.is_empty()) {
                Some(send) => texts::receives_from_event(&lane, text(), name(message.from), &send.name),
                None => texts::receives(&lane, text(), name(message.from)),
            }];
            break;
        } else if event.event.is_some() && (message.from, message.sent) == (event.lane, event.at) {
            sentences.push(texts::sends(&lane, text(), name(message.to)));
        }
    }
    if sentences.is_empty() {
        sentences.push(texts::local_step(&lane));
    }
    sentences.extend(view.timestamps.map(|kind| texts::timestamp_is(event.text(kind, &lane))));
    texts::event(&event.name, sentences.join(" "))
}
