//! Plays every slider scene, and the manual's scene with mistakes in it.

use std::path::Path;
use std::rc::Rc;
use std::sync::LazyLock;

use netsplit_scenario::claims::measure::Window;
use netsplit_scenario::format::toml_tree;
use netsplit_scenario::{Session, link};

use super::SliderPlayer;
use crate::player::bundle::COURSE;
use crate::player::playthrough::Playthrough;
use crate::scene::cache::NoCache;
use crate::scene::{Scene, Stage, pack, read, validate};
use crate::theatre::shape::Shape;
use crate::{Performer, Press};

/// Packing measures every stop, so all tests share one pack.
pub(crate) fn scenes() -> Vec<Rc<Scene>> {
    static PACKED: LazyLock<String> = LazyLock::new(|| {
        let files = pack::read_content(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../static"))
            .expect("valid scenes");
        pack::for_stage(files.iter().filter(|one| one.scene.stage == Stage::Slider), Stage::Slider)
    });
    let scenes = pack::unpack(&PACKED, &[]).expect("packed scenes");
    assert!(scenes.len() >= 15);
    scenes.into_iter().map(Rc::new).collect()
}

pub(crate) fn scene(id: &str) -> Rc<Scene> {
    scenes().into_iter().find(|scene| scene.slug == id).expect(id)
}

fn at_stop(id: &str, stop: &str) -> SliderPlayer {
    let mut player = SliderPlayer::new(scene(id), &COURSE);
    while player.is_locked() {
        player.press(Press::Go);
    }
    player.press(Press::Try(player.round().stop(stop).expect(stop)));
    player
}

/// Plays as a clicker would, but gives this answer to every prediction.
fn play(scene: &Rc<Scene>, answer: usize, mut look: impl FnMut(&mut SliderPlayer)) {
    let mut player = SliderPlayer::new(Rc::clone(scene), &COURSE);
    for _ in 0..100 {
        look(&mut player);
        let buttons = player.buttons();
        if player.dialogue().is_finished(&buttons) {
            return;
        }
        let next = player.dialogue().next_press(&buttons).expect("a way to continue");
        assert_ne!(next, Press::Try(player.stop()), "{}", scene.slug);
        let is_asked = player.dialogue().waits;
        assert!(player.press(if is_asked { Press::Answer(answer % buttons.len()) } else { next }));
    }
    panic!("{} doesn't end", scene.slug);
}

pub(crate) fn words(player: &SliderPlayer) -> Vec<String> {
    fn of(shape: &Shape) -> Vec<String> {
        match shape {
            Shape::Group { shapes, .. } => shapes.iter().flat_map(of).collect(),
            Shape::Text { text, .. } => vec![text.clone()],
            _ => Vec::new(),
        }
    }
    let pane = player.panes()[0].as_ref().expect("a run");
    pane.servers(player.round(), player.size).shapes.iter().flat_map(of).collect()
}

#[test]
#[ignore = "slow"]
fn every_caption_is_short_and_complete_and_a_prediction_gets_its_verdict_immediately() {
    for scene in scenes() {
        for answer in 0..3 {
            let mut was_asked = false;
            play(&scene, answer, |player| {
                let sentence = player.sentence();
                assert!((1..=25).contains(&sentence.split(' ').count()), "{}: {sentence}", scene.slug);
                assert!(!sentence.contains(['{', '…']), "{}: {sentence}", scene.slug);
                assert_eq!(player.dialogue().bet_won().is_some(), was_asked, "{}: {sentence}", scene.slug);
                was_asked = player.dialogue().waits;
            });
        }
    }
}

#[test]
#[ignore = "slow"]
fn every_press_is_one_step_and_the_main_button_offers_only_new_stops() {
    for scene in scenes() {
        let (mut steps, mut visited) = (Vec::new(), Vec::new());
        play(&scene, 0, |player| {
            steps.extend(player.step());
            let round = std::ptr::from_ref(player.round());
            visited.push((round, Press::Try(player.stop())));
            assert!(!visited.contains(&(round, player.buttons()[0].press)), "{}", scene.slug);
        });
        let expected: Vec<_> = (1..=steps.len()).map(|step| (step, steps.len())).collect();
        assert_eq!(steps, expected, "{}", scene.slug);
    }
}

#[test]
#[ignore = "slow"]
fn the_takeaway_shows_its_own_stop_and_previous_step_undoes_one_press() {
    let mut way = Playthrough::<SliderPlayer>::new(scene("table"), &COURSE);
    way.skip_to_end();
    way.press(Press::Next);
    for expected in [(3, 4), (2, 4), (1, 3), (3, 2), (0, 1)] {
        assert_eq!((way.player().stop(), way.step().0), expected);
        way.back();
    }
}

#[test]
#[ignore = "slow"]
fn a_question_shows_only_its_own_stop_and_locks_the_slider() {
    for scene in scenes() {
        play(&scene, 0, |player| {
            if player.is_locked() {
                let plotted: Vec<_> = (0..10).filter(|stop| player.is_plotted(*stop)).collect();
                assert_eq!((plotted, player.guess()), (vec![player.stop()], None), "{}", scene.slug);
                assert!(!player.press(Press::Try(1)));
            }
        });
    }
}

#[test]
#[ignore = "slow"]
fn the_lab_opens_the_run_that_is_shown() {
    for scene in scenes() {
        play(&scene, 0, |player| {
            player.skip();
            for pane in player.panes().iter().flatten() {
                let shared = link::decode(pane.link.as_ref().expect(&scene.slug)).expect(&scene.slug);
                let mut session = Session::new(shared.scenario).expect(&scene.slug);
                session.advance(shared.until, u64::MAX);
                assert_eq!(session.hash(), pane.session().hash(), "{}", scene.slug);
                let drawn = format!("{:?}", pane.servers(player.round(), player.size));
                assert!(!drawn.contains("NaN"), "{}", scene.slug);
            }
            assert!(player.link().is_some(), "{}", scene.slug);
        });
    }
}

#[test]
#[ignore = "slow"]
fn a_reading_is_what_the_linked_run_measures() {
    for stop in ["b2", "b64"] {
        let player = at_stop("bus", stop);
        let shared = link::decode(&player.link().expect("a link")).expect("a run");
        let (mut session, (from, to)) =
            (Session::new(shared.scenario).expect("valid"), player.round().window);
        session.advance(to, u64::MAX);
        let measured = Window::since(&mut session, from).value("write.mean_ms").expect("a mean");
        assert_eq!(player.value(&player.round().plots[0].curves[0], player.stop()), measured.number());
    }
}

#[test]
#[ignore = "slow"]
fn the_prediction_and_the_scale_stay_while_the_slider_moves_and_after_a_reload() {
    let mut way = Playthrough::<SliderPlayer>::new(scene("table"), &COURSE);
    assert_eq!(way.player().top(0), Some(800.0));
    [Press::Answer(2), Press::Try(1), Press::Try(99)].into_iter().for_each(|press| way.press(press));
    let mut way = Playthrough::<SliderPlayer>::resume(scene("table"), &COURSE, &way.save());
    let player = way.player();
    assert_eq!(
        (player.stop(), player.top(0), player.guess().and_then(|guess| guess.y)),
        (1, Some(800.0), Some(800.0))
    );
    assert!(player.sentence().starts_with("Two servers") && !player.is_plotted(2));
    way.skip_to_end();
    [Press::Next, Press::Try(0)].into_iter().for_each(|press| way.press(press));
    assert!(way.is_at_end_card() && way.player().stop() == 0);
}

#[test]
#[ignore = "slow"]
fn the_still_picture_shows_what_the_caption_says() {
    for (id, stop, expected) in [
        ("town", "more", " waiting"),
        ("bus", "b2", "overflowing"),
        ("bus", "b16", "empty"),
        ("evening", "r1", ": stale"),
        ("evening", "r3", "request failed"),
        ("evening", "r3", "cut"),
        ("promises", "w2", "saved v"),
        ("error-or-anomaly", "buggy", ": stale"),
        ("byzantine-failure", "newest", "forged"),
        ("byzantine-failure", "newest", "v1: 4 votes"),
        ("byzantine-failure", "matching", "fake: 1 vote"),
        ("byzantine-failure", "matching", "read v1"),
    ] {
        let mut player = at_stop(id, stop);
        player.skip();
        let words = words(&player);
        assert!(words.iter().any(|text| text.contains(expected)), "{id} at {stop}: {words:?}");
    }
}

#[test]
#[ignore = "slow"]
fn numbers_are_to_scale_unless_their_labels_would_collide() {
    let percents = |id| -> Vec<_> {
        SliderPlayer::new(scene(id), &COURSE)
            .round()
            .axis()
            .ticks
            .iter()
            .map(|(x, _)| (x * 100.0).round() as u8)
            .collect()
    };
    assert_eq!(percents("table"), [13, 23, 45, 88]);
    assert_eq!(percents("bus"), [10, 30, 50, 70, 90]);
}

#[test]
#[ignore = "slow"]
fn the_run_plays_in_a_loop_until_it_is_paused() {
    let mut player = at_stop("bus", "b64");
    let first = words(&player);
    player.tick(1.0);
    assert_ne!(words(&player), first);
    player.tick(100.0);
    assert_eq!(words(&player), first);
    player.press(Press::Again);
    assert_eq!((player.tick(1.0), words(&player)), (None, first));
}

#[test]
#[ignore = "slow"]
fn the_first_scene_overloads_one_server_and_shows_plots_only_after_the_answer() {
    let mut steps = Vec::new();
    play(&scene("town"), 0, |player| {
        player.skip();
        let is_overflowing = words(player).contains(&"overflowing".to_owned());
        let label = &player.round().stops[player.stop()].label;
        steps.push(format!("{label} {} {is_overflowing} {}", player.panes().len(), player.shows_plots()));
    });
    let expected = [
        "400 1 false false",
        "900 1 false false",
        "1600 1 true false",
        "16 2 false false",
        "16 2 false false",
        "32 2 false true",
        "64 2 false true",
        "128 2 false true",
    ];
    assert_eq!(steps, expected);
}

#[test]
fn a_mistake_is_reported_with_its_line_and_field() {
    let manual = include_str!("../../../../docs/author/write-a-scene.md");
    let good = manual
        .split("30-cores.toml\n")
        .nth(1)
        .and_then(|rest| rest.split("```").next())
        .expect("the example");
    let problems = |text: &str| {
        let checked = toml_tree::read(text)
            .and_then(|tree| validate::scene(&read::scene("a.toml", &tree, &[])?, &tree, &NoCache));
        checked.err().unwrap_or_default().iter().map(|problem| format!("{problem}\n")).collect::<String>()
    };
    assert_eq!(problems(good), "");
    for (from, to, expected) in [
        ("\"single\"", "\"unknown\"", "line 8: run.protocol.name: expected a protocol"),
        ("5000", "0", "line 14: slider.lasts_ms: expected a duration"),
        ("5000", "5000\nshown = { to_ms = 6000 }", "line 15: slider.shown: expected"),
        ("\"queue\"", "\"tape\"", "line 15: slider.shows[1]: expected names, queue"),
        ("y = \"read.mean_ms\"", "y = \"raed.mean_ms\"", "line 17: slider.plots[1].y: expected a value"),
        ("y = \"read.mean_ms\"", "y = []", "line 17: slider.plots[1].y: expected one expression"),
        ("\"two\"", "\"one\"", "line 18: slider.stops: expected 2 to 10 stops"),
        (
            "\"1\" }",
            "\"1\", claims = \"read.mean_ms < 9\" }",
            "line 19: slider.stops[1].claims: this is not true",
        ),
        ("workers = 2", "workers = 0", "line 20: run.nodes[1].workers: expected"),
        ("<= 5", "> 6", "line 26: beats[1].bet: expected exactly one right answer, but found 2"),
        ("to = \"four\"", "to = \"five\"", "line 27: beats[1].slider.to: expected one, two or four"),
        (
            "still takes {read.mean_ms",
            "takes {read.mean_ms@six",
            "line 28: beats[1].say: read.mean_ms@six has no value",
        ),
        ("@four <= 5", "@fuor <= 5", "line 26: beats[1].bet: read.mean_ms@fuor has no value"),
        ("try = true", "lasts_ms = 5", "beats[2]: expected no actions"),
        ("5000", "5000\nshards = {}", "line 15: slider.shards: expected a run with"),
        ("\"1\" }", "\"1\", nodes = 9 }", "line 19: slider.stops[1].nodes: expected"),
        ("try = true", "coins = 3", "beats[2]: expected a beat of a slider scene"),
    ] {
        let found = problems(&good.replace(from, to));
        assert!(found.contains(expected), "{expected}: {found}");
    }
}
