//! Tests the load's controls, together with the throughput meter and the sentences that they lead to.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::Lock;
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::ids::Key;
use netsplit_sim::setup::{KeyPick, Pace};
use netsplit_sim::time::Time;

use super::{STOPS, capacity, keys, toggle};
use crate::results::meters::Meter;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{page, play_on, settle};
use crate::state::page::emphasis::plain;
use crate::state::run::side::Side;
use crate::{Lab, To};

fn example(id: &str) -> Lab {
    let mut lab = page(&format!("#/example/{id}"));
    settle(&mut lab);
    lab
}

/// Acts as a control of the page does, and waits for the replay.
fn press(lab: &mut Lab, action: impl Fn(&mut Lab, Side)) {
    lab.dispatch(To::Each, &action);
    lab.workspace.clock.pause();
    settle(lab);
}

fn set_load(lab: &mut Lab, rate: f64) {
    let position = STOPS.iter().position(|stop| *stop >= rate).expect("the slider has it").to_string();
    press(lab, |lab, side| lab.design.load_controls.release(&mut lab.workspace, side, &position));
}

fn add_node(lab: &mut Lab) {
    press(lab, crate::design::membership::tests::add_node);
}

fn meter(lab: &mut Lab) -> Meter {
    lab.meters_view().throughput.expect("the meter is shown")
}

fn served(lab: &mut Lab) -> f64 {
    meter(lab).headline.number.value().expect("it has a number")
}

fn said(lab: &mut Lab) -> String {
    let status = lab.status(Side::A).expect("there is a status");
    plain(&format!("{} {}", status.text, status.detail))
}

#[test]
fn the_controls_appear_on_request_and_in_the_link() {
    for id in ["three-cities", "six-shards"] {
        let mut lab = example(id);
        play_on(&mut lab, 2_000);
        assert!(!lab.workspace.shows_load() && lab.meters_view().throughput.is_none(), "{id}");
        lab.apply(|lab| toggle(&mut lab.workspace));
        let address = lab.workspace.address().expect("it has one");
        assert!(
            page(&address[address.find('#').expect("it has a fragment")..]).workspace.shows_load(),
            "{address}"
        );
        toggle(&mut lab.workspace);
        assert!(!lab.workspace.shows_load());
    }
    assert!(example("hot-shard").workspace.shows_load());
}

#[test]
fn a_drag_is_one_step_with_a_flag_and_the_meter_does_not_compare_two_loads() {
    let mut lab = example("three-cities");
    play_on(&mut lab, 3_000);
    for position in ["2", "9", "3"] {
        lab.design.load_controls.drag(position);
    }
    assert_eq!(lab.design.load_controls.slider(lab.run(Side::A)).rate, "100");
    assert!(lab.run(Side::A).session.scenario().script.is_empty());
    set_load(&mut lab, 100.0);
    play_on(&mut lab, 3_000);
    let flags: Vec<String> = lab.meters_view().flags.into_iter().map(|flag| flag.title).collect();
    assert_eq!(flags, ["Load 24 to 100"]);
    let headline = meter(&mut lab).headline;
    assert!(headline.other.is_none() && headline.number.value() > Some(80.0), "{:?}", headline.number);
    assert_eq!((headline.is_unchanged, &*headline.warning), (false, ""));

    lab.undo();
    assert!(lab.run(Side::A).session.scenario().script.is_empty());
    for nonsense in ["", "-1", "17", "x"] {
        press(&mut lab, |lab, side| lab.design.load_controls.release(&mut lab.workspace, side, nonsense));
    }
    assert!(lab.run(Side::A).session.scenario().script.is_empty());
}

#[test]
fn quick_steps_share_a_flag() {
    let mut lab = example("three-cities");
    for rate in [50.0, 100.0, 150.0] {
        play_on(&mut lab, 200);
        set_load(&mut lab, rate);
    }
    let flags: Vec<String> = lab.meters_view().flags.into_iter().map(|flag| flag.title).collect();
    assert_eq!(flags, ["Load 24 to 150"]);
}

#[test]
fn a_lock_keeps_the_load() {
    let mut lab = example("hot-shard");
    let mut scenario = lab.run(Side::A).session.scenario().clone();
    scenario.locked.insert(Lock::Workload);
    assert!(lab.load(scenario.clone()));
    set_load(&mut lab, 100.0);
    press(&mut lab, |lab, side| keys::choose(&mut lab.workspace, side, "uniform"));
    assert_eq!(lab.run(Side::A).session.scenario(), &scenario);
}

#[test]
fn no_split_is_offered_while_the_keys_are_uniform() {
    let mut lab = example("six-shards");
    for _ in 0..20 {
        play_on(&mut lab, 500);
        assert_eq!(crate::design::sharding::band::hot_split(&lab.workspace, Side::A), None);
    }
}

#[test]
fn a_node_doesnt_help_a_hot_shard_until_the_shard_is_split() {
    let mut lab = example("hot-shard");
    play_on(&mut lab, 5_500);
    assert_eq!(
        // The estimate is within a percent of 4 × 250.
        said(&mut lab).replace("990", "1,000"),
        "4 nodes could serve 1,000/s, but only n1 can serve shard A. A new node alone won’t help. Split A, then add a node to take one half. Some requests from Ada failed or were late."
    );
    assert!(meter(&mut lab).headline.warning.ends_with("/s not served"));
    let subject = lab.status(Side::A).and_then(|status| status.why).expect("it offers to explain");
    let why = lab
        .explain
        .why
        .explain(&mut lab.workspace.runs[Side::A], Side::A, subject)
        .expect("it explains")
        .says;
    assert!(why.contains("n1 is overloaded") && why.contains("only n1 can serve shard A"), "{why}");

    add_node(&mut lab);
    play_on(&mut lab, 2_000);
    assert_eq!(
        said(&mut lab),
        "Adding n5 didn’t help, because it has no shard yet. Split A, so that n5 can take one half. Some requests from Ada failed or were late."
    );
    assert!(lab.act(Action::Reshape(Reshape::Split(Key(4)))));
    play_on(&mut lab, 3_000);
    assert!(said(&mut lab).starts_with("The split raised throughput from 5"), "{}", said(&mut lab));
}

#[test]
#[ignore = "slow"]
fn nine_overloaded_nodes_are_all_blamed_without_the_load_bar() {
    let mut lab = example("scaling-out");
    while lab.run(Side::A).frame.nodes.len() < 9 {
        add_node(&mut lab);
        play_on(&mut lab, 500);
    }
    set_load(&mut lab, STOPS[STOPS.len() - 1]);
    toggle(&mut lab.workspace);
    play_on(&mut lab, 2_500);
    assert!(!lab.workspace.shows_load() && lab.run(Side::A).overloaded_nodes().count() == 9);
    assert!(said(&mut lab).contains("because all nodes are saturated"), "{}", said(&mut lab));
}

#[test]
fn a_node_helps_while_all_nodes_are_saturated() {
    let mut lab = example("scaling-out");
    play_on(&mut lab, 5_500);
    assert!(
        said(&mut lab).starts_with("The cluster is overloaded, because all nodes are saturated."),
        "{}",
        said(&mut lab)
    );
    let before = served(&mut lab);
    add_node(&mut lab);
    for _ in 0..10 {
        play_on(&mut lab, 250);
        assert!(!said(&mut lab).contains("can serve shard"), "the keys are uniform: {}", said(&mut lab));
    }
    assert!(served(&mut lab) > 1.35 * before);
    assert!(said(&mut lab).starts_with("Adding n3 raised throughput from "), "{}", said(&mut lab));
}

#[test]
#[ignore = "slow"]
fn chance_is_not_reported_as_the_effect_of_a_node() {
    let mut scenario = example("hot-shard").run(Side::A).session.scenario().clone();
    scenario.script.clear();
    scenario.clients[0].pace = Pace::Open { per_second: 50.0 };
    let mut with_difference = 0;
    for seed in 0..40 {
        let mut lab = page("#/lab");
        assert!(lab.load(Scenario { seed, ..scenario.clone() }));
        settle(&mut lab);
        play_on(&mut lab, 2_000);
        add_node(&mut lab);
        play_on(&mut lab, 2_000);
        with_difference += u32::from(!meter(&mut lab).headline.is_unchanged);
        assert!(said(&mut lab).starts_with("Adding n5 can’t raise throughput"), "{seed}: {}", said(&mut lab));
    }
    assert!(with_difference > 0, "no seed has rates that differ by chance");
}

#[test]
fn with_a_capacity_a_replica_doesnt_help_the_primary() {
    let mut lab = example("three-cities");
    set_load(&mut lab, 300.0);
    play_on(&mut lab, 3_000);
    assert!(served(&mut lab) > 250.0 && capacity::offer(&lab.workspace).is_some_and(|(_, can_set)| can_set));
    press(&mut lab, |lab, side| capacity::set(&mut lab.workspace, side));
    assert!(served(&mut lab) < 200.0 && capacity::offer(&lab.workspace).is_none());
    assert!(
        said(&mut lab).starts_with("The cluster is overloaded, because the primary "),
        "{}",
        said(&mut lab)
    );
    add_node(&mut lab);
    play_on(&mut lab, 5_000);
    let text = said(&mut lab);
    assert!(
        text.starts_with("Adding n4 ") && !text.contains("raised") && text.contains("because the primary "),
        "{text}"
    );
}

#[test]
fn rising_keys_need_many_keys_and_give_them_back() {
    let mut lab = example("hot-shard");
    let before = lab.run(Side::A).session.scenario().clone();
    press(&mut lab, |lab, side| keys::choose(&mut lab.workspace, side, "rising"));
    play_on(&mut lab, 3_000);
    assert_eq!(lab.run(Side::A).session.scenario().clients[0].keys, KeyPick::Sequential);
    assert!(said(&mut lab).contains("rising keys hit one shard at a time"), "{}", said(&mut lab));
    press(&mut lab, |lab, side| keys::choose(&mut lab.workspace, side, "skewed"));
    assert_eq!(lab.run(Side::A).session.scenario(), &before);
}

#[test]
fn a_comparison_loads_both_runs_and_shows_both_rates() {
    let mut lab = example("hot-shard");
    lab.start_comparison();
    lab.dispatch(To::B, &|lab, side| keys::choose(&mut lab.workspace, side, "uniform"));
    set_load(&mut lab, 800.0);
    lab.dispatch(To::A, &|lab, side| lab.workspace.seek(side, Time(4_000_000_000)));
    settle(&mut lab);
    let headline = meter(&mut lab).headline;
    let a = headline.other.expect("run A has a number").value();
    assert!(a < Some(680.0) && headline.number.value() > Some(740.0), "{a:?} {:?}", headline.number);
    assert!(headline.warning.starts_with("A: "), "{}", headline.warning);
}
