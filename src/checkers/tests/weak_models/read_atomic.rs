//! Tests read atomicity on queries that see all, none or some of another query's writes.

use crate::formats::jsonl;
use crate::history::observation::Observations;
use crate::models::read_atomic::CHECKER;
use crate::testing::{as_run, history, judge};
use crate::{DEFAULT_BUDGET, Input, Live, Verdict, recording};

/// A history in which these operations, by their places, were asked for together.
fn together(text: &str, queries: &[&[usize]]) -> Observations {
    let mut observations = history(text);
    for (query, parts) in (0..).zip(queries) {
        parts.iter().for_each(|&part| observations.operations[part].query = Some(query));
    }
    observations
}

/// The verdict on c1's writes of 7 to k1 and 8 to k2, and on what follows.
fn of(more: &str, queries: &[&[usize]]) -> (&'static str, String) {
    let mut all: Vec<&[usize]> = vec![&[0, 1]];
    all.extend(queries);
    let observations = together(&format!("c1 w7 10 20; c1 k2:w8 10 20; {more}"), &all);
    let verdict = judge("read-atomic", &observations);
    (verdict.name(), verdict.sentence().to_owned())
}

const HOLDS: (&str, String) = ("holds", String::new());

#[test]
fn a_query_sees_all_or_nothing() {
    for both in ["r7 k2:r8", "r- k2:r-", "r7 k2:r9", "r5 k2:r8"] {
        let (one, other) = both.split_once(' ').expect("two reads");
        // What was written beside the pair is neither older nor newer.
        let beside = "c3 w5 12 18; c3 k2:w9 19 25";
        assert_eq!(of(&format!("{beside}; c2 {one} 30 40; c2 {other} 30 40"), &[&[4, 5]]), HOLDS, "{both}");
    }
}

#[test]
fn half_of_what_was_written_together_is_a_fractured_read() {
    let half = ("c2 r7 30 40; c2 k2:r- 30 40", &[2usize, 3][..]);
    let told = "c2 read k1 and k2 together, and saw half of what c1 had written together: the first returned v7, and the \
                second nothing";
    assert_eq!(of(half.0, &[half.1]), ("broken", told.to_owned()));
    // Two questions may well have two answers.
    assert_eq!(of(half.0, &[]), HOLDS);
}

#[test]
fn a_write_that_took_effect_was_not_made_with_one_that_was_refused() {
    let written = |text: &str| {
        let verdict = judge("read-atomic", &together(text, &[&[0, 1]]));
        (verdict.name(), verdict.sentence().to_owned())
    };
    let told = "c1 wrote two keys together, but only one write was applied: its write of v7 to k1 took effect, and its write of v8 to k2 \
                was refused";
    assert_eq!(written("c1 w7 10 20; c1 k2:w8! 10 20"), ("broken", told.to_owned()));
    assert_eq!(written("c1 w7? 10 20; c1 k2:w8! 10 20"), HOLDS);
    assert_eq!(written("c1 w7? 10 20; c1 k2:w8! 10 20; c2 r7 30 40"), ("broken", told.to_owned()));
    assert_eq!(written("c1 w7! 10 20; c1 k2:w8! 10 20"), HOLDS);
}

#[test]
fn where_nothing_was_written_together_there_is_nothing_to_judge() {
    let alone = history("c1 w7 10 20; c1 k2:w8 30 40");
    assert!(matches!(judge("read-atomic", &alone), Verdict::Unknown(_)));
    // It does not follow from linearizability, which is about one key.
    let recorded = recording::judge(&CHECKER, &Input::of(&alone), DEFAULT_BUDGET);
    assert!(matches!(recorded, Verdict::Unknown(_)));
    let judged = |observations: &Observations| {
        let mut live = Live::new();
        live.observe(&as_run(observations));
        live.verdicts(None).iter().any(|(name, _)| *name == "read-atomic")
    };
    assert!(!judged(&alone) && judged(&together("c1 w7 10 20; c1 k2:w8 10 20", &[&[0, 1]])));
}

#[test]
fn a_file_says_what_was_asked_for_together() {
    let observations =
        together("c1 w7 10 20; c1 k2:w8 10 20; c2 r7 30 40; c2 k2:r- 30 40", &[&[0, 1], &[2, 3]]);
    let text = jsonl::write(&observations).expect("it can be said");
    let read = jsonl::read(&text).expect("it can be read");
    assert_eq!(judge("read-atomic", &read).name(), "broken");
    let wrong = text.replacen("\"query\": 0", "\"query\": \"both\"", 1);
    let problem = jsonl::read(&wrong).expect_err("a text is no number").to_string();
    assert!(problem.contains("query"), "{problem}");
}
