//! Tests the ways in which harnesses record how an operation ended, and how long it took.

use super::readings::{assert_result, assert_says, mapped};
use super::user_files::refused;
use crate::formats::ErrorMeaning;

/// The second write has `EXTRA`, and the read returns `SEEN`.
const TABLE: &str =
    "client,start,end,op,key,value,NAME\na,1,2,put,k,7,USUAL\na,3,4,put,k,8,EXTRA\nb,5,6,get,k,SEEN,USUAL\n";

fn table(name: &str, [usual, extra]: [&str; 2], seen: &str) -> String {
    TABLE.replace("NAME", name).replace("USUAL", usual).replace("EXTRA", extra).replace("SEEN", seen)
}

/// The same records as JSON with its own field names.
pub(super) fn objects(table: &str) -> String {
    let mut rows = table.lines().map(|row| row.split(','));
    let names = rows.next().expect("a header");
    let value = |cell: &str| serde_json::from_str(cell).unwrap_or_else(|_| serde_json::Value::from(cell));
    let object = |row| names.clone().map(str::to_owned).zip(Iterator::map(row, value)).collect();
    rows.map(|row| serde_json::Value::Object(object(row)).to_string() + "\n").collect()
}

#[track_caller]
pub(super) fn assert_both(table: &str, columns: &str, expected: &str) {
    for text in [table, &objects(table)] {
        assert_says(&mapped(text, columns), "linearizable", expected);
    }
}

#[test]
fn an_ignored_column_of_flags_may_be_the_outcome() {
    for (name, flags) in [
        ("durable", ["true", "false"]),
        ("is_acked", ["1", "0"]),
        ("applied", ["true", "false"]),
        ("aborted", ["false", "true"]),
    ] {
        let text = table(name, flags, "7");
        assert_both(&text, "", &format!("unknown: `--columns result={name}`"));
        assert_both(&text, &format!("result={name}"), "holds");
        assert_both(&text, "result=none", "broken");
    }
    assert_both(&table("dropped", ["false", "true"], "7"), "", "unknown: `dropped: true`");
    for name in ["committed", "durable"] {
        assert_both(&table(name, ["true", "false"], "8"), "", &format!("unknown: result={name}"));
    }
    assert_both(&table("retried", ["false", "false"], "7"), "", "broken");
    assert_both(&table("rc", ["0", "1"], "7"), "", "unknown: result=rc");
}

#[test]
fn a_label_is_not_an_error() {
    for labels in [["disk-failure"; 2], ["timeout test"; 2]] {
        assert_both(&table("run", labels, "7"), "", "broken");
    }
    // The read shows that an operation with this label can succeed.
    let phases = table("phase", ["failover"; 2], "7").replacen("7,failover", "7,warm-up", 1);
    assert_both(&format!("{phases}c,2,3,get,k,7,warm-up\n"), "", "broken");
    assert_both(&table("remark", ["fine", "failover"], "7"), "", "unknown: `failover`");
}

#[test]
fn an_outcome_column_may_hold_a_servers_error() {
    for error in ["500", "504", "408", "UNAVAILABLE", "NO_LEADER", "StorageException"] {
        for seen in ["7", "8"] {
            assert_both(&table("status", ["200", error], seen), "", "holds");
        }
    }
    assert_both(&table("status", ["OK", "WEDGED"], "8"), "", "unknown: `--errors failed`");
    assert_both(&table("status", ["OK", "WEDGED"], "7"), "", "unknown: `WEDGED`");
    assert!(refused(&table("status", ["red", "blue"], "7")).contains("field `result`"));
}

#[test]
fn other_words_may_qualify_a_refusal() {
    let failed = |error| table("status,error", ["ok,", &format!("failed,{error}")], "8");
    for error in ["NotLeaderException", "dial tcp 10.0.0.1:2379: connect: connection refused"] {
        assert_both(&failed(error), "", "broken");
    }
    for error in ["not leader any more; the entry was proposed", "ReadOnlyAfterAppend"] {
        assert_both(&failed(error), "", "unknown: --errors unknown");
    }
}

#[test]
fn a_success_with_an_error_is_checked_both_ways_in_every_format() {
    let csv = table("ok,error", ["true,", "true,timeout"], "7");
    let lines = r#"{"process":"a","f":"write","key":"x","value":7,"call":1,"return":2,"ok":true}
        {"process":"a","f":"write","key":"x","value":8,"call":3,"return":4,"ok":true,"error":"timeout","node":"n1"}
        {"process":"b","f":"read","key":"x","out":7,"call":5,"return":6,"ok":true}"#;
    for text in [&csv, &objects(&csv), lines] {
        assert_result(text, "unknown: `--columns result=ok`");
        assert_says(&mapped(text, "result=ok"), "linearizable", "broken");
        let mut history = mapped(text, "");
        history.set_errors(ErrorMeaning::Unknown);
        assert_says(&history, "linearizable", "holds");
    }
    assert!(mapped(lines, "").observations.notes.contains(&"These fields were ignored: `node`".to_owned()));
}

#[test]
fn an_ambiguous_separator_decides_no_result() {
    for mark in ['.', ','] {
        let text = format!("client;start;end;op;value\na;1{mark}000;1{mark}450;put;7\nb;200;850;get;7\n");
        assert_result(&text, "unknown: could mean 1000 or 1.000");
        assert_result(&text.replace("get;7", "get;9"), "broken");
    }
    assert_result("client,start,end,op,value\na,1.000,1.450,put,7\nb,200,850,get,7\n", "unknown");
    assert_result("client,start,end,op,value\na,1.000,1.450,put,7\nb,200.5,850,get,7\n", "holds");
}

#[test]
fn a_duration_replaces_one_of_the_times() {
    let text = |names: &str, [first, second, third]: [&str; 3]| {
        format!("client,{names},op,value\na,{first},put,7\na,{second},put,8\nb,{third},get,7\n")
    };
    for (names, columns, times, short) in [
        ("start_ms,latency_ms", "", ["10,2", "20,LONG", "50,1"], ["40", "20"]),
        ("start,took", "", ["10,2", "20,LONG", "50,1"], ["40", "20"]),
        ("start_ms,elapsed_us", "", ["10,2", "20,LONG", "50,1"], ["40000", "20000"]),
        ("start_ms,duration", "", ["10,2ms", "20,LONG", "50,900µs"], ["0.04s", "20ms"]),
        ("end_ms,duration_ms", "", ["12,2", "40,2", "70,LONG"], ["35", "5"]),
        ("start,latency_ms", "", ["1750000000.1,2", "1750000000.2,LONG", "1750000000.5,1"], ["400", "200"]),
        ("t,wait", "start=t:s,duration=wait:ms", ["1,2", "2,LONG", "5,1"], ["4000", "2000"]),
    ] {
        assert_both(&text(names, times).replace("LONG", short[0]), columns, "holds");
        assert_both(&text(names, times).replace("LONG", short[1]), columns, "broken");
    }
    let without_unit = text("start_s,latency", ["1,2", "4,40", "9,1"]);
    assert_both(&without_unit, "", "unknown: `--columns duration=latency:ms`");
    assert_both(&without_unit, "duration=latency:ms", "broken");
    assert_both(&text("start,latency", ["1,1", "3,", "9,1"]), "", "holds");
    assert!(refused(&text("start,latency_ms", ["1,1"; 3])).contains("`--columns start=start:ms`"));
    assert!(refused(&text("start,latency", ["1,1", "3,-1", "9,1"])).starts_with("line 3, field `duration`"));
    // Beside both times, a duration is only a remark.
    assert_both(&text("start,end,latency", ["1,2,1", "3,4,99", "9,10,1"]), "", "broken");
}

#[test]
fn the_object_around_the_operations_may_have_any_other_fields() {
    let operations = objects(&table("node", ["n1"; 2], "7")).trim().replace('\n', ",");
    for other in [r#""scenario": {"nodes": 3}"#, r#""f": 1"#] {
        assert_result(&format!(r#"{{{other}, "history": [{operations}]}}"#), "broken");
    }
}

#[test]
fn a_duration_keeps_its_clients_order_although_the_clock_rounds() {
    let table = |unit: &str, rows: &str| format!("client,start_ms,latency{unit},op,value\n{rows}\n");
    for (unit, rows, expected) in [
        ("_ms", "a,50,1,put,1\na,50,1,get,null", "broken"),
        ("_ms", "a,50,9,put,1\na,51,2,get,null", "broken"),
        ("_us", "a,50,300,put,1\na,50,200,get,null", "broken"),
        ("_ms", "a,50,1,put,1\na,50,0,get,1", "holds"),
        // The write may have started at 50.9.
        ("_us", "a,50,300,put,1\nb,51,200,get,null", "holds"),
        // This client sends requests in parallel.
        ("_ms", "a,50,400,put,1\na,60,1,get,null", "holds"),
    ] {
        assert_both(&table(unit, rows), "", expected);
    }
    let nanoseconds = table("", "a,100,412345,put,1\na,200,398211,get,null");
    assert!(refused(&nanoseconds).contains("`--columns duration=latency:ns`"));
    assert_both(&nanoseconds, "duration=latency:ns", "broken");
}

#[test]
fn a_cas_that_was_refused_has_compared_nothing() {
    let lines = r#"{"process":0,"f":"write","key":"x","value":1,"call":0,"return":1,"ok":true}
        {"process":0,"f":"cas","key":"x","value":[1,2],"call":2,"return":3,"ok":false,"error":"connection refused"}"#;
    assert_says(&mapped(lines, ""), "linearizable", "holds");
    assert_says(&mapped(&lines.replace("connection refused", ""), ""), "linearizable", "broken");
}
