//! With uncommitted reads, the primary shows a write before enough backups have it.

use netsplit_scenario::Session;
use netsplit_sim::frame::Frame;
use netsplit_sim::history::Outcome;
use netsplit_sim::ids::Value;
use netsplit_tests::scripted::{call, seek, session, violation};

/// The primary is cut off while the write of 2 waits for a backup. Its client reads before and after the rollback.
fn rolled_back(reads: &str) -> Session {
    let steps = [
        format!("{}, value = 1", call(100, "write", 1)),
        "at_ms = 500, action = 'partition', groups = [['n1'], ['n2', 'n3']]".to_owned(),
        format!("{}, value = 2", call(510, "write", 1)),
        call(600, "read", 1),
        "at_ms = 2000, action = 'heal-all'".to_owned(),
        call(3_000, "read", 1),
    ];
    session(
        &format!("name = 'primary-backup', acks = 1, failover = 'automatic', reads = '{reads}'"),
        3,
        &steps,
    )
}

fn values_read(session: &Session) -> Vec<u64> {
    let value = |outcome| if let Outcome::Read(Some(Value(value))) = outcome { Some(value) } else { None };
    session.cluster().history().operations.iter().filter_map(|operation| value(operation.outcome)).collect()
}

#[test]
fn a_read_returns_a_write_that_is_then_rolled_back() {
    let mut session = rolled_back("uncommitted");
    seek(&mut session, 700);
    let mut frame = Frame::default();
    session.frame(&mut frame);
    assert_eq!(frame.nodes[0].replica.keys[0].value, Value(2), "the map shows what a read returns");

    seek(&mut session, 4_000);
    assert_eq!(values_read(&session), [2, 1]);
    assert!(violation(&mut session, "linearizable").is_some());
    assert!(session.expectation("linearizable").contains("before it is acknowledged"));
    assert!(!session.guarantee_status()("linearizable").0);
    assert_eq!(violation(&mut session, "no-lost-writes"), None);
    assert!(session.guarantee_status()("no-lost-writes").0);
}

#[test]
fn an_unconfirmed_read_returns_only_committed_writes() {
    let mut session = rolled_back("unconfirmed");
    seek(&mut session, 4_000);
    assert_eq!(values_read(&session), [1, 1]);
}

#[test]
fn an_uncommitted_read_sees_the_effect_of_every_waiting_operation() {
    let steps = [
        format!("{}, amount = 5", call(100, "add", 1)),
        "at_ms = 500, action = 'cut', between = ['n1', 'n2']".to_owned(),
        format!("{}, amount = 2", call(600, "add", 1)),
        format!("{}, amount = 3", call(700, "add", 1)),
        call(800, "read", 1),
    ];
    let mut session = session("name = 'primary-backup', acks = 1, reads = 'uncommitted'", 2, &steps);
    seek(&mut session, 1_000);
    assert_eq!(values_read(&session), [10]);
}
