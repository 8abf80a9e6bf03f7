//! Tests the rules for the cards of the site's own chapters.

use super::*;
use crate::chapters::Book;
use crate::scene::Prediction;
use crate::terms::linked;

fn book() -> Book {
    Book::read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../static"))
        .unwrap_or_else(|problems| panic!("{problems:?}"))
}

/// Leaves out people's own scenes, which are in `static/scenes`.
fn is_ours(scene: &Scene) -> bool {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../static/scenes");
    scene.slug != "start"
        && expect_valid(pack::read_scenes(&folder)).iter().all(|own| own.scene.slug != scene.slug)
}

#[test]
fn every_card_ends_with_its_name_and_an_example() {
    for one in book().cards().filter(|one| is_ours(&one.card.main.scene)) {
        let example = &one.card.main.scene.example;
        assert!(
            linked(example).iter().any(|(_, link)| link.is_some()),
            "{}: no term in {example:?}",
            one.id()
        );
        assert!(example.matches(". ").count() >= 1, "{}: expected two sentences", one.id());
    }
}

#[test]
fn both_parts_of_a_card_share_their_takeaway_and_their_cast_but_not_their_prediction() {
    let book = book();
    let pairs = book
        .cards()
        .filter(|one| book.offers_deeper(one.card))
        .filter_map(|one| Some((&one.card.main.scene, &one.card.deeper.as_ref()?.scene)));
    let pairs: Vec<_> = pairs.filter(|(main, _)| is_ours(main)).collect();
    assert_eq!(pairs.len(), 11);
    for (main, deeper) in pairs {
        assert_eq!((&main.card, &main.example), (&deeper.card, &deeper.example));
        assert_ne!(main.predictions()[0].question, deeper.predictions()[0].question);
        let is_cast = |name: &String| ["Ada", "Bo", "Chie"].contains(&name.as_str());
        assert!(deeper.names.clients.iter().all(is_cast), "{}", deeper.slug);
    }
}

#[test]
#[ignore = "slow"]
fn a_prediction_is_a_question_with_exactly_one_right_answer() {
    for scene in scenes().iter().filter(|scene| is_ours(scene) && !scene.is_play) {
        let predictions = scene.predictions();
        assert!(!predictions.is_empty(), "{} has no prediction", scene.slug);
        let mut right = vec![Vec::new(); predictions.len()];
        play(scene, 0, |player| {
            let dialogue = player.dialogue();
            let asked = predictions.iter().position(|one| std::ptr::eq(one.answers, dialogue.answers()));
            if let Some(index) = asked.filter(|_| player.bet_won().is_some()) {
                right[index] =
                    dialogue.answers().iter().map(|answer| dialogue.holds(&answer.right)).collect();
            }
        });
        for (Prediction { key, question, answers }, right) in predictions.into_iter().zip(right) {
            assert!(question.ends_with('?') && answers.len() >= 2, "{key}: {question}");
            assert_eq!(right.iter().filter(|is_right| **is_right).count(), 1, "{key}: {right:?}");
        }
    }
}

#[test]
fn a_reader_can_continue_after_trying_one_option_and_a_clicker_tries_them_all() {
    let text = "title = 't'\nrun = { protocol.name = 'quorum', nodes = [{ name = 'oslo' }] }\n\
        knobs.options = [{ say = 'A' }, { say = 'B' }]\nbeats = [{ try = true, say = 'Tried.' }, { say = 'Done.' }]";
    let scene = toml_tree::read(text).and_then(|tree| scene("t.toml", &tree)).expect("a scene");
    let mut player = Player::new(Rc::new(scene), &COURSE);
    player.press(Press::Try(1));
    player.settle();
    assert!(player.buttons().iter().any(|button| button.press == Press::Go));
    assert_eq!(player.next_press(), Some(Press::Try(0)));
}

#[test]
fn a_longer_timeout_never_raises_more_false_alarms() {
    let scene =
        scenes().into_iter().find(|scene| scene.slug == "patience" && !scene.is_play).expect("it is there");
    let mut player = Player::new(Rc::clone(&scene), &COURSE);
    while !player.can_slide() {
        player.press(Press::Go);
        player.settle();
    }
    let mut counts = Vec::new();
    for option in 0..scene.knobs[0].options.len() {
        player.press(Press::Try(option));
        let count: usize = player.dialogue().render("{false_alarms}").parse().expect("a number");
        assert!(
            count < 2 || texts(&picture(&player, true).shapes).contains(&format!("{count} false alarms"))
        );
        counts.push(count);
    }
    assert!(counts.is_sorted_by(|a, b| a >= b) && counts[0] > counts[counts.len() - 1], "{counts:?}");
}

#[test]
fn a_mark_is_in_the_last_row_that_its_value_reaches() {
    let book = book();
    let scene =
        &book.scenes.iter().find(|one| one.scene.slug == "a-year-in-a-minute").expect("it is there").scene;
    let table = scene.table.as_ref().expect("the table of nines");
    let measured = [("one", 0.9), ("two", 0.8), ("three", 0.989)];
    let marks = |row| {
        table.marks_in(row, &|measure| Some(measured.iter().find(|(beat, _)| *beat == measure.beat)?.1))
    };
    assert_eq!([0, 1, 2].map(marks), [vec!["2 nodes"], vec!["1 node", "3 nodes"], vec![]]);
}
