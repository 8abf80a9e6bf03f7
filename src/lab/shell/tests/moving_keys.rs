//! The headline shows what the cluster really does when nodes join and leave.

use netsplit_checkers::Verdict;
use netsplit_shards::headline::Headline;
use netsplit_shards::moves::Change;
use netsplit_sim::action::Action;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::time::Time;

use crate::design::setup::headline::tests::{begun, choose};
use crate::design::setup::headline::{self, Phrase};
use crate::design::sharding::moves;
use crate::shell::Lab;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{play_on, settle};
use crate::state::examples::WELCOME;
use crate::state::geometry::Size;
use crate::state::run::side::Side;

fn sharded(scheme: &str) -> Lab {
    let mut lab = begun(WELCOME, 2_000);
    lab.resize(Size { width: 800.0, height: 520.0 });
    choose(&mut lab, Phrase::Sharding, scheme);
    let few_keys = netsplit_scenario::Scenario { keys: 24, ..lab.run(Side::A).session.scenario().clone() };
    lab.apply(|lab| _ = lab.workspace.edit_from_start(Side::A, few_keys.clone()));
    settle(&mut lab);
    lab
}

fn change(lab: &Lab) -> Option<&Change> {
    lab.run(Side::A).moves.change.as_ref()
}

fn summary(lab: &Lab) -> Headline {
    moves::headline(&lab.workspace, Side::A).expect("there was a change")
}

fn add_node(lab: &mut Lab) {
    lab.apply(|lab| crate::design::membership::tests::add_node(lab, Side::A));
}

fn remove_node(lab: &mut Lab) {
    lab.apply(|lab| crate::design::membership::tests::remove_node(lab, Side::A));
}

/// The first replica of each key, straight from the shard map.
fn first_replicas(lab: &Lab) -> Vec<NodeId> {
    let map = lab.run(Side::A).shard_map().expect("the cluster is sharded");
    (0..map.owners.len() as u32).map(|key| map.owner(Key(key)).expect("it has a shard").members[0]).collect()
}

/// Makes a change and plays until it is finished. Returns how many keys the shard map then has on another node.
fn rebalance(lab: &mut Lab, act: fn(&mut Lab)) -> usize {
    let before = first_replicas(lab);
    act(lab);
    settle(lab);
    for _ in 0..200 {
        play_on(lab, 100);
        if change(lab).is_some_and(|change| change.is_done) {
            return before.iter().zip(first_replicas(lab)).filter(|(old, new)| *old != new).count();
        }
    }
    panic!("it never finishes: {}", headline::sentence(lab.run(Side::A), lab.page()));
}

fn counts(lab: &Lab) -> Vec<String> {
    let run = lab.run(Side::A);
    run.frame.nodes.iter().map(|node| run.moves.node(node.id).label).collect()
}

#[test]
#[ignore = "slow"]
fn every_scheme_counts_the_keys_that_the_cluster_moves() {
    for scheme in ["ring", "modulo", "range", "rendezvous", "jump", "bounded", "round-robin", "directory"] {
        let mut lab = sharded(scheme);
        for act in [add_node, add_node, remove_node, remove_node, remove_node] {
            let moved = rebalance(&mut lab, act);
            assert_eq!(change(&lab).map(|change| change.moved), Some(moved), "{scheme}");
            let title = summary(&lab).title;
            let copied = lab.run(Side::A).moves.keys.iter().filter(|key| key.gains_replica).count();
            let expected = if copied > 2 * moved {
                format!("Copied {copied} of 24 keys")
            } else {
                format!("{moved} of 24 keys moved")
            };
            assert!(moved == 0 || title.starts_with(&expected), "{scheme}: {title}");
        }
    }
}

#[test]
#[ignore = "slow"]
fn every_replication_survives_a_join() {
    for rule in headline::choices(sharded("ring").run(Side::A), Phrase::Replication) {
        let mut lab = sharded("ring");
        choose(&mut lab, Phrase::Replication, rule.id);
        assert_eq!(rebalance(&mut lab, add_node), 6, "{}", rule.id);
        let sentence = headline::sentence(lab.run(Side::A), lab.page());
        let start = format!("4 nodes on three continents, {}, hash ring sharding with ", rule.says);
        assert!(sentence.starts_with(&start), "{sentence}");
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
    for act in [add_node, add_node, remove_node] {
        let moved = [&mut ring, &mut modulo].map(|lab| rebalance(lab, act));
        let copied = [&ring, &modulo]
            .map(|lab| lab.run(Side::A).moves.keys.iter().filter(|key| key.gains_replica).count());
        let (verb, count) = if copied[0] > 2 * moved[0] { ("copy", copied[1]) } else { ("move", moved[1]) };
        assert_eq!(summary(&ring).aside, format!("Modulo would {verb} {count}."));
        assert_eq!(summary(&modulo).aside, format!("A hash ring would move {}.", moved[0]));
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
    lab.apply(|lab| crate::design::membership::tests::add_node(lab, Side::A));
    settle(&mut lab);
    assert_eq!((past(&lab).len(), lab.run(Side::A).names.sites[3].as_str()), (before.len(), "Mumbai"));
    assert!(lab.run(Side::A).session.now() >= now);
    for (old, new) in before.iter().zip(past(&lab)) {
        let ms = |time: Option<Time>| time.map_or(0.0, |time| time.since(Time::ZERO).as_ms());
        assert!(old.0 == new.0 && (ms(old.1) - ms(new.1)).abs() < 5.0, "{old:?} became {new:?}");
    }
    lab.undo();
    settle(&mut lab);
    assert!(*lab.run(Side::A).session.scenario() == scenario && change(&lab).is_none());
}

#[test]
fn keys_wait_while_the_new_node_is_unreachable() {
    let mut lab = sharded("ring");
    assert_eq!(counts(&lab), ["4 keys", "9 keys", "11 keys"]);
    add_node(&mut lab);
    lab.workspace.clock.playing = false;
    settle(&mut lab);
    lab.act(Action::Isolate(NodeId(3).into()));
    play_on(&mut lab, 2_000);
    assert_eq!([&summary(&lab).title, &counts(&lab)[3]], ["6 of 24 keys move to Mumbai", "joining: 6 keys"]);
    let meters = moves::meters(&lab.workspace).expect("the change is recent");
    assert_eq!((meters.to_copy, meters.meanwhile.as_str()), (11, "6 that move, 5 for other replicas"));
    assert!(lab.run(Side::A).moves.node(NodeId(3)).dots.is_empty());
    lab.act(Action::HealAll);
    play_on(&mut lab, 5_000);
    assert_eq!(counts(&lab), ["4 keys, no change", "9 keys, no change", "11 → 5 keys", "0 → 6 keys"]);
    lab.scrub(Time(1_000_000_000));
    settle(&mut lab);
    assert!(change(&lab).is_none() && counts(&lab)[3] == "standby");
}

#[test]
fn a_cluster_keeps_enough_nodes_for_its_replicas() {
    let mut lab = sharded("ring");
    choose(&mut lab, Phrase::Replication, "raft");
    lab.apply(|lab| crate::design::membership::tests::remove_node(lab, Side::A));
    assert!(lab.run(Side::A).session.scenario().script.is_empty());
    assert!(
        lab.workspace.out.notices().iter().any(|notice| notice.text.ends_with("needs at least 3 nodes."))
    );
}

#[test]
fn adding_or_removing_a_node_resumes_the_run_unless_the_user_paused_it() {
    for change in [add_node, remove_node] {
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
    rebalance(&mut lab, add_node);
    choose(&mut lab, Phrase::Nodes, "3");
    assert!(*lab.run(Side::A).session.scenario() == scenario);
}

#[test]
fn the_count_is_hidden_from_a_class_and_from_a_single_node() {
    let mut lab = sharded("ring");
    rebalance(&mut lab, add_node);
    lab.run_mut(Side::A).viewpoint = Some(NodeId(1));
    assert_eq!(moves::headline(&lab.workspace, Side::A), None);
    lab.run_mut(Side::A).viewpoint = None;
    assert_eq!(summary(&lab).title, "6 of 24 keys moved to Mumbai");
    let detail = lab.status(Side::A).expect("results are shown").detail;
    assert!(detail.starts_with("6 of 24 keys moved to Mumbai. "), "{detail}");
    lab.apply(|lab| lab.teach.present.start(&mut lab.workspace));
    assert_eq!(moves::headline(&lab.workspace, Side::A), None);
}
