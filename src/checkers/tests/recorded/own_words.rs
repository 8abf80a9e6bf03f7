//! Tests that `--outcomes` reads any words for outcomes, and that an error names the option that resolves it.

use super::outcomes::objects;
use super::readings::{assert_result, assert_says, mapped};
use super::user_files::{edn, refused};
use crate::formats::{self, Reading};
use crate::recording::Recording;
use crate::{Bounds, find};

fn read(text: &str, columns: &str, outcomes: &str) -> Result<Recording, String> {
    let opened = formats::open(text, Reading { columns, outcomes, ..Reading::default() });
    opened.map(|(_, history)| history).map_err(|problem| problem.to_string())
}

/// Two writes, of which the second ends with `ODD`, and a read of `SEEN`.
fn layouts() -> [String; 5] {
    let table = "client,start,end,op,value,status\na,1,2,put,7,GOOD\na,3,4,put,8,ODD\nb,5,6,get,SEEN,GOOD\n";
    let lines = r#"{"process":0,"f":"write","key":"k","value":7,"call":1,"return":2,"ok":"GOOD"}
        {"process":0,"f":"write","key":"k","value":8,"call":3,"return":4,"ok":"ODD"}
        {"process":1,"f":"read","key":"k","out":SEEN,"call":5,"return":6,"ok":"GOOD"}"#;
    let rows = "time,client,event,op,value\n1,a,call,put,7\n2,a,GOOD,put,7\n3,a,call,put,8\n4,a,ODD,put,8\n5,b,call,get,\n6,b,GOOD,get,SEEN\n";
    let events = "0 invoke write 7; 0 GOOD write 7; 0 invoke write 8; 0 ODD write 8; 1 invoke read nil; 1 GOOD read SEEN";
    [
        table.to_owned(),
        objects(table).replace("\"SEEN\"", "SEEN"),
        lines.to_owned(),
        rows.to_owned(),
        edn(events, ""),
    ]
}

#[test]
fn a_files_own_words_are_mapped_in_every_layout() {
    for layout in layouts() {
        for (good, odd) in [("Landed", "adrift"), ("+", "?")] {
            for (meaning, results) in [
                ("ok", ["broken", "holds"]),
                ("failed", ["holds", "broken"]),
                ("unknown", ["holds", "holds"]),
            ] {
                for (seen, expected) in ["7", "8"].into_iter().zip(results) {
                    let text = layout.replace("GOOD", good).replace("ODD", odd).replace("SEEN", seen);
                    assert!(refused(&text).contains("`--outcomes ok=WORD"), "{}\n{text}", refused(&text));
                    let outcomes = format!("ok={}, {meaning}={odd}", good.to_lowercase());
                    assert_says(&read(&text, "", &outcomes).expect(&text), "linearizable", expected);
                }
            }
        }
    }
}

#[test]
fn a_mapped_word_overrides_its_usual_meaning_and_the_others_stay_open() {
    let table = layouts()[0].replace("SEEN", "8");
    let history = |good, odd, outcomes| read(&table.replace("GOOD", good).replace("ODD", odd), "", outcomes);
    for (good, odd, outcomes, expected) in [
        ("ok", "failed", "", "broken"),
        ("ok", "failed", "unknown=failed", "holds"),
        ("ok", "", "failed=", "broken"),
        ("1", "-1", "ok=1,failed=-1", "broken"),
        ("landed", "adrift", "ok=landed", "unknown: `adrift`"),
        ("ok", "?", "", "unknown: `--outcomes ok=WORD"),
    ] {
        assert_says(&history(good, odd, outcomes).expect(outcomes), "linearizable", expected);
    }
    for (outcomes, error) in [("landed", "`landed` is not"), ("fine=a", "`fine=a`"), ("ok=a,failed=A", "two")]
    {
        assert!(history("ok", "ok", outcomes).is_err_and(|why| why.contains(error)), "{outcomes}");
    }
    let missed = "client,start,end,op,value,status\na,1,2,put,7,ok\nb,3,4,get,0,vacant\nb,5,6,put,0,ok\n";
    let history = read(missed, "", "not-found=vacant").expect("a history");
    assert_says(&history, "linearizable", "broken: returned nothing");
}

#[test]
fn the_text_of_an_error_can_be_mapped() {
    let table = "client,start,end,op,value,ok,error\na,1,2,put,8,false,Q42\nb,3,4,get,8,true,\n";
    let lines = r#"{"process":0,"f":"write","key":"k","value":8,"call":1,"return":2,"ok":false,"error":"Q42"}
        {"process":1,"f":"read","key":"k","out":8,"call":3,"return":4,"ok":true}"#;
    for text in [table, &objects(table), lines] {
        for (outcomes, expected) in
            [("", "unknown: `Q42`"), ("unknown=Q42", "holds"), ("failed=Q42", "broken")]
        {
            assert_says(&read(text, "", outcomes).expect(text), "linearizable", expected);
        }
    }
}

#[test]
fn a_field_called_result_may_have_own_words_rather_than_values() {
    let text =
        objects(&layouts()[0].replace("status", "result").replace("ODD", "adrift").replace("SEEN", "7"));
    assert!(refused(&text).contains("result=NAME"), "{}", refused(&text));
    for columns in ["", "result=result"] {
        assert_says(&read(&text, columns, "ok=GOOD,failed=adrift").expect(columns), "linearizable", "holds");
    }
}

#[test]
fn the_argument_of_a_read_is_ignored_once_its_result_is_named() {
    let text = r#"{"user":"u","op":"get","key":"k","value":"trace-1","start":1,"end":2,"status":"served"}
        {"user":"u","op":"put","key":"k","value":"red","start":3,"end":4,"status":"lapsed"}
        {"user":"v","op":"get","key":"k","value":"trace-3","start":5,"end":6,"status":"served","output":"red"}"#;
    let outcomes = "ok=served,unknown=lapsed";
    assert!(refused(text).contains("`--outcomes"));
    assert!(read(text, "", outcomes).is_err_and(|why| why.contains("`--columns found=output`")));
    assert_says(&read(text, "found=output", outcomes).expect("a history"), "linearizable", "holds");
}

#[test]
fn an_error_about_the_client_says_how_to_do_without_one() {
    let table = "span,start,end,op,key,value,status\ns1,1,2,put,k,5,ok\n,3,4,get,k,5,ok\n";
    for text in [table, &objects(table)] {
        for columns in ["", "client=span"] {
            assert!(
                read(text, columns, "").is_err_and(|why| why.contains("`--columns client=none`")),
                "{text}"
            );
        }
        assert_says(&mapped(text, "client=none"), "linearizable", "holds");
    }
}

#[test]
fn an_error_names_every_column_that_is_still_missing() {
    let why = refused("who,from,until,verb,where,what,how\nann,1,2,put,k,5,ok\n");
    for name in ["client", "start", "end", "op", "key", "value", "result"] {
        assert!(why.contains(&format!("{name}=NAME")), "{why}");
    }
    let wrong = "client,start,end,kind,verb,value\nann,1,2,fast,put,5\n";
    assert!(refused(wrong).contains("`--columns op=NAME`"), "{}", refused(wrong));
    assert_result(&wrong.replace("kind", "lane").replace("verb", "op"), "holds");
}

#[test]
fn a_search_that_gives_up_names_the_budget() {
    let rows: String =
        (0..12).map(|at| format!("c{at},0,9,put,{}\nd{at},0,9,get,{}\n", at % 3, at % 3)).collect();
    let history = mapped(&format!("client,start,end,op,value\n{rows}"), "");
    let verdict = history.judge(find("linearizable").expect("a model"), Bounds::default(), 1);
    assert!(verdict.sentence().contains("`--budget`"), "{verdict:?}");
}
