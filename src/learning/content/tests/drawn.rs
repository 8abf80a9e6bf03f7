//! Tests that the drawings show the same numbers of people, days and seats as the run had.

use netsplit_scenario::model::ParameterValue;

use super::*;
use crate::drawings::chapter1::{nines, uptime};

/// The share of the time in which enough machines ran, by the steps of the run's own script.
fn share_by_script(player: &Player, needed: usize) -> f64 {
    let snapshots = &player.recording().snapshots;
    let (from, to) = (snapshots[0].at, snapshots[snapshots.len() - 1].at);
    let run = link::decode(&player.link().expect("short enough")).expect("a link").scenario;
    let mut down = vec![false; run.nodes.len()];
    let (mut open, mut since) = (0, from);
    let end = Step { at: to, action: StepAction::Do(Action::HealAll) };
    for step in run.script.iter().chain([&end]).take_while(|step| step.at <= to) {
        if down.iter().filter(|down| !**down).count() >= needed {
            open += step.at.since(since).0;
        }
        since = since.max(step.at);
        match step.action {
            StepAction::Do(Action::Crash(node)) => down[node.index()] = true,
            StepAction::Do(Action::Restart(node)) => down[node.index()] = false,
            _ => {}
        }
    }
    open as f64 / to.since(from).0 as f64
}

/// What is drawn dark: of each strip its share, and of the calendar its days.
fn dark(shapes: &[Shape]) -> (Vec<f64>, f64) {
    let (mut strips, mut days, mut day) = (Vec::new(), 0.0, 0);
    let (mut width, mut height) = (0.0, 0.0);
    placed(shapes, At::default(), &mut |shape, _| {
        let Shape::Rect { class, size, .. } = shape else { return };
        match &**class {
            "track" => {
                width = size.0;
                strips.push(0.0);
            }
            "day" | "day open" => {
                height = size.1;
                day += 1;
            }
            "dark" if day == 0 => *strips.last_mut().expect("a strip") += size.0 / width,
            // Behind the year lie the days that may be lost.
            "dark" if day <= 365 => days += size.1 / height,
            _ => {}
        }
    });
    (strips, days)
}

#[test]
#[ignore = "slow"]
fn strip_calendar_and_figure_say_the_same_with_every_setting() {
    for scene in scenes().iter().filter(|scene| matches!(scene.below.name, "strips" | "year")) {
        let mut opened: Vec<(Vec<usize>, f64)> = Vec::new();
        for set in Player::new(Rc::clone(scene), &COURSE).all_settings() {
            let player = play_set(scene, &set);
            let run = link::decode(&player.link().expect("short enough")).expect("a link").scenario;
            let needed = match run.protocol.parameters.get("r") {
                Some(ParameterValue::Count(needed)) => *needed as usize,
                other => panic!("{}: {other:?} machines must run", scene.slug),
            };
            let open = share_by_script(&player, needed);
            let place = format!("{} {set:?}, {needed} of {}, {open}", scene.slug, run.nodes.len());
            for tall in [false, true] {
                let shapes = picture(&player, tall).shapes;
                let ((strips, days), texts) = (dark(&shapes), texts(&shapes));
                let (drawn, told) = if scene.below.name == "strips" {
                    (strips[strips.len() - 1], uptime::availability_label(open))
                } else {
                    (days / 365.0, format!("{} closed", nines::duration((1.0 - open) * 365.0)))
                };
                assert!((1.0 - drawn - open).abs() < 1e-9, "{place}: {drawn} is dark");
                assert!(
                    texts.iter().rfind(|text| text.ends_with('%') || text.ends_with(" closed"))
                        == Some(&told),
                    "{place}: {texts:?}"
                );
                // A single machine is open when it runs.
                assert!(run.nodes.len() > 1 || (strips[0] - drawn).abs() < 1e-9, "{place}: {strips:?}");
            }
            // More machines, or fewer that must run: the first knob never makes it worse.
            let before = opened
                .iter()
                .find(|(other, _)| set[0] > 0 && other[0] == set[0] - 1 && other[1..] == set[1..]);
            assert!(before.is_none_or(|(_, before)| *before <= open), "{place}, {before:?} before");
            opened.push((set, open));
        }
        assert!(opened.len() >= 3, "{}", scene.slug);
    }
}

#[test]
fn as_many_calls_are_drawn_as_there_were() {
    let scene = named("nights");
    let player = play(&scene, 0, |_| {});
    let months = player.attempts().iter();
    let expected: Option<f64> =
        months.map(|way| facts::number("bo.nights", &scene.names, &way.recording.snapshots)).sum();
    assert!(player.attempts().len() == 3 && expected > Some(20.0), "{expected:?}");
    for tall in [false, true] {
        assert_eq!(Some(groups(&picture(&player, tall).shapes, "called") as f64), expected);
    }
}

#[test]
fn people_on_the_slate_sit() {
    let scenes = scenes();
    let scene = scenes.iter().find(|scene| scene.below.name == "slates").expect("it is there");
    let mut seen = Vec::new();
    play(scene, 0, |player| {
        let shapes = picture(player, false).shapes;
        seen.push((groups(&shapes, "sits"), groups(&shapes, "stands")));
    });
    assert!(seen.contains(&(10, 10)) && seen.last() == Some(&(20, 0)), "{seen:?}");
}

fn words(player: &Player) -> String {
    texts(&picture(player, true).shapes).join("|")
}

#[test]
fn the_summary_of_nines_has_the_last_year_and_six_rows() {
    let player = play(&named("year"), 0, |_| {});
    let year = player.dialogue().render("{ada.up_share@three * 10000 as count}").replace(',', "");
    let words = words(&player);
    assert!(words.replace('.', "").contains(&format!("{year}% =")), "{year}: {words}");
    let table = "1|90%|36.5 days|2|99%|3.65 days|3|99.9%|8.76 hours|4|99.99%|52.6 minutes|5|99.999%|5.26 minutes|6|99.9999%|31.5 seconds";
    assert!(words.contains(table), "{words}");
}

#[test]
fn the_results_of_a_partition_disappear_when_it_heals_and_return_for_the_takeaway() {
    let mut were_seated = false;
    let player = play(&named("doors"), 0, |player| {
        let is_cut = player.recording().snapshot(player.seconds()).cut[0];
        assert!(is_cut || !words(player).contains("sold twice"), "{}", player.sentence());
        were_seated |= words(player).contains("Both seated");
    });
    assert!(were_seated && words(&player).contains("sold twice"), "{}", words(&player));
}

#[test]
fn latency_ends_while_only_tokyo_shows_the_seat_as_free() {
    let words = words(&play(&named("news"), 0, |_| {}));
    assert_eq!(words.matches("Still free").count(), 1, "{words}");
    assert!(words.contains("shop = server"), "{words}");
}

#[test]
fn a_scene_with_a_retired_drawing_plays_with_the_default_picture() {
    let added: Vec<String> = (2..=30).map(|node| format!("{{ name = 'n{node}' }}")).collect();
    let crowd = "people = { name = 'ada', at = 'n1' }\n\
        run.clients = [{ name = 'ada', pace = { kind = 'closed', think_ms = 10 }, mix.read = 1 }]";
    for name in "town seats bus till band table promises evening pieces moving lightning".split(' ') {
        for people in ["", crowd] {
            let text = format!(
                "title = 't'\nbelow = '{name}'\nrun.protocol.name = 'quorum'\nrun.nodes = [{{ name = 'n1' }}]\n{people}\n\
                 knobs = {{ at = '{}', options = [{{ say = 'A' }}, {{ say = 'B' }}] }}\n\
                 [[beats]]\nplace = 'left'\nsay = 'One shop.'\n\
                 [[beats]]\nplace = 'taken'\nturn = 'Go'\nchange.nodes = [{}]\nlasts_ms = 50\nshown_s = 1\nsay = '{{crowd.served}}'",
                if name == "promises" { "bank" } else { "n1" },
                added.join(", ")
            );
            let scene = toml_tree::read(&text).and_then(|tree| scene("t.toml", &tree)).expect(name);
            assert!(scene.below.is_retired() && all_drawings().contains(&scene.below));
            let player = play(&Rc::new(scene), 0, |player| _ = words(player));
            assert!(texts(&picture(&player, false).shapes).contains(&"N30".to_owned()), "{name}");
            assert!(player.buttons().iter().any(|button| button.press == Press::Knob(0)), "{name}");
            assert_eq!(player.sentence() == "0", people.is_empty(), "{name}");
        }
    }
}

#[test]
fn a_buyer_goes_to_the_shop_that_has_the_wanted_seat() {
    let text = "title = 't'
        below = 'lightning'
        hall = { seats = 8, free = [2, 6] }
        people = [{ name = 'ada', at = 'n1', wants = 2 }, { name = 'bo', at = 'n1', wants = 6 }]
        [run]
        protocol = { name = 'quorum', r = 1, w = 1 }
        nodes = [{ name = 'n1' }, { name = 'n2', x_km = 500 }]
        clients = [{ name = 'ada', retries = 1 }, { name = 'bo', retries = 1 }]
        partitioning = { scheme = 'directory', blocks = [{ first = 1, owners = ['n1'] }, { first = 5, owners = ['n2'] }] }
        [[beats]]
        do = { action = 'wipe', node = 'n1' }
        buy = ['ada', 'bo']
        shown_s = 1
        until = 'ada.served and bo.served'
        say = '{ada.bought as count} {bo.bought as count}'";
    let scene = toml_tree::read(text).and_then(|tree| scene("t.toml", &tree)).expect("a valid scene");
    assert_eq!(play(&Rc::new(scene), 0, |player| _ = words(player)).sentence(), "0 1");
}
