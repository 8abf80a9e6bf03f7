//! Tests final reads, as Maelstrom's workloads make them.

use super::user_files::{edn, opened};
use crate::formats::{Format, write};
use crate::{DEFAULT_BUDGET, Input, find, recording};

/// Some events, and then one final read for each result; a result of `?` times out.
fn ending(events: &str, results: &[&str]) -> String {
    let read = |(process, result): (u32, &&str)| match *result {
        "?" => format!("{process} invoke read nil; {process} info read nil;"),
        result => format!("{process} invoke read nil; {process} ok read {result};"),
    };
    edn(events, "") + &edn(&(10..).zip(results).map(read).collect::<String>(), ", :final? true")
}

/// The results for `no-lost-writes` and `converges`, which are the same alone and among all models.
fn results(text: &str) -> [String; 2] {
    let seen = opened(text);
    let all = recording::judge_all(&Input::of(&seen), DEFAULT_BUDGET);
    ["no-lost-writes", "converges"].map(|name| {
        let verdict = recording::judge(find(name).expect("a model"), &Input::of(&seen), DEFAULT_BUDGET);
        assert!(
            all.iter().any(|(checker, among_all)| checker.name == name && *among_all == verdict),
            "{all:?}"
        );
        format!("{} {}", verdict.name(), verdict.sentence()).trim_end().to_owned()
    })
}

fn states(text: &str) -> [String; 2] {
    results(text).map(|result| result.split(' ').next().unwrap_or_default().to_owned())
}

/// The stale read is allowed in an eventually consistent counter.
const COUNTER: &str =
    "0 invoke add 7; 0 ok add 7; 1 invoke read nil; 1 ok read 0; 1 invoke add -3; 1 ok add -3";

#[test]
fn every_final_read_of_a_counter_must_be_the_sum() {
    assert_eq!(states(&ending(COUNTER, &["4", "4"])), ["holds", "holds"]);
    assert_eq!(
        results(&ending(COUNTER, &["7", "4"])),
        [
            "broken p10's final read of x returned 7, but the acknowledged additions add up to 4",
            "broken The final reads disagree: p10's read of x returned 7, and p11's returned 4"
        ]
    );
    assert_eq!(states(&ending(COUNTER, &["4", "7"])), ["broken", "broken"]);
    assert_eq!(states(&ending(COUNTER, &["11", "11"])), ["broken", "holds"], "counted twice everywhere");
    assert_eq!(states(&ending(COUNTER, &["4", "?"])), ["holds", "unknown"]);
}

#[test]
fn an_update_of_unknown_outcome_may_count_or_not() {
    let open = format!("{COUNTER}; 2 invoke add 5; 2 info add 5");
    assert_eq!(states(&ending(&open, &["9", "9"])), ["holds", "holds"]);
    assert_eq!(states(&ending(&open, &["4", "9"])), ["holds", "unknown"]);
    assert_eq!(states(&ending(&open, &["4", "6"])), ["broken", "broken"]);
}

#[test]
fn a_read_before_the_last_update_is_not_final() {
    let text = ending(COUNTER, &["4"]) + &ending("3 invoke add 1; 3 ok add 1", &["5"]);
    assert_eq!(states(&text), ["holds", "unknown"]);
}

#[test]
fn every_final_read_of_a_set_must_have_every_element() {
    let sent = "0 invoke broadcast 1; 0 ok broadcast 1; 1 invoke broadcast 2; 1 ok broadcast 2; 2 invoke broadcast 3; 2 info broadcast 3";
    assert_eq!(states(&ending(sent, &["[2 1]", "[1 2]"])), ["holds", "holds"]);
    assert_eq!(states(&ending(sent, &["[2 1]", "[1 2 3]"])), ["holds", "unknown"]);
    assert_eq!(
        results(&ending(sent, &["[1]", "[1 2 3]"])),
        [
            "broken p10's final read of x is missing p1's insertion of 2, which was acknowledged",
            "broken The final reads disagree: p11 found 2 in x, and p10 did not"
        ]
    );
    assert!(results(&ending(sent, &["nil", "[]"]))[0].ends_with("it is missing 2 acknowledged elements"));
}

#[test]
fn a_final_read_of_a_register_must_not_be_stale() {
    let written = "0 invoke write 1; 0 ok write 1; 0 invoke write 2; 0 ok write 2";
    assert_eq!(states(&ending(written, &["2", "2"])), ["holds", "holds"]);
    assert_eq!(states(&ending(written, &["1", "2"])), ["broken", "broken"]);
}

#[test]
fn the_unmarked_reads_after_a_long_pause_are_final() {
    let text = |seconds: u64| {
        edn("0 invoke add 8; 0 ok add 8", ", :time 1000")
            + &edn(
                "0 invoke read nil; 0 ok read []; 1 invoke read nil; 1 ok read [8]",
                &format!(", :time {seconds}000001000"),
            )
    };
    assert_eq!(states(&text(10)), ["broken", "broken"]);
    assert!(opened(&text(10)).notes[0].contains("treated as final reads"));
    assert!(opened(&text(9)).operations.iter().all(|operation| !operation.is_final));
}

#[test]
fn final_reads_stay_final_in_other_formats() {
    let text = ending(COUNTER, &["7", "4"]);
    for format in [Format::JsonLines, Format::JepsenEdn] {
        assert_eq!(results(&write(format, &opened(&text)).expect("it can be written")), results(&text));
    }
}
