//! Tests that the map shows the state that each protocol is about.

use netsplit_experiments::replication_modes::MODES;
use netsplit_scenario::Scenario;
use netsplit_scenario::edit::templates::{ONE_CITY, THREE_CONTINENTS, round_robin};
use netsplit_sim::action::{Action, Lie};
use netsplit_sim::history::{Call, Many};
use netsplit_sim::ids::{ClientId, Key, Value};
use netsplit_sim::setup::Pace;

use super::super::*;
use crate::Lab;
use crate::design::setup::headline::{Phrase, tests::choose};
use crate::map::health::tests::{running, with, world};
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{page, play_on, settle};
use crate::state::geometry::Rect;
use crate::state::run::selection::Target;
use crate::state::run::side::Side;

/// A laptop, and a phone's two heights at their scales.
const SIZES: [Size; 3] = [
    Size { width: 800.0, height: 525.0 },
    Size { width: 500.0, height: 423.0 },
    Size { width: 557.0, height: 357.0 },
];

fn silent(mut scenario: Scenario) -> Lab {
    scenario.clients.iter_mut().for_each(|client| client.pace = Pace::Silent);
    running(scenario)
}

fn write(lab: &mut Lab, client: u16, value: u64) {
    assert!(lab.act(Action::Operate(ClientId(client), Call::Write { key: Key(0), value: Value(value) })));
}

/// Each node's lines that aren't empty.
fn lines(lab: &Lab) -> Vec<String> {
    let of = |node: &NodeMark| {
        joined(&node.summary.iter().map(|line| line.text.as_str()).collect::<Vec<_>>(), " / ")
    };
    lab.picture(Side::A).nodes.iter().map(of).collect()
}

fn play_until(lab: &mut Lab, node: usize, text: &str) {
    for _ in 0..400 {
        if lines(lab)[node].contains(text) {
            return;
        }
        play_on(lab, 5);
    }
    panic!("no {text} in {:?}", lines(lab));
}

#[test]
fn every_protocol_keeps_the_same_lines_on_the_map_in_the_menu_and_in_the_panel() {
    let mut with_lines = Vec::new();
    for mode in MODES.iter() {
        let mut lab = page("#/lab");
        lab.resize(SIZES[0]);
        assert!(lab.load(mode.over(&world("primary-backup", &[])).0));
        settle(&mut lab);
        let titles = |node: &NodeMark| node.summary.iter().map(|line| line.title).collect::<Vec<_>>();
        let first = lab.picture(Side::A);
        let expected = titles(&first.nodes[0]);
        assert!(expected.len() <= 2, "{}", mode.id);
        with_lines.extend(expected.first().map(|_| mode.protocol));
        let cut = Action::Cut(NodeId(0).into(), NodeId(2).into());
        for action in [cut, Action::Crash(NodeId(1)), Action::HealAll, Action::Restart(NodeId(1))] {
            play_on(&mut lab, 500);
            assert!(lab.act(action));
            play_on(&mut lab, 100);
            let (run, picture) = (lab.run(Side::A), lab.picture(Side::A));
            assert!(expected.is_empty() || lines(&lab).iter().any(|line| !line.is_empty()), "{}", mode.id);
            for (node, before) in picture.nodes.iter().zip(&first.nodes) {
                assert_eq!((titles(node), node.cell), (expected.clone(), before.cell), "{}", mode.id);
                let menu =
                    lab.map(Side::A).menu_of(Target::Endpoint(node.node.into())).expect("it has a menu");
                let columns = run.session.inspect(node.node).columns;
                for line in &node.summary {
                    assert!(node.endpoint.spoken.contains(&line.text), "{}: {line:?}", mode.id);
                    assert!(
                        menu.facts.iter().any(|(name, text)| name == line.title && text.contains(&line.text))
                    );
                    assert_eq!(columns.iter().filter(|column| column.title == line.title).count(), 1);
                }
            }
        }
    }
    for protocol in ["chain", "paxos", "broadcast", "lock", "two-phase-commit"] {
        assert!(with_lines.contains(&protocol), "{protocol}");
    }
    let first_screen = page("#/lab").picture(Side::A);
    assert!(first_screen.nodes.iter().all(|node| node.summary.is_empty()));
    assert!(first_screen.chain.is_empty() && first_screen.tolerance.is_none());
}

#[test]
fn a_chain_has_positions_and_arrows_from_its_head_to_its_tail() {
    for cities in [THREE_CONTINENTS, ONE_CITY] {
        let lab = silent(round_robin("chain", cities, 3));
        assert_eq!(lines(&lab), ["1 of 3", "2 of 3", "3 of 3"]);
        let picture = lab.picture(Side::A);
        assert_eq!(
            picture.chain.iter().map(|arrow| arrow.id.as_str()).collect::<Vec<_>>(),
            ["n1>n2", "n2>n3"]
        );
        for (arrow, pair) in picture.chain.iter().zip(picture.nodes.windows(2)) {
            let ([tip, corner, _], to) = (arrow.head(), pair[1].endpoint.at);
            assert!(tip.distance(to) < corner.distance(to), "{arrow:?}");
        }
    }
}

#[test]
fn a_crashed_node_loses_its_position_when_the_chain_is_repaired() {
    let mut scenario = round_robin("chain", THREE_CONTINENTS, 3);
    let on = netsplit_scenario::model::ParameterValue::Choice("on".to_owned());
    scenario.protocol.parameters.insert("repair".to_owned(), on);
    let mut lab = silent(scenario);
    assert!(lab.act(Action::Crash(NodeId(1))));
    play_on(&mut lab, 2_000);
    assert_eq!(lines(&lab), ["1 of 2", "", "2 of 2"]);
    assert_eq!(
        lab.picture(Side::A).chain.iter().map(|arrow| arrow.id.as_str()).collect::<Vec<_>>(),
        ["n1>n3"]
    );
}

#[test]
fn a_paused_lock_holder_keeps_its_old_token_while_another_worker_gets_the_lock() {
    let mut lab = silent(world("lock", &[]));
    assert_eq!(lines(&lab), ["no token yet", "no grant yet", ""]);
    write(&mut lab, 2, 7);
    play_until(&mut lab, 2, "waits for lock");
    play_until(&mut lab, 2, "token 1");
    assert_eq!(lines(&lab)[1], "token 1 to Tokyo");
    assert!(lab.act(Action::Pause(NodeId(2))));
    write(&mut lab, 0, 8);
    play_until(&mut lab, 0, "highest token");
    let after = lines(&lab);
    assert!(after[0].starts_with("highest token 2") && after[2] == "token 1", "{after:?}");
    assert_eq!(lab.picture(Side::A).nodes[2].summary[1].emphasis, Emphasis::Locked);
}

#[test]
fn an_acceptor_shows_its_promise_and_then_its_value_even_after_a_crash() {
    let mut lab = silent(Scenario { keys: 2, ..world("paxos", &[]) });
    assert_eq!(lines(&lab), ["no promise yet"; 3]);
    write(&mut lab, 0, 7);
    play_until(&mut lab, 1, "promised");
    assert_eq!(lines(&lab)[1], "k1: promised 1");
    play_on(&mut lab, 1_000);
    assert!(lab.act(Action::Crash(NodeId(1))));
    play_on(&mut lab, 10);
    assert_eq!(lines(&lab), ["k1: promised 1 / accepted v7 (1)"; 3]);
}

#[test]
fn participants_show_their_locks_while_the_coordinator_is_down() {
    let mut lab = silent(Scenario { keys: 3, ..world("two-phase-commit", &[]) });
    assert_eq!(lines(&lab), ["no locks"; 3]);
    assert!(lab.act(Action::Ask(ClientId(0), Many::Pair { first: Key(1), second: Key(2) })));
    play_until(&mut lab, 2, "k3");
    assert!(lab.act(Action::Crash(NodeId(0))));
    play_on(&mut lab, 2_000);
    assert_eq!(lines(&lab), ["no locks", "k2", "k3"]);
    assert!(!lab.picture(Side::A).is_tiled);
}

#[test]
fn a_node_shows_the_broadcast_that_it_holds_back() {
    let mut lab = silent(world("broadcast", &[("delivery", "causal")]));
    lab.toggle_link(NodeId(0).into(), NodeId(2).into());
    for client in [0, 1] {
        write(&mut lab, client, u64::from(client) + 1);
        play_on(&mut lab, 500);
    }
    assert_eq!(lines(&lab), ["none held back", "none held back", "holds back 1"]);
}

#[test]
fn the_map_warns_of_too_few_nodes_and_of_too_many_liars() {
    for (nodes, values, liars, text, is_warning) in [
        (3, "plain", 0, "Too few nodes: tolerating 1 Byzantine node takes 5", true),
        (3, "signed", 2, "Too few nodes: tolerating 2 Byzantine nodes takes 7", true),
        (4, "signed", 1, "4 nodes tolerate 1 Byzantine node", false),
        (5, "plain", 1, "5 nodes tolerate 1 Byzantine node", false),
        (5, "plain", 2, "Too many Byzantine nodes: 5 nodes tolerate 1, not 2", true),
    ] {
        let mut lab = silent(with(round_robin("masking", THREE_CONTINENTS, nodes), &[("values", values)]));
        for node in 0..liars {
            assert!(lab.act(Action::Lie(NodeId(node), Some(Lie::WrongValues))));
        }
        play_on(&mut lab, 10);
        for size in SIZES {
            lab.resize(size);
            let note = lab.picture(Side::A).tolerance.expect("masking quorums have a limit");
            assert_eq!((note.text.as_str(), note.is_warning), (text, is_warning));
            let covered = links::covered(&note.area, &links::endpoint_areas(lab.map(Side::A)));
            assert!(note.area.inside(size) && covered < 1.0, "{nodes} nodes, {size:?}: {covered}");
        }
    }
}

#[test]
fn byzantine_quorums_are_in_the_replication_menu() {
    let mut lab = page("#/lab");
    choose(&mut lab, Phrase::Replication, "masking");
    assert!(lab.picture(Side::A).tolerance.is_some_and(|note| note.is_warning));
}

#[test]
fn the_lines_fit_without_overlaps_and_shrink_as_the_cluster_grows() {
    let mut problems = Vec::new();
    for protocol in ["chain", "lock"] {
        for (cities, nodes) in
            [3, 5, 9, 16, 32].into_iter().flat_map(|n| [(ONE_CITY, n), (THREE_CONTINENTS, n)])
        {
            let mut lab = page("#/lab");
            assert!(lab.load(round_robin(protocol, cities, nodes)));
            settle(&mut lab);
            for size in SIZES {
                lab.resize(size);
                let (map, picture) = (lab.map(Side::A), lab.picture(Side::A));
                let mut areas: Vec<Rect> = picture.cards.iter().map(|card| card.ground).collect();
                areas.extend(picture.clients.iter().map(|one| map.footprint(one.client.into())));
                let is_free = |(place, area): (usize, &Rect)| {
                    area.inside(size) && areas[..place].iter().all(|other| other.overlap(area) <= 1.0)
                };
                let most_lines = picture.nodes.iter().map(|node| node.summary.len()).max().unwrap_or(0);
                let is_readable = match picture.detail {
                    Detail::Cards => most_lines > 0,
                    Detail::Discs => most_lines <= 1 && nodes > 3,
                    Detail::Dots => most_lines == 0 && nodes > 9,
                };
                if !is_readable || !areas.iter().enumerate().all(is_free) {
                    problems.push(format!(
                        "{protocol}, {nodes} nodes, {cities:?}, {size:?}: {:?}",
                        picture.detail
                    ));
                }
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}
