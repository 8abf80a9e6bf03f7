//! The journal ties each message and change to its line.

use netsplit_scripting::journal::{Cause, Change, Journal};
use netsplit_sim::ids::NodeId;

use super::*;

#[test]
#[ignore = "needs Node"]
fn messages_changes_and_state_have_their_lines() {
    let steps = r#"{ at = "1ms", action = "write", client = "Ada" },
        { at = "50ms", action = "delay-message", from = "n2", to = "n1", kind = "copy (reply)", delay = "300ms" },
        { at = "50ms", action = "write", client = "Ada" }"#;
    let scenario = scenario(&format!("{REPLICATED}let answer = 42;"), SILENT, steps);
    let journal = Journal::record(&scenario, at(1_000), 1_000).unwrap();
    let sent: Vec<_> =
        journal.messages.iter().map(|sent| (sent.line.unwrap(), sent.used_in.is_some())).collect();
    // The second reply comes after the timeout, so the script never gets it.
    assert_eq!(sent, [(7, false), (13, true), (7, false), (7, false), (13, false), (8, false)]);
    assert!(journal.messages[0].body.starts_with(r#"{"key":"k1","value":v1,"#));

    let write = &journal.turns[journal.messages[0].turn];
    assert!(matches!(write.cause, Cause::Request { .. }) && write.node == NodeId(0));
    let set = Change::Set { is_store: true, key: "k1".to_owned(), value: Some(r#"{"value":v1}"#.to_owned()) };
    assert_eq!(write.changes, [(set, Some(5)), (Change::Sync, Some(6))]);
    assert!(write.state.store[0].is_synced);
    assert_eq!((&*write.state.variables[0].name, &*write.state.variables[0].value), ("answer", "42"));

    let copy = &journal.turns[journal.messages[1].turn];
    assert_eq!(copy.received, Some(journal.messages[0].id));
    assert!(!copy.state.store[0].is_synced);
    assert_eq!(journal.turns[journal.messages[5].turn].cause, Cause::Timeout);
}

#[test]
#[ignore = "needs Node"]
fn an_effect_that_the_simulator_rejects_has_its_line() {
    let read = r#"{ at = "1ms", action = "read", client = "Ada" }"#;
    let scenario = scenario("\nnode.serve('read', (request) => request.reply(1));", SILENT, read);
    assert_eq!(Journal::record(&scenario, at(100), 100).unwrap().error.unwrap().line, Some(2));
}
