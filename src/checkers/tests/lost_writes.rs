//! Tests `no-lost-writes` on recorded histories, which don't show the replicas' state.

use netsplit_sim::ids::Value;
use netsplit_test_seeds::scaled;

use crate::formats::jsonl;
use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::models::no_lost_writes::CHECKER;
use crate::testing::{Numbers, brute_force, history, in_words, judge, observations, operation};
use crate::{DEFAULT_BUDGET, Input, Verdict, linearizability, recording};

/// The result, which must be the same alone, after linearizability, and among all models.
fn checked(seen: &Observations) -> Verdict {
    let input = Input::of(seen);
    let alone = recording::judge(&CHECKER, &input, DEFAULT_BUDGET);
    let second = recording::explain_each(&[&linearizability::CHECKER, &CHECKER], &input, DEFAULT_BUDGET);
    assert_eq!(second[1].1, alone);
    let all = recording::judge_all(&input, DEFAULT_BUDGET);
    assert!(
        all.iter().any(|(checker, verdict)| checker.name == CHECKER.name && *verdict == alone),
        "{all:?}"
    );
    alone
}

/// The reads of the client `c9` are final.
fn recorded(text: &str) -> Observations {
    let mut seen = history(text);
    seen.operations.iter_mut().for_each(|operation| operation.is_final = operation.session.0 == 8);
    seen
}

fn state(text: &str) -> &'static str {
    checked(&recorded(text)).name()
}

fn says(text: &str) -> String {
    in_words(&checked(&recorded(text)))
}

#[test]
fn a_healthy_postgresql_with_lagging_standbys_is_not_accused() {
    let seen = jsonl::read(include_str!("postgres-lagging-standbys.jsonl")).expect("a history");
    assert_eq!(checked(&seen).name(), "unknown");
}

#[test]
fn a_redis_failover_that_lost_writes_does_not_hold() {
    let mut seen = jsonl::read(include_str!("redis-split-brain.jsonl")).expect("a history");
    assert_eq!(checked(&seen).name(), "unknown");
    let last = seen.operations.iter().rfind(|operation| operation.call.is_update()).expect("a write");
    let outcome = Outcome::Read(last.call.writes().flatten());
    let read = operation(0, 0, Call::Read, outcome, 1 << 40, Some(1 << 41));
    let id = netsplit_sim::ids::OpId(seen.operations.len() as u32);
    seen.operations.push(Observation { id, is_final: true, ..read });
    assert_eq!(checked(&seen).name(), "unknown", "a final read shows only the last write");
}

#[test]
fn a_missed_write_that_was_overwritten_needs_a_set() {
    assert_eq!(
        says("c1 w1 0 10; c1 w2 20 30; c2 r1 40 50; c1 r2 52 54; c2 w3 60 70; c2 r3 80 90"),
        "unknown: c2's read of k1 began 10.0 ms after c1's write of v2 was acknowledged, and returned v1. A register \
         keeps only its last value, so the history doesn't show whether a write was lost or just overwritten. To find \
         out, record each write as the insertion of a unique element into a set, and end the test with final reads"
    );
    let two_primaries = says("c1 w1 0 10; c2 w2 5 15; c2 r2 20 25; c9 r1 40 45");
    assert!(
        two_primaries.starts_with(
            "unknown: c9's read of k1 began 25.0 ms after c2's write of v2 was acknowledged, and returned v1. But \
             c2's read of k1 began 10.0 ms after c1's write of v1 was acknowledged, and returned v2. A register"
        ),
        "{two_primaries}"
    );
    assert_eq!(state("c1 w1 0 10; c1 w2 20 30; c2 r1 22 50; c2 w3 60 70"), "holds", "it is linearizable");
}

#[test]
fn a_missed_last_write_is_decided_by_later_reads() {
    let missed = "c1 w1 0 10; c1 w2 20 30; c2 r1 40 50";
    assert_eq!(
        says(missed),
        "unknown: c2's read of k1 began 10.0 ms after c1's write of v2 was acknowledged, and returned v1. The history \
         doesn't show whether it is delayed or lost. To find out, let the system recover, and then end the test with \
         final reads"
    );
    assert_eq!(state(&format!("{missed}; c2 r2 60 70")), "holds", "the same client caught up");
    assert_eq!(state(&format!("{missed}; c1 r2 60 70")), "unknown", "c1 may be at a deposed primary");
    assert_eq!(state(&format!("{missed}; c9 r2 60 70")), "holds");
    assert_eq!(state(&format!("{missed}; c9 r1 60 70")), "broken");
}

#[test]
fn other_registers_hold_only_if_they_are_linearizable() {
    for (linearizable, not) in [
        ("c1 w1 0 1; c1 s1>2 2 3; c2 n1>3 4 5", "c1 w1 0 1; c1 s1>2 2 3; c2 s1>3 4 5"),
        ("c1 w1 0 1; c1 w2 2 3; c1 w1 4 5; c2 r1 6 7", "c1 w1 0 1; c1 w2 2 3; c2 r1 4 5; c1 w1 6 7"),
        ("c1 w1 0 1; c1 w- 2 3; c2 r- 4 5", "c1 w1 0 1; c1 w- 2 3; c2 r1 4 5"),
    ] {
        assert_eq!(state(linearizable), "holds", "{linearizable}");
        assert!(
            says(not).starts_with("unknown: k1 has deletes, compare-and-sets or repeated values"),
            "{not}"
        );
    }
}

#[test]
fn siblings_hold_if_they_have_every_write() {
    let written = "c1 w1 0 10; c2 w2 5 15; c3 w3 6 16";
    assert_eq!(state(&format!("{written}; c1 m1,2 20 25; c1 m1,2,3 30 35")), "holds");
    assert_eq!(state(&format!("{written}; c1 m1,2 20 25; c9 m1,2,3 30 35")), "holds");
    assert_eq!(state(&format!("{written}; c1 m1,2 20 25; c2 m1,2,3 30 35")), "unknown");
}

#[test]
fn a_removal_can_be_lost_too() {
    let missed = "c1 i1 0 1; c1 d1 2 3; c2 m1 4 5";
    assert_eq!(state(missed), "unknown");
    assert_eq!(state(&format!("{missed}; c1 i1 6 7; c2 m1 8 9")), "unknown", "inserted again");
    assert_eq!(state(&format!("{missed}; c2 m 6 7")), "holds");
    assert_eq!(
        says(&format!("{missed}; c9 m1 6 7")),
        "broken: c9's final read of k1 still has v1, even though c1's removal of v1 was acknowledged"
    );
}

/// Up to eight reads and writes of one register, with unique values. Reads return any value.
fn random_history(seed: u64) -> Observations {
    let mut numbers = Numbers(seed);
    let count = 3 + numbers.below(6);
    let mut written = vec![None];
    let operations = (0..count).map(|place| {
        let (call, outcome) = if numbers.below(5) < 2 {
            written.push(Some(Value(place + 1)));
            let outcomes = [Outcome::Unknown, Outcome::Refused];
            let outcome = outcomes.get(numbers.below(8) as usize).copied().unwrap_or(Outcome::Done);
            (Call::Write(Some(Value(place + 1))), outcome)
        } else if numbers.one_in(10) {
            (Call::Read, Outcome::Read(Some(Value(1 + numbers.below(count)))))
        } else {
            let behind = numbers.below(3).min(numbers.below(4)) as usize;
            (Call::Read, Outcome::Read(written[written.len().saturating_sub(1 + behind)]))
        };
        // Calls are multiples of 10, and each return has its own last digit.
        let returned = 10 * (place + numbers.below(3).min(numbers.below(3))) + 1 + place;
        let operation = operation(numbers.below(2) as u32, 0, call, outcome, 10 * place, Some(returned));
        Observation { is_final: call == Call::Read && place == count - 1 && numbers.one_in(3), ..operation }
    });
    observations(operations.collect())
}

fn returns_value_of(read: &Observation, write: &Observation) -> bool {
    write.may_update() && read.found() == write.call.writes() && !read.precedes(write)
}

/// The definition in `no_lost_writes::registers`, applied literally, with a search through every order.
fn holds_by_definition(seen: &Observations) -> bool {
    let all = &seen.operations;
    let acknowledged = || all.iter().filter(|write| write.is_acknowledged_update());
    let last = acknowledged().find(|last| acknowledged().all(|one| one.id == last.id || one.precedes(last)));
    let mut relaxed = seen.clone();
    for read in relaxed.operations.iter_mut().filter(|read| read.call == Call::Read) {
        if !all.iter().any(|write| returns_value_of(read, write)) {
            read.outcome = Outcome::Read(None);
        }
        let Some(last) = last else { continue };
        let mut later = all.iter().filter(|later| later.call == Call::Read && later.invoked > read.invoked);
        if later
            .any(|later| (later.session == read.session || later.is_final) && returns_value_of(later, last))
        {
            read.invoked = read.invoked.min(last.invoked);
        }
    }
    acknowledged().next().is_none() || brute_force(&relaxed)
}

#[test]
fn random_registers_agree_with_the_definition() {
    let (mut excused, mut unknown) = (0, 0);
    for seed in 0..scaled(100_000) {
        let seen = random_history(seed);
        let verdict = judge(CHECKER.name, &seen);
        let expected = if holds_by_definition(&seen) { "holds" } else { "unknown" };
        assert_eq!(verdict.name(), expected, "{verdict:?} {:#?}", seen.operations);
        let is_linearizable = brute_force(&seen);
        if verdict != Verdict::Holds {
            assert!(!is_linearizable, "{verdict:?} {:#?}", seen.operations);
            unknown += 1;
            continue;
        }
        excused += usize::from(!is_linearizable);
        // Whatever the definition allows, a write that a read missed must have reappeared, and still be the newest.
        let all = &seen.operations;
        let acknowledged = || all.iter().filter(|write| write.is_acknowledged_update());
        for write in acknowledged() {
            let is_older = |read: &Observation| {
                read.found() == Some(None)
                    || acknowledged().any(|old| old.precedes(write) && returns_value_of(read, old))
            };
            for read in all.iter().filter(|read| write.precedes(read) && is_older(read)) {
                let reappears =
                    all.iter().any(|later| later.invoked > read.invoked && returns_value_of(later, write));
                assert!(reappears && !acknowledged().any(|newer| write.precedes(newer)), "{all:#?}");
            }
        }
    }
    assert!(excused > 0 && unknown > 0, "{excused} excused, {unknown} unknown");
}

#[test]
fn the_read_that_was_called_last_decides_and_every_final_read_of_a_text_counts() {
    let update = |f: &str, value: &str, call: u32, ok: &str| {
        format!(
            r#"{{"process":0,"f":"{f}","key":"x","value":{value},"call":{call},"return":{},"ok":{ok}}}"#,
            call + 1
        )
    };
    let read = |process: u32, out: &str, [call, end]: [u32; 2], is_final: bool| {
        format!(
            r#"{{"process":{process},"f":"read","key":"x","out":{out},"call":{call},"return":{end},"ok":true,"final":{is_final}}}"#
        )
    };
    let (a, add) = (update("append", r#""a""#, 0, "true"), update("add", "1", 0, "true"));
    let (empty, just_a) = (r#""""#, r#""a""#);
    for (lines, expected) in [
        (vec![a.clone(), read(1, empty, [6, 7], true), read(2, just_a, [8, 9], true)], "broken"),
        (
            vec![
                a.clone(),
                update("append", r#""b""#, 4, "true"),
                read(1, just_a, [6, 7], true),
                read(2, just_a, [2, 9], false),
            ],
            "broken",
        ),
        (
            vec![a.clone(), update("append", r#""ab""#, 2, "null"), read(1, r#""ab""#, [4, 5], true)],
            "unknown",
        ),
        (vec![a.clone(), read(2, empty, [2, 9], false), read(1, just_a, [5, 6], true)], "holds"),
        (vec![a, read(2, just_a, [2, 9], false), read(1, empty, [5, 6], false)], "unknown"),
        (vec![add.clone(), read(2, "0", [2, 9], false), read(1, "1", [5, 6], false)], "holds"),
        (vec![add, read(2, "1", [2, 9], false), read(1, "0", [5, 6], false)], "unknown"),
        (
            vec![
                update("insert", "1", 0, "true"),
                read(2, "[]", [2, 9], false),
                read(1, "[1]", [5, 6], false),
            ],
            "holds",
        ),
    ] {
        let text = lines.join("\n");
        assert_eq!(checked(&jsonl::read(&text).expect("a history")).name(), expected, "{text}");
    }
}
