//! Runs with overlapping faults, in which a guess would give a false reason.

use netsplit_scenario::metrics::lost_writes::wipe_with;
use netsplit_sim::ids::EventId;

use super::*;
use crate::results::status::tests::said;

/// Checks every reason of a scenario in `tests/cases/` against the trace. Returns the headlines of its steps, and the answer.
fn explain(name: &str, ms: u64, subject: fn(&mut Lab) -> Option<Subject>) -> Vec<String> {
    let mut lab = open_case(&format!("why-{name}"));
    play_to(&mut lab, Time(ms * 1_000_000));
    walk(&mut lab, subject)
}

fn walk(lab: &mut Lab, subject: fn(&mut Lab) -> Option<Subject>) -> Vec<String> {
    let subject = subject(lab);
    stepper::open_at(lab, subject);
    let steps = lab.steps().unwrap().0.steps.iter();
    let mut told: Vec<String> =
        steps.map(|step| words(&format!("{} {}", step.detail.lead, step.detail.reason))).collect();
    let finding = lab.steps().unwrap().0;
    told.push(words(&format!("{} {}", finding.says, finding.terms)));
    let mut tally = Tally::default();
    tally.add(check_why(lab), &mut [false; 2], &[]);
    assert!(tally.contradictions.is_empty(), "{:#?}", tally.contradictions);
    told
}

fn of_headline(lab: &mut Lab) -> Option<Subject> {
    lab.status(Side::A).unwrap().why
}

fn stale_read_of_bo(lab: &mut Lab) -> Option<Subject> {
    let run = lab.run(Side::A);
    run.account
        .stale
        .iter()
        .rfind(|op| {
            run.operation(**op).is_some_and(|read| read.client == ClientId(1) && read.is_from_cache())
        })
        .map(|op| Subject::StaleRead(*op))
}

#[track_caller]
fn assert_told(told: &[String], said: &[&str], unsaid: &[&str]) {
    let has = |words: &&str| told.iter().any(|text| text.contains(*words));
    assert!(said.iter().all(has) && !unsaid.iter().any(has), "{told:#?}");
}

/// The same three cities as in the scenario files, with other settings and faults.
fn cities(protocol: &str, client: &str, script: &str, ms: u64) -> Lab {
    let cities =
        [("Ashburn", "Ada", 39.0, -77.5), ("London", "Bo", 51.5, -0.1), ("Tokyo", "Chie", 35.7, 139.7)];
    let mut file = format!("seed = 7\nkeys = 6\nprotocol = {{ {protocol} }}\nscript = [{script}]\n");
    for (number, (city, name, latitude, longitude)) in (1..).zip(cities) {
        file += &format!("[[sites]]\nname = '{city}'\nlatitude = {latitude}\nlongitude = {longitude}\n");
        file += &format!(
            "[[nodes]]\nname = 'n{number}'\nsite = '{city}'\n[[clients]]\nname = '{name}'\nsite = '{city}'\n{client}\n"
        );
    }
    let mut lab = lab();
    assert!(lab.load(netsplit_scenario::format::text::parse(&file).unwrap()));
    play_to(&mut lab, Time(ms * 1_000_000));
    lab
}

const STEADY: &str =
    "pace = { kind = 'open', per_second = 8 }\ntimeout_ms = 1650\nfailover = true\nother_sites = true";
const ASYNCHRONOUS: &str =
    "name = 'primary-backup', acks = 0, failover = 'automatic', suspect_after_ms = 500";

#[test]
fn a_cached_read_is_followed_to_the_cut_that_made_its_source_stale() {
    let told = explain("cache-and-partition", 6_000, stale_read_of_bo);
    assert_told(
        &told,
        &["was already stale. London missed the write while it was cut off from Tokyo"],
        &["No fault"],
    );
}

#[test]
fn a_client_switches_because_of_its_own_node() {
    let told = explain("switch-of-another-client", 7_000, of_headline);
    assert_told(&told, &["Ada switched from Ashburn to London", "because requests to Ashburn"], &[]);
    assert!(!told.iter().any(|text| text.contains("Ada") && text.contains("requests to Tokyo")), "{told:#?}");
}

#[test]
fn a_backup_that_suspects_another_backup_has_not_timed_out() {
    let told = explain("backup-suspects-backup", 8_000, of_headline);
    assert_told(
        &told,
        &["London timed out, because it had received no heartbeat from Ashburn for 570 ms"],
        &["109 ms"],
    );
}

#[test]
fn a_new_primary_that_was_wiped_was_not_lagging() {
    let told = explain("wiped-not-lagging", 7_000, of_headline);
    assert_told(
        &told,
        &["London had the write until its disk was wiped"],
        &["before the write had been replicated"],
    );
}

#[test]
fn the_order_of_timeouts_is_that_of_the_trace() {
    let told = explain("timeouts-reversed", 8_000, of_headline);
    assert_told(&told, &["Ashburn timed out,", "Ashburn was elected"], &["got its majority first"]);
}

#[test]
fn a_log_that_comes_from_a_backup_is_not_the_primarys() {
    let told = explain("log-of-a-backup", 8_000, of_headline);
    assert_told(&told, &["Ashburn got updates via Tokyo’s log"], &["the primary’s log"]);
}

#[test]
fn an_overwrite_is_one_step() {
    let told = explain("overwrite-twice", 6_500, of_headline);
    assert_eq!(told.iter().filter(|text| text.contains("overwritten by")).count(), 1, "{told:#?}");
}

#[test]
fn a_timeout_that_is_shorter_than_the_round_trip_is_named() {
    let client = "pace = { kind = 'open', per_second = 8 }\ntimeout_ms = 30";
    let mut lab = cities("name = 'quorum', r = 2, w = 2, timeout_ms = 440", client, "", 3_000);
    assert!(
        said(&mut lab).contains("because the client timeout of 30.0 ms is shorter than the round trips"),
        "{}",
        said(&mut lab)
    );
}

#[test]
fn a_deposed_primarys_stale_read_is_not_explained_by_lost_writes() {
    let script = "{ at = '2s', action = 'isolate', site = 'Ashburn' }";
    let mut lab = cities(&format!("{ASYNCHRONOUS}, reads = 'unconfirmed'"), STEADY, script, 6_000);
    let told = walk(&mut lab, |lab| stale_read_of(lab, ClientId(0)));
    assert_told(
        &told[told.len() - 1..],
        &["kept serving reads after London had replaced it", "a replaced primary can keep serving reads"],
        &["lost"],
    );
}

#[test]
fn writes_that_survive_a_wipe_on_the_wire_are_called_lucky() {
    let busy = STEADY.replace("per_second = 8", "per_second = 100");
    let mut lab = cities(ASYNCHRONOUS, &busy, "{ at = '2s', action = 'wipe', node = 'n1' }", 8_000);
    let status = lab.status(Side::A).unwrap();
    assert!(
        status.text.ends_with("No acknowledged write was lost.")
            && status.detail.starts_with("That was luck"),
        "{status:?}"
    );
}

#[test]
fn a_forced_promotion_is_one_step() {
    let script = "{ at = '2s', action = 'crash', node = 'n1' }, { at = '3s', action = 'command', node = 'n2', command = 'force' }";
    let told = walk(&mut cities("name = 'primary-backup', acks = 0", STEADY, script, 6_000), |_| None);
    assert!(told[1].starts_with("London became the primary, because an operator promoted it."), "{told:#?}");
}

#[test]
fn a_candidates_retry_is_not_a_timeout() {
    let script = "{ at = '2s', action = 'crash', node = 'n1' }, { at = '2s', action = 'crash', node = 'n2' }, { at = '6s', action = 'cut', between = ['n1', 'n3'] }";
    let raft = "name = 'raft', timeout_ms = 600, spread_ms = 600, heartbeat_ms = 100, first_leader = 'n1'";
    let told = walk(&mut cities(raft, STEADY, script, 10_000), |_| None);
    assert_eq!(told.iter().filter(|text| text.starts_with("Tokyo timed out")).count(), 1, "{told:#?}");
}

#[test]
fn a_sharded_takeover_names_its_shard_and_no_leader() {
    let protocol = format!("{ASYNCHRONOUS} }}\npartitioning = {{ scheme = 'range', replicas = 3");
    let script =
        "{ at = '2s', action = 'crash', node = 'n1' }, { at = '5s', action = 'restart', node = 'n1' }";
    let told = walk(&mut cities(&protocol, STEADY, script, 7_000), |_| None);
    assert_told(&told, &["took over shard A"], &["leader", "a shard."]);
}

#[test]
fn heal_is_not_offered_for_cuts_that_are_hidden_and_harmless() {
    let script = "{ at = '1s', action = 'cut', between = ['Ada', 'n3'] }";
    let mut lab = cities("name = 'quorum', r = 2, w = 2, timeout_ms = 440", STEADY, script, 5_000);
    assert!(!crate::results::status::can_heal(lab.run(Side::A)));
    lab.act(Action::Crash(NodeId(0)));
    play_on(&mut lab, 100);
    assert!(crate::results::status::can_heal(lab.run(Side::A)));
}

fn stale_read_of(lab: &mut Lab, client: ClientId) -> Option<Subject> {
    let run = lab.run(Side::A);
    let read = run.account.stale.iter().rfind(|op| run.operation(**op).unwrap().client == client);
    Some(Subject::StaleRead(*read.expect("the client has read a stale value")))
}

#[test]
fn a_node_that_only_forwarded_a_write_did_not_lose_it_in_a_wipe() {
    let script = "{ at = '1s', action = 'cut-one-way', from = 'n1', to = 'n2' }, { at = '3s', action = 'wipe', node = 'n2' }, { at = '3100ms', action = 'restart', node = 'n2' }";
    let lab = cities("name = 'primary-backup', acks = 0, reads = 'any'", STEADY, script, 5_000);
    let run = lab.run(Side::A);
    let is_forwarded = |one: &&netsplit_sim::history::Operation| {
        one.node == Some(NodeId(1))
            && one.call.writes().is_some()
            && (1_100.0..2_900.0).contains(&one.invoked.as_ms())
    };
    let forwarded: Vec<_> = evidence::operations(run).iter().filter(is_forwarded).collect();
    assert!(!forwarded.is_empty());
    for write in forwarded {
        assert_eq!(wipe_with(run.session.cluster(), write.id, NodeId(1), EventId::NONE), None);
    }
}

#[test]
fn a_new_primary_that_caught_up_after_a_wipe_is_not_blamed() {
    let script = "{ at = '2s', action = 'isolate', site = 'Tokyo' }, { at = '3s', action = 'wipe', node = 'n2' }, { at = '3100ms', action = 'restart', node = 'n2' }, { at = '5s', action = 'crash', node = 'n1' }, { at = '5500ms', action = 'command', node = 'n2', command = 'force' }";
    let mut lab = cities("name = 'primary-backup', acks = 0, reads = 'any'", STEADY, script, 7_000);
    let told = walk(&mut lab, |lab| stale_read_of(lab, ClientId(2)));
    assert_told(&told, &["Chie read a stale value"], &["until its disk was wiped"]);
}

#[test]
fn a_leader_that_removes_itself_was_not_deposed() {
    let script = "{ at = '2s', action = 'leave', node = 'n1' }, { at = '2010ms', action = 'cut', between = ['n1', 'n3'] }, { at = '2020ms', action = 'heal-all' }";
    let raft = "name = 'raft', timeout_ms = 600, spread_ms = 600, heartbeat_ms = 100, first_leader = 'n1'";
    let told = walk(&mut cities(raft, STEADY, script, 6_000), |_| None);
    assert_told(&told, &["because its removal from the cluster was committed"], &["learned from"]);
}
