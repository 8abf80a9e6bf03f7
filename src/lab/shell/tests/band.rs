//! The band above a sharded map, and the gestures on shards: finding a key, splitting a range, and dragging a chip.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::StepAction;
use netsplit_shards::bar::input::{Input, Spot};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::ids::{Key, NodeId};

use super::driver::Driver;
use super::{drag, frames, lab, menu, n, play_on, press, script, settle};
use crate::design::sharding::{band, gestures};
use crate::shell::Lab;
use crate::state::geometry::{Point, Size};
use crate::state::run::selection::Target;
use crate::state::run::side::Side;
use crate::state::workspace::locks::Lock;

/// 60 keys in four ranges, one on each node. A node serves 250 requests per second.
fn scenario(client: &str) -> Scenario {
    let node = |n| format!("{{ name = \"n{n}\", site = \"Frankfurt\", service_ms = 4, queue = 25 }}");
    let text = format!(
        "keys = 60\nprotocol = {{ name = \"single\" }}\n\
         sites = [{{ name = \"Frankfurt\", latitude = 50.1, longitude = 8.7 }}]\nnodes = [{}]\n\
         clients = [{{ name = \"Ada\", site = \"Frankfurt\", caches_map = true, {client} }}]\n\
         [partitioning]\nscheme = \"range\"\nreplicas = 1\nblocks = [{{ first = 1 }}, {{ first = 16 }}, {{ first = 31 }}, {{ first = 46 }}]\n",
        [1, 2, 3, 4].map(node).join(", ")
    );
    netsplit_scenario::format::text::parse(&text).expect("it is valid")
}

const CALM: &str = "pace = { kind = \"open\", per_second = 20 }";
const HOT: &str = "pace = { kind = \"open\", per_second = 700 }, zipf = 0.7";

fn open(scenario: Scenario) -> Lab {
    let mut lab = lab();
    lab.resize(Size { width: 820.0, height: 380.0 });
    assert!(lab.load(scenario));
    play_on(&mut lab, 500);
    lab
}

fn title(lab: &Lab) -> String {
    lab.band_feedback(Side::A).unwrap_or_default().title
}

/// Each shard with its keys and its node, such as `A 15 n1`.
fn layout(lab: &Lab) -> Vec<String> {
    let segments = lab.design.sharding.bar(&lab.workspace, Side::A, 600.0).expect("it has a bar").segments;
    segments
        .into_iter()
        .filter_map(|one| one.identity)
        .map(|one| format!("{} {} {}", one.label, one.keys, one.owners))
        .collect()
}

/// Each key is 10 pixels wide.
fn spot(x: f64) -> Spot {
    Spot { x, width: 600.0 }
}

fn input(lab: &mut Lab, inputs: &[Input]) {
    for input in inputs {
        lab.apply(|lab| lab.design.sharding.on_bar(&mut lab.workspace, Side::A, *input));
    }
}

fn last_notice(lab: &Lab) -> &str {
    &lab.workspace.out.notices().last().expect("there is a notice").text
}

/// The middle of a node's only chip.
fn chip(lab: &Lab, node: u16) -> Point {
    let (map, node) = (lab.map(Side::A), NodeId(node - 1));
    let grid =
        (0..205).flat_map(|x| (0..95).map(move |y| Point::new(f64::from(x) * 4.0, f64::from(y) * 4.0)));
    let hits: Vec<Point> =
        grid.filter(|at| map.chip_at(*at).is_some_and(|(holder, _)| holder == node)).collect();
    hits[0].lerp(hits[hits.len() - 1], 0.5)
}

fn drag_chip(lab: &mut Lab, from: u16, to: u16) {
    let (start, end) = (chip(lab, from), lab.map(Side::A).footprint(n(to)).centre());
    drag(lab, Some(Target::Endpoint(n(from))), start, end);
}

#[test]
fn a_selection_outlasts_the_pointer_and_an_undo() {
    let mut lab = open(scenario(CALM));
    assert_eq!(title(&lab), "");
    input(&mut lab, &[Input::Move(spot(245.0))]);
    assert_eq!(title(&lab), "k25 → shard B → n2");
    input(&mut lab, &[Input::Leave]);
    assert_eq!(title(&lab), "");
    input(&mut lab, &[Input::Press(spot(245.0), None), Input::Release(spot(245.0)), Input::Leave]);
    lab.act(Action::Crash(NodeId(3)));
    assert_eq!(title(&lab), "k25 → shard B → n2", "a failure doesn't hide it");
    lab.undo();
    settle(&mut lab);
    assert_eq!(title(&lab), "k25 → shard B → n2");
    let nodes = lab.picture(Side::A).nodes;
    assert_eq!([0, 1, 2, 3].map(|node| nodes[node].lit), [false, true, false, false]);
}

#[test]
fn no_number_of_clicks_on_the_bar_changes_the_run() {
    let mut lab = open(scenario(CALM));
    for (x, boundary) in [(245.0, None), (146.0, Some(Key(15)))] {
        for _ in 0..3 {
            input(&mut lab, &[Input::Press(spot(x), boundary), Input::Release(spot(x - 3.0))]);
        }
    }
    frames(&mut lab, 1_000);
    assert!(script(&lab).is_empty());
    assert_eq!(
        lab.run(Side::A).pointed.chosen,
        Some(Key(14)),
        "a click on a boundary selects the key under it"
    );
}

#[test]
fn a_boundary_is_dragged_in_one_undo_step_unless_the_browser_cancels() {
    let mut lab = open(scenario(CALM));
    let begin = [Input::Press(spot(150.0), Some(Key(15))), Input::Move(spot(120.0)), Input::Move(spot(90.0))];
    input(&mut lab, &begin);
    input(&mut lab, &[Input::Cancel, Input::Release(spot(90.0))]);
    assert!(script(&lab).is_empty());
    input(&mut lab, &begin);
    input(&mut lab, &[Input::Release(spot(101.0))]);
    assert_eq!(script(&lab), [&StepAction::Do(Action::Reshape(Reshape::Shift(Key(15), Key(10))))]);
    play_on(&mut lab, 3_000);
    input(&mut lab, &[Input::Move(spot(125.0))]);
    assert_eq!(title(&lab), "k13 → shard B → n2", "the finished move doesn't hide the key under the pointer");
}

#[test]
fn the_keyboard_steps_through_keys_and_shards() {
    let mut lab = open(scenario(CALM));
    for (step, expected) in [
        (Input::StepKeys(1), "k1 → shard A → n1"),
        (Input::StepKeys(-1), "k1 → shard A → n1"),
        (Input::StepShards(1), "Shard B → n2"),
        (Input::StepKeys(-1), "k15 → shard A → n1"),
        (Input::StepKeys(i32::MAX), "k60 → shard D → n4"),
        (Input::Deselect, ""),
    ] {
        input(&mut lab, &[step]);
        assert_eq!(title(&lab), expected, "{step:?}");
    }
}

#[test]
fn a_key_or_a_shard_is_found_by_its_name() {
    let mut lab = open(scenario(CALM));
    for (typed, expected) in
        [(" K25", "k25 → shard B → n2"), ("60", "k60 → shard D → n4"), ("c", "Shard C → n3")]
    {
        gestures::find(&mut lab.workspace, Side::A, typed);
        assert_eq!(title(&lab), expected);
    }
    for typed in ["k0", "k61", "ü", "99999999999"] {
        gestures::find(&mut lab.workspace, Side::A, typed);
        assert_eq!(last_notice(&lab), format!("There is no key “{typed}”. The keys are k1 to k60."));
    }
}

#[test]
fn a_chip_is_dragged_to_a_node_that_can_take_it() {
    let mut lab = open(scenario(CALM));
    lab.act(Action::Crash(NodeId(3)));
    let (start, end) = (chip(&lab, 1), lab.map(Side::A).footprint(n(3)).centre());
    press(&mut lab, Some(Target::Endpoint(n(1))), start);
    lab.move_pointer(end);
    let carried = lab.map(Side::A).carried().expect("it is being dragged");
    let is_under_pointer: Vec<_> = carried.targets.iter().map(|target| target.is_under_pointer).collect();
    assert_eq!((&carried.label[..], &is_under_pointer[..]), ("A", &[false, true][..]), "n2 and n3");
    lab.release(end);
    play_on(&mut lab, 3_000);
    assert_eq!(layout(&lab)[0], "A 15 n3");
    drag_chip(&mut lab, 2, 4);
    assert_eq!(last_notice(&lab), "n4 is down, so it can’t take a replica. Restart it first.");
    lab.undo();
    assert_eq!(script(&lab), [&StepAction::Do(Action::Crash(NodeId(3)))]);
}

#[test]
fn a_locked_run_offers_no_change_and_says_why_a_chip_stays() {
    let mut locked = scenario(HOT);
    locked.locked.insert(Lock::Protocol);
    let mut lab = open(locked);
    assert_eq!(band::hot_split(&lab.workspace, Side::A), None);
    assert_eq!(lab.design.sharding.bar(&lab.workspace, Side::A, 600.0).expect("it has a bar").boundaries, []);
    drag_chip(&mut lab, 1, 2);
    assert!(script(&lab).is_empty() && last_notice(&lab).contains("has locked"));
}

#[test]
fn a_click_on_a_chip_selects_its_shard_and_a_click_on_a_node_opens_its_menu() {
    let mut without_sites = scenario(CALM);
    without_sites.sites.clear();
    without_sites.spread_nodes(4);
    for scenario in [scenario(CALM), without_sites] {
        let mut lab = open(scenario);
        let (on, at) = (Some(Target::Endpoint(n(2))), chip(&lab, 2));
        drag(&mut lab, on, at, at);
        assert_eq!((title(&lab).as_str(), lab.maps[Side::A].menu()), ("Shard B → n2", None));
        drag(&mut lab, on, at, at);
        assert_eq!(lab.maps[Side::A].menu(), on);
    }
}

#[test]
fn a_nodes_menu_counts_its_keys_even_while_it_is_down() {
    let mut lab = open(scenario(CALM));
    lab.act(Action::Crash(NodeId(1)));
    lab.open_menu(Target::Endpoint(n(2)));
    let menu = menu(&lab).expect("it is open");
    let facts: Vec<_> =
        menu.facts[1..menu.leading_facts].iter().map(|(name, value)| format!("{name}: {value}")).collect();
    assert_eq!(facts, ["Shards: B", "Keys: 15"]);
}

#[test]
fn after_a_hot_shard_is_split_a_new_node_takes_one_half() {
    let add_node = |lab: &mut Lab| {
        lab.apply(|lab| crate::design::membership::tests::add_node(lab, Side::A));
        settle(lab);
        play_on(lab, 2_500);
    };
    let split = |lab: &mut Lab| {
        let split = band::hot_split(&lab.workspace, Side::A).expect("a shard is hot");
        assert_eq!(split.label, "A");
        lab.apply(|lab| lab.design.sharding.split(&mut lab.workspace, Side::A, split.at));
        play_on(lab, 2_500);
    };
    type Gesture<'a> = &'a dyn Fn(&mut Lab);
    let orders: [[Gesture<'_>; 2]; 2] = [[&split, &add_node], [&add_node, &split]];
    for steps in orders {
        let mut lab = open(scenario(HOT));
        play_on(&mut lab, 2_000);
        steps.iter().for_each(|step| step(&mut lab));
        let layout = layout(&lab);
        let mut halves = [0, 1].map(|half| layout[half].rsplit(' ').next().expect("it has a node"));
        halves.sort_unstable();
        assert_eq!(halves, ["n1", "n5"], "{layout:?}");
        assert_eq!(layout[2..], ["B 15 n2", "C 15 n3", "D 15 n4"]);
        assert_eq!(band::hot_split(&lab.workspace, Side::A), None);
        lab.undo();
        lab.undo();
        assert!(script(&lab).is_empty(), "each was one step");
    }
}

#[test]
fn the_bar_has_room_for_its_histogram_from_the_start() {
    let height = |lab: &Lab| {
        lab.design.sharding.bar(&lab.workspace, Side::A, 788.0).expect("it has a bar").height as u32
    };
    let mut lab = lab();
    assert!(lab.load(scenario(HOT)));
    assert_eq!(height(&lab), height(&open(scenario(HOT))));
    assert!(height(&lab) > height(&open(scenario(CALM))));
}
