//! Tests the storage capacity of nodes, under every protocol.

use netsplit_protocols::profile::Purpose;
use netsplit_scenario::model::{Block, Client, Node, ParameterValue, Partitioning, Step, StepAction};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::history::{Call, Outcome};
use netsplit_sim::ids::{ClientId, Endpoint, Key, MessageId, NodeId, Value};
use netsplit_sim::setup::{Home, Pace, Position};
use netsplit_sim::time::{Span, Time};

const KEYS: u32 = 12;

fn at(ms: u64, action: Action) -> Step {
    Step { at: Time(ms * 1_000_000), action: StepAction::Do(action) }
}

fn write(key: u32) -> Action {
    Action::Operate(ClientId(0), Call::Write { key: Key(key), value: Value::FRESH })
}

/// Nodes that each hold at most `holds` keys, and a client that asks them in turn, but only when a step tells it to.
fn store(protocol: &str, nodes: u16, holds: u32) -> Scenario {
    let node = |n: u16| {
        let position = Position { x_km: i32::from(n) * 100, y_km: 0 };
        Node { holds, ..Node::new(format!("n{}", n + 1), position) }
    };
    let client = Client {
        home: Home::RoundRobin,
        pace: Pace::Silent,
        timeout: Span::from_ms(900),
        ..Client::new("c1", Position::default())
    };
    let nodes = (0..nodes).map(node).collect();
    Scenario { keys: KEYS, nodes, clients: vec![client], ..Scenario::empty(protocol) }
}

/// The same with each key in a shard of its own, of which there are `copies`.
fn split(protocol: &str, nodes: u16, holds: u32, copies: u64) -> Scenario {
    let mut partitioning = Partitioning::new("range");
    partitioning.parameters.insert("replicas".to_owned(), ParameterValue::Count(copies));
    partitioning.blocks = (0..KEYS).map(|first| Block { first, owners: Vec::new() }).collect();
    Scenario { partitioning: Some(partitioning), ..store(protocol, nodes, holds) }
}

fn played(scenario: Scenario) -> Session {
    let end = scenario.script.last().map_or(Time::ZERO, |step| step.at) + Span::from_s(2);
    let mut session = Session::new(scenario).expect("valid");
    session.advance(end, u64::MAX);
    session
}

/// Whether each operation succeeded. Whatever did not was refused because a node is full.
fn accepted(session: &Session) -> Vec<bool> {
    let is_accepted = |outcome: Outcome| match outcome {
        Outcome::Refused(netsplit_sim::reasons::Reason::NodeFull) => false,
        outcome => {
            assert!(outcome.is_success(), "{}: {outcome:?}", session.about().id);
            true
        }
    };
    session.cluster().history().operations.iter().map(|op| is_accepted(op.outcome)).collect()
}

#[test]
fn a_full_node_takes_no_new_keys_and_serves_the_others() {
    // Consensus refuses the second write to a key anyway.
    for entry in netsplit_protocols::ALL.iter().filter(|entry| entry.purpose != Purpose::Consensus) {
        let netsplit_sim::protocol::About { id, transactions, .. } = (entry.about)();
        // With transactions each key is on one node only.
        let mut scenario = store(id, if transactions { 1 } else { 3 }, 4);
        let read = Action::Operate(ClientId(0), Call::Read { key: Key(1) });
        let all = (0..6).chain([0, 7, 3]).map(write).chain([read]);
        scenario.script = (0..).zip(all).map(|(n, action)| at(2_000 + n * 250, action)).collect();
        let mut session = played(scenario);
        let expected = [true, true, true, true, false, false, true, false, true, true];
        assert_eq!(accepted(&session), expected, "{id}");
        assert_eq!(session.metrics().value("thrown_away_writes"), Some(0.0), "{id}");
        assert_eq!(session.metrics().value("refused"), Some(3.0), "{id}");
    }
}

#[test]
fn a_full_node_refuses_only_keys_that_it_would_keep() {
    let mut scenario = store("two-phase-commit", 3, 0);
    scenario.nodes[0].holds = 1;
    scenario.script = (0..KEYS).map(|key| at(u64::from(key) * 250, write(key))).collect();
    let expected: Vec<bool> = (0..KEYS).map(|key| key % 3 != 0 || key == 0).collect();
    assert_eq!(accepted(&played(scenario)), expected);
}

/// What nobody could know of is kept all the same, even if it is too much.
#[test]
fn nodes_take_what_others_send_them_though_they_are_full() {
    let mut scenario = store("gossip", 2, 2);
    scenario.clients[0].home = Home::Node(NodeId(0));
    scenario.clients.push(Client { home: Home::Node(NodeId(1)), ..Client::new("c2", Position::default()) });
    scenario.clients[1].pace = Pace::Silent;
    let other = |key| Action::Operate(ClientId(1), Call::Write { key: Key(key), value: Value::FRESH });
    let [a, b] = [Endpoint::from(NodeId(0)), Endpoint::from(NodeId(1))];
    scenario.script = vec![
        at(0, Action::Cut(a, b)),
        at(100, write(0)),
        at(200, write(1)),
        at(300, write(2)),
        at(400, other(3)),
        at(500, other(4)),
        at(600, other(5)),
        at(700, Action::HealAll),
        at(2_000, other(0)),
        at(2_100, write(6)),
    ];
    let mut session = played(scenario);
    assert_eq!(accepted(&session), [true, true, false, true, true, false, true, false]);
    let keys = |session: &Session| {
        let mut frame = Default::default();
        session.cluster().frame(&mut frame);
        frame.nodes.iter().map(|node| node.replica.count_keys()).collect::<Vec<_>>()
    };
    assert_eq!(keys(&session), [4, 4]);
    assert_eq!(session.metrics().value("thrown_away_writes"), Some(0.0));
}

/// The network delivers a request twice, and there is room again when the second one comes. Its client was told that it was
/// refused, so it stays refused.
#[test]
fn what_was_refused_never_takes_effect() {
    let mut scenario = store("single", 1, 1);
    let request = MessageId(2);
    scenario.script = vec![
        at(0, write(0)),
        at(100, write(1)),
        at(100, Action::HoldMessage(request)),
        at(100, Action::DuplicateMessage(request)),
        at(200, Action::Wipe(NodeId(0))),
        at(200, Action::Restart(NodeId(0))),
        at(300, Action::ReleaseMessage(request)),
    ];
    let session = played(scenario);
    assert_eq!(accepted(&session), [true, false]);
    assert!(session.cluster().idle().is_empty(), "every step did something");
    let mut frame = Default::default();
    session.cluster().frame(&mut frame);
    assert_eq!(frame.nodes[0].replica.count_keys(), 0);
}

/// A store needs as many nodes as data x copies / capacity, rounded up.
#[test]
fn the_number_of_nodes_follows_from_what_each_can_hold() {
    for (copies, holds) in [(1, 6), (1, 4), (1, 2), (2, 8), (2, 6), (3, 9)] {
        let needed = (KEYS * copies).div_ceil(holds) as u16;
        let fits = |nodes| {
            let mut scenario = split("quorum", nodes, holds, copies.into());
            scenario.script = (0..KEYS).map(|key| at(u64::from(key) * 20, write(key))).collect();
            accepted(&played(scenario)).iter().all(|accepted| *accepted)
        };
        assert!(fits(needed), "{copies} copies, {holds} keys: {needed} nodes");
        assert!(!fits(needed - 1), "{copies} copies, {holds} keys: {} nodes", needed - 1);
    }
}

#[test]
fn a_node_that_joins_makes_room_under_every_protocol() {
    for entry in netsplit_protocols::ALL.iter().filter(|entry| entry.sharded.is_some()) {
        let id = (entry.about)().id;
        // Of a single copy the other members of a shard hold nothing. Three nodes are needed either way.
        let (copies, holds) = if id == "single" { (1, 4) } else { (2, 8) };
        let mut scenario = split(id, 3, holds, copies);
        scenario.nodes[2].spare = true;
        let round = |from: u64| (0..KEYS).map(move |key| at(from + u64::from(key) * 250, write(key)));
        let join = at(6_000, Action::Reshape(Reshape::Join(NodeId(2))));
        scenario.script = round(2_000).chain([join]).chain(round(16_000)).collect();
        let mut session = played(scenario);
        let accepted = accepted(&session);
        let (before, after) = accepted.split_at(KEYS as usize);
        assert_eq!(before.iter().filter(|accepted| **accepted).count(), 8, "{id}: {before:?}");
        assert!(after.iter().all(|accepted| *accepted), "{id}: {after:?}");
        assert_eq!(session.metrics().value("thrown_away_writes"), Some(0.0), "{id}");
    }
}
