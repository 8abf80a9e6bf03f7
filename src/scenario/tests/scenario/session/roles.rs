//! Tests the steps that name `leader` or `old-leader` in place of a node.

use std::collections::BTreeSet;

use netsplit_scenario::describe::fault_spans::fault_spans;
use netsplit_scenario::format::text;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::action::Action;
use netsplit_sim::frame::{Frame, Status};
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::{Span, Time};

const RAFT: &str = r#"name = "raft""#;
const PRIMARY: &str = r#"name = "primary-backup""#;
const FAILOVER: &str = r#"{ at = "1s", action = "crash", node = "leader" },
    { at = "2s", action = "restart", node = "old-leader" },
    { at = "3s", action = "set-link", between = ["leader", "c1"], loss = 0.5 },
    { at = "3s", action = "configure", node = "leader", parameters = { heartbeat_ms = 20 } },
    { at = "3.5s", action = "configure", parameters = { snapshot = 50 } },
    { at = "3.5s", action = "slow-disk", node = "old-leader", delay = "5ms" },
    { at = "4s", action = "isolate", site = "leader" }"#;

fn file(protocol: &str, script: &str) -> String {
    format!(
        r#"protocol = {{ {protocol} }}
nodes = [{{ name = "n1" }}, {{ name = "n2", x_km = 500 }}, {{ name = "n3", y_km = 500 }}]
clients = [{{ name = "c1" }}]
script = [{script}]"#
    )
}

fn scenario(protocol: &str, script: &str) -> Scenario {
    text::parse(&file(protocol, script)).expect("valid")
}

fn at(ms: u64) -> Time {
    Time::ZERO + Span::from_ms(ms)
}

fn played(scenario: Scenario, ms: u64) -> Session {
    let mut session = Session::new(scenario).expect("valid");
    session.seek(at(ms), u64::MAX);
    session
}

fn frame(session: &Session) -> Frame {
    let mut frame = Frame::default();
    session.frame(&mut frame);
    frame
}

fn descriptions(session: &Session) -> Vec<String> {
    (0..session.scenario().script.len()).map(|step| session.describe_step(step)).collect()
}

#[test]
fn the_leader_is_the_node_that_leads_in_this_run() {
    let mut crashed = BTreeSet::new();
    for seed in 1..=8 {
        let mut session = played(Scenario { seed, ..scenario(RAFT, FAILOVER) }, 999);
        assert_eq!(session.describe_step(0), "crashed the leader");
        let leader = frame(&session).leader().expect("one was elected");
        let name = session.names().node(leader).to_owned();
        session.seek(at(1_000), u64::MAX);
        assert_eq!(frame(&session).nodes[leader.index()].status, Status::Down);
        let span = &fault_spans(&session.played_scenario())[1];
        assert_eq!((&span.text, span.from, span.to), (&format!("{name} down"), at(1_000), at(2_000)));
        session.seek(at(2_000), u64::MAX);
        assert_eq!(frame(&session).nodes[leader.index()].status, Status::Up);
        assert_eq!(
            descriptions(&session)[..2],
            [format!("crashed leader {name}"), format!("restarted {name}")]
        );
        crashed.insert(leader);
    }
    assert!(crashed.len() > 1, "the seed decides who leads");
}

#[test]
fn a_run_with_roles_equals_the_run_that_names_their_nodes() {
    let session = played(scenario(RAFT, FAILOVER), 5_000);
    let named = session.played_scenario().into_owned();
    assert!(named.script.iter().all(|step| step.action.roles().is_empty()));
    let other = played(named, 5_000);
    assert_eq!(other.hash(), session.hash());
    assert_eq!(frame(&other).links, frame(&session).links);
    let parameters: BTreeSet<Vec<u64>> = (0..3).map(|node| session.parameters(NodeId(node))).collect();
    assert_eq!(parameters.len(), 2, "the later change for all nodes keeps the leader's own setting");
}

#[test]
fn roles_survive_files_links_seeking_and_undo() {
    let original = scenario(RAFT, FAILOVER);
    assert_eq!(text::parse(&text::write(&original)).expect("valid"), original);
    let mut session = played(original.clone(), 5_000);
    let (hash, described) = (session.hash(), descriptions(&session));
    let (mut opened, until, linked) = Session::open(&session.link().expect("short")).expect("valid");
    opened.seek(until, u64::MAX);
    assert_eq!((opened.scenario(), opened.hash(), linked), (&original, hash, Some(hash)));
    // An earlier crash changes which node leads, and a later one must leave the earlier steps as they were.
    for ms in [700, 3_200, 4_900] {
        session.seek(at(ms), u64::MAX);
        let leader = frame(&session).leader().expect("one leads");
        session.edit().act(Action::Crash(leader)).expect("valid");
        session.seek(at(5_000), u64::MAX);
        let fresh = played(session.scenario().clone(), 5_000);
        assert_eq!((session.hash(), descriptions(&session)), (fresh.hash(), descriptions(&fresh)));
        assert_ne!(session.hash(), hash);
        assert!(session.edit().undo());
        session.resume(u64::MAX);
        assert_eq!((session.hash(), &descriptions(&session)), (hash, &described), "{ms}");
        assert_eq!(session.played_scenario(), opened.played_scenario());
    }
}

#[test]
fn a_step_whose_node_is_unknown_is_skipped_and_says_why() {
    let script = r#"{ at = "1s", action = "restart", node = "old-leader" },
        { at = "2s", action = "cut", between = ["leader", "n1"] },
        { at = "3s", action = "crash", node = "leader" },
        { at = "4s", action = "wipe", node = "leader" },
        { at = "5s", action = "restart", node = "old-leader" }"#;
    let session = played(scenario(PRIMARY, script), 6_000);
    let expected = [
        "skipped “Restart the old leader”, because no earlier step had found a leader",
        "skipped “Cut the leader–n1”, because it would name n1 twice",
        "crashed leader n1",
        "skipped “Wipe the leader”, because there was no leader",
        "restarted n1",
    ];
    assert_eq!(descriptions(&session), expected);
    assert_eq!(session.skipped_steps().collect::<Vec<_>>(), [0, 1, 3]);
    assert!(session.cluster().wipes().is_empty());
}

#[test]
fn of_two_leaders_the_newer_term_wins_and_otherwise_the_first_node() {
    let script = r#"{ at = "1s", action = "partition", groups = [["leader"], ["n1", "n2", "n3"]] },
        { at = "2s", action = "command", command = "force", node = "n2" },
        { at = "3s", action = "pause", node = "leader" }"#;
    for (epochs, leader) in [("on", "n2"), ("off", "n1")] {
        let session = played(scenario(&format!("{PRIMARY}, epochs = \"{epochs}\""), script), 3_000);
        assert_eq!(frame(&session).nodes.iter().filter(|node| node.replica.leads).count(), 2);
        assert_eq!(session.describe_step(0), "partitioned the network: leader n1 | n2, n3");
        assert_eq!(session.describe_step(2), format!("paused leader {leader}"));
    }
}

#[test]
fn a_role_that_can_never_be_found_is_rejected() {
    let crash = r#"{ at = "1s", action = "crash", node = "leader" }"#;
    for (file, expected) in [
        (file(r#"name = "quorum""#, crash), "line 4: script[1]: quorum has no leader"),
        (file(RAFT, crash) + "\npartitioning = { scheme = \"ring\" }", "no single leader"),
        (file(RAFT, &crash.replace("crash", "restart")), "write \"old-leader\""),
        (file(RAFT, &crash.replace("leader", "Primary")), "did you mean \"leader\"?"),
        (file(RAFT, "").replace("\"c1\"", "\"c1\", home = \"leader\""), "only a script step can name"),
    ] {
        let problem = text::parse(&file).expect_err(expected)[0].to_string();
        assert!(problem.contains(expected), "{problem}");
    }
    let (other, dropped) = scenario(RAFT, crash).with_protocol("quorum");
    assert_eq!((other.script.len(), dropped.len()), (0, 1));
    assert_eq!(scenario(RAFT, crash).with_protocol("primary-backup").0.script.len(), 1);
}

#[test]
fn a_node_named_leader_keeps_its_name() {
    let file = file(PRIMARY, r#"{ at = "1s", action = "crash", node = "leader" }"#).replace("n3", "leader");
    let session = played(text::parse(&file).expect("valid"), 1_000);
    let statuses: Vec<Status> = frame(&session).nodes.iter().map(|node| node.status).collect();
    assert_eq!(statuses, [Status::Up, Status::Up, Status::Down]);
}

#[test]
fn a_transfer_is_described_by_its_target() {
    for target in ["n1", "n2", "n3"] {
        let step = format!(
            r#"{{ at = "1s", action = "command", command = "transfer", node = "{target}", target = "{target}" }}"#
        );
        let session = played(scenario(RAFT, &step), 2_000);
        assert_eq!(frame(&session).leader().map(|node| session.names().node(node)), Some(target));
        assert_eq!(session.describe_step(0).matches(target).count(), 1, "{}", session.describe_step(0));
    }
}

#[test]
fn a_slow_disk_delays_writes_until_it_is_restored() {
    let script = r#"{ at = "1s", action = "slow-disk", node = "leader", delay = "40ms" },
        { at = "2s", action = "slow-disk", node = "old-leader", delay_ms = 0 }"#;
    let mut session = played(scenario(r#"name = "single""#, script), 3_000);
    assert_eq!(
        descriptions(&session),
        ["slowed leader n1’s disk by 40.0 ms per flush", "put n1’s disk back to normal speed"]
    );
    let mut value = |name: &str, from: u64| {
        let metrics = session.metrics().window(at(from + 100), at(from + 1_000));
        metrics.iter().find(|metric| metric.name == name).and_then(|metric| metric.value).expect(name)
    };
    let normal = value("write.p50_ms", 0);
    assert!((value("write.p50_ms", 1_000) - normal - 40.0).abs() < 1e-6);
    assert_eq!((value("read.p50_ms", 1_000), value("write.p50_ms", 2_000)), (normal, normal));
    assert_eq!(value("utilisation.n1", 1_000), 0.0, "no worker waits for a shared flush");
}

#[test]
fn a_slowdown_is_skipped_if_the_node_has_no_time_to_multiply() {
    let script = r#"{ at = "1s", action = "slow-disk", node = "n1", delay = "5ms" },
        { at = "1s", action = "slow", node = "leader", times = 3 },
        { at = "2s", action = "slow", node = "n2", times = 4 },
        { at = "2s", action = "slow", node = "n3", times = 5 }"#;
    let mut scenario = scenario(PRIMARY, script);
    scenario.nodes[1].fsync = Span::from_ms(1);
    let mut session = played(scenario, 3_000);
    let reason = "has no service time or flush time to multiply";
    assert_eq!(session.describe_step(1), format!("skipped “Slow the leader”, because n1 {reason}"));
    assert_eq!(session.describe_step(2), "made n2 4 times slower");
    assert_eq!(session.describe_step(3), format!("skipped “Slow n3”, because n3 {reason}"));
    for (ms, skipped) in [(3_000, &[1, 3][..]), (500, &[]), (2_500, &[1, 3])] {
        session.seek(at(ms), u64::MAX);
        assert_eq!(session.skipped_steps().collect::<Vec<_>>(), skipped);
    }
    assert_eq!(frame(&session).nodes.iter().map(|node| node.slow).collect::<Vec<_>>(), [1, 4, 1]);
}
