//! The lock with fencing tokens: known runs and its flaws. The swarm covers random faults.

use netsplit_scenario::Session;
use netsplit_sim::history::Outcome;
use netsplit_sim::ids::Value;
use netsplit_tests::scripted::{self, call, captions, delay, fault, lanes, notes, outcomes, seek, violation};

const REJECTED: Outcome = Outcome::Refused("the token is too old");

/// n1 is storage, n2 is the lock service, and n3 and n4 are the workers.
fn play(flaw: &str, steps: &[String], until_ms: u64) -> Session {
    let protocol = format!("name = 'lock', first_token = 33, lease_ms = 200, work_ms = 20, flaw = '{flaw}'");
    let mut session = scripted::session(&protocol, 4, steps);
    seek(&mut session, until_ms);
    session
}

/// n3 pauses between the check of its lease and its write.
fn pause() -> Vec<String> {
    vec![
        call(0, "write", 3),
        fault(40, "pause", 3),
        call(50, "write", 4),
        fault(400, "resume", 3),
        call(600, "read", 4),
    ]
}

#[test]
fn workers_take_turns_with_increasing_tokens() {
    let mut session = play("none", &[call(0, "write", 3), call(5, "write", 4)], 6);
    let first = ["acquire", "acquire", "token 33", "write v1 (token 33)", "ok", "release"];
    let second = ["token 34", "write v2 (token 34)", "ok", "release"];
    assert_eq!(captions(&session, 5_000), [&first[..], &second].concat());
    seek(&mut session, 65);
    assert_eq!(
        lanes(&session),
        ["v1 (token 33)", "lease for n3 (token 33)", "holds lock, token 33", "waits for lock"]
    );
    seek(&mut session, 5_000);
    assert_eq!((outcomes(&session), notes(&session, "lease expired")), (vec![Outcome::Written; 2], 0));
}

#[test]
fn token_33_is_rejected_after_34() {
    let mut session = play("none", &pause(), 1_000);
    assert_eq!(outcomes(&session), [REJECTED, Outcome::Written, Outcome::Read(Some(Value(2)))]);
    assert_eq!(violation(&mut session, "fencing"), None);
    assert_eq!(violation(&mut session, "mutual-exclusion"), None, "n3's lease had expired");
}

#[test]
fn storage_remembers_the_highest_token_after_a_crash() {
    let mut steps = pause();
    steps.splice(3..3, [fault(350, "crash-unsynced", 1), fault(360, "restart", 1)]);
    assert_eq!(outcomes(&play("none", &steps, 1_000))[0], REJECTED);
}

#[test]
fn without_the_check_a_paused_worker_overwrites_the_next_holder() {
    let mut session = play("ignores-tokens", &pause(), 1_000);
    assert_eq!(outcomes(&session)[2], Outcome::Read(Some(Value(1))));
    let sentence = "n1 accepted a write from n3 with token 33 after one from n4 with token 34.";
    assert_eq!(violation(&mut session, "fencing").as_deref(), Some(sentence));
}

#[test]
fn a_worker_does_not_use_a_lease_that_expired_in_flight() {
    let mut session = play("none", &[delay("Grant", 2, 3, 185), call(0, "write", 3)], 1);
    seek(&mut session, 1_000);
    assert_eq!((outcomes(&session), &*lanes(&session)[0]), (vec![Outcome::Written], "v1 (token 34)"));
}

#[test]
fn a_restarted_lock_service_reuses_a_token_only_with_the_flaw() {
    let mut steps = pause();
    steps.splice(2..2, [fault(42, "crash-unsynced", 2), fault(44, "restart", 2)]);
    let mut session = play("none", &steps, 200);
    assert_eq!(lanes(&session)[3], "waits for lock", "the old lease may still be running");
    seek(&mut session, 1_000);
    assert_eq!((outcomes(&session)[0], violation(&mut session, "fencing")), (REJECTED, None));
    let sentence = "n2 granted token 33, even though it had already granted token 33.";
    let mut flawed = play("reuses-tokens", &steps, 1_000);
    assert_eq!(violation(&mut flawed, "fencing").as_deref(), Some(sentence));
    assert!(violation(&mut flawed, "mutual-exclusion").is_some());
}

#[test]
fn a_lease_ends_even_if_the_lock_service_has_forgotten_it() {
    let steps = [
        call(0, "write", 3),
        fault(40, "crash", 3),
        fault(42, "wipe", 2),
        fault(44, "restart", 2),
        call(500, "write", 4),
    ];
    let mut session = play("none", &steps, 1_000);
    assert_eq!(
        (outcomes(&session)[1], violation(&mut session, "mutual-exclusion")),
        (Outcome::Written, None)
    );
}
