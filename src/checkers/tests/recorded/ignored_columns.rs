//! Tests that an ignored column is tried as the key, the outcome or the time, if it could be one.

use super::outcomes::{assert_both, objects};
use super::readings::{assert_result, assert_says, mapped};
use super::user_files::{edn, refused};
use crate::formats::{Reading, open_all};

/// Two shelves are written, and the first is read.
const SHELVES: &str = "thread,begin,finish,cmd,NAME,val,status
t1,10,12,set,top,jam,ok
t1,20,22,set,low,tea,ok
t2,30,32,get,top,SEEN,ok
";

fn shelves(name: &str, seen: &str) -> String {
    SHELVES.replace("NAME", name).replace("SEEN", seen)
}

#[test]
fn an_ignored_column_whose_values_repeat_may_be_the_key() {
    for name in ["shelf", "id", "name", "pk"] {
        let advice = format!("unknown: `--columns key={name}`");
        for (seen, with_key, without) in [("jam", "holds", "broken"), ("tea", "broken", "holds")] {
            assert_both(&shelves(name, seen), "", &advice);
            assert_both(&shelves(name, seen), &format!("key={name}"), with_key);
            assert_both(&shelves(name, seen), "key=none", without);
        }
        assert_both(&shelves(name, "rye"), "", "broken");
    }
    let without_outcome = shelves("shelf", "jam").replace(",status", "").replace(",ok", "");
    assert_both(&without_outcome, "", "unknown: `--columns key=shelf` or `--columns result=shelf`");
    assert_result(&shelves("\"Shelf, row\"", "jam"), "unknown: `--columns key=#5`");
}

#[test]
fn request_ids_notes_and_measurements_leave_a_file_decidable() {
    let table = |name: &str, [first, second, third]: [&str; 3]| {
        format!(
            "client,start,end,op,value,{name}\na,1,2,put,7,{first}\na,3,4,put,8,{second}\nb,5,6,get,7,{third}\n"
        )
    };
    for (name, cells) in [
        ("trace", ["f3a1", "9c07", "55be"]),
        ("serial", ["1", "2", "3"]),
        ("remark", ["", "", "after the restart"]),
        ("latency_ms", ["1", "2", "1"]),
        ("build", ["v2"; 3]),
    ] {
        assert_both(&table(name, cells), "", "broken");
    }
}

#[test]
fn a_key_may_repeat_only_late_or_in_another_file() {
    let writes: String = (0..1_200).map(|at| format!("w,{at}0,{at}5,put,p{at},{at},ok\n")).collect();
    let header = "client,start,end,op,page,value,status\n";
    let read = "r,99000,99001,get,p3,3,ok\n";
    assert_result(&format!("{header}{writes}{read}"), "unknown: key=page");
    let files =
        [("w", &*writes), ("r", read)].map(|(name, rows)| (name.to_owned(), format!("{header}{rows}")));
    let (_, history) = open_all(&files, Reading::default()).expect("a history");
    assert_says(&history, "linearizable", "unknown: key=page");
}

#[test]
fn more_possible_keys_than_can_be_tried_leave_the_result_open() {
    let names: String = (0..30).map(|number| format!(",c{number}")).collect();
    let [first, second] = [",p", ",q"].map(|cell| cell.repeat(30));
    let table = format!(
        "client,start,end,op,value,ok{names}\na,1,2,put,1,ok{first}\na,3,4,get,9,ok{first}\na,5,6,put,2,ok{second}"
    );
    assert_result(&table, "unknown: may be the key");
    assert_says(&mapped(&table, "key=none"), "linearizable", "broken");
}

#[test]
fn an_ignored_column_with_few_words_may_be_the_outcome() {
    let table = |name: &str, [usual, odd]: [&str; 2], seen: u32| {
        format!(
            "client,start,end,op,key,value,{name}\na,1,2,put,k,4,{usual}\na,3,4,put,k,5,{odd}\nb,5,6,get,k,{seen},{usual}\n"
        )
    };
    for (name, words) in
        [("fate", ["landed", "bounced"]), ("reply", ["201", "502"]), ("response", ["200", "504"])]
    {
        let advice = format!("unknown: `--columns result={name}`");
        assert_result(&table(name, words, 4), &advice);
        assert_result(&table(name, words, 5), &advice);
        assert_result(&table(name, words, 6), "broken");
    }
    assert_both(&table("response", ["200", "504"], 4), "result=response", "holds");
    assert_both(&table("fate", ["landed", "bounced"], 4), "result=none", "broken");
    // A read that returned a value shows that its word doesn't mean a failure.
    let nodes = table("node", ["n1", "n2"], 5);
    assert_both(&nodes, "", "unknown: result=node");
    assert_both(&format!("{nodes}b,7,8,get,k,5,n2\n"), "", "holds");
    assert_both(&format!("{nodes}b,7,8,get,k,4,n2\n"), "", "broken");
}

/// Two writes, and a read of the first.
fn stale(name: &str, [first, second, read]: [&str; 3]) -> String {
    format!(
        "client,start,end,op,key,value,{name}\na,1,2,put,k,4,{first}\na,3,4,put,k,5,{second}\nb,5,6,get,k,4,{read}\n"
    )
}

#[test]
fn an_empty_outcome_is_unfamiliar_if_other_updates_have_a_word_for_success() {
    for (name, cells) in [("status", ["done", "", "done"]), ("reply", ["OK", "", "4"])] {
        let text = stale(name, cells);
        assert_result(&text, "unknown: `--outcomes unknown=`");
        for (outcomes, expected) in [("unknown=", "holds"), ("failed=", "holds"), ("ok=", "broken")] {
            let (_, history) =
                crate::formats::open(&text, Reading { outcomes, ..Reading::default() }).expect(&text);
            assert_says(&history, "linearizable", expected);
        }
    }
    let confirmed = stale("confirmed", ["true", "", "true"]);
    assert_both(&confirmed, "", "unknown: `--columns result=confirmed`");
    assert_says(&mapped(&confirmed, "result=confirmed"), "linearizable", "unknown: an empty cell in line 3");
    let stamped = stale("synced", ["17", "", ""]) + "a,7,8,put,k,6,23\n";
    assert_both(&stamped, "", "unknown: `--columns result=synced`");
    for (name, cells) in [("status", ["", "", "done"]), ("reply", ["", "", "4"]), ("error", [""; 3])] {
        assert_result(&stale(name, cells), "broken");
    }
}

#[test]
fn a_usual_cell_with_any_number_of_rare_texts_may_be_the_outcome() {
    assert_both(&stale("snag", ["", "out of inodes", ""]), "", "unknown: `--columns result=snag`");
    for (usual, count) in [("landed", 20), ("", 20), ("landed", 400)] {
        let rows = |at| {
            format!("c,1,2,put,m,{at},{usual}\nd,1,2,put,n,{at},{usual}\ne,1,2,put,o,{at},stuck at {at}\n")
        };
        let others: String = (0..count).map(rows).collect();
        let text = stale("snag", [usual, "adrift", usual]).replacen('\n', &format!("\n{others}"), 1);
        assert_result(&text, "unknown: `--columns result=snag`");
    }
}

#[test]
fn hosts_and_notes_leave_a_history_that_holds_decidable() {
    let fresh = |cells| stale("via", cells).replace("get,k,4", "get,k,5");
    for cells in [["east", "west", "cache"], ["", "second try", ""]] {
        assert_both(&fresh(cells), "", "holds");
    }
    for failure in ["denied", "507"] {
        assert_both(&fresh(["", failure, ""]), "", "unknown: `--columns result=via`");
    }
}

#[test]
fn a_column_is_not_the_key_if_reads_often_return_what_was_written_under_its_other_values() {
    let table = |foreign: u32, all: u32| {
        let rows = |at| {
            let zone = if at <= foreign { "south" } else { "north" };
            format!("a,{at}0,{at}1,put,{at},ok,north\nb,{at}2,{at}3,get,{at},ok,{zone}\n")
        };
        format!("client,start,end,op,value,status,zone\n{}", (1..=all).map(rows).collect::<String>())
    };
    for (foreign, all) in [(2, 2), (3, 11)] {
        assert_both(&table(foreign, all), "", "holds");
    }
    for (foreign, all) in [(1, 2), (2, 3), (3, 12)] {
        assert_both(&table(foreign, all), "", "unknown: `--columns key=zone`");
    }
}

#[test]
fn one_key_may_look_like_a_flag() {
    assert_both(&shelves("word", "jam").replace("top", "yes"), "", "unknown: `--columns key=word`");
}

#[test]
fn the_key_of_events_may_be_nested() {
    let text = edn("0 invoke write 1; 0 ok write 1", ", :to {:doc {:Slug \"a\"}}")
        + &edn("0 invoke write 2; 0 ok write 2", ", :to {:doc {:Slug \"b\"}}")
        + &edn("1 invoke read nil; 1 ok read 1", ", :to {:doc {:Slug \"a\"}}");
    assert_result(&text, "unknown: `--columns key=to.doc.slug`");
    assert_says(&mapped(&text, "key=to.doc.Slug"), "linearizable", "holds");
}

#[test]
fn a_column_that_only_repeats_the_operation_is_not_the_outcome() {
    let rows: String =
        (1..=12).map(|at| format!("a,{at}0,{at}1,put,k,{at},POST\na,{at}2,{at}3,get,k,{at},GET\n")).collect();
    assert_both(&format!("client,start,end,op,key,value,http\n{rows}"), "", "holds");
}

#[test]
fn updates_may_have_their_outcome_where_reads_have_their_result() {
    for (usual, odd) in [("200", "502"), ("STORED", "SKIPPED")] {
        let table = format!(
            "client,start,end,op,key,value,reply\na,1,2,put,k,3,{usual}\na,3,4,put,k,4,{usual}\na,5,6,put,k,5,{odd}\nb,7,8,get,k,,4\n"
        );
        assert_both(&table, "", "unknown: `--outcomes ok=WORD");
        let outcomes = &format!("ok={usual},failed={odd}");
        for text in [&table, &objects(&table)] {
            let (_, history) =
                crate::formats::open(text, Reading { outcomes, ..Reading::default() }).expect(text);
            assert_says(&history, "linearizable", "holds");
        }
    }
}

/// A write, and then a read that misses it.
fn missed_write(field: &str, times: [&str; 4]) -> String {
    let events = ["4 invoke write 9", "4 ok write 9", "5 invoke read nil", "5 ok read nil"];
    events.iter().zip(times).map(|(event, time)| edn(event, &format!(", :{field} {time}"))).collect()
}

#[test]
fn an_ignored_field_of_events_may_be_the_time() {
    let dates = [0, 1, 8, 9].map(|second| format!("\"2027-01-05T10:00:0{second}Z\""));
    for (field, times, mapping) in [
        ("uptime_ms", ["100", "102", "8000", "8003"], "start=uptime_ms"),
        ("clock", ["0.1", "0.102", "8", "8.003"], "start=clock:s"),
        ("seen", dates.each_ref().map(String::as_str), "start=seen"),
    ] {
        let text = missed_write(field, times);
        assert_says(&mapped(&text, ""), "bounded-staleness", &format!("unknown: `--columns {mapping}`"));
        assert_says(&mapped(&text, mapping), "bounded-staleness", "broken");
        assert_says(&mapped(&text, "start=none"), "bounded-staleness", "holds");
        assert_result(&text, "broken");
    }
    assert_result(&missed_write("tick", ["50", "60", "10", "20"]), "unknown: start=tick");
    assert_result(&missed_write("ticket", ["2", "2", "1", "1"]), "broken");
    let json = r#"{"process":1,"type":"invoke","f":"write","value":6,"steadyUs":10} {"process":1,"type":"ok","f":"write","value":6,"steadyUs":900}
        {"process":2,"type":"invoke","f":"read","steadyUs":3000000} {"process":2,"type":"ok","f":"read","steadyUs":3000800}"#;
    assert_says(&mapped(json, ""), "bounded-staleness", "unknown: `steadyus`");
    assert_says(&mapped(json, "start=steadyUs:us"), "bounded-staleness", "broken");
}

#[test]
fn an_ignored_field_of_events_may_be_the_key() {
    let text = edn("0 invoke write 1; 0 ok write 1", ", :doc \"a\"")
        + &edn("0 invoke write 2; 0 ok write 2", ", :doc \"b\"")
        + &edn("1 invoke read nil; 1 ok read 1", ", :doc \"a\"");
    assert_result(&text, "unknown: `--columns key=doc`");
    assert_says(&mapped(&text, "key=doc"), "linearizable", "holds");
    assert_says(&mapped(&text, "key=none"), "linearizable", "broken");
    let misspelt = crate::formats::open(&text, Reading { columns: "key=dok", ..Reading::default() });
    assert!(misspelt.is_err_and(|problem| problem.expected.contains("`dok`")));
}

#[test]
fn an_ignored_column_of_a_table_may_be_the_time() {
    let table = |[first, second]: [u32; 2]| {
        format!("client,op,key,value,tick\na,get,k,,{first}\na,put,k,one,{second}\n")
    };
    assert_says(&mapped(&table([1, 2]), ""), "sequential", "holds");
    assert_says(&mapped(&table([2, 1]), ""), "sequential", "unknown: `--columns start=tick,end=tick`");
    assert_result(&table([1, 2]), "unknown: If `tick` or other ignored columns have them");
}

#[test]
fn events_with_the_same_time_are_concurrent_in_any_order_of_their_lines() {
    let text = missed_write("time", ["30", "40", "40", "55"]);
    let mut lines: Vec<&str> = text.lines().collect();
    assert_result(&text, "holds");
    lines.swap(1, 2);
    assert_result(&lines.join("\n"), "holds");
    assert_result(&text.replace(":process 5", ":process 4"), "broken");
    assert_result(&missed_write("time", ["30", "40", "41", "55"]), "broken");
    assert_result(&missed_write("time", ["0"; 4]), "broken");
}

#[test]
fn a_previous_value_may_look_like_a_status_or_like_no_value() {
    let history = |first: &str, results: [&str; 3]| {
        let write = |(at, (value, result)): (u32, (&str, &str))| {
            format!(
                r#"{{"process":{at},"f":"write","key":"k","value":{value},"out":{result},"call":{at}0,"return":{at}5,"ok":true}}"#
            )
        };
        (1..).zip([first, "31", "32"].into_iter().zip(results)).map(write).collect::<Vec<_>>().join("\n")
    };
    for value in ["201", "\"done\"", "\"OK\"", "\"none\"", "\"-\""] {
        assert_result(&history(value, ["null", value, value]), "unknown: previous value");
    }
    for results in [["\"(nil)\""; 3], ["null", "\"\"", "\"\""]] {
        assert_result(&history("30", results), "unknown: previous value");
    }
    // A result that every write has, or that the key can't have had, is a status.
    assert_result(&history("201", ["201"; 3]), "holds");
    assert_result(&history("30", ["201", "200", "200"]), "holds");
    let table = |first: &str| {
        format!("client,start,end,op,value,out\na,1,2,put,3,{first}\na,3,4,put,4,None\nb,5,6,get,,4\n")
    };
    assert_result(&table("None"), "holds");
    assert_result(&table(""), "unknown: `--outcomes ok=WORD`");
}

#[test]
fn a_row_may_leave_out_its_last_empty_cells() {
    let table = "client\tstart\tend\top\tvalue\terror\na\t1\t2\tput\t6\nb\t3\t4\tget\n";
    assert_result(table, "broken");
    assert_result(&table.replace("get\n", "get\t6\r\n"), "holds");
    assert!(refused(table.trim_end()).starts_with("line 3: expected 6 cells"));
}
