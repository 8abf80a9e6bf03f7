//! Tests that `build` rejects invalid scenarios.

use netsplit_scenario::format::text;
use netsplit_scenario::model::{Client, Node, Step, StepAction};
use netsplit_scenario::{Scenario, build};
use netsplit_sim::action::Action;
use netsplit_sim::setup::{Pace, Position};
use netsplit_sim::time::{Span, Time};

fn sentences(scenario: &Scenario) -> Vec<String> {
    build(scenario).err().unwrap_or_default().iter().map(ToString::to_string).collect()
}

#[test]
fn too_many_nodes_get_one_sentence() {
    for count in [257, 10_000] {
        let node = |n| Node::new(format!("n{n}"), Position::default());
        let scenario = Scenario { nodes: (0..count).map(node).collect(), ..Scenario::default() };
        let sentence = format!("nodes: expected at most 256, but found {count}");
        assert_eq!(sentences(&scenario), std::slice::from_ref(&sentence));
        let problems = text::parse(&text::write(&scenario)).expect_err("too many");
        let problems: Vec<String> = problems.iter().map(ToString::to_string).collect();
        assert_eq!(problems, [format!("line 7: {sentence}")]);
    }
}

#[test]
fn everything_has_a_bound() {
    let base = Scenario::default();
    let change = |change: fn(&mut Scenario)| {
        let mut scenario = base.clone();
        change(&mut scenario);
        sentences(&scenario).join("; ")
    };
    assert_eq!(change(|s| s.nodes.clear()), "nodes: expected at least 1, but found 0");
    assert_eq!(
        change(|s| s.seed = u64::MAX),
        format!("seed: expected a whole number from 0 to {}, but found {}", (1u64 << 53) - 1, u64::MAX)
    );
    assert_eq!(change(|s| s.keys = 0), "keys: expected a whole number from 1 to 1000, but found 0");
    assert_eq!(
        change(|s| s.title = "x".repeat(121)),
        "title: expected at most 120 characters, but found 121"
    );
    assert_eq!(
        change(|s| s.clients[0].timeout = Span::ZERO),
        "clients[1].timeout_ms: expected from 1 to 3600000 milliseconds, but found 0"
    );
    assert_eq!(
        change(|s| s.clients[0].pace = Pace::Open { per_second: f64::INFINITY }),
        "clients[1].pace.per_second: expected a number from 0 to 100000, but found inf"
    );
    assert_eq!(
        change(|s| s.nodes[1].name = "nearest".to_owned()),
        "nodes[2].name: nearest is a reserved word for a client's home, so it can't be a name"
    );
    assert_eq!(
        change(|s| s.network.base = Span::ZERO),
        "network.base_ms: expected from 0.001 to 60000 milliseconds, but found 0"
    );
    assert_eq!(
        change(|s| s.clients.push(Client::new("c1", Position { x_km: 0, y_km: -200_000 }))),
        "clients[2].name: \"c1\" is already the name of clients[1]; \
         clients[2].y_km: expected a whole number from -100000 to 100000, but found -200000"
    );
    assert_eq!(
        change(|s| s.script.push(Step { at: Time(u64::MAX), action: StepAction::Do(Action::HealAll) })),
        "script[1].at_ms: expected at most 86400000 milliseconds (one day)"
    );
    let step = Step { at: Time::ZERO, action: StepAction::Do(Action::HealAll) };
    let scenario = Scenario { script: vec![step; 2_001], ..base };
    assert_eq!(sentences(&scenario), ["script: expected at most 2000, but found 2001"]);
}

#[test]
fn a_seat_is_one_of_the_thousand_keys() {
    let parse = |seat: u32| {
        text::parse(&format!("seat = {seat}\nprotocol = {{ name = 'raft' }}\nnodes = [{{ name = 'shop' }}]"))
    };
    assert!(parse(1).is_ok() && parse(1_000).is_ok());
    for seat in [0, 1_001, 70_000] {
        let sentence = format!("line 1: seat: expected a whole number from 1 to 1000, but found {seat}");
        assert_eq!(parse(seat).expect_err("it is out of range")[0].to_string(), sentence);
    }
}
