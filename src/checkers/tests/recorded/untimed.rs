//! Tests histories without times, in textbook notation and in tables.

use super::open;
use super::user_files::{opened, refused};
use crate::formats::{Format, Reading, detect, write};
use crate::history::observation::{Call, Outcome};
use crate::models::MODELS;
use crate::{DEFAULT_BUDGET, Input, Verdict, find, recording};

const NEED_TIMES: [&str; 5] = [
    "linearizable",
    "read-your-writes-by-clock",
    "monotonic-reads-by-clock",
    "no-lost-writes",
    "bounded-staleness",
];

fn result(model: &str, text: &str) -> Verdict {
    recording::explain(find(model).expect("a model"), &Input::of(&opened(text)), DEFAULT_BUDGET).0
}

/// Each process's operations in order, in one spelling.
fn spelt(text: &str) -> Vec<String> {
    let seen = opened(text);
    let mut operations = seen.operations.clone();
    operations.sort_by_key(|operation| operation.session);
    let spell = |operation: &crate::history::observation::Observation| {
        let (verb, value) = match (operation.call, operation.outcome) {
            (Call::Write(value), _) => ('W', value),
            (_, Outcome::Read(value)) => ('R', value),
            other => panic!("{other:?}"),
        };
        format!("{} {verb} {} {}", operation.session.0, seen.key_name(operation.key), seen.text(value))
    };
    operations.iter().map(spell).collect()
}

#[test]
fn the_notations_of_different_books_mean_the_same() {
    for text in [
        "P1: W(k)5 R(m)NIL\nP2: R(k)5",
        "P1: w(k,5), r(m,nil)\nP2: r(k, 5).",
        "Alice: W(k=5); R(m)=⊥\nBob: R(k) = 5",
        "Client 1: write(k, 5) -> ok -> read(m) -> null\nClient 2: read(k) returns 5",
        "P1: W(k):=5 R(m):NIL  P2: R(k)→5",
        "H1: W1(k)5 R1(m)NIL R2(k)5",
        "W₁(k)5 R_1(m)NIL\nr2[k=5]",
        "P1 --W(k)5----R(m)NIL-->\nP2 ------R(k)5-->",
        "| **P1** | W(k)5 | R(m)NIL |\n|---|---|---|\n| **P2** | | R(k)5 |",
        "#1\nExercise 4: which models hold?\n\nP1:\u{a0}W(k)5\u{200b} # first\n    R(m)NIL\n------\nP2: R(k)'5'\nP3:\n",
    ] {
        assert_eq!(detect(text), Some(Format::Textbook), "{text}");
        assert_eq!(spelt(text), ["0 W k 5", "0 R m ", "1 R k 5"], "{text}");
    }
    assert_eq!(spelt("A: W(-1) D(x)\nB: R():-1"), ["0 W x -1", "0 W x ", "1 R x -1"]);
}

#[test]
fn what_is_not_an_operation_is_refused_or_reported() {
    assert_eq!(
        refused("P1: W(x)1\nP2: R(x) W(x)2"),
        "line 2: expected a value after R(x), as in R(x)a or R(x)NIL"
    );
    assert!(refused("P1: W(x)1\nP2: Q(x)1").ends_with("and found `Q(x)1`"));
    assert!(refused("P1: W(x)1 R(x R(x)1").ends_with("and found `R(x R(x)1`"));
    assert!(refused("W(x)1 R(x)1").contains("the name of a process"));
    assert!(opened("P1: W(x)1\nP2 reads 1").notes[0].starts_with("Line 2 was skipped"));
}

#[test]
fn keys_start_at_zero_if_the_exercise_assumes_it() {
    let text = "P1: W(x)1\nP2: R(x)0 R(x)1";
    assert_eq!(result("sequential", text), Verdict::Holds);
    assert!(opened(text).notes.iter().any(|note| note.contains("start at 0")));
    assert_eq!(result("sequential", "P1: W(x)1\nP2: R(x)1 R(x)0").name(), "broken");
    assert_eq!(result("sequential", "P1: R(x)NIL R(x)0").name(), "broken");
}

/// The example of each model breaks it and keeps what it implies, whichever process is listed first.
#[test]
fn the_order_of_the_processes_changes_no_result() {
    for model in MODELS.iter().filter(|model| !NEED_TIMES.contains(&model.checker)) {
        let line = |(process, words): (u32, &str)| {
            let words = words.split_whitespace().filter(|word| *word != ".");
            let words: Vec<String> =
                words.map(|word| format!("{}({}){}", &word[..1], &word[1..2], &word[2..])).collect();
            format!("P{process}: {}\n", words.join(" "))
        };
        let lines: Vec<String> = (1..).zip(model.history.split('|')).map(line).collect();
        for text in [lines.concat(), lines.iter().rev().cloned().collect()] {
            assert_eq!(result(model.checker, &text).name(), "broken", "{}\n{text}", model.checker);
            for weaker in model.all_implied() {
                assert_eq!(result(weaker.checker, &text), Verdict::Holds, "{}\n{text}", weaker.checker);
            }
        }
    }
}

#[test]
fn models_that_need_times_say_so() {
    for text in ["P1: W(x)1 R(x)1", "P1: W(x)1 R(x)NIL", "process,op,value\n1,write,1\n2,read,\n"] {
        let seen = opened(text);
        for (checker, verdict) in recording::judge_all(&Input::of(&seen), DEFAULT_BUDGET) {
            assert_eq!(
                verdict.sentence().contains("needs times"),
                NEED_TIMES.contains(&checker.name),
                "{text}"
            );
            assert_eq!(verdict.name(), result(checker.name, text).name());
        }
        assert!(write(Format::JsonLines, &seen).is_err(), "it would have to invent times");
    }
}

#[test]
fn a_table_without_times_keeps_the_order_of_each_client() {
    let table = "n,session,action,item,value\n1,bo,get,cup,4\n2,bo,get,cup,\n3,al,put,cup,4\n";
    assert_eq!(spelt(table), ["0 R cup 4", "0 R cup ", "1 W cup 4"]);
    assert_eq!(result("monotonic-reads", table).name(), "broken");
}

#[test]
fn times_in_columns_with_unknown_names_are_not_ignored() {
    for table in ["client,von,bis,op,value\na,1,2,write,3\n", "client,timestamp,op,value\na,1,write,3\n"] {
        assert!(refused(table).contains("`--columns start=none,end=none`"), "{table}");
        let (_, seen) =
            open(table, Reading { columns: "start=none,end=none", ..Reading::default() }).expect("told");
        assert!(seen.untimed);
    }
    assert!(refused("client,start,op,value\na,1,write,3\n").contains("a column for the end"));
    assert_eq!(spelt("process,type,f,value\n0,invoke,read,\n0,ok,read,3\n"), ["0 R x 3"]);
}
