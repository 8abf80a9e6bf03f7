//! The sentence is true of any settings, and each menu entry leads to what it says.

use netsplit_protocols::partitioning;
use netsplit_scenario::Scenario;
use netsplit_scenario::edit::templates;
use netsplit_scenario::model::cities::City;
use netsplit_scenario::model::{Lock, ParameterValue, Partitioning};
use netsplit_sim::action::Action;
use netsplit_sim::ids::{NodeId, SiteId};
use netsplit_sim::sites::SiteAction;

use super::*;
use crate::design::setup::headline;
use crate::shell::Lab;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{lab, play_on, settle};
use crate::state::examples::{ALL, BEGINNINGS, WELCOME, place_of};
use crate::state::page::outbox::Tone;
use crate::state::run::selection::Target;

const PHRASES: [Phrase; 4] = [Phrase::Nodes, Phrase::Placement, Phrase::Replication, Phrase::Sharding];

pub(crate) fn begun(example: &str, ms: u64) -> Lab {
    let mut lab = lab();
    lab.open_example(place_of(example));
    play_on(&mut lab, ms);
    lab
}

/// Chooses the menu entry with this id, and waits for the replay.
pub(crate) fn choose(lab: &mut Lab, word: Phrase, id: &str) {
    let found = headline::choices(lab.run(Side::A), word).iter().position(|choice| choice.id == id);
    lab.apply(|lab| lab.choose_phrase(word, found.unwrap_or_else(|| panic!("{word:?} has no entry {id}"))));
    settle(lab);
}

fn opened(scenario: Scenario) -> Lab {
    let mut lab = lab();
    assert!(lab.load(scenario), "{:?}", lab.workspace.out.notices());
    lab
}

fn five_nodes(protocol: &str, counts: &[(&str, u64)]) -> Scenario {
    let mut scenario = templates::round_robin(protocol, templates::THREE_CONTINENTS, 5);
    for (id, count) in counts {
        scenario.protocol.parameters.insert((*id).to_owned(), ParameterValue::Count(*count));
    }
    scenario
}

#[test]
#[ignore = "slow"]
fn every_entry_of_every_example_leads_to_its_phrase() {
    for example in ALL.iter().step_by(if netsplit_test_seeds::runs_all_seeds() { 1 } else { 4 }) {
        let start = begun(example.id, 100);
        for word in headline::parts(start.run(Side::A), start.page()).iter().filter_map(|part| part.word) {
            let choices = headline::choices(start.run(Side::A), word);
            assert_eq!(choices.iter().filter(|choice| choice.is_chosen).count(), 1, "{}", example.title);
            for choice in choices {
                let mut lab = begun(example.id, 100);
                choose(&mut lab, word, choice.id);
                play_on(&mut lab, 100);
                let sentence = sentence_of(&lab);
                // The ticket shops leave out symbols such as R and W.
                let short = choice.says.split_once(" (").filter(|_| lab.run(Side::A).has_shops());
                let phrase = short.map_or(choice.says.as_str(), |(name, _)| name);
                assert!(
                    word == Phrase::Cache || sentence.contains(phrase),
                    "{}: no {} in {sentence}",
                    example.title,
                    choice.says
                );
                assert!(
                    lab.workspace.out.notices().iter().all(|notice| notice.tone != Tone::Bad),
                    "{sentence}"
                );
            }
        }
    }
}

#[test]
fn every_offered_entry_has_an_explanation_and_a_system() {
    let lab = begun(WELCOME, 0);
    for choice in PHRASES.into_iter().flat_map(|word| headline::choices(lab.run(Side::A), word)) {
        assert!(choice.explains.ends_with('.') && !choice.system.is_empty(), "{}", choice.says);
    }
    let eventual = headline::choices(lab.run(Side::A), Phrase::Replication)
        .into_iter()
        .filter(|one| one.explains.contains("Eventually consistent"));
    assert_eq!(eventual.map(|choice| choice.id).collect::<Vec<_>>(), ["read-replicas", "one", "gossip"]);
    // “No sharding” replaces the scheme with a single shard.
    assert_eq!(headline::choices(lab.run(Side::A), Phrase::Sharding).len(), partitioning::ALL.len());
}

#[test]
fn every_protocol_has_its_phrases() {
    let cases = [
        ("single", &[][..], "no replication, no sharding."),
        ("primary-backup", &[("acks", 4)], "synchronous replication, no sharding."),
        ("primary-backup", &[("acks", 2)], "semisynchronous replication, no sharding."),
        ("primary-backup", &[("acks", 0)], "asynchronous replication, no sharding."),
        ("quorum", &[("r", 3), ("w", 3)], "leaderless (majority quorums), no sharding."),
        ("quorum", &[("r", 1), ("w", 1)], "leaderless (R = W = 1), no sharding."),
        ("quorum", &[("r", 1), ("w", 5)], "leaderless (R = 1, W = 5), no sharding."),
        ("quorum", &[("n", 3)], "leaderless (majority quorums), each key on 3 nodes."),
        ("quorum", &[("n", 1), ("r", 1), ("w", 1)], "no replication, each key on 1 node."),
        ("abd", &[], "atomic register (ABD), no sharding."),
        ("gossip", &[], "gossip with CRDTs, no sharding."),
        ("gossip", &[("fan_out", 2)], "gossip with CRDTs, no sharding."),
        ("raft", &[], "Raft consensus, no sharding."),
        ("masking", &[], "Byzantine quorums, no sharding."),
        ("two-phase-commit", &[], "two-phase commit, one shard per node."),
        ("broadcast", &[], "causal broadcast, no sharding."),
        ("paxos", &[], "single-decree Paxos, no sharding."),
        ("chain", &[], "chain replication, no sharding."),
        ("lock", &[], "a lock with fencing tokens, no sharding."),
    ];
    for (protocol, counts, phrases) in cases {
        assert_eq!(
            sentence_of(&opened(five_nodes(protocol, counts))),
            format!("5 nodes on three continents, {phrases}")
        );
    }
    for entry in netsplit_protocols::ALL {
        let id = (entry.about)().id;
        let chosen = super::replication::current(opened(five_nodes(id, &[])).run(Side::A));
        assert!(entry.profile().presets.iter().any(|preset| preset.id == chosen.id), "{id}: {}", chosen.says);
    }
    let one_shard = Scenario { partitioning: Some(Partitioning::new("none")), ..five_nodes("raft", &[]) };
    assert!(sentence_of(&opened(one_shard)).ends_with("Raft consensus, a single shard with 3 replicas."));
}

#[test]
fn examples_without_sites_have_a_true_sentence() {
    for (example, sentence) in [
        (BEGINNINGS[0], "2 ticket shops in London and Tokyo, leaderless, no sharding."),
        ("fifth-node-ring", "km, no replication, hash ring sharding with 1 replica."),
        (
            "three-shards",
            "2 nodes within 900 km, asynchronous replication, directory sharding with 1 to 2 replicas.",
        ),
    ] {
        let said = sentence_of(&begun(example, 10)).replace(['\u{a0}', '\u{202f}'], " ");
        assert!(said.ends_with(sentence), "{said}");
    }
}

#[test]
fn a_protocol_that_cannot_be_sharded_says_why() {
    for protocol in ["masking", "two-phase-commit"] {
        let choices = headline::choices(opened(five_nodes(protocol, &[])).run(Side::A), Phrase::Sharding);
        assert!(matches!(&choices[..], [only] if only.explains.ends_with("protocol first.")), "{protocol}");
    }
}

#[test]
fn changing_one_phrase_keeps_the_others_and_the_faults() {
    let mut lab = begun(WELCOME, 500);
    assert_eq!(sentence_of(&lab), "3 nodes on three continents, synchronous replication, no sharding.");
    lab.act(Action::Site(SiteId(2), SiteAction::CutOff));
    let faults = lab.run(Side::A).session.scenario().script.clone();
    for (word, id, sentence) in [
        (
            Phrase::Sharding,
            "ring",
            "3 nodes on three continents, synchronous replication, hash ring sharding with 2 replicas.",
        ),
        (
            Phrase::Nodes,
            "5",
            "5 nodes on three continents, synchronous replication, hash ring sharding with 2 replicas.",
        ),
        (Phrase::Sharding, "off", "5 nodes on three continents, synchronous replication, no sharding."),
        (
            Phrase::Sharding,
            "range",
            "5 nodes on three continents, synchronous replication, range sharding with 2 replicas.",
        ),
        (
            Phrase::Replication,
            "raft",
            "5 nodes on three continents, Raft consensus, range sharding with 3 replicas.",
        ),
    ] {
        choose(&mut lab, word, id);
        assert_eq!(sentence_of(&lab), sentence);
        assert_eq!(lab.run(Side::A).session.scenario().script, faults);
    }
    assert_eq!(lab.run(Side::A).session.group_size(), 3, "Raft needs three replicas to survive a failure");
    choose(&mut lab, Phrase::Placement, "europe");
    assert_eq!(sentence_of(&lab), "5 nodes across Europe, Raft consensus, range sharding with 3 replicas.");
}

#[test]
fn the_replication_menu_starts_with_the_common_modes() {
    let choices = headline::choices(begun(WELCOME, 0).run(Side::A), Phrase::Replication);
    let common: Vec<&str> = choices.iter().filter(|one| !one.is_under_more).map(|one| one.id).collect();
    assert_eq!(
        common.join(" "),
        "synchronous asynchronous read-replicas session-tokens failover raft local-quorum quorum one multi-leader multi-leader-siblings"
    );
    assert!(choices.iter().any(|one| one.id == "paxos" && one.is_under_more));
}

#[test]
fn the_sharding_menu_starts_with_three_schemes() {
    let choices = headline::choices(begun(WELCOME, 0).run(Side::A), Phrase::Sharding);
    let common: Vec<&str> = choices.iter().filter(|one| !one.is_under_more).map(|one| one.id).collect();
    assert_eq!(common, ["off", "range", "ring", "modulo"]);
}

/// All orders of four choices in which the scheme, and enough nodes, come before the replicas.
#[test]
#[ignore = "slow"]
fn the_order_of_the_choices_makes_no_difference() {
    let orders = (0..256).map(|code| [0, 2, 4, 6].map(|shift| code >> shift & 3));
    let orders: Vec<[usize; 4]> = orders.filter(|order| (0..4).all(|step| order.contains(&step))).collect();
    let modes =
        ["synchronous", "asynchronous", "read-replicas", "failover", "raft", "quorum", "one", "multi-leader"];
    for (case, mode) in modes.into_iter().cycle().take(24).enumerate() {
        let (nodes, replicas) =
            [("3", 2), ("4", 3), ("5", 5), ("6", 3), ("7", 4), ("9", 2), ("9", 3)][case % 7];
        let (scheme, count) = (["range", "ring", "modulo"][case % 3], replicas.to_string());
        let steps = [
            (Phrase::Nodes, nodes),
            (Phrase::Replication, mode),
            (Phrase::Sharding, scheme),
            (Phrase::Replicas, &count),
        ];
        let is_possible = |order: &&[usize; 4]| {
            let place = |step| order.iter().position(|other| *other == step);
            place(2) < place(3) && (replicas <= 3 || place(0) < place(3))
        };
        let mut first = None;
        for order in orders.iter().filter(is_possible) {
            let mut lab = begun(WELCOME, 0);
            for step in order {
                choose(&mut lab, steps[*step].0, steps[*step].1);
            }
            let (run, sentence) = (lab.run(Side::A), sentence_of(&lab));
            assert!(
                sentence.starts_with(nodes) && sentence.ends_with(&format!("with {replicas} replicas.")),
                "{sentence}"
            );
            assert_eq!(mode_of(run).map(|own| own.id), Some(mode), "{order:?}: {sentence}");
            let text = netsplit_scenario::format::text::write(run.session.scenario());
            assert_eq!(first.get_or_insert(text.clone()), &text, "{order:?}: {sentence}");
        }
    }
}

#[test]
fn resizing_changes_only_the_nodes() {
    let mut lab = begun(WELCOME, 0);
    choose(&mut lab, Phrase::Sharding, "ring");
    let before = lab.run(Side::A).session.scenario().clone();
    choose(&mut lab, Phrase::Nodes, "9");
    let after = lab.run(Side::A).session.scenario().clone();
    assert_eq!((after.nodes.len(), after.keys), (9, 72));
    assert_eq!(Scenario { nodes: before.nodes.clone(), ..after }, before);
}

#[test]
fn no_replication_means_one_replica_of_each_shard() {
    let mut lab = begun(WELCOME, 0);
    let none = replication_modes::no_replication().id;
    choose(&mut lab, Phrase::Sharding, "range");
    for (word, id, end) in [
        (Phrase::Replication, none, "no replication, range sharding with 1 replica."),
        (Phrase::Replicas, "3", "synchronous replication, range sharding with 3 replicas."),
        (Phrase::Replicas, "1", "no replication, range sharding with 1 replica."),
        (Phrase::Replication, "raft", "Raft consensus, range sharding with 3 replicas."),
    ] {
        choose(&mut lab, word, id);
        assert!(sentence_of(&lab).ends_with(end), "{}", sentence_of(&lab));
    }
}

#[test]
fn a_node_that_joins_a_lone_primary_is_a_replica() {
    let mut lab = begun(WELCOME, 100);
    choose(&mut lab, Phrase::Replication, "read-replicas");
    choose(&mut lab, Phrase::Nodes, "1");
    lab.apply(|lab| crate::design::membership::tests::add_node(lab, Side::A));
    settle(&mut lab);
    play_on(&mut lab, 3_000);
    let sentence = sentence_of(&lab);
    assert!(sentence.starts_with("2 nodes") && sentence.contains("read replicas"), "{sentence}");
}

#[test]
fn sharding_changes_no_client_or_key_of_a_locked_run() {
    let mut scenario = five_nodes("raft", &[]);
    crate::design::load::capacity::limit(&mut scenario);
    scenario.locked.insert(Lock::Faults);
    let mut lab = opened(scenario.clone());
    choose(&mut lab, Phrase::Sharding, "range");
    let sharded = lab.run(Side::A).session.scenario();
    assert!(
        sharded.partitioning.is_some()
            && sharded.keys == scenario.keys
            && sharded.clients == scenario.clients
    );
}

#[test]
fn more_nodes_leave_unreplicated_shards_unreplicated() {
    let mut lab = begun("fifth-node-ring", 0);
    choose(&mut lab, Phrase::Nodes, "9");
    assert_eq!(lab.run(Side::A).session.group_size(), 1);
}

#[test]
fn the_placement_follows_the_nodes() {
    let mut scenario = templates::round_robin("raft", templates::THREE_CONTINENTS, 3);
    scenario.relocate(NodeId(0).into(), SiteId(1));
    assert_eq!(scenario.sites.len(), 3, "a client stays in Ashburn");
    assert!(sentence_of(&opened(scenario)).starts_with("3 nodes in London and Tokyo,"));
    let mut lab = begun(WELCOME, 0);
    lab.act(Action::Site(SiteId(2), SiteAction::Move(City::find("paris").expect("a city").place)));
    assert!(sentence_of(&lab).starts_with("3 nodes at 3 sites,"), "{}", sentence_of(&lab));
}

#[test]
fn a_backup_without_a_primary_offers_its_promotion() {
    let mut lab = begun(WELCOME, 500);
    let offer = |lab: &Lab, node| {
        let menu = lab.map(Side::A).menu_of(Target::Endpoint(NodeId(node).into())).expect("the node exists");
        menu.items.into_iter().find(|item| item.name == "fail-over")
    };
    assert_eq!(offer(&lab, 1), None);
    lab.act(Action::Site(SiteId(0), SiteAction::CutOff));
    assert_eq!(offer(&lab, 0), None);
    lab.run_command(Side::A, &offer(&lab, 1).expect("n2 can't reach n1").command);
    play_on(&mut lab, 500);
    assert_eq!(lab.run(Side::A).leader(), Some(NodeId(1)));
    assert_eq!(offer(&lab, 2), None);
}

#[test]
fn no_menu_bypasses_a_lock() {
    let mut lab = begun(WELCOME, 0);
    let locked =
        Scenario { locked: Lock::ALL.into_iter().collect(), ..lab.run(Side::A).session.scenario().clone() };
    lab.load(locked.clone());
    for word in PHRASES {
        lab.apply(|lab| lab.choose_phrase(word, 1));
        assert!(*lab.run(Side::A).session.scenario() == locked, "{word:?}");
    }
}

#[test]
fn backups_serve_reads_only_under_the_entry_that_says_so() {
    let mut lab = begun(WELCOME, 0);
    for (id, reads) in [
        ("read-replicas", 1),
        ("synchronous", 0),
        ("session-tokens", 3),
        ("synchronous", 0),
        ("read-replicas", 1),
        ("asynchronous", 0),
    ] {
        let index = headline::choices(lab.run(Side::A), Phrase::Replication)
            .iter()
            .position(|choice| choice.id == id)
            .expect("it is offered");
        lab.apply(|lab| lab.choose_phrase(Phrase::Replication, index));
        crate::shell::tests::settle(&mut lab);
        assert_eq!(replication_modes::setting(&lab.run(Side::A).session, "reads"), Some(reads), "{id}");
        assert_eq!(replication_modes::current(&lab.run(Side::A).session).map(|rule| rule.id), Some(id));
    }
}

#[test]
fn the_sentence_names_a_cache_until_it_is_turned_off() {
    let mut scenario = five_nodes("raft", &[]);
    scenario.clients[1].cache = Span::from_s(1);
    let mut lab = opened(scenario);
    choose(&mut lab, Phrase::Cache, "10s");
    assert!(sentence_of(&lab).ends_with("no sharding, a cache."));
    let clients = &lab.run(Side::A).session.scenario().clients;
    assert_eq!([clients[0].cache, clients[1].cache], [Span::ZERO, Span::from_s(10)]);
    choose(&mut lab, Phrase::Cache, "off");
    assert!(sentence_of(&lab).ends_with("no sharding."));
}

#[test]
fn every_node_has_a_crown_under_multi_leader_replication() {
    let mut lab = begun(WELCOME, 100);
    for (word, id, phrase, crowns) in [
        (Phrase::Replication, "multi-leader", "multi-leader (last write wins)", 3),
        (Phrase::Replication, "multi-leader-siblings", "multi-leader (siblings)", 3),
        (Phrase::Nodes, "5", "multi-leader (siblings)", 5),
        (Phrase::Replication, "gossip", "gossip with CRDTs", 0),
    ] {
        choose(&mut lab, word, id);
        assert!(sentence_of(&lab).contains(phrase), "{}", sentence_of(&lab));
        let nodes = lab.picture(Side::A).nodes;
        assert_eq!(nodes.iter().filter(|node| node.has_crown && node.badge == "leader").count(), crowns);
        assert!(nodes.iter().all(|node| !node.leads));
    }
}

fn sentence_of(lab: &Lab) -> String {
    headline::sentence(lab.run(Side::A), lab.page())
}

#[test]
fn replicating_a_single_node_adds_two_nodes_in_the_same_undo_step() {
    let mut lab = begun(WELCOME, 100);
    choose(&mut lab, Phrase::Nodes, "1");
    for choice in headline::choices(lab.run(Side::A), Phrase::Replication).iter().filter(|one| !one.is_chosen)
    {
        choose(&mut lab, Phrase::Replication, choice.id);
        let sentence = sentence_of(&lab);
        assert!(sentence.starts_with("3 nodes") && sentence.contains(&choice.says), "{sentence}");
        lab.undo();
        settle(&mut lab);
        assert_eq!(sentence_of(&lab), "1 node in Ashburn, no replication, no sharding.");
    }
}
