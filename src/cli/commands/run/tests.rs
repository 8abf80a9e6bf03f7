//! What `netsplit run` fails on, and what it tells of a long run.

use netsplit_scenario::format::text;

use super::*;
use crate::tests::{SCENARIO, json, netsplit, perform, with_files};

/// A backup that is behind breaks no promise where nobody promised more, and neither does a wiped disk, which the
/// contract excludes.
#[test]
fn a_test_can_fail_on_a_promise_or_on_one_verdict() {
    let read = |name: &str| {
        let (acks, step) = match name {
            "late.toml" => ("0\nreads = \"any\"", "cut\"\nbetween = [\"n1\", \"n3\"]\n"),
            "forced.toml" => (
                "0\nreads = \"any\"",
                "cut\"\nbetween = [\"n1\", \"n3\"]\n\
                 [[script]]\nat_ms = 1500\naction = \"command\"\nnode = \"n3\"\ncommand = \"force\"\n\
                 [[script]]\nat_ms = 2000\naction = \"heal-all\"\n",
            ),
            _ => (
                "1",
                "wipe\"\nnode = \"n1\"\n[[script]]\nat_ms = 1500\naction = \"restart\"\nnode = \"n1\"\n",
            ),
        };
        let scenario = SCENARIO.replace("\"quorum\"", &format!("\"primary-backup\"\nacks = {acks}"));
        let reader = "[[clients]]\nname = \"c2\"\nhome = \"n3\"\nmix = { read = 1 }\n\
                      pace = { kind = \"closed\", think_ms = 5 }\n";
        let (start, _) = scenario.split_once("[[script]]").expect("it has one");
        Ok(Some(format!("{start}{reader}[[script]]\nat_ms = 1000\naction = \"{step}")))
    };
    let codes = |file: &str| {
        ["broken", "linearizable", "promised", "no-lost-writes"].map(|on| {
            perform(&["run", file, "--until", "3s", "--fail-on", on].map(str::to_owned), &read).code
        })
    };
    assert_eq!(codes("late.toml"), [1, 1, 0, 0]);
    assert_eq!(codes("forced.toml"), [1, 1, 0, 1]);
    assert_eq!(codes("wiped.toml"), [1, 1, 0, 1]);
    let is_promised = |until: &str| {
        let reply = perform(&["run", "wiped.toml", "--json", "--until", until].map(str::to_owned), &read);
        serde_json::from_str::<Value>(&reply.out).expect("JSON")["verdicts"][0]["promised"].as_bool()
    };
    assert_eq!([is_promised("900ms"), is_promised("3s")], [Some(true), Some(false)]);
}

#[test]
fn a_long_script_is_shortened_to_what_matters() {
    let step = |at: u32, rest: &str| format!("[[script]]\nat_ms = {at}\naction = {rest}\n");
    let writes: String = (0..7).map(|i| step(510 + i, "\"write\"\nclient = \"c1\"\nkey = 1")).collect();
    let scenario =
        SCENARIO.to_owned() + &writes + &step(600, "\"crash\"\nnode = \"n1\"") + &step(700, "\"heal-all\"");
    let words = ["run", "long.toml", "--until", "1s"].map(str::to_owned);
    let reply = perform(&words, &|_| Ok(Some(scenario.clone())));
    let (_, done) = reply.out.split_once("Script\n").expect("it tells");
    let done: Vec<&str> = done.lines().take(7).map(str::trim_start).collect();
    let write = |at| format!("{at}.00 ms  asked c1 to write to k1");
    let expected = [
        "500.00 ms  isolated n3",
        &write(510),
        &write(511),
        &write(512),
        "600.00 ms  crashed n1",
        "700.00 ms  healed every link",
        "and 4 more: --events lists them all",
    ];
    assert_eq!(done, expected);
}

/// The looks at who leads miss nobody: asked at every event, the nodes say the same.
#[test]
fn every_change_of_the_leader_is_told() {
    let mut changes = 0;
    for file in std::fs::read_dir("../../tests/goldens").expect("the folder").flatten() {
        if file.path().extension().is_none_or(|end| end != "toml") {
            continue;
        }
        let scenario = std::fs::read_to_string(file.path()).expect("text");
        let mut session = Session::new(text::parse(&scenario).expect("valid")).expect("valid");
        let until = Time(3_000_000_000);
        let (mut frame, mut leaders) = (Frame::default(), Vec::<(Time, Vec<String>)>::new());
        while session.advance(until, 1) == Progress::OutOfBudget {
            session.frame(&mut frame);
            let leads = frame.nodes.iter().filter(|node| node.replica.leads && node.status != Status::Down);
            let now: Vec<String> =
                leads.map(|node| session.scenario().nodes[node.id.index()].name.clone()).collect();
            leaders.pop_if(|(since, _)| *since == session.now());
            if leaders.last().map_or(!now.is_empty(), |(_, before)| *before != now) {
                leaders.push((session.now(), now));
            }
        }
        let told: String = leaders
            .iter()
            .map(|(at, who)| {
                let who = if who.is_empty() { "none".to_owned() } else { who.join(" and ") };
                format!("{:>12}  {who}\n", units::playhead(*at))
            })
            .collect();
        let words = ["run", "a", "--until", "3s"].map(str::to_owned);
        let out = perform(&words, &|_| Ok(Some(scenario.clone()))).out;
        assert!(
            told.is_empty() || out.contains(&format!("\nLeaders\n{told}\n")),
            "{:?}\n{told}{out}",
            file.path()
        );
        changes += leaders.len();
    }
    assert!(changes > 20, "{changes}");
}

/// No correct protocol violates its own guarantees, so this case needs a made-up result.
#[test]
fn a_violated_guarantee_fails_on_promised() {
    let witness = netsplit_checkers::Witness {
        operations: Vec::new(),
        nodes: Vec::new(),
        event: None,
        at: None,
        sentence: String::new(),
    };
    for on in ["promised", "guaranteed"] {
        assert!(is_failure(on, "linearizable", &Verdict::Broken(witness.clone()), true));
        assert!(!is_failure(on, "linearizable", &Verdict::Holds, true));
    }
}

#[test]
fn a_run_is_measured_and_checked() {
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
fn a_run_for_people_is_one_screen() {
    let reply = netsplit(&["run", "a.toml", "--until", "1s"]);
    assert_eq!((reply.code, reply.error.as_str()), (0, ""));
    let start = "A cut\nLeaderless quorums: 3 nodes, 1 client; seed 3, 1.000 s; run ";
    assert!(reply.out.starts_with(start), "{}", reply.out);
    assert!(reply.out.contains("\nScript\n   500.00 ms  isolated n3\n"), "{}", reply.out);
    assert!(!reply.out.contains("Leaders"), "nobody leads there: {}", reply.out);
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
        run(&[]).split_once("\nLeaders\n").map(|(a, b)| (a.to_owned(), b.to_owned())).expect("it tells");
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
    let done = "isolated n3\n   600.00 ms  tried to drop message 1000000, which wasn’t in flight\n   700.00 ms  tried to restart n1, which was already running\n";
    assert!(run(&[]).contains(done), "{}", run(&[]));
    assert!(
        run(&["--events"]).contains("  the script tried to drop message 1000000, which wasn’t in flight\n")
    );
}

#[test]
fn a_test_can_fail_on_a_verdict() {
    let stale = include_str!("../../../../tests/goldens/quorum-new-then-old.toml");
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
    assert_eq!((run("--fail-on violated").code, run("--fail-on guaranteed").code), (1, 0));
}

#[test]
fn a_step_that_names_the_leader_is_reported_with_its_node_or_as_skipped() {
    let step = |at: &str, rest: &str| format!("[[script]]\nat = \"{at}\"\naction = {rest}\n");
    let (start, _) = SCENARIO.split_once("[[script]]").expect("it has a script");
    let scenario = start.replace("quorum", "primary-backup")
        + &step("1s", "\"crash\"\nnode = \"leader\"")
        + &step("2s", "\"pause\"\nnode = \"leader\"");
    let run = |more: &str| with_files(&["run", "a", "--until", "3s", more], &[("a", &scenario)]);
    let steps =
        "1.000 s  crashed leader n1\n     2.000 s  skipped “Pause the leader”, because there was no leader\n";
    assert!(run("--metrics").out.contains(steps), "{}", run("--metrics").out);
    assert_eq!(json(&run("--json"))["skipped_steps"], json!([2]));
}

#[test]
fn broadcast_and_paxos_have_results_of_their_own() {
    let command = |protocol: &str, line: &str| {
        let scenario = format!(
            "protocol = {{ {protocol} }}\n\
             nodes = [{{ name = 'n1' }}, {{ name = 'n2', x_km = 900 }}, {{ name = 'n3', y_km = 900 }}]\n\
             clients = [{{ name = 'c1', home = 'n1' }}, {{ name = 'c2', home = 'n2' }}]"
        );
        let words: Vec<String> = line.split(' ').map(str::to_owned).collect();
        let reply = perform(&words, &|_| Ok(Some(scenario.clone())));
        (reply.code, reply.out + &reply.error)
    };
    for (correct, flaw, result) in [
        ("name = 'paxos'", "ignores-accepted", "agreement"),
        ("name = 'broadcast', delivery = 'total'", "skips-gaps", "delivery-order"),
        ("name = 'broadcast'", "skips-maximum", "clock-condition"),
    ] {
        let (code, text) = command(correct, &format!("run a.toml --until 2s --fail-on {result}"));
        assert!(code == 0 && text.contains(result), "{text}");
        let hunt = format!("hunt a.toml --break {result} --runs 30");
        assert_eq!(command(correct, &hunt).0, 0, "{result}");
        let (code, text) = command(&format!("{correct}, flaw = '{flaw}'"), &hunt);
        assert_eq!(code, 1, "{text}");
        assert!(!command("name = 'raft'", "run a.toml --until 1s").1.contains(result));
    }
    let unordered = "name = 'broadcast', delivery = 'immediate'";
    let fails = |on| command(unordered, &format!("run a.toml --until 5s --fail-on {on}")).0;
    assert_eq!(["delivery-order", "guaranteed"].map(fails), [1, 0]);
}

#[test]
fn the_event_log_has_the_logical_timestamps() {
    let scenario = "protocol = { name = 'broadcast' }
        nodes = [{ name = 'p' }, { name = 'q' }, { name = 'r', x_km = 900 }]
        clients = [{ name = 'c1', home = 'q', pace = { kind = 'silent' } }]
        script = [
            { at = '1ms', action = 'command', node = 'p', command = 'send', target = 'q' },
            { at = '2ms', action = 'command', node = 'q', command = 'event' },
            { at = '3ms', action = 'write', client = 'c1' },
        ]";
    let out = with_files(&["run", "a", "--events"], &[("a", scenario)]).out;
    let stamped = out.lines().filter(|line| line.contains("Lamport"));
    let stamped: Vec<&str> = stamped.filter_map(|line| Some(line.split_once(" ms  ")?.1)).collect();
    let expected = [
        "p sent a message to q: Lamport 1, vector [1,0,0]",
        "q received a message from p: Lamport 2, vector [1,1,0]",
        "q had a local event: Lamport 3, vector [1,2,0]",
        "q sent a message to p and r: Lamport 4, vector [1,3,0]",
        "p received a message from q: Lamport 5, vector [2,3,0]",
        "r received a message from q: Lamport 5, vector [1,3,1]",
    ];
    assert_eq!(stamped, expected, "{out}");
}

/// The number in the summary's row with this title.
fn summary_value(summary: &str, title: &str) -> Option<f64> {
    let row = summary.lines().find_map(|line| line.strip_prefix(&format!("  {title}  ")))?;
    row.split_whitespace().next()?.parse().ok()
}

#[test]
fn the_summary_counts_and_lists_scans() {
    let scenario = "keys = 30
        protocol = { name = 'quorum' }
        partitioning = { scheme = 'range' }
        nodes = [{ name = 'n1' }, { name = 'n2' }, { name = 'n3' }]
        clients = [{ name = 'c1', mix = { scan = 1 } }]";
    let out = with_files(&["run", "a"], &[("a", scenario)]).out;
    let scans = summary_value(&out, "Range scans").expect("a row");
    assert!(scans > 50.0, "{out}");
    let totals = ["Operations", "Throughput", "Success rate"].map(|title| summary_value(&out, title));
    assert_eq!(totals, [scans, scans / 10.0, 100.0].map(Some), "{out}");
    assert_eq!(summary_value(&out, "Two-key writes"), None);
}

#[test]
fn the_totals_count_transactions_that_commit_abort_or_time_out() {
    let scenario = "keys = 3
        protocol = { name = 'two-phase-commit' }
        nodes = [{ name = 'n1' }, { name = 'n2' }, { name = 'n3' }]
        network = { base_ms = 10 }
        clients = [{ name = 'c1', home = 'n1', pace = { kind = 'silent' } }]
        script = [
            { at_ms = 10, action = 'pair', client = 'c1', first = 2, second = 3 },
            { at_ms = 900, action = 'crash', node = 'n3' },
            { at_ms = 1000, action = 'pair', client = 'c1', first = 2, second = 3 },
            { at_ms = 2000, action = 'pair', client = 'c1', first = 2, second = 3 },
            { at_ms = 2025, action = 'crash', node = 'n1' },
        ]";
    let metrics = &json(&with_files(&["run", "a", "--json"], &[("a", scenario)]))["metrics"];
    let counts = ["operations", "refused", "unknown_outcomes"].map(|name| metrics[name].as_u64());
    assert_eq!(counts, [3, 1, 1].map(Some));
    for rate in ["availability", "availability.c1", "availability.n1"] {
        assert!(metrics[rate].as_f64().is_some_and(|rate| (rate - 1.0 / 3.0).abs() < 1e-3), "{rate}");
    }
    let out = with_files(&["run", "a"], &[("a", scenario)]).out;
    assert_eq!(summary_value(&out, "Unknown outcomes"), Some(1.0), "{out}");
}

#[test]
fn explain_traces_one_operation_and_names_the_choices_for_an_unknown_one() {
    let explain =
        |more: &[&str]| netsplit(&[&["run", "a.toml", "--until", "1s", "--explain"], more].concat());
    let trace = json(&explain(&["slowest", "--json"]));
    let parts = trace["parts"].as_array().expect("a list");
    let duration =
        |part: &Value| part["end_ns"].as_u64().zip(part["start_ns"].as_u64()).map(|(end, start)| end - start);
    assert_eq!(parts.iter().map(duration).sum::<Option<u64>>(), trace["latency_ns"].as_u64());
    assert_eq!((&trace["hops"][0]["from"], &trace["stop"]), (&"c1".into(), &Value::Null));
    let text = explain(&[&trace["operation"].to_string()]).out;
    assert!(text.contains("Critical path") && text.contains("c1 to n1 (request)"), "{text}");
    for unknown in ["99999", "first", "failed"] {
        let reply = explain(&[unknown]);
        assert!(
            reply.code != 0 && reply.error.contains("This run has the operations 0 to "),
            "{}",
            reply.error
        );
    }
}

#[test]
fn explain_tells_a_query_shard_by_shard() {
    let source = "keys = 6\nprotocol = { name = 'single' }\npartitioning = { scheme = 'range', replicas = 1 }
        nodes = [{ name = 'n1' }, { name = 'n2' }]\nclients = [{ name = 'Ada', home = 'n1', pace = { kind = 'silent' } }]
        script = [{ at = '1s', action = 'query-all', client = 'Ada' }]";
    let explain = |words: &[&str]| {
        let words = [&["run", "query.toml", "--until", "2s", "--explain", "4"], words].concat();
        let words: Vec<String> = words.into_iter().map(str::to_owned).collect();
        perform(&words, &|_| Ok(Some(source.to_owned())))
    };
    let text = explain(&[]).out;
    assert!(
        text.contains("6 keys from 2 shards in ")
            && text.contains("The query read all 6 keys. None has a value"),
        "{text}"
    );
    assert!(text.lines().any(|line| line.contains("shard B on n2") && line.ends_with("slowest")), "{text}");
    let shard = &json(&explain(&["--json"]))["shards"][1];
    assert_eq!(
        (&shard["keys"][0], &shard["replicas"][0], &shard["slowest"]),
        (&"k4".into(), &"n2".into(), &true.into())
    );
}

#[test]
fn a_synchronous_backup_that_is_ahead_of_the_primary_is_not_said_to_be_behind() {
    let scenario = r#"
        keys = 1
        protocol = { name = "primary-backup", acks = 1, reads = "any" }
        nodes = [{ name = "n1" }, { name = "n2", x_km = 6000 }]
        clients = [{ name = "near", pace = { kind = "silent" } }, { name = "writer", pace = { kind = "silent" } }, { name = "far", x_km = 6000, pace = { kind = "silent" } }]
        script = [
            { at_ms = 1000, action = "write", client = "writer" },
            { at_ms = 1035, action = "read", client = "far" },
            { at_ms = 1045, action = "read", client = "near" },
        ]"#;
    let words = ["run", "ahead.toml", "--until", "2s"].map(str::to_owned);
    let reply = crate::tests::perform(&words, &|_| Ok(Some(scenario.to_owned())));
    let printed = reply.out.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(printed.contains("a backup can show a write before the other replicas do"), "{printed}");
}

#[test]
fn the_summary_names_an_unfinished_departure_and_a_node_without_a_vote() {
    let summary = |protocol: &str, steps: &str| {
        let nodes = "[{ name = 'a' }, { name = 'b' }, { name = 'c', spare = true }]";
        let text = format!("protocol = {{ name = '{protocol}' }}\nnodes = {nodes}\nscript = [{steps}]");
        with_files(&["run", "a.toml"], &[("a.toml", &text)]).out
    };
    let join = "{ at = '1s', action = 'join', node = 'c' }";
    assert!(summary("primary-backup", join).contains("c joined as a read replica, so it has no vote."));
    assert!(!summary("raft", join).contains("Membership"));
    let leave =
        "{ at = '1s', action = 'cut', between = ['a', 'b'] }, { at = '3s', action = 'leave', node = 'b' }";
    assert!(summary("raft", leave).contains("b hasn’t finished leaving"));
}

#[test]
fn a_stale_read_from_a_cache_is_blamed_on_the_cache() {
    let text = "protocol = { name = 'primary-backup', acks = 1 }
        nodes = [{ name = 'a' }, { name = 'b' }]
        clients = [{ name = 'shop', pace = { kind = 'silent' } }, { name = 'depot', cache = '8s', pace = { kind = 'silent' } }]
        script = [
            { at = '1s', action = 'write', client = 'shop' },
            { at = '2s', action = 'read', client = 'depot' },
            { at = '3s', action = 'write', client = 'shop' },
            { at = '7s', action = 'read', client = 'depot' },
        ]";
    for reads in ["reads=any", "reads=session", "reads=primary"] {
        let out = with_files(&["run", "a.toml", "--set", reads], &[("a.toml", text)]).out;
        assert!(out.contains("This is expected: a client serves reads from its cache"), "{out}");
    }
}

#[test]
fn an_earlier_link_gets_a_notice_instead_of_a_replay() {
    let reply = netsplit(&["run", "3.TnXPI4Go1rkHPa0o3a9MyCX-DRdNv-Y3wvDSxX3e8QSbin3qg0vZiK76", "--json"]);
    let report: Value = serde_json::from_str(&reply.out).expect("JSON");
    assert_eq!((reply.code, &report["replay"], &report["revision"]), (0, &Value::Null, &REVISION.into()));
    let notice = reply.error.replace('\n', " ");
    assert!(notice.contains("earlier version") && notice.contains("by number"), "{notice}");
}

#[test]
fn a_file_without_a_revision_is_the_newest_unless_it_is_a_saved_run() {
    let bare = r#"{"protocol": {"name": "single"}, "nodes": [{"name": "n1"}], "clients": [{"name": "c1", "operations": 0}]}"#;
    let toml = "protocol = { name = 'single' }\nnodes = [{ name = 'n1' }]\nclients = [{ name = 'c1', operations = 0 }]";
    let saved = format!(r#"{{"scenario": {bare}, "time_ns": 1000000000, "hash": "0123456789abcdef"}}"#);
    let pinned = format!("revision = 4\n{toml}");
    for (file, is_earlier) in [(bare, false), (toml, false), (&saved, true), (&pinned, true)] {
        let reply = with_files(&["run", "file", "--json"], &[("file", file)]);
        let report: Value = serde_json::from_str(&reply.out).expect("JSON");
        let (is_silent, has_notice) = (report["metrics"]["operations"] == 0.0, !reply.error.is_empty());
        assert_eq!((reply.code, is_silent, has_notice), (0, is_earlier, is_earlier), "{file}");
    }
}

/// The run ends with two primaries, so the old one's write is at risk.
const UNHEALED: &str = "protocol = { name = 'primary-backup', acks = 0, failover = 'automatic' }
    nodes = [{ name = 'a' }, { name = 'b' }, { name = 'c' }]
    clients = [{ name = 'app', home = 'a', pace = { kind = 'silent' } }]
    script = [
        { at = '1s', action = 'partition', groups = [['a'], ['b', 'c']] },
        { at = '2s', action = 'write', client = 'app' },
    ]";

#[test]
fn a_named_check_that_is_unknown_exits_with_2() {
    let code = |on: &str| with_files(&["run", "f", "--fail-on", on], &[("f", UNHEALED)]).code;
    assert_eq!(["no-lost-writes", "linearizable", "guaranteed", "violated"].map(code), [2, 0, 0, 0]);
    let summary = with_files(&["run", "f"], &[("f", UNHEALED)]);
    assert_eq!(summary.code, 0);
    assert!(summary.out.contains("1 of 1 acknowledged write may be lost"), "{}", summary.out);
}

#[test]
fn a_sweep_counts_no_violation_for_a_write_that_is_only_at_risk() {
    let line = "sweep f --vary acks=0 --seeds 1 --metric broken.no-lost-writes --json";
    let reply = with_files(&line.split(' ').collect::<Vec<_>>(), &[("f", UNHEALED)]);
    let sweep: Value = serde_json::from_str(&reply.out).expect("JSON");
    assert_eq!(sweep["cells"][0]["measures"]["broken.no-lost-writes"]["mean"], 0);
}
