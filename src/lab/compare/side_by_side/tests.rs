//! Two runs side by side.

use netsplit_chart::Chart;
use netsplit_scenario::link;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, Endpoint, EventId, NodeId};
use netsplit_sim::setup::Position;
use netsplit_sim::time::Time;

use super::{CompareTable, Side, Sides};
use crate::design::setup::controls::Entry;
use crate::map::menu::model::Command;
use crate::results::checks::Trend;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{BASE, page, settle};
use crate::shell::{Lab, To};
use crate::state::page::outbox::Tone;
use crate::state::playback::{self, branches};
use crate::{compare::side_by_side, design::setup};

fn frames(lab: &mut Lab, wall_ms: u32) {
    for _ in 0..wall_ms / 20 {
        lab.tick(20.0, &mut || true);
        assert!(lab.workspace.clock.rebuilding || is_level(lab), "both are at the same time at every frame");
    }
}

fn play(lab: &mut Lab, wall_ms: u32) {
    settle(lab);
    lab.dispatch(To::A, &|lab, _| lab.workspace.clock.toggle_play());
    frames(lab, wall_ms);
    lab.dispatch(To::A, &|lab, _| lab.workspace.clock.toggle_play());
}

fn does(lab: &mut Lab, what: impl Fn(&mut Lab)) {
    lab.dispatch(To::A, &|lab, _| what(lab));
    settle(lab);
}

/// A comparison that plays fast enough for something to happen.
fn comparing() -> Lab {
    let mut lab = page("#/lab");
    lab.dispatch(To::A, &|lab, _| lab.workspace.clock.choose_speed(12));
    play(&mut lab, 1_000);
    does(&mut lab, |lab| lab.start_comparison());
    lab
}

fn hashes(lab: &mut Lab) -> [u64; 2] {
    Side::BOTH.map(|side| lab.run(side).session.hash())
}

fn is_level(lab: &mut Lab) -> bool {
    let [a, b] = [To::A, To::B].map(|to| {
        let run = lab.run(to.side(lab));
        (run.session.now(), run.frame.now, run.session.is_mid_instant())
    });
    a == b && !a.2
}

fn steps(lab: &mut Lab) -> [usize; 2] {
    Side::BOTH.map(|side| lab.run(side).session.scenario().script.len())
}

fn table(lab: &mut Lab) -> CompareTable {
    side_by_side::table(&mut lab.workspace.runs, lab.inspect.percentiles.quantity())
}

fn endpoint(number: u16) -> Endpoint {
    NodeId(number - 1).into()
}

fn make_b_differ(lab: &mut Lab) {
    let presets = table(lab).presets;
    assert!(presets.len() >= 2, "{presets:?}");
    does(lab, |lab| lab.apply(|lab| side_by_side::apply_preset(&mut lab.workspace, 0)));
}

#[test]
fn a_run_compared_with_itself_shows_no_difference() {
    let mut lab = comparing();
    play(&mut lab, 500);
    lab.dispatch(To::Shown, &|lab, side| {
        lab.run_command(side, &Command::One(Action::Cut(endpoint(1), endpoint(2))));
    });
    play(&mut lab, 1_000);
    lab.dispatch(To::A, &|lab, _| playback::step(&mut lab.workspace));
    lab.dispatch(To::A, &|lab, _| playback::step(&mut lab.workspace));
    assert!(side_by_side::is_same_run(&lab.workspace.runs));
    let titles = lab.side_titles().expect("two runs");
    assert_eq!(titles[0].replacen('A', "B", 1), titles[1]);
    let table = table(&mut lab);
    assert_eq!(table.differs, []);
    assert!(table.metrics.len() > 10);
    assert!(table.metrics.iter().all(|row| row.difference.is_none_or(|by| by == 0.0)), "{table:?}");
    assert!(table.metrics.iter().all(|row| row.texts[0] == row.texts[1]));
    assert!(table.results.iter().all(|row| row.trend == Trend::Same));
    let [latency, spread] = &table.charts;
    let points = |figure: &Chart, series: usize| figure.plots[0].series[series].points.clone();
    assert!(!points(latency, 0).is_empty() && points(latency, 0) == points(latency, 1));
    assert!(!points(spread, 0).is_empty() && points(spread, 0) == points(spread, 1));
}

#[test]
fn sides_are_titled_in_the_words_of_the_sentence() {
    let mut lab = page("#/lab");
    does(&mut lab, |lab| lab.shard_by(Side::A, "ring"));
    does(&mut lab, |lab| lab.start_comparison());
    does(&mut lab, |lab| lab.shard_by(Side::B, "modulo"));
    assert_eq!(lab.side_titles().expect("two runs"), ["A: hash ring sharding", "B: modulo sharding"]);
    does(&mut lab, |lab| lab.switch_mode(Side::B, "raft"));
    assert_eq!(lab.side_titles().expect("two runs")[1], "B: Raft consensus, modulo sharding");
}

#[test]
fn side_b_keeps_the_name_of_the_chosen_mode() {
    let mut lab = comparing();
    for (number, preset) in table(&mut lab).presets.iter().enumerate() {
        does(&mut lab, |lab| side_by_side::apply_preset(&mut lab.workspace, number));
        assert_eq!(lab.side_titles().expect("two runs")[1], format!("B: {}", preset.text));
    }
}

#[test]
fn sides_in_the_same_mode_are_titled_by_the_setting_that_differs() {
    let mut lab = page("#/lab");
    does(&mut lab, |lab| lab.switch_protocol("quorum"));
    does(&mut lab, |lab| lab.start_comparison());
    does(&mut lab, |lab| lab.enter("repair", &Entry::Choice("off".to_owned()), true));
    assert_eq!(lab.side_titles().expect("two runs"), ["A: Read repair = off", "B: Read repair = on"]);
}

#[test]
fn the_table_lists_differing_settings_and_metrics() {
    let mut lab = comparing();
    make_b_differ(&mut lab);
    play(&mut lab, 2_000);
    let titles = lab.side_titles().expect("two runs");
    assert!(
        !side_by_side::is_same_run(&lab.workspace.runs) && titles[0][1..] != titles[1][1..],
        "{titles:?}"
    );
    let table = table(&mut lab);
    assert_eq!(table.differs.len(), 1, "{:?}", table.differs);
    let worse =
        table.metrics.iter().find(|row| row.figure.metric.name == "write.p50_ms").expect("there were writes");
    let by = worse.difference.expect("in both");
    assert!((by - (worse.values[1].unwrap() - worse.values[0].unwrap())).abs() < 1e-12);
    assert!(by != 0.0, "{worse:?}");
}

#[test]
fn run_b_is_the_same_alone_as_in_a_comparison() {
    let mut lab = comparing();
    make_b_differ(&mut lab);
    play(&mut lab, 700);
    lab.dispatch(To::Shown, &|lab, side| {
        lab.run_command(side, &Command::One(Action::Cut(endpoint(1), endpoint(2))));
    });
    play(&mut lab, 700);
    lab.dispatch(To::B, &|lab, side| lab.run_command(side, &Command::One(Action::Crash(NodeId(2)))));
    play(&mut lab, 700);
    does(&mut lab, |lab| lab.undo());
    does(&mut lab, |lab| lab.scrub(Time(20_000_000)));
    play(&mut lab, 300);
    let expected = hashes(&mut lab);
    assert_ne!(expected[0], expected[1]);
    for (side, hash) in Side::BOTH.into_iter().zip(expected) {
        let code = lab.run(side).session.link().expect("it fits");
        let mut alone = page(&format!("#/lab/{code}"));
        settle(&mut alone);
        assert_eq!(alone.run(Side::A).session.hash(), hash, "{side:?}");
        assert_eq!(alone.workspace.out.notices(), []);
    }
}

#[test]
fn a_gesture_on_either_map_is_applied_to_both_and_undone_on_both() {
    let mut lab = comparing();
    make_b_differ(&mut lab);
    let before = hashes(&mut lab);
    let start = steps(&mut lab);
    lab.dispatch(To::Shown, &|lab, side| {
        lab.run_command(side, &Command::One(Action::Move(endpoint(3), Position { x_km: 900, y_km: 900 })));
    });
    lab.dispatch(To::B, &|lab, side| {
        lab.run_command(side, &Command::One(Action::Move(endpoint(2), Position { x_km: 90, y_km: 90 })));
    });
    assert_eq!(steps(&mut lab), start.map(|steps| steps + 2));
    for side in Side::BOTH {
        let at = lab.run(side).place_of(endpoint(2));
        assert_eq!(at, Position { x_km: 90, y_km: 90 }, "{side:?}");
    }
    assert!(lab.workspace.can_undo());
    does(&mut lab, |lab| lab.undo());
    assert_eq!(steps(&mut lab), start.map(|steps| steps + 1));
    does(&mut lab, |lab| lab.undo());
    assert_eq!(steps(&mut lab), start);
    assert_eq!(hashes(&mut lab), before);
    does(&mut lab, |lab| lab.redo());
    assert_eq!(steps(&mut lab), start.map(|steps| steps + 1));
    // The next undo reverts the preset, which changed only B.
    lab.dispatch(To::A, &|lab, _| lab.workspace.undo());
    does(&mut lab, |lab| lab.undo());
    let [a, b] = hashes(&mut lab);
    assert_eq!(a, b);
    does(&mut lab, |lab| lab.undo());
    assert!(!lab.is_comparing() && !lab.workspace.can_undo());
}

#[test]
fn a_drag_is_one_undo_on_both() {
    let mut lab = comparing();
    let stage = lab.picture(Side::B);
    let (from, start) = (stage.nodes[2].endpoint.at, steps(&mut lab));
    let on = Some(crate::state::run::selection::Target::Endpoint(endpoint(3)));
    lab.dispatch(To::B, &|lab, side| lab.press_map(side, on, from, false));
    for step in 1..=10 {
        let to = crate::state::geometry::Point::new(from.x + 4.0 * f64::from(step), from.y);
        lab.dispatch(To::B, &|lab, side| lab.maps[side].move_pointer(&mut lab.workspace, to));
    }
    lab.dispatch(To::B, &|lab, side| {
        lab.maps[side].release(&mut lab.workspace, crate::state::geometry::Point::new(from.x + 40.0, from.y));
    });
    assert_eq!(steps(&mut lab), start.map(|steps| steps + 1));
    assert!(is_level(&mut lab));
    does(&mut lab, |lab| lab.undo());
    assert_eq!(steps(&mut lab), start);
    does(&mut lab, |lab| lab.undo());
    assert!(!lab.is_comparing(), "the drag was the only step since the comparison started");
}

fn enter(lab: &mut Lab, control: &str, number: f64) {
    let to = if control == "seed" { To::Each } else { To::Chosen };
    lab.dispatch(to, &|lab, side| {
        lab.design.setup.enter(&mut lab.workspace, side, control, &Entry::Number(number), true);
    });
    settle(lab);
}

#[test]
fn controls_change_the_chosen_side_but_the_seed_changes_both() {
    let mut lab = comparing();
    let both = |lab: &mut Lab, control: &str| {
        Side::BOTH.map(|side| {
            match lab.design.setup.control(side, lab.run(side), control).map(|control| control.value()) {
                Some(Entry::Number(number)) => number,
                other => panic!("{control}: {other:?}"),
            }
        })
    };
    enter(&mut lab, "base_ms", 7.0);
    let a = both(&mut lab, "base_ms")[0];
    assert_eq!(both(&mut lab, "base_ms"), [a, 7.0]);
    does(&mut lab, |lab| lab.choose_sides(Sides::A));
    enter(&mut lab, "base_ms", 3.0);
    assert_eq!(both(&mut lab, "base_ms"), [3.0, 7.0]);
    does(&mut lab, |lab| lab.choose_sides(Sides::Both));
    enter(&mut lab, "base_ms", 5.0);
    assert_eq!(both(&mut lab, "base_ms"), [5.0, 5.0]);
    does(&mut lab, |lab| lab.choose_sides(Sides::B));
    enter(&mut lab, "seed", 99.0);
    assert_eq!(both(&mut lab, "seed"), [99.0, 99.0]);
    assert!(is_level(&mut lab));
}

#[test]
fn the_same_faults_are_added_to_both() {
    let mut lab = comparing();
    make_b_differ(&mut lab);
    let start = steps(&mut lab);
    lab.dispatch(To::Each, &|lab, _| lab.design.setup.add_faults(&mut lab.workspace));
    lab.dispatch(To::Each, &|lab, _| lab.design.setup.add_wear(&mut lab.workspace));
    settle(&mut lab);
    let [a, b] = steps(&mut lab);
    assert!(a > start[0] + 3);
    assert_eq!(a - start[0], b - start[1]);
    assert_eq!(table(&mut lab).differs.len(), 1, "{:?}", table(&mut lab).differs);
    lab.dispatch(To::A, &|lab, _| lab.workspace.undo());
    does(&mut lab, |lab| lab.undo());
    assert_eq!(steps(&mut lab), start);
}

#[test]
fn an_action_that_fits_one_side_is_applied_there_and_reported() {
    let mut lab = comparing();
    does(&mut lab, |lab| lab.choose_sides(Sides::B));
    // B has one node fewer, so that node can't be crashed there.
    enter(&mut lab, "nodes", 2.0);
    let start = steps(&mut lab);
    does(&mut lab, |lab| lab.choose_sides(Sides::A));
    lab.dispatch(To::Shown, &|lab, side| lab.run_command(side, &Command::One(Action::Crash(NodeId(2)))));
    assert_eq!(steps(&mut lab), [start[0] + 1, start[1]]);
    let notice = lab.workspace.out.notices().last().expect("it is said").text.clone();
    assert!(notice.starts_with("This worked only in A. It failed in B:"), "{notice}");
    // Each run has its own messages.
    settle(&mut lab);
    for _ in 0..200 {
        if !lab.run(Side::A).frame.flights.is_empty() {
            break;
        }
        lab.dispatch(To::A, &|lab, _| playback::step(&mut lab.workspace));
    }
    let message = lab.run(Side::A).frame.flights[0].message;
    let start = steps(&mut lab);
    lab.dispatch(To::Shown, &|lab, side| lab.run_command(side, &Command::One(Action::HoldMessage(message))));
    assert_eq!(steps(&mut lab), [start[0] + 1, start[1]]);
    does(&mut lab, |lab| lab.undo());
    assert_eq!(steps(&mut lab), start);
}

#[test]
fn a_comparison_is_a_link() {
    let mut lab = comparing();
    make_b_differ(&mut lab);
    play(&mut lab, 600);
    lab.dispatch(To::Shown, &|lab, side| lab.run_command(side, &Command::One(Action::Isolate(endpoint(1)))));
    play(&mut lab, 600);
    lab.dispatch(To::A, &|lab, _| lab.teach.share.open(&mut lab.workspace));
    let address = lab.teach.share.card().expect("a link").address.clone();
    let hash = address.strip_prefix(BASE).expect("of this page").to_owned();
    assert!(hash.starts_with("#/compare/"), "{hash}");
    let mut opened = page(&hash);
    settle(&mut opened);
    assert_eq!(hashes(&mut opened), hashes(&mut lab));
    assert_eq!(opened.workspace.out.notices(), []);
    assert_eq!(table(&mut opened).differs, table(&mut lab).differs);

    // The error names the side whose link is bad, and nothing is changed.
    let mut parts: Vec<String> = hash.split('/').map(str::to_owned).collect();
    for (place, letter) in [(2, 'A'), (3, 'B')] {
        let whole = parts[place].clone();
        parts[place].truncate(20);
        let mut broken = page(&parts.join("/"));
        settle(&mut broken);
        assert!(!broken.is_comparing());
        let text = &broken.workspace.out.notices().last().expect("it is said").text;
        assert!(text.contains(&format!("the link for {letter} ")), "{text}");
        parts[place] = whole;
    }
    // A wrong hash is reported, with its side.
    let mut shared = link::decode(&parts[3]).expect("a whole link");
    shared.hash = shared.hash.map(|hash| hash ^ 1);
    let other = link::encode(&shared).expect("it fits");
    let mut differs = page(&format!("#/compare/{}/{other}", parts[2]));
    settle(&mut differs);
    let notice = differs.workspace.out.notices().last().expect("it is said");
    assert_eq!(notice.tone, Tone::Bad);
    assert!(
        notice.text.contains("B has the hash") && notice.text.contains("Verified: A "),
        "{}",
        notice.text
    );
    // Opening another run ends the comparison.
    opened.dispatch(To::A, &|lab, _| setup::examples::open(&mut lab.workspace, 0));
    assert!(!opened.is_comparing());
}

#[test]
fn either_side_can_be_kept() {
    for keep in Side::BOTH {
        let mut lab = comparing();
        make_b_differ(&mut lab);
        play(&mut lab, 500);
        let expected = hashes(&mut lab)[usize::from(keep == Side::B)];
        does(&mut lab, |lab| lab.apply(|lab| lab.workspace.end_comparison(keep)));
        assert!(!lab.is_comparing());
        assert_eq!(lab.run(Side::A).session.hash(), expected);
        play(&mut lab, 200);
    }
}

#[test]
fn run_a_is_kept_when_the_comparison_ends_during_an_action_on_b() {
    let mut lab = comparing();
    make_b_differ(&mut lab);
    play(&mut lab, 300);
    let [a, b] = hashes(&mut lab);
    assert_ne!(a, b);
    lab.dispatch(To::B, &|lab, _| lab.workspace.end_comparison(Side::A));
    assert!(!lab.is_comparing());
    assert_eq!(lab.run(Side::A).session.hash(), a);
}

#[test]
#[ignore = "slow"]
fn both_runs_stay_in_lockstep_under_any_actions() {
    let mut state = 7u64;
    let mut draw = |of: u64| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) % of
    };
    let mut lab = comparing();
    make_b_differ(&mut lab);
    // Undo would otherwise end the comparison.
    lab.workspace.forget_earlier_runs();
    for _ in 0..250 {
        let node = NodeId(draw(4) as u16);
        let wish = draw(18);
        let (far, by) = (draw(300), draw(20) as i32 - 10);
        let place = Position { x_km: draw(900) as i32, y_km: draw(900) as i32 };
        let act = |lab: &mut Lab, action: Action| {
            lab.dispatch(To::Shown, &|lab, side| lab.run_command(side, &Command::One(action.clone())))
        };
        match wish {
            0 => lab.dispatch(To::A, &|lab, _| playback::step(&mut lab.workspace)),
            1 => lab.dispatch(To::A, &|lab, side| {
                playback::scrub(&mut lab.workspace, side, Time(far * 1_000_000));
            }),
            2 => lab.dispatch(To::A, &|lab, side| playback::nudge(&mut lab.workspace, side, by)),
            3 => lab.dispatch(To::A, &|lab, _| lab.workspace.undo()),
            4 => lab.dispatch(To::A, &|lab, _| lab.workspace.redo()),
            5 => lab.dispatch(To::Each, &|lab, side| branches::fork(&mut lab.workspace, side)),
            6 => lab.dispatch(To::Shown, &|lab, side| {
                playback::go_to(&mut lab.workspace, side, EventId(far as u32));
            }),
            7 => act(&mut lab, Action::Crash(node)),
            8 => act(&mut lab, Action::Restart(node)),
            9 => act(&mut lab, Action::Cut(endpoint(1), node.into())),
            10 => act(&mut lab, Action::HealAll),
            11 => lab.dispatch(To::A, &|lab, _| lab.workspace.clock.toggle_play()),
            12 => {
                let sides = Sides::ALL[draw(3) as usize].0;
                lab.dispatch(To::A, &|lab, _| lab.choose_sides(sides))
            }
            13 => {
                let preset = draw(5) as usize;
                lab.dispatch(To::A, &|lab, _| side_by_side::apply_preset(&mut lab.workspace, preset))
            }
            14 => {
                let id = ["quorum", "raft", "gossip", "synchronous"][draw(4) as usize];
                lab.dispatch(To::Chosen, &|lab, side| lab.switch_mode(side, id))
            }
            15 => {
                let client = Some(ClientId(draw(2) as u16));
                lab.dispatch(To::Each, &|lab, side| lab.design.setup.choose_client(side, client))
            }
            16 => {
                let name = ["base_ms", "nodes", "clients", "think_ms", "seed"][draw(5) as usize];
                let (entry, done) = (Entry::Number(2.0 + draw(4) as f64), draw(2) == 0);
                let to = if name == "seed" { To::Each } else { To::Chosen };
                lab.dispatch(to, &|lab, side| {
                    lab.design.setup.enter(&mut lab.workspace, side, name, &entry, done);
                })
            }
            _ => lab.dispatch(To::B, &|lab, side| {
                lab.run_command(side, &Command::One(Action::Move(node.into(), place)));
            }),
        };
        for _ in 0..draw(4) {
            let mut looks = draw(3);
            lab.tick(20.0, &mut || {
                looks = looks.saturating_sub(1);
                looks > 0
            });
        }
        assert!(lab.workspace.clock.rebuilding || is_level(&mut lab), "{wish}");

        let _ = side_by_side::table(&mut lab.workspace.runs, lab.inspect.percentiles.quantity());
    }
    does(&mut lab, |lab| lab.workspace.clock.pause());
    let expected = hashes(&mut lab);
    for (side, hash) in Side::BOTH.into_iter().zip(expected) {
        let code = lab.run(side).session.link().expect("it fits");
        let mut alone = page(&format!("#/lab/{code}"));
        settle(&mut alone);
        assert_eq!(alone.run(Side::A).session.hash(), hash, "{side:?}");
    }
}

#[test]
fn a_latency_is_not_compared_if_most_requests_of_a_run_fail() {
    let scenario = |loss: f64, x_km: u32| {
        let source = format!(
            "protocol = {{ name = 'single' }}
            network = {{ loss = {loss} }}
            nodes = [{{ name = 'n1' }}]
            clients = [{{ name = 'c', x_km = {x_km}, pace = {{ kind = 'open', per_second = 50 }}, timeout_ms = 50, retries = 0 }}]"
        );
        let mut run =
            crate::state::run::Run::new(netsplit_scenario::format::text::parse(&source).unwrap()).unwrap();
        run.session.advance(Time(3_000_000_000), u64::MAX);
        run
    };
    let mut lab = comparing();
    lab.workspace.runs[Side::A] = scenario(0.0, 2_000);
    lab.workspace.runs[Side::B] = scenario(0.5, 100);
    let table = table(&mut lab);
    let median =
        table.metrics.iter().find(|row| row.figure.metric.name == "read.p50_ms").expect("there were reads");
    assert!(!median.is_comparable && median.trend == Trend::Same, "{median:?}");
}
