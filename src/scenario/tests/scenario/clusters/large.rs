//! Tests clusters of the largest size that a scenario allows.

use netsplit_protocols::{ALL, partitioning};
use netsplit_scenario::format::text;
use netsplit_scenario::link::{SharedRun, decode, encode};
use netsplit_scenario::model::limits;
use netsplit_scenario::model::{Node, Partitioning};
use netsplit_scenario::{Scenario, Session, build};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, Endpoint, NodeId};
use netsplit_sim::setup::{Pace, Position};
use netsplit_sim::time::{Span, Time};

/// As many nodes as there may be, and a client.
fn crowd(protocol: &str) -> Scenario {
    let mut scenario = Scenario { keys: 8, ..Scenario::default() };
    scenario.protocol.name = protocol.to_owned();
    scenario.clients[0].pace = Pace::Open { per_second: 50.0 };
    scenario.resize_nodes(limits::NODES);
    assert_eq!(scenario.nodes.len(), 256);
    scenario
}

/// Reads back from its text and its link, serves its client, and can be judged.
fn works(scenario: Scenario) {
    let name = format!("{} {:?}", scenario.protocol.name, scenario.partitioning.as_ref().map(|p| &p.scheme));
    assert_eq!(text::parse(&text::write(&scenario)).as_ref(), Ok(&scenario), "{name}");
    let shared = SharedRun { scenario, until: Time::ZERO, hash: None };
    let link = encode(&shared).expect("short enough");
    assert_eq!(decode(&link).as_ref(), Ok(&shared), "{name}");
    let mut session = Session::new(shared.scenario).expect("valid");
    let served = |session: &Session| {
        session.cluster().history().operations.iter().any(|operation| operation.outcome.is_success())
    };
    while !served(&session) {
        assert!(session.now() < Time::ZERO + Span::from_s(5) && !session.is_full(), "{name} serves nobody");
        session.advance(session.now() + Span::from_ms(20), u64::MAX);
    }
    assert!(!session.check_results().is_empty() && !session.metrics().list().is_empty(), "{name}");
}

#[test]
#[ignore = "slow"]
fn every_protocol_runs_on_as_many_nodes_as_there_may_be() {
    for entry in ALL {
        works(crowd((entry.about)().id));
    }
}

#[test]
#[ignore = "slow"]
fn every_scheme_shards_over_as_many_nodes_as_there_may_be() {
    for scheme in partitioning::ALL {
        works(Scenario { partitioning: Some(Partitioning::new((scheme.about)().id)), ..crowd("quorum") });
    }
}

/// Each cut concerns a hundred thousand pairs at most, and what is on its way.
#[test]
fn a_crowd_is_cut_and_healed() {
    let mut session = Session::new(crowd("gossip")).expect("valid");
    session.advance(Time(300_000_000), u64::MAX);
    let all = || (0..limits::NODES as u16).map(|node| Endpoint::from(NodeId(node)));
    let (odd, even) = all().partition(|endpoint| endpoint.node().is_some_and(|node| node.0 % 2 == 1));
    session.edit().act(Action::Partition(vec![odd, even])).expect("valid");
    session.edit().act(Action::Isolate(ClientId(0).into())).expect("valid");
    let mut frame = netsplit_sim::frame::Frame::default();
    session.frame(&mut frame);
    assert_eq!(frame.links.len(), 128 * 128 + 256);
    session.edit().act(Action::HealAll).expect("valid");
    session.frame(&mut frame);
    assert_eq!(frame.links, []);
}

#[test]
#[ignore = "slow"]
fn new_nodes_find_room_within_the_limits() {
    let far = limits::KM;
    for places in [
        vec![(0, 0)],
        vec![(0, 0); 4],
        vec![(0, 0), (1_000, 0), (500, 800)],
        vec![(-far, -far), (far, far)],
        vec![(far, far), (far, far - 10)],
    ] {
        let node = |(place, &(x_km, y_km)): (usize, &(i32, i32))| {
            Node::new(format!("n{}", place + 1), Position { x_km, y_km })
        };
        let nodes = places.iter().enumerate().map(node).collect();
        let mut scenario = Scenario { nodes, ..Scenario::default() };
        let reach = |scenario: &Scenario| {
            let km = scenario.nodes.iter().map(|node| node.position.distance_km(scenario.nodes[0].position));
            km.fold(0.0, f64::max)
        };
        scenario.resize_nodes(32);
        let before = reach(&scenario);
        scenario.resize_nodes(limits::NODES);
        scenario.resize_clients(limits::CLIENTS);
        assert!(build(&scenario).is_ok(), "{places:?}");
        assert!(reach(&scenario) < before * 2.0, "{places:?}: {before} and then {}", reach(&scenario));
        let mut taken: Vec<_> = scenario.nodes.iter().map(|node| node.position).skip(places.len()).collect();
        taken.sort_by_key(|place| (place.x_km, place.y_km));
        taken.dedup();
        assert_eq!(taken.len(), limits::NODES - places.len(), "{places:?}");
        scenario.resize_nodes(1);
        assert!(build(&scenario).is_ok(), "{places:?}");
    }
}
