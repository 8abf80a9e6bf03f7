//! Plays every diagram scene, and checks that packing rejects a scene whose goals or claims are wrong.

mod concepts;
mod detours;
mod drawings;
mod help;
mod outcomes;
mod puzzles;
mod search;
mod state_pictures;

use std::path::Path;
use std::rc::Rc;
use std::sync::LazyLock;

use netsplit_diagram::Canvas;
use netsplit_scenario::format::toml_tree;
use netsplit_scenario::{Session, link};
use netsplit_sim::time::{Span, Time};

use super::DiagramPlayer;
use crate::player::bundle::COURSE;
use crate::player::playthrough::Playthrough;
use crate::scene::cache::NoCache;
use crate::scene::{Stage, pack, read, validate};
use crate::{Performer, Press, Scene};

const MOST_WORDS: usize = 25;
const MOST_ARROWS: usize = 14;

fn example() -> &'static str {
    let (_, rest) = include_str!("../../../../../docs/author/write-a-scene.md")
        .split_once("late-news.toml\n")
        .expect("it is shown");
    rest.split("```").next().expect("it ends")
}

fn read_text(text: &str) -> Result<Rc<Scene>, String> {
    let scene = toml_tree::read(text).and_then(|tree| {
        let scene = read::scene("late-news.toml", &tree, &[])?;
        validate::scene(&scene, &tree, &NoCache).map(|()| Rc::new(scene))
    });
    scene.map_err(|problems| problems[0].to_string())
}

/// The site's diagram scenes, as a page reads them.
fn scenes() -> Vec<Scene> {
    static PACKED: LazyLock<String> = LazyLock::new(|| {
        let files = pack::read_content(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../static"));
        pack::for_stage(&files.expect("valid scenes"), Stage::Diagram)
    });
    let scenes = pack::unpack(&PACKED, &[]).expect("what was packed");
    scenes.into_iter().filter(|scene| scene.stage == Stage::Diagram).collect()
}

/// Leads a player to the start of a beat, counted from 1, as a clicker does.
fn at_beat(scene: Scene, number: usize) -> DiagramPlayer {
    let mut player = DiagramPlayer::new(Rc::new(scene.clone()), &COURSE);
    loop {
        player.settle();
        if player.dialogue().beat + 1 == number {
            return player;
        }
        let press = player.dialogue().next_press(&player.buttons()).expect("the scene has this beat");
        player.press(press);
    }
}

fn at_goal() -> Playthrough<DiagramPlayer> {
    Playthrough::resume(read_text(example()).expect("the example is valid"), &COURSE, "g")
}

#[test]
#[ignore = "slow"]
fn a_clicker_leads_through_every_scene_with_little_to_read_and_the_lab_opens_each_run() {
    let scenes = scenes();
    assert!(scenes.len() >= 55);
    for scene in scenes {
        let mut player = DiagramPlayer::new(Rc::new(scene.clone()), &COURSE);
        for presses in 0.. {
            player.settle();
            let (sentence, buttons) = (player.sentence(), player.buttons());
            assert!(
                presses < 30 && sentence.split_whitespace().count() <= MOST_WORDS && buttons.len() <= 4,
                "{sentence}"
            );
            let arrows = player.sheet().draw(Canvas::SLIDE).arrows;
            assert!(arrows <= MOST_ARROWS, "{arrows} arrows at {sentence}");
            let shared = link::decode(&player.link().expect("short enough")).expect("a link");
            let mut session = Session::new(shared.scenario).expect("it was played");
            session.seek(shared.until, u64::MAX);
            assert_eq!(Some(session.hash()), shared.hash);
            if player.dialogue().is_finished(&buttons) {
                break;
            }
            let press = player.dialogue().next_press(&buttons).expect("a way on");
            assert!(player.press(press), "{sentence}");
        }
    }
}

#[test]
fn a_goal_is_met_by_a_drag_and_unmet_by_undo() {
    let mut playthrough = at_goal();
    let player = playthrough.player_mut();
    let (question, grip) = (player.sentence(), player.grips()[0].clone().expect("a handle"));
    player.grab(&grip);
    player.drag(Time::ZERO + Span::from_ms(1150));
    let picture = player.sheet().draw(Canvas::SLIDE);
    assert!(["Fresh", "Stale"].iter().all(|name| picture.labels.iter().any(|(text, _)| text == name)));
    assert_eq!(
        (player.sentence(), player.result().expect("a result").label),
        (question.clone(), "Stale".to_owned())
    );
    let press = player.release().expect("a move");
    playthrough.press(press);
    let explanation = playthrough.player().sentence();
    assert_ne!(explanation, question);
    let scene = read_text(example()).expect("the example is valid");
    assert_eq!(
        Playthrough::<DiagramPlayer>::resume(scene, &COURSE, &playthrough.save()).player().sentence(),
        explanation
    );
    playthrough.press(Press::Undo);
    assert_eq!(playthrough.player().sentence(), question);
}

#[test]
fn a_clicker_finishes_the_animation_before_it_solves_a_goal() {
    let scene = scenes().into_iter().find(|scene| scene.slug == "vector-clocks").expect("it exists");
    let mut player = at_beat(scene, 5);
    assert!(player.press(Press::Go) && player.press(Press::Go) && player.is_moving());
    let question = player.sentence();
    assert!(!player.press(Press::Go), "a replay has no animations, so this press isn’t saved");
    assert_eq!((player.sentence(), player.is_moving()), (question.clone(), false));
    assert!(player.press(Press::Go));
    assert_ne!(player.sentence(), question);
}

#[test]
fn presses_that_dont_fit_are_ignored() {
    let mut playthrough = at_goal();
    [Press::Move(7, Time::MAX), Press::Edit(0, 9), Press::Try(3), Press::Undo, Press::Answer(4)]
        .into_iter()
        .for_each(|press| playthrough.press(press));
    assert_eq!(playthrough.save(), "g");
}

#[test]
fn packing_rejects_wrong_goals_solutions_and_claims() {
    for (old, new, expected) in [
        ("goal = \"told.Chie = 0\"", "goal = \"told.Chie = 1\"", "beats[2].goal: the goal is already met"),
        ("to_ms = 1150 }", "to_ms = 1070 }", "beats[2].goal: the solution doesn’t meet the goal"),
        ("handle = 1", "handle = 2", "beats[2].diagram.solution[1]: this move isn’t possible"),
        (
            "claims = \"broken.linearizable\"",
            "claims = \"visible.Tokyo.max_ms > 135\"",
            "this claim doesn’t hold (with handle 1 at 11",
        ),
        (
            "claims = \"told.Chie = 1\"",
            "claims = \"told.Chie = 2\"",
            "beats[1].claims[1]: this claim doesn’t hold",
        ),
        ("to = \"Tokyo\"", "to = \"Oslo\"", "diagram.handles.to: expected London, Tokyo, Ada or Chie"),
        (
            "hide = ",
            "chart = { x = [2, 1], x_title = \"x\", y_title = \"y\", y = \"messages\", series = [{ name = \"a\" }] }\nhide = ",
            "diagram.chart.x: expected at least two numbers",
        ),
        ("hide = ", "words = { \"k1 = v1\" = \"sold\" }\nhide = ", "replace its words instead"),
        (
            "hide = ",
            "moment = { at_ms = 900, label = \"Early\" }\nhide = ",
            "diagram.moment.at_ms: expected a time between",
        ),
        (
            "hide = ",
            "highlight = { from = \"London\", to = \"Tokyo\", kind = \"Apend\" }\nhide = ",
            "diagram.highlight[1]: the run has nothing like this",
        ),
        ("lanes", "lane", "diagram.lane: unknown field; did you mean \"lanes\"?"),
        ("to_ms = 1200", "to_ms = 900", "expected to_ms to be later than from_ms"),
        ("Chie reads the old value.", "It took {nothing.ms}.", "can’t be measured"),
        ("primary-backup", "unknown", "run.protocol.name: expected a protocol"),
    ] {
        assert!(example().contains(old), "{old}");
        let problem = read_text(&example().replace(old, new)).expect_err(new);
        assert!(problem.contains(expected), "{problem}");
    }
}
