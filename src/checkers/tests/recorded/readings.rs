//! Tests that no result rests on a guess about what a file means.

use super::user_files::{edn, opened, refused};
use crate::formats::{ErrorMeaning, Reading, TimeUnit};
use crate::recording::Recording;
use crate::{Bounds, DEFAULT_BUDGET, find};

pub(super) fn mapped(text: &str, columns: &str) -> Recording {
    let opened = crate::formats::open(text, Reading { columns, ..Reading::default() });
    opened.unwrap_or_else(|problem| panic!("{problem}\n{text}")).1
}

/// The result and its sentence.
fn check(history: &Recording, model: &str) -> String {
    let checker = find(model).expect("a model");
    let (_, verdict, sentence) =
        history.explain_each(&[checker], Bounds::default(), DEFAULT_BUDGET).remove(0);
    assert_eq!(history.judge(checker, Bounds::default(), DEFAULT_BUDGET), verdict);
    let all = history.explain_all(Bounds::default(), DEFAULT_BUDGET);
    assert!(all.iter().any(|(other, same, _)| other.name == model && same.kind() == verdict.kind()));
    format!("{}: {sentence}", verdict.name())
}

/// `expected` is the result, and optionally a colon and a part of the sentence.
#[track_caller]
pub(super) fn assert_says(history: &Recording, model: &str, expected: &str) {
    let (found, (result, part)) =
        (check(history, model), expected.split_once(": ").unwrap_or((expected, "")));
    assert!(found.starts_with(result) && found.contains(part), "{found}\n{history:?}");
}

#[track_caller]
pub(super) fn assert_result(text: &str, expected: &str) {
    assert_says(&mapped(text, ""), "linearizable", expected);
}

#[test]
fn a_row_that_starts_with_a_hash_is_never_skipped_silently() {
    let table = "worker,start,end,op,value\nann,1,2,put,7\nann,3,4,put,8\nNAME,5,6,get,7\n";
    for (name, expected) in [
        ("#4", "broken"),
        ("\"#ann\"", "broken"),
        ("\"# 4\"", "broken"),
        ("#ann", "holds: line 4 looks like an operation"),
        ("# bo", "holds: line 4 looks like an operation"),
        ("#bo", "unknown: `#bo` in line 4"),
    ] {
        assert_result(&table.replace("NAME", name), expected);
    }
    assert_result(&table.replace("NAME", "#bo").replace("ann", "#ann"), "broken");
    assert_result(&table.replace("NAME,5,6,get,7", "#bo,5,6,get,8"), "holds");
    let commented = table.replace("NAME", "# one, two, three, four, five\n#note,,,,\nbo");
    assert_eq!(opened(&commented), opened(&table.replace("NAME", "bo")));
}

/// A write that is recorded as failed, and a read of `seen`. The lines aren't in the order of their times.
fn failed_write(error: &str, seen: u32) -> [String; 4] {
    let table = format!(
        "client,start,end,op,value,ok,error\nb,5,6,get,{seen},true,\na,3,4,put,2,false,{error}\na,1,2,put,1,true,"
    );
    let lines = format!(
        r#"{{"process":1,"f":"read","key":"x","out":{seen},"call":5,"return":6,"ok":true}}
           {{"process":0,"f":"write","key":"x","value":2,"call":3,"return":4,"ok":false,"error":"{error}"}}
           {{"process":0,"f":"write","key":"x","value":1,"call":1,"return":2,"ok":true}}"#
    );
    [table.replace("error\n", "why\n"), table, lines.replace("process", "worker"), lines]
}

#[test]
fn an_error_decides_whether_a_failed_write_may_have_taken_effect() {
    for (errors, expected) in [
        (
            &["write tcp: broken pipe", "unexpected EOF", "ECONNRESET", "socket hang up", "i/o timeout"][..],
            "holds",
        ),
        (&["", "connection refused", "403", "READONLY replica"], "broken"),
        (&["kaboom", "Internal Server Error", "2 replicas are read-only"], "unknown: --errors unknown"),
    ] {
        for error in errors {
            // A number in a column without a known name could be anything.
            for text in failed_write(error, 2).iter().skip(usize::from(*error == "403")) {
                assert_result(text, expected);
            }
            failed_write(error, 1).iter().for_each(|text| assert_result(text, "holds"));
            failed_write(error, 3).iter().for_each(|text| assert_result(text, "broken"));
        }
    }
    for (meaning, expected) in [(ErrorMeaning::Unknown, "holds"), (ErrorMeaning::Failed, "broken")] {
        for text in failed_write("kaboom", 2) {
            let mut history = mapped(&text, "");
            history.set_errors(meaning);
            assert_says(&history, "linearizable", expected);
        }
    }
    let jepsen = edn("0 invoke write 1; 0 fail write 1 :error :timeout; 1 invoke read nil; 1 ok read 1", "");
    assert_result(&jepsen, "broken");
}

#[test]
fn a_failure_in_an_unexpected_place_is_not_taken_for_a_success() {
    let table = "client,start,end,op,value,NAME\na,1,2,put,1,OK\na,3,4,put,2,TEXT\nb,5,6,get,1,";
    for (name, text, expected) in [
        ("reply", "EOF", "holds"),
        ("reply", "LOADING", "unknown: `LOADING`"),
        ("remark", "failed", "unknown"),
    ] {
        assert_result(&table.replace("NAME", name).replace("TEXT", text), expected);
    }
    assert_result(
        &table.replace("NAME", "http").replace("OK", "200").replace("TEXT", "503"),
        "unknown: `503`",
    );
    assert_result(&table.replace("NAME", "took").replace("OK", "17").replace("TEXT", "503"), "broken");
    let remark = table.replace("NAME", "remark").replace("TEXT", "failed");
    assert_says(&mapped(&remark, "result=none"), "linearizable", "broken");
}

#[test]
fn a_reply_for_a_missing_key_is_not_a_value() {
    let table = "client,start,end,op,value,reply\na,1,2,get,,TEXT\na,3,4,set,up,OK\nb,5,6,get,,up";
    for text in ["redis: nil", "$-1", "record not found"] {
        assert_result(&table.replace("TEXT", text), "holds");
        assert_result(&format!("{table}\nb,7,8,get,,TEXT").replace("TEXT", text), "broken");
    }
    let unfamiliar = table.replace("TEXT", "VOID");
    assert_result(&unfamiliar, "unknown: --no-value 'VOID'");
    for (text, expected) in [("VOID", "holds"), ("none", "broken")] {
        let mut history = mapped(&unfamiliar, "");
        history.set_no_value(text);
        assert_says(&history, "linearizable", expected);
    }
    let (_, initial) =
        crate::formats::open(&unfamiliar, Reading { initial: "VOID", ..Reading::default() }).unwrap();
    assert_says(&initial, "linearizable", "holds");
}

#[test]
fn an_error_for_a_missing_key_is_a_result() {
    let table = "client,start,end,op,value,err\na,1,2,set,up,\nb,3,4,get,,TEXT";
    for (text, expected) in [
        ("redis: nil", "broken"),
        ("etcdserver: key not found", "broken"),
        ("leader not found", "holds"),
        ("503", "holds"),
        ("nothing stored", "unknown: --no-value 'nothing stored'"),
    ] {
        assert_result(&table.replace("TEXT", text), expected);
    }
    assert_result(&format!("{table}\nb,5,6,set,down,TEXT"), "holds");
    assert_result("client,start,end,op,value,ok\na,1,2,set,up,true\nb,3,4,get,not found,false", "broken");
    for (text, expected) in [("TEXT", "broken"), ("none", "holds")] {
        let mut history = mapped(table, "");
        history.set_no_value(text);
        assert_says(&history, "linearizable", expected);
    }
}

const EVENTS: &str =
    "thread,op,key,value,mark,ts\nt1,put,k,5,IN,10\nt1,put,k,5,OUT,12\nt2,get,k,,IN,20\nt2,get,k,5,OUT,25\n";

#[test]
fn calls_and_returns_are_recognised_by_their_structure() {
    let whole = opened("thread,op,key,value,start,end\nt1,put,k,5,10,12\nt2,get,k,5,20,25");
    for (call, back) in [
        ("Entry", "Leave"),
        (">", "<"),
        ("0", "1"),
        ("true", "false"),
        ("start", "stop"),
        ("issue", "ok"),
        ("recv", "send"),
        ("pending", "done"),
        ("", "ok"),
    ] {
        let text = EVENTS.replace("IN", call).replace("OUT", back);
        for columns in ["", "start=ts,end=ts", "phase=mark"] {
            assert_eq!(mapped(&text, columns).observations.operations, whole.operations, "{text}");
        }
        assert_eq!(mapped(&text, "start=none,end=none").observations.operations.len(), 2, "{text}");
    }
    let named = EVENTS.replace("5,IN", "5,put_a").replace(",IN", ",get_a");
    let named = named.replace("OUT,12", "put_b,12").replace("OUT", "get_b");
    assert_eq!(opened(&named).operations, whole.operations);
    assert_eq!(opened(&EVENTS.replace("k,,IN", "k,5,IN")).operations, whole.operations);
    assert_result(&EVENTS.replace("OUT,12", "aborted,12").replace("5,OUT", ",OUT"), "holds");
    assert!(opened(EVENTS).notes[0].contains("`in` in the column `mark`"));
    assert_eq!(mapped(EVENTS, "phase=none,start=none,end=none").observations.operations.len(), 4);
}

#[test]
fn rows_that_pair_up_in_an_unclear_way_are_refused() {
    let mut reversed: Vec<&str> = EVENTS.lines().collect();
    reversed[1..].reverse();
    let object = |mark, ts| format!(r#"{{"thread":1,"op":"put","value":5,"mark":"{mark}","ts":{ts}}}"#);
    for (text, reason) in [
        (reversed.join("\n"), "Sort the rows by time"),
        (EVENTS.replace("OUT,12", "OOPS,12"), "found `OOPS`"),
        (EVENTS.replace("IN", "").replace("OUT", ""), "the rows seem to pair up"),
        (object("in", 1) + &object("out", 2), "separate objects for calls and returns"),
    ] {
        assert!(refused(&text).contains(reason), "{}", refused(&text));
    }
}

#[test]
fn whole_operations_are_not_paired() {
    for rows in [
        "a,put,1,n1 a,put,2,n2 b,get,1,n1 b,get,2,n2",
        "a,put,1,n1 b,get,,n1 b,get,1,n2 b,get,1,n2",
        "a,put,1,timeout a,put,1,ok a,put,2,timeout a,put,2,ok",
    ] {
        let name = if rows.contains("ok") { "status" } else { "node" };
        let text = format!("client,op,value,{name}\n{}", rows.replace(' ', "\n"));
        assert_eq!(opened(&text).operations.len(), 4, "{text}");
    }
}

#[test]
fn the_unit_of_times_is_inferred_or_asked_for() {
    let events = |[start, took, late]: [u64; 3]| {
        let times = [start, start + took, start + took + late, start + 2 * took + late];
        let events = ["0 invoke write 1", "0 ok write 1", "1 invoke read nil", "1 ok read nil"];
        let [a, b, c, d] = times;
        [
            events.iter().zip(times).map(|(event, time)| edn(event, &format!(", :time {time}"))).collect(),
            format!("client,start,end,op,value\na,{a},{b},put,1\nb,{c},{d},get,"),
        ]
    };
    for (times, expected) in [
        ([1_700_000_000_000, 15, 2_500], "broken: ms since 1970"),
        ([1_700_000_000_000, 15, 500], "holds: ms since 1970"),
        ([1_700_000_000_000_000, 900, 2_500_000], "broken: us since 1970"),
        ([1_700_000_000, 1, 3], "broken: s since 1970"),
        ([1_700_000_000_000_000_000, 3_000_000, 500_000_000], "holds"),
        ([0, 3_000_000, 2_500], "holds"),
        ([0, 15, 500], "holds"),
        ([0, 15, 2_500], "unknown: --time-unit"),
    ] {
        for text in events(times) {
            assert_says(&mapped(&text, ""), "bounded-staleness", expected);
        }
    }
    for text in [[0, 15, 2_500], [1_700_000_000_000, 15, 2_500]].into_iter().flat_map(events) {
        for (unit, expected) in
            [(TimeUnit::Milliseconds, "broken: 2500.0 ms"), (TimeUnit::Microseconds, "holds")]
        {
            let mut history = mapped(&text, "");
            history.set_time_unit(unit);
            assert_says(&history, "bounded-staleness", expected);
        }
    }
    assert_result("client,start_s,end_ms,op,value\na,1,1200,put,1\nb,2,2100,get,", "broken: 800.0 ms");
    let counted = "client,start,end,op,value\na,1,2,put,1\na,3,4,get,1\nb,5,6,get,";
    assert_says(&mapped(counted, ""), "bounded-staleness", "holds: Only the bound on versions");
    let timeless = edn("0 invoke write 1; 0 ok write 1; 1 invoke read nil; 1 ok read nil", "");
    assert_says(&mapped(&timeless, ""), "bounded-staleness", "holds: Only the bound on versions");
}

/// Correct operations on many keys, and then a client that reads a new value before an old one.
fn long_history(operations: usize, keys: usize) -> Recording {
    let mut text = "client,start,end,op,key,value\n".to_owned();
    let last = [(0, "put", 1), (0, "put", 2), (1, "get", 2), (1, "get", 1)]
        .map(|(client, op, value)| (client, op, keys, value));
    let rows = (0..operations).map(|at| (at % 7, ["put", "get"][at % 2], at / 2 % keys, at / 2));
    for (at, (client, op, key, value)) in rows.chain(last).enumerate() {
        text += &format!("{client},{at}0,{at}5,{op},k{key},{value}\n");
    }
    mapped(&text, "")
}

#[test]
fn a_violation_of_a_weaker_model_is_reported_for_a_stronger_one() {
    let judge =
        |history: &Recording, model, budget| history.judge(find(model).unwrap(), Bounds::default(), budget);
    for keys in [20, 2_000] {
        let history = long_history(5_000, keys);
        let verdict = judge(&history, "sequential", DEFAULT_BUDGET);
        assert_eq!((verdict.name(), &verdict), ("broken", &judge(&history, "causal", DEFAULT_BUDGET)));
    }
    // With a budget that is too small for PRAM, monotonic reads still finds the violation.
    let history = long_history(200, 5);
    let input = crate::Input::of(&history.observations);
    let is_open = |&budget: &u64| (find("pram").unwrap().check)(&input, budget).name() == "unknown";
    let budget = (1..200).map(|step| step * 100).rfind(is_open).expect("a budget that is too small");
    assert_eq!(judge(&history, "pram", budget).name(), "broken");
}

#[test]
#[ignore = "slow"]
fn many_keys_do_not_slow_down_a_check() {
    // If a step visited every key, this would take many minutes.
    let history = long_history(200_000, 100_000);
    let input = crate::Input::of(&history.observations);
    assert_ne!((find("sequential").unwrap().check)(&input, 2_000_000).name(), "holds");
    assert_eq!((find("bounded-staleness").unwrap().check)(&input, 2_000_000).name(), "holds");
}

#[test]
fn letter_case_matters_in_data_but_not_in_keywords() {
    let lower = "0 invoke write :a; 0 ok write :a; 1 invoke read nil; 1 ok read :a";
    let upper = "0 INVOKE Write :a; 0 Ok Write :a; 1 Invoke READ nil; 1 OK READ :a";
    assert_eq!(opened(&edn(upper, "").replace(":type", ":Type")), opened(&edn(lower, "")));
    assert_result(&edn(&upper.replace("READ :a", "READ :A"), ""), "broken");
    let json = r#"{"Type":"Invoke","F":"PUT","Value":1,"Process":0} {"Type":"OK","F":"PUT","Value":1,"Process":0}
        {"Type":"Info","F":"Kill","Process":"Nemesis"}
        {"Type":"Invoke","F":"GET","Process":1} {"Type":"OK","F":"GET","Value":null,"Process":1}"#;
    assert_result(json, "broken");
    assert_result("0 :invoke :write 1\n0 :ok :write 1\n1 :Invoke :Read nil\n1 :OK :Read nil", "broken");
}

#[test]
fn a_client_with_a_name_is_not_skipped_like_the_nemesis() {
    assert!(refused(&edn(":ann invoke write 1", "")).contains("field `process`"));
}

#[test]
fn an_index_that_never_changes_is_ignored() {
    let events = "0 invoke write 1; 0 ok write 1; 1 invoke read nil; 1 ok read nil";
    assert_eq!(opened(&edn(events, ", :index 7")), opened(&edn(events, "")));
    assert!(refused(&edn(events, ", :index 7").replacen('7', "6", 1)).contains(":index"));
}

#[test]
fn a_mapped_column_has_no_other_meaning() {
    let table = "client,start,end,op,key,value\nann,1,2,put,k,5\nbo,3,4,get,k,5";
    let names =
        ["call", "request", "return", "user", "type", "item", "input", "state", "output", "error", "final"];
    for name in names {
        for column in ["client", "op", "key", "value"] {
            let text = table.replacen(column, name, 1);
            assert_eq!(mapped(&text, &format!("{column}={name}")).observations, opened(table), "{text}");
        }
        let untimed = format!("client,{name},value\nann,put,5");
        assert!(mapped(&untimed, &format!("op={name}")).observations.untimed, "{untimed}");
    }
    let events = EVENTS.replace("op", "call");
    for columns in ["", "op=call"] {
        assert_eq!(mapped(&events, columns).observations, opened(EVENTS));
    }
    let json =
        r#"{"client":1,"op":"put","error":"a","start":1,"end":2} {"client":1,"op":"get","start":3,"end":4}"#;
    assert_says(&mapped(json, "value=error"), "linearizable", "broken");
}

#[test]
fn a_call_without_a_return_has_an_unknown_outcome() {
    let table = |rows: &str| {
        let rows = (1..).zip(rows.split(' ')).map(|(time, row)| format!("\n{time},{row}"));
        format!("time,client,event,op,value{}", rows.collect::<String>())
    };
    for (seen, expected) in [(1, "holds"), (2, "holds"), (3, "broken")] {
        assert_result(
            &table(&format!("a,call,put,1 a,call,put,2 a,ret,put,2 b,call,get, b,ret,get,{seen}")),
            expected,
        );
    }
    for (end, expected) in [("1", "holds"), ("2", "holds"), ("nil", "broken")] {
        let events =
            format!("0 invoke write 1; 0 invoke write 2; 0 ok write 2; 1 invoke read nil; 1 ok read {end}");
        assert_result(&edn(&events, ""), expected);
    }
    assert!(
        refused(&edn("0 invoke write 1; 0 invoke write 2; 0 ok write 1", "")).contains("its call in line 1")
    );
    for overlapping in [
        "a,call,put,1 a,call,put,2 a,ret,put,1",
        "a,call,put,1 a,call,get, a,ret,put,",
        "a,call,get, a,call,get, a,ret,get, a,ret,get,",
    ] {
        assert!(refused(&table(overlapping)).contains("its call in line 2"), "{overlapping}");
    }
    assert_eq!(
        opened("client,req_id,event,op,value\na,1,call,put,1\na,2,call,put,2\na,2,ret,put,2")
            .operations
            .len(),
        2
    );
}
