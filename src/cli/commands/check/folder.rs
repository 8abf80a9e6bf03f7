//! A folder of histories, alone or compared with expected results.
//!
//! The file of verdicts is a JSON object: by the name of a history, with or without the ending of its file, `true` if the model
//! holds, or an object of such by the name of the model. What can't be read or compared is left out, and said at the end.
//!
//! As JSON: `histories`, `operations`, `agree` and `differ` (their numbers), `seconds` (processor time without the reading),
//! `differences`, a list of verdicts ([`crate::verdict`]) with the `history` and what was `expected`, and `problems`, a list of
//! sentences. Without a file of verdicts there are only `problems` and `checked`, a list of `history`, `operations` and
//! `verdicts`.

use std::collections::BTreeMap;

use netsplit_checkers::recording::Recording;
use netsplit_checkers::{Checker, Verdict, find, formats};
use netsplit_scenario::problem::one_of;
use serde_json::{Value, json};

use super::options::CheckOptions;
use crate::files::is_too_large;
use crate::input::{ReadFile, missing};
use crate::reply::{BAD_INPUT, Reply, heading};
use crate::{json, verdict};

const ENDINGS: [&str; 7] = ["", ".jsonl", ".edn", ".log", ".txt", ".json", ".csv"];
/// Those of files that often are something else, and are histories only if they look like it.
const OFTEN_OTHERS: [&str; 2] = [".json", ".csv"];
/// What Jepsen puts beside a `history.edn`: the same history again, and what it thinks of it.
const BESIDE_HISTORY: [&str; 4] = ["results.edn", "history.txt", "jepsen.log", "test.edn"];

struct Case {
    name: String,
    history: Recording,
    /// The checkers to ask, each with whether its promise is said to hold.
    expected: Vec<(&'static Checker, bool)>,
}

/// A checker that came to another verdict.
struct Difference<'a> {
    case: &'a Case,
    model: &'static str,
    expected: bool,
    found: Verdict,
}

pub(super) fn check(options: &CheckOptions, verdicts: &str, read: ReadFile<'_>) -> Result<Reply, String> {
    let (cases, problems) = cases(options, verdicts, read)?;
    let (mut compared, mut differences) = (0, Vec::new());
    let start = seconds_used();
    for case in &cases {
        for &(checker, expected) in &case.expected {
            compared += 1;
            let found = super::check_model(checker, &case.history, options);
            if found.name() != state(expected) {
                differences.push(Difference { case, model: checker.name, expected, found });
            }
        }
    }
    let seconds = seconds_used() - start;
    let operations: usize = cases.iter().map(|case| case.history.observations.operations.len()).sum();
    let (histories, differing) = (cases.len(), differences.len());
    let agreeing = compared - differing;
    let out = if options.json {
        json::print(json!({
            "histories": histories,
            "operations": operations,
            "agree": agreeing,
            "differ": differing,
            "seconds": seconds,
            "differences": differences.iter().map(Difference::json).collect::<Vec<Value>>(),
            "problems": problems,
        }))
    } else {
        let mut out = String::new();
        for Difference { case, model, expected, found } in &differences {
            let sentence = found.sentence();
            let why = if sentence.is_empty() { String::new() } else { format!(" ({sentence})") };
            out.push_str(&format!(
                "{}: {model} {}, expected {}{why}\n",
                case.name,
                found.name(),
                state(*expected)
            ));
        }
        out.push_str(&format!(
            "{histories} histories with {operations} operations: {agreeing} results agree, {differing} differ; \
             {seconds:.3} s of processor time to check them\n"
        ));
        out
    };
    let code = if problems.is_empty() { u8::from(differing > 0) } else { BAD_INPUT };
    Ok(Reply { code, out, error: problems.iter().map(|problem| format!("{problem}\n")).collect() })
}

impl Difference<'_> {
    fn json(&self) -> Value {
        let mut verdict =
            verdict::json(self.model, &self.found, self.found.sentence(), &self.case.history.observations);
        verdict["history"] = self.case.name.clone().into();
        verdict["expected"] = state(self.expected).into();
        verdict
    }
}

pub(super) fn check_all(options: &CheckOptions, read: ReadFile<'_>) -> Result<Reply, String> {
    let folder = options.file.trim_end_matches('/');
    let (mut verdicts, mut problems) = (Vec::new(), Vec::new());
    let (mut out, mut list, mut notes) = (String::new(), Vec::new(), String::new());
    for file in listing(folder, read) {
        let path = format!("{folder}/{file}");
        let text = read(&path).and_then(|text| text.ok_or_else(|| missing(&path, "")));
        let history = match text.and_then(|text| super::history(&path, &text, options)) {
            Ok(history) => history,
            Err(problem) => {
                problems.push(problem.trim_end().to_owned());
                continue;
            }
        };
        notes.push_str(&super::notes(&path, &history.observations));
        let found = super::check_models(&history, options);
        if options.json {
            let mut one = super::json_of(&found, &history.observations);
            one["history"] = file.into();
            list.push(one);
        } else if let [(_, only, why)] = &found[..] {
            out.push_str(&verdict::text(&file, only, why));
        } else {
            out.push_str(&heading(&file));
            out.extend(found.iter().map(|(checker, one, why)| verdict::text(checker.name, one, why)));
            // Or the next file's single line would look like one more model of this file.
            out.push_str(if options.names_no_model() { "\n" } else { "" });
        }
        verdicts.extend_from_slice(super::deciding(&found, options));
    }
    if verdicts.is_empty() && problems.is_empty() {
        return Err(format!(
            "{folder}: this folder has no histories; expected files that end in {}. A JSON or CSV file \
             counts only if its fields are recognised, so check such a file alone to see what it lacks\n",
            one_of(ENDINGS[1..].iter().copied())
        ));
    }
    if options.json {
        out = json::print(json!({ "checked": list, "problems": problems }));
    }
    let code = if problems.is_empty() { super::code(&verdicts) } else { BAD_INPUT };
    notes.extend(problems.iter().map(|problem| format!("{problem}\n")));
    Ok(Reply { code, out, error: notes })
}

fn state(holds: bool) -> &'static str {
    if holds { "holds" } else { "broken" }
}

/// Every history that has a verdict, and a sentence on each that is missing, can't be read, or has none.
fn cases(
    options: &CheckOptions,
    verdicts: &str,
    read: ReadFile<'_>,
) -> Result<(Vec<Case>, Vec<String>), String> {
    let text = read(verdicts)?.ok_or_else(|| missing(verdicts, ""))?;
    let said: BTreeMap<String, Value> =
        serde_json::from_str(&text).map_err(|error| format!("{verdicts}: expected an object: {error}\n"))?;
    let folder = options.file.trim_end_matches('/');
    let mut files = listing(folder, read);
    let (mut cases, mut problems) = (Vec::with_capacity(said.len()), Vec::new());
    for (name, said) in said {
        let expected =
            expected(options, &said).map_err(|problem| format!("{verdicts}: {name}: {problem}\n"))?;
        let mut names = ENDINGS.iter().map(|ending| format!("{name}{ending}"));
        let found = names.find_map(|file| {
            let path = format!("{folder}/{file}");
            let text = read(&path).transpose()?;
            files.retain(|other| *other != file);
            Some(text.and_then(|text| super::history(&path, &text, options)))
        });
        match found {
            Some(Ok(history)) => cases.push(Case { name, history, expected }),
            Some(Err(problem)) => problems.push(problem.trim_end().to_owned()),
            None => problems.push(format!("{folder}: there is no history {name}")),
        }
    }
    problems.extend(files.iter().map(|file| format!("{verdicts}: there is no expected result for {file}")));
    Ok((cases, problems))
}

fn listing(folder: &str, read: ReadFile<'_>) -> Vec<String> {
    let entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
    let names = entries.filter_map(|entry| entry.file_name().into_string().ok());
    let is_history = |name: &String| {
        let ends = |endings: &[&str]| endings.iter().any(|ending| name.ends_with(ending));
        let looks_like_it = || {
            let path = format!("{folder}/{name}");
            // It might be a history, so it is reported rather than skipped.
            is_too_large(&path) || read(&path).ok().flatten().is_some_and(|text| formats::is_history(&text))
        };
        ends(&ENDINGS[1..]) && (!ends(&OFTEN_OTHERS) || looks_like_it())
    };
    let mut names: Vec<String> = names.filter(is_history).collect();
    if names.iter().any(|name| name == "history.edn") {
        names.retain(|name| !BESIDE_HISTORY.contains(&name.as_str()));
    }
    names.sort_unstable();
    names
}

/// The verdicts on a history: one for the model that was asked for, or several by their names.
fn expected(options: &CheckOptions, said: &Value) -> Result<Vec<(&'static Checker, bool)>, String> {
    let wrong = || "expected true or false, or an object of them by model".to_owned();
    match said {
        Value::Bool(holds) => {
            let model = if options.model() == "all" { "linearizable" } else { options.model() };
            Ok(super::checkers(model).into_iter().map(|checker| (checker, *holds)).collect())
        }
        Value::Object(models) => {
            let mut expected = Vec::new();
            for (model, holds) in models {
                if options.model() == "all" || options.model() == model {
                    let holds = holds.as_bool().ok_or_else(wrong)?;
                    let checker = find(model).ok_or_else(|| format!("there is no model {model:?}"))?;
                    expected.push((checker, holds));
                }
            }
            Ok(expected)
        }
        _ => Err(wrong()),
    }
}

/// Processor time of this process, where the system tells it; else wall-clock time.
fn seconds_used() -> f64 {
    let scheduled = std::fs::read_to_string("/proc/self/schedstat").unwrap_or_default();
    if let Some(ns) = scheduled.split(' ').next().and_then(|word| word.parse::<f64>().ok()) {
        return ns / 1e9;
    }
    #[allow(clippy::disallowed_methods, clippy::disallowed_types)] // It only says how long the checks took.
    let since = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
    since.map_or(0.0, |since| since.as_secs_f64())
}
