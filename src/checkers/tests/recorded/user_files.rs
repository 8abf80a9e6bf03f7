//! Regression tests for users' files. Each represents a kind of file that was once rejected or misread.

use super::open;
use crate::Verdict;
use crate::formats::{Format, Reading, columns, detect, is_history, write};
use crate::history::observation::{Observations, Outcome};
use crate::testing::{history, judge};

pub(super) const EVENTS: &str = r#"
{"type":"invoke","f":"write","value":"a","process":0,"time":10,"index":0}
{"type":"ok","f":"write","value":"a","process":0,"time":20,"index":1}
{"type":"info","f":"start","value":null,"process":"nemesis","time":25,"index":2}
{"type":"invoke","f":"read","value":null,"process":1,"time":30,"index":3}
{"type":"ok","f":"read","value":"a","process":1,"time":40,"index":4}
"#;

pub(super) const TABLE: &str = "\
client,start,end,op,key,value,result
web-1,2026-12-14T09:30:00.100Z,2026-12-14T09:30:00.112Z,write,cart,3,ok
web-2,2026-12-14T09:30:00.140Z,2026-12-14T09:30:00.146Z,read,cart,3,ok
web-1,2026-12-14T09:30:00.150Z,2026-12-14T09:30:00.171Z,write,cart,4,ok
web-2,2026-12-14T09:30:00.180Z,2026-12-14T09:30:00.184Z,read,cart,4,ok
web-1,2026-12-14T09:30:00.190Z,,write,cart,5,timeout
";

pub(in crate::tests) fn opened(text: &str) -> Observations {
    open(text, Reading::default()).unwrap_or_else(|problem| panic!("{problem}\n{text}")).1
}

/// What is said of a history as it stands in a file.
fn says(text: &str) -> String {
    let verdict = judge("linearizable", &opened(text));
    format!("{} {}", verdict.name(), verdict.sentence()).trim_end().to_owned()
}

pub(super) fn refused(text: &str) -> String {
    open(text, Reading::default()).expect_err(text).to_string()
}

/// Events as `0 invoke write 3`, one a line or apart by `;`, with more fields for each.
pub(super) fn edn(short: &str, more: &str) -> String {
    let event = |line: &str| {
        let words: Vec<&str> = line.trim().splitn(4, ' ').collect();
        let [process, kind, f, value] = words[..] else { panic!("four words: {line}") };
        format!("{{:process {process}, :type :{kind}, :f :{f}, :value {value}{more}}}\n")
    };
    short.split([';', '\n']).filter(|line| !line.trim().is_empty()).map(event).collect()
}

#[test]
fn a_key_may_have_a_field_of_its_own() {
    let two = edn("0 invoke write 7; 0 ok write 7", ", :key \"left\"")
        + &edn("0 invoke write 8; 0 ok write 8; 1 invoke read nil; 1 ok read 8", ", :key \"right\"")
        + &edn("1 invoke cas [7 9]; 1 ok cas [7 9]; 1 invoke read nil; 1 ok read 9", ", :key \"left\"");
    for text in [two.clone(), format!("[{two}]")] {
        assert_eq!(opened(&text).keys, ["left", "right"]);
        assert_eq!(says(&text), "holds");
        // What was written to the left key is not on the right one.
        assert!(says(&text.replace(":f :read, :value 8", ":f :read, :value 7")).starts_with("broken"));
    }
}

#[test]
fn versions_beside_values_are_taken_off() {
    let keyed = "0 invoke write [\"k\" [nil 3]]; 0 ok write [\"k\" [1 3]]; 1 invoke cas [\"k\" [nil [3 4]]]; \
                 1 ok cas [\"k\" [2 [3 4]]]; 2 invoke read [\"k\" [nil nil]]; 2 ok read [\"k\" [2 4]]";
    let plain = "0 invoke write [nil 3]; 0 ok write [1 3]; 1 invoke cas [nil [3 4]]; 1 ok cas [2 [3 4]]; 2 invoke read [nil nil]; 2 ok read [2 4]";
    for short in [keyed, plain] {
        let text = edn(short, "");
        assert_eq!(says(&text), "holds", "{text}");
        assert!(says(&text.replace("[2 4]", "[2 3]")).contains("still returned the older value 3"), "{text}");
    }
    assert_eq!(opened(&edn(keyed, "")).keys, ["k"]);
}

#[test]
fn what_is_broadcast_is_in_a_set_and_what_is_shown_twice_is_named() {
    let text = edn("0 invoke broadcast 5; 0 ok broadcast 5; 1 invoke read nil; 1 ok read [5 5]", "");
    let seen = opened(&text);
    assert_eq!(judge("linearizable", &seen), Verdict::Holds);
    assert_eq!(seen.notes, ["Line 4 shows 5 twice; it was counted once"]);
    assert_eq!(judge("no-lost-writes", &opened(&text.replace("[5 5]", "[]"))).name(), "unknown");
}

#[test]
fn numbers_and_characters_of_clojure_are_read() {
    let text = edn(
        "0 invoke write 5M; 0 ok write 5M; 1 invoke read nil; 1 ok read 5",
        ", :time -1, :index -1, :error \"\\f\\b\\u00fc\"",
    );
    assert_eq!(says(&text), "holds");
    assert!(!opened(&text).clock);
    assert!(says(&text.replace("read, :value 5,", "read, :value 5.5M,")).starts_with("broken"));
}

#[test]
fn events_may_be_json() {
    let list = format!("[{}]", EVENTS.trim().replace('\n', ",\n"));
    for text in [EVENTS, &list, &list.replace("\"index\":4}]", "\"index\":4,},\n]")] {
        assert_eq!(detect(text), Some(Format::JepsenJson));
        let seen = opened(text);
        assert_eq!((seen.operations.len(), seen.clock), (2, true));
        assert_eq!(judge("linearizable", &seen), Verdict::Holds);
        assert!(
            says(&text.replace("\"read\",\"value\":\"a\"", "\"read\",\"value\":\"b\"")).starts_with("broken")
        );
    }
}

#[test]
fn a_text_and_a_number_that_look_the_same_are_told_apart() {
    let text = edn("4 invoke write 0; 4 ok write 0; 0 invoke read nil; 0 ok read \"0\"", "");
    assert_eq!(
        says(&text),
        "broken p0's read of x returned the text “0” at event 3, but there was only p4's write of the number 0"
    );
    let reading = Reading { initial: "0", ..Reading::default() };
    let (_, seen) = open(&text, reading).expect("a history");
    assert_eq!(judge("linearizable", &seen).name(), "broken", "registers begin with the number");
}

#[test]
fn file_artefacts_are_ignored() {
    let line = edn("0 invoke write 1; 0 ok write 1; 1 invoke read nil; 1 ok read 1", "");
    let json = r#"{"process":0,"f":"write","key":"x","value":1,"call":0,"return":1,"ok":true}
{"process":1,"f":"read","key":"x","value":null,"out":1,"call":2,"return":3,"ok":true}
"#;
    for text in [line.as_str(), json, EVENTS, TABLE] {
        let expected = opened(text);
        for (what, changed) in [
            ("a comment", format!("# from the night of the outage\n{text}")),
            ("a fence", format!("```\n{}\n```\n", text.trim())),
            ("old line ends", text.trim().replace('\n', "\r")),
            ("new line ends", text.replace('\n', "\r\n")),
        ] {
            assert_eq!(opened(&changed).operations, expected.operations, "{what}\n{changed}");
        }
    }
    assert_eq!(opened(&json.replace("}\n", "},\n")).operations, opened(json).operations);
    let wrong = json.replace("\"read\"", "\"raed\"");
    assert!(
        refused(&format!("```json\n{wrong}```")).starts_with("line 3, field `f`"),
        "lines keep their numbers"
    );
}

#[test]
fn operations_may_stand_in_any_order_and_happen_at_once() {
    let line = |process: u32, f: &str, value: &str, call: u32, end: u32| {
        format!(
            r#"{{"process":{process},"f":"{f}","key":"x",{value},"call":{call},"return":{end},"ok":true}}"#
        ) + "\n"
    };
    let (old, new) = (line(0, "write", r#""value":1"#, 0, 10), line(0, "write", r#""value":2"#, 10, 20));
    let read = |at: u32, seen: u32| line(1, "read", &format!(r#""value":null,"out":{seen}"#), at, at + 5);
    // What was called in the instant in which the write returned may have come before it.
    assert_eq!(says(&(read(20, 1) + &new + &old)), "holds");
    assert!(says(&(read(21, 1) + &new + &old)).starts_with("broken"));
    // But a client goes on after what it did.
    let own = line(0, "read", r#""value":null,"out":1"#, 20, 25);
    assert!(says(&(own + &new + &old)).starts_with("broken"));
}

#[test]
fn tables_are_read_by_the_names_of_their_columns() {
    let seen = opened(TABLE);
    assert_eq!((seen.operations.len(), seen.clock, seen.operations[4].outcome), (5, true, Outcome::Pending));
    assert_eq!(seen.sessions, ["web-1", "web-2"]);
    assert_eq!(says(TABLE), "holds");
    let old = TABLE.replace("read,cart,4", "read,cart,3");
    let sentence = "broken web-2's read of cart began 9.0 ms after web-1's write of 4 was acknowledged, and still returned the older value 3";
    assert_eq!(says(&old), sentence);
    // Turned round, with other names, numbers for dates, and semicolons.
    let other = "My shop;;;;;\n\nValue;Operation;Return (ms);Process;Call (ms);Register\n\
                 3.0;GET;84,5;2;80;cart\n4;put;71;1;50;cart\n\"3\";put;12;1;0;cart\n";
    assert_eq!(says(other), sentence.replace("web-", "p"));
    assert_eq!(says(&other.replace(';', "\t")), sentence.replace("web-", "p"));
    // Names that nobody can guess.
    let odd = old.replace("client,start", "who,von");
    assert_eq!(
        refused(&odd),
        "line 1: expected a column for the client; the columns are `who`, `von`, `end`, `op`, `key`, `value`, `result`. \
         Choose one with `--columns client=NAME`, or use `--columns client=none` if there is none. Others weren't \
         recognised either, so add those of `--columns start=NAME,found=NAME` that the file has"
    );
    let (_, seen) =
        open(&odd, Reading { columns: "client=who, start=von", ..Reading::default() }).expect("told");
    assert_eq!(judge("linearizable", &seen).name(), "broken");
    assert_eq!(
        refused(&TABLE.replace("2026-12-14T09:30:00.180Z", "14.12.2026 9:30")),
        "line 5, field `start`: expected a valid date such as 2026-12-14T09:30:00.100Z, as in the rows above, and found `14.12.2026 9:30`"
    );
    let unfamiliar = TABLE.replace(",timeout", ",perhaps").replace(",ok", ",fine");
    assert!(refused(&unfamiliar).contains("field `result`"));
}

#[test]
fn tables_tell_which_columns_they_need_and_have() {
    let columns = columns("who,from,end,op,value\n1,2,3,read,4\n", "start=from").expect("a table");
    let places: Vec<_> =
        columns.sought().map(|sought| (sought.name, sought.is_needed, sought.place)).collect();
    assert_eq!(places[..3], [("client", true, None), ("start", true, Some(1)), ("end", true, Some(2))]);
    assert_eq!(places[4], ("key", false, None));
    assert_eq!((columns.missing(), &columns.offered[0][..]), (Some("client"), "who"));
    let told = "client=#1,start=#2";
    let (_, seen) =
        open(&TABLE.replace("client,start", "who,von"), Reading { columns: told, ..Reading::default() })
            .expect("told by numbers");
    assert_eq!(seen.sessions, ["web-1", "web-2"]);
}

#[test]
fn cells_are_read_as_spreadsheets_and_python_write_them() {
    let four = |cell: &str| says(&TABLE.replace("read,cart,4", &format!("read,cart,{cell}")));
    assert_eq!([four("4.0"), four("4E+00")], ["holds", "holds"]);
    assert!(
        four("None").contains("returned nothing")
            || four("None").contains("returned the older value nothing"),
        "{}",
        four("None")
    );
    let refuses = |cell: &str| refused(&TABLE.replace("read,cart,4", &format!("read,cart,{cell}")));
    assert!(refuses("1.23457E+15").contains("a spreadsheet has rounded it"));
    for error in ["#REF!", "#DIV/0!", "#N/A"] {
        assert!(refuses(error).contains(&format!("`{error}`, which is a spreadsheet error")));
    }
    assert!(refused(&TABLE.replace("\nweb-2", "\n")).contains("field `client`: expected a name"));
    assert_eq!(opened(TABLE.lines().next().unwrap_or_default()).operations.len(), 0, "a header alone");
}

#[test]
fn times_may_have_an_exponent_and_cells_may_have_invisible_ends() {
    let table = "client,start,end,op,key,value\na,5e-05,1.5e-4,write,k,1\nb,0.0002,1e+1,read,k\u{200b},\n";
    assert!(says(table).starts_with("broken"));
    assert_eq!(says(&table.replace("1.5e-4", "2.5E+00")), "holds");
    assert!(refused(&table.replace("1e+1", "1.8E+12")).contains("a spreadsheet has rounded it"));
    assert!(refused("client,op,key\na,read,k\n").contains("a column for the value"));
}

#[test]
fn whole_numbers_may_have_a_point() {
    let plain = r#"{"process":1,"f":"write","key":"x","value":3,"out":null,"call":1,"return":2,"ok":true}"#;
    let pointed = plain.replace(":1,", ":1.0,").replace(":3,", ":3.0,").replace(":2,", ":2.0,");
    assert_eq!(opened(&pointed), opened(plain));
    let event = r#"{"type":"invoke","f":"write","value":3,"process":0,"time":10,"index":0}"#;
    assert_eq!(opened(&event.replace(":0", ":0.0").replace(":3", ":3.0")), opened(event));
}

#[test]
fn every_example_is_of_its_form() {
    for format in Format::ALL {
        assert_eq!(detect(format.example()), Some(format), "{}", format.example());
        let operations = if format == Format::Textbook { 4 } else { 1 };
        assert_eq!(opened(format.example()).operations.len(), operations);
    }
}

#[test]
fn a_run_with_one_key_is_written_with_plain_values() {
    // Knossos' models can't read pairs.
    let text = write(Format::JepsenEdn, &history("c1 w7 0 10; c2 r7 20 30")).expect("sayable");
    assert!(text.starts_with("{:type :invoke, :f :write, :value 7, :key \"k1\", :process 0"), "{text}");
    assert_eq!((opened(&text).keys, detect(&text)), (vec!["k1".to_owned()], Some(Format::JepsenEdn)));
    let text = write(Format::JepsenEdn, &history("c1 w7 0 10; c2 k2:r- 20 30")).expect("sayable");
    assert!(text.starts_with("{:type :invoke, :f :write, :value [\"k1\" 7], :process 0"), "{text}");
}

#[test]
fn a_broken_history_is_blamed_on_few_operations() {
    // Rounds of two writes at once that both are read, and in the last round by two readers in two orders.
    let mut short = String::new();
    for round in 0..40 {
        let (a, b) = (2 * round + 1, 2 * round + 2);
        short += &format!("0 invoke write {a}; 1 invoke write {b}; 0 ok write {a}; 1 ok write {b};");
        short += &format!(
            "2 invoke read nil; 3 invoke read nil; 2 ok read {a}; 3 ok read {};",
            if round == 39 { b } else { a }
        );
    }
    let Verdict::Broken(witness) = judge("linearizable", &opened(&edn(short.trim_end_matches(';'), "")))
    else {
        panic!("two orders of one round")
    };
    assert_eq!(witness.operations.len(), 4, "{}", witness.sentence);
    assert!(
        witness.sentence.starts_with("On x, 80 must have come before 79 and 79 before 80"),
        "{}",
        witness.sentence
    );
}

#[test]
fn json_and_tables_that_are_not_histories_are_recognised() {
    assert!(is_history(EVENTS) && is_history(TABLE) && is_history(&format!("[{EVENTS}]")));
    for other in
        [r#"{"etcd_000": true}"#, r#"{"name": "shop", "type": "module"}"#, "[1, 2]", "a,b,c,d\n1,2,3,4\n"]
    {
        assert!(!is_history(other), "{other}");
    }
}

#[test]
fn one_read_stands_in_for_a_long_prefix_in_a_witness() {
    // Two clients update at once, a third one reads after each round, and the last read is five rounds old.
    let number = |rounds: usize| 3 * rounds;
    let text = |rounds: usize| format!("\"{}\"", "aba".repeat(rounds));
    let texts: Vec<String> = (0..=100).map(text).collect();
    let numbers: Vec<String> = (0..=100).map(|rounds| number(rounds).to_string()).collect();
    for (call, values, reads) in [("append", ["\"ab\"", "\"a\""], texts), ("add", ["1", "2"], numbers)] {
        let mut all = String::new();
        for round in 0..100 {
            let at = round * 10;
            let line = |process, f, value: &str, out: &str, call, returned| {
                format!(
                    "{{\"process\":{process},\"f\":\"{f}\",\"key\":\"x\",\"value\":{value},\"out\":{out},\
                     \"call\":{call},\"return\":{returned},\"ok\":true}}\n"
                )
            };
            all += &line(0, call, values[0], "null", at, at + 3);
            all += &line(1, call, values[1], "null", at + if call == "add" { 1 } else { 4 }, at + 5);
            all += &line(2, "read", "null", &reads[if round == 99 { 95 } else { round + 1 }], at + 6, at + 7);
        }
        let Verdict::Broken(witness) = judge("linearizable", &opened(&all)) else { panic!("{call}") };
        assert!(witness.operations.len() <= 4, "{call}: {} {}", witness.operations.len(), witness.sentence);
        assert!(witness.operations.iter().all(|operation| operation.index() > 290), "{}", witness.sentence);
    }
}

#[test]
fn a_delete_leaves_no_value_in_any_format() {
    let line = |f: &str, more: &str, at: u32| {
        format!(r#"{{"process":0,"f":"{f}","key":"k",{more}"call":{at},"return":{},"ok":true}}"#, at + 1)
            + "\n"
    };
    for text in [
        "client,start,end,op,key,value\na,1,2,SET,k,9\na,3,4,DEL,k,\na,5,6,GET,k,FOUND\n".to_owned(),
        edn("0 invoke write [1 9]; 0 ok write [1 9]; 0 invoke delete [1 nil]; 0 ok delete [1 nil]", "")
            + &edn("0 invoke read [1 nil]; 0 ok read [1 FOUND]", ""),
        line("write", r#""value":9,"#, 1)
            + &line("delete", "", 3)
            + &line("read", r#""value":null,"out":FOUND,"#, 5),
    ] {
        for nothing in ["(nil)", "<nil>", "Not Found", "NOT_FOUND", "ErrNoKey", "key not found"] {
            assert_eq!(says(&text.replace("FOUND", &format!("\"{nothing}\""))), "holds", "{nothing}\n{text}");
        }
        let stale = says(&text.replace("FOUND", "9"));
        assert!(stale.starts_with("broken") && stale.contains("'s delete was acknowledged"), "{stale}");
    }
    assert!(refused(&edn("0 invoke delete \"k\"", "")).ends_with("nil or [key nil] for a delete"));
}

#[test]
fn not_found_may_be_a_result_or_a_real_value() {
    let table = |rows: &str| says(&format!("client,start,end,op,value,status\n{rows}"));
    assert_eq!(table("a,1,2,get,,404\na,3,4,delete,,not found\n"), "holds");
    assert_eq!(table("a,1,2,get,undefined,ok\na,3,4,get,-,ok\n"), "holds");
    assert!(table("a,1,2,put,9,201\na,3,4,get,,404\n").starts_with("broken"));
    assert_eq!(table("a,1,2,put,missing,ok\na,3,4,get,missing,ok\n"), "holds");
    assert!(table("a,1,2,get,missing,ok\na,3,4,put,missing,ok\n").starts_with("broken"));
}

#[test]
fn transactions_are_refused_as_such_in_any_format() {
    for text in [
        "{:type :invoke, :f :txn, :value [[:r 1 nil]], :process 0}",
        "{:type :ok, :f :txn, :value [[:append 1 2]], :process 0}",
        "{:type :ok, :value [[:w :x 1] [:r :y 2]]}",
        "{:type :invoke, :f :read, :value [[:r 1 nil] [:r 2 nil]], :process 0}",
        "3\t:invoke\t:txn\t[[:r 9 nil]]",
        r#"[{"type":"ok","f":"txn","value":[["r",1,null]],"process":0}]"#,
        r#"{"process":0,"f":"txn","value":[["append",1,2]],"call":0,"return":1,"ok":true}"#,
        r#"{"process":"a","value":[["w","x",2]]}"#,
        "client,start,end,op,value\na,1,2,txn,\"[[r 1 nil]]\"\n",
        "process,type,f,value\n0,invoke,txn,[]\n",
        "client,op,key,value\na,BEGIN,,\n",
        "T1: W(x)1 R(y)2 commit",
        "r1[x] w2[x] c1 c2",
    ] {
        assert!(refused(text).contains("Transactions are not supported"), "{text}: {}", refused(text));
    }
    assert!(
        opened("txn_id,client,start,end,op,value\n7,a,1,2,write,1\n").notes[0]
            .contains("`txn_id` is ignored")
    );
}

#[test]
fn a_report_of_etcd_is_refused_with_a_line_that_works() {
    let report = r#"{"ClientId":2,"Input":{"Type":"range"},"Call":51,"Output":{"Revision":1},"Return":90}"#;
    for text in [report.to_owned(), report.replace(',', ",\n  ").replace('{', "{\n  ")] {
        let refusal = refused(&text);
        assert!(refusal.contains("etcd's robustness tests") && is_history(&text), "{refusal}");
        assert_eq!(says(&refusal[refusal.find('{').expect("an example")..]), "holds");
    }
}

#[test]
fn mistakes_of_syntax_are_sentences_with_their_place() {
    let good = "{:process 0, :type :invoke, :f :read}\n";
    for (wrong, expected) in [
        ("  {:process 1, :value [1 2]\n", "at column 3: the entry that starts here never ends"),
        ("{:value [1 2}\n", "at column 13: this } doesn't match the last opening bracket"),
        ("{:process 1, :value}\n", "a key without a value"),
        ("{:f 1, :f 2}\n", "the same key twice"),
        ("{:value \"\\q\"}\n", "unknown escape sequence"),
    ] {
        let refusal = refused(&format!("{good}{wrong}{good}"));
        assert!(refusal.starts_with("line 2: expected EDN; ") && refusal.contains(expected), "{refusal}");
    }
    assert!(refused("{:process 1, :value}").contains("a key without a value"));
    assert!(refused(&"[".repeat(9_000)).contains("never ends"));
    assert!(refused(&format!("{{\"value\":{}", "[".repeat(9_000))).ends_with("nested too deeply"));
    assert!(refused("{\"value\":[1,\n2").contains("never ends"));
    assert!(refused("{\"f\":\u{a0}\"read\"}").contains("column 6 has a no-break space (U+00A0)"));
}
