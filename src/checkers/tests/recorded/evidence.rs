//! Tests that everything in a file either counts or is reported.

use super::user_files::{edn, opened, refused};
use crate::formats::Reading;
use crate::history::observation::Outcome;
use crate::recording::Recording;
use crate::{Bounds, DEFAULT_BUDGET, linearizability};

const EVENTS: &str = "time,worker,phase,op,key,value
10,w1,sent,set,door,open
14,w1,received,set,door,open
20,w1,sent,get,door,
23,w1,received,get,door,open
";

fn mapped(text: &str, columns: &str) -> Recording {
    let opened = crate::formats::open(text, Reading { columns, ..Reading::default() });
    opened.unwrap_or_else(|problem| panic!("{problem}\n{text}")).1
}

fn verdict(history: &Recording) -> &'static str {
    history.judge(&linearizability::CHECKER, Bounds::default(), DEFAULT_BUDGET).name()
}

#[track_caller]
fn assert_result(text: &str, expected: &str) {
    assert_eq!(verdict(&mapped(text, "")), expected, "{text}");
}

#[track_caller]
fn assert_noted(text: &str, part: &str) {
    let notes = opened(text).notes;
    assert!(notes.iter().any(|note| note.contains(part)), "{notes:?}\n{text}");
}

/// Successive operations on one key, as a table and as JSON. Spaces separate the rows.
fn both(header: &str, rows: &str) -> [String; 2] {
    let header = format!("worker,start,end,key,{header}");
    let (mut table, mut json) = (header.clone(), String::new());
    for (at, row) in (1..).zip(rows.split(' ')) {
        let row = format!("{at},{at}0,{at}5,x,{row}");
        let cells = header.split(',').zip(row.split(',')).filter(|(_, cell)| !cell.is_empty());
        let fields =
            cells.map(|(name, cell)| (name.to_owned(), cell.parse().unwrap_or_else(|_| cell.into())));
        json += &format!("{}\n", serde_json::Value::Object(fields.collect()));
        table += &format!("\n{row}");
    }
    [table, json]
}

#[test]
fn unchecked_sums_make_a_result_unknown_but_hide_no_violation() {
    for name in ["response", "reply", "result", "out", "output.value"] {
        for (rows, expected) in [
            ("add,1,1 add,1,2 add,1,2 get,,3", "unknown"),
            ("add,1,1 add,1,1", "unknown"),
            ("add,1,1 add,1,2 get,,1", "broken"),
        ] {
            for text in both(&format!("op,value,{name}"), rows) {
                assert_result(&text, expected);
                assert_noted(&text, "The sums that additions returned");
            }
        }
    }
}

#[test]
fn sums_are_noticed_in_every_format() {
    let line = r#"{"process":0,"f":"add","key":"x","value":1,"out":SUM,"call":0,"return":4,"ok":true}"#;
    let [table, json] = both("op,value,new_value", "add,1,SUM");
    for (text, no_sum) in [
        (table, ""),
        (json, "OK"),
        (line.to_owned(), "true"),
        (line.replace("out", "reply"), "\"OK\""),
        (edn("0 invoke add 1; 0 ok add SUM", ""), "1"),
        (edn("0 invoke add [7 1]; 0 ok add [7 SUM]", ""), "1"),
        (edn("0 invoke add 1; 0 ok add 1 :result SUM", ""), ":ok"),
        (edn("0 invoke add 1; 0 ok add 1 :sum SUM", ""), "nil"),
        (edn("0 invoke add 1; 0 ok add 1 :result {:count SUM}", ""), "nil"),
        (line.replace("SUM", r#"{"count":SUM}"#), "null"),
        (both("op,value,response.count", "add,1,SUM")[1].clone(), "OK"),
        ("time,client,event,op,value\n1,a,call,add,1\n2,a,return,add,SUM".to_owned(), "1"),
    ] {
        assert_result(&text.replace("SUM", no_sum), "holds");
        let text = text.replace("SUM", "2");
        assert_result(&text, "unknown");
        let all = mapped(&text, "").explain_all(Bounds::default(), DEFAULT_BUDGET);
        assert!(all.iter().all(|(_, verdict, why)| verdict.name() == "unknown" && !why.is_empty()));
    }
    let files = [("a", "2"), ("b", "null")].map(|(name, sum)| (name.to_owned(), line.replace("SUM", sum)));
    let (_, history) = crate::formats::open_all(&files, Reading::default()).expect("a history");
    assert_eq!(verdict(&history), "unknown");
    assert!(history.observations.notes.iter().any(|note| note.ends_with("`2` in line 1 of a")));
    for text in both("op,value", "add,1 get,1") {
        assert_eq!(verdict(&mapped(&text, "value=value,found=value")), "holds", "an amount isn't a sum");
    }
}

#[test]
fn tables_and_json_know_the_same_names_for_a_result() {
    for name in ["reply", "response", "resp", "res", "result", "returned", "output", "response.value"] {
        for (rows, expected) in [
            ("set,open,OK get,,open", "holds"),
            ("set,open,OK set,shut,OK get,,open", "broken"),
            ("set,open,OK get,,timeout get,,open", "holds"),
            ("set,timeout,OK set,open,OK get,,open get,,timeout", "broken"),
            ("set,open,OK set,shut,ERR get,,open", "holds"),
            ("add,1,OK get,,1", "holds"),
        ] {
            for text in both(&format!("op,value,{name}"), rows) {
                assert_result(&text, expected);
                let has_error = rows.contains("ERR") || rows.contains("timeout get");
                assert_eq!(opened(&text).notes.len(), usize::from(has_error), "{text}");
            }
        }
    }
}

#[test]
fn tables_and_json_know_the_same_other_names() {
    for (header, rows) in [
        ("cmd,v,success", "set,1,true set,2,false get,1,true"),
        ("request.op,request.value,error", "set,1, set,2,reset get,1,"),
        ("op,value,timedOut", "set,1,false set,2,true get,1,false"),
        ("op,value,timed_out", "set,1,0 set,2,1 get,1,0"),
        ("op,value,expected,applied", "set,1,, cas,2,1,1 cas,6,5,0 get,2,,"),
        ("op,value,reply", "add,100,OK add,100,OK get,,200"),
        ("op,value,reply", "set,1,OK get,1,OK"),
        ("op,value,result,status", "set,1,,ok set,2,,failed get,,1,ok"),
        ("op,value,expected,swapped", "set,1,, cas,2,1,true cas,3,1,false get,2,,"),
        ("op,value,found,final", "get,0,false, set,1,, get,1,true,true"),
    ] {
        let [table, json] = both(header, rows);
        assert_result(&table, "holds");
        assert_eq!(opened(&table), opened(&json), "{table}");
    }
}

#[test]
fn the_rows_decide_what_a_response_column_means() {
    assert_result("client,request,response,op,value\na,1,2,set,5\nb,3,4,get,", "broken");
    let untimed = opened("client,op,value,response\na,set,5,OK\nb,get,,5");
    assert!(matches!(untimed.operations[1].outcome, Outcome::Read(Some(_))));
    assert_result(&both("op,value,reply", &("set,1,OK ".repeat(1_100) + "get,,1"))[0], "holds");
    assert_eq!(
        opened(&both("op,value,result", "set,1,201 get,,503")[0]).operations[1].outcome,
        Outcome::Unknown
    );
    for (name, rows) in
        [("got", "set,1, get,,1"), ("reply", "set,1,OK get,2,1"), ("reply", "set,yes,OK get,,yes")]
    {
        let [table, _] = both(&format!("op,value,{name}"), rows);
        assert!(refused(&table).contains("`--columns found=NAME`"), "{table}");
        assert_eq!(verdict(&mapped(&table, &format!("found={name}"))), "holds");
        assert_eq!(verdict(&mapped(&table, "found=none")), "broken");
    }
}

#[test]
fn ignored_contents_are_reported() {
    let [table, json] = both("op,value,status,node,unused", "set,1,ok,, get,1,ok,n2,");
    assert_eq!(opened(&table).notes, ["These columns were ignored: `node`"]);
    let line = r#"{"process":0,"f":"write","key":"x","value":1,"call":0,"return":4,"ok":true,"node":2}"#;
    for text in [&json, line] {
        assert_eq!(opened(text).notes, ["These fields were ignored: `node`"]);
    }
    assert_noted(&table.replace("key", "path"), "ignored columns (`path`, `node`)");
    assert_noted(&format!("{table},more"), "last column were ignored, starting in line 3");
    assert_noted(&table.replace("\n2,", "\n#1,"), "line 3 looks like an operation");
    for text in both("op,value,reply", "add,1,1") {
        assert_noted(&text, "were ignored: `reply`");
    }
    for text in both("op,value,reply", "set,a,a set,b,previous get,,b") {
        assert_result(&text, "holds");
        assert_noted(&text, "updates returned aren't checked, such as `previous`");
    }
}

#[test]
fn calls_are_paired_with_their_returns() {
    let whole = opened("worker,start,end,op,key,value\nw1,10,14,set,door,open\nw1,20,23,get,door,open");
    for name in ["phase", "type", "status", "x"] {
        for (call, back) in [("sent", "received"), (":invoke", ":ok"), ("CALL", "RETURN")] {
            let text = EVENTS.replace("phase", name).replace("sent", call).replace("received", back);
            assert_eq!(opened(&text), whole, "{text}");
        }
    }
    assert_result(EVENTS, "holds");
    assert_eq!(opened(&EVENTS.replace("received,set,door,open", "received,,,OK")), whole);
    for columns in ["start=zeit", "start=zeit,end=zeit"] {
        assert_eq!(mapped(&EVENTS.replace("time", "zeit"), columns).observations, whole);
    }
    let untimed = mapped(EVENTS, "start=none,end=none").observations;
    assert!(untimed.untimed && untimed.operations.len() == 2);
    for (end, expected) in [
        ("", "holds"),
        ("16,w2,timeout,,,", "holds"),
        ("16,w2,fail,,,", "holds"),
        ("21,w2,ok,,,", "holds"),
        ("16,w2,ok,,,", "broken"),
    ] {
        let text = format!("{EVENTS}15,w2,sent,set,door,shut\n{end}");
        assert_result(&text, expected);
        assert_eq!(opened(&text).operations.len(), 3);
    }
    let overlapping = "ts,client,request_id,event,op,value,reply\n1,a,7,call,set,5,\n2,a,8,call,get,,\n3,a,8,return,,,5\n4,a,7,return,,,";
    assert_result(overlapping, "holds");
    assert_result(&overlapping.replace(",,,5", ",,,6"), "broken");
    assert_eq!(opened("client,op,value\na,set,sent\na,set,received").operations.len(), 2);
}

#[test]
fn events_that_cannot_be_paired_are_rejected_with_the_reason() {
    for (from, to, error) in [
        ("14,w1", "14,w2", "line 3: expected a call before this return"),
        ("14,w1,received", "14,w1,queued", "line 3: expected `phase` to be `call`, `return`"),
        ("received,get,door", "received,get,gate", "line 5: expected the same operation and key"),
        ("10,", "#REF!,", "line 2: expected a value, and found `#REF!`"),
        ("23,", "19,", "line 5, field `end`"),
    ] {
        let found = refused(&EVENTS.replace(from, to));
        assert!(found.starts_with(error), "{found}");
    }
    let call = r#"{"time":1,"worker":1,"phase":"sent","op":"set","value":1}"#;
    assert!(refused(&format!("{call}\n{}", call.replace("sent", "received"))).contains("separate objects"));
}

#[test]
fn values_and_successes_are_not_taken_for_errors() {
    for (header, rows) in [
        ("op,value,out", "set,new,new set,pending,pending get,,new"),
        ("op,value,out", "set,new,new set,False,False get,,new"),
        ("op,value,out", "set,pending, set,paid,pending get,,pending"),
        ("op,value,status,error_code", "set,1,ok,200 get,2,ok,200"),
        ("op,value,timeout", "set,1,1 set,2,1 get,1,1"),
        ("op,value,old,out,status", "set,1,,,ok cas,2,1,2,ok get,,,1,ok"),
    ] {
        for text in both(header, rows) {
            assert_result(&text, "broken");
        }
    }
}

#[test]
fn doubtful_responses_are_reported() {
    for (rows, expected, note) in [
        ("set,1,, set,2,pending, get,,1,", "holds", "1 in all, starting with `pending`"),
        ("set,1,, set,2,pending, get,,1, set,pending,,", "unknown", "`pending`"),
        ("set,0,, cas,1,1,0 cas,1,1,0 get,,1,", "unknown", "2 in all, starting with `1`"),
        ("set,0,, cas,1,timeout,0 get,,1,", "holds", "`timeout`"),
        ("set,1,OK, get,,ERR-no-leader, get,,1,", "unknown", "If those reads failed"),
    ] {
        for text in both("op,value,out,old", rows) {
            assert_result(&text, expected);
            assert_noted(&text, note);
        }
    }
    let texts = both("op,value,status,error", "set,1,ok, set,2,ok,first-timeout get,1,ok,");
    for text in &texts {
        assert_result(text, "unknown");
        assert_noted(text, "`first-timeout`");
    }
    for text in [
        &both("op,value,out", "set,1, get,1,")[0],
        &both("op,value,reply", "add,200,200 add,1,200 get,,201")[0],
        &edn("0 invoke read nil; 0 ok read nil :result 1", ""),
    ] {
        assert_noted(text, "Reads may have their result");
    }
    assert_noted("time,client,phase,op,value\n1,a,call,add,1\n2,a,return,add,1", "repeat the amount");
    assert_result(
        "time,client,phase,op,value\n1,a,call,set,1\n2,a,ok,,\n3,a,call,cas,1 2\n4,a,return,cas,2",
        "unknown",
    );
}

#[test]
fn events_may_have_two_time_columns_or_a_nemesis() {
    let text = "client,phase,start,end,op,value\na,call,1,,set,1\na,return,1,2,set,1";
    assert_eq!(opened(text), opened("client,start,end,op,value\na,1,2,set,1"));
    let stages = "client,phase,start,end,op,value\na,start,1,2,set,1\na,end,3,4,set,1";
    assert_eq!(opened(stages).operations.len(), 2);
    assert_eq!(opened(&format!("{EVENTS}24,nemesis,info,start")), opened(EVENTS));
}

#[test]
fn overlapping_calls_of_one_client_need_times() {
    let text =
        "client,request_id,phase,op,value\na,1,call,set,1\na,2,call,get,\na,2,return,get,1\na,1,return,,";
    assert!(refused(text).starts_with("line 3: expected a time column"));
    assert_eq!(opened(&text.replace("a,2", "b,2")).operations.len(), 2);
}
