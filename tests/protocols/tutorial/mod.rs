//! The protocol that `docs/develop/extend.md` starts from. These tests run it through the simulator and the checkers.

mod write_all;

use netsplit_checkers::Verdict;
use netsplit_protocols::Entry;
use netsplit_protocols::profile::Counted;
use netsplit_scenario::Session;
use netsplit_scenario::edit::templates;
use netsplit_scenario::message_cost;
use netsplit_sim::action::Action;
use netsplit_sim::history::Outcome;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Span;
use netsplit_test_seeds::scaled;
use netsplit_tests::trials::{Subject, Trial};

use write_all::WriteAll;

/// The example isn't registered, so the index is arbitrary.
static ENTRY: [Entry; 1] = [Entry::unshardable::<WriteAll>(0, &write_all::profile::PROFILE)];

fn session() -> Session {
    let scenario = templates::round_robin("write-all", templates::ONE_REGION, 3);
    Session::with_protocols(&ENTRY, scenario).expect("the scenario is valid")
}

/// Runs for a second, and counts the successful reads and writes that were called in it.
fn run_a_second(session: &mut Session) -> (usize, usize) {
    let from = session.now();
    session.advance(from + Span::from_s(1), u64::MAX);
    let called = session.cluster().history().operations.iter().filter(|op| op.invoked > from);
    let reads = called.clone().filter(|op| matches!(op.outcome, Outcome::Read(_))).count();
    (reads, called.filter(|op| op.outcome == Outcome::Written).count())
}

fn linearizability(session: &mut Session) -> Verdict {
    let result = session.check_results().iter().find(|(checker, _)| *checker == "linearizable");
    result.expect("every session checks it").1.clone()
}

#[test]
fn writes_wait_for_a_crashed_backup_and_the_history_is_linearizable() {
    let mut session = session();
    assert!(run_a_second(&mut session).1 > 10);
    session.edit().act(Action::Crash(NodeId(2))).expect("n3 exists");
    let (reads, writes) = run_a_second(&mut session);
    assert!(reads > 10 && writes == 0, "{reads} reads, {writes} writes");
    session.edit().act(Action::Restart(NodeId(2))).expect("n3 exists");
    assert!(run_a_second(&mut session).1 > 10);
    assert_eq!(linearizability(&mut session).name(), "holds");
}

#[test]
fn wiping_the_primary_violates_linearizability_as_the_contract_warns() {
    let mut session = session();
    run_a_second(&mut session);
    for action in [Action::Wipe(NodeId(0)), Action::Restart(NodeId(0))] {
        session.edit().act(action).expect("n1 exists");
    }
    run_a_second(&mut session);
    assert_eq!(linearizability(&mut session).name(), "broken");
}

#[test]
fn the_guarantees_hold_under_random_faults_within_the_contract() {
    let subject = Subject::from(&ENTRY[0]);
    for seed in 0..scaled(100) {
        let report = Trial::new(&subject, seed).report(&subject);
        assert!(report.broken.is_empty(), "seed {seed}: {:?}", report.broken);
    }
}

#[test]
fn random_faults_expose_the_deliberate_flaw() {
    let subject = Subject { flaw: 1, ..Subject::from(&ENTRY[0]) };
    assert!((0..1_000).any(|seed| !Trial::new(&subject, seed).report(&subject).broken.is_empty()));
}

#[test]
fn a_write_takes_two_messages_for_each_node() {
    for nodes in [1, 3, 5] {
        let measured = message_cost::measure(&ENTRY[0], nodes, &[]).expect("the defaults are valid");
        assert_eq!(measured.counted(Counted::Client), f64::from(2 * nodes), "{nodes} nodes");
    }
}
