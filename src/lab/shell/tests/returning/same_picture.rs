//! The same instant gives the same picture, however it was reached. `random_use` looks for more cases.

use netsplit_sim::time::Span;

use super::tab::Tab;
use super::*;
use crate::map::round_trip::tests::drag_tokyo;
use crate::results::meters::numbers::Headline;
use crate::results::replay::Replay;
use crate::state::run::selection::Pointed;
use crate::{design::setup, design::sharding, state::examples};

const SIZE: Size = Size { width: 800.0, height: 525.0 };

/// Everything that the page draws of the open runs, part by part.
///
/// It first resets what a link doesn't carry: the viewport, the selection, the line that a stroke leaves for a moment, and an
/// instructor's panel. It also closes the table of two designs, which needs a worker and has its own tests.
fn look(lab: &mut Lab) -> Vec<(String, String)> {
    let mut parts = Vec::new();
    (lab.results.replay, lab.workspace.page.panel) = (Replay::default(), None);
    lab.workspace.close_view(crate::state::views::Kind::Table);
    lab.compare.trade = Default::default();
    for &side in lab.workspace.runs.sides() {
        let run = lab.run_mut(side);
        run.selected = None;
        run.pointed = Pointed::default();
        lab.apply(|lab| lab.workspace.take_snapshot());
        lab.maps[side].resize(&lab.workspace, SIZE);
        lab.maps[side].fit(&lab.workspace);
        let (mut map, mut flights) = (lab.picture(side), Vec::new());
        map.stroke.shown = None;
        map.links.iter_mut().for_each(|link| link.tab_stop = false);
        map.nodes.iter_mut().for_each(|node| node.endpoint.tab_stop = false);
        map.clients.iter_mut().for_each(|client| client.endpoint.tab_stop = false);
        lab.map(side).flights(&mut flights);
        let (status, run) = (lab.status(side), lab.run(side));
        let held = run.frame.nodes.iter().flat_map(|node| &node.replica.keys);
        let hues: Vec<u8> = held.map(|held| run.versions.hue(held.op)).collect();
        let bar = lab.design.sharding.bar(&lab.workspace, side, SIZE.width);
        let band = (lab.band_feedback(side), bar, sharding::ring::ring(&lab.workspace, side, SIZE));
        for (name, part) in [
            ("the playhead", format!("{:?}", (run.session.now(), run.session.hash()))),
            ("the map", format!("{map:?}")),
            ("the messages", format!("{flights:?}")),
            ("the headline", format!("{status:?}")),
            ("the colours of values", format!("{hues:?}")),
            ("the band", format!("{band:?}")),
        ] {
            parts.push((format!("{name} of {}", side.letter()), part));
        }
    }
    // A link lists its sender's changes even outside an incident.
    if !lab.is_comparing() && lab.run(Side::A).incident().start().is_some() {
        parts.push(("the story".to_owned(), format!("{:?}", lab.explain.story.steps())));
    }
    let view = lab.meters_view();
    for meter in view.meters.iter().chain(&view.throughput) {
        for (Headline { kind, number, other, status, warning, why, .. }, _) in meter.parts() {
            let shown = (number, other, status, warning, why, &meter.subtitle, &meter.strip);
            parts.push((format!("the meter of {kind:?}"), format!("{shown:?}")));
        }
    }
    let moves = sharding::moves::meters(&lab.workspace);
    let rest =
        (view.throughput.is_some(), view.ticks, view.flags, view.by_shard, view.counts, view.spoken, moves);
    parts.push(("the rest of the meters".to_owned(), format!("{rest:?}")));
    parts
}

/// Compares a paused lab with a fresh one that opens its link.
pub(crate) fn assert_matches_its_link(lab: &mut Lab) {
    let address = lab.workspace.address().expect("the run fits in a link");
    let mut fresh = page(address.strip_prefix(BASE).expect("it leads to the lab"));
    settle(&mut fresh);
    for ((name, here), (_, there)) in look(lab).into_iter().zip(look(&mut fresh)) {
        let same = here.chars().zip(there.chars()).take_while(|(here, there)| here == there).count();
        let excerpt = |text: &str| text.chars().skip(same.saturating_sub(200)).take(400).collect::<String>();
        assert!(here == there, "{name} differs\n   here: {}\nby link: {}", excerpt(&here), excerpt(&there));
    }
}

fn example(id: &str) -> Tab {
    let mut tab = Tab::new();
    tab.does(|lab| setup::examples::open(&mut lab.workspace, examples::place_of(id)));
    tab.lab.resize(SIZE);
    tab
}

/// Plays for this many seconds, and then pauses after each of a few short stretches.
fn play_and_compare(lab: &mut Lab, seconds: u32) {
    lab.workspace.clock.play_at(1.0);
    play(lab, seconds * 1_000);
    for _ in 0..3 {
        play(lab, 60);
        assert_matches_its_link(lab);
    }
}

#[test]
fn a_comparison_looks_the_same_after_a_reload() {
    let mut tab = example("five-on-three-continents");
    tab.does(|lab| _ = lab.act(Action::Crash(NodeId(1))));
    play_on(&mut tab.lab, 5_000);
    tab.does(Lab::start_comparison);
    tab.does(|lab| lab.switch_mode(Side::B, "asynchronous"));
    let before = look(&mut tab.lab);
    tab.store();
    tab.reload();
    assert_matches_its_link(&mut tab.lab);
    assert!(look(&mut tab.lab) == before);
}

#[test]
fn a_pause_makes_the_counts_of_missing_writes_exact() {
    let mut lab = example("three-cities").lab;
    assert!(lab.act(Action::Isolate(n(3))));
    play_and_compare(&mut lab, 3);
}

#[test]
fn a_pause_makes_the_queues_exact() {
    play_and_compare(&mut example("hot-shard").lab, 1);
}

#[test]
fn a_link_shows_where_a_city_was_before_its_drag() {
    let mut lab = example("three-cities").lab;
    let release = drag_tokyo(&mut lab, "Singapore");
    release(&mut lab);
    play_and_compare(&mut lab, 1);
    assert!(lab.picture(Side::A).ghost.is_some());
}

#[test]
fn the_throughput_meter_appears_at_the_same_instant_from_either_side() {
    let mut lab = example("leader-and-followers").lab;
    let mut scenario = lab.run(Side::A).session.scenario().clone();
    scenario.nodes.iter_mut().for_each(|node| node.group_commit = false);
    assert!(lab.apply(|lab| lab.workspace.edit(Side::A, scenario)));
    play_on(&mut lab, 1_000);
    for (delay, ms) in [(Span::from_ms(200), 2_000), (Span::ZERO, 5_000)] {
        for node in 0..3 {
            assert!(lab.act(Action::SlowDisk(NodeId(node), delay)));
        }
        play_on(&mut lab, ms);
    }
    assert!(lab.workspace.shows_load() && lab.run(Side::A).load.busiest() < 0.5);
    assert_matches_its_link(&mut lab);
    lab.scrub(Time::ZERO + Span::from_ms(900));
    settle(&mut lab);
    assert!(!lab.workspace.shows_load());
}

#[test]
fn a_pause_finishes_a_frame_that_ran_out_of_time() {
    let mut lab = example("hot-shard").lab;
    lab.workspace.clock.play_at(10.0);
    lab.toggle_play();
    lab.tick(100.0, &mut || false);
    assert!(lab.run(Side::A).session.is_replaying());
    lab.toggle_play();
    settle(&mut lab);
    assert_matches_its_link(&mut lab);
}
