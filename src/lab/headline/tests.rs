//! The sentence says what was chosen, and what was done on the stage.

use super::*;
use crate::examples::{ALL, WELCOME, place_of};
use crate::tests::{lab, play_on};

fn said(lab: &Lab) -> String {
    lab.headline().into_iter().map(|part| part.text).collect()
}

fn begun(title: &str, ms: u64) -> Lab {
    let mut lab = lab();
    lab.choose_example(place_of(title));
    play_on(&mut lab, ms);
    lab
}

fn choose(lab: &mut Lab, word: Word, says: &str) {
    let choices = lab.choices(word);
    let found = choices.iter().position(|choice| choice.says == says);
    let all: Vec<&String> = choices.iter().map(|choice| &choice.says).collect();
    lab.choose_word(word, found.unwrap_or_else(|| panic!("{says} is not among {all:?}")));
    crate::tests::settle(lab);
}

#[test]
fn every_example_has_a_sentence_and_choices_that_run() {
    for (number, example) in ALL.iter().enumerate() {
        let mut lab = lab();
        lab.choose_example(number);
        play_on(&mut lab, 100);
        for word in [Word::Machines, Word::Places, Word::Rule, Word::Event] {
            if lab.headline().iter().all(|part| part.word != Some(word)) {
                continue;
            }
            for choice in 0..lab.choices(word).len() {
                let mut lab = self::lab();
                lab.choose_example(number);
                play_on(&mut lab, 100);
                let says = lab.choices(word)[choice].says.clone();
                lab.choose_word(word, choice);
                play_on(&mut lab, 100);
                let sentence = said(&lab);
                assert!(sentence.contains(&says), "{}: {says} is missing in {sentence}", example.title);
                assert!(
                    lab.page.notices.iter().all(|notice| notice.tone != crate::state::Tone::Bad),
                    "{says}"
                );
            }
        }
    }
}

#[test]
fn a_cut_cable_is_told_and_another_rule_keeps_it() {
    let mut lab = begun(WELCOME, 500);
    assert_eq!(
        said(&lab),
        "Three machines on three continents keep the same list. Every copy must answer. Then nothing happens."
    );
    lab.toggle_link(NodeId(0).into(), NodeId(1).into());
    play_on(&mut lab, 1_000);
    assert!(said(&lab).ends_with("Then the line between Ashburn and London is cut."), "{}", said(&lab));
    assert!(lab.sentences().iter().any(|sentence| sentence.bad));
    let now = lab.run.session.now();
    choose(&mut lab, Word::Rule, "The majority decides.");
    play_on(&mut lab, 3_000);
    assert!(lab.run.session.now() > now);
    assert!(said(&lab).contains("The majority decides. Then the line"), "{}", said(&lab));
    let answered = |lab: &Lab| lab.ended()[1];
    let before = answered(&lab);
    play_on(&mut lab, 1_000);
    assert!(answered(&lab) > before, "the majority goes on");
}

#[test]
fn one_event_takes_the_place_of_another_at_the_same_moment() {
    let mut lab = begun("Raft over three continents", 2_000);
    let at = lab.run.session.now();
    choose(&mut lab, Word::Event, "Tokyo is cut off");
    play_on(&mut lab, 500);
    choose(&mut lab, Word::Event, "London is cut off");
    let script = &lab.run.session.scenario().script;
    assert_eq!(script.len(), 1);
    assert_eq!(script[0].at, at);
    choose(&mut lab, Word::Event, "nothing happens");
    assert!(lab.run.session.scenario().script.is_empty());
    lab.undo();
    assert!(said(&lab).ends_with("Then London is cut off."));
}

#[test]
fn a_larger_cluster_keeps_what_happened_to_a_city() {
    let mut lab = begun(WELCOME, 1_000);
    choose(&mut lab, Word::Event, "Tokyo is cut off");
    choose(&mut lab, Word::Machines, "Five machines");
    play_on(&mut lab, 1_500);
    assert!(said(&lab).starts_with("Five machines on three continents keep the same list. Every copy"));
    assert!(said(&lab).ends_with("Then Tokyo is cut off."), "{}", said(&lab));
}

#[test]
fn no_word_gets_around_a_lock() {
    let mut lab = begun(WELCOME, 0);
    let locked = Scenario { locked: Lock::ALL.into_iter().collect(), ..lab.run.session.scenario().clone() };
    lab.load(locked.clone());
    for word in [Word::Machines, Word::Places, Word::Rule, Word::Event] {
        lab.choose_word(word, 1);
        assert!(*lab.run.session.scenario() == locked, "{word:?}");
    }
}

#[test]
fn a_site_without_machines_is_not_where_the_machines_are() {
    let mut scenario = layouts::dealt("raft", layouts::THREE_CONTINENTS, 3);
    scenario.relocate(NodeId(0).into(), netsplit_sim::ids::SiteId(1));
    assert_eq!((scenario.sites.len(), places(&scenario).as_str()), (3, "in London and Tokyo"));
}
