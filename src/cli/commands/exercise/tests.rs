//! The exit codes and the output of `netsplit exercise`.

use crate::reply::Reply;
use crate::tests::{json, perform};

const REFERENCE: &str = include_str!("../../../../tests/exercises/survive-a-crash/reference.js");
const EXERCISE: &str = include_str!("../../../../static/exercises/survive-a-crash/exercise.toml");
const STARTER: &str = include_str!("../../../../static/exercises/survive-a-crash/starter.js");

fn netsplit(command: &str) -> Reply {
    let words: Vec<String> = command.split(' ').map(str::to_owned).collect();
    perform(&words, &|name| {
        Ok(match name {
            "right.js" => Some(REFERENCE.to_owned()),
            "starter.js" | "own/starter.js" | "bad/starter.js" => Some(STARTER.to_owned()),
            "typo.js" => Some("\nnode.srve();".to_owned()),
            "long.js" => Some(" ".repeat(20_000)),
            "own/exercise.toml" => Some(EXERCISE.to_owned()),
            "bad/exercise.toml" => Some(EXERCISE.replace("number =", "numbr =")),
            _ => None,
        })
    })
}

#[test]
#[ignore = "slow"]
fn a_correct_solution_exits_with_0() {
    for exercise in ["survive-a-crash", "own/"] {
        let reply = netsplit(&format!("exercise {exercise} right.js --runs 3 --json"));
        let result = json(&reply);
        assert_eq!(
            (reply.code, result["state"].as_str(), result["runs"].as_u64()),
            (0, Some("passed"), Some(3))
        );
        assert_eq!(result["cost"], result["reference"]);
    }
}

#[test]
#[ignore = "slow"]
fn a_failure_exits_with_1_and_its_link_replays() {
    assert_eq!(netsplit("exercise survive-a-crash --starter").out, STARTER);
    let reply = netsplit("exercise survive-a-crash starter.js");
    assert!(reply.code == 1 && reply.out.contains("(not linearizable)"), "{reply:?}");
    let run = json(&netsplit(&format!("run {} --json", reply.out.lines().last().unwrap())));
    assert_eq!(
        (run["replay"].as_str(), run["verdicts"][0]["state"].as_str()),
        (Some("verified"), Some("broken"))
    );
}

#[test]
#[ignore = "slow"]
fn an_exception_has_its_line_in_the_result_and_in_the_run() {
    let failure = json(&netsplit("exercise survive-a-crash typo.js --json"))["failure"].take();
    assert_eq!((failure["cause"].as_str(), failure["line"].as_u64()), (Some("error"), Some(2)));
    let run = netsplit(&format!("run {} --json", failure["link"].as_str().unwrap()));
    assert_eq!((run.code, json(&run)["script_error"]["line"].as_u64()), (1, Some(2)));
}

#[test]
fn invalid_input_exits_with_64() {
    let cases = [
        ("survive-a-crush right.js", r#"did you mean "survive-a-crash"?"#),
        ("survive-a-crash missing.js", "missing.js: there is no such file"),
        ("survive-a-crash long.js", "long.js: a solution may have at most"),
        ("bad right.js", "bad/exercise.toml: "),
    ];
    for (arguments, expected) in cases {
        let reply = netsplit(&format!("exercise {arguments}"));
        assert!(reply.code == 64 && reply.error.contains(expected), "{reply:?}");
    }
}

#[test]
fn the_list_and_the_task_have_no_glossary_markup() {
    assert!(netsplit("exercise").out.contains("quorum-register"));
    let task = netsplit("exercise quorum-register").out;
    assert!(
        task.contains("linearizable") && !task.contains("[linearizable") && !task.contains("]("),
        "{task}"
    );
}
