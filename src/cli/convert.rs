//! From one form of a scenario to the other, and the reading of both.

use netsplit_checkers::formats::{self, Reading};
use netsplit_scenario::Session;
use netsplit_scenario::format::files::FileProblem;
use netsplit_scenario::format::text;
use netsplit_scenario::link::{SharedRun, decode, encode};
use netsplit_sim::time::{Span, Time};
use serde_json::error::Category;
use serde_json::json;

use crate::json;
use crate::reply::{Reply, did_you_mean, sentences};

/// The instant to play to by default.
pub(crate) const UNTIL: Time = Time(10_000_000_000);

/// Gives the text of a file, or `None` if there is no such file.
pub(crate) type ReadFile<'a> = &'a dyn Fn(&str) -> Result<Option<String>, String>;

pub(crate) fn open(source: &str, read: ReadFile<'_>) -> Result<SharedRun, String> {
    let text = read(source)?;
    let is_history = |text: &String| {
        formats::open(text, Reading::default()).is_ok_and(|(_, history)| !history.operations.is_empty())
    };
    scenario(source, text.clone()).map_err(|error| match text {
        Some(text) if is_history(&text) => {
            format!("{source}: this is a history, not a scenario; use netsplit check for it\n")
        }
        _ => error,
    })
}

fn scenario(source: &str, text: Option<String>) -> Result<SharedRun, String> {
    match text {
        Some(text) if looks_like_a_link(&text) => {
            decode(&text).map_err(|problems| sentences(source, &problems))
        }
        Some(text) if text.trim_start().starts_with('{') => {
            from_json(&text).map_err(|error| match error.classify() {
                Category::Syntax | Category::Eof => {
                    let (line, column) = (error.line(), error.column());
                    format!("{source}: line {line}, column {column}: {}\n", formats::json_mistake(&error))
                }
                Category::Data | Category::Io => format!("{source}: {error}\n"),
            })
        }
        Some(text) => match text::parse(&text) {
            Ok(scenario) => Ok(SharedRun { scenario, until: UNTIL, hash: None }),
            Err(problems) => Err(sentences(source, &problems)),
        },
        None if looks_like_a_link(source) || source.contains("://") => {
            decode(source).map_err(|problems| sentences("link", &problems))
        }
        None => Err(missing(source, ", and this is not a link")),
    }
}

/// A scenario as JSON: alone, or in the file of a run, as this program and the page write it.
fn from_json(text: &str) -> Result<SharedRun, serde_json::Error> {
    let mut file: serde_json::Value = serde_json::from_str(text)?;
    let Some(scenario) = file.get_mut("scenario").map(serde_json::Value::take) else {
        // Read from the text, so that an error has its line.
        return Ok(SharedRun { scenario: serde_json::from_str(text)?, until: UNTIL, hash: None });
    };
    let hash = file["hash"].as_str().and_then(|digits| u64::from_str_radix(digits, 16).ok());
    let until = file["time_ns"].as_u64().map_or(UNTIL, Time);
    Ok(SharedRun { scenario: serde_json::from_value(scenario)?, until, hash })
}

/// That there is no such file, what else there is to say of it, and which one may have been meant.
pub(crate) fn missing(file: &str, more: &str) -> String {
    if std::path::Path::new(file).is_dir() {
        return format!("{file}: this is a folder, not a file\n");
    }
    let (folder, name) = file.rsplit_once('/').map_or((".", file), |(folder, name)| (folder, name));
    let entries = std::fs::read_dir(folder).into_iter().flatten().flatten();
    let names: Vec<String> = entries.filter_map(|entry| entry.file_name().into_string().ok()).collect();
    let near = did_you_mean(name, names.iter().map(String::as_str));
    format!("{file}: there is no such file{more}{near}\n")
}

/// The scenes of a folder for one of the pages as one text, or everything that is wrong with them.
pub(crate) fn packed(text: Result<String, Vec<FileProblem>>) -> Result<Reply, String> {
    text.map(Reply::good).map_err(|problems| problems.iter().map(|problem| format!("{problem}\n")).collect())
}

/// Whether it is an address, or begins or ends with the version of a payload and a point, whatever a mail has put around it.
fn looks_like_a_link(text: &str) -> bool {
    let text = text.trim_start_matches(|c: char| c.is_whitespace() || "<(>\"'“".contains(c));
    let numbered = |text: &str| {
        let version = text.split_once('.').map_or("", |(version, _)| version);
        !version.is_empty() && version.bytes().all(|byte| byte.is_ascii_digit())
    };
    let last = text.rsplit(['#', '/']).next().unwrap_or_default();
    let is_a_word = !text.trim_end().contains(char::is_whitespace);
    text.starts_with("https://")
        || text.starts_with("http://")
        || numbered(text)
        || (is_a_word && numbered(last))
}

/// The link of a scenario, with the hash of its run at an instant.
pub(crate) fn to_link(file: &str, until: Option<Time>, read: ReadFile<'_>) -> Result<Reply, String> {
    let shared = open(file, read)?;
    let until = until.unwrap_or(shared.until);
    let mut session =
        Session::new(shared.scenario).map_err(|problems| sentences(file, &problems))?.with_thinning();
    session.seek(until, u64::MAX);
    let shared =
        SharedRun { scenario: session.scenario().clone(), until: session.now(), hash: Some(session.hash()) };
    let link = encode(&shared).map_err(|problem| format!("{file}: {problem}\n"))?;
    Ok(Reply::good(format!("{link}\n")))
}

/// The text of a link. As JSON: `scenario`, with the fields of the text; `time_ns`, the instant that the link shows; and
/// `hash`, that of the run there, or `null`.
pub(crate) fn to_text(link: &str, json: bool, read: ReadFile<'_>) -> Result<Reply, String> {
    let shared = open(link, read)?;
    let hash = shared.hash.map(|hash| format!("{hash:016x}"));
    if json {
        let scenario =
            serde_json::to_value(&shared.scenario).map_err(|error| format!("{link}: {error}\n"))?;
        let file = json!({ "scenario": scenario, "time_ns": shared.until.0, "hash": hash });
        return Ok(Reply::good(json::print(file)));
    }
    let until = Span(shared.until.0).as_ms();
    let hash = hash.map(|hash| format!(", where the hash of the run is {hash}")).unwrap_or_default();
    let text = text::write(&shared.scenario);
    Ok(Reply::good(format!("# Shared at {until} ms{hash}.\n{text}")))
}

#[cfg(test)]
mod tests {
    use serde_json::Value;

    use crate::tests::{json, netsplit, perform, with_files};

    #[test]
    fn an_empty_file_is_not_taken_for_a_history() {
        let reply = with_files(&["run", "new.toml"], &[("new.toml", "\n")]);
        assert_eq!((reply.code, reply.error.as_str()), (64, "new.toml: This file is empty\n"));
        let reply = with_files(&["run", "cut.json"], &[("cut.json", "{\"nodes\": [")]);
        assert!(reply.error.contains("the file ends in the middle of a list"), "{}", reply.error);
    }

    #[test]
    fn a_link_is_the_same_run_and_its_hash_is_verified() {
        let link = netsplit(&["link", "a.toml"]).out;
        let link = link.trim();
        assert!(link.starts_with("3.") && link.len() < 200, "{}", link.len());
        let report = json(&netsplit(&["run", link, "--json"]));
        assert_eq!(report["replay"], "verified");
        assert_eq!(report["hash"], json(&netsplit(&["run", "a.toml", "--json"]))["hash"]);
        let address = format!("https://example.org/netsplit/#{link}");
        assert_eq!(json(&netsplit(&["run", &address, "--json", "--seed", "9"]))["replay"], Value::Null);
        let text = netsplit(&["text", link]);
        assert!(text.out.starts_with("# Shared at 10000 ms, where the hash of the run is "));
        assert!(text.out.contains("\ntitle = \"A cut\"\n") && text.out.contains("\naction = \"isolate\"\n"));
    }

    #[test]
    fn a_link_and_its_json_are_the_same_run() {
        let link = netsplit(&["link", "a.toml", "--until", "250ms"]).out;
        let as_json = netsplit(&["text", link.trim(), "--json"]).out;
        let link_run = json(&netsplit(&["run", link.trim(), "--json"]));
        assert_eq!(link_run["time_ns"], 250_000_000);
        let read = |name: &str| Ok((name == "pair.json").then(|| as_json.clone()));
        let words: Vec<String> =
            ["run", "pair.json", "--until", "250ms", "--json"].iter().map(|&word| word.to_owned()).collect();
        assert_eq!(json(&perform(&words, &read))["hash"], link_run["hash"]);
    }

    #[test]
    fn a_link_with_another_hash_differs() {
        use netsplit_scenario::link::{decode, encode};
        let link = netsplit(&["link", "a.toml"]).out;
        let mut shared = decode(&link).expect("valid");
        shared.hash = shared.hash.map(|hash| hash ^ 1);
        let reply = netsplit(&["run", &encode(&shared).expect("short"), "--json"]);
        assert_eq!((reply.code, &json(&reply)["replay"]), (1, &"differs".into()));
    }

    #[test]
    fn a_history_is_no_scenario() {
        let reply = netsplit(&["run", "holds.jsonl"]);
        let expected = "holds.jsonl: this is a history, not a scenario; use netsplit check for it\n";
        assert_eq!((reply.code, reply.error.as_str()), (64, expected));
    }
}
