//! Checks that the words for screen readers are enough to answer every variant.

use std::collections::BTreeMap;

use netsplit_test_seeds::scaled;

use super::generate;
use crate::figure::{Figure, Mark};
use crate::kinds::KINDS;
use crate::question::{Question, joined};

fn spoken(question: &Question) -> String {
    let figure = match &question.figure {
        Figure::Table(table) => joined(table.rows.iter().map(|row| table.spoken(row)), "\n"),
        Figure::Map(map) => {
            map.description.clone() + &joined(map.events.iter().flat_map(|one| [&one.time, &one.text]), " ")
        }
        Figure::Diagram(diagram) => diagram.events().join("\n"),
    };
    let choices = joined(question.choices().iter().map(|choice| &choice.label), "\n");
    format!("{} {}\n{figure}\n{choices}", question.given, question.ask)
}

#[test]
#[ignore = "slow"]
fn questions_that_sound_alike_have_the_same_answer() {
    for variant in KINDS.iter().flat_map(|kind| kind.variants) {
        let mut answers = BTreeMap::new();
        for seed in 0..scaled(100_u64) {
            let question = generate(variant.id, seed);
            let words = spoken(&question);
            if let Figure::Map(map) = &question.figure {
                // Identical machines are described together, without their names.
                let is_named = |mark: &&Mark| !mark.text.starts_with("Machine") && mark.text != "Shop";
                for mark in map.marks.iter().filter(is_named) {
                    let mut parts = mark.text.split([' ', ',']);
                    assert!(
                        parts.all(|part| words.contains(part)),
                        "“{}” is missing from {words}",
                        mark.text
                    );
                }
            }
            let answer = answers.entry(words.clone()).or_insert_with(|| question.answer());
            assert_eq!(*answer, question.answer(), "{words}");
        }
    }
}

#[test]
fn counting_the_spoken_events_gives_the_lamport_timestamp() {
    for seed in 0..10 {
        let question = generate("lamport", seed);
        let Figure::Diagram(diagram) = &question.figure else { panic!("expected a diagram") };
        let events = diagram.events();
        // Both the nodes' clocks and the events' timestamps, by name.
        let mut times = BTreeMap::<&str, u64>::new();
        for event in &events {
            let (_, rest) = event.split_once("Event ").expect("every item is an event");
            let words: Vec<_> = rest.split([' ', ':', '.']).filter(|word| !word.is_empty()).collect();
            let carried = if words[2] == "receives" { times[words[words.len() - 1]] } else { 0 };
            let time = carried.max(times.get(words[1]).copied().unwrap_or(0)) + 1;
            times.extend([(words[0], time), (words[1], time)]);
        }
        let asked = question.ask.trim_end_matches('?').rsplit(' ').next().expect("it names an event");
        assert_eq!(times[asked].to_string(), question.fields()[0].answer(), "{events:#?}");
    }
}
