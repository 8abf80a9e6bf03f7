//! Plays every scene in `static/chapters` and `static/scenes` with every choice, and checks the rules that all scenes must follow.

mod cards;
mod drawn;
mod ideas;
mod plan;
mod playthrough;
mod start;
mod told;

use std::path::Path;
use std::rc::Rc;

use netsplit_scenario::Problem;
use netsplit_scenario::claims::condition::Condition;
use netsplit_scenario::format::files::FileProblem;
use netsplit_scenario::format::toml_tree;
use netsplit_scenario::format::tree::Tree;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_scenario::{Session, link};
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::history::Outcome;
use netsplit_sim::ids::{ClientId, Key, NodeId};
use netsplit_sim::time::Span;

use crate::dialogue::Press;
use crate::player::bundle::{COURSE, all_drawings, fits_start_page};
use crate::scene::cache::NoCache;
use crate::scene::pack::{self, pack_first};
use crate::scene::read;
use crate::scene::validate;
use crate::scene::{Act, Cue, Pace, Place, Scene, Stage};
use crate::theatre::drawing::Room;
use crate::theatre::facts;
use crate::theatre::layout::{PERSON, SHOP, StageLayout, TICKET};
use crate::theatre::picture::picture;
use crate::theatre::player::Player;
use crate::theatre::recorder::Recorder;
use crate::theatre::recording::Recording;
use crate::theatre::shape::{At, Shape};

/// How long somebody may have to follow one way of a message, in seconds.
const FLIGHT_S: std::ops::RangeInclusive<f64> = 0.78..=2.5;
/// The most that moves at once, that can be pressed, and that is to be read.
const MOVERS: usize = 4;
const CONTROLS: usize = 4;
const WORDS: usize = 25;
/// Time between two looks, in seconds.
const LOOK_S: f64 = 0.1;

fn unpack(text: &str) -> Result<Vec<Scene>, Vec<FileProblem>> {
    pack::unpack(text, &all_drawings())
}

fn scene(file: &str, tree: &Tree) -> Result<Scene, Vec<Problem>> {
    read::scene(file, tree, &all_drawings())
}

fn expect_valid<T>(result: Result<T, Vec<FileProblem>>) -> T {
    result.unwrap_or_else(|problems| {
        panic!("{}", problems.iter().map(|problem| format!("{problem}\n")).collect::<String>())
    })
}

fn files() -> Vec<pack::SceneFile> {
    expect_valid(pack::read_content(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../static")))
}

fn scenes() -> Vec<Rc<Scene>> {
    static PACKED: std::sync::LazyLock<String> =
        std::sync::LazyLock::new(|| pack::for_stage(&files(), Stage::Theatre));
    let scenes = unpack(&PACKED).expect("what was packed").into_iter();
    let scenes = scenes.filter(|scene| !scene.beats.is_empty()).map(Rc::new);
    scenes.flat_map(|scene| [Rc::clone(&scene)].into_iter().chain(scene.play.clone())).collect()
}

fn named(slug: &str) -> Rc<Scene> {
    scenes().into_iter().find(|scene| scene.slug == slug && !scene.is_play).expect(slug)
}

#[test]
#[ignore = "slow"]
fn every_scene_is_valid() {
    expect_valid(pack::validate(&files()));
}

#[test]
#[ignore = "slow"]
fn a_clicker_alone_leads_through_every_scene() {
    for scene in scenes().into_iter().filter(|scene| !scene.is_play) {
        let mut player = Player::new(Rc::clone(&scene), &COURSE);
        for step in 0.. {
            assert!(step < 200, "{} is stuck at {:?}", scene.slug, player.sentence());
            player.tick(30.0);
            match player.next_press() {
                _ if player.is_finished() => break,
                Some(press) => _ = player.press(press),
                None => {}
            }
        }
    }
}

#[test]
fn a_clicker_picks_a_seat_where_the_story_needs_one() {
    let mut player =
        Player::new(scenes().into_iter().find(|scene| scene.slug == "photo").expect("it is there"), &COURSE);
    while !player.sentence().starts_with("Tap a free seat") {
        player.next_press().into_iter().for_each(|press| _ = player.press(press));
        player.tick(LOOK_S);
    }
    assert_eq!(player.next_press(), Some(Press::Answer(0)));
}

/// Plays a scene to its end. Where there is a choice, `choice` says which; `look` is called all the time.
fn play(scene: &Rc<Scene>, choice: usize, mut look: impl FnMut(&Player)) -> Player {
    let mut player = Player::new(Rc::clone(scene), &COURSE);
    let mut presses = choice;
    for step in 0.. {
        assert!(step < 20_000, "{} does not end", scene.slug);
        let moves = player.tick(LOOK_S).is_some();
        look(&player);
        if moves {
            continue;
        }
        let mut ways: Vec<Press> = player.buttons().iter().map(|button| button.press).collect();
        ways.extend(touches(&picture(&player, false).shapes));
        ways.retain(|press| !matches!(press, Press::Again));
        let next = ways.iter().position(|press| *press == Press::Next);
        if next.is_some() || ways.is_empty() {
            assert!(player.is_over(), "{}: nothing can be pressed at {:?}", scene.slug, player.sentence());
            break;
        }
        // What goes on comes first, so that every choice ends sometime.
        ways.put_in_order_by_key(|press| usize::from(matches!(press, Press::Knob(_))));
        let knobs = ways.iter().filter(|press| matches!(press, Press::Knob(_))).count();
        let among = if knobs == ways.len() { knobs } else { ways.len() - knobs };
        player.press(ways[presses % among]);
        presses += 1;
    }
    player
}

fn touches(shapes: &[Shape]) -> Vec<Press> {
    let mut found = Vec::new();
    for shape in shapes {
        if let Shape::Group { shapes, touch, .. } = shape {
            // What a button says as well is no other thing to press.
            found.extend(touch.as_ref().filter(|touch| touch.name.is_some()).map(|touch| touch.press));
            found.extend(touches(shapes));
        }
    }
    found
}

/// Calls `look` for every scene and every choice.
fn everywhere(mut look: impl FnMut(&Player)) {
    for scene in scenes() {
        for choice in 0..3 {
            play(&scene, choice, &mut look);
        }
    }
}

#[test]
#[ignore = "slow"]
fn what_a_beat_waits_for_happens_and_its_claims_hold() {
    everywhere(|player| {
        let (recording, beat) = (player.recording(), player.beat());
        let place = || format!("{} at {:?}", player.scene().slug, player.sentence());
        assert!(recording.complete || player.seconds() < recording.ends, "{}: it did not happen", place());
        if player.has_ended() {
            for claim in &beat.claims {
                assert!(player.dialogue().holds(claim), "{}: {claim:?}", place());
            }
        }
    });
}

#[test]
#[ignore = "slow"]
fn every_play_has_a_goal_that_can_be_reached_but_not_at_once() {
    for scene in scenes().iter().filter(|scene| scene.is_play) {
        let mut reached = Vec::new();
        let ways: usize = scene.knobs.iter().map(|knob| knob.options.len()).product();
        for way in 0..ways {
            let mut player = Player::new(Rc::clone(scene), &COURSE);
            let mut rest = way;
            for (index, knob) in scene.knobs.iter().enumerate() {
                (0..rest % knob.options.len()).for_each(|_| _ = player.press(Press::Knob(index)));
                rest /= knob.options.len();
            }
            player.press(Press::Go);
            is_true_to_scale(&player);
            while player.tick(LOOK_S).is_some() {}
            is_true_to_scale(&player);
            let said = player.sentence();
            let is_said = scene.beats[0].say.iter().any(|say| say.text == said || say.text.contains('{'));
            assert!(is_said, "{}: {said}", scene.slug);
            reached.push(player.has_won());
        }
        assert!(!reached[0] && reached.contains(&true), "{}: {reached:?}", scene.slug);
    }
}

/// Plays only the first beat of a scene that uses its knobs, with these settings.
fn play_set(scene: &Rc<Scene>, set: &[usize]) -> Player {
    let mut beat = scene.beats.iter().find(|beat| beat.sets_knobs()).expect("a beat with knobs").clone();
    (beat.cue, beat.option) = (Cue::Turn(String::new()), String::new());
    let mut player = Player::new(Rc::new(Scene { beats: vec![beat], ..Scene::clone(scene) }), &COURSE);
    for (knob, set) in set.iter().enumerate() {
        (0..*set).for_each(|_| _ = player.press(Press::Knob(knob)));
    }
    player.press(Press::Go);
    while player.tick(LOOK_S).is_some() {}
    player
}

#[test]
#[ignore = "slow"]
fn there_is_little_to_read_and_little_to_press() {
    everywhere(|player| {
        let sentence = player.sentence();
        let place = format!("{} at {sentence:?}", player.scene().slug);
        assert!(sentence.split_whitespace().count() <= WORDS, "{place}");
        assert!(!sentence.contains(['{', '}']), "{place}");
        // A reached goal adds a link to the lab.
        let to_lab = usize::from(player.has_won());
        let controls = player.buttons().len() + touches(&picture(player, false).shapes).len() + to_lab;
        assert!(controls <= CONTROLS, "{place}: {controls} things to press");
    });
}

#[test]
#[ignore = "slow"]
fn an_eye_can_follow_what_moves() {
    everywhere(|player| {
        let (recording, beat) = (player.recording(), player.beat());
        // A drag plays every run at the same speed, so that a short wait looks short.
        if player.seconds() > LOOK_S || player.is_dragging() || !matches!(beat.act.pace, Pace::Flight(_)) {
            return;
        }
        for (shown, seconds) in flights(recording) {
            assert!(FLIGHT_S.contains(&seconds), "{}: {shown} takes {seconds:.2} s", player.scene().slug);
        }
        let most =
            recording.snapshots.iter().map(|snapshot| snapshot.flights.len()).max().unwrap_or_default();
        assert!(most <= MOVERS, "{}: {most} things move at once", player.scene().slug);
    });
}

/// Every message that flies all of its way in a film, and for how many seconds.
fn flights(recording: &Recording) -> Vec<(String, f64)> {
    let mut found = Vec::new();
    for (index, snapshot) in recording.snapshots.iter().enumerate() {
        let began = |message| {
            index == 0
                || recording.snapshots[index - 1].flights.iter().all(|flight| flight.message != message)
        };
        for flight in snapshot.flights.iter().filter(|flight| began(flight.message)) {
            let flies = |snapshot: &crate::theatre::recording::Snapshot| {
                snapshot.flights.iter().any(|other| other.message == flight.message)
            };
            let lands = recording.snapshots[index..].iter().position(|snapshot| !flies(snapshot));
            if let Some(lands) = lands.filter(|_| index > 0) {
                found.push((
                    format!("{:?}", flight.kind),
                    recording.starts[index + lands] - recording.starts[index],
                ));
            }
        }
    }
    found
}

#[test]
#[ignore = "slow"]
fn the_answer_is_nowhere_before_the_bet() {
    everywhere(|player| {
        if player.can_bet() && player.scene().below.name == "ruler" {
            let texts = texts(&picture(player, false).shapes);
            assert!(!texts.iter().any(|text| text.contains("milliseconds")), "{texts:?}");
        }
    });
}

fn texts(shapes: &[Shape]) -> Vec<String> {
    let mut found = Vec::new();
    for shape in shapes {
        match shape {
            Shape::Group { shapes, .. } => found.extend(texts(shapes)),
            Shape::Text { text, .. } => found.push(text.clone()),
            _ => {}
        }
    }
    found
}

#[test]
#[ignore = "slow"]
fn nothing_covers_anything_or_leaves_the_stage() {
    everywhere(|player| {
        let (from, to, share) = player.places();
        if player.scene().below.room == Room::Whole || from != to && share < 1.0 {
            return;
        }
        let snapshot = player.recording().snapshot(player.seconds());
        for tall in [false, true] {
            let places = StageLayout::new(player, snapshot, tall);
            let mut boxes: Vec<(String, [f64; 4])> = Vec::new();
            let mut add = |what: &str, places: &[At], around: [f64; 4]| {
                let is_drawn = |index: usize| what == "shop" || player.is_on_stage(ClientId(index as u16));
                boxes.extend(places.iter().enumerate().filter(|(index, _)| is_drawn(*index)).map(
                    |(index, place)| {
                        let [left, top, right, bottom] = around;
                        let ((left, top), (right, bottom)) =
                            (place.point(left, top), place.point(right, bottom));
                        (format!("{what} {}", index + 1), [left, top, right, bottom])
                    },
                ));
            };
            add("person", &places.people, PERSON);
            add("ticket", &places.tickets, TICKET);
            if to == Place::Shops {
                add("shop", &places.shops[..snapshot.shops.len()], SHOP);
            }
            let (width, height) = places.size;
            for (index, (name, [left, top, right, bottom])) in boxes.iter().enumerate() {
                let place = || format!("{}, {}", player.scene().slug, if tall { "tall" } else { "wide" });
                assert!(
                    *left >= 0.0 && *top >= 0.0 && *right <= width && *bottom <= height,
                    "{}: {name} leaves",
                    place()
                );
                for (other, [l, t, r, b]) in &boxes[index + 1..] {
                    let apart = right <= l || r <= left || bottom <= t || b <= top;
                    assert!(apart, "{}: {name} covers {other}", place());
                }
            }
        }
    });
}

/// How many groups of a class there are in a picture.
fn groups(shapes: &[Shape], begins: &str) -> usize {
    let count = |shape: &Shape| match shape {
        Shape::Group { class, .. } if class.starts_with(begins) => 1,
        Shape::Group { shapes, .. } => groups(shapes, begins),
        _ => 0,
    };
    shapes.iter().map(count).sum()
}

/// Every shape that is no group, with the place that its group has.
fn placed(shapes: &[Shape], around: At, look: &mut impl FnMut(&Shape, At)) {
    for shape in shapes {
        match shape {
            Shape::Group { at, shapes, .. } => {
                let (x, y) = around.point(at.x, at.y);
                placed(shapes, crate::theatre::shape::at(x, y, around.scale * at.scale), look);
            }
            _ => look(shape, around),
        }
    }
}

/// What holds for a picture whatever it shows: dots stay on the stage, and of two cables the longer way has the longer one.
fn is_true_to_scale(player: &Player) {
    for tall in [false, true] {
        let picture = picture(player, tall);
        let place = || format!("{}, {}", player.scene().slug, if tall { "tall" } else { "wide" });
        let mut cables = Vec::new();
        placed(&picture.shapes, At::default(), &mut |shape, at| match shape {
            Shape::Circle { centre: (x, y), radius, .. } => {
                assert!(at.point(*x, y - radius).1 >= 0.0, "{}: a dot leaves the stage", place());
            }
            Shape::Path { class, d } if class == "cable" => cables.push(length(d)),
            _ => {}
        });
        let snapshot = player.recording().snapshot(player.seconds());
        if snapshot.shops.len() == cables.len() + 1 {
            let scales: Vec<f64> =
                cables.iter().zip(&snapshot.shops[1..]).map(|(px, shop)| px / shop.km).collect();
            let differ = scales.iter().any(|scale| (scale / scales[0] - 1.0).abs() > 0.1);
            assert!(!differ, "{}: cables are not as long as their ways: {scales:?}", place());
        }
    }
}

/// How long a curve is from end to end.
fn length(d: &str) -> f64 {
    let numbers: Vec<f64> = d.split(['M', 'Q', ' ']).filter_map(|number| number.parse().ok()).collect();
    libm::hypot(numbers[4] - numbers[0], numbers[5] - numbers[1])
}

#[test]
#[ignore = "slow"]
fn the_lab_opens_the_very_run() {
    for scene in scenes() {
        let player = play(&scene, 1, |_| {});
        let code = player.link().expect("short enough");
        let shared = link::decode(&code).unwrap_or_else(|problems| panic!("{}: {problems:?}", scene.slug));
        let mut session = Session::new(shared.scenario).expect("a scenario that was played");
        session.seek(shared.until, u64::MAX);
        assert_eq!(Some(session.hash()), shared.hash, "{}", scene.slug);
    }
}

#[test]
fn the_start_page_needs_only_its_small_program() {
    assert_eq!(["start", "news"].map(|id| fits_start_page(&named(id))), [true, false]);
}

#[test]
fn the_first_pack_has_only_the_titles_of_scenes_that_the_start_page_cannot_play() {
    let folder = std::env::temp_dir().join(format!("netsplit-door-{}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("a folder");
    for (file, protocol) in [("10-a", "quorum"), ("15-b", "gossip"), ("20-c", "quorum"), ("90-d", "quorum")] {
        let run =
            format!("run = {{ protocol = {{ name = {protocol:?} }}, nodes = [{{ name = \"oslo\" }}] }}");
        let text = format!("title = \"t\"\n{run}\n[[beats]]\nsay = \"Hello.\"\n");
        std::fs::write(folder.join(format!("{file}.toml")), text).expect("a file");
    }
    let packed = pack_first(&folder);
    std::fs::remove_dir_all(&folder).expect("it was made");
    let scenes = unpack(&packed.expect("no mistakes")).expect("what was packed");
    let played: Vec<bool> = scenes.iter().map(|scene| !scene.beats.is_empty()).collect();
    assert_eq!(played, [true, false, true, true]);
}

#[test]
fn two_buyers_at_once_get_the_same_seat_although_each_shop_asks_the_other() {
    let doors = scenes().into_iter().find(|scene| scene.slug == "doors" && !scene.is_play).expect("doors");
    // The scene says this under “Why?”.
    let until = Condition::parse("ada.bought and chie.bought and seat.7.twice and not cut").ok();
    let mut recorder = Recorder::new(&doors, COURSE.protocols, [], []).expect("it begins");
    let both = Act { buy: vec![ClientId(0), ClientId(1)], until, ..Act::default() };
    assert!(recorder.record(&both).expect("they can buy").complete);
    let shared = link::decode(&recorder.link("").expect("short enough")).expect("a link");
    let mut session = Session::new(shared.scenario).expect("a scenario that was played");
    session.seek(shared.until, u64::MAX);
    let round_trip = Span::from_ms(95);
    for buyer in [ClientId(0), ClientId(1)] {
        let own = session.cluster().history().operations.iter().filter(|op| op.client == buyer);
        let [look, sale] = own.collect::<Vec<_>>()[..] else { panic!("expected a look and a sale") };
        assert!(look.returned.is_some_and(|at| at.since(look.invoked) > round_trip), "{look:?}");
        assert_eq!((look.outcome, sale.outcome), (Outcome::Read(None), Outcome::Written));
        assert_eq!((look.call.key(), sale.call.key()), (Key(6), Key(6)));
    }
}

#[test]
fn a_mistake_is_told_with_its_line() {
    let good = "title = \"t\"\n[run]\nprotocol = { name = \"quorum\" }\nnodes = [{ name = \"london\" }]\n[[people]]\nname = \"ada\"\nat = \"london\"\n[[beats]]\nuntil = \"ada.bought\"\n";
    let told = |text: &str| {
        let read = toml_tree::read(text).and_then(|tree| {
            scene("10-t.toml", &tree).and_then(|scene| validate::scene(&scene, &tree, &NoCache))
        });
        read.map_or_else(|problems| problems.iter().map(ToString::to_string).collect(), |_| Vec::new())
    };
    assert_eq!(told(good), Vec::<String>::new());
    for (from, to, expected) in [
        ("at = \"london\"", "at = \"paris\"", "line 7: people[1].at: expected london, but found \"paris\""),
        ("ada.bought", "bo.bought", "line 9: beats[1].until: expected"),
        ("until", "untill", "line 9: beats[1].untill: unknown field; did you mean \"until\"?"),
        ("until", "option = \"x\"\nuntil", "line 9: beats[1].option: expected the name of a knob's option"),
        ("until", "pick_buyer = true\nuntil", "line 9: beats[1].pick_buyer: only a drawn scene's beat with"),
        (
            "until",
            "drag = { say = \"Oslo\" }\nuntil",
            "line 9: beats[1].drag: a drag needs at least two places",
        ),
        (
            "until",
            "rows = { row = 1, to = \"london\" }\nuntil",
            "line 9: beats[1].rows: only a beat with ask and press",
        ),
        (
            "[run]",
            "earlier = [{ edition = 1, beats = [1] }]\n[run]",
            "line 2: earlier[1].edition: expected the number of an earlier",
        ),
        (
            "[run]",
            "earlier = [{ edition = 1, beats = [2] }]\n[run]",
            "line 2: earlier[1].beats: expected the number of one of",
        ),
        ("until", "slide = \"Less\"\nuntil", "line 9: beats[1].slide: expected the labels of two buttons"),
        (
            "until",
            "slide = [\"a\", \"b\"]\nuntil",
            "line 9: beats[1].slide: only a drawn scene with exactly one knob",
        ),
        (
            "[run]",
            "meters = \"speed\"\n[run]",
            "line 2: meters: expected latency, consistency or availability",
        ),
        (
            "[run]",
            "table = { title = \"t\", columns = \"a\", rows = { cells = [] } }\n[run]",
            "line 2: table.rows.cells: expected one cell for each column",
        ),
        ("\"quorum\"", "\"unknown\"", "line 3: run.protocol.name: expected a protocol"),
    ] {
        let problems = told(&good.replace(from, to));
        assert!(problems.iter().any(|problem| problem.starts_with(expected)), "{problems:?}");
    }
}

#[test]
fn the_scene_that_writers_are_shown_is_complete() {
    let text = include_str!("../../../../docs/author/write-a-scene.md");
    let (_, example) = text.split_once("25-twice.toml\n").expect("the file is shown");
    let example = example.split("```").next().expect("it ends");
    let read = toml_tree::read(example).and_then(|tree| scene("25-twice.toml", &tree));
    let scene = Rc::new(read.unwrap_or_else(|problems| panic!("{problems:?}")));
    let player = play(&scene, 1, |_| {});
    assert!(player.sentence().starts_with("Right! Both"), "{}", player.sentence());
    assert!(scene.beats[0].claims.iter().all(|claim| facts::holds(
        claim,
        &scene.names,
        &player.recording().snapshots
    )));
}

/// People copy these into `static/scenes`, where the tests ask this of every scene.
#[test]
fn the_scenes_that_writers_are_shown_have_a_section_and_lead_to_the_index() {
    let examples =
        include_str!("../../../../docs/author/write-a-scene.md").split("```toml file=static/scenes/").skip(1);
    let examples: Vec<_> = examples.filter_map(|rest| rest.split("```").next()?.split_once('\n')).collect();
    assert!(!examples.is_empty());
    for (file, text) in examples {
        let scene = scene(file, &toml_tree::read(text).expect(file)).expect(file);
        let chapter = include_str!("../../../../static/chapters/1/chapter.toml");
        assert!(crate::chapters::section_names(chapter).contains(&scene.section.0), "{file}");
        assert!(scene.linked().any(|text| text.contains('[')), "{file}");
    }
}

#[test]
fn a_refused_step_leaves_nothing_behind() {
    let mut recorder = Recorder::new(&scenes()[0], COURSE.protocols, [], []).expect("a scene that is played");
    let act = |node| Act { actions: vec![StepAction::Do(Action::Crash(NodeId(node)))], ..Act::default() };
    let before = recorder.link("");
    assert!(recorder.record(&act(99)).is_err(), "there is no such shop");
    assert_eq!(recorder.link(""), before);
    assert!(recorder.record(&act(0)).is_ok());
}

#[test]
fn seats_move_to_a_new_shop_and_a_copy_outlives_its_twin() {
    let text = r#"
        title = "t"
        [run]
        protocol = { name = "quorum", r = 1, w = 1 }
        nodes = [{ name = "london" }, { name = "cairo", y_km = 3500 }, { name = "rome", y_km = 1400, spare = true }]
        [run.partitioning]
        scheme = "directory"
        blocks = [{ first = 1, owners = ["london", "cairo"] }, { first = 3, owners = ["cairo"] }]
        [[people]]
        name = "ada"
        at = "cairo"
        [hall]
        seats = 4
        free = [1, 2, 3, 4]
        [[beats]]
        do = [{ action = "join", node = "rome" }, { action = "assign", key = 3, owners = ["rome"] }]
        until = "rome.keeps >= 2"
        [[beats]]
        do = { action = "wipe", node = "london" }
        buy = "ada"
        until = "ada.served"
    "#;
    let read = toml_tree::read(text).and_then(|tree| scene("10-t.toml", &tree));
    let scene = read.unwrap_or_else(|problems| panic!("{problems:?}"));
    let mut recorder = Recorder::new(&scene, COURSE.protocols, [], []).expect("it begins");
    let mut holds = |beat: usize, claim: &str| {
        let recording = recorder.record(&scene.beats[beat].act).expect("it can be done");
        let claim = Condition::parse(claim).expect("a condition");
        assert!(
            facts::holds(&claim, &scene.names, &recording.snapshots),
            "{claim:?}: {:?}",
            recording.snapshots.last()
        );
    };
    holds(0, "moved > 1 and moved < 3 and cairo.keeps < 3 and london.keeps > 1");
    holds(1, "ada.bought and cairo.shows.ada");
}
