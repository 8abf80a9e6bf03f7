//! Tests the packing of the examples, and the statements in their notes that a condition can't express. The other
//! statements are `checks` in `static/examples.toml`.

mod answers;

use std::fs;
use std::path::Path;

use netsplit_scenario::format::text;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::frame::{Frame, Leaderless, Status};
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;

use super::{ALL, BEGINNINGS, WELCOME, menu, origin, place_of};
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{lab, play_on, settle};
use crate::state::geometry::Size;
use crate::state::run::side::Side;
use crate::{Lab, Preferences};

fn scenario(id: &str) -> Scenario {
    ALL[place_of(id)].scenario()
}

#[test]
fn every_example_equals_its_file_and_has_a_note_of_its_own() {
    let runs = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static/runs");
    let topics = fs::read_dir(&runs).expect("a folder").map(|entry| entry.expect("an entry").path());
    let folders: Vec<_> = topics.chain([runs.clone()]).collect();
    for example in ALL {
        let mut files = folders.iter().map(|folder| folder.join(format!("{}.toml", example.id)));
        let file =
            files.find_map(|path| fs::read_to_string(path).ok()).expect("its file is in a topic's folder");
        let scenario = example.scenario();
        assert_eq!(text::parse(&file).as_ref(), Ok(&scenario), "{}", example.id);
        assert!(scenario.note.ends_with(['.', '?']), "{}", example.id);
        assert!(origin(&scenario).is_some_and(|found| std::ptr::eq(found, example)), "{}", example.id);
        assert!(origin(&Scenario { note: "My own.".to_owned(), ..scenario }).is_none());
    }
}

#[test]
fn every_protocol_has_an_example_that_fills_the_meters_within_five_seconds() {
    let fills_meters = |number: usize| {
        let mut lab = lab();
        lab.open_example(number);
        settle(&mut lab);
        play_on(&mut lab, 5 * ALL[number].ms_per_second);
        let meters = lab.meters_view().meters;
        meters.iter().all(|meter| !meter.headline.is_measuring && meter.headline.number.value().is_some())
    };
    let has_example = |id: &&str| {
        (0..ALL.len()).filter(|number| ALL[*number].scenario().protocol.name == *id).any(fills_meters)
    };
    // An example is optional for a protocol that is registered after these, so that adding one stays local.
    let ids = netsplit_protocols::ALL.iter().take(12).map(|entry| (entry.about)().id);
    let missing: Vec<&str> = ids.filter(|id| !has_example(id)).collect();
    assert!(missing.is_empty(), "add an example to static/examples.toml for {missing:?}");
}

#[test]
fn the_menu_lists_about_twenty_examples_in_a_few_short_groups() {
    let groups = menu();
    assert!(
        groups.len() <= 8 && groups.iter().all(|(_, numbers)| (2..=9).contains(&numbers.len())),
        "{groups:?}"
    );
    let mut listed: Vec<usize> = groups.into_iter().flat_map(|(_, numbers)| numbers).collect();
    assert!(listed.len() <= 20, "give some examples `in_menu = false`");
    listed.sort_unstable();
    assert_eq!(listed, (0..ALL.len()).filter(|number| ALL[*number].is_listed()).collect::<Vec<_>>());
}

#[test]
fn an_example_outside_the_menu_opens_from_its_address() {
    for id in ["answer-first", "quorum-of-three", "fifth-node-modulo"] {
        let lab = crate::shell::tests::page(&format!("#/example/{id}"));
        assert_eq!(lab.run(Side::A).session.scenario(), &scenario(id));
        assert!(!ALL[place_of(id)].is_listed());
    }
}

#[test]
fn the_menu_shows_consistency_sharding_and_the_first_screens_example_without_scrolling() {
    // Chrome shows 20 rows, and the first three may be two pages and the user's own run.
    let groups = menu();
    let rows = groups
        .iter()
        .flat_map(|(_, numbers)| [""].into_iter().chain(numbers.iter().map(|number| ALL[*number].id)));
    let visible: Vec<&str> = rows.take(17).collect();
    for id in [WELCOME, "read-your-own-write", "fifth-node-ring"] {
        assert!(visible.contains(&id), "{id}: {visible:?}");
    }
}

#[test]
#[ignore = "slow"]
fn every_example_fills_the_meters_within_five_seconds() {
    // Siblings and held locks last for milliseconds, so these two need their slow motion.
    let is_slow_motion = |id: &str| ["two-shoppers", "coordinator-lost"].contains(&id);
    let mut slow = Vec::new();
    for (number, example) in ALL.iter().enumerate().filter(|(_, example)| !is_slow_motion(example.id)) {
        let mut lab = lab();
        lab.open_example(number);
        settle(&mut lab);
        // Each scripted fault starts a new measurement, so a provisional number is enough.
        let may_be_provisional = !example.scenario().script.is_empty();
        let is_filled = (0..5).any(|_| {
            play_on(&mut lab, example.ms_per_second);
            lab.meters_view().meters.iter().all(|meter| {
                !meter.headline.is_measuring || may_be_provisional && meter.headline.number.value().is_some()
            })
        });
        if !is_filled {
            slow.push(example.id);
        }
    }
    assert!(slow.is_empty(), "raise ms_per_second of {slow:?}");
}

#[test]
fn a_link_to_an_earlier_version_of_an_example_keeps_its_note() {
    let note = "By 2 s all 60 keys are written. Predict how many have to move when a fifth node joins, then click \
        “Add a node”. Is any write lost while they move?";
    let mut old = Scenario { note: note.to_owned(), keys: 60, ..scenario("fifth-node-ring") };
    old.partitioning.as_mut().expect("it is sharded").parameters.remove("chunk");
    let example = origin(&old).expect("its note is a former one");
    assert!(example.is_true_of(&old));
    assert!(!example.is_true_of(&Scenario { note: example.note.to_owned(), ..old }));
}

#[test]
fn a_link_with_a_former_note_opens_as_its_example() {
    let example = &ALL[place_of("first-one-fails")];
    let note = "n1 says “done” before the others have a write. In a moment its lines will fail.".to_owned();
    let old = Scenario { note, ..example.scenario() };
    assert_eq!(origin(&old).map(|found| found.id), Some(example.id));
    assert!(example.has_title("PostgreSQL, and the first one fails") && !example.has_title("My own"));
    let speed = |scenario| {
        let mut lab = Lab::new("", "#/lab", &Preferences::default());
        assert!(lab.load(scenario));
        lab.workspace.clock.speed
    };
    assert_eq!(speed(old), speed(example.scenario()));
}

#[test]
fn the_ids_in_the_code_exist() {
    for id in BEGINNINGS.into_iter().chain([WELCOME]) {
        assert_eq!(ALL[place_of(id)].id, id);
    }
}

#[test]
#[should_panic = "no example has the id three-citys"]
fn a_wrong_id_is_an_error() {
    place_of("three-citys");
}

#[test]
fn on_a_phone_nothing_covers_anything() {
    let mut lab = Lab::new("", "#/lab", &Preferences::default());
    lab.resize(Size { width: 390.0, height: 359.0 });
    let mut covered = Vec::new();
    for (number, example) in ALL.iter().enumerate() {
        lab.open_example(number);
        lab.maps[Side::A].fit(&lab.workspace);
        let (run, map, endpoints) = (lab.run(Side::A), lab.map(Side::A), lab.run(Side::A).names.endpoints());
        for (place, one) in endpoints.iter().enumerate() {
            for other in &endpoints[..place] {
                if map.footprint(*one).overlap(&map.footprint(*other)) > 1.0 {
                    let [one, other] = [one, other].map(|endpoint| run.names.endpoint(*endpoint));
                    covered.push(format!("{}: {other} covers {one}", example.title));
                }
            }
        }
    }
    assert!(covered.is_empty(), "{}", covered.join("\n"));
}

#[test]
fn a_majority_has_no_leader_until_the_links_are_healed() {
    let mut session = Session::new(scenario("majority-without-a-leader")).expect("an example is valid");
    let mut frame = Frame::default();
    let mut why = |ms| {
        session.seek(Time::ZERO + Span::from_ms(ms), u64::MAX);
        session.frame(&mut frame);
        let leads = frame.nodes.iter().any(|node| node.replica.leads && node.status == Status::Up);
        (leads, frame.leaderless)
    };
    assert_eq!(why(900), (true, None));
    let no_majority = Leaderless::NoMajority { reached: 1, needed: 3, members: 5 };
    assert_eq!(why(1_900), (false, Some(no_majority)));
    let old = Leaderless::OldLog { node: NodeId(0), newer: NodeId(1) };
    for ms in (2_100..5_000).step_by(100) {
        assert_eq!(why(ms), (false, Some(old)), "at {ms} ms");
    }
    assert_eq!(why(6_500), (true, None));
}

#[test]
fn healthy_participants_wait_for_a_crashed_coordinator() {
    let mut session = Session::new(scenario("coordinator-lost")).expect("an example is valid");
    let mut frame = Frame::default();
    let mut why = |ms| {
        session.seek(Time::ZERO + Span::from_ms(ms), u64::MAX);
        session.frame(&mut frame);
        frame.leaderless
    };
    let [coordinator, node, other] = [0, 1, 2].map(NodeId);
    let stuck = Some(Leaderless::InDoubt { node, other: Some(other), coordinator });
    assert_eq!([68, 70, 399, 480].map(&mut why), [None, stuck, stuck, None]);
}

#[test]
fn a_synchronous_primary_waits_for_its_backups_and_failover_is_manual() {
    let why = |action| {
        let mut session = Session::new(scenario("every-copy")).expect("an example is valid");
        session.seek(Time(500_000_000), u64::MAX);
        session.edit().act(action).expect("possible");
        let mut frame = Frame::default();
        session.frame(&mut frame);
        frame.leaderless
    };
    let (n1, n3) = (NodeId(0), NodeId(2));
    assert_eq!(why(Action::Crash(n1)), Some(Leaderless::ByHand));
    assert_eq!(why(Action::Crash(n3)), Some(Leaderless::Waits { leader: n1, reached: 1, needed: 2 }));
    assert_eq!(
        why(Action::Cut(n1.into(), n3.into())),
        Some(Leaderless::Waits { leader: n1, reached: 1, needed: 2 })
    );
    assert_eq!(why(Action::Cut(NodeId(1).into(), n3.into())), None);
}

#[test]
fn a_leader_that_was_cut_off_discards_its_uncommitted_entries() {
    for cut_ms in (1_000..2_000).step_by(100) {
        let mut session = Session::new(scenario("leader-and-followers")).expect("an example is valid");
        session.seek(Time::ZERO + Span::from_ms(cut_ms), u64::MAX);
        let mut frame = Frame::default();
        session.frame(&mut frame);
        let leader = frame.nodes.iter().find(|node| node.replica.leads).expect("elected").id;
        for other in frame.nodes.iter().filter(|node| node.id != leader) {
            session.edit().act(Action::Cut(leader.into(), other.id.into())).expect("possible");
        }
        session.seek(Time::ZERO + Span::from_ms(cut_ms + 1_000), u64::MAX);
        session.edit().act(Action::HealAll).expect("possible");
        session.seek(Time::ZERO + Span::from_ms(cut_ms + 1_500), u64::MAX);
        let notes = &session.cluster().about().notes;
        let cuts_off = |kind| {
            matches!(kind, EventKind::Noted { node, note }
            if node == leader && notes[usize::from(note)].name == "cut off a conflict")
        };
        assert!(
            session.cluster().trace().kept().iter().any(|event| cuts_off(event.kind)),
            "cut at {cut_ms} ms"
        );
    }
}

#[test]
fn etcd_starts_an_election_after_one_to_two_seconds() {
    let first_leader_ms = |seed| {
        let mut session = Session::new(Scenario { seed, ..scenario("etcd") }).expect("an example is valid");
        let mut frame = Frame::default();
        (0..5_000).step_by(50).find(|ms| {
            session.seek(Time::ZERO + Span::from_ms(*ms), u64::MAX);
            session.frame(&mut frame);
            frame.nodes.iter().any(|node| node.replica.leads)
        })
    };
    let times: Vec<u64> = (1..=12).map(|seed| first_leader_ms(seed).expect("a leader")).collect();
    assert!(times.iter().all(|ms| (1_000..=2_100).contains(ms)), "{times:?}");
    assert!(times.iter().any(|ms| *ms > 1_400), "{times:?}");
}
