//! What `netsplit run` fails on, and what it tells of a long run.

use netsplit_scenario::format::text;

use super::*;
use crate::tests::{SCENARIO, perform};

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
    let (_, done) = reply.out.split_once("What was done\n").expect("it tells");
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
                let who = if who.is_empty() { "nobody".to_owned() } else { who.join(" and ") };
                format!("{:>12}  {who}\n", units::playhead(*at))
            })
            .collect();
        let words = ["run", "a", "--until", "3s"].map(str::to_owned);
        let out = perform(&words, &|_| Ok(Some(scenario.clone()))).out;
        assert!(
            told.is_empty() || out.contains(&format!("\nWho led\n{told}\n")),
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
    assert!(is_failure("promised", "linearizable", &Verdict::Broken(witness), true));
    assert!(!is_failure("promised", "linearizable", &Verdict::Holds, true));
}
