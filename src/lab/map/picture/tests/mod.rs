//! Tests the picture of the map: states, labels, and a layout without overlaps.

mod any_cluster;
mod summary;
mod tiles;

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Client, Node};
use netsplit_sim::frame::{KeyView, ReplicaView, Status};
use netsplit_sim::ids::{Key, OpId, Value, Version};
use netsplit_sim::setup::Position;

use super::*;
use crate::map::MapState;
use crate::shell::tests::driver::Driver;
use crate::state::geometry::{Margin, Rect, View};
use crate::state::run::Run;
use crate::state::run::side::Side;

/// Three nodes and a client; n1 holds a value, n2 is down.
fn run() -> Run {
    let at = |x_km, y_km| Position { x_km, y_km };
    let nodes = [("n1", at(0, 0)), ("n2", at(800, 0)), ("n3", at(400, 600))];
    let nodes = nodes.map(|(name, place)| Node::new(name, place)).into();
    let clients = vec![Client::new("c1", at(-300, 300))];

    let scenario = Scenario { nodes, clients, ..Scenario::empty("primary-backup") };
    let mut run = Run::new(scenario).expect("it is valid");
    run.session.frame(&mut run.frame);

    let version = Version { counter: 1, node: NodeId(0) };
    let held = KeyView { key: Key(0), value: Value(5), version, op: OpId(0) };
    run.frame.nodes[1].status = Status::Down;
    for (n, node) in run.frame.nodes.iter_mut().enumerate() {
        node.replica = ReplicaView {
            role: "backup",
            leads: n != 2,
            term: (n != 2).then_some(3),
            keys: if n == 0 { vec![held] } else { vec![] },
            ..ReplicaView::default()
        };
    }
    run
}

fn lay_out(run: &Run) -> MapPicture {
    lay_out_moving(run, None)
}

fn lay_out_moving(run: &Run, moving: Option<(Endpoint, Position)>) -> MapPicture {
    let (size, margin) =
        (Size { width: 600.0, height: 560.0 }, Margin { side: 72.0, top: 84.0, bottom: 84.0 });
    let view = View::fit(run.frame.nodes.iter().map(|node| node.position), Default::default(), size, margin);
    let state = MapState { size, view, moving, ..MapState::new(Side::A) };
    state.read_run(run, &crate::shell::tests::lab().workspace).picture(&[])
}

#[test]
fn a_client_is_joined_to_its_home_only() {
    let ids: Vec<_> = lay_out(&run()).links.into_iter().map(|link| link.id).collect();
    assert_eq!(ids, ["n1-n2", "n1-n3", "c1-n1", "n2-n3"]);
}

#[test]
fn a_node_shows_its_state_and_gives_screen_readers_its_value() {
    let picture = lay_out(&run());
    assert_eq!((picture.nodes[0].label.as_str(), &picture.nodes[0].shown), ("", &None));
    assert_eq!((picture.nodes[1].label.as_str(), picture.nodes[1].values), ("crashed", 0));
    assert_eq!(picture.nodes[0].endpoint.spoken, "Node n1, backup, leads, term 3, up to date, k1 is v5");
}

#[test]
fn two_values_of_a_key_are_both_seen() {
    let mut run = run();
    let mut other = run.frame.nodes[0].replica.keys[0];
    other.value = Value(8);
    run.frame.nodes[0].replica.keys.push(other);
    let node = &lay_out(&run).nodes[0];
    assert_eq!(node.values, 2);
    assert!(node.endpoint.spoken.ends_with("k1 has 2 values: v5 and v8"), "{}", node.endpoint.spoken);
}

#[test]
fn only_a_running_node_is_marked_as_leader() {
    let mut run = run();
    run.frame.nodes[2].lie = Some(netsplit_sim::action::Lie::TwoFaced);
    let picture = lay_out(&run);
    let leads: Vec<_> = picture.nodes.iter().map(|node| (node.leads, node.term.as_deref())).collect();
    assert_eq!(leads, [(true, Some("term 3")), (false, None), (false, None)]);
    assert!(picture.nodes[2].endpoint.spoken.contains("Byzantine"));
}

#[test]
fn links_follow_a_dragged_endpoint() {
    let n2 = Endpoint::from(NodeId(1));
    let picture = lay_out_moving(&run(), Some((n2, Position { x_km: 2_000, y_km: 0 })));
    let link = &picture.links[0];
    assert_eq!(link.label.as_ref().expect("a moving link is labelled").1, "2,000 km · 20 ms round trip");
    assert!(picture.nodes[1].endpoint.moving);
}

#[test]
fn a_one_way_cut_says_its_direction() {
    let mut run = run();
    run.frame.links[0].cut_back = true;
    let picture = lay_out(&run);
    assert_eq!(picture.links[0].cut, Cut::Back);
    assert_eq!(picture.links[0].label.as_ref().expect("room").1, "cut n2 to n1");
}

#[test]
fn each_protocol_has_its_own_word_for_a_term() {
    use netsplit_scenario::edit::templates::{THREE_CONTINENTS, round_robin};
    for (protocol, word) in [("raft", "term"), ("primary-backup", "epoch")] {
        let mut lab = crate::shell::tests::page("");
        assert!(lab.load(round_robin(protocol, THREE_CONTINENTS, 3)));
        assert_eq!(lab.run(Side::A).term_word(), word);
    }
}

#[test]
fn nothing_covers_anything_up_to_32_nodes() {
    use netsplit_scenario::edit::templates::{
        ONE_CITY, ONE_REGION, THE_WORLD, THREE_CONTINENTS, round_robin,
    };
    let mut problems = Vec::new();
    // A laptop, and a phone's 390 by 330 and 390 by 250 pixels at their scales.
    for size in [(800.0, 525.0), (500.0, 423.0), (557.0, 357.0)].map(|(width, height)| Size { width, height })
    {
        for cities in [&[][..], ONE_CITY, ONE_REGION, THREE_CONTINENTS, THE_WORLD] {
            for nodes in [3, 4, 5, 6, 7, 9, 12, 16, 24, 32].into_iter().filter(|nodes| *nodes >= cities.len())
            {
                let scenario = if cities.is_empty() {
                    let nodes =
                        (1..=nodes).map(|n| Node::new(format!("n{n}"), Position::default())).collect();
                    Scenario {
                        nodes,
                        clients: vec![Client::new("c1", Position::default())],
                        ..Scenario::empty("raft")
                    }
                } else {
                    round_robin("raft", cities, nodes)
                };
                let mut lab = crate::shell::tests::page("#/lab");
                lab.resize(size);
                assert!(lab.load(scenario));
                let (run, picture) = (lab.run(Side::A), lab.picture(Side::A));
                let own = run
                    .names
                    .endpoints()
                    .into_iter()
                    .filter(|one| one.client().is_some() || cities.is_empty());
                let map = lab.map(Side::A);
                let mut areas: Vec<Rect> = own
                    .map(|one| {
                        let (is_dot, radius) = (one.node().is_some() && map.is_crowded(), map.radius_of(one));
                        if is_dot {
                            Rect::around(map.point_of(one), radius, radius)
                        } else {
                            map.footprint(one)
                        }
                    })
                    .collect();
                areas.extend(picture.cards.iter().map(|card| card.ground));
                let is_bad = |(place, area): (usize, &Rect)| {
                    !area.inside(size) || areas[..place].iter().any(|other| other.overlap(area) > 1.0)
                };
                let is_too_terse = nodes == 3 && picture.detail != Detail::Cards
                    || size.width > 600.0 && picture.detail == Detail::Dots;
                let bad = areas.iter().enumerate().find(|one| is_bad(*one));
                if bad.is_some() || is_too_terse {
                    problems
                        .push(format!("{nodes} nodes, {cities:?}, {size:?}: {:?}, {bad:?}", picture.detail));
                }
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn a_cable_bends_around_a_site_in_its_way() {
    use netsplit_scenario::edit::templates::round_robin;
    let lab = crate::map::health::tests::running(round_robin("raft", &["ashburn", "london", "singapore"], 3));
    let picture = lab.picture(Side::A);
    let (curve, london) = (picture.links[1].curve, picture.cards[1].ground);
    assert!(london.meets(picture.cards[0].ground.centre(), picture.cards[2].ground.centre()));
    assert!((0..=20).map(|step| curve.at(f64::from(step) / 20.0)).all(|at| !london.meets(at, at)));
    let top = curve.at(0.5);
    let stroke = crate::map::stroke::Stroke { from: top - (0.0, 35.0), to: top + (0.0, 9.0) };
    assert!(lab.map(Side::A).sides_of(stroke).is_some(), "a stroke across the bend counts");
}

#[test]
fn each_fault_has_a_tag_beside_its_node_or_link_and_a_flag_on_the_meters() {
    use netsplit_sim::action::Action;
    use netsplit_sim::setup::LinkQuality;
    use netsplit_sim::time::Span;

    use crate::explain::why::tests::{SYNCHRONOUS, three_cities};
    use crate::shell::tests::play_on;

    let tokyo = NodeId(2);
    let network = three_cities(SYNCHRONOUS).run(Side::A).session.scenario().network;
    let link = |quality| Action::SetLink(NodeId(0).into(), tokyo.into(), quality);
    let cases = [
        (Action::SetClock(tokyo, -300_000_000, 0), "n3", "clock 300 ms behind", "Skew: Tokyo 300 ms behind"),
        (Action::SetClock(tokyo, 0, 200_000), "n3", "clock drifting, 200 ms ahead", "Drift: Tokyo 20"),
        (Action::Wipe(tokyo), "n3", "disk wiped", "Wipe Tokyo"),
        (Action::CrashUnsynced(tokyo), "n3", "unflushed writes lost", "Crash Tokyo"),
        (Action::Slow(tokyo, 8), "n3", "8× slower", "Slow Tokyo"),
        (Action::SetNetwork(LinkQuality { loss: 0.25, ..network }), "", "all links: 25", "Loss 25"),
        (link(LinkQuality { reorder: 0.5, ..network }), "n1-n3", "reordered", "Reordering 50"),
        (
            link(LinkQuality { base: network.base + Span::from_ms(200), ..network }),
            "n1-n3",
            "200 ms extra delay",
            "",
        ),
    ];
    for (action, on, words, flag) in cases {
        let mut lab = three_cities(SYNCHRONOUS);
        assert!(lab.picture(Side::A).faults.is_empty() && lab.act(action));
        play_on(&mut lab, 1_000);
        for (width, height) in [(800.0, 280.0), (390.0, 400.0), (1200.0, 500.0)] {
            lab.resize(Size { width, height });
            let picture = lab.picture(Side::A);
            let [tag] = &picture.faults[..] else { panic!("{words}: {:?}", picture.faults) };
            assert!(tag.on == on && tag.text.contains(words) && tag.area.inside(picture.size), "{tag:?}");
            assert_eq!(
                links::covered(&tag.area, &links::obstacles(lab.map(Side::A))),
                0.0,
                "{width}: {tag:?}"
            );
        }
        let flags = lab.meters_view().flags;
        assert!(flags.iter().any(|one| one.title.starts_with(flag)), "{flags:?}");
    }
}

#[test]
fn the_label_of_the_limiting_round_trip_is_not_moved_onto_another_link() {
    use netsplit_scenario::edit::templates::{THREE_CONTINENTS, round_robin};

    let mut labels = 0;
    for nodes in 3..=7 {
        let mut lab = crate::map::health::tests::running(round_robin("raft", THREE_CONTINENTS, nodes));
        for width in (440..=800).step_by(20) {
            lab.resize(Size { width: f64::from(width), height: 423.0 });
            let links = lab.picture(Side::A).links;
            let Some((own, area)) = links.iter().find_map(|link| Some((link, link.limit.as_ref()?.area?)))
            else {
                continue;
            };
            labels += 1;
            let grown = area.grown(1.0);
            let on = |link: &LinkMark, area: Rect| {
                (0..=100).map(|step| link.curve.at(f64::from(step) / 100.0)).any(|at| area.meets(at, at))
            };
            let anchor = own.limit.as_ref().expect("it has the label").anchor;
            let is_in_the_way = |link: &LinkMark| on(link, area) || link.curve.crosses(anchor, area.centre());
            let mut others = links.iter().filter(|link| link.id != own.id);
            assert!(on(own, grown) || !others.any(is_in_the_way), "{nodes} nodes at {width}");
        }
    }
    assert!(labels > 50, "{labels}");
}
