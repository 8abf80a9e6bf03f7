//! Checks the rules for predictions, set-ups and buttons in the book's scenes.

mod cluster;
mod links;
mod names;
mod protocols;

use std::path::{Path, PathBuf};
use std::rc::Rc;

use netsplit_scenario::link::{self, packing};

use super::bundle::COURSE;
use super::playthrough::Playthrough;
use crate::chapters::Book;
use crate::cluster::Guide;
use crate::diagram::DiagramPlayer;
use crate::scene::{Cue, Stage, pack};
use crate::slider::SliderPlayer;
use crate::theatre::picture::picture;
use crate::{Performer, Player, Press, Scene};
use cluster::ClusterPlayer;

const MOST_WORDS: usize = 25;
const MOST_IN_A_ROW: usize = 3;

fn content() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../static")
}

/// In the order of the book, each with whether it is a “Go deeper” part. People's own scenes are left out.
fn book() -> Vec<(Rc<Scene>, bool)> {
    let book = Book::read(&content()).expect("a valid book");
    let own = pack::read_scenes(&content().join("scenes")).expect("valid scenes");
    let mut scenes = Vec::new();
    for one in book.cards().filter(|one| own.iter().all(|own| own.scene.slug != one.id())) {
        scenes.push((Rc::new(one.card.main.scene.clone()), false));
        scenes.extend(one.card.deeper.as_ref().map(|deeper| (Rc::new(deeper.scene.clone()), true)));
    }
    assert!(scenes.len() > 80);
    scenes
}

/// The slider stage has its own tests of these rules.
fn scenes() -> impl Iterator<Item = Rc<Scene>> {
    book().into_iter().map(|(scene, _)| scene).filter(|scene| scene.stage != Stage::Slider)
}

fn start(scene: &Rc<Scene>) -> Box<dyn Performer> {
    let own = Rc::clone(scene);
    match scene.stage {
        Stage::Theatre => Box::new(Player::new(own, &COURSE)),
        Stage::Cluster => Box::new(ClusterPlayer::new(own, &COURSE)),
        Stage::Diagram => Box::new(DiagramPlayer::new(own, &COURSE)),
        Stage::Slider => Box::new(SliderPlayer::new(crate::slider::tests::scene(&scene.slug), &COURSE)),
    }
}

/// Presses the clicker. Returns false at the end of the scene.
fn click(player: &mut dyn Performer) -> bool {
    let buttons = player.buttons();
    let press = player.dialogue().next_press(&buttons).filter(|_| !player.dialogue().is_finished(&buttons));
    press.is_some_and(|press| player.press(press) || press == Press::Skip)
}

/// The beats that ask for a prediction, each with its number of answers. Picking a seat is no prediction.
fn questions(scene: &Scene) -> impl Iterator<Item = (usize, usize)> {
    scene.beats.iter().enumerate().filter_map(|(index, beat)| match &beat.cue {
        Cue::Bet(answers) if answers[0].seat.is_none() => Some((index, answers.len())),
        _ => None,
    })
}

fn at_beat(scene: &Rc<Scene>, beat: usize) -> Box<dyn Performer> {
    let mut player = start(scene);
    while player.dialogue().beat < beat {
        assert!(click(&mut *player), "{}: {}", scene.slug, player.sentence());
    }
    player
}

fn answered(scene: &Rc<Scene>, beat: usize, answer: usize) -> Box<dyn Performer> {
    let mut player = at_beat(scene, beat);
    assert!(player.press(Press::Answer(answer)), "{}", scene.slug);
    player.settle();
    if player.dialogue().awaits_proof() {
        assert!(player.press(Press::Go), "{}", scene.slug);
    }
    player
}

#[test]
#[ignore = "slow"]
fn an_answer_gets_its_verdict_as_soon_as_the_run_shows_it_and_a_wrong_one_is_corrected() {
    let mut failures = Vec::new();
    for scene in scenes() {
        for (beat, answers) in questions(&scene) {
            for answer in 0..answers {
                let player = answered(&scene, beat, answer);
                let (dialogue, sentence) = (player.dialogue(), player.sentence());
                let is_told = match (dialogue.bet_won(), dialogue.right_answer()) {
                    (Some(true), Some(right)) => sentence.contains(&right.praise),
                    (Some(false), Some(right)) => sentence.contains(&format!("“{}”", right.say)),
                    _ => false,
                };
                if !is_told || sentence.split_whitespace().count() > MOST_WORDS {
                    failures.push(format!("{}: {sentence}", scene.slug));
                }
            }
        }
    }
    failures.dedup();
    assert!(failures.is_empty(), "no verdict, or too many words: {failures:#?}");
}

#[test]
#[ignore = "slow"]
fn every_prediction_is_reported_under_its_own_key_and_the_first_under_the_scenes_id() {
    for (scene, _) in book() {
        let keys: Vec<_> = scene.predictions().into_iter().map(|one| one.key).collect();
        assert_eq!(keys.len(), questions(&scene).count(), "{}", scene.slug);
        for ((beat, _), (key, number)) in questions(&scene).zip(keys.iter().zip(1..)) {
            assert_eq!(
                *key,
                if number == 1 { scene.slug.clone() } else { format!("{}.{number}", scene.slug) }
            );
            let report = answered(&scene, beat, 0).dialogue().prediction();
            let parts: Vec<_> = report.split('|').collect();
            assert!(matches!(parts[..], ["right" | "wrong", own, _, _] if own == key), "{key}: {report}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn the_position_of_the_right_answer_varies() {
    let mut all = Vec::new();
    for (scene, is_deeper) in book() {
        for (beat, _) in questions(&scene) {
            all.push((scene.slug.clone(), answered(&scene, beat, 0).dialogue().right_index(), is_deeper));
        }
    }
    let main = all.iter().filter(|(.., is_deeper)| !is_deeper).cloned().collect();
    for path in [all, main] {
        let streaks: Vec<_> =
            path.chunk_by(|a, b| a.1 == b.1).filter(|streak| streak.len() > MOST_IN_A_ROW).collect();
        assert!(streaks.is_empty(), "{streaks:?} in {path:?}");
    }
}

#[test]
#[ignore = "slow"]
fn a_question_shows_the_run_that_answers_it() {
    let run = |player: &dyn Performer| link::decode(&player.link().expect("short enough")).expect("a link");
    let mut failures = Vec::new();
    for scene in scenes() {
        for (beat, _) in questions(&scene) {
            let mut player = at_beat(&scene, beat);
            let asked = run(&*player);
            player.press(Press::Answer(0));
            let mut played = run(&*player);
            // Only the beat's own actions may come after the question.
            let dialogue = player.dialogue();
            let has_given = dialogue
                .current_beat()
                .given
                .iter()
                .all(|given| asked.scenario.script.iter().any(|step| step.action == *given));
            played.scenario.script.retain(|step| asked.scenario.script.contains(step));
            played.scenario.note.clone_from(&asked.scenario.note);
            played.scenario.seat = asked.scenario.seat;
            if !has_given || asked.scenario != played.scenario || asked.until > played.until {
                failures.push(scene.slug.clone());
            }
        }
    }
    assert!(failures.is_empty(), "{failures:?}");
}

#[test]
#[ignore = "slow"]
fn during_an_animation_the_main_button_finishes_it() {
    for scene in scenes() {
        let mut player = start(&scene);
        loop {
            if !player.dialogue().waits && !player.dialogue().ended {
                let main = player.buttons().into_iter().find(|button| button.is_primary);
                assert_eq!(main.map(|button| button.press), Some(Press::Skip), "{}", scene.slug);
                player.press(Press::Skip);
                assert!(player.dialogue().waits || player.dialogue().ended, "{}", scene.slug);
            }
            if !click(&mut *player) {
                break;
            }
        }
        assert!(player.dialogue().is_over(), "{}: {}", scene.slug, player.sentence());
    }
}

/// Every scene with one knob is given a `try` beat, because the book has few.
#[test]
#[ignore = "slow"]
fn a_tried_option_can_be_chosen_again() {
    for scene in scenes().filter(|scene| scene.knobs.len() == 1 && scene.stage != Stage::Diagram) {
        let Some(mut beat) = scene.beats.iter().rfind(|beat| beat.sets_knobs()).cloned() else { continue };
        (beat.cue, beat.option, beat.without) = (Cue::Try, String::new(), Vec::new());
        let mut player = start(&Rc::new(Scene { beats: vec![beat], ..Scene::clone(&scene) }));
        let [first, _, again] = [0, 1, 0].map(Press::Try).map(|press| {
            assert!(player.buttons().iter().any(|button| button.press == press), "{}", scene.slug);
            assert!(player.press(press), "{}", scene.slug);
            player.settle();
            player.link()
        });
        assert_eq!(first, again, "{}", scene.slug);
    }
}

#[test]
fn turning_a_knob_after_a_run_shows_the_new_setup() {
    for game in scenes().filter_map(|scene| scene.play.clone()) {
        for knob in 0..game.knobs.len() {
            let (mut fresh, mut player) = [(); 2].map(|()| Player::new(Rc::clone(&game), &COURSE)).into();
            player.press(Press::Go);
            player.settle();
            let result = picture(&player, false).shapes;
            for one in [&mut fresh, &mut player] {
                one.press(Press::Knob(knob));
                one.settle();
            }
            assert!(player.recording() == fresh.recording(), "{}", game.slug);
            assert!(player.is_trying() && picture(&player, false).shapes != result, "{}", game.slug);
        }
    }
}

#[test]
fn a_prediction_is_reported_with_the_right_answer_and_skipping_is_not_saved() {
    let scene = scenes().find(|scene| scene.slug == "cap").expect("it exists");
    let mut reader = Playthrough::<DiagramPlayer>::new(Rc::clone(&scene), &COURSE);
    for press in [Press::Skip, Press::Go, Press::Answer(0), Press::Skip] {
        reader.press(press);
    }
    assert_eq!(reader.player().dialogue().prediction(), "open|cap|Both", "the goal isn’t met yet");
    assert_eq!(reader.save(), "g a0");
    assert_eq!(reader.player().result().expect("a result").label, "Both served");
    reader.press(Press::Hint);
    assert_eq!(reader.save(), "g a0 h");
    let resumed = Playthrough::<DiagramPlayer>::resume(scene, &COURSE, "g a0 h");
    assert_eq!(resumed.player().buttons(), reader.player().buttons());
    reader.press(Press::Go);
    reader.player_mut().settle();
    assert_eq!(reader.player().dialogue().prediction(), "wrong|cap|Both|Only Ada");
}

#[test]
fn a_guide_that_was_stored_for_an_older_version_of_its_scene_can_continue() {
    for scene in scenes().filter(|scene| scene.stage == Stage::Cluster) {
        for beat in 0..scene.beats.len() {
            let (numbers, words) = (Vec::<(String, f64)>::new(), Vec::<(String, String)>::new());
            let stored = packing::write(&(
                beat,
                true,
                Some(9_usize),
                Vec::<usize>::new(),
                [0_u64; 2],
                false,
                numbers,
                words,
            ));
            let mut guide = Guide::read(&stored).expect("the stored format");
            assert_eq!(guide.write(), stored);
            let press = guide.dialogue(&scene).buttons(Vec::new())[0].press;
            assert!(matches!(guide.press(&scene, press), Ok(Some(_))), "{}", scene.slug);
        }
    }
}
