//! The four examples and their fixes, and the ways into and out of watching.

use netsplit_experiments::replication_modes::MODES;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Key, NodeId};

use super::*;
use crate::design::setup::protocol::choose_mode;
use crate::design::setup::sharding::change_scheme;
use crate::explain::watch::caption::latency;
use crate::explain::watch::quorum_legend;
use crate::map::picture::values::ArrowKind;
use crate::shell::tests::play_on;

fn last_latency(lab: &Lab) -> String {
    let mut operations = lab.run(Side::A).session.cluster().history().operations.iter();
    latency(operations.rfind(|one| one.call.key() == Key::QUIET).expect("x was used"))
}

/// Returns the price that was shown before.
fn accept(lab: &mut Lab, label: &str) -> String {
    assert_eq!(lab.watch().offer(), Some(label));
    let price = plain(&lab.watch().price(&lab.workspace).expect("an offer has a price"));
    lab.apply(|lab| lab.with_work(crate::explain::watch::Watch::accept_offer));
    play(lab);
    price
}

fn accept_for_read(lab: &mut Lab, label: &str) {
    let (before, price) = (last_latency(lab), accept(lab, label));
    assert!(price.contains(&format!("{} instead of {before}", last_latency(lab))), "{price}");
}

fn strip(lab: &mut Lab) -> Vec<String> {
    let rows = lab.strip().expect("a key is watched").rows;
    rows.iter()
        .map(|row| format!("{}: {}", row.name, describe(row.spans.iter().map(|(.., tile)| tile))))
        .collect()
}

fn watching(mode: &str) -> Lab {
    let mut lab = example("three-cities");
    lab.apply(|lab| {
        choose_mode(&mut lab.workspace, Side::A, MODES.iter().find(|one| one.id == mode).expect("the mode"))
    });
    settle(&mut lab);
    lab.apply(|lab| crate::explain::watch::open(&mut lab.workspace));
    lab
}

#[test]
fn a_session_token_lets_a_client_read_its_own_write() {
    let mut lab = example("read-your-own-write");
    assert!(write(&mut lab, CHIE) > 20, "110 ms take more than two seconds");
    assert!(!lab.clock().playing);
    assert_eq!(replicas(&lab), ["newest 2", "newest 2", "old 1"]);
    read(&mut lab, CHIE);
    assert_eq!(
        caption(&mut lab),
        "Chie wrote 2, but then read 1. Tokyo served the read before the write had reached it."
    );
    assert_eq!(strip(&mut lab)[2], "Tokyo: plain 1, old 1");
    let arrows = lab.picture(Side::A).value_arrows;
    let count = |kind| arrows.iter().filter(|arrow| arrow.kind == kind).count();
    assert_eq!([ArrowKind::Request, ArrowKind::Reply, ArrowKind::Replication].map(count), [2, 1, 2]);
    accept_for_read(&mut lab, "Use a session token");
    assert_eq!(got(&lab, CHIE), "wrote 2, read 2");
    assert!(caption(&mut lab).ends_with("Ashburn served the read."));
    lab.undo();
    settle(&mut lab);
    assert_eq!(got(&lab, CHIE), "wrote 2, read 1 (old)");
}

#[test]
fn a_session_token_is_not_offered_for_the_write_of_another_client() {
    let mut lab = watching("read-replicas");
    lab.act(Action::SetPace(CHIE, netsplit_sim::setup::Pace::Silent));
    play_on(&mut lab, 500);
    write(&mut lab, ADA);
    read(&mut lab, CHIE);
    accept_for_read(&mut lab, "Read at the primary");
}

#[test]
fn a_cache_serves_an_old_value_until_it_is_turned_off() {
    let mut lab = example("stale-cache");
    read(&mut lab, BO);
    write(&mut lab, ADA);
    read(&mut lab, BO);
    assert_eq!(replicas(&lab), ["newest 2"; 3]);
    assert_eq!(got(&lab, BO), "read 1 (old)");
    let rows = strip(&mut lab);
    assert_eq!(
        [&rows[0], &rows[3]],
        ["Ashburn: plain 1, uncommitted 2, newest 2", "Bo’s cache: plain 1, old 1"]
    );
    accept_for_read(&mut lab, "Turn the cache off");
    assert_eq!(got(&lab, BO), "read 2");
}

#[test]
fn the_last_write_overwrites_a_concurrent_one_unless_both_are_kept() {
    let mut lab = example("conflicting-writes");
    assert_eq!([got(&lab, ADA), got(&lab, CHIE)], ["read 1, wrote 2", "read 1 (old)"]);
    write(&mut lab, CHIE);
    assert_eq!(replicas(&lab), ["conflicting 2", "conflicting 2", "conflicting 3"]);
    lab.act(Action::HealAll);
    play_on(&mut lab, 1_000);
    play(&mut lab);
    assert_eq!(replicas(&lab), ["overwritten 2, newest 3", "overwritten 2, newest 3", "newest 3"]);
    assert!(accept(&mut lab, "Keep both values").contains("merge 2 and 3"));
    assert_eq!(replicas(&lab), ["conflicting 2, conflicting 3"; 3]);
    assert_eq!(lab.watch().offer(), Some("Keep the last write"));
    read(&mut lab, BO);
    write(&mut lab, BO);
    play_on(&mut lab, 1_000);
    assert_eq!(replicas(&lab), ["newest 4"; 3]);
}

#[test]
fn quorums_overlap_until_a_read_asks_only_one_replica() {
    let mut lab = example("overlapping-quorums");
    write(&mut lab, ADA);
    read(&mut lab, CHIE);
    let sets = |lab: &Lab| {
        lab.picture(Side::A)
            .nodes
            .iter()
            .flat_map(|node| &node.shown)
            .map(|shown| shown.sets)
            .collect::<Vec<_>>()
    };
    assert_eq!(sets(&lab), [[true, false], [true, true], [false, true]]);
    assert_eq!(lab.picture(Side::A).sets.len(), 2);
    assert_eq!(quorum_legend(lab.run(Side::A))[2].1, "2 + 2 > 3, so they overlap");
    accept_for_read(&mut lab, "Try R = 1");
    assert_eq!(sets(&lab), [[true, false], [true, false], [false, true]]);
    assert_eq!(
        (got(&lab, CHIE).as_str(), lab.watch().offer()),
        ("read 1 (old)", Some("Use majority quorums"))
    );
}

#[test]
fn a_replayed_read_waits_for_a_write_that_has_become_slower() {
    let mut lab = watching("one");
    write(&mut lab, ADA);
    read(&mut lab, CHIE);
    assert!(accept(&mut lab, "Use majority quorums").contains("The write takes"));
    let operations = &lab.run(Side::A).session.cluster().history().operations;
    let own: Vec<_> = operations.iter().filter(|one| one.call.key() == Key::QUIET).collect();
    assert!(own[0].returned_event < own[1].invoked_event);
}

#[test]
fn a_write_that_cannot_commit_stays_uncommitted() {
    let mut lab = watching("synchronous");
    write(&mut lab, ADA);
    assert!(lab.clock().playing, "no copy is old");
    lab.act(Action::Cut(NodeId(0).into(), NodeId(2).into()));
    assert!(write(&mut lab, ADA) < 100, "slow motion ends before the timeout");
    assert_eq!(replicas(&lab), ["newest 1, uncommitted 2", "uncommitted 2", "newest 1"]);
    assert!(caption(&mut lab).starts_with("Ada’s write wasn’t acknowledged."));
}

#[test]
#[ignore = "slow"]
fn the_caption_names_the_leader_that_served_a_read() {
    for mode in ["synchronous", "failover", "raft"] {
        let mut lab = watching(mode);
        let leader = lab.run(Side::A).leader().expect("there is a leader");
        let expected = format!("{} served the read.", lab.run(Side::A).place_name(leader.into()));
        for client in [ADA, BO, CHIE] {
            read(&mut lab, client);
            assert!(caption(&mut lab).ends_with(&expected), "{mode}: {}", caption(&mut lab));
        }
    }
}

#[test]
fn a_link_and_an_embed_open_on_the_same_values() {
    let mut lab = example("read-your-own-write");
    write(&mut lab, CHIE);
    read(&mut lab, CHIE);
    let hash = |lab: &Lab| lab.workspace.address().expect("it is short")[BASE.len()..].to_owned();
    for hash in [hash(&lab), hash(&lab).replace("#/lab/", "#/embed/")] {
        let mut other = open(&hash);
        assert_eq!(
            (replicas(&other), caption(&mut other), strip(&mut other)),
            (replicas(&lab), caption(&mut lab), strip(&mut lab))
        );
    }
    lab.apply(|lab| crate::explain::watch::close(&mut lab.workspace));
    assert!(replicas(&open(&hash(&lab))).is_empty());
    assert_eq!(open(&hash(&lab).replace("key=none", "key=3")).workspace.chosen_key(), Some(Key(2)));
}

#[test]
fn sharding_keeps_x() {
    let mut lab = watching("synchronous");
    write(&mut lab, ADA);
    let mut scenario = lab.run(Side::A).session.scenario().clone();
    change_scheme(&mut scenario, netsplit_protocols::partitioning::find("range"));
    assert!(lab.apply(|lab| lab.workspace.edit(Side::A, scenario)));
    settle(&mut lab);
    assert_eq!(lab.workspace.watched(), Key::QUIET);
    assert_eq!(replicas(&lab).len(), usize::from(lab.run(Side::A).session.group_size()));
    assert!(got(&lab, ADA).starts_with("wr"));
}

#[test]
fn a_read_during_a_write_is_not_explained_by_an_overlap() {
    let mut lab = example("overlapping-quorums");
    click(&mut lab, ADA, false);
    read(&mut lab, CHIE);
    assert!(caption(&mut lab).ends_with("neither value counts as stale."));
    assert_eq!(quorum_legend(lab.run(Side::A)), [("read-set", "read set, R = 2".to_owned())]);
}

#[test]
fn a_request_goes_to_both_runs_of_a_comparison() {
    let mut lab = example("read-your-own-write");
    lab.start_comparison();
    settle(&mut lab);
    write(&mut lab, CHIE);
    read(&mut lab, CHIE);
    let got = |side| lab.map(side).client_values(CHIE).expect("a key is watched").summary();
    assert_eq!(Side::BOTH.map(got), ["wrote 2, read 1 (old)"; 2]);
}
