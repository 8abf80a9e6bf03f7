//! Tests that the drawings show the same numbers of people, days and seats as the run had.

use netsplit_scenario::model::ParameterValue;

use super::*;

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
fn strip_calendar_and_figure_say_the_same_with_every_setting() {
    for scene in scenes().iter().filter(|scene| matches!(scene.below.name, "strips" | "year")) {
        let mut opened: Vec<(Vec<usize>, f64)> = Vec::new();
        for set in Player::new(Rc::clone(scene), &CHAPTER_1).all_settings() {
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
                    (strips[strips.len() - 1], crate::drawings::chapter1::strips::percent(open))
                } else {
                    (days / 365.0, format!("{:.1} days closed", (1.0 - open) * 365.0))
                };
                assert!((1.0 - drawn - open).abs() < 1e-9, "{place}: {drawn} is dark");
                assert!(
                    texts.iter().rfind(|text| text.ends_with('%') || text.ends_with("days closed"))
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
fn as_many_people_are_drawn_as_wait() {
    for scene in scenes().iter().filter(|scene| matches!(scene.below.name, "till" | "bus") && !scene.is_play)
    {
        let player = play(scene, 0, |_| {});
        let waiting = |way: &crate::theatre::player::Attempt| match scene.below.name {
            "bus" => way.end().crowd.waiting as usize,
            // The clerk at a second till is drawn like the customers.
            _ => {
                let line = facts::crowd("line", &way.recording.snapshots[0], way.end()).expect("it is known");
                let tills: usize = way.end().shops.iter().map(|shop| usize::from(shop.workers)).sum();
                libm::round(line) as usize + tills - 1
            }
        };
        let expected: usize = player.attempts().iter().map(waiting).sum();
        assert!(expected > 20, "{}", scene.slug);
        for tall in [false, true] {
            assert_eq!(groups(&picture(&player, tall).shapes, "folk sort"), expected, "{}", scene.slug);
        }
    }
}

#[test]
fn as_many_things_are_drawn_as_there_were() {
    let mut counted = 0;
    for scene in scenes().iter().filter(|scene| !scene.is_play) {
        let (fact, drawn) = match scene.below.name {
            "nights" => ("bo.nights", "called"),
            "band" => ("crowd.late", "called"),
            "table" => ("crowd.served", "present"),
            _ => continue,
        };
        counted += 1;
        let player = play(scene, 0, |_| {});
        let wrong = |way: &crate::theatre::player::Attempt| {
            facts::number(fact, &scene.names, &way.recording.snapshots)
        };
        for tall in [false, true] {
            // A phone has room for two tables.
            let shown = player.attempts().iter().skip(usize::from(tall && drawn == "present"));
            let expected: Option<f64> = shown.map(wrong).sum();
            assert!(player.attempts().len() == 3 && expected > Some(20.0), "{}: {expected:?}", scene.slug);
            assert_eq!(
                Some(groups(&picture(&player, tall).shapes, drawn) as f64),
                expected,
                "{}",
                scene.slug
            );
        }
    }
    assert_eq!(counted, 3);
}

#[test]
fn as_many_people_carry_seats_as_seats_move() {
    let scenes = scenes();
    let scene =
        scenes.iter().find(|scene| scene.below.name == "moving" && !scene.is_play).expect("it is there");
    let mut counted = Vec::new();
    play(scene, 0, |player| {
        if !player.has_ended() || player.attempts().is_empty() {
            return;
        }
        let moved = |way: &crate::theatre::player::Attempt| {
            facts::number("moved", &scene.names, &way.recording.snapshots)
        };
        let last = &player.attempts()[player.attempts().len().saturating_sub(2)..];
        let expected: Option<f64> = last.iter().map(moved).sum();
        for tall in [false, true] {
            assert_eq!(Some(groups(&picture(player, tall).shapes, "carrier") as f64), expected);
        }
        counted.extend(expected);
    });
    counted.dedup();
    assert_eq!(counted, [16.0, 20.0, 8.0]);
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

#[test]
fn no_seat_is_forgotten_and_no_book() {
    let scenes = scenes();
    let find = |slug| scenes.iter().find(|scene| scene.slug == slug && !scene.is_play).expect(slug);
    let drawn =
        |player: &Player, class| [false, true].map(|tall| groups(&picture(player, tall).shapes, class));
    let mut seen = Vec::new();
    play(find("seats"), 0, |player| {
        if player.has_ended() {
            let there = player.recording().snapshots[0].shops[0].seats.len();
            seen.push((there, drawn(player, "seat"), drawn(player, "seat counted")[0]));
        }
    });
    seen.dedup();
    // What doesn't fit lies on the floor. Ada's own seat has no number.
    let all = |there, counted| (there, [there; 2], counted);
    assert_eq!(seen, [all(12, 11), all(120, 0), all(120, 119)]);
    let player = play(find("town"), 0, |_| {});
    assert_eq!(drawn(&player, "got"), [20; 2]);
    // A book from her own library takes 1 ms, and any other takes 11. It is drawn on her shelf, and as the gap that it left.
    let took = |way: &crate::theatre::player::Attempt| {
        facts::crowd("took_ms", &way.recording.snapshots[0], way.end())
    };
    let local: f64 =
        player.attempts()[2..].iter().filter_map(took).map(|ms| libm::round((110.0 - ms) / 10.0)).sum();
    assert!(local > 0.0);
    assert_eq!(drawn(&player, "book here"), [2 * local as usize; 2]);
}
