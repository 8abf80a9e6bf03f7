//! The overlay shows what the cluster really does when nodes join and leave.

use netsplit_checkers::Verdict;
use netsplit_scenario::Scenario;
use netsplit_sim::action::Action;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::Key;
use netsplit_sim::time::Time;

use super::*;
use crate::examples::WELCOME;
use crate::geometry::Size;
use crate::run::side::Side;
use crate::setup::headline::tests::{begun, choose};
use crate::setup::headline::{self, Phrase};
use crate::shell::Lab;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{play_on, settle};

fn sharded(scheme: &str) -> Lab {
    let mut lab = begun(WELCOME, 2_000);
    lab.resize(Size { width: 800.0, height: 520.0 });
    choose(&mut lab, Phrase::Sharding, scheme);
    lab
}

fn overlay(lab: &Lab) -> KeysOverlay {
    lab.picture(Side::A).keys.expect("the cluster is sharded")
}

fn summary(lab: &Lab) -> Summary {
    overlay(lab).summary.expect("there was a change")
}

/// The first replica of each key, straight from the shard map.
fn first_replicas(lab: &Lab) -> Vec<NodeId> {
    let map = lab.run(Side::A).shard_map().expect("the cluster is sharded");
    (0..map.owners.len() as u32).map(|key| map.owner(Key(key)).expect("it has a shard").members[0]).collect()
}

/// Makes a change and plays until it is finished. Returns how many keys the shard map then has on another node.
fn rebalance(lab: &mut Lab, change: fn(&mut Lab)) -> usize {
    let before = first_replicas(lab);
    change(lab);
    settle(lab);
    for _ in 0..200 {
        play_on(lab, 100);
        if overlay(lab).summary.is_some_and(|summary| summary.is_done) {
            return before.iter().zip(first_replicas(lab)).filter(|(old, new)| *old != new).count();
        }
    }
    panic!("it never finishes: {}", headline::sentence(lab.run(Side::A), lab.page()));
}

fn counts(lab: &Lab) -> Vec<String> {
    lab.picture(Side::A).nodes.into_iter().map(|node| node.badge).collect()
}

#[test]
fn every_scheme_counts_the_keys_that_the_cluster_moves() {
    for scheme in headline::choices(sharded("ring").run(Side::A), Phrase::Sharding).into_iter().skip(1) {
        let mut lab = sharded(scheme.id);
        for change in [
            |lab: &mut Lab| lab.apply(|lab| lab.sharding.add_node(&mut lab.workspace, Side::A)),
            |lab: &mut Lab| lab.apply(|lab| lab.sharding.add_node(&mut lab.workspace, Side::A)),
            |lab: &mut Lab| lab.apply(|lab| lab.sharding.remove_node(&mut lab.workspace, Side::A)),
            |lab: &mut Lab| lab.apply(|lab| lab.sharding.remove_node(&mut lab.workspace, Side::A)),
            |lab: &mut Lab| lab.apply(|lab| lab.sharding.remove_node(&mut lab.workspace, Side::A)),
        ] {
            let moved = rebalance(&mut lab, change);
            assert_eq!(summary(&lab).title, format!("{moved} of 24 keys moved"), "{}", scheme.id);
            let dots = overlay(&lab).dots;
            assert_eq!((dots.len(), dots.iter().filter(|dot| dot.from.is_some()).count()), (24, moved));
            for (index, (dot, node)) in dots.iter().zip(first_replicas(&lab)).enumerate() {
                assert!(
                    lab.map(Side::A).key_area(node).is_some_and(|area| area.meets(dot.at, dot.at)),
                    "{}",
                    scheme.id
                );
                assert!(dots[..index].iter().all(|other| other.at != dot.at), "{}", scheme.id);
            }
        }
    }
}

#[test]
fn every_replication_survives_a_join() {
    for rule in headline::choices(sharded("ring").run(Side::A), Phrase::Replication) {
        let mut lab = sharded("ring");
        choose(&mut lab, Phrase::Replication, rule.id);
        assert_eq!(
            rebalance(&mut lab, |lab: &mut Lab| lab
                .apply(|lab| lab.sharding.add_node(&mut lab.workspace, Side::A))),
            6,
            "{}",
            rule.id
        );
        assert_eq!(
            headline::sentence(lab.run(Side::A), lab.page()),
            format!("4 nodes on three continents, {}, hash ring sharding.", rule.says)
        );
        play_on(&mut lab, 2_000);
        let (since, machine) = (lab.run(Side::A).session.now(), lab.run(Side::A).session.cluster());
        let earlier = machine.history().operations.len();
        play_on(&mut lab, 4_000);
        let is_due = |op: &&Operation| op.invoked.since(since).as_ms() < 3_000.0;
        let due: Vec<_> = lab.run(Side::A).session.cluster().history().operations[earlier..]
            .iter()
            .filter(is_due)
            .collect();
        assert!(due.len() > 10 && due.iter().all(|op| op.returned.is_some()), "{}", rule.id);
        let is_lost = |(id, verdict): &(&str, Verdict)| {
            *id == "no-lost-writes" && matches!(verdict, Verdict::Broken(_))
        };
        assert!(
            rule.id == "one" || !lab.run_mut(Side::A).session.check_results().iter().any(is_lost),
            "{}",
            rule.id
        );
    }
}

#[test]
fn the_comparison_is_what_the_other_scheme_really_moves() {
    let (mut ring, mut modulo) = (sharded("ring"), sharded("modulo"));
    for change in [
        |lab: &mut Lab| lab.apply(|lab| lab.sharding.add_node(&mut lab.workspace, Side::A)),
        |lab: &mut Lab| lab.apply(|lab| lab.sharding.add_node(&mut lab.workspace, Side::A)),
        |lab: &mut Lab| lab.apply(|lab| lab.sharding.remove_node(&mut lab.workspace, Side::A)),
    ] {
        let moved = [&mut ring, &mut modulo].map(|lab| rebalance(lab, change));
        assert_eq!(summary(&ring).comparison, format!("Modulo would move {}.", moved[1]));
        assert_eq!(summary(&modulo).comparison, format!("A hash ring would move {}.", moved[0]));
        assert!(moved[0] < moved[1]);
    }
}

#[test]
fn adding_a_node_keeps_the_past_and_is_undone_in_one_step() {
    let mut lab = sharded("ring");
    let (scenario, now) = (lab.run(Side::A).session.scenario().clone(), lab.run(Side::A).session.now());
    let past = |lab: &Lab| {
        lab.run(Side::A)
            .session
            .cluster()
            .history()
            .operations
            .iter()
            .map(|op| (op.invoked, op.returned))
            .collect::<Vec<_>>()
    };
    let before = past(&lab);
    lab.apply(|lab| lab.sharding.add_node(&mut lab.workspace, Side::A));
    settle(&mut lab);
    assert_eq!((past(&lab).len(), lab.run(Side::A).names.sites[3].as_str()), (before.len(), "Mumbai"));
    assert!(lab.run(Side::A).session.now() >= now);
    for (old, new) in before.iter().zip(past(&lab)) {
        let ms = |time: Option<Time>| time.map_or(0.0, |time| time.since(Time::ZERO).as_ms());
        assert!(old.0 == new.0 && (ms(old.1) - ms(new.1)).abs() < 5.0, "{old:?} became {new:?}");
    }
    lab.undo();
    settle(&mut lab);
    assert!(*lab.run(Side::A).session.scenario() == scenario && overlay(&lab).summary.is_none());
}

#[test]
fn dots_advance_with_the_transfer_and_wait_while_the_new_node_is_unreachable() {
    let mut lab = sharded("ring");
    assert_eq!(counts(&lab), ["4 keys", "9 keys", "11 keys"]);
    lab.apply(|lab| lab.sharding.add_node(&mut lab.workspace, Side::A));
    lab.workspace.clock.playing = false;
    settle(&mut lab);
    lab.act(Action::Isolate(NodeId(3).into()));
    play_on(&mut lab, 2_000);
    assert_eq!((summary(&lab).title.as_str(), counts(&lab)[3].as_str()), ("Moving 6 of 24 keys", "joining"));
    assert!(overlay(&lab).dots.iter().all(|dot| dot.from.is_none_or(|from| from == dot.at)));
    lab.act(Action::HealAll);
    let mut left = Vec::new();
    for _ in 0..500 {
        left.push(overlay(&lab).dots.iter().map(|dot| dot.at.distance(dot.to)).sum::<f64>());
        play_on(&mut lab, 10);
    }
    left.dedup();
    assert!(left.len() >= 4 && left.is_sorted_by(|earlier, later| earlier > later), "{left:?}");
    assert_eq!(counts(&lab), ["4 keys", "9 keys", "5 keys", "6 keys"]);
    lab.scrub(Time(1_000_000_000));
    settle(&mut lab);
    assert_eq!((overlay(&lab).summary, counts(&lab)[3].as_str()), (None, "standby"));
}

#[test]
fn the_ring_shows_the_arcs_that_a_new_node_takes() {
    assert_eq!(overlay(&sharded("modulo")).ring, None);
    let mut lab = sharded("ring");
    rebalance(&mut lab, |lab: &mut Lab| lab.apply(|lab| lab.sharding.add_node(&mut lab.workspace, Side::A)));
    let ring = overlay(&lab).ring.expect("the scheme has a ring");
    for ((position, is_moved), node) in ring.keys.iter().zip(first_replicas(&lab)) {
        let covers =
            |arc: &&ring::Arc| [*position, position - 1.0].iter().any(|at| (arc.from..=arc.to).contains(at));
        let arc = ring.arcs.iter().find(covers).expect("the arcs cover the ring");
        assert_eq!((arc.node, arc.is_marked), (node, *is_moved));
    }
    assert!(ring.arcs.iter().any(|arc| arc.is_marked && arc.label == "M"));
}

#[test]
fn a_cluster_keeps_enough_nodes_for_its_replicas() {
    let mut lab = sharded("ring");
    choose(&mut lab, Phrase::Replication, "raft");
    lab.apply(|lab| lab.sharding.remove_node(&mut lab.workspace, Side::A));
    assert!(lab.run(Side::A).session.scenario().script.is_empty());
    assert!(
        lab.workspace.out.notices().iter().any(|notice| notice.text.ends_with("needs at least 3 nodes."))
    );
}

#[test]
fn adding_or_removing_a_node_resumes_the_run_unless_the_user_paused_it() {
    let changes: [fn(&mut Lab); 2] = [
        |lab| lab.apply(|lab| lab.sharding.add_node(&mut lab.workspace, Side::A)),
        |lab| lab.apply(|lab| lab.sharding.remove_node(&mut lab.workspace, Side::A)),
    ];
    for change in changes {
        for stays_paused in [false, true] {
            let mut lab = sharded("ring");
            (lab.workspace.clock.playing, lab.workspace.clock.stays_paused) = (false, stays_paused);
            change(&mut lab);
            assert_eq!(lab.run(Side::A).session.scenario().script.len(), 1);
            assert_eq!(lab.workspace.clock.playing, !stays_paused);
        }
    }
}

#[test]
fn the_nodes_menu_replaces_added_nodes() {
    let mut lab = sharded("ring");
    let scenario = lab.run(Side::A).session.scenario().clone();
    rebalance(&mut lab, |lab: &mut Lab| lab.apply(|lab| lab.sharding.add_node(&mut lab.workspace, Side::A)));
    choose(&mut lab, Phrase::Nodes, "3");
    assert!(*lab.run(Side::A).session.scenario() == scenario);
}

#[test]
fn many_keys_share_dots_and_many_nodes_keep_the_count() {
    let mut lab = sharded("modulo");
    assert!(lab.apply(|lab| {
        lab.workspace.edit(Side::A, Scenario { keys: 1_000, ..lab.run(Side::A).session.scenario().clone() })
    }));
    settle(&mut lab);
    let moved = rebalance(&mut lab, |lab: &mut Lab| {
        lab.apply(|lab| lab.sharding.add_node(&mut lab.workspace, Side::A));
    });
    let many = overlay(&lab);
    assert!(many.dots.len() < 100 && many.legend.starts_with("Each dot is up to 1"), "{}", many.legend);
    assert_eq!(summary(&lab).moved, moved);

    let mut lab = sharded("ring");
    choose(&mut lab, Phrase::Nodes, "32");
    let moved = rebalance(&mut lab, |lab: &mut Lab| {
        lab.apply(|lab| lab.sharding.add_node(&mut lab.workspace, Side::A));
    });
    lab.apply(|lab| lab.sharding.remove_node(&mut lab.workspace, Side::A));
    let mut arrows = 0;
    for _ in 0..100 {
        play_on(&mut lab, 20);
        arrows += lab.picture(Side::A).moves.len();
    }
    assert!(arrows > 0, "arrows take the place of the dots");
    assert!(overlay(&lab).dots.is_empty() && overlay(&lab).legend.is_empty());
    assert_eq!(summary(&lab).moved, moved);
}

#[test]
fn the_count_is_hidden_from_a_class_and_the_keys_from_a_single_node() {
    let mut lab = sharded("ring");
    rebalance(&mut lab, |lab: &mut Lab| lab.apply(|lab| lab.sharding.add_node(&mut lab.workspace, Side::A)));
    lab.run_mut(Side::A).viewpoint = Some(NodeId(1));
    assert_eq!(lab.picture(Side::A).keys, None);
    lab.run_mut(Side::A).viewpoint = None;
    assert!(lab.map(Side::A).keys_summary().is_some());
    lab.apply(|lab| lab.present.start(&mut lab.workspace));
    assert_eq!(lab.map(Side::A).keys_summary(), None);
}
