//! The help of every command.

use std::process::Command;

use super::section;
use crate::NETSPLIT;

pub(super) fn page() -> String {
    let overview = help(&[]);
    let mut page = format!(
        "# Commands\n\nLook up every command's options here, as `netsplit help` prints them. [The command line](../use/command-line.md) has examples.\n\n```text\n{overview}```\n\n"
    );
    let lists = overview.split("\n\n").filter(|paragraph| paragraph.starts_with("Commands"));
    for line in lists.flat_map(|list| list.lines().skip(1)) {
        let (name, summary) = line.trim().split_once(' ').expect("a command has a summary");
        if name != "help" {
            let summary = summary.split(" [alias").next().unwrap_or_default().trim();
            let help = help(&[name]);
            // Its first paragraph is the same summary.
            let (_, usage) = help.split_once("\n\n").expect("it has a usage");
            page += &section(
                &format!("netsplit {name}"),
                &format!("{summary}."),
                &format!("```text\n{usage}```"),
            );
        }
    }
    page
}

fn help(command: &[&str]) -> String {
    let output = Command::new(NETSPLIT).arg("help").args(command).env_clear().output().expect("it starts");
    assert!(output.status.success(), "{command:?}");
    String::from_utf8_lossy(&output.stdout).lines().map(|line| format!("{}\n", line.trim_end())).collect()
}
