//! The strip, the caption and the headline in clusters other than the examples'.

use netsplit_protocols::partitioning;
use netsplit_scenario::edit::templates;
use netsplit_scenario::format::text;
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::ids::{Key, NodeId};

use super::*;
use crate::design::setup::headline::Phrase;
use crate::design::setup::headline::tests::choose;
use crate::design::setup::sharding::change_scheme;
use crate::design::sharding::ring::ring;
use crate::explain::watch::strip::{Row, ValueStrip};
use crate::shell::tests::play_on;

fn watching(scenario: netsplit_scenario::Scenario) -> Lab {
    let mut lab = open("#/lab");
    assert!(lab.load(scenario), "{:?}", lab.workspace.out.notices());
    play_on(&mut lab, 1_000);
    lab.apply(|lab| crate::explain::watch::open(&mut lab.workspace));
    lab
}

fn strip(lab: &mut Lab) -> ValueStrip {
    lab.strip().expect("a key is watched")
}

#[test]
fn both_owners_are_shown_while_a_shard_moves() {
    let scenario = r#"keys = 8
        protocol = { name = "single" }
        partitioning = { scheme = "range", replicas = 1 }
        nodes = [{ name = "n1" }, { name = "n2", x_km = 5000 }]
        clients = [{ name = "Ada", home = "n1" }]"#;
    let mut lab = watching(text::parse(scenario).expect("a scenario"));
    let title = |lab: &Lab| lab.band_feedback(Side::A).expect("a key is watched").title;
    assert_eq!(
        (title(&lab).as_str(), lab.workspace.views.lit_shards(lab.run(Side::A))),
        ("x → shard A → n1", Some(&[0][..]))
    );
    write(&mut lab, ADA);
    assert!(lab.act(Action::Reshape(Reshape::Assign(Key(0), vec![NodeId(1)]))));
    for _ in 0..100 {
        if replicas(&lab).len() == 1 {
            play_on(&mut lab, 10);
        }
    }
    assert_eq!(replicas(&lab), ["newest 1", "arriving …"]);
    assert!(caption(&mut lab).ends_with("being copied to n2."), "{}", caption(&mut lab));
    play_on(&mut lab, 3_000);
    assert_eq!((title(&lab).as_str(), replicas(&lab)), ("x → shard A → n2", vec!["newest 1".to_owned()]));
    assert!(caption(&mut lab).ends_with("moved with its shard to n2."), "{}", caption(&mut lab));
    let rows = strip(&mut lab).rows;
    assert!(matches!(rows[0].spans.last(), Some((_, ..90.0, last)) if last.text == "1"), "{rows:?}");
    assert_eq!(describe(rows[1].spans.iter().map(|span| &span.2)), "arriving copying, newest 1");
}

#[test]
fn a_node_that_crashes_during_a_move_is_not_shown_as_copying() {
    let scenario = r#"keys = 12
        protocol = { name = "raft" }
        partitioning = { scheme = "directory", chunk = 1, pause_ms = 500 }
        nodes = [{ name = "n1" }, { name = "n2" }, { name = "n3" }, { name = "n4" }, { name = "n5" }]
        clients = [{ name = "Ada", pace = { kind = "silent" } }]
        script = [
            { at = "1s", action = "write", client = "Ada", key = "x" },
            { at = "1.1s", action = "write", client = "Ada", key = 1 },
            { at = "2s", action = "assign", key = 1, owners = ["n1", "n2", "n5"] },
            { at = "2.3s", action = "crash", node = "n5" },
        ]"#;
    let mut lab = watching(text::parse(scenario).expect("a scenario"));
    let is_copying = |lab: &Lab| replicas(lab).iter().any(|held| held.starts_with("arriving"));
    play_on(&mut lab, 1_250);
    assert!(is_copying(&lab));
    play_on(&mut lab, 100);
    assert!(!is_copying(&lab));
}

#[test]
fn a_clients_line_leads_to_the_node_that_it_read() {
    let scenario = include_str!("../../../../../static/runs/consistency/read-your-writes.toml");
    let mut lab = open("#/lab");
    assert!(lab.load(text::parse(scenario).expect("a scenario")));
    play_on(&mut lab, 302);
    let read = lab.run(Side::A).session.cluster().history().operations.last().expect("a read");
    assert_eq!(read.node, Some(NodeId(1)));
    let links = lab.picture(Side::A).links;
    assert!(links.iter().any(|link| link.id == "ada-n2"), "{links:?}");
}

#[test]
#[ignore = "slow"]
fn every_scheme_shows_x_at_its_replicas() {
    for scheme in partitioning::ALL {
        let mut scenario = templates::round_robin("raft", templates::THREE_CONTINENTS, 5);
        change_scheme(&mut scenario, Some(scheme));
        let mut lab = watching(scenario);
        play_on(&mut lab, 3_000);
        write(&mut lab, ADA);
        play_on(&mut lab, 1_000);
        let owners =
            lab.run(Side::A).shard_map().and_then(|map| map.owner(Key(0))).expect("a shard").members.len();
        assert_eq!(replicas(&lab), vec!["newest 1"; owners], "{}", (scheme.about)().id);
        lab.run_mut(Side::A).prefers_ring = Some(true);
        let walk =
            ring(&lab.workspace, Side::A, Size { width: 500.0, height: 400.0 }).and_then(|ring| ring.walk);
        assert_eq!(walk.map(|(key, ..)| key), lab.run(Side::A).shows_ring().then_some(Key(0)));
    }
}

#[test]
fn the_strip_groups_its_rows_by_site_and_counts_those_that_it_omits() {
    let of = |nodes| {
        strip(&mut watching(templates::round_robin("primary-backup", templates::THREE_CONTINENTS, nodes)))
    };
    let name = |row: &Row| format!("{} {}", row.site, row.name);
    assert_eq!(
        of(5).rows.iter().map(name).collect::<Vec<_>>(),
        ["Ashburn n1", " n4", "London n2", " n5", " Tokyo"]
    );
    let large = of(34);
    assert_eq!((large.rows.len(), large.omitted), (32, 2));
}

/// n3 is furthest from the primary and has no client. n4 hasn't joined.
fn asynchronous() -> Lab {
    let scenario = r#"protocol = { name = "primary-backup", acks = 0, reads = "any" }
        nodes = [{ name = "n1" }, { name = "n2", x_km = 5000 }, { name = "n3", x_km = 15000 }, { name = "n4", y_km = 500, spare = true }]
        clients = [{ name = "Ada", home = "n1" }, { name = "Bo", x_km = 5000, home = "n2" }]"#;
    watching(text::parse(scenario).expect("a scenario"))
}

#[test]
fn the_strip_keeps_every_read() {
    let mut lab = asynchronous();
    write(&mut lab, ADA);
    for client in [ADA, BO, ADA, BO] {
        read(&mut lab, client);
    }
    let flags: Vec<String> =
        strip(&mut lab).flags.into_iter().map(|flag| flag.short.unwrap_or(flag.text)).collect();
    assert_eq!(
        flags,
        ["Ada’s 1 is acknowledged", "1", "Bo reads no value", "Ada reads 1", "Bo reads no value"]
    );
}

#[test]
fn a_row_starts_when_its_node_joins() {
    let mut lab = asynchronous();
    write(&mut lab, ADA);
    play_on(&mut lab, 1_000);
    assert!(lab.act(Action::Reshape(Reshape::Join(NodeId(3)))));
    play_on(&mut lab, 1_000);
    let starts: Vec<f64> = strip(&mut lab).rows.iter().map(|row| row.spans[0].0).collect();
    assert!(matches!(starts[..], [0.0, 0.0, 0.0, 50.0..90.0]), "{starts:?}");
}

#[test]
fn the_caption_suggests_a_read_only_where_a_client_is() {
    let mut lab = asynchronous();
    write(&mut lab, ADA);
    assert!(
        caption(&mut lab).ends_with("n2 still has no value. What does a read return there?"),
        "{}",
        caption(&mut lab)
    );
    play_on(&mut lab, 60);
    assert!(caption(&mut lab).ends_with("But n3 still has no value."), "{}", caption(&mut lab));
}

#[test]
fn watching_outlasts_a_change_of_the_sentence() {
    let mut lab = watching(templates::round_robin("primary-backup", templates::THREE_CONTINENTS, 3));
    for (phrase, id) in [(Phrase::Placement, "europe"), (Phrase::Nodes, "5"), (Phrase::Sharding, "range")] {
        choose(&mut lab, phrase, id);
        assert_eq!(lab.workspace.chosen_key(), Some(Key::QUIET), "{id}");
    }
}

#[test]
fn a_crashed_replica_of_a_raft_shard_keeps_the_value_in_its_log() {
    let mut scenario = templates::round_robin("raft", templates::THREE_CONTINENTS, 3);
    change_scheme(&mut scenario, Some(&partitioning::ALL[0]));
    let mut lab = watching(scenario);
    play_on(&mut lab, 3_000);
    write(&mut lab, ADA);
    play_on(&mut lab, 1_000);
    lab.act(Action::Crash(NodeId(1)));
    assert!(replicas(&lab)[1].ends_with(" 1"), "{:?}", replicas(&lab));
}
