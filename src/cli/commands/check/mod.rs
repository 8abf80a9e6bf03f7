//! `netsplit check`: checks a history from this simulator or any other system, or a folder of them.
//!
//! As JSON: `operations` (their number), `notes` (what is odd in the file, one sentence each) and `verdicts` ([`crate::verdict`]).

mod folder;
pub(crate) mod options;

use netsplit_checkers::formats::{self, Format, Reading};
use netsplit_checkers::{Checker, Input, Observations, Verdict, VerdictKind, find, recording};
use serde_json::{Value, json};

use self::options::CheckOptions;
use crate::input::{ReadFile, missing};
use crate::reply::Reply;
use crate::{json, verdict};

type Checked = (&'static Checker, Verdict, String);

pub(crate) fn check(options: &CheckOptions, read: ReadFile<'_>) -> Result<Reply, String> {
    if let Some(verdicts) = &options.verdicts {
        return folder::check(options, verdicts, read);
    }
    let file = &options.file;
    if std::path::Path::new(file).is_dir() {
        return folder::check_all(options, read);
    }
    let text = read(file)?.ok_or_else(|| missing(file, ""))?;
    let observations = history(file, &text, options)?;
    let verdicts = check_models(&observations, options);
    let (out, error) = if options.json {
        (json::print(json_of(&verdicts, &observations)), String::new())
    } else {
        let verdicts = verdicts.iter().map(|(checker, found, why)| verdict::text(checker.name, found, why));
        (verdicts.collect(), notes(file, &observations))
    };
    Ok(Reply { code: code(deciding(&verdicts, options)), out, error })
}

fn json_of(verdicts: &[Checked], observations: &Observations) -> Value {
    let verdicts =
        verdicts.iter().map(|(checker, found, why)| verdict::json(checker.name, found, why, observations));
    json!({
        "operations": observations.operations.len(),
        "notes": observations.notes,
        "verdicts": verdicts.collect::<Vec<Value>>(),
    })
}

/// The checker of a name, or all that a history can be checked against.
fn checkers(model: &str) -> Vec<&'static Checker> {
    if model == "all" { recording::checkers().collect() } else { find(model).into_iter().collect() }
}

fn history(file: &str, text: &str, options: &CheckOptions) -> Result<Observations, String> {
    let reading = Reading {
        format: options.format.as_deref().and_then(Format::find),
        columns: options.columns.as_deref().unwrap_or_default(),
        initial: options.initial.as_deref().unwrap_or_default(),
    };
    let opened = formats::open(text, reading);
    opened.map(|(_, observations)| observations).map_err(|problem| format!("{file}: {problem}\n"))
}

/// Warnings about a file.
fn notes(file: &str, observations: &Observations) -> String {
    observations.notes.iter().map(|note| format!("{file}: {note}\n")).collect()
}

fn check_models(observations: &Observations, options: &CheckOptions) -> Vec<Checked> {
    let (input, budget) = (input(observations, options), budget(observations, options));
    if options.model() == "all" {
        return recording::explain_all(&input, budget);
    }
    let chosen = if options.names_no_model() {
        recording::usual_checkers(observations)
    } else {
        checkers(options.model())
    };
    recording::explain_each(&chosen, &input, budget)
}

/// The results that decide the exit code. Models that the user didn't ask for are only for information, except the strongest.
fn deciding<'a>(verdicts: &'a [Checked], options: &CheckOptions) -> &'a [Checked] {
    if options.names_no_model() { &verdicts[..1] } else { verdicts }
}

fn check_model(checker: &Checker, observations: &Observations, options: &CheckOptions) -> Verdict {
    recording::judge(checker, &input(observations, options), budget(observations, options))
}

fn input<'a>(observations: &'a Observations, options: &CheckOptions) -> Input<'a> {
    Input { bounds: options.bounds(), ..Input::of(observations) }
}

fn budget(observations: &Observations, options: &CheckOptions) -> u64 {
    options.budget.unwrap_or_else(|| recording::budget(observations))
}

fn code(verdicts: &[Checked]) -> u8 {
    let any = |kind| verdicts.iter().any(|(_, verdict, _)| verdict.kind() == kind);
    match (any(VerdictKind::Broken), any(VerdictKind::Unknown)) {
        (true, _) => 1,
        (false, true) => 2,
        (false, false) => 0,
    }
}

#[cfg(test)]
mod tests;
