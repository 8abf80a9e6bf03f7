//! Helpers that run the command on files in memory, and tests of what all commands share.

use std::cell::RefCell;

use serde_json::Value;

use crate::Watcher;
use crate::input::ReadFile;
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
            "bad.toml" => Some(SCENARIO.replace("quorum", "zab").replace("x_km", "x")),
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
#[ignore = "slow"]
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

pub(crate) const EDN: &str = "\
[{:type :invoke, :f :write, :value 1, :process 0, :time 5, :index 0}
 {:type :ok, :f :write, :value 1, :process 0, :time 9, :index 1}
 {:type :invoke, :f :write, :value 2, :process 0, :time 10, :index 2}
 {:type :ok, :f :write, :value 2, :process 0, :time 2000000, :index 3}
 {:type :invoke, :f :read, :value nil, :process 1, :time 42000000, :index 4}
 {:type :ok, :f :read, :value 1, :process 1, :time 43000000, :index 5}]
";

#[test]
fn bad_input_is_a_sentence_and_exit_code_64() {
    let cases: &[(&[&str], &str)] = &[
        (&["run", "missing.toml"], "missing.toml: there is no such file, and this is not a link\n"),
        (&["run", "secret"], "secret can't be read: permission denied\n"),
        (&["run", "bad.toml"], "bad.toml: line 9: nodes[2].x: unknown field; did you mean \"x_km\"?\n"),
        (&["run", "1.ab!c"], "link: character 5 of this link is '!', which a link can’t contain\n"),
        (
            &["run", "9.abc"],
            "link: this link is version \"9\", but this build supports only versions 1 to 3; a newer Netsplit may open it\n",
        ),
        (
            &["run", "a.toml", "--seed", "18446744073709551615"],
            "a.toml: seed: expected a whole number from 0 to 9007199254740991, but found 18446744073709551615\n",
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
            "; did you mean \"write.p50_ms\", ",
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
