//! The whole command, as a function from words and files to an answer.

use std::cell::RefCell;

use netsplit_scenario::Session;
use netsplit_scenario::format::text;
use netsplit_scenario::metrics::Series;
use netsplit_sim::time::Time;
use serde_json::Value;

use crate::Watcher;
use crate::convert::ReadFile;
use crate::reply::Reply;

pub(crate) const SCENARIO: &str = "\
title = \"A cut\"
seed = 3
[protocol]
name = \"quorum\"
[[nodes]]
name = \"n1\"
[[nodes]]
name = \"n2\"
x_km = 1000
[[nodes]]
name = \"n3\"
y_km = 700
[[clients]]
name = \"c1\"
pace = { kind = \"closed\", think_ms = 5 }
[[script]]
at_ms = 500
action = \"isolate\"
site = \"n3\"
";

pub(crate) const HOLDS: &str = "\
{\"process\":0,\"f\":\"write\",\"key\":\"x\",\"value\":1,\"out\":null,\"call\":0,\"return\":1,\"ok\":true}
{\"process\":1,\"f\":\"read\",\"key\":\"x\",\"value\":null,\"out\":1,\"call\":2,\"return\":3,\"ok\":true}
";

/// Does what the arguments say, and puts what is printed on the way before the answer. Nobody sees colours.
pub(crate) fn perform(words: &[String], read: ReadFile<'_>) -> Reply {
    let printed = RefCell::new(String::new());
    let print = |text: &str| printed.borrow_mut().push_str(text);
    let reply = crate::perform(words, read, Watcher { print: &print, progress: &|_| () });
    let plain = |text: &str| anstream::adapter::strip_str(text).to_string();
    Reply { code: reply.code, out: plain(&(printed.take() + &reply.out)), error: plain(&reply.error) }
}

pub(crate) fn netsplit(words: &[&str]) -> Reply {
    let words: Vec<String> = words.iter().map(|word| (*word).to_owned()).collect();
    perform(&words, &|name| {
        Ok(match name {
            "a.toml" => Some(SCENARIO.to_owned()),
            "bad.toml" => Some(SCENARIO.replace("quorum", "paxos").replace("x_km", "x")),
            "holds.jsonl" => Some(HOLDS.to_owned()),
            "stale.edn" | "folder/stale.edn" => Some(EDN.to_owned()),
            "folder/holds.jsonl" => Some(HOLDS.to_owned()),
            "said.json" => Some(
                "{\"holds\": true, \"stale\": {\"linearizable\": true, \"sequential\": true}}".to_owned(),
            ),
            "odd.json" => Some("{\"holds\": 1}".to_owned()),
            "broken.jsonl" => Some(HOLDS.replace("\"out\":1", "\"out\":null")),
            "bad.jsonl" => Some("{\"process\":0}".to_owned()),
            "secret" => return Err("secret can't be read: permission denied\n".to_owned()),
            _ => None,
        })
    })
}

pub(crate) fn json(reply: &Reply) -> Value {
    assert_eq!(reply.error, "");
    serde_json::from_str(&reply.out).expect("JSON")
}

#[test]
fn a_run_is_measured_and_judged() {
    let reply = netsplit(&["run", "a.toml", "--json"]);
    assert_eq!(reply.code, 0);
    let report = json(&reply);
    assert_eq!((&report["time_ns"], &report["seed"]), (&10_000_000_000u64.into(), &3.into()));
    assert_eq!(report["hash"].as_str().map(str::len), Some(16));
    assert!(report["metrics"]["write.p50_ms"].as_f64().expect("measured") > 3.0);
    assert_eq!(report["metrics"]["availability"], 1, "whole numbers are written as such");
    assert_eq!((&report["netsplit"], &report["form"]), (&env!("CARGO_PKG_VERSION").into(), &1.into()));
    assert_eq!(report["metrics"]["cas.p50_ms"], Value::Null);
    let verdict = &report["verdicts"][0];
    assert_eq!((&verdict["name"], &verdict["state"]), (&"linearizable".into(), &"holds".into()));
    assert_eq!(netsplit(&["run", "a.toml", "--json"]), reply);
    let other = json(&netsplit(&["run", "a.toml", "--json", "--seed", "4", "--until", "1.5s"]));
    assert_ne!(other["hash"], report["hash"]);
    assert_eq!(other["time_ns"], 1_500_000_000u64);
}

#[test]
fn a_hunt_finds_the_same_run_on_any_number_of_threads() {
    let hunt = |threads| {
        netsplit(&[
            "hunt",
            "a.toml",
            "--break",
            "linearizable",
            "--set",
            "clients=3",
            "--json",
            "--threads",
            threads,
        ])
    };
    let reply = hunt("1");
    assert_eq!((reply.code, &reply), (1, &hunt("5")));
    let link = json(&reply)["found"]["link"].as_str().expect("a link").to_owned();
    assert_eq!(netsplit(&["run", &link, "--fail-on", "linearizable"]).code, 1);
    assert_eq!(json(&netsplit(&["run", &link, "--json"]))["replay"], "verified");
}

#[test]
fn a_run_for_people_is_one_screen() {
    let reply = netsplit(&["run", "a.toml", "--until", "1s"]);
    assert_eq!((reply.code, reply.error.as_str()), (0, ""));
    let start = "A cut\nLeaderless quorums: 3 nodes, 1 client; seed 3, 1.000 s; run ";
    assert!(reply.out.starts_with(start), "{}", reply.out);
    assert!(reply.out.contains("\nWhat was done\n   500.00 ms  isolated n3\n"), "{}", reply.out);
    assert!(!reply.out.contains("Who led"), "nobody leads there: {}", reply.out);
    assert!(reply.out.lines().count() <= 40 && reply.out.lines().all(|line| line.chars().count() <= 80));
    let line = reply.out.lines().find(|line| line.contains("  Availability ")).expect("a line");
    assert!(line.contains("100.00  %"), "{line}");
    let words = |line: &str| line.split_whitespace().map(str::to_owned).collect::<Vec<_>>();
    assert!(reply.out.lines().any(|line| words(line) == ["linearizable", "holds"]));
    assert!(reply.out.lines().all(|line| line.trim_end() == line));
}

#[test]
fn a_run_tells_who_led_and_its_story() {
    let read = |name: &str| Ok((name == "raft.toml").then(|| SCENARIO.replace("quorum", "raft")));
    let run = |more: &[&str]| {
        let words = [&["run", "raft.toml", "--until", "2s"], more].concat();
        perform(&words.into_iter().map(str::to_owned).collect::<Vec<_>>(), &read).out
    };
    let (_, leaders) =
        run(&[]).split_once("\nWho led\n").map(|(a, b)| (a.to_owned(), b.to_owned())).expect("it tells");
    assert!(leaders.lines().next().is_some_and(|line| line.contains(" ms  n")), "{leaders}");
    let all = run(&["--metrics"]);
    assert!(all.contains("\n  write.c1.p999_ms ") && all.contains("isolated n3"), "{all}");
    let story = run(&["--events"]);
    assert!(story.contains("   500.00 ms  the script isolated n3\n"), "{story}");
    assert!(story.contains("  c1 asked n") && !story.contains(" handled "), "{story}");
}

#[test]
fn a_step_that_finds_nothing_to_do_says_so() {
    let steps = "[[script]]\nat_ms = 600\naction = \"drop-message\"\nmessage = 1000000\n\
                 [[script]]\nat_ms = 700\naction = \"restart\"\nnode = \"n1\"\n";
    let read = |name: &str| Ok((name == "idle.toml").then(|| format!("{SCENARIO}{steps}")));
    let run = |more: &[&str]| {
        let words = [&["run", "idle.toml", "--until", "1s"], more].concat();
        perform(&words.into_iter().map(str::to_owned).collect::<Vec<_>>(), &read).out
    };
    let done = "isolated n3\n   600.00 ms  tried to drop message 1000000, which wasn’t on its way\n   700.00 ms  tried to restart n1, which was already running\n";
    assert!(run(&[]).contains(done), "{}", run(&[]));
    assert!(
        run(&["--events"]).contains("  the script tried to drop message 1000000, which wasn’t on its way\n")
    );
}

#[test]
fn a_test_can_fail_on_a_verdict() {
    let stale = include_str!("../../tests/goldens/quorum-new-then-old.toml");
    let read = |name: &str| Ok((name == "stale.toml").then(|| stale.to_owned()));
    let run = |more: &str| {
        let line = format!("run stale.toml {more}");
        perform(&line.split_whitespace().map(str::to_owned).collect::<Vec<_>>(), &read)
    };
    let report = json(&run("--json"));
    let broken = &report["verdicts"][0];
    assert_eq!((&broken["name"], &broken["state"]), (&"linearizable".into(), &"broken".into()));
    let witness = broken["witness"].as_array().expect("a list");
    let told = |one: &Value| (one["client"].clone(), one["key"].clone(), one["found"].clone());
    assert!(witness.iter().any(|one| told(one) == ("first".into(), "k1".into(), 1.into())), "{broken}");
    assert!(witness.iter().any(|one| told(one) == ("second".into(), "k1".into(), Value::Null)), "{broken}");
    assert_eq!((run("").code, run("--fail-on broken").code, run("--fail-on unknown").code), (0, 1, 1));
    assert_eq!(netsplit(&["run", "a.toml", "--fail-on", "broken"]).code, 0);
}

#[test]
fn a_link_is_the_same_run_and_its_hash_is_verified() {
    let link = netsplit(&["link", "a.toml"]).out;
    let link = link.trim();
    assert!(link.starts_with("3.") && link.len() < 200, "{}", link.len());
    let report = json(&netsplit(&["run", link, "--json"]));
    assert_eq!(report["replay"], "verified");
    assert_eq!(report["hash"], json(&netsplit(&["run", "a.toml", "--json"]))["hash"]);
    let address = format!("https://example.org/netsplit/#{link}");
    assert_eq!(json(&netsplit(&["run", &address, "--json", "--seed", "9"]))["replay"], Value::Null);
    let text = netsplit(&["text", link]);
    assert!(text.out.starts_with("# Shared at 10000 ms, where the hash of the run is "));
    assert!(text.out.contains("\ntitle = \"A cut\"\n") && text.out.contains("\naction = \"isolate\"\n"));
}

#[test]
fn a_link_and_its_json_are_the_same_run() {
    let link = netsplit(&["link", "a.toml", "--until", "250ms"]).out;
    let as_json = netsplit(&["text", link.trim(), "--json"]).out;
    let link_run = json(&netsplit(&["run", link.trim(), "--json"]));
    assert_eq!(link_run["time_ns"], 250_000_000);
    let read = |name: &str| Ok((name == "pair.json").then(|| as_json.clone()));
    let words: Vec<String> =
        ["run", "pair.json", "--until", "250ms", "--json"].iter().map(|&word| word.to_owned()).collect();
    assert_eq!(json(&perform(&words, &read))["hash"], link_run["hash"]);
}

#[test]
fn a_link_with_another_hash_differs() {
    use netsplit_scenario::link::{decode, encode};
    let link = netsplit(&["link", "a.toml"]).out;
    let mut shared = decode(&link).expect("valid");
    shared.hash = shared.hash.map(|hash| hash ^ 1);
    let reply = netsplit(&["run", &encode(&shared).expect("short"), "--json"]);
    assert_eq!((reply.code, &json(&reply)["replay"]), (1, &"differs".into()));
}

#[test]
fn histories_are_judged_by_exit_code() {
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

const EDN: &str = "\
[{:type :invoke, :f :write, :value 1, :process 0, :time 5, :index 0}
 {:type :ok, :f :write, :value 1, :process 0, :time 9, :index 1}
 {:type :invoke, :f :write, :value 2, :process 0, :time 10, :index 2}
 {:type :ok, :f :write, :value 2, :process 0, :time 2000000, :index 3}
 {:type :invoke, :f :read, :value nil, :process 1, :time 42000000, :index 4}
 {:type :ok, :f :read, :value 1, :process 1, :time 43000000, :index 5}]
";

#[test]
fn histories_are_read_in_other_forms_and_judged_by_bounds() {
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
    assert!(summary.starts_with(" with 5 operations: 1 verdicts agree, 1 differ; 0."), "{summary}");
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
fn a_history_is_no_scenario() {
    let reply = netsplit(&["run", "holds.jsonl"]);
    let expected = "holds.jsonl: this is a history, not a scenario; netsplit check reads it\n";
    assert_eq!((reply.code, reply.error.as_str()), (64, expected));
}

#[test]
fn a_folder_is_judged_past_what_cannot_be_read() {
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
    assert!(compared.code == 64 && compared.out.contains(" verdicts agree, 0 differ"), "{}", compared.out);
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
fn a_run_is_exported_and_judged_alike() {
    for format in ["jsonl", "edn"] {
        let exported = netsplit(&["export", "a.toml", "--format", format, "--until", "2s"]);
        assert_eq!((exported.code, exported.error.as_str()), (0, ""));
        let read = |name: &str| Ok((name == "exported").then(|| exported.out.clone()));
        let words = ["check", "exported", "--model", "all", "--json"].map(str::to_owned);
        let judged = json(&perform(&words, &read));
        let run = json(&netsplit(&["run", "a.toml", "--json", "--until", "2s"]));
        for promise in ["linearizable", "read-your-writes-by-clock", "monotonic-reads-by-clock"] {
            let verdict = |list: &Value| {
                let list = list.as_array().expect("a list");
                list.iter().find(|one| one["name"] == promise).expect("a verdict")["state"].clone()
            };
            assert_eq!(verdict(&judged["verdicts"]), verdict(&run["verdicts"]), "{promise}");
        }
        assert!(judged["operations"].as_u64() > Some(100), "{judged}");
    }
    let log = netsplit(&["export", "a.toml", "--format", "porcupine-etcd", "--key", "k1"]);
    assert_eq!(log.code, 0, "{}", log.error);
    assert!(log.out.starts_with("INFO  jepsen.util - 0\t:invoke\t:"), "{}", log.out);
    let read = |name: &str| Ok((name == "exported").then(|| log.out.clone()));
    assert_eq!(perform(&["check", "exported"].map(str::to_owned), &read).code, 0);
    let shiviz = netsplit(&["export", "a.toml", "--format", "shiviz", "--until", "100ms"]).out;
    assert!(
        shiviz.starts_with("(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)\n\nn1 {\"n1\": 1}\nn1  starts, at "),
        "{shiviz}"
    );
    let wrong = |words: &[&str]| netsplit(&[&["export", "a.toml"], words].concat()).error;
    assert!(
        wrong(&["--format", "edn", "--key", "k99"])
            .starts_with("there are no operations on a key \"k99\"; the keys are k1")
    );
}

#[test]
fn the_operations_of_a_run_are_exported_as_the_table_of_the_lab() {
    let exported = netsplit(&["export", "a.toml", "--format", "csv", "--until", "2s"]);
    let mut session = Session::new(text::parse(SCENARIO).expect("a scenario")).expect("it is valid");
    session.seek(Time(2_000_000_000), u64::MAX);
    let table = session.metrics().csv(Series::Operations, Time::ZERO, Time(2_000_000_001));
    assert!(table.lines().count() > 100, "{table}");
    assert_eq!(exported, Reply::good(table));
    // It has neither keys nor values.
    let read = |name: &str| Ok((name == "exported").then(|| exported.out.clone()));
    let judged = perform(&["check", "exported"].map(str::to_owned), &read);
    assert!(judged.code == 64 && judged.error.contains("a column for the start"), "{}", judged.error);
    for format in ["csv", "shiviz"] {
        let reply = netsplit(&["export", "a.toml", "--format", format, "--key", "k1"]);
        let sentence = format!("--key is only for histories, and {format} is none\n");
        assert_eq!((reply.code, reply.error), (64, sentence));
    }
}

#[test]
fn bad_input_is_a_sentence_and_exit_code_64() {
    let cases: &[(&[&str], &str)] = &[
        (&["run", "missing.toml"], "missing.toml: there is no such file, and this is not a link\n"),
        (&["run", "secret"], "secret can't be read: permission denied\n"),
        (&["run", "bad.toml"], "bad.toml: line 9: nodes[2].x: unknown field; did you mean \"x_km\"?\n"),
        (&["run", "1.ab!c"], "link: character 5 of this link is '!', which a link can’t contain\n"),
        (
            &["run", "9.abc"],
            "link: this link is version \"9\", but this build only knows versions 1 to 3; a newer page may open it\n",
        ),
        (
            &["run", "a.toml", "--seed", "18446744073709551615"],
            "a.toml: seed: expected a whole number from 0 to 9007199254740991 and found 18446744073709551615\n",
        ),
        (&["check", "missing"], "missing: there is no such file\n"),
    ];
    for (words, sentence) in cases {
        let reply = netsplit(words);
        assert_eq!((reply.code, reply.out.as_str(), reply.error.as_str()), (64, "", *sentence));
    }
    let reply = netsplit(&["check", "bad.jsonl"]);
    assert_eq!(reply.code, 64);
    assert!(reply.error.starts_with("bad.jsonl: line 1"), "{}", reply.error);
}

#[test]
fn protocols_describe_themselves() {
    let list = &json(&netsplit(&["protocols", "--json"]))["protocols"];
    let list = list.as_array().expect("a list");
    assert_eq!(list.len(), netsplit_protocols::ALL.len());
    let quorum = list.iter().find(|protocol| protocol["id"] == "quorum").expect("there");
    let timeout = quorum["parameters"].as_array().expect("a list").iter().find(|p| p["id"] == "timeout");
    assert_eq!(timeout.expect("there")["name"], "timeout_ms");
    let keys = ["title", "summary", "paper", "calls", "messages", "timers", "notes", "commands", "promises"];
    for key in keys {
        assert!(!quorum[key].is_null(), "{key}");
    }
    for protocol in list {
        let contract = &protocol["contract"];
        for key in ["consistency", "durability"] {
            assert!(
                contract[key].as_str().is_some_and(|text| !text.is_empty()),
                "{key} of {}",
                protocol["id"]
            );
        }
        assert!(contract["reads"]["nodes"].as_u64().is_some_and(|nodes| nodes >= 1), "{}", protocol["id"]);
        let tolerances = contract["tolerances"].as_array().expect("a list");
        let faults: Vec<_> = tolerances.iter().filter_map(|tolerance| tolerance["fault"].as_str()).collect();
        assert_eq!(faults, netsplit_sim::protocol::Fault::ALL.map(netsplit_sim::protocol::Fault::id));
        let survives = |value: &Value| value == "any" || value == "none" || value.as_u64().is_some();
        assert!(tolerances.iter().all(|tolerance| survives(&tolerance["survives"])), "{}", protocol["id"]);
        assert!(tolerances.iter().all(|tolerance| survives(&tolerance["serves"])), "{}", protocol["id"]);
    }
    let short = netsplit(&["protocols"]).out;
    for entry in netsplit_protocols::ALL {
        let about = (entry.about)();
        assert!(short.contains(&format!("  {} ", about.id)), "{short}");
        let text = netsplit(&["protocols", about.id]).out;
        assert!(text.contains(&format!("{}: {}\n", about.id, about.title)));
        let kinds = about.messages.iter().chain(&about.timers).chain(&about.notes).map(|kind| kind.name);
        for word in kinds.chain(about.commands.iter().map(|command| command.id)) {
            assert!(text.contains(&format!("\n  {word}")), "{word} of {}", about.id);
        }
    }
    let text = netsplit(&["protocols", "raft"]).out;
    for line in ["  timeout_ms", "  promises       ", "  consistency    linearizable", "  clock-skew      "] {
        assert!(text.contains(&format!("\n{line}")), "{line}\n{text}");
    }
}

#[test]
fn scenes_are_one_text_for_each_page() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../static/scenes");
    let reply = netsplit(&["lessons", folder]);
    assert!(reply.code == 0 && reply.out.contains("light-floor"), "{}", reply.error);
    let reply = netsplit(&["lessons", "nowhere"]);
    assert!(reply.code == 64 && reply.error.starts_with("nowhere: "), "{}", reply.error);
}

#[test]
fn partitioners_describe_themselves() {
    let report = json(&netsplit(&["partitioners", "--json"]));
    let schemes = report["schemes"].as_array().expect("a list");
    let ids: Vec<_> = schemes.iter().filter_map(|scheme| scheme["id"].as_str()).collect();
    let order =
        ["none", "range", "round-robin", "modulo", "ring", "rendezvous", "jump", "bounded", "directory"];
    assert_eq!(ids, order);
    assert!(schemes.iter().all(|scheme| scheme["paper"].as_str().is_some_and(|paper| !paper.is_empty())));
    let ordered = |scheme: &&Value| scheme["ordered"].as_bool().expect("told");
    assert_eq!(schemes.iter().filter(ordered).count(), 2);
    let virtual_nodes = &schemes[4]["parameters"][0];
    assert_eq!((&virtual_nodes["id"], &virtual_nodes["default"]), (&"virtual_nodes".into(), &8.into()));
    let common = report["parameters"].as_array().expect("a list");
    assert_eq!(common.len(), netsplit_protocols::partitioning::layout::parameters().len());
    assert!(common.iter().any(|parameter| parameter["name"] == "pause_ms"));
    let text = netsplit(&["partitioners"]).out;
    assert_eq!(text.matches("\n  replicas ").count(), 1, "what all have is told once");
    assert_eq!(text.matches("\n  virtual_nodes ").count(), 2);
    for id in order {
        assert!(text.contains(&format!("\n{id}: ")), "{id}");
    }
    assert_eq!(netsplit(&["partitioners", "ring"]).code, 64);
}

#[test]
fn figures_are_measured_beside_the_published_ones() {
    let reply = netsplit(&["figures", "partitioning", "--json"]);
    assert_eq!(reply.code, 0);
    let report = json(&reply);
    let list = report["figures"].as_array().expect("a list");
    let number = |figure: &Value, key: &str| figure[key].as_f64().expect("a number");
    for figure in list {
        let difference = number(figure, "measured") - number(figure, "published");
        assert!((difference - number(figure, "difference")).abs() < 1e-9, "{figure}");
        assert!(difference.abs() <= number(figure, "within"), "{figure}");
        assert_eq!((&figure["group"], &figure["agrees"]), (&"partitioning".into(), &true.into()));
        for key in ["source", "note"] {
            assert!(figure[key].as_str().is_some_and(|text| !text.is_empty()), "{key} of {figure}");
        }
    }
    let text = netsplit(&["figures", "partitioning"]).out;
    assert!(text.starts_with("partitioning: Spreading keys over nodes\nThese figures "), "{text}");
    let cells = |line: &'static str| -> Vec<&'static str> {
        line.split("  ").map(str::trim).filter(|cell| !cell.is_empty()).collect()
    };
    let lines: Vec<Vec<&str>> = text.clone().leak().lines().map(cells).collect();
    assert!(lines.contains(&vec!["measured", "published", "difference", "what"]));
    let modulo = lines
        .iter()
        .find(|cells| cells.last().is_some_and(|what| what.starts_with("modulo: keys moved, 4 to 5")));
    assert_eq!(modulo.expect("a row")[1], "0.8000");
    assert!(text.ends_with("[9] Measured in a running cluster.\n\n"), "{text}");
}

#[test]
fn figures_come_in_groups() {
    let nines = &json(&netsplit(&["figures", "nines", "--json"]))["figures"];
    let groups = |list: &Value| -> Vec<String> {
        let list = list.as_array().expect("a list").iter();
        let mut groups: Vec<String> =
            list.filter_map(|figure| Some(figure["group"].as_str()?.to_owned())).collect();
        groups.dedup();
        groups
    };
    assert_eq!(groups(nines), ["nines"]);
}

#[test]
fn messages_are_measured_beside_the_formula() {
    let report = json(&netsplit(&["messages", "--nodes", "4", "--json"]));
    let list = report["messages"].as_array().expect("a list");
    let row = list.iter().find(|row| row["setting"] == "synchronous").expect("a row");
    assert_eq!((&row["expected"], &row["measured"], &row["difference"]), (&8.into(), &8.into(), &0.into()));
    assert_eq!((&row["between_nodes"], &row["requests"], &row["writes"]), (&6.into(), &1.into(), &20.into()));
    let text = netsplit(&["messages", "--nodes", "4"]).out;
    assert!(text.starts_with("Messages for each committed write in a cluster of n = 4 nodes"), "{text}");
    let line = text.lines().find(|line| line.contains("  synchronous ")).expect("a line");
    let cells: Vec<&str> = line.split("  ").filter(|cell| !cell.is_empty()).map(str::trim).collect();
    assert_eq!(cells[..4], ["primary-backup", "synchronous", "2n = 8", "8"]);
    assert!(text.lines().all(|line| line.chars().count() <= 80), "{text}");
}

#[test]
fn wear_is_printed_as_ordinary_steps() {
    let words = ["faults", "a.toml", "--mtbf", "900ms", "--mttr", "100ms", "--until", "20s", "--nodes", "1"];
    let reply = netsplit(&words);
    assert_eq!(reply.code, 0);
    let scenario = netsplit_scenario::format::text::parse(&reply.out).expect("a scenario");
    assert!((20..80).contains(&scenario.script.len()), "{}", scenario.script.len());
    assert!(reply.out.contains("crash") && reply.out.contains("restart"), "{}", reply.out);
    let many = netsplit(&["faults", "a.toml", "--mtbf", "1ms", "--mttr", "1ms"]);
    assert!(many.code == 64 && many.error.contains("script: expected at most 2000 steps"), "{}", many.error);
}

#[test]
fn all_nodes_of_a_region_crash_at_once() {
    let reply = netsplit(&["faults", "a.toml", "--region-mtbf", "2s", "--region-mttr", "1s"]);
    let scenario = netsplit_scenario::format::text::parse(&reply.out).expect("a scenario");
    // Behind the step that was there before.
    let times: Vec<u64> =
        scenario.script.iter().map(|step| step.at.0).filter(|at| *at != 500_000_000).collect();
    assert!(times.len() >= 6, "{}", reply.out);
    assert!(times.chunks(3).all(|three| three.iter().all(|at| *at == three[0])), "{times:?}");
    let never = netsplit(&["faults", "a.toml", "--region-mtbf", "0s", "--region-mttr", "1s"]);
    assert!(never.error.contains("mtbf: expected more than 0"), "{}", never.error);
}

#[test]
fn faults_are_printed_as_ordinary_steps() {
    let words = ["faults", "a.toml", "--kinds", "crash,pause", "--per-minute", "200", "--until", "2s"];
    let reply = netsplit(&words);
    assert_eq!((reply.code, reply.error.as_str()), (0, ""));
    let scenario = netsplit_scenario::format::text::parse(&reply.out).expect("a valid scenario");
    let before = netsplit_scenario::format::text::parse(SCENARIO).expect("a valid scenario");
    assert!(scenario.script.len() > before.script.len() + 3, "{}", reply.out);
    assert!(reply.out.contains("action = \"restart\"") && reply.out.contains("action = \"isolate\""));
    assert_eq!(netsplit(&words), reply);
    let other = netsplit(&[&words[..], &["--seed", "2"]].concat());
    assert_ne!(other.out, reply.out);
    let many = netsplit(&["faults", "a.toml", "--kinds", "crash", "--per-minute", "60001"]);
    let sentence = "a.toml: per_minute: expected a number from 0 to 60000 and found 60001\n";
    assert_eq!((many.code, many.error.as_str()), (64, sentence));
}

#[test]
fn help_and_version() {
    assert!(netsplit(&["--help"]).out.starts_with("Distributed systems, simulated"));
    assert_eq!(netsplit(&["help", "run"]), netsplit(&["run", "--help"]));
    let nothing = netsplit(&[]);
    assert!(nothing.code == 64 && nothing.error.contains("Examples:"), "{}", nothing.error);
    assert_eq!(netsplit(&["--version"]).out, concat!("netsplit ", env!("CARGO_PKG_VERSION"), "\n"));
}

#[test]
fn shells_complete_commands_and_values() {
    for shell in ["bash", "zsh", "fish"] {
        let script = netsplit(&["completions", shell]).out;
        for word in ["sweep", "fail-on", "porcupine-etcd", "linearizable"] {
            assert!(script.contains(word), "{word} in {shell}");
        }
    }
}

#[test]
fn names_that_were_mistyped_are_guessed() {
    for (words, guess) in [
        (&["run", "../cli/Cargo.tmol"][..], "; did you mean \"Cargo.toml\"?"),
        (&["sweep", "a.toml", "--vary", "bas_ms=0..1"], "; did you mean \"base_ms\"?"),
        (
            &["sweep", "a.toml", "--vary", "r=1", "--measure", "write.p5_ms"],
            "; did you mean \"write.p50_ms\"?",
        ),
    ] {
        let reply = netsplit(words);
        assert!(reply.code == 64 && reply.error.contains(guess), "{}", reply.error);
    }
}

pub(crate) fn with_files(words: &[&str], files: &[(&str, &str)]) -> Reply {
    let words: Vec<String> = words.iter().map(|word| (*word).to_owned()).collect();
    perform(&words, &|name| {
        Ok(files.iter().find(|(file, _)| *file == name).map(|(_, text)| (*text).to_owned()))
    })
}

#[test]
fn a_file_in_another_encoding_is_refused_with_the_remedy() {
    let file = std::env::temp_dir().join(format!("netsplit-latin-{}.csv", std::process::id()));
    std::fs::write(&file, b"client,op,value\nJos\xe9,write,1\n").expect("a file");
    let refusal = crate::read_file(file.to_str().expect("a name")).expect_err("it is Latin-1");
    std::fs::remove_file(&file).expect("it was there");
    assert!(refusal.contains("Save it as UTF-8"), "{refusal}");
}
