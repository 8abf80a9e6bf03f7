//! Starts the engine in unusual surroundings. That needs a process with its own environment and limits.
#![cfg(unix)]

use std::process::{Command, Output};

/// Tests a correct solution, after these shell commands.
fn exercise_after(setup: &str) -> Output {
    let solution = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/exercises/quorum-register/reference.js");
    let script = format!("set -e\n{setup}\nexec \"$0\" exercise quorum-register \"$1\" --runs 1");
    let mut command = Command::new("sh");
    command.args(["-c", &script, env!("CARGO_BIN_EXE_netsplit"), solution]);
    command.env("SCRATCH", env!("CARGO_TARGET_TMPDIR")).output().expect("the shell starts")
}

/// Shell commands that put a launcher in front of Node. The launcher runs `check` first.
fn launcher(name: &str, check: &str) -> String {
    format!(
        r#"export REAL_PATH="$PATH" PATH="$SCRATCH/{name}:$PATH"
        mkdir -p "$SCRATCH/{name}"
        printf '%s\n' '#!/bin/sh' '{check}' 'PATH="$REAL_PATH"' 'exec node "$@"' > "$SCRATCH/{name}/node"
        chmod +x "$SCRATCH/{name}/node""#
    )
}

#[test]
#[ignore = "needs Node"]
fn no_argument_of_node_has_a_line_break() {
    let output = exercise_after(&launcher("one-line", r#"[ $(printf %s "$*" | wc -l) -eq 0 ] || exit"#));
    assert!(output.status.success(), "{output:?}");
}

#[test]
#[ignore = "needs Node"]
fn a_wrong_module_gets_the_advice_to_reinstall() {
    let output = exercise_after(r#"export NETSPLIT_ENGINE="$1""#);
    assert!(String::from_utf8_lossy(&output.stderr).contains("npm install"), "{output:?}");
}

#[test]
#[ignore = "needs Node"]
#[cfg(target_os = "linux")]
fn under_a_limit_on_address_space_a_script_runs_or_the_error_names_the_limit() {
    let (limit, option) = ("ulimit -v 8000000", "--disable-wasm-trap-handler");
    if Command::new("node").args([option, "--version"]).output().expect("Node starts").status.success() {
        let output = exercise_after(limit);
        assert!(output.status.success(), "{output:?}");
    }
    let old_node = launcher("old-node", &format!(r#"[ "$1" != {option} ] || exit 9"#));
    let output = exercise_after(&format!("{old_node}\n{limit}"));
    let error = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success() || (error.contains("ulimit -v") && !error.contains("npm")), "{error}");
}
