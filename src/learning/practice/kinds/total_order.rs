//! The updates that a node has delivered under total order broadcast. The simulator delays the sequencer's messages.

use netsplit_sim::faults::edit::MessageEdit;
use netsplit_sim::time::Span;

use super::delivery::deliveries;
use super::{Cases, first_accepted};
use crate::draws::Draws;
use crate::figure::{Cell, Figure, Row, Table};
use crate::question::{Choice, Form, Question, Run};
use crate::script::{DELAY_MS, NEVER_MS, Script, node, record, value_words, write};
use crate::texts;

/// The first is the sequencer.
const NODES: [&str; 2] = ["London", "Tokyo"];
/// In the order of their arrival. The last one is still in flight.
const UPDATES: [&str; 5] = ["A", "B", "C", "D", "E"];
const ARRIVED: usize = UPDATES.len() - 1;
const STEP_MS: u64 = 20;

pub(super) fn generate(draws: &mut Draws, _: Cases) -> Question {
    // By update: its place in the sequence.
    let places = first_accepted(|| {
        let places = draws.distinct(UPDATES.len(), UPDATES.len());
        let missing = places[ARRIVED];
        // One update is still held back, and another was held back and then delivered.
        (missing < ARRIVED && !places.iter().filter(|place| **place < missing).is_sorted()).then_some(places)
    });
    let mut script = Script::new("broadcast", NODES);
    script.set_choice("delivery", "total");
    script.add_clients();
    let arrival_ms = |update: usize| (UPDATES.len() + 2 + update) as u64 * STEP_MS;
    for (update, place) in places.iter().enumerate() {
        let at = (*place as u64 + 1) * STEP_MS;
        let late = if update < ARRIVED { arrival_ms(update) - at - 2 * DELAY_MS } else { NEVER_MS };
        script.edit(at, [0, 1], "Broadcast", MessageEdit::Delay(Span::from_ms(late)));
        script.call(at, 0, write(update + 1));
    }
    let session = script.play(arrival_ms(ARRIVED));
    let delivered = deliveries(&session, 1);
    let choice = |update: usize| Choice {
        label: UPDATES[update].to_owned(),
        is_right: delivered.contains(&places[update]),
        ..Choice::default()
    };
    let row = |update: usize| Row {
        name: UPDATES[update].to_owned(),
        cells: vec![Cell::plain(places[update] + 1), Cell::plain(texts::delay(arrival_ms(update) - STEP_MS))],
        choice: Some(update),
        ..Row::default()
    };
    let run = Run::new(texts::THE_UPDATES, move || {
        let mut diagram = record(&session, STEP_MS, [0, 1].map(node));
        diagram.recording.messages.retain(|message| !message.deliveries.is_empty());
        diagram.view.words = value_words(UPDATES);
        diagram
    });
    let headings = texts::ARRIVAL_HEADINGS.map(str::to_owned).to_vec();
    Question {
        given: texts::TOTAL_ORDER_GIVEN.to_owned(),
        ask: texts::TOTAL_ORDER_ASK.to_owned(),
        figure: Figure::Table(Table { headings, rows: (0..ARRIVED).map(row).collect() }),
        form: Form::Many((0..ARRIVED).map(choice).collect()),
        explanation: texts::total_order_explained(places[ARRIVED] + 1),
        runs: vec![run.with_note(texts::IN_FLIGHT)],
    }
}
