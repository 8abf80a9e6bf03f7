//! The states of replicas and clients in real runs.

use netsplit_scenario::Scenario;
use netsplit_scenario::edit::templates::{THREE_CONTINENTS, round_robin};
use netsplit_scenario::model::{ParameterValue, Partitioning};
use netsplit_sim::action::Action;
use netsplit_sim::history::Call;
use netsplit_sim::ids::{Key, SiteId, Value};
use netsplit_sim::setup::Pace;
use netsplit_sim::sites::SiteAction;

use netsplit_sim::time::{Span, Time};

use super::*;
use crate::Lab;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{page, play_on, settle};
use crate::state::geometry::Size;
use crate::state::run::selection::Target;
use crate::state::run::side::Side;

/// One node and one client each in Ashburn, London and Tokyo, and a single key.
pub(crate) fn world(protocol: &str, settings: &[(&str, &str)]) -> Scenario {
    Scenario { keys: 1, ..with(round_robin(protocol, THREE_CONTINENTS, 3), settings) }
}

pub(crate) fn with(mut scenario: Scenario, settings: &[(&str, &str)]) -> Scenario {
    for (name, value) in settings {
        let value =
            value.parse().map_or_else(|_| ParameterValue::Choice((*value).to_owned()), ParameterValue::Count);
        scenario.protocol.parameters.insert((*name).to_owned(), value);
    }
    scenario
}

/// After four seconds, on a laptop's map.
pub(crate) fn running(scenario: Scenario) -> Lab {
    let mut lab = page("#/lab");
    lab.resize(Size { width: 800.0, height: 525.0 });
    assert!(lab.load(scenario), "{:?}", lab.workspace.out.notices());
    settle(&mut lab);
    play_on(&mut lab, 4_000);
    lab
}

fn replicas(lab: &Lab) -> Vec<&'static str> {
    lab.run(Side::A).frame.nodes.iter().map(|node| lab.map(Side::A).replica_state(node.id).id()).collect()
}

fn clients(lab: &Lab) -> Vec<&'static str> {
    lab.run(Side::A)
        .frame
        .clients
        .iter()
        .map(|one| lab.map(Side::A).client_trouble(one.id).map_or("ok", Trouble::id))
        .collect()
}

fn isolate(lab: &mut Lab, site: u16) {
    assert!(lab.act(Action::Site(SiteId(site), SiteAction::CutOff)));
}

#[test]
#[ignore = "slow"]
fn a_healthy_cluster_is_up_to_date_under_every_protocol() {
    for entry in netsplit_protocols::ALL {
        let id = (entry.about)().id;
        let plain = Scenario { keys: 12, ..round_robin(id, THREE_CONTINENTS, 5) };
        // Without announcements, only a proposer learns the chosen value.
        let plain = if id == "paxos" { with(plain, &[("announce", "on")]) } else { plain };
        // In any other order, concurrent writes make the replicas diverge.
        let plain = if id == "broadcast" { with(plain, &[("delivery", "total")]) } else { plain };
        let sharded = Scenario { partitioning: Some(Partitioning::new("ring")), ..plain.clone() };
        let partial = (id == "quorum").then(|| with(plain.clone(), &[("n", "3")]));
        for scenario in [Some(plain), entry.sharded.map(|_| sharded), partial].into_iter().flatten() {
            let mut lab = running(scenario);
            let mut behind = 0;
            for _ in 0..40 {
                play_on(&mut lab, 100);
                let has_stale_reads = !lab.run(Side::A).account.stale.is_empty();
                let is_healthy = |state: &str| state == "up-to-date" || state == "lagging" && has_stale_reads;
                behind += replicas(&lab).iter().filter(|state| !is_healthy(state)).count();
                assert!(
                    clients(&lab).iter().all(|state| ["ok", "stale", "overwritten"].contains(state)),
                    "{id}"
                );
            }
            // Gossip picks its peers at random, so a write sometimes takes longer than the threshold.
            assert!(
                behind <= if id == "gossip" { 40 } else { 0 },
                "{id}, {}: {behind}",
                lab.run(Side::A).shows_shards()
            );
        }
    }
}

#[test]
fn synchronous_writes_stay_uncommitted_on_the_primary_and_the_backup_alike() {
    let mut scenario = world("primary-backup", &[("acks", "2")]);
    scenario.clients.iter_mut().for_each(|client| client.timeout = Span::from_s(5));
    let mut lab = running(scenario);
    lab.toggle_link(NodeId(0).into(), NodeId(1).into());
    play_on(&mut lab, 3_900);
    assert_eq!(replicas(&lab), ["uncommitted", "unreachable", "uncommitted"]);
    let [primary, backup] = [0, 2].map(|node| lab.map(Side::A).replica_state(NodeId(node)).writes());
    assert!(primary > Some(5) && backup == primary, "{primary:?} {backup:?}");
    assert_eq!(
        lab.map(Side::A)
            .client_trouble(ClientId(0))
            .map(|trouble| client_label(lab.map(Side::A), ClientId(0), trouble))
            .as_deref(),
        Some("writes waiting 3 s")
    );
    play_on(&mut lab, 3_000);
    assert_eq!(clients(&lab), ["timed-out"; 3]);
    assert!(lab.picture(Side::A).clients.iter().all(|client| client.latency.is_empty()));
    lab.act(Action::HealAll);
    play_on(&mut lab, 7_000);
    assert_eq!((replicas(&lab), clients(&lab)), (vec!["up-to-date"; 3], vec!["ok"; 3]));
}

#[test]
fn an_isolated_backup_is_behind_by_as_many_writes_as_its_reads_miss() {
    let mut lab = running(world("primary-backup", &[("acks", "0"), ("reads", "any")]));
    isolate(&mut lab, 2);
    play_on(&mut lab, 4_000);
    lab.act(Action::SetPace(ClientId(0), Pace::Silent));
    lab.act(Action::SetPace(ClientId(1), Pace::Silent));
    play_on(&mut lab, 1_000);
    lab.act(Action::Operate(ClientId(2), Call::Read { key: Key(0) }));
    play_on(&mut lab, 10);
    let read =
        lab.run_mut(Side::A).session.metrics().points().iter().rev().find_map(|point| point.versions_behind);
    let missed = read.expect("Chie has read") as usize;
    assert!(missed > 10);
    assert_eq!(lab.map(Side::A).replica_state(NodeId(2)), ReplicaState::Behind(missed));
    for target in [NodeId(2).into(), ClientId(2).into()].map(Target::Endpoint) {
        let facts = lab.map(Side::A).menu_of(target).expect("it has a menu").facts;
        assert!(
            facts.iter().any(|(_, value)| value.contains(&format!("{missed} writes behind"))),
            "{facts:?}"
        );
        let is_client = target == Target::Endpoint(ClientId(2).into());
        assert_eq!(facts[0].1.contains(", missed v"), is_client, "{facts:?}");
    }
}

#[test]
fn an_old_primary_diverges_and_its_client_loses_those_writes() {
    let mut lab = running(world("primary-backup", &[("acks", "0"), ("failover", "automatic")]));
    isolate(&mut lab, 0);
    play_on(&mut lab, 5_000);
    assert_eq!(replicas(&lab), ["diverged", "up-to-date", "up-to-date"]);
    let (_, doomed) = lab.run(Side::A).writes_to_discard().expect("there are two primaries");
    assert_eq!(lab.map(Side::A).replica_state(NodeId(0)), ReplicaState::Diverged(doomed.len()));
    lab.act(Action::HealAll);
    play_on(&mut lab, 4_000);
    assert_eq!(replicas(&lab), ["up-to-date"; 3]);
    let operations = lab.run(Side::A).session.cluster().history().operations.clone();
    let lost = lab.run_mut(Side::A).session.lost_writes().discarded.iter();
    let of_ada = lost.filter(|lost| operations[lost.op.index()].client == ClientId(0)).count();
    assert_eq!(
        lab.map(Side::A).client_trouble(ClientId(0)).map(|trouble| client_label(
            lab.map(Side::A),
            ClientId(0),
            trouble
        )),
        Some(format!("lost {of_ada} writes"))
    );
    play_on(&mut lab, 8_000);
    assert_eq!(clients(&lab)[0], "lost", "until the next incident");
    lab.act(Action::SlowDisk(NodeId(2), Span::from_ms(1)));
    assert_eq!(clients(&lab)[0], "ok");
}

#[test]
fn without_a_leader_both_sides_keep_falling_behind() {
    for scenario in [world("quorum", &[("r", "1"), ("w", "1")]), world("gossip", &[])] {
        let mut lab = running(scenario);
        isolate(&mut lab, 2);
        play_on(&mut lab, 2_000);
        let mut before = 0;
        for _ in 0..30 {
            play_on(&mut lab, 100);
            assert_eq!(replicas(&lab), ["behind"; 3]);
            let behind = lab.map(Side::A).replica_state(NodeId(2)).writes().expect("it has a number");
            assert!(behind >= before, "{behind} after {before}");
            before = behind;
        }
        assert!(before > 15, "{before}");
        lab.act(Action::HealAll);
        play_on(&mut lab, 3_000);
        // These settings allow stale reads without any fault.
        assert!(replicas(&lab).iter().all(|state| ["up-to-date", "lagging"].contains(state)));
    }
}

#[test]
fn states_follow_the_playhead_and_wait_for_the_class_to_predict() {
    let mut lab = running(world("raft", &[]));
    let follower = u16::from(lab.run(Side::A).leader() == Some(NodeId(0)));
    isolate(&mut lab, follower);
    play_on(&mut lab, 4_000);
    let late = (replicas(&lab), clients(&lab));
    assert_eq!(late.0[usize::from(follower)], "behind");
    for (seconds, expected) in [(3, (vec!["up-to-date"; 3], vec!["ok"; 3])), (8, late)] {
        lab.scrub(Time::ZERO + Span::from_s(seconds));
        settle(&mut lab);
        assert_eq!((replicas(&lab), clients(&lab)), expected);
    }
    lab.apply(|lab| lab.teach.present.start(&mut lab.workspace));
    settle(&mut lab);
    let stage = lab.picture(Side::A);
    assert!(stage.nodes.iter().all(|node| node.state.is_none() && !node.endpoint.spoken.contains("behind")));
    assert!(stage.clients.iter().all(|client| client.trouble.is_none() && client.latency.is_empty()));
}

#[test]
fn a_single_write_is_seen_to_spread() {
    let mut scenario = world("primary-backup", &[("acks", "0")]);
    scenario.clients.iter_mut().for_each(|client| client.pace = Pace::Silent);
    let mut lab = running(scenario);
    lab.act(Action::Operate(ClientId(0), Call::Write { key: Key(0), value: Value(7) }));
    play_on(&mut lab, 40);
    assert_eq!(replicas(&lab), ["up-to-date", "up-to-date", "behind"]);
    let stage = lab.picture(Side::A);
    assert_eq!(
        stage.nodes.iter().flat_map(|node| &node.shown).map(|shown| &shown.tiles[0].text).collect::<Vec<_>>(),
        ["v7", "v7", "–"]
    );
    assert_eq!(stage.clients[0].label, "wrote v7");
}

#[test]
fn a_request_lost_in_a_failover_is_not_shown_while_later_ones_succeed() {
    let mut scenario = world("primary-backup", &[("acks", "0"), ("failover", "automatic")]);
    scenario.clients.iter_mut().for_each(|client| client.timeout = Span::from_s(8));
    let mut lab = running(scenario);
    isolate(&mut lab, 0);
    play_on(&mut lab, 4_000);
    assert!(lab.run(Side::A).frame.clients[1].pending > 0, "Bo still waits for the old primary");
    for _ in 0..14 {
        play_on(&mut lab, 500);
        assert!(!lab.map(Side::A).client_trouble(ClientId(1)).is_some_and(Trouble::is_unserved));
    }
}

#[test]
fn with_sharding_a_replica_is_behind_only_on_its_own_keys() {
    let plain = with(round_robin("primary-backup", THREE_CONTINENTS, 6), &[("acks", "0")]);
    let mut lab = running(Scenario { keys: 24, partitioning: Some(Partitioning::new("ring")), ..plain });
    lab.act(Action::Isolate(NodeId(5).into()));
    play_on(&mut lab, 6_000);
    let (run, mut missing) = (lab.run(Side::A), Vec::new());
    let (node, health) = (&run.frame.nodes[5], &lab.maps[Side::A].health);
    replica::Lag::new(run, &health.writes, &health.divergence)
        .missing(node, &mut |write| missing.push(write.call.key()));
    let map = &node.replica.sharding.as_ref().expect("it is sharded").map;
    let holds = |key: Key| map.owner(key).is_some_and(|shard| shard.members.contains(&node.id));
    assert!(missing.iter().all(|key| holds(*key)) && !(0..24).map(Key).all(holds));
    assert_eq!(
        replicas(&lab),
        ["up-to-date", "up-to-date", "up-to-date", "up-to-date", "up-to-date", "behind"]
    );
}

#[test]
fn a_run_in_slow_motion_shows_its_trouble_sooner_but_not_its_usual_lag() {
    for protocol in ["raft", "primary-backup", "quorum"] {
        let mut lab = page("#/lab");
        assert!(lab.load(round_robin(protocol, netsplit_scenario::edit::templates::ONE_REGION, 3)));
        settle(&mut lab);
        play_on(&mut lab, 300);
        for _ in 0..40 {
            play_on(&mut lab, 5);
            assert_eq!(replicas(&lab), ["up-to-date"; 3], "{protocol}");
        }
        let follower = if lab.run(Side::A).leader() == Some(NodeId(2)) { 1 } else { 2 };
        isolate(&mut lab, follower);
        play_on(&mut lab, 100);
        assert_eq!(replicas(&lab)[usize::from(follower)], "behind", "{protocol}");
    }
}

#[test]
fn a_majority_never_seems_to_lack_a_write_that_raft_has_committed() {
    for delay in (0..400).step_by(40) {
        let mut lab = running(round_robin("raft", THREE_CONTINENTS, 5));
        play_on(&mut lab, delay);
        lab.act(Action::Crash(lab.run(Side::A).leader().expect("it was elected")));
        play_on(&mut lab, 450);
        let states = replicas(&lab);
        assert!(states.iter().filter(|state| **state == "behind").count() <= 2, "{states:?}");
    }
}

#[test]
fn a_client_says_which_kind_of_request_fails_if_the_other_kind_succeeds() {
    let mut lab = page("#/lab");
    assert!(lab.load(world("primary-backup", &[("acks", "2")])));
    settle(&mut lab);
    play_on(&mut lab, 3_000);
    lab.toggle_link(NodeId(0).into(), NodeId(1).into());
    play_on(&mut lab, 4_000);
    let labels: Vec<String> = lab.picture(Side::A).clients.into_iter().map(|client| client.label).collect();
    assert_eq!(labels, ["writes timed out", "timed out", "writes timed out"]);
}

#[test]
fn a_paxos_acceptor_that_never_learns_values_is_not_behind() {
    let lab = running(world("paxos", &[("proposers", "1"), ("announce", "off")]));
    assert_eq!(replicas(&lab), ["up-to-date"; 3]);
    assert_eq!(lab.picture(Side::A).nodes[0].label, texts::ONLY_VOTES);
}

#[test]
fn broadcast_replicas_diverge_only_if_they_deliver_in_different_orders() {
    for (delivery, state) in [("causal", "diverged"), ("total", "up-to-date")] {
        let mut scenario = world("broadcast", &[("delivery", delivery)]);
        scenario.clients.iter_mut().for_each(|client| client.pace = Pace::Silent);
        let mut lab = running(scenario);
        for client in [0, 1] {
            let call = Call::Write { key: Key(0), value: Value(u64::from(client) + 1) };
            assert!(lab.act(Action::Operate(ClientId(client), call)));
        }
        for _ in 0..10 {
            play_on(&mut lab, 50);
            assert!(delivery == "causal" || !replicas(&lab).contains(&"diverged"));
        }
        assert_eq!(replicas(&lab), [state; 3]);
    }
}

#[test]
fn a_node_of_a_chain_is_unreachable_only_without_its_predecessor() {
    let [head, middle, tail] = [0, 1, 2].map(|node| NodeId(node).into());
    for (cut, expected) in [(head, "up-to-date"), (middle, "unreachable")] {
        let mut lab = running(world("chain", &[]));
        lab.toggle_link(cut, tail);
        play_on(&mut lab, 2_000);
        assert_eq!(replicas(&lab)[2], expected);
    }
}

#[test]
fn a_cut_off_backup_stays_unreachable_when_the_primary_crashes() {
    let mut lab = running(world("primary-backup", &[("acks", "2")]));
    lab.toggle_link(NodeId(0).into(), NodeId(2).into());
    play_on(&mut lab, 2_000);
    assert_eq!(replicas(&lab)[2], "unreachable");
    assert!(lab.act(Action::Crash(NodeId(0))));
    play_on(&mut lab, 500);
    assert_eq!(replicas(&lab)[2], "unreachable");
}

#[test]
fn under_no_protocol_is_a_node_up_to_date_while_it_serves_stale_reads() {
    let mut with_stale_reads = Vec::new();
    for mode in netsplit_experiments::replication_modes::MODES.iter() {
        let mut lab = running(mode.over(&world("primary-backup", &[])).0);
        for step in 0..30 {
            if step == 15 {
                lab.toggle_link(NodeId(0).into(), NodeId(2).into());
            }
            play_on(&mut lab, 100);
            for client in &lab.run(Side::A).frame.clients {
                if let Some(Trouble::Stale(_)) = lab.map(Side::A).client_trouble(client.id) {
                    // Each client has a node in its own city, and only that node's copy can be stale.
                    assert_ne!(replicas(&lab)[client.home.index()], "up-to-date", "{}", mode.id);
                    with_stale_reads.push(mode.id);
                }
            }
        }
    }
    assert!(with_stale_reads.contains(&"gossip") && with_stale_reads.contains(&"read-replicas"));
}

#[test]
fn a_node_without_other_replicas_has_the_only_copy() {
    let labels = |scenario| {
        running(scenario).picture(Side::A).nodes.into_iter().map(|node| node.label).collect::<Vec<_>>()
    };
    let sharded = |replicas| {
        let mut partitioning = Partitioning::new("modulo");
        partitioning.parameters.insert("replicas".to_owned(), ParameterValue::Count(replicas));
        Scenario { keys: 24, partitioning: Some(partitioning), ..world("raft", &[]) }
    };
    assert_eq!(labels(sharded(1)), ["only copy"; 3]);
    assert_eq!(labels(sharded(3)), [""; 3]);
    for protocol in ["single", "lock", "two-phase-commit"] {
        assert_eq!(
            labels(world(protocol, &[])),
            ["only copy", "stores no data", "stores no data"],
            "{protocol}"
        );
    }
}
