//! The swarm's check of liveness, for every protocol and scheme, with each node as the one that stays down.

use netsplit_protocols::ALL;
use netsplit_protocols::raft::Raft;
use netsplit_protocols::sharded::{Flaw, build_with};
use netsplit_test_seeds::scaled;
use netsplit_tests::liveness::failures;
use netsplit_tests::sharded_trials;
use netsplit_tests::trials::{Subject, Trial};

#[test]
#[ignore = "slow"]
fn every_shard_with_a_quorum_serves_again_whichever_node_stays_down() {
    let (mut all, mut served) = (Vec::new(), 0);
    for (index, (name, subject)) in (0..).zip(sharded_trials::subjects()) {
        let (failures, count) = failures(&subject, (0..scaled(3u64)).map(|seed| index * 100 + seed));
        all.extend(failures.iter().map(|failure| format!("{name}, {failure}")));
        served += count;
    }
    assert!(all.is_empty() && served > 1_000, "{served} served: {all:#?}");
}

#[test]
#[ignore = "slow"]
fn every_protocol_serves_again_with_the_nodes_that_its_contract_needs() {
    let mut all = Vec::new();
    for entry in ALL {
        let (failures, served) = failures(&Subject::from(entry), 0..scaled(10));
        assert!(served > 0, "{}: no operation was checked", (entry.about)().id);
        all.extend(failures.iter().map(|failure| format!("{}, {failure}", (entry.about)().id)));
    }
    assert!(all.is_empty(), "{all:#?}");
}

#[test]
#[ignore = "slow"]
fn a_controller_that_never_aborts_a_handover_is_caught() {
    let (_, correct) =
        sharded_trials::subjects().into_iter().find(|(name, _)| name == "ring of raft").expect("registered");
    let subject = Subject {
        build: |setup, configuration| build_with::<Raft>(Some(Flaw::NeverAborts), setup, configuration),
        ..correct
    };
    let is_caught = |seed: &u64| !failures(&subject, *seed..seed + 1).0.is_empty();
    let seed = (0..30).find(is_caught).expect("a seed catches it");
    assert_eq!(failures(&correct, seed..seed + 1).0, [""; 0]);
}

#[test]
#[ignore = "slow"]
fn clients_of_a_spare_raft_node_are_served_while_a_member_is_down() {
    assert_eq!(failures(&Subject::from(&netsplit_protocols::RAFT), 60_075..60_076).0, [""; 0]);
}

#[test]
#[ignore = "slow"]
fn the_contract_of_local_writes_with_version_vectors_requires_a_replica_at_each_site() {
    assert_eq!(failures(&Subject::from(&netsplit_protocols::QUORUM), 80..81).0, [""; 0]);
}

#[test]
#[ignore = "slow"]
fn clients_of_a_paxos_acceptor_are_served_while_a_proposer_is_down() {
    assert_eq!(failures(&Subject::from(&netsplit_protocols::PAXOS), [22, 61].into_iter()).0, [""; 0]);
}

#[test]
#[ignore = "slow"]
fn the_checks_allow_for_an_aborted_handover_and_a_late_split() {
    let named = |wanted| sharded_trials::subjects().into_iter().find(|(name, _)| name == wanted).unwrap().1;
    assert_eq!(failures(&named("range of primary-backup"), 8..9).0, [""; 0]);
    let quorum = named("range of quorum");
    assert_eq!(Trial::new(&quorum, 680).report(&quorum).broken, []);
}

#[test]
#[ignore = "slow"]
fn sharded_gossip_serves_again_with_seed_200000() {
    let subjects = sharded_trials::subjects().into_iter().filter(|(name, _)| name.ends_with("gossip"));
    let all: Vec<String> = subjects.flat_map(|(_, subject)| failures(&subject, 200_000..200_001).0).collect();
    assert!(all.is_empty(), "{all:#?}");
}
