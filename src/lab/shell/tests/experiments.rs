//! A gesture runs the experiment that its name suggests.

use netsplit_experiments::replication_modes;
use netsplit_scenario::metrics::lost_writes::is_acknowledged;
use netsplit_scenario::metrics::meters::{Reading, Window};
use netsplit_scenario::model::ParameterValue;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{ClientId, Key, NodeId};
use netsplit_sim::time::{Span, Time};

use super::driver::Driver;
use super::{lab, play_on, press_item, settle};
use crate::design::setup::controls::Entry;
use crate::design::setup::headline::Phrase;
use crate::design::setup::headline::tests::choose;
use crate::design::sharding::{ring, virtual_nodes};
use crate::map::picture::shown_links;
use crate::results::status::status;
use crate::state::geometry::Size;
use crate::state::page::emphasis::plain;
use crate::state::page::outbox::Offer;
use crate::state::run::selection::Target;
use crate::state::run::side::Side;
use crate::{Lab, design::load, state::examples};

const ASHBURN: NodeId = NodeId(0);
const TOKYO: NodeId = NodeId(2);

fn example(id: &str) -> Lab {
    let mut lab = lab();
    lab.workspace.page.reduced_motion = true;
    assert!(lab.load(examples::ALL[examples::place_of(id)].scenario()));
    lab
}

fn first_screen(mode: &str) -> Lab {
    let mut lab = example(examples::WELCOME);
    lab.switch_mode(Side::A, mode);
    play_on(&mut lab, 4_000);
    lab
}

fn use_menu(lab: &mut Lab, node: NodeId, item: &str) {
    lab.open_menu(Target::Endpoint(node.into()));
    press_item(lab, item, 0);
    play_on(lab, 6_000);
}

fn last_seconds(lab: &mut Lab) -> Reading {
    let session = &mut lab.workspace.runs[Side::A].session;
    let window = Window { from: Time(session.now().0 - Span::from_s(3).0), to: session.now() };
    Reading::of(&session.requests(window), session.scenario().clients.len(), window)
}

fn caption(lab: &mut Lab) -> String {
    plain(&status(&mut lab.workspace, Side::A, &lab.maps[Side::A], None).unwrap().text)
}

#[test]
fn isolating_a_primary_with_its_clients_causes_a_split_brain() {
    for (nodes, has_earlier_cut) in [("3", false), ("5", false), ("5", true)] {
        let mut lab = first_screen("failover");
        lab.apply(|lab| lab.choose_entry(Side::A, Phrase::Nodes, nodes));
        settle(&mut lab);
        let earlier = [TOKYO.into(), NodeId(3).into()];
        assert!(!has_earlier_cut || lab.act(Action::Cut(earlier[0], earlier[1])));
        use_menu(&mut lab, ASHBURN, "isolate");
        assert_eq!(lab.run(Side::A).frame.nodes.iter().filter(|node| node.replica.leads).count(), 2);
        use_menu(&mut lab, ASHBURN, "reconnect");
        assert_eq!(lab.run(Side::A).cut_links().count(), usize::from(has_earlier_cut));
        assert!(lab.run(Side::A).session.cluster().losses().len() > 10);
    }
}

#[test]
fn a_slow_leader_delays_writes_and_the_caption_says_so() {
    let mut lab = first_screen("raft");
    let write_ms = |lab: &mut Lab| last_seconds(lab).latency_ms(true, &|_| true).unwrap().value;
    let before = write_ms(&mut lab);
    use_menu(&mut lab, ASHBURN, "slow");
    assert!((1.15..2.0).contains(&(write_ms(&mut lab) / before)), "{before} and {} ms", write_ms(&mut lab));
    assert!(caption(&mut lab).contains("so writes wait"), "{}", caption(&mut lab));

    let mut lab = first_screen("raft");
    use_menu(&mut lab, TOKYO, "slow");
    assert!(write_ms(&mut lab) < 1.1 * before);
}

#[test]
fn the_map_shows_the_node_that_a_client_has_moved_to() {
    let mut lab = first_screen("raft");
    let detour = |lab: &Lab| {
        let link = shown_links(lab.map(Side::A)).into_iter().find(|link| link.b == ClientId(2).into());
        (link.and_then(|link| link.a.node()), lab.map(Side::A).picture(&[]).clients[2].label.clone())
    };
    use_menu(&mut lab, TOKYO, "crash");
    assert_eq!(detour(&lab), (Some(NodeId(1)), "via London".to_owned()));
    use_menu(&mut lab, TOKYO, "restart");
    assert_eq!(detour(&lab), (None, String::new()));
}

#[test]
fn the_caption_names_a_missing_link_to_the_node_that_responds() {
    let mut lab = first_screen("raft");
    assert!(lab.act(Action::Cut(ASHBURN.into(), ClientId(2).into())));
    play_on(&mut lab, 5_000);
    assert_eq!(caption(&mut lab), "Chie isn’t being served, because Ashburn’s responses can’t reach Chie.");
}

#[test]
fn another_mode_keeps_the_leader_in_its_place() {
    let mut lab = first_screen("raft");
    let mut scenario = lab.run(Side::A).session.scenario().clone();
    scenario.protocol.parameters.insert("first_leader".to_owned(), ParameterValue::Count(3));
    assert!(lab.load(scenario));
    play_on(&mut lab, 4_000);
    for mode in ["semisynchronous", "quorum", "raft"] {
        lab.switch_mode(Side::A, mode);
        settle(&mut lab);
        let run = lab.run(Side::A);
        assert_eq!(run.leader().map(|node| run.names.node(node)), (mode != "quorum").then_some("n3"));
    }
}

#[test]
fn another_data_type_gets_a_load_that_it_serves() {
    let mut lab = first_screen("gossip");
    let assert_served = |lab: &mut Lab| {
        settle(lab);
        assert_eq!(last_seconds(lab).availability(Some(true)).map(|served| served.value), Some(1.0));
    };
    for data in ["or-set", "counter"] {
        lab.enter("data", &Entry::Choice(data.to_owned()), true);
        assert_eq!(lab.run(Side::A).session.scenario().clients[0].mix.write, 0);
        assert_served(&mut lab);
    }
    lab.switch_mode(Side::A, "quorum");
    assert_served(&mut lab);
}

#[test]
fn nearly_all_rising_keys_fall_into_the_last_range() {
    let mut lab = example("range-or-hash");
    let before = lab.run(Side::A).session.scenario().clone();
    let in_last_shard = |lab: &Lab| lab.run(Side::A).shard_map().unwrap().shards.last().unwrap().keys.len();
    lab.apply(|lab| load::keys::choose(&mut lab.workspace, Side::A, "rising"));
    assert!(in_last_shard(&lab) > 980);
    lab.apply(|lab| load::keys::choose(&mut lab.workspace, Side::A, "uniform"));
    let after = lab.run(Side::A).session.scenario();
    assert_eq!((after.keys, &after.partitioning), (before.keys, &before.partitioning));
    lab.shard_by(Side::A, "ring");
    lab.apply(|lab| load::keys::choose(&mut lab.workspace, Side::A, "rising"));
    lab.shard_by(Side::A, "range");
    assert!(in_last_shard(&lab) > 980);
}

#[test]
fn a_refitted_timeout_is_reported_and_can_be_kept() {
    let mut lab = first_screen("raft");
    let before = lab.run(Side::A).session.scenario().protocol.clone();
    let notice = |lab: &Lab| {
        lab.workspace.out.notices().iter().find(|one| one.offer == Some(Offer::KeepTimeouts)).cloned()
    };
    lab.apply(|lab| lab.choose_entry(Side::A, Phrase::Placement, "city"));
    assert!(notice(&lab).unwrap().text.contains("instead of 550"));
    lab.apply(|lab| lab.accept(Offer::KeepTimeouts));
    assert_eq!(lab.run(Side::A).session.scenario().protocol, before);
    lab.apply(|lab| lab.choose_entry(Side::A, Phrase::Placement, "europe"));
    lab.switch_mode(Side::A, "quorum");
    assert_eq!(notice(&lab), None);
}

fn serves_every_client(lab: &Lab) -> bool {
    let session = &lab.run(Side::A).session;
    let operations = &session.cluster().history().operations;
    let recent = operations.iter().filter(|one| session.now().since(one.invoked) < Span::from_s(3));
    (0..3).all(|client| recent.clone().any(|one| one.client == ClientId(client) && is_acknowledged(one)))
}

fn offers(lab: &Lab, node: NodeId, name: &str) -> bool {
    let menu = lab.map(Side::A).menu_of(Target::Endpoint(node.into())).unwrap();
    menu.items.iter().any(|item| item.name == name && !item.is_under_more)
}

#[test]
fn every_size_up_to_seven_serves_all_three_cities() {
    for mode in ["synchronous", "raft", "quorum"] {
        let mut lab = first_screen(mode);
        for count in 1..=7 {
            choose(&mut lab, Phrase::Nodes, &count.to_string());
            assert_eq!(lab.run(Side::A).members().len(), count);
            assert!(serves_every_client(&lab), "{mode} on {count} nodes");
        }
        assert_eq!(replication_modes::current(&lab.run(Side::A).session).unwrap().id, mode);
    }
}

#[test]
fn a_primary_that_waits_for_one_backup_can_become_the_only_node() {
    let mut lab = first_screen("semisynchronous");
    choose(&mut lab, Phrase::Nodes, "1");
    assert_eq!(lab.run(Side::A).members(), [ASHBURN]);
}

#[test]
fn local_quorums_work_with_one_node_per_site() {
    let mut lab = first_screen("raft");
    choose(&mut lab, Phrase::Replication, "local-quorum");
    play_on(&mut lab, 4_000);
    assert!(last_seconds(&mut lab).latency_ms(true, &|_| true).unwrap().value < 10.0);
}

#[test]
fn a_follower_takes_over_in_every_mode_that_offers_it() {
    let mut protocols = Vec::new();
    for mode in replication_modes::listed(example(examples::WELCOME).run(Side::A).session.scenario()) {
        let mut lab = first_screen(mode.id);
        assert!(!offers(&lab, ASHBURN, "make-leader"), "{}", mode.id);
        if offers(&lab, TOKYO, "make-leader") {
            use_menu(&mut lab, TOKYO, "make-leader");
            assert_eq!(lab.run(Side::A).leader(), Some(TOKYO), "{}", mode.id);
            assert!(serves_every_client(&lab) && offers(&lab, ASHBURN, "make-leader"), "{}", mode.id);
            assert!(lab.act(Action::Cut(ASHBURN.into(), TOKYO.into())));
            assert!(!offers(&lab, ASHBURN, "make-leader"), "{}", mode.id);
            protocols.push(mode.protocol);
        }
    }
    protocols.dedup();
    assert_eq!(protocols, ["primary-backup", "raft"]);
}

#[test]
fn a_slowdown_and_its_end_are_not_under_more() {
    let mut lab = first_screen("raft");
    for item in ["slow", "normal-speed", "slow"] {
        assert!(offers(&lab, TOKYO, item), "{item}");
        use_menu(&mut lab, TOKYO, item);
    }
}

#[test]
fn more_virtual_nodes_spread_the_keys_more_evenly() {
    let mut lab = example("fifth-node-ring");
    for (count, keys) in [(1, "95 to 619"), (16, "192 to 316"), (256, "229 to 267")] {
        lab.apply(|lab| virtual_nodes::choose(&mut lab.workspace, Side::A, &count.to_string()));
        settle(&mut lab);
        assert_eq!(virtual_nodes::choices(&lab.workspace, Side::A), Some((vec![1, 4, 16, 256], count)));
        assert_eq!(
            crate::design::sharding::band::remark(lab.run(Side::A)).unwrap(),
            format!("Nodes own {keys} keys.")
        );
    }
    let partitioning = lab.run(Side::A).session.scenario().partitioning.as_ref().unwrap();
    assert_eq!(partitioning.parameters.get("chunk"), Some(&ParameterValue::Count(25)));
}

#[test]
fn a_large_replicated_ring_offers_only_a_few_virtual_nodes() {
    let mut lab = example(examples::WELCOME);
    choose(&mut lab, Phrase::Nodes, "9");
    choose(&mut lab, Phrase::Sharding, "ring");
    choose(&mut lab, Phrase::Replicas, "3");
    assert_eq!(virtual_nodes::choices(&lab.workspace, Side::A), Some((vec![1, 4], 4)));
}

#[test]
fn a_hot_key_stays_hot_and_marked_after_hashing() {
    let mut lab = example("hot-shard");
    let markers = |lab: &Lab| lab.design.sharding.bar(&lab.workspace, Side::A, 800.0).unwrap().markers.len();
    assert_eq!(markers(&lab), 0);
    lab.apply(|lab| load::keys::choose(&mut lab.workspace, Side::A, "hot"));
    play_on(&mut lab, 4_000);
    for scheme in ["range", "modulo", "ring"] {
        choose(&mut lab, Phrase::Sharding, scheme);
        ring::show(&mut lab.workspace, Side::A, false);
        assert_eq!((markers(&lab), load::keys::choices(lab.run(Side::A)).1), (1, "hot"), "{scheme}");
        let aside = crate::design::sharding::band::remark(lab.run(Side::A)).unwrap();
        assert!(aside.contains("key, k1,"), "{scheme}: {aside}");
    }
    ring::show(&mut lab.workspace, Side::A, true);
    let ring = ring::ring(&lab.workspace, Side::A, Size { width: 560.0, height: 420.0 }).unwrap();
    assert!(matches!(ring.walk, Some((Key(0), ..))));
}
