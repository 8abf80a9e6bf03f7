//! Tests histories as test harnesses write them: with their own field names, in several files, or with
//! nothing that tests a model.

use super::open;
use super::user_files::{opened, refused};
use crate::formats::{Reading, is_history, open_all};
use crate::history::observation::{Observations, Outcome};
use crate::testing::judge;
use crate::{DEFAULT_BUDGET, Input, Verdict, find, recording};

const NESTED: &str = r#"[
{"worker":0,"request":{"op":"set","key":"colour","value":"red"},"start":10,"end":20},
{"worker":1,"request":{"op":"get","key":"colour"},"response":"red","start":30,"end":40}
]"#;

fn result(seen: &Observations) -> &'static str {
    judge("linearizable", seen).name()
}

fn joined(texts: &[&str]) -> Result<Observations, String> {
    let files: Vec<_> =
        ('a'..).zip(texts).map(|(name, text)| (name.to_string(), (*text).to_owned())).collect();
    open_all(&files, Reading::default())
        .map(|(_, seen)| seen.observations)
        .map_err(|problem| problem.to_string())
}

#[test]
fn fields_are_found_by_their_usual_names() {
    let nested = NESTED.replace(r#""response":"red""#, r#""response":READ"#).replace(r#""red""#, "5");
    for text in [
        &nested,
        &nested.replace("\"start", "\"node\":\"n1\",\"start"),
        &nested.replace("\"start", "\"reply\":\"ok\",\"start"),
        &format!(r#"{{"seed":7,"history":{nested}}}"#),
        &nested.replace("0}", "0,}"),
        r#"{"clientId":"a","type":"PUT","key":"x","value":5,"result":"OK","startMs":1,"endMs":2}
           {"clientId":"b","type":"GET","key":"x","result":READ,"startMs":3,"endMs":4}"#,
        r#"{"ClientId":0,"Input":{"Op":"put","Key":"x","Value":5},"Call":1,"Output":{},"Return":2}
           {"ClientId":1,"Input":{"Op":"get","Key":"x"},"Call":3,"Output":{"Value":READ},"Return":4}"#,
        r#"{"client":{"id":1},"request":{"op":"w","value":5,"ts":1},"response":{"ok":true,"ts":2}}
           {"client":{"id":2},"request":{"op":"r","ts":3},"response":{"ok":true,"value":READ,"ts":4}}"#,
        r#"{"process":0,"f":"write","value":5,"start":"2026-01-01T10:00Z","end":"2026-01-01T10:01Z"}
           {"process":1,"f":"read","value":READ,"start":"2026-01-01T10:02Z","end":"2026-01-01T10:03Z"}"#,
    ] {
        for (read, expected) in [("5", "holds"), ("null", "broken"), ("6", "broken")] {
            let text = text.replace("READ", read);
            assert_eq!(result(&opened(&text)), expected, "{text}");
            assert!(is_history(&text), "{text}");
        }
    }
}

#[test]
fn an_ambiguous_or_unknown_field_has_to_be_mapped() {
    for (from, to, error, columns) in [
        ("\"worker\"", "\"user\":9,\"worker\"", "any of `user`, `worker`", "client=worker"),
        ("\"end\"", "\"response_ms\":10,\"end\"", "any of `end`, `response_ms`", "end=end"),
        ("\"op\"", "\"verb\"", "a field for the operation", "op=request.verb"),
        ("response", "got", "a field for the result of a read", "found=got"),
    ] {
        let text = NESTED.replace(from, to);
        assert!(refused(&text).contains(error), "{}", refused(&text));
        let (_, seen) = open(&text, Reading { columns, ..Reading::default() }).expect(columns);
        assert_eq!(result(&seen), "holds");
    }
    assert!(opened(&NESTED.replace("key", "path")).notes[0].contains("`request.path`"));
    assert!(refused(&NESTED.replace("40", "4")).starts_with("line 3: expected `end` to be a time"));
}

#[test]
fn a_key_that_is_spelt_in_two_ways_is_pointed_out() {
    for (written, is_similar) in [("Café", true), (" café ", true), ("cafe\u{301}", true), ("tea", false)] {
        let seen = opened(&NESTED.replacen("colour", written, 1).replace("colour", "café"));
        let verdict = judge("linearizable", &seen);
        assert_eq!(verdict.sentence().contains("isn't the same key"), is_similar, "{written}");
    }
}

#[test]
fn an_error_is_not_taken_for_a_success() {
    for (fields, outcome) in [
        (r#""error":null"#, Outcome::Done),
        (r#""timeout":500"#, Outcome::Done),
        (r#""error":"connection reset""#, Outcome::Unknown),
        (r#""error":{}"#, Outcome::Unknown),
        (r#""timedOut":true"#, Outcome::Unknown),
        (r#""result":"timeout""#, Outcome::Unknown),
        (r#""ok":false,"error":{"message":"timed out"}"#, Outcome::Unknown),
        (r#""result":"ERR no leader""#, Outcome::Unknown),
        (r#""reply":"request timed out""#, Outcome::Unknown),
        (r#""reply":"STORED""#, Outcome::Done),
        (r#""reply_id":7,"result":"failed""#, Outcome::Unknown),
        (r#""errMsg":"no leader""#, Outcome::Unknown),
        (r#""ok":false,"reason":"timeout""#, Outcome::Unknown),
        (r#""success":false"#, Outcome::Refused),
    ] {
        let text = format!(r#"{{"client":0,"op":"set","value":1,"start":1,"end":2,{fields}}}"#);
        assert_eq!(opened(&text).operations[0].outcome, outcome, "{fields}");
    }
}

/// One client's operations, one after another.
fn in_sequence(operations: &[&str]) -> String {
    let line = |(at, fields)| format!(r#"{{"client":0,"start":{at}0,"end":{at}5,{fields}}}"#);
    (1..).zip(operations).map(line).collect::<Vec<_>>().join("\n")
}

#[test]
fn a_response_is_not_misread_as_a_violation() {
    let (write, read) = (r#""op":"set","value":1"#, r#""op":"get","result":1"#);
    for operations in [
        &[write, r#""op":"get","result":"error""#, read][..],
        &[write, r#""op":"cas","value":[7,8],"result":0"#, read],
        &[write, r#""op":"cas","value":[7,8],"result":"mismatch""#, read],
        &[write, r#""op":"cas","value":[7,8],"applied":false"#, read],
        &[write, r#""op":"cas","value":[1,2],"response":{"old":1,"new":null}"#, r#""op":"get","value":2"#],
        &[r#""op":"get","value":0,"found":false"#, write],
        &[r#""op":"set","value":1,"reply":"success""#, r#""op":"get","value":1,"reply":"success""#],
    ] {
        assert_eq!(result(&opened(&in_sequence(operations))), "holds", "{operations:?}");
    }
    let stale = [r#""op":"set","value":"timeout""#, write, read, r#""op":"get","result":"timeout""#];
    assert_eq!(result(&opened(&in_sequence(&stale))), "broken");
}

#[test]
fn a_result_in_an_unexpected_field_is_not_taken_for_nothing() {
    let (write, read) = (r#""op":"set","value":1"#, r#""op":"get","reply":1"#);
    for (operations, columns) in [
        (&[r#""op":"get","reply":null"#, write, r#""op":"get","reply":{"body":1}"#][..], "found=reply.body"),
        (&[write, r#""op":"get","value":"","got":1"#], "found=got"),
        (&[r#""op":"set","value":"done","result":"ok""#, r#""op":"get","result":"done""#], "found=result"),
    ] {
        let text = in_sequence(operations);
        assert!(refused(&text).contains("the result of a read"), "{text}");
        let (_, seen) = open(&text, Reading { columns, ..Reading::default() }).expect(columns);
        assert_eq!(result(&seen), "holds", "{text}");
    }
    for other in [r#""op":"get","value":1"#, r#""op":"get","reply":{"code":503}"#] {
        assert!(refused(&in_sequence(&[write, read, other])).starts_with("line 3: expected `reply`"));
    }
}

#[test]
fn assumptions_that_can_change_the_result_are_noted() {
    let table = "start,end,op,value\n1,2,write,5";
    let wrapped = format!(r#"{{"nodes":["n1"],"history":{NESTED},"final_reads":{NESTED}}}"#);
    for (texts, note) in [
        (&[&*wrapped][..], "ignored: `final_reads`"),
        (&[NESTED, &wrapped], "ignored: `final_reads`"),
        (&[table, table], "the same key"),
        (&[table, &in_sequence(&[r#""op":"get","value":"5""#])], "in quotes"),
    ] {
        let notes = joined(texts).expect(note).notes;
        assert!(notes.iter().any(|one| one.contains(note)), "{notes:?}");
    }
    let namesakes = [(); 2].map(|()| ("log".to_owned(), table.to_owned()));
    let seen = open_all(&namesakes, Reading::default()).expect("a history").1.observations;
    assert!(seen.notes[0].contains("treated as one client"));
}

#[test]
fn several_files_are_ordered_by_their_times() {
    let table = "client,start,end,op,key,value\nw,10,20,write,x,5";
    let lines = r#"{"process":1,"f":"read","key":"x","out":null,"call":AT,"return":40,"ok":true}"#;
    for (writer, reader) in [
        (table, "op,value,key,end,start,client\nread,,x,40,AT,r"),
        (table, lines),
        (table, r#"[{"op":"get","key":"x","start":AT,"end":40}]"#),
        (r#"{"process":0,"f":"write","key":"x","value":5,"call":0.5,"return":20,"ok":true}"#, lines),
        ("start_s,end_s,op,value\n0.01,0.02,write,5", "start_ms,end_ms,op,value\nAT,40,read,"),
        (
            "{:process 0 :type :invoke :f :write :value 5 :time 10} {:process 0 :type :ok :time 20}",
            "{:process 1 :type :invoke :f :read :time AT} {:process 1 :type :ok :f :read :time 40}",
        ),
    ] {
        for (at, expected) in [("15", "holds"), ("20", "holds"), ("21", "broken")] {
            let reader = &*reader.replace("AT", at);
            for files in [[writer, reader, ""], ["[]", reader, writer]] {
                let seen = joined(&files).expect(reader);
                assert_eq!((result(&seen), seen.sessions.len()), (expected, 2), "{files:?}");
            }
        }
    }
    assert_eq!(judge("sequential", &joined(&["B: R(x)1", "A: W(x)1"]).expect("untimed")).name(), "holds");
}

#[test]
fn files_that_do_not_fit_together_are_named() {
    let table = "client,start,end,op,value\nw,1,2,write,5";
    let event = "{:process 0 :type :invoke :f :read :time 1}";
    for (files, error) in [
        ([table, "A: R(x)5"], "b: line 1: expected times without a unit, as in a, but"),
        ([table, &table.replace("write", "dance")], "b: line 2, field `op`"),
        ([table, &table.replace("client", "who")], "b: line 1: expected a column for the client"),
        ([table, "client,start,end,op,key,value\nr,3,4,read,y,"], "a: line 1: expected a column or field"),
        ([table, event], "a: line 1: expected Jepsen's events"),
        ([event, "{:process 1 :type :invoke :f :read}"], "b: line 1, field `:time`"),
        ([event, "\n{:process 1 :type :ok :f :read :time 2}"], "b: line 2, field `process`"),
    ] {
        let found = joined(&files).expect_err(error);
        assert!(found.starts_with(error), "{found}");
    }
    assert!(joined(&[table, table]).expect("a history").notes[0].starts_with("w is in both a and b"));
}

#[test]
fn a_model_that_holds_untested_says_so() {
    let history = |rows: &str| opened(&format!("client,start,end,op,key,value\n{}", rows.replace(' ', "\n")));
    let apart = "a,1,2,w,x,1 b,3,4,r,x,1";
    for (model, rows, reason) in [
        ("no-lost-writes", "a,1,,w,x,1 b,3,4,r,x,", "no write was acknowledged"),
        ("no-lost-writes", "a,1,4,w,x,1 b,2,3,r,x,", "no key was read after"),
        ("linearizable", "a,1,2,w,x,1 b,3,,r,x,", "no read returned"),
        ("causal", "a,1,2,w,x,1 b,3,4,r,y,", "both written and read"),
        ("read-your-writes", apart, "after writing it"),
        ("monotonic-reads-by-clock", apart, "same key twice"),
        ("monotonic-writes", apart, "wrote twice"),
        ("writes-follow-reads", apart, "wrote after reading"),
        ("read-atomic", "a,1,2,w,x,1 a,1,2,w,y,1 b,3,4,r,x,1", "several keys together"),
    ] {
        let (checker, mut seen) = (find(model).expect("a model"), history(rows));
        seen.operations.iter_mut().for_each(|one| one.query = Some(one.session.0));
        let (verdict, sentence) = recording::explain(checker, &Input::of(&seen), DEFAULT_BUDGET);
        assert!(verdict == Verdict::Holds && sentence.contains(reason), "{model}: {sentence}");
    }
    let tested = history("a,1,2,w,x,1 a,3,4,r,x,1 a,5,6,w,x,2 a,7,8,r,x,2");
    for (checker, _, sentence) in recording::explain_all(&Input::of(&tested), DEFAULT_BUDGET) {
        assert_eq!(sentence, "", "{}", checker.name);
    }
}
