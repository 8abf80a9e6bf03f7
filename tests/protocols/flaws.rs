//! Deliberate flaws as settings of a scenario, and the flaw `wall-clock-timers`.

use netsplit_protocols::{ALL, primary_backup, raft};
use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_scenario::link::{self, SharedRun};
use netsplit_sim::history::Outcome;
use netsplit_sim::ids::{Key, NodeId};
use netsplit_sim::protocol::Described;
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;

const NODES: &str = r#"nodes = [{ name = "a" }, { name = "b", x_km = 200 }, { name = "c", y_km = 300 }]"#;
const FAILOVER: &str = r#"name = "primary-backup", failover = "automatic""#;
const WALL_CLOCK: &str = "wall-clock-timers";
const HOUR_MS: i64 = 3_600_000;

fn ms(ms: u64) -> Time {
    Time::ZERO + Span::from_ms(ms)
}

fn played(scenario: &str, until_ms: u64) -> Session {
    let scenario = text::parse(&format!("{NODES}\n{scenario}")).expect("a scenario");
    let mut session = Session::new(scenario).expect("valid");
    session.advance(ms(until_ms), u64::MAX);
    session
}

/// When node b made this note.
fn noted_by_b(session: &Session, note: impl Described) -> Vec<Time> {
    let events = session.cluster().trace().kept().iter();
    let noted = events.filter(|event| event.kind == EventKind::Noted { node: NodeId(1), note: note.kind() });
    noted.map(|event| event.at).collect()
}

/// A scenario in which b's clock jumps.
fn clock_step(protocol: &str, flaw: &str, at_ms: u64, ahead_ms: i64) -> String {
    format!(
        r#"protocol = {{ {protocol}, flaw = "{flaw}" }}
        script = [{{ at = "{at_ms}ms", action = "clock", node = "b", ahead_ms = {ahead_ms} }}]"#
    )
}

#[test]
fn a_clock_step_changes_nothing_in_a_correct_failure_detector() {
    for detector in ["timeout", "phi"] {
        let protocol = format!(r#"{FAILOVER}, detector = "{detector}""#);
        for at_ms in (1_000..1_050).step_by(7) {
            let hash = |ahead_ms| played(&clock_step(&protocol, "none", at_ms, ahead_ms), 2_000).hash();
            assert_eq!([hash(HOUR_MS), hash(-HOUR_MS)], [hash(0); 2], "{detector}, {at_ms} ms");
        }
    }
}

#[test]
fn with_wall_clock_timers_a_step_forward_causes_an_immediate_suspicion() {
    let mut session = played(&clock_step(FAILOVER, WALL_CLOCK, 1_020, HOUR_MS), 1_021);
    assert_eq!(noted_by_b(&session, primary_backup::Note::Suspects), [ms(1_020); 2]);
    let lanes = |session: &Session| {
        [0, 1, 2].map(|node| session.cluster().lane(NodeId(node), Key(0)).caption.map(|one| one.text))
    };
    assert_eq!(lanes(&session), [None, Some("suspects n1".to_owned()), None]);
    session.advance(ms(1_100), u64::MAX);
    assert_eq!(lanes(&session), [None, None, None], "the next heartbeat ends the suspicion");
}

#[test]
fn with_wall_clock_timers_a_step_moves_the_next_timer_by_the_same_amount() {
    let next_timer = |ahead_ms| {
        let session = played(&clock_step(FAILOVER, WALL_CLOCK, 1_020, ahead_ms), 2_000);
        let mut events = session.cluster().trace().kept().iter().filter(|event| event.at >= ms(1_020));
        events
            .find(|event| matches!(event.kind, EventKind::TimerFired { node: NodeId(1), .. }))
            .map(|one| one.at)
    };
    assert_eq!([0, 10, -400].map(next_timer), [1_050, 1_040, 1_450].map(|at| Some(ms(at))));
    assert_eq!(next_timer(-HOUR_MS), None);
}

#[test]
fn a_flaw_that_is_switched_on_during_a_run_reaches_the_shards() {
    let notes_at_the_step = |flaw| {
        let scenario = format!(
            r#"protocol = {{ {FAILOVER} }}
            partitioning = {{ scheme = "ring", replicas = 3 }}
            script = [
                {{ at = "500ms", {} }},
                {{ at = "1020ms", action = "clock", node = "b", ahead_ms = {HOUR_MS} }},
            ]"#,
            set_flaw(500, flaw).1
        );
        let session = played(&scenario, 1_021);
        assert_eq!(session.flaw_so_far().map_or("none", |one| one.id), flaw);
        let events = session.cluster().trace().kept().iter();
        events.filter(|event| event.at == ms(1_020) && matches!(event.kind, EventKind::Noted { .. })).count()
    };
    assert!(notes_at_the_step("none") == 0 && notes_at_the_step(WALL_CLOCK) > 0);
}

#[test]
fn with_wall_clock_timers_a_step_forward_starts_a_raft_election() {
    // b's timeouts are too long to win the first election. The jitter is 0, because its timer starts only after the step.
    let stands = |flaw| {
        let scenario = format!(
            r#"protocol = {{ name = "raft", prevote = "off", flaw = "{flaw}" }}
            script = [
                {{ at = "0ms", action = "configure", node = "b", parameters = {{ timeout = "5s", spread = "0ms" }} }},
                {{ at = "0ms", action = "crash", node = "b" }},
                {{ at = "1ms", action = "restart", node = "b" }},
                {{ at = "1020ms", action = "clock", node = "b", ahead_ms = {HOUR_MS} }},
            ]"#
        );
        noted_by_b(&played(&scenario, 1_100), raft::Note::BecameCandidate)
    };
    assert_eq!((stands("none"), stands(WALL_CLOCK)), (vec![], vec![ms(1_020)]));
}

/// A step that sets the flaw, and its time in milliseconds.
fn set_flaw(at_ms: u64, flaw: &str) -> (u64, String) {
    (at_ms, format!(r#"action = "configure", parameters = {{ flaw = "{flaw}" }}"#))
}

/// Plays 3 s. A single node acknowledges a write at 1 s, and loses everything that it hasn't flushed at 2 s.
fn unsynced_crash(flaw: &str, more_steps: &[(u64, String)]) -> Session {
    let mut steps = more_steps.to_vec();
    steps.push((1_000, r#"action = "write", client = "u", value = 7"#.to_owned()));
    steps.push((2_000, r#"action = "crash-unsynced", node = "a""#.to_owned()));
    steps.sort();
    let steps: Vec<String> = steps.iter().map(|(at, step)| format!("{{ at_ms = {at}, {step} }}")).collect();
    let scenario = format!(
        r#"protocol = {{ name = "single", flaw = "{flaw}" }}
        clients = [{{ name = "u", pace = {{ kind = "silent" }} }}]
        script = [{}]"#,
        steps.join(", ")
    );
    played(&scenario, 3_000)
}

#[test]
fn a_flaw_can_be_switched_during_a_run_and_the_violation_is_attributed_to_it() {
    let flaw = "answers-before-sync";
    let title = "acknowledges before flushing to disk";
    for (at_start, steps, is_lost, is_on) in [
        ("none", vec![], false, false),
        (flaw, vec![], true, true),
        ("none", vec![set_flaw(500, flaw)], true, true),
        (flaw, vec![set_flaw(500, "none")], false, false),
        ("none", vec![set_flaw(500, flaw), set_flaw(1_500, "none")], true, false),
    ] {
        let mut session = unsynced_crash(at_start, &steps);
        assert_eq!(session.lost_writes().discarded.len(), usize::from(is_lost), "{at_start}, {steps:?}");
        assert_eq!(session.flaw(), is_on.then_some(title), "{at_start}, {steps:?}");
        assert!(session.guarantee_status()("no-lost-writes").0, "the usual guarantees are still checked");
        let expectation = session.expectation("no-lost-writes");
        if is_lost {
            assert!(
                expectation.starts_with("This is expected") && expectation.contains(title),
                "{expectation}"
            );
        }
    }
    assert!(unsynced_crash("none", &[]).expectation("no-lost-writes").ends_with("this is a bug."));
    assert_eq!(unsynced_crash("none", &[set_flaw(5_000, flaw)]).flaw_so_far(), None);
}

#[test]
fn every_flaw_survives_a_link_and_never_gets_called_a_bug() {
    for entry in ALL {
        for flaw in entry.profile().flaws {
            let (protocol, id) = ((entry.about)().id, flaw.id);
            let session = played(&format!(r#"protocol = {{ name = "{protocol}", flaw = "{id}" }}"#), 0);
            assert_eq!(session.flaw(), Some(flaw.title));
            for checker in netsplit_checkers::LIVE {
                let text = session.expectation(checker.name);
                assert!(text.starts_with("This is expected") && text.contains(flaw.title), "{text}");
            }
            let shared = SharedRun { scenario: session.scenario().clone(), until: Time::ZERO, hash: None };
            assert_eq!(link::decode(&link::encode(&shared).expect("short")), Ok(shared));
        }
    }
}

#[test]
fn a_node_that_executes_retries_again_loses_writes_only_with_its_disk() {
    let run = r#"protocol = { name = "single", flaw = "applies-retries" }
        clients = [{ name = "c1", home = "a", mix = { write = 1 } }]
        script = [{ at_ms = 1000, action = "wipe", node = "a" }]"#;
    assert_eq!([900, 1_500].map(|until| played(run, until).cluster().losses().is_empty()), [true, false]);
}

#[test]
fn a_compare_and_set_that_succeeds_only_as_a_retry_is_not_lost() {
    let run = r#"protocol = { name = "primary-backup", flaw = "applies-retries" }
        clients = [
            { name = "c1", home = "a", timeout = "500ms", retries = 1, pace = { kind = "silent" } },
            { name = "c2", home = "a", pace = { kind = "silent" } },
        ]
        script = [
            { at_ms = 100, action = "cut-one-way", from = "a", to = "c1" },
            { at_ms = 100, action = "cas", client = "c1", from = 1, to = 2 },
            { at_ms = 300, action = "write", client = "c2", value = 1 },
            { at_ms = 400, action = "heal-all" },
            { at_ms = 1000, action = "wipe", node = "c" },
        ]"#;
    let session = played(run, 2_000);
    assert_eq!(session.cluster().history().operations[0].outcome, Outcome::Swapped);
    assert!(session.cluster().losses().is_empty());
}

#[test]
fn a_failover_loses_a_compare_and_set_whose_retry_was_not_replicated() {
    let run = r#"protocol = { name = "primary-backup", acks = 0, flaw = "applies-retries" }
        clients = [
            { name = "c1", home = "a", timeout = "500ms", retries = 1, pace = { kind = "silent" } },
            { name = "c2", home = "a", pace = { kind = "silent" } },
        ]
        script = [
            { at_ms = 100, action = "cut-one-way", from = "a", to = "c1" },
            { at_ms = 100, action = "cas", client = "c1", from = 1, to = 2 },
            { at_ms = 300, action = "write", client = "c2", value = 1 },
            { at_ms = 400, action = "heal-all" },
            { at_ms = 450, action = "drop-message", from = "a", to = "b", kind = "Append", every = true },
            { at_ms = 450, action = "isolate", site = "c" },
            { at_ms = 800, action = "cut", between = ["a", "b"] },
            { at_ms = 1000, action = "command", command = "force", node = "b" },
            { at_ms = 1500, action = "heal-all" },
        ]"#;
    let session = played(run, 4_000);
    assert_eq!(session.cluster().history().operations[0].outcome, Outcome::Swapped);
    assert_eq!(session.cluster().losses().len(), 1);
}

#[test]
#[ignore = "slow"]
fn a_shard_that_moves_with_uncommitted_retries_keeps_accepting_writes() {
    let run = r#"keys = 1
        protocol = { name = "primary-backup", acks = 1, flaw = "applies-retries" }
        partitioning = { scheme = "directory", replicas = 2, blocks = [{ first = 1, owners = ["a", "b"] }] }
        network = { duplicate = 1 }
        links = [{ between = ["a", "b"], round_trip_ms = 300 }]
        clients = [
            { name = "c1", home = "a", mix = { write = 1 }, retries = 0, operations = 2500, pace = { kind = "open", per_second = 2500 } },
            { name = "c2", home = "c", pace = { kind = "silent" } },
        ]
        script = [
            { at_ms = 300, action = "cut", between = ["a", "b"] },
            { at_ms = 1500, action = "assign", key = 1, owners = ["c", "b"] },
            { at_ms = 2500, action = "heal-all" },
            { at_ms = 8000, action = "write", client = "c2", key = 1 },
        ]"#;
    let session = played(run, 10_000);
    assert_eq!(session.cluster().history().operations.last().expect("a write").outcome, Outcome::Written);
}
