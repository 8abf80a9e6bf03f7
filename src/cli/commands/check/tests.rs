//! Tests of `netsplit check`, on files and on folders.

use serde_json::Value;

use crate::tests::{EDN, HOLDS, json, netsplit, perform, with_files};

#[test]
fn the_history_decides_which_models_are_checked_by_default() {
    let checked = |text: &str| {
        let reply = with_files(&["check", "h", "--json"], &[("h", text)]);
        let verdicts = json(&reply)["verdicts"].as_array().expect("a list").clone();
        let line = |verdict: &Value| format!("{} {}", verdict["name"], verdict["state"]).replace('"', "");
        (reply.code, verdicts.iter().map(line).collect::<Vec<_>>())
    };
    let (code, results) = checked("A: W(x)1\nB: R(x)1");
    assert_eq!((code, results[0].as_str(), results.len()), (0, "sequential holds", 9));
    assert_eq!(checked("A: W(x)1 R(x)NIL").0, 1);
    let timed_out = r#"{"process":2,"f":"read","key":"x","value":null,"out":null,"call":4,"return":5,"ok":null,"final":true}"#;
    let (code, results) = checked(&format!("{HOLDS}{timed_out}"));
    assert_eq!(results, ["linearizable holds", "no-lost-writes holds", "converges unknown"]);
    assert_eq!(code, 0, "the first result decides");
}

#[test]
fn the_option_that_an_open_result_names_decides_it() {
    let failed = "client,start,end,op,value,ok,error\na,1,2,put,5,false,kaboom\nb,3,4,get,5,true,";
    let marker = "client,start,end,op,value\na,1,2,get,VOID\na,3,4,put,5";
    let late = "client,start,end,op,value\na,0,20,put,5\nb,4000,4020,get,";
    for (text, model, option, holds, broken) in [
        (failed, "linearizable", "--errors", "unknown", "failed"),
        (marker, "linearizable", "--no-value", "VOID", "none"),
        (late, "bounded-staleness", "--time-unit", "us", "ms"),
    ] {
        let check =
            |more: &[&str]| with_files(&[&["check", "h", "--model", model], more].concat(), &[("h", text)]);
        let open = check(&[]);
        assert!(open.code == 2 && open.out.contains(option), "{}", open.out);
        assert_eq!([holds, broken].map(|value| check(&[option, value]).code), [0, 1], "{option}");
    }
}

#[test]
fn the_options_that_several_messages_advise_add_up() {
    let text = "client,start,end,op,bin,value,fate\na,1,2,put,p,5,landed\na,3,4,put,q,6,landed\n\
        a,5,6,put,p,7,adrift\nb,7,8,get,p,5,landed\n";
    let mut words = vec!["check", "h"];
    for (advised, more) in [
        ("`--columns key=bin`", &["--columns", "key=bin"][..]),
        ("`--columns result=fate`", &["--columns", "result=fate"]),
        ("`--outcomes ok=WORD", &["--outcomes", "ok=landed", "--outcomes", "unknown=adrift"]),
    ] {
        let reply = with_files(&words, &[("h", text)]);
        assert!(
            reply.code > 1 && (reply.out.clone() + &reply.error).contains(advised),
            "{}{}",
            reply.out,
            reply.error
        );
        words.extend(more);
    }
    assert_eq!(with_files(&words, &[("h", text)]).code, 0);
}

#[test]
fn the_page_still_tries_a_key_that_the_user_has_not_chosen() {
    use netsplit_experiments::history_check::{AmbiguousTable, Options, open};
    let text = "who,start,end,op,bin,value\na,1,2,put,p,5\na,3,4,put,q,6\nb,5,6,get,p,5\n";
    let mut table = AmbiguousTable::of("h", text, "").expect("the client is missing");
    table.sought[0].place = Some(0);
    let options = Options { columns: table.chosen_by_name().expect("it is complete"), ..Options::default() };
    let checked = open(&[("h".to_owned(), text.to_owned())], &options).expect("a history");
    assert!(checked.verdicts[0].sentence.contains("`--columns key=bin`"), "{:?}", checked.verdicts[0]);
}

#[test]
fn histories_are_checked_by_exit_code() {
    assert_eq!(netsplit(&["check", "holds.jsonl"]).code, 0);
    let broken = netsplit(&["check", "broken.jsonl", "--json"]);
    assert_eq!((broken.code, &json(&broken)["verdicts"][0]["state"]), (1, &"broken".into()));
    assert!(json(&broken)["verdicts"][0]["sentence"].as_str().is_some_and(|sentence| !sentence.is_empty()));
    assert_eq!(netsplit(&["check", "broken.jsonl", "--model", "read-your-writes-by-clock"]).code, 0);
    assert_eq!(netsplit(&["check", "holds.jsonl", "--model", "converges"]).code, 2);
    let all = netsplit(&["check", "broken.jsonl", "--model=all", "--json"]);
    assert_eq!(
        (all.code, json(&all)["verdicts"].as_array().map(Vec::len)),
        (1, Some(netsplit_checkers::ALL.len() - 2)),
        "all but convergence, and what is about writes of several keys at once"
    );
}

#[test]
fn histories_are_read_in_other_forms_and_checked_by_bounds() {
    let broken = netsplit(&["check", "stale.edn"]);
    assert_eq!(broken.code, 1);
    assert_eq!(
        broken.out,
        "  linearizable               broken\n\
         \x20     p1's read of x began 40.0 ms after p0's write of 2 was acknowledged, and\n\
         \x20     still returned the older value 1\n"
    );
    let bounded = |words: &[&str]| netsplit(&[&["check", "stale.edn"], words].concat());
    assert_eq!(bounded(&["--versions", "1", "--within", "40ms"]).code, 0);
    let beyond = bounded(&["--within", "39ms"]);
    assert_eq!(beyond.code, 1);
    assert!(beyond.out.ends_with("allowed: 1\n      version and 39.0 ms\n"), "{}", beyond.out);
    assert_eq!(bounded(&["--model", "sequential"]).code, 0);
    assert_eq!(bounded(&["--format", "edn"]).code, 1);
    let wrong = bounded(&["--format", "jsonl"]);
    assert!(wrong.error.starts_with("stale.edn: line 1: expected a JSON object"), "{}", wrong.error);
}

#[test]
fn a_folder_is_compared_with_verdicts() {
    let reply = netsplit(&["check", "--verdicts", "said.json", "folder"]);
    assert_eq!(reply.code, 1, "{}", reply.error);
    let (differences, summary) = reply.out.split_once("2 histories").expect("a summary");
    assert_eq!(
        differences,
        "stale: linearizable broken, expected holds (p1's read of x began 40.0 ms after p0's write of 2 was acknowledged, \
         and still returned the older value 1)\n"
    );
    assert!(summary.starts_with(" with 5 operations: 1 results agree, 1 differ; 0."), "{summary}");
    let report =
        json(&netsplit(&["check", "--verdicts", "said.json", "folder/", "--model", "sequential", "--json"]));
    assert_eq!((&report["agree"], &report["differ"]), (&2.into(), &0.into()));
    for (words, sentence) in [
        (
            ["said.json", "nowhere"],
            "nowhere: there is no history holds\nnowhere: there is no history stale\n",
        ),
        (["odd.json", "folder"], "odd.json: holds: expected true or false, or an object of them by model\n"),
        (
            ["holds.jsonl", "folder"],
            "holds.jsonl: expected an object: trailing characters at line 2 column 1\n",
        ),
    ] {
        let reply = netsplit(&["check", "--verdicts", words[0], words[1]]);
        assert_eq!((reply.code, reply.error.as_str()), (64, sentence));
    }
}

#[test]
fn a_folder_is_checked_past_what_cannot_be_read() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/histories");
    let read = |path: &str| {
        if path.ends_with("/appends.edn") {
            Err("appends.edn can't be read\n".to_owned())
        } else {
            crate::read_file(path)
        }
    };
    let check = |more: &[&str]| {
        let words = [&["check", folder], more].concat();
        perform(&words.into_iter().map(str::to_owned).collect::<Vec<_>>(), &read)
    };
    let reply = check(&[]);
    assert_eq!((reply.code, reply.error.as_str()), (64, "appends.edn can't be read\n"));
    assert!(reply.out.contains("  additions.edn              holds\n"), "{}", reply.out);
    assert!(reply.out.contains("  causal-chain.edn           broken\n      p2's read"), "{}", reply.out);
    let report: Value = serde_json::from_str(&check(&["--json"]).out).expect("JSON");
    assert_eq!(report["problems"][0], "appends.edn can't be read");
    assert!(report["checked"].as_array().is_some_and(|list| list.len() > 50), "{report}");
    let verdicts = format!("{folder}/verdicts.json");
    let compared = check(&["--verdicts", &verdicts]);
    assert!(compared.code == 64 && compared.out.contains(" results agree, 0 differ"), "{}", compared.out);
    assert_eq!(compared.error, "appends.edn can't be read\n");
}

#[test]
fn a_folder_that_jepsen_left_has_one_history() {
    let folder = std::env::temp_dir().join(format!("netsplit-store-{}", std::process::id()));
    std::fs::create_dir_all(&folder).expect("a folder");
    for (name, text) in [
        ("history.edn", EDN),
        ("results.edn", "{:linear {:valid? false, :configs ({:model #knossos.model.Register{:value 1}})}}"),
        ("history.txt", "0\t:invoke\t:write\t1"),
    ] {
        std::fs::write(folder.join(name), text).expect("a file");
    }
    let words = ["check", folder.to_str().expect("a name"), "--json"].map(str::to_owned);
    let reply = perform(&words, &crate::read_file);
    std::fs::remove_dir_all(&folder).expect("it was there");
    let report = json(&reply);
    assert_eq!((reply.code, report["problems"].as_array().map(Vec::len)), (1, Some(0)), "{report}");
    assert_eq!(report["checked"].as_array().map(Vec::len), Some(1));
    assert_eq!(report["checked"][0]["history"], "history.edn");
}

#[test]
fn what_is_odd_in_a_file_is_said_beside_its_verdict() {
    let text = "{:process 0, :type :invoke, :f :add, :value 1}\n{:process 0, :type :ok, :f :add, :value 1}\n\
                {:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read, :value [1 1]}\n";
    let read = |_: &str| Ok(Some(text.to_owned()));
    let reply = perform(&["check", "set.edn"].map(str::to_owned), &read);
    let note = "Line 4 shows 1 twice; it was counted once";
    assert_eq!((reply.code, reply.error), (0, format!("set.edn: {note}\n")));
    let report = json(&perform(&["check", "set.edn", "--json"].map(str::to_owned), &read));
    assert_eq!(report["notes"][0], note);
}

#[test]
fn our_own_histories_have_their_verdicts_in_every_form() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/histories");
    let verdicts = format!("{folder}/verdicts.json");
    let words = ["check", "--verdicts", &verdicts, folder, "--model", "all", "--json"].map(str::to_owned);
    let reply = perform(&words, &crate::read_file);
    let report = json(&reply);
    assert_eq!((reply.code, &report["differences"]), (0, &Value::Array(Vec::new())));
    assert!(report["agree"].as_u64() > Some(1_000), "{report}");
    let said: serde_json::Map<String, Value> =
        serde_json::from_str(&std::fs::read_to_string(&verdicts).expect("verdicts")).expect("JSON");
    for ending in [".jsonl", ".edn", ".log", ".txt"] {
        let broken =
            |(name, said): (&String, &Value)| name.ends_with(ending) && said["linearizable"] == false;
        assert!(said.iter().filter(|&one| broken(one)).count() >= 4, "{ending}");
    }
    for model in netsplit_checkers::ALL {
        // No history of others tells what all copies hold, or what was written together.
        if ["converges", "read-atomic"].contains(&model.name) {
            continue;
        }
        assert!(said.values().any(|said| said[model.name] == false), "nothing breaks {}", model.name);
        assert!(said.values().any(|said| said[model.name] == true), "nothing keeps {}", model.name);
    }
}

#[test]
fn several_files_are_one_history() {
    let files = [
        ("writer.csv", "client,start,end,op,key,value\nwriter,1,2,write,x,5\n"),
        ("reader.csv", "client,start,end,op,key,value\nreader,3,4,read,x,5\n"),
    ];
    let check = |more: &[&str]| with_files(&[&["check", "reader.csv"], more].concat(), &files);
    assert_eq!((check(&[]).code, check(&["writer.csv"]).code), (1, 0));
    assert_eq!(check(&["reader.csv"]).error, "reader.csv: this file is given twice\n");
    assert_eq!(check(&["."]).error, ".: this is a folder, not a file\n");
}

#[test]
fn unchecked_sums_are_unknown_here_and_in_the_lab() {
    let text = "client,start,end,op,key,value,reply,node\na,1,2,add,x,1,1,n1\nb,3,4,add,x,1,1,n2\n";
    let lab =
        netsplit_experiments::history_check::open(&[("h".to_owned(), text.to_owned())], &Default::default())
            .expect("a history");
    assert_eq!(lab.notes.len(), 2);
    for model in ["linearizable", "all"] {
        let reply = with_files(&["check", "h", "--json", "--model", model], &[("h", text)]);
        assert_eq!((reply.code, &json(&reply)["notes"]), (2, &lab.notes.clone().into()));
        assert_eq!(json(&reply)["verdicts"][0]["sentence"], lab.verdicts[0].sentence);
    }
}
