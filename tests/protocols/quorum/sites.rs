//! LOCAL_QUORUM and EACH_QUORUM: whose answer a coordinator waits for, and what clients at each site see.

use netsplit_protocols::QUORUM;
use netsplit_protocols::quorum::Scope::{self, Any, EachQuorum, LocalQuorum};
use netsplit_protocols::quorum::{Quorum, Rules};
use netsplit_sim::action::Action;
use netsplit_sim::cluster::Cluster;
use netsplit_sim::history::Outcome;
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::{Configuration, Promise, Reason, Settings};
use netsplit_sim::regions::Regions;
use netsplit_sim::time::Span;
use netsplit_tests::clusters;

use super::{K, line, ms, read, until, values, write};

/// Three nodes at each of two sites, 50 ms from each other.
const SITES: [u16; 6] = [0, 0, 0, 1, 1, 1];

fn configuration(reads: Scope, writes: Scope, rooms: &[u16]) -> Configuration {
    let rules = Rules { reads, writes, timeout: Span::from_ms(500), ..Rules::defaults(6) };
    Configuration { regions: Regions::new(&SITES, rooms), ..clusters::configuration(&rules) }
}

fn start(reads: Scope, writes: Scope, rooms: &[u16]) -> Cluster {
    Cluster::new::<Quorum>(&line(&[0, 0, 0, 10_000, 10_000, 10_000]), &configuration(reads, writes, rooms))
}

/// How long an operation took, in milliseconds.
fn took(machine: &Cluster, operation: usize) -> f64 {
    let operation = machine.history().operations[operation];
    operation.returned.expect("it ended").since(operation.invoked).as_ms()
}

#[test]
fn a_local_quorum_waits_for_nobody_abroad_and_an_each_quorum_for_everybody() {
    for (writes, least, most) in [(LocalQuorum, 0.0, 2.0), (EachQuorum, 100.0, 102.0)] {
        let mut machine = start(LocalQuorum, writes, &[]);
        machine.act(&write(0, K, 1));
        until(&mut machine, 400);
        let took = took(&machine, 0);
        assert!(least <= took && took < most, "{took}");
    }
}

#[test]
fn who_reads_locally_misses_what_is_still_on_its_way() {
    let mut machine = start(LocalQuorum, LocalQuorum, &[]);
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
    let mut machine = start(LocalQuorum, LocalQuorum, &[]);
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
    let mut machine = start(LocalQuorum, LocalQuorum, &[2, 1]);
    machine.act(&write(0, K, 1));
    until(&mut machine, 200);
    let held = super::copies(&machine, K);
    let at = |site: u16| (0..6).filter(|&n| SITES[n] == site && !held[n].is_empty()).count();
    assert_eq!((at(0), at(1)), (2, 1), "{held:?}");
    // A site without any has nobody to ask.
    let mut machine = start(LocalQuorum, LocalQuorum, &[3, 0]);
    machine.act(&read(4, K));
    until(&mut machine, 10);
    assert_eq!(machine.history().operations[0].outcome, Outcome::Refused(Reason::NoLocalReplica));
    assert!(ms(10) == machine.now());
}

#[test]
fn the_contract_promises_what_the_levels_give() {
    let promises = |reads, writes| (QUORUM.contract)(&configuration(reads, writes, &[]), 6).promises;
    let everywhere = [Promise::ReadYourWrites, Promise::NoLostWrites];
    assert_eq!(promises(LocalQuorum, LocalQuorum), [Promise::ReadLocalWrites]);
    for (reads, writes) in [(LocalQuorum, EachQuorum), (EachQuorum, LocalQuorum), (EachQuorum, EachQuorum)] {
        assert_eq!(promises(reads, writes), everywhere);
    }
    // Two of six, wherever they are, can all be at the other site.
    assert_eq!(promises(LocalQuorum, Any), []);
    assert_eq!(promises(Any, LocalQuorum), []);
    // With one site a local quorum is a majority.
    let own =
        clusters::configuration(&Rules { reads: LocalQuorum, writes: LocalQuorum, ..Rules::defaults(6) });
    assert_eq!((QUORUM.contract)(&own, 6).promises, everywhere);
}
