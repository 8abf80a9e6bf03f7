//! Tests histories as people record and save them: the spelling of numbers and headers, and files that are too
//! large.

use super::open;
use super::user_files::{opened, refused};
use crate::formats::{Format, Reading, write};
use crate::history::observation::Outcome;
use crate::testing::{in_words, judge};

fn says(text: &str) -> String {
    in_words(&judge("linearizable", &opened(text)))
}

/// A table of writes with these start and end times, in milliseconds.
fn table(separator: &str, times: &[&str]) -> String {
    let row = |pair: &[&str]| format!("a|write|1|\"{}\"|\"{}\"\n", pair[0], pair[1]);
    ("client|op|value|start_ms|end_ms\n".to_owned() + &times.chunks(2).map(row).collect::<String>())
        .replace('|', separator)
}

/// The last time of such a table in microseconds, counted from its first, and whether the table got a note.
fn last_time(separator: &str, times: &[&str]) -> (u64, bool) {
    let seen = opened(&table(separator, times));
    (seen.operations.last().expect("a row").returned_at.0 / 1_000, !seen.notes.is_empty())
}

#[test]
fn thousands_separators_do_not_reorder_the_operations() {
    let text = "client,op,key,value,start,end\na,write,x,5,200,850\nb,read,x,5,\"1,450\",\"1,700\"\n\
                a,write,x,6,\"2,050\",\"2,400\"\nb,read,x,6,\"12,500\",\"12,650\"\n";
    assert_eq!(says(text), "holds");
    assert_eq!(
        opened(text).notes,
        [
            "The time `1,450` in line 3 is ambiguous. It was read as 1450, and similar times likewise. If these are \
          decimals, write `1,4500` there"
        ]
    );
    let decimals = text.replace("1,450", "1,4500");
    assert!(says(&decimals).starts_with("broken") && opened(&decimals).notes.is_empty());
}

#[test]
fn the_other_times_decide_what_a_separator_means() {
    for (separator, times, expected) in [
        (";", &["0", "84,5"][..], (84_500, false)),
        (";", &["0", "1,451", "2", "84,5"], (84_500, false)),
        (";", &["0", "0,5", "1,450", "1,451"], (1_451, false)),
        (",", &["0", "1,451", "2,000", "1,234,567.5"], (1_234_567_500, false)),
        (";", &["0", "1.451", "2.000", "1.234.567,5"], (1_234_567_500, false)),
        (";", &["0", "1\u{a0}234,5"], (1_234_500, false)),
        (",", &["0", "1'234"], (1_234_000, false)),
        (",", &["1.000", "1.450"], (450, false)),
        (",", &["0", "12.5", "1,451", "1,452"], (1_452_000, true)),
        (";", &["0", "12,5", "1.451", "1.452"], (1_452_000, true)),
        (";", &["0", "200", "1.450", "1.700"], (1_700_000, true)),
        (",", &["0", "1", "1.450", "1.700"], (1_700, true)),
        (",", &["0", "200", "850", "1,451"], (1_451_000, true)),
        (";", &["0", "1", "1,450", "2"], (2_000, true)),
        (";", &["0", "1,451", "1700", "1800"], (1_800_000, true)),
        (";", &["1,000", "1,450"], (450, true)),
    ] {
        assert_eq!(last_time(separator, times), expected, "{times:?}");
    }
}

#[test]
fn a_later_time_without_a_point_puts_an_earlier_point_in_doubt() {
    assert!(last_time(",", &["1.100", "1.200", "200", "850"]).1);
    let problem = refused(&table(",", &["1.100", "1.200", "200", "850", "900", "1.050"]));
    assert!(problem.starts_with("line 2") && problem.contains("`1.100` could mean 1100"), "{problem}");
}

#[test]
fn times_that_stay_ambiguous_are_rejected() {
    assert_eq!(
        refused(&table(",", &["200", "850", "1,451", "1,702"])),
        "line 3, field `start`: expected an unambiguous time, but `1,451` could mean 1451 or 1.451. Remove the thousands \
         separators from the times, or write `1,4510` here if these are decimals"
    );
    let mixed = refused(&table(",", &["1,451", "1,234,567", "84,5", "90"]));
    assert!(mixed.starts_with("line 3, field `start`: expected the same number format"), "{mixed}");
    assert!(refused(&table(",", &["1", "1,23,4"])).ends_with("and found `1,23,4`"));
}

#[test]
fn letter_case_in_a_header_never_matters() {
    for header in ["process,f,key,value,call_ns,return_ns", "client,op,key,value,start (µs),end (µs)"] {
        let text = |header: &str| format!("{header}\n0,write,x,5,200,850\n1,read,x,5,1450,1700\n");
        let seen = opened(&text(&header.to_uppercase()));
        assert!(seen.clock && seen == opened(&text(header)), "{header}");
        assert_eq!(judge("linearizable", &seen).name(), "holds");
    }
    let reading = Reading { columns: "CLIENT=émetteur", ..Reading::default() };
    assert_eq!(open("ÉMETTEUR,OP,VALUE\na,write,1\n", reading).expect("a table").1.sessions, ["a"]);
}

fn line(process: &str, fields: &str, call: &str, end: &str) -> String {
    format!("{{\"process\":{process},\"key\":\"x\",{fields},\"call\":{call},\"return\":{end}}}\n")
}

const WRITE: &str = r#""f":"write","value":3,"ok":true"#;
const READ_NOTHING: &str = r#""f":"read","value":null,"out":null,"ok":true"#;

#[test]
fn full_width_digits_are_numbers_in_a_table_and_get_a_note_in_json() {
    assert_eq!(says("client,start,end,op,value\na,１,２．５,write,3\nb,3,4,read,３\n"), "holds");
    assert_eq!(judge("sequential", &opened("P1: W(x)3\nP2: R（x）３")).name(), "holds");
    let json = line("0", WRITE, "0", "1") + &line("1", r#""f":"read","out":"３","ok":true"#, "2", "3");
    assert_eq!(
        opened(&json).notes,
        ["“３” has full-width characters, so it is treated as different from “3”"]
    );
    let keys = opened("client,start,end,op,key,value\na,1,2,write,ｋ1,3\nb,3,4,read,k1,3\n");
    assert_eq!(keys.notes, ["“ｋ1” has full-width characters, so it is treated as different from “k1”"]);
}

#[test]
fn json_may_have_numbers_in_quotes_and_names_for_processes() {
    let plain = line("0", WRITE, "0", "1") + &line("0", READ_NOTHING, "2", "3");
    let quoted = line("0", WRITE, "0", "1") + &line("\"0\"", READ_NOTHING, "\"2\"", "\"3\"");
    assert_eq!((says(&quoted), opened(&quoted).sessions), (says(&plain), vec!["p0".to_owned()]));
    assert_eq!(opened(&line("\"web-1\"", WRITE, "0", "1")).sessions, ["web-1"]);
    assert_eq!(opened(&plain.replacen("\"x\"", "7", 1).replace("\"x\"", "\"7\"")).keys, ["7"]);
}

#[test]
fn only_a_read_that_succeeded_needs_out() {
    let read = |ok: &str, end: &str| line("0", &format!(r#""f":"read","ok":{ok}"#), "0", end);
    let outcomes = [read("null", "5"), read("null", "null"), read("false", "5")];
    let outcomes = outcomes.map(|text| opened(&text).operations[0].outcome);
    assert_eq!(outcomes, [Outcome::Unknown, Outcome::Pending, Outcome::Refused]);
    assert_eq!(refused(&read("true", "5")), "line 1, field `out`: expected a value (the field is missing)");
}

#[test]
fn times_without_a_unit_may_have_decimals_and_are_quoted_as_they_are() {
    for ([call, end, next, last], gap) in [
        (["10", "20", "18510", "18520"], "18490 time units"),
        (["0", "0", "7", "7"], "7 time units"),
        (["0", "1", "1.25", "2"], "0.25 time units"),
        (["5e-05", "0.1", "1.1", "2"], "1 time unit"),
        (["1797000000.25", "1797000000.5", "1797000000.518", "1797000001"], "0.018 time units"),
        (["1797000000000.25", "1797000000000.5", "1797000000018.75", "1797000000019"], "18.25 time units"),
    ] {
        let json = line("0", WRITE, call, end) + &line("1", READ_NOTHING, next, last);
        let csv = format!("client,start,end,op,value\n0,{call},{end},write,3\n1,{next},{last},read,\n");
        let expected = format!(
            "broken: p1's read of x began {gap} after p0's write of 3 was acknowledged, and still returned nothing"
        );
        assert_eq!([says(&json), says(&csv)], [expected.clone(), expected]);
        let written = write(Format::JsonLines, &opened(&json)).expect("it can be written");
        assert!(says(&written).starts_with("broken"), "{written}");
    }
    assert_eq!(says(&(line("0", WRITE, "0", "1.5") + &line("1", READ_NOTHING, "1.25", "2"))), "holds");
    let early = line("1", r#""f":"read","out":3,"ok":true"#, "0.5", "0.75") + &line("0", WRITE, "1", "2");
    assert!(says(&early).contains("returned 3 at time 0.75, before"), "{}", says(&early));
    assert!(refused(&line("0", WRITE, "1.5", "1.25")).ends_with("no smaller than the call’s, 1.5"));
    assert!(refused(&line("0", WRITE, "-0.5", "1")).ends_with("`call`: expected a number, 0 or more"));
}

#[test]
fn nanoseconds_take_precedence_over_times_with_decimals() {
    let write = line("0", &format!(r#"{WRITE},"call_ns":0,"return_ns":1000000.5"#), "0", "0.001");
    let read = line("1", &format!(r#"{READ_NOTHING},"call_ns":19000000,"return_ns":2e7"#), "0.019", "0.02");
    assert!(says(&(write + &read)).contains("began 18.0 ms after"));
}

const MB: usize = 1 << 20;

#[test]
#[ignore = "slow"]
fn a_line_that_is_too_long_is_rejected_with_its_number() {
    let long = "7".repeat(16 * MB + 1);
    for start in ["client,op,value\na,write,1\n", "P1: W(x)a\r\nP2: R(x)a\r\n", "{}\n\n"] {
        assert_eq!(refused(&format!("{start}{long}\n")), "line 3: expected a line of at most 16 MB");
    }
}

#[test]
#[ignore = "slow"]
fn a_list_on_one_line_is_limited_entry_by_entry() {
    let padding = " ".repeat(6 * MB);
    let json = format!("[{}]", [line("0", WRITE, "0", "1").trim_end(); 4].join(&padding));
    let edn = (0..4).map(|process| format!("{{:process {process} :type :invoke :f :read}}"));
    for text in [json, format!("[{}]", edn.collect::<Vec<_>>().join(&padding))] {
        assert_eq!(opened(&text).operations.len(), 4);
    }
    let lines = format!("{padding}\n").repeat(3);
    for text in [format!("\n{{\"f\":{lines}1}}"), format!("\n{{:f {lines}1}}")] {
        assert!(
            refused(&text).starts_with("line 2: expected an entry of at most 16 MB"),
            "{}",
            refused(&text)
        );
    }
}
