//! Generates the pages in `docs/reference` from the code, and checks that the folder has exactly those. `make reference` writes them.

mod commands;
mod lists;
mod metrics;
mod protocols;
mod scenario;
mod validation;

use std::fs;

use crate::root;

const NOTICE: &str = "<!-- Generated from the code by `make reference`. Don't edit this file. -->\n\n";
const README: &str = "# Generated reference

`make reference` generates every file in this folder from the code, and a test fails if one is out of date. To change a text, change it in the code.
The generator is in `tests/manual/reference/`, and [the manual's index](../README.md#reference) lists the pages.
";

#[test]
#[ignore = "slow"]
fn the_reference_is_current() {
    let [fields, actions, schemes] = scenario::pages();
    let pages = [
        ("README.md", README.to_owned()),
        ("scenario-fields.md", fields),
        ("actions.md", actions),
        ("protocols.md", protocols::page()),
        ("sharding-schemes.md", schemes),
        ("metrics.md", metrics::page()),
        ("models.md", lists::models()),
        ("topics-and-goals.md", lists::topics_and_goals()),
        ("commands.md", commands::page()),
        ("validation.md", validation::page()),
    ];
    let folder = root().join("docs/reference");
    for (name, page) in &pages {
        let (file, page) = (folder.join(name), format!("{NOTICE}{}\n", page.trim_end()));
        if std::env::var_os("UPDATE").is_some() {
            fs::write(&file, &page).expect("it can be written");
        }
        let is_current = fs::read_to_string(&file).is_ok_and(|text| text == page);
        assert!(is_current, "docs/reference/{name} differs from the code: run `make reference`");
    }
    let files = fs::read_dir(folder).expect("it can be listed").flatten();
    for name in files.map(|file| file.file_name().display().to_string()).filter(|name| !name.starts_with('.'))
    {
        assert!(pages.iter().any(|(own, _)| *own == name), "docs/reference/{name} isn't generated");
    }
}

/// `text` may be empty.
fn section(title: &str, text: &str, body: &str) -> String {
    let parts = [&format!("## {title}"), text, body.trim_end()];
    parts.iter().filter(|part| !part.is_empty()).map(|part| format!("{part}\n\n")).collect()
}

fn table<const N: usize>(header: [&str; N], rows: impl IntoIterator<Item = [String; N]>) -> String {
    let rows = rows
        .into_iter()
        .map(|cells| format!("| {} |\n", cells.map(|cell| cell.replace('|', "\\|")).join(" | ")));
    format!("| {} |\n{}|\n{}", header.join(" | "), "|---".repeat(N), rows.collect::<String>())
}
