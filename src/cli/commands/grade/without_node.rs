//! Runs `netsplit grade` without Node or without the engine. That needs a process with its own environment.

use std::process::{Command, Output};

/// Grades a fixture, with one environment variable set to a path that doesn't exist.
fn grade(fixture: &str, variable: &str) -> Output {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/commands/grade/fixtures");
    let mut command = Command::new(env!("CARGO_BIN_EXE_netsplit"));
    command
        .args(["grade", "--gradebook"])
        .args(["task", "answers"].map(|file| format!("{folder}/{fixture}-{file}.txt")));
    command.env(variable, format!("{folder}/missing")).output().expect("the command starts")
}

#[test]
#[ignore = "needs Node"]
fn an_exercise_gets_no_grades_and_the_command_says_what_to_install() {
    for (variable, advice) in [("PATH", "nodejs.org"), ("NETSPLIT_ENGINE", "npm install")] {
        let Output { status, stdout, stderr } = grade("exercise", variable);
        let error = String::from_utf8_lossy(&stderr);
        assert!(status.code() == Some(64) && stdout.is_empty() && error.contains(advice), "{error}");
    }
}

#[test]
fn a_design_is_still_graded() {
    for variable in ["PATH", "NETSPLIT_ENGINE"] {
        let Output { status, stdout, .. } = grade("old", variable);
        assert!(status.success() && String::from_utf8_lossy(&stdout).contains("olved,"));
    }
}
