//! Masking quorums: how many Byzantine nodes it takes before a client gets a wrong response.

use netsplit_protocols::MASKING;
use netsplit_protocols::guarantees::Guarantees;
use netsplit_protocols::masking::{Flaw, Settings, Values};
use netsplit_scenario::model::{Client, Node, Step, StepAction};
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::{Action, Lie};
use netsplit_sim::history::Outcome;
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::{Configuration, Contract, Fault, Promise, Settings as _, Survives};
use netsplit_sim::setup::{Home, Position};
use netsplit_sim::time::Time;
use netsplit_tests::scripted::{self, call, fault, outcomes, seek, violation};
use netsplit_tests::trials::{Subject, Trial, TrialStep};

/// Nodes with a client each, of which some lie from the start.
fn lied_to(protocol: &str, nodes: u16, liars: u16, lie: Lie) -> Session {
    let mut scenario = Scenario { keys: 1, ..Scenario::empty(protocol) };
    for n in 0..nodes {
        scenario.nodes.push(Node::new(format!("n{}", n + 1), Position::default()));
        let client = Client::new(format!("c{}", n + 1), Position::default());
        scenario.clients.push(Client { home: Home::Node(NodeId(n)), ..client });
    }
    let lie = |n| Step { at: Time::ZERO, action: StepAction::Do(Action::Lie(NodeId(n), Some(lie))) };
    scenario.script = (0..liars).map(lie).collect();
    let mut session = Session::new(scenario).expect("valid");
    session.seek(Time(5_000_000_000), u64::MAX);
    session
}

fn is_linearizable(session: &mut Session) -> bool {
    let verdicts = session.check_results();
    verdicts
        .iter()
        .any(|(name, verdict)| *name == Promise::Linearizable.checker() && verdict.name() == "holds")
}

#[test]
fn one_liar_fools_everybody_but_masking_quorums() {
    for lie in Lie::ALL {
        for protocol in ["abd", "quorum", "masking"] {
            let mut session = lied_to(protocol, 5, 1, lie);
            let operations = &session.cluster().history().operations;
            let is_lie = |read: Outcome| matches!(read, Outcome::Read(Some(value)) if value.is_forged());
            let lies = operations.iter().filter(|operation| is_lie(operation.outcome)).count();
            assert!(operations.len() > 100, "{protocol}: {}", operations.len());
            let is_fooled = protocol != "masking" && lie != Lie::EmptyPromises;
            assert_eq!(lies > 0, is_fooled, "{protocol}, {lie:?}: {lies} lies");
            assert_eq!(is_linearizable(&mut session), !is_fooled, "{protocol}, {lie:?}");
        }
    }
}

/// The number of reads that return a forged value when the first `liars` nodes lie.
fn forged_reads(values: &str, nodes: u16, liars: u16, how: &str) -> usize {
    forged_reads_after(&[call(0, "write", 1)], values, nodes, liars, how)
}

fn forged_reads_after(before: &[String], values: &str, nodes: u16, liars: u16, how: &str) -> usize {
    let lies = (1..=liars).map(|node| format!("{}, how = '{how}'", fault(0, "lie", node)));
    let reads = (1..=nodes).map(|client| call(100 * u64::from(client), "read", client));
    let steps: Vec<String> = lies.chain(before.iter().cloned()).chain(reads).collect();
    let mut session = scripted::session(&format!("name = 'masking', values = '{values}'"), nodes, &steps);
    seek(&mut session, 5_000);
    let is_forged = |outcome: &Outcome| matches!(outcome, Outcome::Read(Some(value)) if value.is_forged());
    let forged = outcomes(&session).into_iter().filter(is_forged).count();
    if forged > 0 {
        let sentence = violation(&mut session, "linearizable").expect("a violation");
        assert!(sentence.contains("the colluding nodes' forged value"), "{sentence}");
    }
    forged
}

#[test]
fn a_forgery_takes_one_more_colluding_node_than_is_tolerated() {
    for (nodes, tolerated) in [(5, 1), (9, 2)] {
        assert_eq!(forged_reads("plain", nodes, tolerated, "colluding"), 0);
        // A read is fooled only if all the liars are among the first nodes to respond.
        assert!(forged_reads("plain", nodes, tolerated + 1, "colluding") > 0);
        assert_eq!(
            forged_reads("plain", nodes, tolerated + 2, "wrong-values"),
            0,
            "they contradict each other"
        );
        assert!((1..=nodes).all(|liars| forged_reads("signed", nodes, liars, "colluding") == 0));
    }
}

#[test]
fn colluding_nodes_agree_even_if_they_hold_different_versions_or_none() {
    let missed = [fault(0, "crash", 2), call(0, "write", 1), fault(90, "restart", 2)];
    for before in [&missed[..], &[]] {
        assert_eq!(forged_reads_after(before, "plain", 5, 1, "colluding"), 0);
        assert!(forged_reads_after(before, "plain", 5, 2, "colluding") > 0);
    }
}

/// The contract without a word on liars.
fn without_liars(configuration: &Configuration, nodes: u16) -> Contract {
    let mut contract = Settings::read(configuration).contract(nodes);
    contract.tolerances.retain(|tolerance| tolerance.fault != Fault::Lie);
    contract
}

/// The contract says neither too much nor too little: in a storm of all other faults, as many nodes as it says may lie
/// from beginning to end, and with one more the swarm finds a broken promise.
#[test]
#[ignore = "slow"]
fn masking_quorums_outvote_as_many_liars_as_they_say_and_no_more() {
    let subject = Subject { contract: without_liars, ..Subject::from(&MASKING) };
    for (values, nodes) in [(Values::Plain, 5), (Values::Signed, 4)] {
        let contract = Settings { values, flaw: Flaw::None }.contract(nodes);
        let said = contract.tolerances.iter().find(|tolerance| tolerance.fault == Fault::Lie);
        assert_eq!(said.map(|tolerance| tolerance.survives), Some(Survives::Nodes(1)));
        let mut broken = [0, 0];
        for seed in 0..3_000 {
            let mut trial = Trial::new(&subject, seed);
            if Settings::read(&trial.parameters).values != values
                || trial.setup.nodes.len() != usize::from(nodes)
            {
                continue;
            }
            for liars in [1, 2] {
                let lie = Lie::ALL[seed as usize % Lie::ALL.len()];
                trial.script.insert(0, (Time::ZERO, TrialStep::Act(Action::Lie(NodeId(liars), Some(lie)))));
                broken[usize::from(liars) - 1] += usize::from(!trial.report(&subject).broken.is_empty());
            }
        }
        assert!(broken[0] == 0 && broken[1] > 0, "{nodes} nodes: {broken:?}");
    }
}
