//! Numbers that appear on one screen have the same window and the same unit.

use netsplit_scenario::format::text;
use netsplit_shards::tile::Tile;
use netsplit_sim::history::{Call, CallKind};
use netsplit_sim::ids::Value;

use super::*;
use crate::design::setup::headline::tests::begun;
use crate::design::sharding::{band, moves};
use crate::state::geometry::Size;

fn add_node(lab: &mut Lab) {
    lab.apply(|lab| crate::design::membership::tests::add_node(lab, Side::A));
    settle(lab);
}

fn tiles(lab: &mut Lab) -> Vec<Tile> {
    lab.resize(Size { width: 820.0, height: 400.0 });
    lab.picture(Side::A).nodes.iter().map(|node| node.tile.as_deref().expect("a tile").clone()).collect()
}

#[test]
fn availability_is_the_served_fraction_of_the_offered_rate() {
    let check = |lab: &mut Lab| {
        assert_agree(lab);
        let MetersView { throughput, meters: [.., availability], by_shard, .. } = lab.meters_view();
        let rates = throughput.expect("it is shown").strip.labels;
        let [offered, served] =
            [0, 1].map(|row| rates[row].number.as_ref().and_then(Number::value).expect("a rate"));
        let shown = availability.headline.number.value().expect("it is measured");
        assert!((shown - served / offered).abs() < 1e-6, "{shown}, but {served} of {offered}");
        for row in &by_shard.expect("it is sharded")[0].1 {
            let percent: f64 = row.reading.trim_end_matches('%').parse().expect("a percentage");
            assert!((percent / 100.0 - shown).abs() < 0.1, "{shown}, but {percent}% of {}", row.label);
        }
        availability.headline
    };
    let mut lab = begun("scaling-out", 6_000);
    check(&mut lab);
    add_node(&mut lab);
    play_on(&mut lab, 3_000);
    let before = check(&mut lab).other.expect("the node has helped");
    assert!(before.value().is_some_and(|value| (value - 400.0 / 880.0).abs() < 0.03), "{before:?}");
}

#[test]
fn the_timeouts_of_an_outage_do_not_count_after_the_recovery() {
    for mode in ["gossip", "paxos"] {
        let mut lab = playing(switched_to(mode, &three_cities("raft", &[])));
        assert_eq!(
            after(&mut lab, Action::Crash(NodeId(0)), 3_000).meters[2].headline.number.tone.class(),
            "failed"
        );
        let [latency, _, availability] = after(&mut lab, Action::Restart(NodeId(0)), 3_000).meters;
        assert_eq!([latency.headline.warning, availability.headline.warning], ["", ""], "{mode}");
        assert_eq!(availability.headline.number.value(), Some(1.0), "{mode}");
        assert_agree(&mut lab);
    }
}

#[test]
fn the_halves_of_a_split_add_up_to_the_rate_of_their_node() {
    let mut lab = begun("range-or-hash", 3_000);
    for _ in 0..5 {
        play_on(&mut lab, 400);
        let halves = band::hot_split(&lab.workspace, Side::A).expect("shard A is hot").halves;
        let whole = lab.run(Side::A).load.nodes[0].handled();
        // The node also coordinates a few scans of other shards.
        assert!(((halves[0] + halves[1]) / whole - 1.0).abs() < 0.1, "{halves:?} of {whole}");
    }
}

#[test]
fn a_query_has_a_latency_and_counts_on_each_of_its_nodes() {
    let mut lab = begun("query-all-shards", 4_000);
    assert!(lab.meters_view().meters[0].headline.number.value() > Some(40.0));
    for node in &lab.run(Side::A).load.nodes {
        assert!((6.0..8.0).contains(&node.handled()), "{node:?}");
    }
}

#[test]
fn a_replicated_join_has_one_count_of_keys() {
    let mut lab = begun("raft-on-a-ring", 3_000);
    add_node(&mut lab);
    let mut is_copied = false;
    for _ in 0..30 {
        play_on(&mut lab, 100);
        let Some(meters) = moves::meters(&lab.workspace) else { continue };
        let headline = moves::headline(&lab.workspace, Side::A).expect("a node has joined");
        assert!(headline.title.contains(&format!(" {} of 60 keys", meters.to_copy)), "{headline:?}");
        assert_eq!(headline.aside, format!("Modulo would copy {}.", meters.schemes[1].moved));
        assert_eq!(meters.schemes[0].moved, meters.to_copy);
        is_copied = meters.copied == meters.to_copy;
        for tile in tiles(&mut lab).iter().filter(|_| is_copied) {
            let mut labels = tile.labels.iter().chain(tile.flag.iter().map(|flag| &flag.label));
            assert!(labels.all(|label| label.text != "copying"), "{tile:?}");
        }
    }
    assert!(is_copied);
}

#[test]
fn a_click_on_a_client_follows_a_write_that_its_label_measures() {
    let mut lab = synchronous();
    for client in (0..3).map(ClientId) {
        lab.apply(|lab| lab.follow_client(client));
        lab.tick(0.0, &mut || true);
        let followed = &lab.follow().trace().expect("it is followed").operation;
        assert_eq!((followed.client, followed.call.kind()), (client, CallKind::Write));
    }
}

#[test]
fn consistency_is_not_green_from_a_conflict_until_after_its_loser_is_overwritten() {
    for (seat, warning) in [(None, "conflict on k1"), (Some(Key(0)), "conflict on seat 1")] {
        let scenario = text::parse(
            "protocol = { name = 'quorum', r = 1, w = 1, anti_entropy = 'on', interval_ms = 400 }
            nodes = [{ name = 'n1' }, { name = 'n2', x_km = 9000 }]
            clients = [{ name = 'Ada', home = 'n1', pace = { kind = 'silent' } },
                { name = 'Chie', home = 'n2', x_km = 9000, pace = { kind = 'silent' } }]",
        );
        let mut lab = playing(Scenario { seat, ..scenario.expect("a scenario") });
        let mut shown = |action| {
            let MetersView { meters: [_, Meter { headline, .. }, _], counts, .. } =
                after(&mut lab, action, 2_000);
            let figure = if headline.number.tone.class() == "failed" { "conflict" } else { "100" };
            assert_eq!(headline.number.text, figure);
            (headline.number.tone.class(), headline.warning, counts.len())
        };
        let write =
            |client| Action::Operate(ClientId(client), Call::Write { key: Key(0), value: Value::FRESH });
        shown(Action::Operate(ClientId(0), Call::Read { key: Key(0) }));
        shown(cut(0, 1));
        assert_eq!(shown(write(0)), ("good", String::new(), 0));
        assert_eq!(shown(write(1)), ("failed", warning.to_owned(), 0));
        // A seat stays sold twice, even once the shops agree.
        let tone = if seat.is_some() { "failed" } else { "qualified" };
        assert_eq!(shown(Action::HealAll), (tone, String::new(), 1));
    }
}

#[test]
fn a_replica_that_is_only_behind_is_not_in_conflict() {
    for mode in ["asynchronous", "raft", "quorum"] {
        let mut lab = playing(switched_to(mode, &three_cities("raft", &[])));
        assert!(lab.act(Action::Site(TOKYO, SiteAction::CutOff)));
        for _ in 0..10 {
            play_on(&mut lab, 300);
            assert_eq!(lab.map(Side::A).conflicts(), [], "{mode}");
        }
    }
}
