//! `netsplit check`: judges a history of this simulator or of any other system, or a folder of them.
//!
//! As JSON: `operations` (their number), `notes` (what is odd in the file, one sentence each) and `verdicts` ([`crate::verdict`]).

mod folder;

use netsplit_checkers::formats::{self, Format, Reading};
use netsplit_checkers::{Checker, Input, Observations, Verdict, VerdictKind, find, recording};
use serde_json::{Value, json};

use crate::arguments::CheckOptions;
use crate::convert::{ReadFile, missing};
use crate::reply::Reply;
use crate::{json, verdict};

type Judged = (&'static Checker, Verdict, String);

pub(crate) fn check(options: &CheckOptions, read: ReadFile<'_>) -> Result<Reply, String> {
    if let Some(verdicts) = &options.verdicts {
        return folder::check(options, verdicts, read);
    }
    let file = &options.file;
    if std::path::Path::new(file).is_dir() {
        return folder::judge_all(options, read);
    }
    let text = read(file)?.ok_or_else(|| missing(file, ""))?;
    let observations = history(file, &text, options)?;
    let verdicts = judge_by_models(&observations, options);
    let (out, error) = if options.json {
        (json::print(json_of(&verdicts, &observations)), String::new())
    } else {
        let verdicts = verdicts.iter().map(|(checker, found, why)| verdict::text(checker.name, found, why));
        (verdicts.collect(), notes(file, &observations))
    };
    Ok(Reply { code: code(deciding(&verdicts, options)), out, error })
}

fn json_of(verdicts: &[Judged], observations: &Observations) -> Value {
    let verdicts =
        verdicts.iter().map(|(checker, found, why)| verdict::json(checker.name, found, why, observations));
    json!({
        "operations": observations.operations.len(),
        "notes": observations.notes,
        "verdicts": verdicts.collect::<Vec<Value>>(),
    })
}

/// The checker of a name, or all that a history can be judged by.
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

/// What is odd in a file, for people.
fn notes(file: &str, observations: &Observations) -> String {
    observations.notes.iter().map(|note| format!("{file}: {note}\n")).collect()
}

fn judge_by_models(observations: &Observations, options: &CheckOptions) -> Vec<Judged> {
    let (input, budget) = (input(observations, options), budget(observations, options));
    if options.model() == "all" {
        return recording::explain_all(&input, budget);
    }
    let chosen = if options.names_no_model() {
        recording::usual_checkers(observations)
    } else {
        checkers(options.model())
    };
    let explain = |checker| {
        let (verdict, sentence) = recording::explain(checker, &input, budget);
        (checker, verdict, sentence)
    };
    chosen.into_iter().map(explain).collect()
}

/// The results that decide the exit code. Models that the user didn't ask for are only for information, except the strongest.
fn deciding<'a>(verdicts: &'a [Judged], options: &CheckOptions) -> &'a [Judged] {
    if options.names_no_model() { &verdicts[..1] } else { verdicts }
}

fn judge(checker: &Checker, observations: &Observations, options: &CheckOptions) -> Verdict {
    recording::judge(checker, &input(observations, options), budget(observations, options))
}

fn input<'a>(observations: &'a Observations, options: &CheckOptions) -> Input<'a> {
    Input { bounds: options.bounds(), ..Input::of(observations) }
}

fn budget(observations: &Observations, options: &CheckOptions) -> u64 {
    options.budget.unwrap_or_else(|| recording::budget(observations))
}

fn code(verdicts: &[Judged]) -> u8 {
    let any = |kind| verdicts.iter().any(|(_, verdict, _)| verdict.kind() == kind);
    match (any(VerdictKind::Broken), any(VerdictKind::Unknown)) {
        (true, _) => 1,
        (false, true) => 2,
        (false, false) => 0,
    }
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use crate::tests::{HOLDS, json, with_files};

    #[test]
    fn the_history_decides_which_models_are_checked_by_default() {
        let checked = |text: &str| {
            let reply = with_files(&["check", "h", "--json"], &[("h", text)]);
            let verdicts = json(&reply)["verdicts"].as_array().expect("a list").clone();
            let line = |verdict: &Value| format!("{} {}", verdict["name"], verdict["state"]).replace('"', "");
            (reply.code, verdicts.iter().map(line).collect::<Vec<_>>())
        };
        let (code, results) = checked("A: W(x)1\nB: R(x)1");
        assert_eq!((code, results[0].as_str(), results.len()), (0, "sequential holds", 9));
        assert_eq!(checked("A: W(x)1 R(x)NIL").0, 1);
        let timed_out = r#"{"process":2,"f":"read","key":"x","value":null,"out":null,"call":4,"return":5,"ok":null,"final":true}"#;
        let (code, results) = checked(&format!("{HOLDS}{timed_out}"));
        assert_eq!(results, ["linearizable holds", "no-lost-writes holds", "converges unknown"]);
        assert_eq!(code, 0, "the first result decides");
    }
}
