//! Files that are easy to misread: damaged ones, ambiguous ones, and unusual ones that are valid.

use crate::formats::{self, ErrorMeaning, Reading};
use crate::recording::Recording;
use crate::{Bounds, DEFAULT_BUDGET, Verdict, find};

const HEADER: &str = "user,begin,finish,cmd,item,val,outcome\n";

fn open(text: &str, reading: Reading<'_>) -> Recording {
    formats::open(text, reading).unwrap_or_else(|problem| panic!("{problem}\n{text}")).1
}

fn check(history: &Recording, model: &str) -> Verdict {
    history.judge(find(model).unwrap(), Bounds::default(), DEFAULT_BUDGET)
}

fn result(text: &str) -> &'static str {
    check(&open(text, Reading::default()), "linearizable").name()
}

fn refusal(text: &str) -> String {
    formats::open(text, Reading::default()).map(drop).expect_err(text).to_string()
}

fn table(rows: &str) -> String {
    format!("{HEADER}{rows}")
}

/// A write of 4 at one time, and a read of nothing at another.
fn dated(write: &str, read: &str) -> String {
    table(&format!("kim,{write},{write},set,door,4,ok\nlou,{read},{read},get,door,,ok\n"))
}

#[test]
fn an_unfamiliar_outcome_may_mean_that_a_write_had_no_effect() {
    let text = table("kim,1,2,set,door,4,ok\nlou,3,4,set,door,5,dropped\nkim,5,6,get,door,5,ok\n");
    let mut history = open(&text, Reading::default());
    let verdict = check(&history, "linearizable");
    assert!(verdict.name() == "unknown" && verdict.sentence().contains("`dropped` in line 3"), "{verdict:?}");
    history.set_errors(ErrorMeaning::Failed);
    assert_eq!(check(&history, "linearizable").name(), "broken");
    assert_eq!(result(&text.replace("dropped", "committed")), "holds");
}

#[test]
fn events_are_ordered_by_their_times_or_refused_if_another_timestamp_contradicts_their_lines() {
    let events = |field: &str, read: u32| {
        let event = |process, kind, f, value, time| {
            format!("{{:process {process} :type :{kind} :f :{f} :value {value} :{field} {time}}}\n")
        };
        event(1, "invoke", "read", "nil", read)
            + &event(1, "ok", "read", "nil", read + 1)
            + &event(0, "invoke", "write", "7", 20)
            + &event(0, "ok", "write", "7", 30)
    };
    assert_eq!([10, 30, 31].map(|read| result(&events("time", read))), ["holds", "holds", "broken"]);
    for field in ["ts", "logged_at", "wall-time", "timestampMs", "createdAt"] {
        assert_eq!(result(&events(field, 10)), "holds");
        let why = refusal(&events(field, 90));
        assert!(why.starts_with("line 3") && why.contains(&field.to_lowercase()), "{why}");
    }
    // A duration can't be the time, but any other number may be.
    assert_eq!(["elapsed_time", "commit_ts"].map(|field| result(&events(field, 90))), ["holds", "unknown"]);
    assert!(refusal(&events("index 0 :date 1 :ts", 90)).contains("`ts`"));
    assert!(refusal(&events("time", 90).replace(" :time 30", "")).contains("`time`"));
}

#[test]
fn previous_values_are_not_checked_but_revisions_prove_nothing() {
    let history = |results: [&str; 2]| {
        let write = |at: u32, value: &str, result: &str| {
            format!(
                r#"{{"worker":1,"start":{at},"end":{at},"op":"put","value":"{value}","reply":"{result}"}}"#
            )
        };
        let read = r#"{"worker":2,"start":7,"end":8,"op":"get","reply":"blue"}"#.to_owned();
        [write(1, "red", ""), write(3, "green", results[0]), write(5, "blue", results[1]), read].join("\n")
    };
    assert_eq!(result(&history(["red", "red"])), "unknown");
    assert_eq!(result(&history(["7001", "7002"])), "holds");
    let write = |value, result| {
        format!(
            "{{:process 0 :type :invoke :f :write :value {value}}} {{:process 0 :type :ok :f :write :value {result}}}"
        )
    };
    assert_eq!([4, 5].map(|returned| result(&(write(4, 4) + &write(5, returned)))), ["unknown", "holds"]);
}

#[test]
fn only_a_zero_that_is_read_before_any_write_may_be_the_initial_value() {
    let early = table("kim,1,2,get,sum,0,ok\nkim,3,4,set,sum,50,ok\nlou,5,6,get,sum,50,ok\n");
    assert!(check(&open(&early, Reading::default()), "linearizable").sentence().contains("`--initial 0`"));
    let with =
        |initial| check(&open(&early, Reading { initial, ..Reading::default() }), "linearizable").name();
    assert_eq!(["", "0", "nil", "100"].map(with), ["unknown", "holds", "broken", "broken"]);
    for row in ["lou,7,8,get,sum,0,ok", "lou,1,2,get,sum,99,ok", "lou,1,2,get,sum,,ok"] {
        assert_eq!(result(&format!("{early}{row}")), "broken", "{row}");
    }
}

#[test]
fn only_a_final_read_shows_that_an_update_is_lost() {
    for (update, missed) in
        [(r#""insert","value":8"#, "[]"), (r#""add","value":8"#, "0"), (r#""append","value":"a""#, "null")]
    {
        let lost = |is_final: bool| {
            let text = format!(
                r#"{{"process":0,"f":{update},"key":"k","call":0,"return":1,"ok":true}}
                   {{"process":1,"f":"read","key":"k","out":{missed},"call":2,"return":3,"ok":true,"final":{is_final}}}"#
            );
            check(&open(&text, Reading::default()), "no-lost-writes").name()
        };
        assert_eq!([false, true].map(lost), ["unknown", "broken"], "{update}");
    }
}

#[test]
fn a_time_that_does_not_exist_is_refused() {
    for wrong in
        ["2027-02-29T10:00:00Z", "2027-04-31T10:00:00Z", "2027-03-01T24:30:00Z", "2027-03-01T10:00:00+25:00"]
    {
        let why = refusal(&dated("2027-01-01T10:00:00Z", wrong));
        assert!(why.starts_with("line 3") && why.contains(wrong), "{why}");
    }
}

#[test]
fn dates_keep_their_order_in_every_spelling() {
    for (earlier, later) in [
        ("2028-02-29T23:59:59.999999999Z", "2028-03-01t00:00z"),
        ("2027/3/1 9:05", "2027/3/1 10:04:07"),
        ("\"2027-03-01 10:00:00,120\"", "2027-03-01 10:00:00.1210000001"),
        ("2027-03-01T11:00:00+01", "2027-03-01 10:00:01 +0000"),
        ("2027-03-01T10:29:00Z", "2027-03-01T10:00:00-00:30"),
    ] {
        assert_eq!(
            [result(&dated(earlier, later)), result(&dated(later, earlier))],
            ["broken", "holds"],
            "{later}"
        );
    }
}

#[test]
fn dates_with_and_without_a_time_zone_are_not_compared() {
    let (local, zoned) = ("2027-03-01 10:00:00", "2027-03-01T09:00:05Z");
    for why in [refusal(&dated(local, zoned)), refusal(&dated(zoned, local))] {
        assert!(why.starts_with("line 3") && why.contains("time zone, as in line 2"), "{why}");
    }
    let files = [local, zoned].map(|time| (format!("{time}.csv"), dated(time, time)));
    assert!(
        formats::open_all(&files, Reading::default()).is_err_and(|why| why.to_string().contains("time zone"))
    );
}

#[test]
fn a_row_that_was_cut_off_or_joined_to_another_is_refused() {
    let why = refusal(&table("kim,1,2,set,door,456,ok\nlou,3,4,get,door,45"));
    assert!(why.starts_with("line 3: expected 7 cells"), "{why}");
    let why = refusal(&table("kim,1,2,set,door,\"4,ok\nlou,3,4,get,door,5\",ok"));
    assert!(why.starts_with("line 2") && why.contains("stray quotes"), "{why}");
    let quoted = "user,cmd,val\nkim,set,\"45\"\nlou,get,\"4";
    assert!(refusal(quoted).starts_with("line 3: expected a closing quote"));
    open(&quoted.replace("\"45\"", "\"\"\"\"").replace("\"4", "\"\"\"4\""), Reading::default());
}

#[test]
fn the_text_after_a_quote_is_part_of_the_value() {
    assert_eq!(result(&table("kim,1,2,set,door,\"b\"4,ok\nlou,3,4,get,door,\"b\"5,ok")), "broken");
    assert_eq!(result(&table("kim,1,2,set,door,\"4,ok\nlou,3,4,get,door,,ok")), "broken");
}

#[test]
fn the_header_decides_the_separator() {
    for (separator, other) in [(",", ";"), (";", ","), (",", "\t"), ("\t", ",")] {
        for quote in ["\"", ""] {
            let value = format!("{quote}a{}{quote}", format!("{other}a").repeat(30));
            let rows = table("kim,1,2,set,door,V,ok\nlou,3,4,get,door,V,ok").replace(',', separator);
            assert_eq!(result(&rows.replace('V', &value)), "holds");
        }
    }
}

#[test]
fn a_table_may_begin_with_a_comment() {
    for comment in ["#TYPE Selected.System.Object", "# exported on Monday"] {
        assert_eq!(result(&format!("{comment}\r\n{}", dated("1", "2"))), "broken");
    }
}

#[test]
fn markers_among_events_are_skipped_but_an_operation_needs_a_process() {
    let events = r#"{"type":"note","text":"starting"}
        {"process":3,"type":"invoke","f":"write","value":1}
        {"type":"info","f":"kill"}
        {"process":3,"type":"ok","f":"write","value":1}
        {"process":4,"type":"invoke","f":"read"}
        {"process":4,"type":"ok","f":"read","value":null}"#;
    assert_eq!(result(events), "broken");
    for lost in [
        r#"{"type":"info","f":"write","value":2}"#,
        r#"{"type":"ok","value":2}"#,
        r#"{"client":1,"op":"get"}"#,
    ] {
        assert!(refusal(&format!("{events}\n{lost}")).starts_with("line 7, field `process`"));
    }
}

#[test]
fn without_a_client_each_operation_has_its_own() {
    let json = r#"{"start":1,"end":9,"op":"set","value":4} {"start":2,"end":3,"op":"get","value":4}"#;
    for text in ["start,end,op,value\n1,9,set,4\n2,3,get,4", json] {
        let history = open(text, Reading { columns: "client=none", ..Reading::default() });
        assert_eq!(
            (history.observations.sessions.len(), check(&history, "linearizable").name()),
            (2, "holds")
        );
        assert!(refusal(text).contains("client"));
    }
    let why = refusal(r#"{"thread":" ","start":1,"end":9,"op":"set","value":4}"#);
    assert!(why.contains("`thread` to be"), "{why}");
}

#[test]
fn a_final_read_that_began_before_an_insertion_does_not_show_its_loss() {
    let text = r#"{"process":0,"f":"read","key":"k","out":[],"call":0,"return":9,"ok":true,"final":true}
        {"process":1,"f":"insert","key":"k","value":6,"call":1,"return":2,"ok":true}
        {"process":2,"f":"read","key":"k","out":[],"call":3,"return":4,"ok":true}"#;
    assert_eq!(check(&open(text, Reading::default()), "no-lost-writes").name(), "unknown");
}
