//! `netsplit check`: checks a history from this simulator or any other system, or a folder of them.
//!
//! As JSON: `operations` (their number), `notes` (what is odd in the file, one sentence each) and `verdicts` ([`crate::verdict`]).

mod folder;
pub(crate) mod options;

use std::path::Path;

use netsplit_checkers::formats;
use netsplit_checkers::formats::jsonl::BYTES_LIMIT;
use netsplit_checkers::recording::Recording;
use netsplit_checkers::{Checker, Observations, Verdict, VerdictKind, find, recording};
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
    if options.more.is_empty() && Path::new(&options.file).is_dir() {
        return folder::check_all(options, read);
    }
    let files = read_all(options, read)?;
    let opened = options.with_reading(|reading| formats::open_all(&files, reading));
    drop(files);
    let (_, history) = opened.map_err(|problem| format!("{problem}\n"))?;
    let history = options.settle(history);
    let source = if options.more.is_empty() { &options.file } else { "note" };
    let verdicts = check_models(&history, options);
    let (out, error) = if options.json {
        (json::print(json_of(&verdicts, &history.observations)), String::new())
    } else {
        let verdicts = verdicts.iter().map(|(checker, found, why)| verdict::text(checker.name, found, why));
        (verdicts.collect(), notes(source, &history.observations))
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

/// The name and the text of each file of one history.
fn read_all(options: &CheckOptions, read: ReadFile<'_>) -> Result<Vec<(String, String)>, String> {
    let (mut files, mut paths, mut bytes) = (Vec::new(), Vec::new(), 0);
    for file in std::iter::once(&options.file).chain(&options.more) {
        let path = std::fs::canonicalize(file).unwrap_or_else(|_| file.into());
        if paths.contains(&path) {
            return Err(format!("{file}: this file is given twice\n"));
        }
        paths.push(path);
        let text = read(file)?.ok_or_else(|| missing(file, ""))?;
        bytes += text.len();
        files.push((file.clone(), text));
        // The parser reports the limit, so the remaining files would only waste memory.
        if bytes > BYTES_LIMIT {
            break;
        }
    }
    Ok(files)
}

fn history(file: &str, text: &str, options: &CheckOptions) -> Result<Recording, String> {
    let opened = options.with_reading(|reading| formats::open(text, reading));
    opened.map(|(_, history)| options.settle(history)).map_err(|problem| format!("{file}: {problem}\n"))
}

/// Warnings about a file.
fn notes(file: &str, observations: &Observations) -> String {
    observations.notes.iter().map(|note| format!("{file}: {note}\n")).collect()
}

fn check_models(history: &Recording, options: &CheckOptions) -> Vec<Checked> {
    let (bounds, budget) = (options.bounds(), budget(&history.observations, options));
    if options.model() == "all" {
        return history.explain_all(bounds, budget);
    }
    let chosen = if options.names_no_model() {
        recording::usual_checkers(&history.observations)
    } else {
        checkers(options.model())
    };
    history.explain_each(&chosen, bounds, budget)
}

/// The results that decide the exit code. Models that the user didn't ask for are only for information, except the strongest.
fn deciding<'a>(verdicts: &'a [Checked], options: &CheckOptions) -> &'a [Checked] {
    if options.names_no_model() { &verdicts[..1] } else { verdicts }
}

fn check_model(checker: &Checker, history: &Recording, options: &CheckOptions) -> Verdict {
    history.judge(checker, options.bounds(), budget(&history.observations, options))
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
