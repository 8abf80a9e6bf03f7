//! Each fix of `netsplit_sim::revision`: the bug under an earlier revision, and its absence today.

use netsplit_protocols::primary_backup::note;
use netsplit_scenario::format::text;
use netsplit_scenario::link::{self, SharedRun};
use netsplit_scenario::model::Revision;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::history::Outcome;
use netsplit_sim::time::{Span, Time};
use netsplit_sim::trace::EventKind;
use netsplit_tests::leader_killer::leader;

fn run(scenario: &str, seconds: u64) -> Session {
    let mut session = Session::new(text::parse(scenario).expect("a scenario")).expect("valid");
    session.advance(Time::ZERO + Span::from_s(seconds), u64::MAX);
    session
}

/// The run under revision 1, and under the current one.
fn before_and_after(scenario: &str, seconds: u64) -> [Session; 2] {
    ["revision = 1\n", ""].map(|revision| run(&format!("{revision}{scenario}"), seconds))
}

fn leader_and_epoch(session: &Session) -> (&str, u64) {
    let (node, epoch) = leader(session.cluster()).expect("a leader");
    (session.name_of(node.into()), epoch.expect("an epoch"))
}

#[test]
fn an_old_primary_that_returns_from_far_away_deposes_nobody() {
    let [mut before, mut after] = before_and_after(
        r#"keys = 20
        protocol = { name = "primary-backup", acks = 0, failover = "automatic", suspect_after = "1s" }
        nodes = [{ name = "east" }, { name = "west", x_km = 12000 }, { name = "witness", x_km = 200 }]
        clients = [{ name = "app", x_km = 12000, home = "west", starts = "3s", mix = { write = 1 }, pace = { kind = "closed", think_ms = 5 } }]
        script = [{ at = "500ms", action = "isolate", site = "east" }, { at = "5s", action = "heal-all" }]"#,
        8,
    );
    assert_eq!(leader_and_epoch(&before).0, "east");
    assert!(!before.lost_writes().discarded.is_empty());
    assert_eq!(leader_and_epoch(&after), ("west", 1));
    assert_eq!(after.lost_writes().discarded, []);
}

#[test]
fn one_cut_link_starts_no_election() {
    let [before, after] = before_and_after(
        r#"protocol = { name = "primary-backup", acks = 1, failover = "automatic" }
        nodes = [{ name = "a" }, { name = "b", x_km = 3000 }, { name = "hub", x_km = 1500, y_km = 9000 }]
        clients = [{ name = "app", home = "a", starts = "1s", mix = { write = 1 }, pace = { kind = "closed", think_ms = 50 } }]
        script = [{ at = "400ms", action = "cut", between = ["a", "b"] }]"#,
        5,
    );
    let written = |session: &Session| {
        session.cluster().history().operations.iter().filter(|one| one.outcome == Outcome::Written).count()
    };
    assert_eq!(written(&before), 0);
    assert_eq!(leader_and_epoch(&after), ("a", 0));
    assert!(written(&after) > 20, "{}", written(&after));
}

#[test]
fn a_client_keeps_the_leader_until_a_request_times_out() {
    let [before, after] = before_and_after(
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
    assert!(redirects(&before) > 30, "{}", redirects(&before));
    assert_eq!(redirects(&after), 2, "once to n1, and once to n3");
}

#[test]
fn phi_accrual_trusts_healthy_nodes_after_a_long_pause() {
    let [before, after] = before_and_after(
        r#"protocol = { name = "primary-backup", failover = "automatic", detector = "phi" }
        nodes = [{ name = "n1" }, { name = "n2", x_km = 500 }]
        script = [{ at = "1s", action = "pause", node = "n2" }, { at = "8s", action = "resume", node = "n2" }]"#,
        12,
    );
    let late_alarms = |session: &Session| {
        let late = session.cluster().trace().kept().iter().filter(|event| event.at.0 > Span::from_s(9).0);
        late.filter(|event| matches!(event.kind, EventKind::Noted { note: note::SUSPECTS, .. })).count()
    };
    assert!(late_alarms(&before) > 20, "{}", late_alarms(&before));
    assert_eq!(late_alarms(&after), 0);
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
    let (before, after) =
        (run(&format!("revision = 3\n{scenario}"), 8), run(&format!("revision = 4\n{scenario}"), 8));
    assert_eq!(leader(before.cluster()), None);
    assert_eq!(before.hash(), 0x541a_af0b_b8d8_21fb, "old links must replay");
    assert_eq!(leader_and_epoch(&after), ("n2", 1));
}

#[test]
fn files_default_to_the_current_revision_and_saved_runs_to_the_first() {
    let file = "protocol = { name = \"raft\" }\nnodes = [{ name = \"n1\" }]\n";
    assert_eq!(text::parse(file).expect("a scenario").revision, Revision::CURRENT);
    let saved = r#"{ "protocol": { "name": "raft" }, "nodes": [{ "name": "n1" }] }"#;
    assert_eq!(serde_json::from_str::<Scenario>(saved).expect("a scenario").revision, Revision::FIRST);
}

#[test]
fn every_writer_keeps_the_revision() {
    for revision in [Revision::FIRST, Revision::CURRENT] {
        let scenario = Scenario { revision, ..Scenario::default() };
        let written = text::write(&scenario);
        assert!(written.contains(&format!("revision = {}\n", revision.0)), "{written}");
        assert_eq!(text::parse(&written).as_ref(), Ok(&scenario));
        let json = serde_json::to_string(&scenario).expect("JSON");
        assert_eq!(serde_json::from_str::<Scenario>(&json).expect("a scenario"), scenario);
        let shared = SharedRun { scenario, until: Time::ZERO, hash: None };
        assert_eq!(link::decode(&link::encode(&shared).expect("short")), Ok(shared));
    }
}

#[test]
fn an_unknown_revision_is_refused() {
    for revision in [0, Revision::CURRENT.0 + 1] {
        let file =
            format!("revision = {revision}\nprotocol = {{ name = \"raft\" }}\nnodes = [{{ name = \"n1\" }}]");
        let problem = text::parse(&file).expect_err("unknown")[0].to_string();
        assert!(problem.contains("revision") && problem.contains("newer version"), "{problem}");
    }
}
