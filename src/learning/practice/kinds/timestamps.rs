//! The Lamport or vector timestamp of an event, or its causal past. The broadcast protocol keeps both clocks while it plays the messages.

use netsplit_diagram::timestamps::{Stamped, Timestamps, stamp, vector};
use netsplit_diagram::view::Bands;
use netsplit_scenario::model::StepAction;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::time::Span;

use super::Cases;
use crate::draws::Draws;
use crate::figure::{Diagram, Figure};
use crate::question::{Choice, Field, Form, Question, Run};
use crate::script::{DELAY_MS, Script, node, node_id, record};
use crate::texts;

const NODES: [&str; 3] = ["Ada", "Bo", "Chie"];

/// Each event has a slot of its own, which lasts one delay of the network.
struct Message {
    ends: [usize; 2],
    sent: u64,
    received: Option<u64>,
}

pub(super) fn of_lamport_clock(draws: &mut Draws, cases: Cases) -> Question {
    let (diagram, events, asked) = draw_event(draws, cases);
    question(diagram, &events, &events[asked], Timestamps::Lamport)
}

pub(super) fn of_vector_clock(draws: &mut Draws, cases: Cases) -> Question {
    let (diagram, events, asked) = draw_event(draws, cases);
    question(diagram, &events, &events[asked], Timestamps::Vector)
}

pub(super) fn causal_past(draws: &mut Draws, _: Cases) -> Question {
    let (diagram, events, asked) = draw_event(draws, Cases::Diagnostic);
    let event = &events[asked];
    let mut others: Vec<_> = events.iter().filter(|other| other.lane != event.lane).collect();
    others.put_in_order_by_key(|other| other.name.as_bytes()[0]);
    let choice = |other: &Stamped| Choice {
        label: other.name.clone(),
        is_right: other.happened_before(event),
        ..Choice::default()
    };
    let mut solved = diagram.clone();
    solved.overlay.compared = vec![event.name.clone()];
    Question {
        given: texts::PAST_GIVEN.to_owned(),
        ask: texts::past_ask(&event.name),
        figure: Figure::Diagram(Box::new(diagram)),
        form: Form::Many(others.into_iter().map(choice).collect()),
        explanation: texts::past_explained(&event.name),
        runs: vec![Run::new(texts::CAUSAL_PAST, move || solved)],
    }
}

/// A run, its events, and the index of the event to ask about.
fn draw_event(draws: &mut Draws, cases: Cases) -> (Diagram, Vec<Stamped>, usize) {
    loop {
        let Some(diagram) = draw_run(draws) else { continue };
        let events = stamp(&diagram.recording, &diagram.view);
        let asked = events.len() - 1 - draws.below(3);
        let event = &events[asked];
        let (own, past) = (event.lane.node().map_or(0, |node| node.index()), event.past.iter().sum::<u64>());
        // The past is more than one chain, and lacks an event that is earlier by the clock.
        let is_diagnostic = event.time.lamport < past && past <= asked as u64;
        // Otherwise, counting the lane's own events would give the answer.
        if event.time.lamport > event.past[own] && past >= 5 && cases.allow(is_diagnostic) {
            return (diagram, events, asked);
        }
    }
}

/// `None` if a message is still in flight at the end, or an arrow would pass through another event.
fn draw_run(draws: &mut Draws) -> Option<Diagram> {
    let mut script = Script::new("broadcast", NODES);
    let (mut messages, mut lanes) = (Vec::<Message>::new(), Vec::new());
    let slots = draws.between(9, 11) as u64;
    for slot in 1..=slots {
        let in_flight: Vec<_> = (0..messages.len()).filter(|one| messages[*one].received.is_none()).collect();
        if draws.below(3) < in_flight.len() {
            let message = &mut messages[draws.pick(&in_flight)];
            message.received = Some(slot);
            lanes.push(message.ends[1]);
            let delay = Span::from_ms((slot - message.sent - 1) * DELAY_MS);
            if delay > Span::ZERO {
                // It has to come before the send, which is already in the script.
                script.edit(message.sent * DELAY_MS - 1, message.ends, "Note", MessageEdit::Delay(delay));
            }
            continue;
        }
        let pair = draws.distinct(2, NODES.len());
        let target = (!draws.one_in(3)).then(|| node_id(pair[1]));
        if target.is_some() {
            messages.push(Message { ends: [pair[0], pair[1]], sent: slot, received: None });
        }
        lanes.push(pair[0]);
        let command = if target.is_some() { "send" } else { "event" }.to_owned();
        script.step(slot * DELAY_MS, StepAction::Command { node: node_id(pair[0]), command, target });
    }
    for message in &messages {
        let twice_middle = message.sent + message.received?;
        let is_near = |(slot, lane): (u64, &usize)| *lane == 1 && twice_middle.abs_diff(2 * slot) <= 1;
        if !message.ends.contains(&1) && (1..).zip(&lanes).any(is_near) {
            return None;
        }
    }
    let mut diagram = record(&script.play((slots + 1) * DELAY_MS), 0, (0..NODES.len()).map(node));
    diagram.view.bands = Bands::Events;
    Some(diagram)
}

fn question(diagram: Diagram, events: &[Stamped], event: &Stamped, kind: Timestamps) -> Question {
    let is_vector = kind == Timestamps::Vector;
    let lane = diagram.view.name(&diagram.recording, event.lane);
    let previous = events.iter().rfind(|other| other.lane == event.lane && other.at < event.at);
    let start = if is_vector { vector(&[0; NODES.len()]) } else { "0".to_owned() };
    let before = previous.map_or(start, |previous| previous.text(kind, ""));
    let result = event.text(kind, "");
    let explanation = match (event.send.map(|send| events[send].text(kind, "")), is_vector) {
        (Some(carried), true) => texts::vector_receipt(lane, before, carried, result),
        (Some(carried), false) => texts::lamport_receipt(lane, before, carried, result),
        (None, true) => texts::vector_step(lane, before, result),
        (None, false) => texts::lamport_step(lane, before, result),
    };
    let mut solved = diagram.clone();
    (solved.view.timestamps, solved.overlay.compared) = (Some(kind), vec![event.name.clone()]);
    let (given, ask, fields) = if is_vector {
        let entries = NODES.iter().zip(&event.time.vector);
        let fields = entries.map(|(name, entry)| Field::whole(*name, "", *entry)).collect();
        (texts::VECTOR_GIVEN, texts::vector_ask(&event.name), fields)
    } else {
        let fields = vec![Field::whole(texts::LAMPORT_FIELD, "", event.time.lamport)];
        (texts::LAMPORT_GIVEN, texts::lamport_ask(&event.name), fields)
    };
    Question {
        given: given.to_owned(),
        ask,
        figure: Figure::Diagram(Box::new(diagram)),
        form: Form::Numbers(fields),
        explanation,
        runs: vec![Run::new(texts::ALL_TIMESTAMPS, move || solved)],
    }
}
