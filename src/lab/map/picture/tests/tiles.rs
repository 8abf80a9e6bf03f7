//! Tests the map of a sharded cluster: its layout at every size, what its tiles say, and the gestures on it.

use netsplit_scenario::Scenario;
use netsplit_scenario::edit::templates::{ONE_CITY, THE_WORLD, THREE_CONTINENTS, round_robin};
use netsplit_scenario::model::{Block, ParameterValue, Partitioning};
use netsplit_shards::tile::{Form, Role, Tile};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Key, SiteId};
use netsplit_sim::setup::Pace;
use netsplit_sim::time::Span;

use super::super::*;
use crate::Lab;
use crate::map::flights::Flight;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{lab, play_on};
use crate::state::examples::place_of;
use crate::state::geometry::Rect;
use crate::state::page::host::SlideMode;
use crate::state::run::selection::Target;
use crate::state::run::side::Side;

const LAPTOP: Size = Size { width: 820.0, height: 340.0 };
const PHONE: Size = Size { width: 390.0, height: 376.0 };
const BESIDE_RING: Size = Size { width: 248.0, height: 420.0 };

fn open(example: &str, size: Size) -> Lab {
    let mut lab = lab();
    lab.open_example(place_of(example));
    lab.resize(size);
    lab
}

/// A cluster with one replica of each range in each of up to three nodes.
fn cluster(cities: &[&str], nodes: usize, shards: u32) -> Lab {
    let mut partitioning = Partitioning::new("range");
    partitioning.parameters.insert("replicas".to_owned(), ParameterValue::Count(nodes.min(3) as u64));
    partitioning.blocks = (0..shards).map(|first| Block { first, owners: Vec::new() }).collect();
    let mut lab = lab();
    let scenario = round_robin("raft", cities, nodes);
    assert!(lab.load(Scenario { keys: 100, partitioning: Some(partitioning), ..scenario }));
    lab
}

fn tile(lab: &Lab, node: usize) -> Tile {
    lab.picture(Side::A).nodes[node].tile.as_deref().cloned().expect("it is a tile")
}

fn area(lab: &Lab, node: u16) -> Rect {
    lab.map(Side::A).footprint(NodeId(node).into())
}

fn drag(lab: &mut Lab, target: Target, from: Point, by: (f64, f64)) {
    lab.apply(|lab| lab.press_map(Side::A, Some(target), from, false));
    let to = Point::new(from.x + by.0, from.y + by.1);
    lab.move_pointer(to);
    lab.release(to);
}

/// The point of a tile where its name is, clear of its chips.
fn grip(area: Rect) -> Point {
    Point::new(area.x + 12.0, area.y + 10.0)
}

/// The defects of a picture: parts that overlap or leave the map, and links that can't be clicked.
fn problems(lab: &Lab) -> Vec<String> {
    let (picture, map) = (lab.picture(Side::A), lab.map(Side::A));
    let mut parts: Vec<(String, Rect)> = Vec::new();
    for one in lab.run(Side::A).names.endpoints().into_iter().filter(|one| map.is_drawn(*one)) {
        parts.push((lab.run(Side::A).names.endpoint(one).to_owned(), map.footprint(one)));
    }
    for card in &picture.cards {
        parts.push((card.name.clone(), Rect { height: 24.0, ..card.ground }));
    }
    let bodies = parts.len();
    for (at, text) in picture.links.iter().filter_map(|link| link.label.clone()) {
        let half_width = crate::map::layout::detail::text_width(&text, 14.0) / 2.0;
        parts.push((text, Rect::around(at, half_width, 7.0)));
    }
    let mut problems = Vec::new();
    for (index, (name, area)) in parts.iter().enumerate() {
        problems.extend((!area.inside(picture.size)).then(|| format!("{name} leaves the map")));
        let covered = parts[..index].iter().filter(|(_, other)| other.overlap(area) > 0.5);
        problems.extend(covered.map(|(other, _)| format!("{name} covers {other}")));
    }
    for link in picture.links.iter().filter(|link| link.b.node().is_some()) {
        let is_free = |point: Point| {
            let mut bodies = parts[..bodies]
                .iter()
                .map(|(_, area)| area)
                .chain(picture.cards.iter().map(|card| &card.ground));
            Rect::around(point, 0.0, 0.0).inside(picture.size) && !bodies.any(|area| area.meets(point, point))
        };
        let piece =
            |step: u32| (link.curve.at(f64::from(step) / 40.0), link.curve.at(f64::from(step + 1) / 40.0));
        let free = (0..40).map(piece).filter(|(from, to)| is_free(from.lerp(*to, 0.5)));
        let length: f64 = free.map(|(from, to)| from.distance(to)).sum();
        problems
            .extend((length < 36.0).then(|| format!("only {length:.0} px of {} can be clicked", link.id)));
    }
    problems.extend((!picture.is_tiled).then(|| "it has no tiles".to_owned()));
    problems
}

#[test]
#[ignore = "slow"]
fn nothing_overlaps_and_links_can_be_clicked_up_to_32_nodes_and_100_shards() {
    let sizes = [(820.0, 380.0), (820.0, 270.0), (620.0, 420.0), (410.0, 380.0), (360.0, 376.0)];
    let sizes = sizes.map(|(width, height)| Size { width, height });
    let mut found = Vec::new();
    for cities in [ONE_CITY, &THREE_CONTINENTS[..2], THREE_CONTINENTS, &THE_WORLD[..4], &THE_WORLD[..5]] {
        let counts =
            [(1, 1), (2, 2), (3, 6), (4, 4), (5, 12), (6, 6), (9, 6), (12, 13), (18, 30), (24, 8), (32, 100)];
        for (nodes, shards) in counts.into_iter().filter(|(nodes, _)| *nodes >= cities.len()) {
            let mut lab = cluster(cities, nodes, shards);
            for size in [LAPTOP, PHONE].into_iter().chain(sizes) {
                lab.resize(size);
                let problems = problems(&lab);
                let case = format!("{nodes} nodes in {} cities, {size:?}", cities.len());
                found.extend((!problems.is_empty()).then(|| format!("{case}: {problems:?}")));
            }
        }
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn larger_clusters_and_smaller_maps_get_simpler_tiles() {
    let form = |cities, nodes, size| {
        let mut lab = cluster(cities, nodes, 6);
        lab.resize(size);
        tile(&lab, 0).shape.form
    };
    assert_eq!(form(ONE_CITY, 4, LAPTOP), Form::Wide);
    assert_eq!(
        [9, 18, 32].map(|nodes| form(THREE_CONTINENTS, nodes, LAPTOP)),
        [Form::Full, Form::Line, Form::Square]
    );
    assert_eq!(
        [9, 18, 32].map(|nodes| form(THREE_CONTINENTS, nodes, PHONE)),
        [Form::Short, Form::Line, Form::Dot]
    );
}

#[test]
fn on_a_phone_a_large_city_counts_its_nodes_and_opens_on_a_tap() {
    let mut lab = cluster(THREE_CONTINENTS, 32, 6);
    lab.resize(PHONE);
    lab.act(Action::Crash(NodeId(0)));
    let card = lab.picture(Side::A).cards[0].clone();
    assert_eq!(card.count, "10 of 11 up");
    drag(&mut lab, Target::Site(card.site), card.ground.centre(), (0.0, 0.0));
    assert_eq!(lab.picture(Side::A).nodes.len(), 11);
    assert!(tile(&lab, 0).shape.form <= Form::Line);
    assert_eq!(problems(&lab), [""; 0]);
}

#[test]
fn beside_the_ring_a_tile_has_its_keys_instead_of_chips() {
    let lab = open("fifth-node-ring", BESIDE_RING);
    let first = tile(&lab, 0);
    assert!(first.shape.form == Form::Keys && first.chips.is_empty() && first.colour.is_some());
    assert_eq!(first.keys.expect("it has dots").0.dots.len(), lab.run(Side::A).moves.node(NodeId(0)).now);
    assert_eq!(problems(&lab), [""; 0]);
}

#[test]
fn after_two_crashes_the_chips_and_the_clients_tell_what_happened() {
    let mut lab = open("six-shards", LAPTOP);
    play_on(&mut lab, 3_000);
    let leaders = |lab: &Lab| {
        let chips = (0..9).flat_map(|node| tile(lab, node).chips);
        chips.filter(|chip| chip.replica.role == Role::Leader && chip.replica.can_serve).count()
    };
    assert_eq!(leaders(&lab), 6);
    assert!((0..9).all(|node| tile(&lab, node).flag.is_none()), "the first leaders aren't new");
    lab.act(Action::Crash(NodeId(0)));
    lab.act(Action::Crash(NodeId(1)));
    play_on(&mut lab, 4_000);
    assert!(tile(&lab, 0).chips.iter().all(|chip| !chip.replica.can_serve));
    assert_eq!(leaders(&lab), 5);
    let survivor = tile(&lab, 8);
    assert!(survivor.flag.is_some_and(|flag| flag.is_failure && flag.stems.len() == 1));
    assert!(survivor.chips.iter().all(|chip| chip.replica.can_serve == (chip.replica.label != "B")));
    let picture = lab.picture(Side::A);
    let routes: Vec<&str> = picture.clients.iter().map(|client| client.route.as_str()).collect();
    assert_eq!(routes, ["moved to n4", "moved to n5", ""]);
    let arrows: Vec<&str> =
        picture.links.iter().filter(|link| link.is_in_use).map(|link| &link.id[..]).collect();
    assert_eq!(arrows, ["Ada-n4", "Bo-n5", "Chie-n9"]);

    lab.workspace.page.hosting.slide =
        Some(SlideMode { hides_results: true, hides_load: true, ..SlideMode::default() });
    assert!((0..9).all(|node| tile(&lab, node).flag.is_none() && tile(&lab, node).load_bar.is_none()));
    assert!(lab.picture(Side::A).clients.iter().all(|client| !client.has_moved));
}

#[test]
fn a_leader_is_new_for_a_while_after_an_election() {
    let mut lab = open("six-shards", LAPTOP);
    let leader = |lab: &Lab| {
        let mut chips =
            (0..9).flat_map(|node| tile(lab, node).chips.into_iter().map(move |chip| (node, chip.replica)));
        let found = chips.find(|(_, replica)| replica.label == "A" && replica.role == Role::Leader);
        found.map(|(node, replica)| (NodeId(node as u16), replica.is_new_leader)).expect("A has a leader")
    };
    play_on(&mut lab, 3_000);
    let (first, is_new) = leader(&lab);
    assert!(!is_new);
    lab.act(Action::Crash(first));
    play_on(&mut lab, 5_000);
    let (second, is_new) = leader(&lab);
    assert!(second != first && is_new);
    play_on(&mut lab, 6_000);
    assert_eq!(leader(&lab), (second, false));
}

#[test]
fn a_selected_key_lights_its_replicas_without_moving_anything() {
    let mut lab = open("six-shards", LAPTOP);
    let (before, chip) = (area(&lab, 0), tile(&lab, 0).chips[1].area);
    let at = Point::new(before.x + chip.centre().x, before.y + chip.centre().y);
    assert_eq!(lab.map(Side::A).chip_at(at), Some((NodeId(0), Key(10))));
    assert_eq!(lab.map(Side::A).chip_at(grip(before)), None);
    lab.run_mut(Side::A).pointed.chosen = Some(Key(15));
    let lit: Vec<usize> = (0..9).filter(|node| tile(&lab, *node).is_lit).collect();
    assert_eq!(lit, [0, 1, 8]);
    assert!(tile(&lab, 0).chips[0].replica.is_dimmed && area(&lab, 0) == before);
}

#[test]
fn from_a_nodes_viewpoint_the_other_tiles_are_blank() {
    let mut lab = open("six-shards", LAPTOP);
    lab.run_mut(Side::A).viewpoint = Some(NodeId(0));
    assert_eq!([0, 1].map(|node| tile(&lab, node).chips.len()), [2, 0]);
}

#[test]
fn a_dragged_city_stays_where_it_is_dropped_and_covers_nothing() {
    let mut lab = open("six-shards", LAPTOP);
    let (tokyo, card) = (SiteId(2), |lab: &Lab| lab.picture(Side::A).cards[2].ground.centre());
    let to_london = |lab: &Lab| lab.run(Side::A).frame.sites[2].distance_km(lab.run(Side::A).frame.sites[1]);
    let (start, km) = (card(&lab), to_london(&lab));
    let header = Point::new(start.x, area(&lab, 2).centre().y - 60.0);
    drag(&mut lab, Target::Site(tokyo), header, (-40.0, 0.0));
    assert!(card(&lab).distance(Point::new(start.x - 40.0, start.y)) < 2.0, "{:?}", card(&lab));
    assert!(to_london(&lab) < km - 500.0);
    drag(&mut lab, Target::Site(tokyo), Point::new(header.x - 40.0, header.y), (-400.0, 0.0));
    assert!(!problems(&lab).iter().any(|problem| problem.contains("covers")), "{:?}", problems(&lab));
}

#[test]
fn a_node_can_be_dragged_to_another_city_or_within_its_own() {
    let mut lab = open("six-shards", LAPTOP);
    let (from, to) = (grip(area(&lab, 0)), area(&lab, 5).centre());
    drag(&mut lab, Target::Endpoint(NodeId(0).into()), from, (to.x - from.x, to.y - from.y));
    assert_eq!(lab.run(Side::A).site_of(NodeId(0).into()), Some(SiteId(2)));
    assert_eq!(problems(&lab), [""; 0]);

    let mut lab = open("hot-shard", LAPTOP);
    let (before, km) = (area(&lab, 1), |lab: &Lab| {
        lab.picture(Side::A).links.iter().map(|link| link.spoken.clone()).collect::<Vec<_>>()
    });
    let lengths = km(&lab);
    drag(&mut lab, Target::Endpoint(NodeId(1).into()), grip(before), (0.0, -30.0));
    assert!(area(&lab, 1).centre().distance(Point::new(before.centre().x, before.centre().y - 30.0)) < 2.0);
    assert_ne!(km(&lab), lengths);
}

#[test]
fn a_stroke_separates_two_wide_tiles() {
    let mut lab = open("hot-shard", LAPTOP);
    let middle = area(&lab, 0).centre().lerp(area(&lab, 1).centre(), 0.5);
    lab.apply(|lab| lab.press_map(Side::A, None, Point::new(middle.x, middle.y - 25.0), false));
    lab.release(Point::new(middle.x, middle.y + 25.0));
    let sides = [0, 1].map(|node| lab.run(Side::A).sides.of_node(NodeId(node)));
    assert_eq!(sides, [Some(0), Some(1)]);
}

#[test]
fn the_only_node_of_a_city_is_named_by_its_card() {
    let has_name = |nodes| {
        let mut lab = cluster(THREE_CONTINENTS, nodes, 3);
        lab.resize(LAPTOP);
        tile(&lab, 0).labels.iter().any(|label| label.text == "n1")
    };
    assert_eq!([3, 6].map(has_name), [false, true]);
}

#[test]
fn a_heavy_load_leaves_a_sample_of_dots_on_links_and_no_crosses_or_arrows() {
    for (rate, is_heavy) in [(200.0, false), (1_400.0, true)] {
        let mut lab = cluster(THREE_CONTINENTS, 9, 9);
        lab.resize(Size { height: 430.0, ..LAPTOP });
        play_on(&mut lab, 1_500);
        for client in (0..3).map(ClientId) {
            lab.act(Action::SetPace(client, Pace::Open { per_second: rate / 3.0 }));
        }
        lab.act(Action::Crash(NodeId(4)));
        play_on(&mut lab, 500);
        let (picture, mut flights) = (lab.picture(Side::A), Vec::new());
        lab.map(Side::A).flights(&mut flights);
        assert_eq!(flights.iter().any(|flight| flight.lost), !is_heavy);
        assert_eq!(picture.links.iter().any(|link| link.is_in_use), !is_heavy);
        if is_heavy {
            assert!((12..=28).contains(&flights.len()), "{}", flights.len());
            let is_on_link =
                |at| picture.links.iter().any(|link| link.curve.meets(&Rect::around(at, 5.0, 5.0)));
            assert!(flights.iter().all(|flight| is_on_link(flight.at)));
        }
        let label = picture.links.iter().find_map(|link| link.label.clone()).expect("a cable has its time").0;
        let mut on_label = vec![Flight { at: label, ..flights[0] }];
        picture.keep_off_texts(&mut on_label);
        assert_eq!(on_label, []);
    }
}

#[test]
fn a_replica_that_is_being_copied_fills_up() {
    let mut lab = open("losing-a-rack", LAPTOP);
    let mut fractions = Vec::new();
    for _ in 0..24 {
        play_on(&mut lab, 500);
        fractions.extend((0..8).flat_map(|node| tile(&lab, node).chips).find_map(|chip| chip.replica.copied));
    }
    assert!(fractions.windows(2).any(|pair| 0.0 < pair[0] && pair[0] < pair[1]), "{fractions:?}");
}

#[test]
fn an_unsharded_node_shows_its_load_only_when_it_is_busy() {
    let shows_load = |service: Span| {
        let mut scenario = round_robin("primary-backup", THREE_CONTINENTS, 3);
        scenario.nodes.iter_mut().for_each(|node| node.service = service);
        let mut lab = lab();
        assert!(lab.load(scenario));
        play_on(&mut lab, 3_000);
        lab.picture(Side::A).nodes.iter().any(|node| node.load.is_some())
    };
    assert_eq!([Span::from_us(150), Span::from_ms(80)].map(shows_load), [false, true]);
}
