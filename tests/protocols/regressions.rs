//! The smallest runs that once showed a bug in a protocol or in the clients.

use netsplit_protocols::primary_backup::Note;
use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::history::{CallKind, Outcome};
use netsplit_sim::ids::{ClientId, Key, NodeId, Value};
use netsplit_sim::protocol::Described;
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::{Event, EventKind};
use netsplit_tests::leader_killer::leader;
use netsplit_tests::scripted::{lanes, violation};

fn run(scenario: &str, seconds: u64) -> Session {
    let mut session = Session::new(text::parse(scenario).expect("a scenario")).expect("valid");
    session.advance(Time::ZERO + Span::from_s(seconds), u64::MAX);
    session
}

fn written(session: &Session) -> usize {
    session.cluster().history().operations.iter().filter(|one| one.outcome == Outcome::Written).count()
}

fn leader_and_epoch(session: &Session) -> (&str, u64) {
    let (node, epoch) = leader(session.cluster()).expect("a leader");
    (session.name_of(node.into()), epoch.expect("an epoch"))
}

#[test]
fn an_old_primary_that_returns_from_far_away_deposes_nobody() {
    let mut session = run(
        r#"keys = 20
        protocol = { name = "primary-backup", acks = 0, failover = "automatic", suspect_after = "1s" }
        nodes = [{ name = "east" }, { name = "west", x_km = 12000 }, { name = "witness", x_km = 200 }]
        clients = [{ name = "app", x_km = 12000, home = "west", starts = "3s", mix = { write = 1 }, pace = { kind = "closed", think_ms = 5 } }]
        script = [{ at = "500ms", action = "isolate", site = "east" }, { at = "5s", action = "heal-all" }]"#,
        8,
    );
    assert_eq!(leader_and_epoch(&session), ("west", 1));
    assert_eq!(session.lost_writes().discarded, []);
}

#[test]
fn one_cut_link_starts_no_election() {
    let session = run(
        r#"protocol = { name = "primary-backup", acks = 1, failover = "automatic" }
        nodes = [{ name = "a" }, { name = "b", x_km = 3000 }, { name = "hub", x_km = 1500, y_km = 9000 }]
        clients = [{ name = "app", home = "a", starts = "1s", mix = { write = 1 }, pace = { kind = "closed", think_ms = 50 } }]
        script = [{ at = "400ms", action = "cut", between = ["a", "b"] }]"#,
        5,
    );
    assert_eq!(leader_and_epoch(&session), ("a", 0));
    assert!(written(&session) > 20, "{}", written(&session));
}

#[test]
fn a_client_keeps_the_leader_until_a_request_times_out() {
    let session = run(
        r#"protocol = { name = "primary-backup", routing = "redirect" }
        nodes = [{ name = "n1" }, { name = "n2", x_km = 500 }, { name = "n3", y_km = 500 }]
        clients = [{ name = "app", home = "n2", timeout = "200ms", mix = { write = 1 }, pace = { kind = "closed", think_ms = 50 } }]
        script = [
            { at = "2s", action = "crash", node = "n1" },
            { at = "2.1s", action = "command", node = "n3", command = "promote" },
        ]"#,
        4,
    );
    let redirects = |session: &Session| {
        let events = session.cluster().trace().kept().iter();
        events.filter(|event| matches!(event.kind, EventKind::Retried { .. })).count()
    };
    assert_eq!(redirects(&session), 2, "once to n1, and once to n3");
}

#[test]
fn phi_accrual_trusts_healthy_nodes_after_a_long_pause() {
    let session = run(
        r#"protocol = { name = "primary-backup", failover = "automatic", detector = "phi" }
        nodes = [{ name = "n1" }, { name = "n2", x_km = 500 }]
        script = [{ at = "1s", action = "pause", node = "n2" }, { at = "8s", action = "resume", node = "n2" }]"#,
        12,
    );
    let late_alarms = |session: &Session| {
        let late = session.cluster().trace().kept().iter().filter(|event| event.at.0 > Span::from_s(9).0);
        late.filter(
            |event| matches!(event.kind, EventKind::Noted { note, .. } if note == Note::Suspects.kind()),
        )
        .count()
    };
    assert_eq!(late_alarms(&session), 0);
}

#[test]
fn a_candidate_takes_over_even_if_the_log_that_it_is_fetching_is_wiped() {
    // n2 is 50 ms from n3. It gets n3's vote at 2.10 s, and its request for n3's log arrives at 2.15 s.
    let scenario = r#"protocol = { name = "primary-backup", acks = 1, failover = "automatic" }
        nodes = [{ name = "n1" }, { name = "n2", x_km = 10000 }, { name = "n3", x_km = 100 }]
        clients = [{ name = "app", home = "n1", mix = { write = 1 }, pace = { kind = "closed", think_ms = 50 } }]
        script = [
            { at = "1s", action = "cut", between = ["n1", "n2"] },
            { at = "2s", action = "crash", node = "n1" },
            { at = "2s", action = "command", node = "n2", command = "promote" },
            { at = "2.13s", action = "wipe", node = "n3" },
            { at = "2.14s", action = "restart", node = "n3" },
        ]"#;
    let session = run(scenario, 8);
    assert_eq!(leader_and_epoch(&session), ("n2", 1));
}

#[test]
fn a_duplicate_of_a_released_grant_does_not_give_the_lock_two_holders() {
    // Ada releases the lock at 204 ms, and Bo holds it from 206 to 308 ms. Her old grant arrives again at 226 ms.
    let scenario = r#"protocol = { name = "lock", lease_ms = 5000, work_ms = 1 }
        network = { base_ms = 1 }
        nodes = [{ name = "Storage" }, { name = "Locks" }, { name = "Ada" }, { name = "Bo" }]
        links = [{ between = ["Locks", "Ada"], base_ms = 100 }]
        clients = [
            { name = "a1", home = "Ada", pace = { kind = "silent" } },
            { name = "a2", home = "Ada", pace = { kind = "silent" } },
            { name = "b", home = "Bo", pace = { kind = "silent" } },
        ]
        script = [
            { at_ms = 0, action = "duplicate-message", from = "Locks", to = "Ada", kind = "Grant" },
            { at_ms = 0, action = "write", client = "a1", value = 1 },
            { at_ms = 150, action = "set-link", between = ["Locks", "Ada"], base_ms = 1 },
            { at_ms = 150, action = "configure", node = "Bo", parameters = { work_ms = 100 } },
            { at_ms = 160, action = "write", client = "b", value = 2 },
            { at_ms = 210, action = "write", client = "a2", value = 3 },
        ]"#;
    let mut session = run(scenario, 1);
    assert_eq!(violation(&mut session, "mutual-exclusion"), None);
    let is_stored = |event: &&Event| matches!(event.kind, EventKind::Visible { .. });
    let stored = session.cluster().trace().kept().iter().filter(is_stored);
    assert_eq!(stored.map(|event| event.at.as_ms() as u64).collect::<Vec<_>>(), [203, 307, 312]);
}

#[test]
fn a_duplicated_request_is_one_sale() {
    let scenario = r#"protocol = { name = "broadcast", delivery = "total", apply = "set", query = "unsold-after-closing" }
        nodes = [{ name = "n1" }, { name = "n2" }, { name = "n3" }]
        network = { base_ms = 10 }
        clients = [{ name = "c1", home = "n2", pace = { kind = "silent" } }]
        script = [
            { at_ms = 0, action = "duplicate-message", from = "c1", to = "n2", kind = "request" },
            { at_ms = 10, action = "write", client = "c1", value = 3 },
            { at_ms = 100, action = "command", node = "n1", command = "ask" },
            { at_ms = 150, action = "configure", parameters = { delivery = "fifo" } },
            { at_ms = 200, action = "command", node = "n1", command = "close" },
            { at_ms = 200, action = "command", node = "n2", command = "close" },
            { at_ms = 200, action = "command", node = "n3", command = "close" },
        ]"#;
    assert_eq!(lanes(&run(scenario, 1))[0], "yes: seat 7 unsold");
}

#[test]
fn a_limit_of_zero_operations_is_no_limit() {
    let scenario = r#"protocol = { name = "single" }
        nodes = [{ name = "n1" }]
        clients = [{ name = "c1", operations = 0 }]"#;
    let session = run(scenario, 1);
    assert_eq!(session.hash(), run(&scenario.replace(", operations = 0", ""), 1).hash());
    assert!(!session.cluster().history().operations.is_empty());
}

#[test]
fn a_locks_worker_executes_additions() {
    let scenario = r#"protocol = { name = "lock" }
        nodes = [{ name = "n1" }, { name = "n2", x_km = 500 }, { name = "n3", y_km = 500 }]
        clients = [{ name = "c1", home = "n3", mix = { read = 1, write = 1, add = 1, cas = 1 }, pace = { kind = "open", per_second = 100 } }]"#;
    let session = run(scenario, 1);
    let mut operations = session.cluster().history().operations.iter();
    assert!(operations.any(|one| one.call.kind() == CallKind::Add && one.outcome.is_success()));
    assert!(session.supported_calls().contains(&CallKind::Add));
}

#[test]
fn a_failed_shard_drives_no_client_from_a_healthy_node() {
    let scenario = r#"keys = 12
        protocol = { name = "single" }
        partitioning = { scheme = "range", replicas = 1 }
        nodes = [{ name = "n1" }, { name = "n2" }, { name = "n3" }]
        clients = [{ name = "Ada", home = "n1", failover = true, timeout = "500ms", pace = { kind = "open", per_second = 50 } }]
        script = [{ at = "1s", action = "crash", node = "n3" }]"#;
    let session = run(scenario, 4);
    assert!(session.cluster().history().operations.iter().all(|one| one.node == Some(NodeId(0))));
}

#[test]
fn a_restarted_primary_ignores_confirmations_from_before_its_crash() {
    let scenario = r#"protocol = { name = "primary-backup", acks = 1, failover = "automatic" }
        nodes = [{ name = "n1" }, { name = "n2" }, { name = "n3" }]
        clients = [{ name = "c1", home = "n1", pace = { kind = "silent" } }, { name = "c2", home = "n2", pace = { kind = "silent" } }]
        script = [
            { at = "100ms", action = "write", client = "c1" },
            { at = "500ms", action = "delay-message", from = "n2", to = "n1", kind = "Confirmed", delay = "5012ms" },
            { at = "500ms", action = "read", client = "c1" },
            { at = "520ms", action = "crash", node = "n1" },
            { at = "4s", action = "write", client = "c2" },
            { at = "5s", action = "cut-one-way", from = "n1", to = "n2" },
            { at = "5s", action = "cut-one-way", from = "n1", to = "n3" },
            { at = "5510ms", action = "restart", node = "n1" },
            { at = "5511ms", action = "read", client = "c1" },
        ]"#;
    assert!(!run(scenario, 7).cluster().history().operations[3].outcome.is_success());
}

#[test]
fn a_spare_raft_node_sends_no_client_to_a_crashed_member() {
    let session = run(
        r#"protocol = { name = "raft", members = 3, routing = "redirect" }
        nodes = [{ name = "n1" }, { name = "n2" }, { name = "n3" }, { name = "spare" }]
        clients = [{ name = "app", home = "spare", pace = { kind = "silent" } }]
        script = [{ at = "1s", action = "crash", node = "n1" }, { at = "3s", action = "write", client = "app" }]"#,
        4,
    );
    let outcome = |session: &Session| session.cluster().history().operations[0].outcome;
    assert_eq!(outcome(&session), Outcome::Written);
}

fn last_outcome(session: &Session) -> Outcome {
    session.cluster().history().operations.last().expect("a request").outcome
}

#[test]
#[ignore = "slow"]
fn the_quiet_key_moves_with_the_first_key_and_is_not_counted() {
    for scheme in netsplit_protocols::partitioning::ALL.iter().map(|scheme| (scheme.about)().id) {
        for protocol in ["single", "primary-backup", "raft", "quorum", "gossip", "chain"] {
            let scenario = format!(
                r#"keys = 12
                protocol = {{ name = "{protocol}" }}
                partitioning = {{ scheme = "{scheme}", replicas = 2 }}
                nodes = [{{ name = "n1" }}, {{ name = "n2" }}, {{ name = "n3" }}, {{ name = "n4" }}]
                clients = [{{ name = "c1", pace = {{ kind = "silent" }} }}]
                script = [
                    {{ at = "1s", action = "assign", key = 1, owners = ["n1", "n2"] }},
                    {{ at = "3s", action = "write", client = "c1", key = "x" }},
                    {{ at = "4s", action = "write", client = "c1", key = 1 }},
                    {{ at = "5s", action = "assign", key = 1, owners = ["n3", "n4"] }},
                    {{ at = "8s", action = "read", client = "c1", key = "x" }},
                ]"#
            );
            let mut session = run(&scenario, 9);
            assert_eq!(last_outcome(&session), Outcome::Read(Some(Value(1))), "{scheme}, {protocol}");
            assert_eq!(session.lost_writes().discarded, [], "{scheme}, {protocol}");
            let counts = |session: &mut Session| {
                let sharding = session.sharding().expect("it is sharded");
                assert_eq!(sharding.map.owner(Key::QUIET).map(|shard| shard.members[0].0), Some(2));
                (sharding.moved.keys, sharding.nodes.iter().map(|node| node.keys).collect::<Vec<_>>())
            };
            let mut without_x = run(&scenario.replace(r#"key = "x""#, "key = 1"), 9);
            assert_eq!(counts(&mut without_x), counts(&mut session), "{scheme}, {protocol}");
        }
    }
}

#[test]
fn a_single_node_that_applies_retries_keeps_accepting_writes() {
    let session = run(
        r#"protocol = { name = "single", flaw = "applies-retries" }
        nodes = [{ name = "n1" }]
        clients = [{ name = "c1", operations = 600, mix = { write = 1 }, pace = { kind = "closed", think_ms = 1 } }]"#,
        10,
    );
    assert_eq!(written(&session), 600);
}

#[test]
#[ignore = "slow"]
fn a_primary_that_applies_retries_keeps_accepting_writes() {
    let session = run(
        r#"protocol = { name = "primary-backup", flaw = "applies-retries" }
        nodes = [{ name = "n1" }, { name = "n2" }]
        network = { duplicate = 1 }
        clients = [{ name = "c1", operations = 700, mix = { write = 1 }, pace = { kind = "closed", think_ms = 1 } }]"#,
        10,
    );
    assert_eq!(written(&session), 700);
}

#[test]
fn keeping_the_larger_total_loses_no_sequential_increment() {
    let session = run(
        r#"protocol = { name = "gossip", data = "pn-counter", exchange = "pull", flaw = "keeps-larger-total" }
        nodes = [{ name = "n1" }, { name = "n2" }]
        clients = [{ name = "c1", home = "n1", pace = { kind = "silent" } }, { name = "c2", home = "n2", pace = { kind = "silent" } }]
        script = [
            { at = "1s", action = "add", client = "c1", amount = 5 },
            { at = "4s", action = "add", client = "c2", amount = 1 },
            { at = "7s", action = "read", client = "c1" },
        ]"#,
        8,
    );
    assert_eq!(last_outcome(&session), Outcome::Read(Some(Value(6))));
}

/// The percentage of the ended requests from this second on that succeeded.
fn percent_served(session: &Session, from_s: u64) -> usize {
    let all = session.cluster().history().operations.iter();
    let ended = all.filter(|one| one.invoked >= Time::ZERO + Span::from_s(from_s) && one.returned.is_some());
    100 * ended.clone().filter(|one| one.outcome.is_success()).count() / ended.count()
}

#[test]
fn a_client_leaves_a_lossy_link_and_returns_once_it_is_repaired() {
    let scenario = r#"protocol = { name = "quorum" }
        nodes = [{ name = "n1" }, { name = "n2", x_km = 150 }, { name = "n3", y_km = 250 }]
        clients = [{ name = "c1", home = "n1", pace = { kind = "open", per_second = 8 }, timeout_ms = 1500, failover = true }]
        script = [
            { at = "1s", action = "set-link", between = ["c1", "n1"], loss = 0.25 },
            { at = "40s", action = "set-link", between = ["c1", "n1"], loss = 0 },
        ]"#;
    let served = percent_served(&run(scenario, 40), 15);
    assert!(served >= 95, "{served}");
    assert_eq!(run(scenario, 55).cluster().fallback_node(ClientId(0)), None);
}

#[test]
fn a_client_keeps_its_best_lossy_link_but_still_leaves_it_after_a_crash() {
    let scenario = r#"protocol = { name = "quorum" }
        nodes = [{ name = "n1" }, { name = "n2", x_km = 150 }, { name = "n3", y_km = 250 }]
        clients = [{ name = "c1", home = "n1", pace = { kind = "closed", think_ms = 40 }, failover = true }]
        links = [{ between = ["c1", "n1"], loss = 0.1 }, { between = ["c1", "n2"], loss = 0.35 }, { between = ["c1", "n3"], loss = 0.35 }]
        script = [{ at = "60s", action = "crash", node = "n1" }]"#;
    let served = percent_served(&run(scenario, 60), 5);
    assert!(served >= 77, "{served}");
    assert!(percent_served(&run(scenario, 120), 66) >= 25);
}

const DEAD_REPLICA: &str = r#"keys = 30
    nodes = [{ name = "n1" }, { name = "n2" }, { name = "n3" }, { name = "n4" }, { name = "n5" }]
    clients = [{ name = "c1", home = "n1", timeout = "150ms", pace = { kind = "open", per_second = 25 } }]
    script = [{ at = "1s", action = "crash", node = "n3" }, { at = "10s", action = "restart", node = "n3" }]"#;

#[test]
fn a_coordinator_stops_waiting_for_a_dead_replica() {
    for settings in [
        "n = 5, r = 3, w = 3, ask = 'minimum'",
        "n = 3, r = 3, w = 3, sloppy = 'on'",
        "n = 3, r = 2, w = 2, versions = 'vectors'",
    ] {
        let scenario =
            format!("protocol = {{ name = 'quorum', silence = '200ms', {settings} }}\n{DEAD_REPLICA}");
        assert_eq!(percent_served(&run(&scenario, 10), 5), 100, "{settings}");
    }
}

#[test]
fn a_suspected_replica_is_asked_rarely_and_gets_its_hints_and_its_turn_back() {
    let requests = |session: &Session, from_s, to_s| {
        let period = Time::ZERO + Span::from_s(from_s)..Time::ZERO + Span::from_s(to_s);
        let is_it = |event: &&Event| matches!(event.kind, EventKind::Sent { to, .. } if to == NodeId(2).into() && period.contains(&event.at));
        session.cluster().trace().kept().iter().filter(is_it).count()
    };
    let protocol = "name = 'quorum', n = 5, r = 3, w = 3, ask = 'minimum', silence = '200ms'";
    let plain = run(&format!("protocol = {{ {protocol} }}\n{DEAD_REPLICA}"), 15);
    assert!(requests(&plain, 5, 9) <= 8 && requests(&plain, 11, 15) > 25);

    let mut hinted =
        run(&format!("protocol = {{ {protocol}, hints = 'on', repair = 'off' }}\n{DEAD_REPLICA}"), 15);
    let during = |at: Time| (Time::ZERO + Span::from_s(5)..Time::ZERO + Span::from_s(9)).contains(&at);
    let operations = &hinted.cluster().history().operations;
    assert!(
        hinted.cluster().view(NodeId(2)).keys.iter().any(|held| during(operations[held.op.index()].invoked))
    );
    assert!(hinted.lost_writes().discarded.is_empty());
}

#[test]
fn a_refused_change_is_reported_with_its_reason() {
    let scenario = r#"keys = 12
        protocol = { name = "quorum" }
        partitioning = { scheme = "ring", replicas = 3 }
        nodes = [{ name = "n1" }, { name = "n2" }, { name = "n3" }, { name = "n4", spare = true }]
        clients = [{ name = "c1" }]
        script = [{ at = "2s", action = "leave", node = "n2" }, { at = "5s", action = "join", node = "n4" }]"#;
    for (seconds, expected) in [(4, [0.0, 1.0]), (15, [1.0, 0.0])] {
        let mut session = run(scenario, seconds);
        let refusals: Vec<_> = session.refusals().map(|refusal| (refusal.step, refusal.reason)).collect();
        assert_eq!(refusals, [(0, "there would be fewer nodes than replicas per shard")]);
        assert_eq!(
            ["moved.done", "moved.refused"].map(|name| session.metrics().value(name)),
            expected.map(Some)
        );
    }
}

#[test]
fn fallback_nodes_do_not_outrun_a_distant_replica_that_has_the_key() {
    let scenario = r#"protocol = { name = "quorum", n = 3, r = 2, w = 2, sloppy = "on" }
        nodes = [{ name = "n1" }, { name = "n2" }, { name = "n3" }, { name = "n4" }, { name = "n5", x_km = 700 }]
        clients = [{ name = "c1", home = "n3", pace = { kind = "silent" } }]
        script = [
            { at = "1s", action = "write", client = "c1", key = 1 },
            { at = "2s", action = "crash", node = "n1" }, { at = "2s", action = "crash", node = "n2" },
            { at = "3s", action = "read", client = "c1", key = 1 }, { at = "4s", action = "read", client = "c1", key = 1 },
        ]"#;
    assert!(matches!(last_outcome(&run(scenario, 5)), Outcome::Read(Some(_))));
}

#[test]
fn a_sharded_clusters_spare_node_does_nothing_until_it_joins() {
    let scenario = r#"keys = 12
        protocol = { name = "quorum" }
        partitioning = { scheme = "ring", replicas = 3 }
        nodes = [{ name = "n1" }, { name = "n2" }, { name = "n3" }, { name = "n4", spare = true }]
        clients = [{ name = "c1", home = "round-robin" }]
        script = [{ at = "3s", action = "join", node = "n4" }]"#;
    let is_used = |seconds| {
        let session = run(scenario, seconds);
        let is_its =
            |event: &Event| matches!(event.kind, EventKind::Sent { from, .. } if from == NodeId(3).into());
        let is_asked = session.cluster().history().operations.iter().any(|one| one.node == Some(NodeId(3)));
        [session.cluster().trace().kept().iter().any(is_its), is_asked]
    };
    assert_eq!([2, 6].map(is_used), [[false; 2], [true; 2]]);
}

#[test]
fn a_read_does_not_follow_a_writes_redirect_to_a_crashed_primary() {
    let scenario = r#"keys = 4
        protocol = { name = "primary-backup", acks = 0, reads = "any" }
        partitioning = { scheme = "range", replicas = 2, routing = "redirect", blocks = [{ first = 1, owners = ["n4", "n5"] }] }
        nodes = [{ name = "n1" }, { name = "n2" }, { name = "n3" }, { name = "n4" }, { name = "n5" }]
        clients = [{ name = "c1", home = "n1", timeout = "500ms", pace = { kind = "silent" } }]
        script = [
            { at = "1s", action = "write", client = "c1", key = 1 },
            { at = "2s", action = "crash", node = "n4" },
            { at = "8s", action = "read", client = "c1", key = 1 },
        ]"#;
    assert_eq!(last_outcome(&run(scenario, 9)), Outcome::Read(Some(Value(1))));
}

#[test]
fn repeated_crashes_are_not_taken_for_a_lossy_link() {
    let cycle = |index: u64| {
        let [crash, restart] = [2, 5].map(|at| 6 * index + at);
        format!(
            "{{ at = '{crash}s', action = 'crash', node = 'n1' }}, {{ at = '{restart}s', action = 'restart', node = 'n1' }}"
        )
    };
    // The client is slow, so that the 64 attempts that it remembers span several outages.
    let scenario = format!(
        r#"protocol = {{ name = "quorum" }}
        nodes = [{{ name = "n1" }}, {{ name = "n2", x_km = 150 }}, {{ name = "n3", y_km = 250 }}]
        clients = [{{ name = "c1", home = "n1", timeout = "1s", pace = {{ kind = "closed", think_ms = 500 }}, failover = true }}]
        script = [{}]"#,
        (0..8).map(cycle).collect::<Vec<_>>().join(", ")
    );
    let mut session = run(&scenario, 0);
    for (second, node) in (0..8).flat_map(|index| [(6 * index + 5, 1), (6 * index + 8, 0)]) {
        session.advance(Time::ZERO + Span::from_s(second), u64::MAX);
        let last = session.cluster().history().operations.last().expect("a request");
        assert_eq!(last.node, Some(NodeId(node)), "at {second} s");
    }
}

#[test]
#[ignore = "slow"]
fn a_refusal_that_was_never_committed_does_not_count() {
    for seed in 1..=20 {
        let scenario = format!(
            r#"seed = {seed}
            protocol = {{ name = "quorum" }}
            partitioning = {{ scheme = "rendezvous", replicas = 3 }}
            nodes = [{{ name = "n1" }}, {{ name = "n2" }}, {{ name = "n3" }}]
            script = [
                {{ at = "1999ms", action = "isolate", site = "n1" }}, {{ at = "2s", action = "leave", node = "n2" }},
                {{ at = "5s", action = "heal-all" }},
            ]"#
        );
        assert_eq!(run(&scenario, 10).refusals().count(), 1, "seed {seed}");
    }
}

#[test]
fn ranges_stay_at_the_sites_that_have_replicas() {
    for scheme in ["range", "directory"] {
        let scenario = format!(
            r#"keys = 30
            protocol = {{ name = "quorum", r = 1, w = 1 }}
            partitioning = {{ scheme = "{scheme}" }}
            sites = [{{ name = "home", latitude = 0, longitude = 0, replicas = 2 }}, {{ name = "abroad", latitude = 0, longitude = 90 }}]
            nodes = [{{ name = "a", site = "home" }}, {{ name = "b", site = "home" }}, {{ name = "c", site = "abroad" }}]
            clients = [{{ name = "app", site = "home", mix = {{ write = 1 }} }}]
            script = [{{ at = "2s", action = "split", key = 15 }}]"#
        );
        let session = run(&scenario, 10);
        let held = |session: &Session| [0, 1, 2].map(|node| session.cluster().view(NodeId(node)).keys.len());
        let [a, b, c] = held(&session);
        assert!(a > 20 && a == b && c == 0, "{scheme}: {a}, {b} and {c}");
    }
}

#[test]
fn the_sites_that_have_replicas_need_a_node_from_the_start() {
    let scenario = r#"protocol = { name = "quorum", r = 1, w = 1 }
        partitioning = { scheme = "ring" }
        sites = [{ name = "home", latitude = 0, longitude = 0, replicas = 1 }, { name = "abroad", latitude = 0, longitude = 90 }]
        nodes = [{ name = "a", site = "abroad" }, { name = "b", site = "home", spare = true }]"#;
    let problems = text::parse(scenario).and_then(Session::new).err().expect("it is refused");
    assert!(problems[0].message.contains("isn’t a spare"), "{problems:?}");
}

#[test]
fn availability_is_measured_while_a_leaving_node_is_still_a_member() {
    let scenario = r#"protocol = { name = "primary-backup" }
        partitioning = { scheme = "ring" }
        sites = [{ name = "home", latitude = 0, longitude = 0, replicas = 3 }]
        nodes = [{ name = "a", site = "home" }, { name = "b", site = "home" }, { name = "c", site = "home" }]
        script = [{ at = "1s", action = "crash", node = "b" }, { at = "2s", action = "leave", node = "c" }]"#;
    let share = run(scenario, 12).metrics().value("available.keys").expect("it is measured");
    assert!((0.0..=1.0).contains(&share));
}
