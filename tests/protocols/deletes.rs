//! Deleting a key in every protocol, and the expiry of tombstones in the leaderless store.

use netsplit_checkers::formats::jsonl;
use netsplit_checkers::{Input, Observations, Verdict};
use netsplit_protocols::ALL;
use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_sim::history::{CallKind, Outcome};
use netsplit_sim::ids::{NodeId, Value};
use netsplit_sim::observe::lost_writes::LossKind;
use netsplit_sim::time::{Span, Time};

const CLUSTER: &str = r#"
    nodes = [{ name = "n1" }, { name = "n2" }, { name = "n3" }, { name = "n4" }, { name = "n5" }]
    clients = [
        { name = "c", home = "n1", pace = { kind = "silent" } },
        { name = "d", home = "n2", pace = { kind = "silent" } },
        { name = "e", home = "n1", pace = { kind = "silent" } },
    ]"#;
const RYW: &str = "read-your-writes-by-clock";

/// Takes one step a second, and then lets the cluster come to rest.
fn played(settings: &str, steps: &[&str]) -> Session {
    let steps: Vec<_> = (1..).zip(steps).map(|(at, step)| format!(r#"{{ at = "{at}s", {step} }}"#)).collect();
    let scenario = text::parse(&format!("{CLUSTER}\n{settings}\nscript = [{}]", steps.join(", ")));
    let mut session = Session::new(scenario.expect("a scenario")).expect("valid");
    session.advance(Time::ZERO + Span::from_s(steps.len() as u64 + 5), u64::MAX);
    session
}

fn outcomes(session: &Session) -> Vec<Outcome> {
    session.cluster().history().operations.iter().map(|operation| operation.outcome).collect()
}

fn verdict(session: &Session, checker: &str) -> Verdict {
    let seen = Observations::from_history(session.cluster().history());
    (netsplit_checkers::find(checker).expect("a checker").check)(&Input::of(&seen), 100_000)
}

const WRITE: &str = r#"action = "write", client = "c", value = 4"#;
const DELETE: &str = r#"action = "delete", client = "c""#;
const READ: &str = r#"action = "read", client = "c""#;
const ISOLATE: &str = r#"action = "isolate", site = "n5""#;
const HEAL: &str = r#"action = "heal-all""#;
const EMPTY: Outcome = Outcome::Read(None);
const OLD: Outcome = Outcome::Read(Some(Value(4)));

#[test]
fn a_deleted_key_reads_as_empty_and_can_be_written_again() {
    let mut tried = 0;
    for entry in ALL {
        let id = (entry.about)().id;
        let sharded = entry.sharded.map(|_| r#"partitioning = { scheme = "ring", replicas = 3 }"#);
        for sharding in [""].into_iter().chain(sharded) {
            let steps = [WRITE, DELETE, READ, r#"action = "write", client = "c", value = 5"#, READ];
            let session = played(&format!("protocol = {{ name = {id:?} }}\n{sharding}"), &steps);
            let found = outcomes(&session);
            if session.supported_calls().contains(&CallKind::Delete) {
                assert_eq!([found[2], found[4]], [EMPTY, Outcome::Read(Some(Value(5)))], "{id} {sharding}");
                for checker in ["linearizable", RYW, "monotonic-reads-by-clock"] {
                    assert_eq!(verdict(&session, checker), Verdict::Holds, "{id} {sharding}: {checker}");
                }
                tried += 1;
            } else {
                assert!(matches!(found[1], Outcome::Refused(_)), "{id}: {found:?}");
            }
        }
    }
    assert!(tried >= 12, "{tried}");
}

#[test]
fn paxos_refuses_to_choose_a_tombstone() {
    let found = outcomes(&played(r#"protocol = { name = "paxos" }"#, &[DELETE, WRITE, READ]));
    assert!(matches!(found[..], [Outcome::Refused(_), Outcome::Written, OLD]), "{found:?}");
}

#[test]
fn compare_and_set_and_additions_treat_a_deleted_key_as_empty() {
    let (cas, add) =
        (r#"action = "cas", client = "c", to = 9"#, r#"action = "add", client = "c", amount = 2"#);
    let found =
        outcomes(&played(r#"protocol = { name = "raft" }"#, &[WRITE, DELETE, cas, DELETE, add, READ]));
    assert_eq!([found[2], found[5]], [Outcome::Swapped, Outcome::Read(Some(Value(2)))]);
}

/// n5 misses the delete, and returns a second later.
fn stale_replica_returns(parameters: &str) -> Session {
    let settings = format!(r#"protocol = {{ name = "quorum", r = 5, w = 3, {parameters} }}"#);
    played(&settings, &[WRITE, ISOLATE, DELETE, HEAL, READ])
}

#[test]
fn a_deleted_value_comes_back_only_if_the_tombstone_has_expired() {
    for versions in ["timestamps", "vectors"] {
        for (parameters, comes_back) in [
            (r#"repair = "on""#, false),
            (r#"tombstone = "3s""#, false),
            (r#"tombstone = "500ms""#, true),
            (r#"tombstone = "0ms""#, true),
            (r#"tombstone = "1800ms", anti_entropy = "on", interval = "100ms""#, false),
            (r#"tombstone = "500ms", anti_entropy = "on", interval = "100ms", repair = "off""#, true),
        ] {
            let parameters = format!("{parameters}, versions = {versions:?}");
            let session = stale_replica_returns(&parameters);
            assert_eq!(outcomes(&session)[2], if comes_back { OLD } else { EMPTY }, "{parameters}");
            assert_eq!(matches!(verdict(&session, RYW), Verdict::Broken(_)), comes_back, "{parameters}");
            let losses: Vec<LossKind> = session.cluster().losses().iter().map(|loss| loss.how).collect();
            assert_eq!(losses, [LossKind::Expired][..usize::from(comes_back)], "{parameters}");
            if comes_back {
                assert!(session.expectation(RYW).starts_with("This is expected: tombstones expire"));
                assert!((0..5).all(|node| session.cluster().view(NodeId(node)).keys[0].value == Value(4)));
            }
        }
    }
}

#[test]
fn an_expired_tombstone_is_neither_a_lost_write_nor_a_stale_read() {
    let steps = [WRITE, DELETE, r#"action = "wipe", node = "n5""#, READ];
    let mut session = played(r#"protocol = { name = "quorum", tombstone = "100ms" }"#, &steps);
    assert!((0..4).all(|node| session.cluster().view(NodeId(node)).keys.is_empty()));
    assert!(session.cluster().losses().is_empty());
    let last =
        session.metrics().points_between(Time::ZERO, Time::MAX).last().map(|point| point.versions_behind);
    assert_eq!(last, Some(Some(0)));
}

#[test]
fn a_write_after_an_expired_tombstone_gets_a_new_dot() {
    // e has seen nothing, and writes through the node that coordinated the first write.
    let again = r#"action = "write", client = "e", value = 5"#;
    let settings =
        r#"protocol = { name = "quorum", r = 5, w = 3, versions = "vectors", tombstone = "100ms" }"#;
    let session = played(settings, &[WRITE, ISOLATE, DELETE, again, HEAL, READ]);
    let Some(&Outcome::Values(found)) = outcomes(&session).last() else { panic!("no siblings") };
    assert_eq!(session.cluster().history().values(found), [Value(4), Value(5)]);
}

#[test]
fn a_delete_that_has_not_seen_a_write_becomes_its_sibling() {
    let steps = [r#"action = "write", client = "d", value = 4"#, DELETE, READ, DELETE, READ];
    let session = played(r#"protocol = { name = "quorum", versions = "vectors" }"#, &steps);
    let [_, _, Outcome::Values(found), _, EMPTY] = outcomes(&session)[..] else { panic!("no siblings") };
    assert_eq!(session.cluster().history().values(found), [Value(4), Value::TOMBSTONE]);
    assert_eq!(verdict(&session, RYW), Verdict::Holds);
    assert!(jsonl::write(&Observations::from_history(session.cluster().history())).is_err());
}

#[test]
fn a_value_that_comes_back_violates_monotonic_reads_in_an_exported_history() {
    let settings = r#"protocol = { name = "quorum", r = 4, w = 3, tombstone = "500ms" }"#;
    let other = r#"action = "delete", client = "d""#;
    let session = played(settings, &[WRITE, READ, ISOLATE, other, READ, HEAL, READ, READ]);
    let exported =
        jsonl::write(&Observations::from_history(session.cluster().history())).expect("expressible");
    let seen = jsonl::read(&exported).expect("readable");
    let checker = netsplit_checkers::find("monotonic-reads-by-clock").expect("a checker");
    assert!(matches!((checker.check)(&Input::of(&seen), 100_000), Verdict::Broken(_)));
}
