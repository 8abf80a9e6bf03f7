//! Checks statements of the lessons, scenes and glossary that their own runs and claims can't check.

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::history::Outcome;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Span;
use netsplit_sim::trace::EventKind;
use netsplit_tests::scripted::{self, call, delay, fault, notes, outcomes, seek};

const CAUSAL: &str = "name = 'broadcast', delivery = 'causal'";

/// The operations that a broadcast node has delivered, in order, and those that it is holding back.
fn delivered_and_held(session: &Session, node: u16) -> (Vec<u32>, Vec<u32>) {
    let log = session.inspect(NodeId(node - 1)).log.expect("it has a log");
    let mut delivered: Vec<u32> = log.entries.iter().map(|entry| entry.op.expect("a write").0).collect();
    let held = delivered.split_off(log.committed as usize);
    (delivered, held)
}

/// The exercise of the lesson on logical clocks. n2 has delivered [3,1,0] when it broadcasts, and n3 only [2,1,0].
#[test]
fn a_causal_broadcast_waits_only_for_what_its_sender_had_delivered() {
    let steps = [
        format!("{}, nth = 3", delay("Broadcast", 1, 3, 500)),
        call(0, "write", 1),
        call(50, "write", 1),
        call(100, "write", 2),
        call(150, "write", 1),
        call(200, "write", 2),
    ];
    let mut session = scripted::session(CAUSAL, 3, &steps);
    seek(&mut session, 205);
    assert_eq!(delivered_and_held(&session, 2), (vec![0, 1, 2, 3], vec![]));
    seek(&mut session, 300);
    assert_eq!(delivered_and_held(&session, 3), (vec![0, 1, 2], vec![4]));
    seek(&mut session, 1_000);
    assert_eq!(delivered_and_held(&session, 3), (vec![0, 1, 2, 3, 4], vec![]));
}

#[test]
fn causal_broadcast_ignores_a_dependency_through_a_direct_message() {
    let steps = [
        delay("Broadcast", 1, 2, 200),
        delay("Broadcast", 1, 3, 200),
        call(10, "write", 1),
        format!("{}, command = 'send', target = 'n2'", fault(40, "command", 1)),
        call(70, "write", 2),
    ];
    let mut session = scripted::session(CAUSAL, 3, &steps);
    seek(&mut session, 400);
    assert_eq!(delivered_and_held(&session, 3), (vec![1, 0], vec![]));
}

#[test]
fn the_failure_timeout_starts_when_the_next_heartbeat_is_due() {
    let scenario = text::parse(include_str!("../../static/runs/failover/primary-crashed.toml"));
    let mut session = Session::new(scenario.expect("a valid file")).expect("a valid scenario");
    seek(&mut session, 1_040);
    let from_primary = |kind| matches!(kind, EventKind::Delivered { from, .. } if from == NodeId(0).into());
    let last = session.cluster().trace().kept().iter().rfind(|event| from_primary(event.kind));
    let (heartbeat, timeout) = (Span::from_ms(50), Span::from_ms(200));
    let overdue = last.expect("a heartbeat").at + heartbeat + timeout;
    session.seek(overdue, u64::MAX);
    assert_eq!(notes(&session, "suspects a node"), 0);
    // A backup checks once per heartbeat.
    session.seek(overdue + heartbeat, u64::MAX);
    assert_eq!(notes(&session, "suspects a node"), 2);
}

/// The settings of the scene on split brain, with a client on each side.
#[test]
fn a_primary_without_a_backup_acknowledges_nothing_but_overwrites_its_successor() {
    let steps = [
        "at_ms = 1030, action = 'partition', groups = [['n1', 'c1'], ['n2', 'n3', 'c2', 'c3']]".to_owned(),
        call(1_500, "write", 1),
        call(1_600, "write", 2),
        "at_ms = 2500, action = 'heal-all'".to_owned(),
    ];
    let protocol = "name = 'primary-backup', acks = 1, failover = 'automatic', epochs = 'off'";
    let mut session = scripted::session(protocol, 3, &steps);
    seek(&mut session, 2_499);
    assert_eq!(outcomes(&session), [Outcome::Pending, Outcome::Written]);
    seek(&mut session, 4_000);
    assert_eq!(session.metrics().value("thrown_away_writes"), Some(1.0));
}
