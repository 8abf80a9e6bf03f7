//! Regression tests for recorded histories. Each represents a kind of history that once got a wrong verdict.

use crate::formats::{Format, detect, read, write};
use crate::history::observation::{Observations, Outcome};
use crate::testing::history;
use crate::{Checker, DEFAULT_BUDGET, Input, Verdict, find, recording};

/// A history in whatever form it has.
fn recorded(text: &str) -> Observations {
    let format = detect(text).expect("a known form");
    read(format, text).unwrap_or_else(|problem| panic!("{problem}\n{text}"))
}

/// Calls and returns as `0 invoke write 3`, one a line or apart by `;`, in Jepsen's EDN.
fn edn(short: &str) -> Observations {
    recorded(&super::user_files::edn(short, ""))
}

fn checker(name: &str) -> &'static Checker {
    find(name).expect("a checker of that name")
}

fn judge(name: &str, seen: &Observations) -> Verdict {
    recording::judge(checker(name), &Input::of(seen), DEFAULT_BUDGET)
}

/// The verdict with its words.
fn says(name: &str, seen: &Observations) -> String {
    let verdict = judge(name, seen);
    format!("{} {}", verdict.name(), verdict.sentence()).trim_end().to_owned()
}

#[test]
fn a_counter_begins_at_0() {
    for begun in ["nil", "0"] {
        let counter = |after: &str| {
            edn(&format!(
                "1 invoke read nil; 1 ok read {begun}; 0 invoke add 5; 0 ok add 5; 0 invoke add -5; 0 ok add -5
                 2 invoke read nil; 2 ok read {after}"
            ))
        };
        for after in ["0", "nil"] {
            for model in recording::checkers() {
                assert_eq!(
                    judge(model.name, &counter(after)),
                    Verdict::Holds,
                    "{begun} {after} {}",
                    model.name
                );
            }
        }
        assert_eq!(judge("linearizable", &counter("5")).name(), "broken");
    }
    let silent = edn("0 invoke add 5; 0 ok add nil; 1 invoke read nil; 1 ok read 5");
    assert_eq!(says("linearizable", &silent), "holds", "a return need not repeat what was added");
    let refused = edn("0 invoke add 5; 0 fail add 5; 1 invoke read nil; 1 ok read 0");
    for model in recording::checkers() {
        assert_eq!(judge(model.name, &refused), Verdict::Holds, "it is a counter still: {}", model.name);
    }
    assert_eq!(judge("linearizable", &edn("1 invoke read nil; 1 ok read 0")).name(), "broken", "no counter");
}

const FAILED: &str =
    "0 invoke write 7; 0 ok write 7; 1 invoke cas [7 9]; 1 fail cas [7 9]; 2 invoke read nil; 2 ok read 7";

#[test]
fn why_a_compare_and_set_failed_is_not_told() {
    let failed = edn(FAILED);
    assert_eq!(says("linearizable", &failed), "holds");
    let explained = |seen: &Observations| {
        let (verdict, sentence) =
            recording::explain(checker("linearizable"), &Input::of(seen), DEFAULT_BUDGET);
        let all = recording::explain_all(&Input::of(seen), DEFAULT_BUDGET);
        assert_eq!((&all[0].1, &all[0].2), (&verdict, &sentence));
        (verdict.name(), sentence)
    };
    assert_eq!(
        explained(&failed),
        (
            "holds",
            "A compare-and-set can fail for any reason. If all of these failed because they found another value, this guarantee would be violated: p1's compare-and-set from 7 to 9 on x failed, though it began one event after \
         p0's write of 7 was acknowledged, and nothing else had been written since".to_owned()
        )
    );
    let right = edn(&FAILED.replace("[7 9]", "[8 9]"));
    assert_eq!(explained(&right), ("holds", String::new()));
    let wrong = edn(&format!("{FAILED}; 3 invoke read nil; 3 ok read 9"));
    assert_eq!(judge("linearizable", &wrong).name(), "broken", "it wrote all the same");
}

#[test]
fn our_own_histories_say_that_another_value_was_found() {
    let ours = history("c1 w7 0 10; c2 n7>9 20 30; c3 r7 40 50");
    for format in [Format::JepsenEdn, Format::PorcupineEtcd, Format::JsonLines] {
        let text = write(format, &ours).expect("sayable");
        let seen = recorded(&text);
        assert_eq!(seen.operations[1].outcome, Outcome::NotSwapped, "{text}");
        let says = says("linearizable", &seen);
        assert!(says.starts_with("broken "), "{says}");
        assert!(
            says.ends_with("; this counts only if the compare-and-set failed because it found another value"),
            "{says}"
        );
    }
    // What is wrong anyway does not rest on it.
    let ours = history("c1 w7 0 10; c2 n7>9 20 30; c3 r- 40 50");
    let says = says("linearizable", &recorded(&write(Format::JepsenEdn, &ours).expect("sayable")));
    assert!(says.ends_with("still returned nothing"), "{says}");
}

#[test]
fn the_call_of_a_read_may_include_its_result() {
    let register =
        edn("0 invoke write 6; 0 ok write 6; 1 invoke read 6; 1 ok read 6; 1 invoke read 5; 1 ok read 6");
    assert_eq!(says("linearizable", &register), "holds");
    let pair = edn(
        "0 invoke insert 1; 0 ok insert 1; 0 invoke insert 2; 0 ok insert 2; 1 invoke read [1 2]; 1 ok read [1 2]",
    );
    assert_eq!(
        (pair.keys.len(), says("linearizable", &pair).as_str()),
        (1, "holds"),
        "two elements, and no key"
    );
    let keys = edn(
        "0 invoke write [1 2]; 0 ok write [1 2]; 1 invoke read [1 2]; 1 ok read [1 2]; 1 invoke read [3 nil]; 1 ok read [3 nil]",
    );
    assert_eq!(
        (keys.keys.len(), says("linearizable", &keys).as_str()),
        (2, "holds"),
        "the value 2 of the key 1"
    );
}

#[test]
fn implied_models_are_not_checked_again() {
    let all = |seen: &Observations| recording::judge_all(&Input::of(seen), DEFAULT_BUDGET);
    // Which of the two writes was read can't be told.
    let twice =
        edn("0 invoke write 4; 0 ok write 4; 0 invoke write 4; 0 ok write 4; 0 invoke read nil; 0 ok read 4");
    let verdicts = all(&twice);
    assert_eq!(verdicts.len(), crate::ALL.len() - 2, "all but convergence, and what was written together");
    for (checker, verdict) in verdicts {
        assert_eq!(verdict, Verdict::Holds, "{}", checker.name);
        assert_eq!(judge(checker.name, &twice), Verdict::Holds, "{} alone", checker.name);
    }
    // Without a step to spend on it linearizability is refuted by what follows from it.
    let stale =
        edn("0 invoke write 4; 0 ok write 4; 0 invoke write 5; 0 ok write 5; 0 invoke read nil; 0 ok read 4");
    let lattice = crate::models::judge(&Input::of(&stale), 0);
    assert_eq!((lattice[0].0, lattice[0].1.name()), ("linearizable", "broken"));
    for (checker, verdict) in recording::judge_all(&Input::of(&stale), 0) {
        let is_above = ["linearizable", "read-your-writes-by-clock"].contains(&checker.name);
        assert!(!is_above || verdict.name() == "broken", "{} {verdict:?}", checker.name);
    }
}

#[test]
fn what_was_acknowledged_and_is_missing_is_lost() {
    let lost = |short: &str| {
        let mut seen = edn(short);
        seen.operations
            .last_mut()
            .filter(|last| !last.call.is_update())
            .into_iter()
            .for_each(|last| last.is_final = true);
        let verdict = (crate::models::no_lost_writes::CHECKER.check)(&Input::of(&seen), DEFAULT_BUDGET);
        format!("{} {}", verdict.name(), verdict.sentence()).trim_end().to_owned()
    };
    let set = "0 invoke add 1; 0 ok add 1; 0 invoke add 2; 0 ok add 2; 0 invoke add 3; 0 info add 3";
    assert_eq!(
        lost(&format!("{set}; 1 invoke read nil; 1 ok read #{{2}}")),
        "broken p1's read of x began 5 events after p0's insertion of 1 was acknowledged, and 1 was not in it; no client has seen it since"
    );
    let more = lost(&format!("{set}; 1 invoke read nil; 1 ok read #{{}}"));
    assert!(more.ends_with("since, and one more is missing too"), "{more}");
    assert_eq!(lost(&format!("{set}; 1 invoke read nil; 1 ok read #{{1 2}}")), "holds");
    let late = format!("{set}; 1 invoke read nil; 1 ok read #{{2}}; 1 invoke read nil; 1 ok read #{{1 2}}");
    assert_eq!(lost(&late), "holds", "it was only late");
    let removed = format!("{set}; 1 invoke read nil; 1 ok read #{{2}}; 1 invoke remove 1; 1 ok remove 1");
    assert!(lost(&removed).ends_with("whether it is delayed or lost"), "{}", lost(&removed));
    let gone = format!("{set}; 1 invoke remove 1; 1 ok remove 1; 1 invoke read nil; 1 ok read #{{2}}");
    assert_eq!(lost(&gone), "holds");

    let sum = "0 invoke add 2; 0 ok add 2; 0 invoke add 3; 0 ok add 3; 2 invoke add 4; 2 info add 4";
    assert_eq!(
        lost(&format!("{sum}; 1 invoke read nil; 1 ok read 3")),
        "broken p1's read of x returned 3, but the additions acknowledged before it began add up to 5; no client has seen the rest since"
    );
    assert_eq!(lost(&format!("{sum}; 1 invoke read nil; 1 ok read 9")), "holds");
    let twice = lost(&format!("{sum}; 1 invoke read nil; 1 ok read 7"));
    assert!(twice.starts_with("unknown ") && twice.ends_with("or counted more than once"), "{twice}");
    let late = lost(&format!("{sum}; 1 invoke read nil; 1 ok read 1; 1 invoke read nil; 1 ok read 9"));
    assert!(late.ends_with("whether it is delayed or lost"), "{late}");

    let text = "0 invoke append \"a\"; 0 ok append \"a\"; 0 invoke append \"b\"; 0 ok append \"b\"";
    assert_eq!(
        lost(&format!("{text}; 1 invoke read nil; 1 ok read \"a\"")),
        "broken p1's read of x began one event after p0's append of “b” was acknowledged, and “b” was not in it; no client has seen it since"
    );
    assert_eq!(lost(&format!("{text}; 1 invoke read nil; 1 ok read \"ba\"")), "holds", "in whatever order");
}

#[test]
fn a_history_without_an_answer_proves_nothing() {
    for (text, why) in [
        ("", "the history has no operations"),
        ("{:process 0, :type :invoke, :f :write, :value 1}", "no operation succeeded"),
    ] {
        for model in recording::checkers() {
            assert_eq!(says(model.name, &recorded(text)), format!("unknown Nothing to check: {why}"));
        }
        let all = recording::judge_all(&Input::of(&recorded(text)), DEFAULT_BUDGET);
        assert!(all.iter().all(|(_, verdict)| verdict.name() == "unknown"));
    }
}

#[test]
fn what_is_plainly_wrong_with_a_set_or_a_number_is_found_at_once() {
    // Many insertions at the same time, of which every order would have to be tried.
    let mut short = "0 invoke insert 1; 0 ok insert 1; 0 invoke insert 2; 0 ok insert 2".to_owned();
    let all: Vec<String> = (10..40).map(|value: u32| value.to_string()).collect();
    for kind in ["invoke", "ok"] {
        all.iter().for_each(|value| short.push_str(&format!("; {value} {kind} insert {value}")));
    }
    let read =
        |found: &str| edn(&format!("{short}; 5 invoke read nil; 5 ok read #{{{found} {}}}", all.join(" ")));
    let sequential = |seen: &Observations| {
        // A small budget, so that only what is found at once is found.
        recording::judge(checker("sequential"), &Input::of(seen), 100_000)
    };
    assert_eq!(sequential(&read("1 2")), Verdict::Holds);
    assert_eq!(sequential(&read("1")), Verdict::Holds, "the second may come later");
    let says = |verdict: Verdict| format!("{} {}", verdict.name(), verdict.sentence());
    let missing = says(sequential(&read("2")));
    assert!(
        missing.starts_with("broken ") && missing.contains("p0's insertion of 1 into x; p5's read"),
        "{missing}"
    );
    let nowhere = says(sequential(&read("1 2 3")));
    assert!(
        nowhere.starts_with("broken ") && nowhere.contains("explains this: p5's read of x returned 1, 2, 10"),
        "{nowhere}"
    );

    let sum = |own: &str, other: &str| {
        let add = "0 invoke add 2; 0 ok add 2; 0 invoke add 3; 0 ok add 3";
        says(sequential(&edn(&format!(
            "{add}; 0 invoke read nil; 0 ok read {own}; 1 invoke read nil; 1 ok read {other}"
        ))))
    };
    assert_eq!(sum("5", "2"), "holds ");
    assert!(sum("3", "5").contains("addition of 3 to x, then read of x returned 3"), "{}", sum("3", "5"));
    assert!(sum("5", "6").contains("read of x returned 6"), "{}", sum("5", "6"));
}

#[test]
fn a_register_may_begin_with_a_value() {
    let begun =
        "1 invoke read nil; 1 ok read 0; 0 invoke write 1; 0 ok write 1; 1 invoke read nil; 1 ok read 1";
    assert_eq!(
        says("linearizable", &edn(begun)),
        "broken p1's read of x returned 0 at event 1, before any client had begun to write it; if x began with 0, pass `--initial 0`"
    );
    for model in ["sequential", "causal", "pram"] {
        assert!(says(model, &edn(begun)).ends_with("pass `--initial 0`"), "{}", says(model, &edn(begun)));
    }
    let with = |short: &str, first: &str| {
        let mut seen = edn(short);
        seen.begin_with(first);
        seen
    };
    for model in recording::checkers() {
        assert_eq!(judge(model.name, &with(begun, "0")), Verdict::Holds, "{}", model.name);
    }
    assert_eq!(
        says("linearizable", &with(&format!("{begun}; 2 invoke read nil; 2 ok read 0"), "0")),
        "broken p2's read of x began 3 events after p0's write of 1 was acknowledged, and still returned 0"
    );
    let empty = "0 invoke read nil; 0 ok read nil";
    assert_eq!(says("linearizable", &edn(empty)), "holds");
    assert_eq!(judge("linearizable", &with(empty, "0")).name(), "broken", "nothing is another value then");
    let swap = "0 invoke cas [0 5]; 0 ok cas [0 5]; 0 invoke read nil; 0 ok read 5";
    assert_eq!(says("linearizable", &with(swap, "0")), "holds");
    let counter = "0 invoke add 5; 0 ok add 5; 0 invoke read nil; 0 ok read 5";
    assert_eq!(says("linearizable", &with(counter, "5")), "holds", "a counter begins at 0 all the same");
}

#[test]
fn a_failed_write_that_was_read_is_named() {
    let read = "2 invoke read nil; 2 ok read 6";
    for short in [
        format!("1 invoke write 6; 1 fail write 6; {read}"),
        "1 invoke write 6; 2 invoke read nil; 2 ok read 6; 1 fail write 6".to_owned(),
    ] {
        let says = says("linearizable", &edn(&short));
        assert!(says.starts_with("broken "), "{says}");
        assert!(
            says.ends_with(
                ", but p1's write of 6 is recorded as failed, which means it certainly had no effect. Record a write that timed out as unknown (`:info` in Jepsen’s histories)"
            ),
            "{says}"
        );
    }
    assert_eq!(says("linearizable", &edn(&format!("1 invoke write 6; 1 info write 6; {read}"))), "holds");
}

#[test]
fn console_logs_are_read_as_they_are() {
    let holds = |text: &str, operations: usize| {
        let seen = recorded(text);
        assert_eq!(seen.operations.len(), operations, "{text}");
        assert_eq!(says("linearizable", &seen), "holds", "{text}");
    };
    let mixed = "\
Running com.example.Main
(a note in brackets)
INFO  jepsen.util - 0   :invoke   :add  1
2024-01-02 03:04:05,678{GMT}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:invoke\t:add\t2\n\
INFO  jepsen.util - 0\t:ok  :add\t1
    at java.base/java.lang.Thread.run(Thread.java:1583)
INFO  jepsen.util - :nemesis\t:info\t:start\tnil
INFO  jepsen.util - 1\t:info\t:add\t2\t:timed-out
INFO  jepsen.util - 2\t:invoke\t:read\tnil
INFO  jepsen.util - 2\t:ok\t:read\t#{1 2}
{:valid? true, :count 3}
Everything looks good! 0 :ok
";
    holds(mixed, 3);
    let lost = recorded(&mixed.replace("#{1 2}", "#{2}"));
    assert_eq!(judge("linearizable", &lost).name(), "broken");
    // What stands in the value's place when something went wrong may be anything.
    holds(
        "3\t:invoke\t:write\t8\n3\t:info\t:write\t#<Socket closed>\n4\t:invoke\t:read\tnil\n4\t:ok\t:read\t8\n",
        2,
    );
    holds("3\t:invoke\t:cas\t[\"a\" [nil 4]]\n3\t:ok\t:cas\t[\"a\" [nil 4]]\n", 1);
    let problem = read(Format::PorcupineEtcd, "x\n3\t:invoke\t:write\t#<8>\n").expect_err("no value");
    assert_eq!(
        problem.to_string(),
        "line 2, field `:value`: expected a value in EDN after the name of the call"
    );
}

#[test]
fn values_may_be_words_and_long_numbers() {
    for value in [":open", "true", "false", "123456789012345678901234567890", "7N", "-98765432109876543210N"]
    {
        let read = |found: &str| {
            edn(&format!("0 invoke write {value}; 0 ok write {value}; 0 invoke read nil; 0 ok read {found}"))
        };
        assert_eq!(says("linearizable", &read(value)), "holds", "{value}");
        assert_eq!(judge("linearizable", &read(":closed")).name(), "broken", "{value}");
        assert_eq!(
            judge("linearizable", &read(&format!("\"{}\"", value.trim_end_matches('N')))).name(),
            if value.len() > 9 { "holds" } else { "broken" },
            "{value}"
        );
    }
    let swaps =
        "0 invoke cas [\"k\" 1 2]; 0 ok cas [\"k\" 1 2]; 1 invoke write [\"k\" 1]; 1 ok write [\"k\" 1]";
    assert_eq!(judge("linearizable", &edn(swaps)).name(), "broken", "nobody had written 1");
    let swaps = "1 invoke write [\"k\" 1]; 1 ok write [\"k\" 1]; 0 invoke cas [\"k\" 1 2]; 0 ok cas [\"k\" 1 2]
                 0 invoke cas [\"k\" [2 3]]; 0 ok cas [\"k\" [2 3]]; 0 invoke read [\"k\" nil]; 0 ok read [\"k\" 3]";
    assert_eq!((edn(swaps).keys.len(), says("linearizable", &edn(swaps)).as_str()), (1, "holds"));
}

#[test]
fn unsupported_operations_are_refused_by_name() {
    for (f, value, name) in [
        ("acquire", "nil", "lock"),
        ("enqueue", "1", "queue"),
        ("explode", "1", "“explode” is none of these"),
    ] {
        let edn = format!("{{:process 0, :type :invoke, :f :{f}, :value {value}}}\n");
        let log = format!("INFO  jepsen.util - 0\t:invoke\t:{f}\t{value}\n");
        for text in [edn, log] {
            let format = detect(&text).expect("a known form");
            let problem = read(format, &text).expect_err(f).to_string();
            assert!(
                problem.starts_with("line 1, field `:f`: expected :read, :write, :delete, :cas"),
                "{problem}"
            );
            assert!(problem.contains(name) && problem.contains(f), "{problem}");
        }
    }
}

#[test]
fn a_list_that_is_appended_to_is_a_text_that_grows() {
    let list = |found: &str| {
        edn(&format!(
            "0 invoke append 1; 0 ok append 1; 0 invoke append 11; 0 ok append 11; 1 invoke append 2; 1 info append 2
             2 invoke read nil; 2 ok read {found}"
        ))
    };
    for right in ["[1 11]", "[1 11 2]", "(1 11)"] {
        assert_eq!(says("linearizable", &list(right)), "holds", "{right}");
        assert_eq!(says("no-lost-writes", &list(right)), "holds", "{right}");
    }
    for wrong in ["[11 1]", "[11]", "nil", "[1 1 11]"] {
        assert_eq!(judge("linearizable", &list(wrong)).name(), "broken", "{wrong}");
    }
    assert!(
        says("no-lost-writes", &list("[11]"))
            .contains("p0's append of “[1]” was acknowledged, and “[1]” was not in it")
    );
    assert_eq!(says("no-lost-writes", &list("[11 1]")), "holds", "in the wrong order, but there");
}
