//! Lists the built-in exercises, and prints one exercise's task.

use netsplit_exercises::{Exercise, catalogue};
use serde_json::{Value, json};

use crate::json;
use crate::reply::{Reply, heading, table, wrapped};

pub(super) fn list(as_json: bool) -> Result<Reply, String> {
    let all = catalogue::all()
        .map_err(|problems| problems.iter().map(|problem| format!("{problem}\n")).collect::<String>())?;
    Ok(Reply::good(if as_json {
        json::print(all.iter().map(summary).collect())
    } else {
        table(
            &all.iter().map(|exercise| vec![exercise.id.clone(), plain(&exercise.task)]).collect::<Vec<_>>(),
        )
    }))
}

fn summary(exercise: &Exercise) -> Value {
    json!({
        "exercise": exercise.id,
        "title": exercise.title,
        "task": plain(&exercise.task),
        "guarantees": exercise.guarantees.iter().map(|checker| checker.name).collect::<Vec<_>>(),
        "tests": exercise.tests.iter().map(|test| &test.name).collect::<Vec<_>>(),
    })
}

pub(super) fn describe(exercise: &Exercise, as_json: bool) -> String {
    if as_json {
        return json::print(summary(exercise));
    }
    let mut out = format!("{}\n\n{}", exercise.title, wrapped(&plain(&exercise.task), 0));
    if !exercise.examples.is_empty() {
        out += &heading("Calls that you may need");
    }
    for example in &exercise.examples {
        out.extend(example.code.lines().map(|line| format!("  {line}\n")));
        out += &wrapped(&plain(&example.says), 6);
    }
    for paragraph in &exercise.details {
        out += &format!("\n{}", wrapped(&plain(paragraph), 0));
    }
    out += &heading("Tests");
    for test in &exercise.tests {
        out += &format!("  {}\n{}", test.name, wrapped(&plain(&test.says), 6));
    }
    out
}

/// The text without its links to the glossary. Brackets in code stay.
fn plain(text: &str) -> String {
    let unlinked = |prose: &str| {
        let mut parts = prose.split("](");
        let first = parts.next().unwrap_or_default();
        let rest = parts.map(|part| part.split_once(')').map_or(part, |(_, rest)| rest));
        std::iter::once(first).chain(rest).collect::<String>().replace(['[', ']'], "")
    };
    let parts = text
        .split('`')
        .enumerate()
        .map(|(index, part)| if index % 2 == 0 { unlinked(part) } else { part.to_owned() });
    parts.collect::<Vec<_>>().join("`")
}
