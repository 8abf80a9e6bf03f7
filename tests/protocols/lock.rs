//! The lock with fencing tokens: known runs and its flaws. The swarm covers random faults.

use netsplit_protocols::lock::Refusal;
use netsplit_scenario::Session;
use netsplit_sim::history::Outcome;
use netsplit_sim::ids::Value;
use netsplit_tests::scripted::{self, call, captions, delay, fault, lanes, notes, outcomes, seek, violation};
use netsplit_tests::trials::{Subject, Trial};

const REJECTED: Outcome = Outcome::Refused(Refusal::OldToken.reason());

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

fn add(at_ms: u64, client: u16, amount: i64) -> String {
    format!("{}, amount = {amount}", call(at_ms, "add", client))
}

fn balance(amount: u64) -> Outcome {
    Outcome::Read(Some(Value(amount)))
}

/// n3 deposits 30 and n4 deposits 50. Without a delay, n3's write reaches storage at 80 ms. If n3's lease expires, n4's read
/// gets there at 240 ms, and its write at 280 ms.
fn deposits(delay_ms: u64) -> Vec<String> {
    vec![delay("Write", 3, 1, delay_ms), add(0, 3, 30), add(20, 4, 50), call(2_000, "read", 4)]
}

/// Which of the results that concern a lost update are violated.
fn violated(session: &mut Session) -> Vec<&'static str> {
    let results = ["linearizable", "no-lost-writes", "fencing", "mutual-exclusion"];
    results.into_iter().filter(|result| violation(session, result).is_some()).collect()
}

#[test]
fn a_worker_reads_adds_and_writes_under_the_lock() {
    let mut session = play("none", &deposits(0), 21);
    let first = ["token 33", "read (token 33)", "no value", "write v30 (token 33)", "ok", "release"];
    let second = ["token 34", "read (token 34)", "value v30", "write v80 (token 34)", "ok", "release"];
    let sent: Vec<_> = captions(&session, 1_000).into_iter().filter(|text| text != "acquire").collect();
    assert_eq!(sent, [first, second].concat()[1..]);
    seek(&mut session, 5_000);
    assert_eq!(outcomes(&session), [Outcome::Written, Outcome::Written, balance(80)]);
}

#[test]
fn without_fencing_a_late_deposit_overwrites_the_next_one() {
    let mut session = play("ignores-tokens", &deposits(400), 5_000);
    assert_eq!(outcomes(&session), [Outcome::Written, Outcome::Written, balance(30)]);
    assert_eq!(violated(&mut session), ["linearizable", "no-lost-writes", "fencing"]);
}

#[test]
fn with_fencing_a_late_deposit_is_either_counted_or_rejected() {
    for delay_ms in (5..400).step_by(10) {
        let mut session = play("none", &deposits(delay_ms), 5_000);
        let (first, sum) = if 80 + delay_ms < 240 { (Outcome::Written, 80) } else { (REJECTED, 50) };
        assert_eq!(outcomes(&session), [first, Outcome::Written, balance(sum)], "{delay_ms} ms");
        assert_eq!(violated(&mut session), [""; 0], "{delay_ms} ms");
    }
}

#[test]
fn fencing_only_the_writes_loses_a_deposit_that_arrives_after_the_next_read() {
    let mut session = play("fences-only-writes", &deposits(180), 5_000);
    assert_eq!(outcomes(&session), [Outcome::Written, Outcome::Written, balance(50)]);
    assert_eq!(violated(&mut session), ["linearizable", "no-lost-writes"], "the writes' tokens increase");
}

#[test]
fn storage_remembers_the_token_of_a_read_after_a_crash() {
    let mut steps = deposits(180);
    steps.splice(3..3, [fault(245, "crash-unsynced", 1), fault(250, "restart", 1)]);
    assert_eq!(outcomes(&play("none", &steps, 5_000)), [REJECTED, Outcome::Written, balance(50)]);
}

#[test]
fn requests_that_wait_at_one_worker_take_effect_in_order() {
    for nodes in 1..=3 {
        let write = format!("{}, value = 100", call(2, "write", nodes));
        let steps = [
            add(0, nodes, 1),
            add(1, nodes, 2),
            write,
            add(3, nodes, -30),
            add(4, nodes, 5),
            call(2_000, "read", 1),
        ];
        let mut session = scripted::session("name = 'lock'", nodes, &steps);
        seek(&mut session, 5_000);
        assert_eq!(
            outcomes(&session),
            [&[Outcome::Written; 5][..], &[balance(75)]].concat(),
            "{nodes} nodes"
        );
    }
}

#[test]
fn a_duplicated_addition_counts_once() {
    let duplicate = "at_ms = 0, action = 'duplicate-message', from = 'c3', to = 'n3', kind = 'request'";
    let session = play("none", &[duplicate.to_owned(), add(0, 3, 30), call(2_000, "read", 4)], 5_000);
    assert_eq!(outcomes(&session), [Outcome::Written, balance(30)]);
    assert_eq!(lanes(&session)[0], "v30 (token 34)", "the duplicate had a grant of its own");
}

#[test]
fn the_swarm_generates_additions() {
    let subject = Subject::from(netsplit_protocols::find("lock").expect("registered"));
    let adds = |seed| Trial::new(&subject, seed).report(&subject).sights.contains_key("add: answered");
    assert!((0..40).any(adds));
}
