//! LOCAL_QUORUM and EACH_QUORUM: whose answer a coordinator waits for, and what clients at each site see.

use netsplit_protocols::parts::regions;
use netsplit_protocols::quorum::{Quorum, contract};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::Outcome;
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::Promise;

use super::{K, line, ms, parameters, read, until, values, write};

const ANY: u64 = 0;
const LOCAL: u64 = 1;
const EACH: u64 = 2;

/// Three nodes at each of two sites, 50 ms from each other.
const SITES: [u16; 6] = [0, 0, 0, 1, 1, 1];

fn words(reads: u64, writes: u64, rooms: &[u16]) -> Vec<u64> {
    let own = parameters::<Quorum>(6, &[("reads", reads), ("writes", writes), ("timeout", 500_000_000)]);
    [own, regions::words(&SITES, rooms)].concat()
}

fn start(reads: u64, writes: u64, rooms: &[u16]) -> Cluster {
    Cluster::new::<Quorum>(&line(&[0, 0, 0, 10_000, 10_000, 10_000]), &words(reads, writes, rooms))
}

/// How long an operation took, in milliseconds.
fn took(machine: &Cluster, operation: usize) -> f64 {
    let operation = machine.history().operations[operation];
    operation.returned.expect("it ended").since(operation.invoked).as_ms()
}

#[test]
fn a_local_quorum_waits_for_nobody_abroad_and_an_each_quorum_for_everybody() {
    for (writes, least, most) in [(LOCAL, 0.0, 2.0), (EACH, 100.0, 102.0)] {
        let mut machine = start(LOCAL, writes, &[]);
        machine.act(&write(0, K, 1));
        until(&mut machine, 400);
        let took = took(&machine, 0);
        assert!(least <= took && took < most, "{took}");
    }
}

#[test]
fn who_reads_locally_misses_what_is_still_on_its_way() {
    let mut machine = start(LOCAL, LOCAL, &[]);
    machine.act(&write(0, K, 1));
    until(&mut machine, 10);
    machine.act(&read(1, K));
    machine.act(&read(3, K));
    until(&mut machine, 100);
    machine.act(&read(3, K));
    until(&mut machine, 200);
    assert_eq!([1, 2, 3].map(|read| values(&machine, read)), [vec![1], vec![], vec![1]]);
}

#[test]
fn a_site_without_a_majority_serves_nobody_locally() {
    let mut machine = start(LOCAL, LOCAL, &[]);
    machine.act(&Action::Crash(NodeId(1)));
    machine.act(&Action::Crash(NodeId(2)));
    machine.act(&write(0, K, 1));
    machine.act(&write(3, K, 2));
    machine.act(&read(0, K));
    until(&mut machine, 1_000);
    let outcome = |operation: usize| machine.history().operations[operation].outcome;
    assert!(matches!(outcome(0), Outcome::Unknown(_)), "{:?}", outcome(0));
    assert_eq!(outcome(1), Outcome::Written);
    assert!(
        matches!(outcome(2), Outcome::Refused(_)),
        "four of six nodes are left, but not here: {:?}",
        outcome(2)
    );
}

#[test]
fn each_site_has_as_many_replicas_as_it_is_told() {
    let mut machine = start(LOCAL, LOCAL, &[2, 1]);
    machine.act(&write(0, K, 1));
    until(&mut machine, 200);
    let held = super::copies(&machine, K);
    let at = |site: u16| (0..6).filter(|&n| SITES[n] == site && !held[n].is_empty()).count();
    assert_eq!((at(0), at(1)), (2, 1), "{held:?}");
    // A site without any has nobody to ask.
    let mut machine = start(LOCAL, LOCAL, &[3, 0]);
    machine.act(&read(4, K));
    until(&mut machine, 10);
    assert!(
        matches!(machine.history().operations[0].outcome, Outcome::Refused(why) if why == netsplit_sim::reasons::NO_LOCAL_REPLICA)
    );
    assert!(ms(10) == machine.now());
}

#[test]
fn the_contract_promises_what_the_levels_give() {
    let promises = |reads, writes| contract(&words(reads, writes, &[]), 6).promises;
    let everywhere = [Promise::ReadYourWrites, Promise::NoLostWrites];
    assert_eq!(promises(LOCAL, LOCAL), [Promise::ReadLocalWrites]);
    for (reads, writes) in [(LOCAL, EACH), (EACH, LOCAL), (EACH, EACH)] {
        assert_eq!(promises(reads, writes), everywhere);
    }
    // Two of six, wherever they are, can all be at the other site.
    assert_eq!(promises(LOCAL, ANY), []);
    assert_eq!(promises(ANY, LOCAL), []);
    // With one site a local quorum is a majority.
    let own = parameters::<Quorum>(6, &[("reads", LOCAL), ("writes", LOCAL)]);
    assert_eq!(contract(&own, 6).promises, everywhere);
}
