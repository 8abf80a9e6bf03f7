//! A script behaves like any other protocol: in links, in checkpoints, under faults and in the metrics.

use netsplit_checkers::Verdict;
use netsplit_scenario::format::text;
use netsplit_scenario::link::{self, SharedRun};
use netsplit_scenario::{Scenario, build};
use netsplit_sim::action::{Action, Lie};
use netsplit_sim::history::{CallKind, Outcome};
use netsplit_sim::ids::{NodeId, Value};

use super::*;

const WRITE: &str = r#"{ at = "1ms", action = "write", client = "Ada" }"#;

fn outcomes(session: &Session) -> Vec<Outcome> {
    session.cluster().history().operations.iter().map(|operation| operation.outcome).collect()
}

#[test]
#[ignore = "slow"]
fn a_link_and_a_file_replay_a_script_exactly() {
    let drop = r#"{ at = "50ms", action = "drop-message", from = "n2", to = "n1", kind = "copy (reply)" }"#;
    let scenario = scenario(&format!("// “é” \\ \t\r\n{REPLICATED}"), BUSY, drop);
    let session = played(scenario.clone(), 600);
    let gave_up = outcomes(&session).iter().filter(|outcome| matches!(outcome, Outcome::Unknown(_))).count();
    assert_eq!(gave_up, 1);
    let link = link::encode(&SharedRun { scenario: scenario.clone(), until: at(600), hash: None }).unwrap();
    for copy in [link::decode(&link).unwrap().scenario, text::parse(&text::write(&scenario)).unwrap()] {
        assert_eq!(copy, scenario);
        assert_eq!(played(copy, 600).hash(), session.hash());
    }
    assert_ne!(played(Scenario { seed: 2, ..scenario }, 600).hash(), session.hash());
}

/// If this hash changes while the built-in protocols keep theirs, the engine behaves differently, and the API needs a new version.
#[test]
#[ignore = "needs Node"]
fn the_first_version_of_the_api_keeps_its_hash() {
    let steps = r#"{ at = "100ms", action = "crash-unsynced", node = "n2" }, { at = "150ms", action = "restart", node = "n2" }"#;
    assert_eq!(format!("{:016x}", played(scenario(REPLICATED, BUSY, steps), 600).hash()), "66ed3cbb301d4167");
}

#[test]
#[ignore = "slow"]
fn a_branch_from_any_checkpoint_equals_a_run_from_the_start() {
    // The counter is only in memory, and the run is long enough for the engine to save several images of it.
    let source = format!(
        r#"{REPLICATED} let ticks = 0;
        node.every(2, () => node.send(node.others, "tick", ++ticks));
        node.on("tick", () => {{ ticks += 3; }});"#
    );
    let mut session = played(scenario(&source, BUSY, ""), 5_000);
    let unchanged = session.hash();
    for ms in [4_500, 2_100, 300] {
        session.seek(at(ms), u64::MAX);
        session.edit().act(Action::Isolate(NodeId(1).into())).unwrap();
        session.advance(at(5_000), u64::MAX);
        assert!(session.cluster().error().is_none());
        assert_ne!(session.hash(), unchanged);
        assert_eq!(session.hash(), played(session.scenario().clone(), 5_000).hash(), "from {ms} ms");
        session.edit().undo();
        session.resume(u64::MAX);
        assert_eq!(session.hash(), unchanged);
    }
}

#[test]
#[ignore = "slow"]
fn a_run_continues_after_the_engine_has_evicted_its_instances() {
    let scenario = scenario(REPLICATED, BUSY, "");
    let mut first = played(scenario.clone(), 100);
    let others: Vec<Session> = (0..30).map(|_| played(scenario.clone(), 1)).collect();
    first.advance(at(300), u64::MAX);
    assert_eq!(first.hash(), played(scenario, 300).hash());
    drop(others);
}

#[test]
#[ignore = "needs Node"]
fn a_crash_loses_only_unsynced_changes_and_a_wipe_keeps_the_script() {
    let found = |source: &str, fault: &str| {
        let steps = format!(
            r#"{WRITE}, {{ at = "50ms", action = "{fault}", node = "n1" }}, {{ at = "60ms", action = "restart", node = "n1" }},
            {{ at = "70ms", action = "read", client = "Ada" }}"#
        );
        outcomes(&played(scenario(source, SILENT, &steps), 100))[1]
    };
    let unsynced = REPLICATED.replace("node.sync();", "");
    assert_eq!(found(REPLICATED, "crash-unsynced"), Outcome::Read(Some(Value(1))));
    assert_eq!(found(&unsynced, "crash"), Outcome::Read(Some(Value(1))));
    assert_eq!(found(&unsynced, "crash-unsynced"), Outcome::Read(None));
    assert_eq!(found(REPLICATED, "wipe"), Outcome::Read(None));
}

#[test]
#[ignore = "needs Node"]
fn a_lost_write_is_reported_although_the_simulator_cannot_count_it() {
    let steps = format!(
        r#"{WRITE}, {{ at = "50ms", action = "crash-unsynced", node = "n1" }}, {{ at = "50ms", action = "crash-unsynced", node = "n2" }},
        {{ at = "60ms", action = "restart", node = "n1" }}, {{ at = "60ms", action = "restart", node = "n2" }}"#
    );
    let mut session = played(scenario(&REPLICATED.replace("node.sync();", ""), SILENT, &steps), 3_000);
    let (_, verdict) = session.check_results().iter().find(|(name, _)| *name == "no-lost-writes").unwrap();
    assert!(matches!(verdict, Verdict::Broken(_)), "{verdict:?}");
    assert!(session.expectation("no-lost-writes").contains("the script aims for durability"));
    assert!(session.metrics().get("thrown_away_writes").is_none());
}

#[test]
#[ignore = "slow"]
fn the_replicas_of_a_script_without_a_store_are_not_checked() {
    let mut session = played(scenario(&REPLICATED.replace("node.store", "node.disk"), SILENT, WRITE), 3_000);
    let unknown =
        session.check_results().iter().filter(|(_, verdict)| matches!(verdict, Verdict::Unknown(_)));
    assert_eq!(unknown.map(|(name, _)| *name).collect::<Vec<_>>(), ["no-lost-writes", "converges"]);
}

#[test]
#[ignore = "needs Node"]
fn the_views_and_metrics_follow_the_store() {
    let mut session = played(scenario(REPLICATED, SILENT, WRITE), 100);
    assert_eq!(session.supported_calls(), [CallKind::Read, CallKind::Write]);
    assert_eq!(session.cluster().view(NodeId(1)).keys[0].value, Value(1));
    let inspection = session.inspect(NodeId(1));
    assert_eq!(inspection.fields, [("label", "has v1".to_owned())]);
    assert_eq!(inspection.tables[0].rows, [["k1", r#"{"value":v1}"#, "no"]]);
    let everywhere = session.metrics().value("visible_everywhere.p99_ms").unwrap();
    assert!((10.0..11.0).contains(&everywhere), "{everywhere}");
}

#[test]
#[ignore = "needs Node"]
fn a_byzantine_node_forges_the_values_in_a_script_s_messages() {
    let mut session = played(scenario(REPLICATED, SILENT, WRITE), 0);
    session.edit().act(Action::Lie(NodeId(0), Some(Lie::WrongValues))).unwrap();
    session.advance(at(100), u64::MAX);
    assert_eq!(session.cluster().view(NodeId(1)).keys[0].value, Value::forged(NodeId(0)));
}

#[test]
#[ignore = "needs Node"]
fn a_counter_can_be_negative_and_other_requests_are_refused() {
    let source = r#"let sum = 0;
        node.serve("add", (request) => { sum += request.amount; request.reply(); });
        node.serve("read", (request) => request.reply(sum));"#;
    let steps = r#"{ at = "1ms", action = "read", client = "Ada" }, { at = "5ms", action = "add", client = "Ada", amount = -4 },
        { at = "10ms", action = "read", client = "Ada" }, { at = "15ms", action = "delete", client = "Ada" }"#;
    let outcomes = outcomes(&played(scenario(source, SILENT, steps), 100));
    assert_eq!(
        outcomes[..3],
        [Outcome::Read(None), Outcome::Written, Outcome::Read(Some(Value(-4i64 as u64)))]
    );
    assert!(matches!(outcomes[3], Outcome::Refused(_)));
}

#[test]
#[ignore = "needs Node"]
fn an_invalid_scenario_says_what_is_wrong() {
    let valid = scenario(
        REPLICATED,
        SILENT,
        r#"{ at = "1ms", action = "drop-message", from = "n1", to = "n2", kind = "copy" }"#,
    );
    let problem = |from: &str, to: &str| {
        text::parse(&text::write(&valid).replace(from, to)).unwrap_err()[0].to_string()
    };
    assert!(problem(r#"kind = "copy""#, r#"kind = "put""#).contains("copy or copy (reply)"));
    assert!(problem("api = 1", "api = 2").contains("protocol.api"));
    assert!(problem("source =", "code =").contains("source"));
    assert!(problem(r#"name = "script""#, r#"name = "raft""#).contains("raft"));
    let too_long = build(&with_source(valid, " ".repeat(20_000))).err().unwrap();
    assert_eq!(too_long[0].field, "protocol.source");
}
