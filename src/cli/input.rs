//! Reads the scenario that a command is given: a TOML file, a JSON file or a link.

use netsplit_checkers::formats::{self, Reading};
use netsplit_scenario::format::text;
use netsplit_scenario::link::{SharedRun, decode};
use netsplit_sim::time::Time;
use serde_json::error::Category;

use crate::reply::{did_you_mean, sentences};

/// The instant to play to by default.
pub(crate) const UNTIL: Time = Time(10_000_000_000);

/// Gives the text of a file, or `None` if there is no such file.
pub(crate) type ReadFile<'a> = &'a dyn Fn(&str) -> Result<Option<String>, String>;

pub(crate) fn open(source: &str, read: ReadFile<'_>) -> Result<SharedRun, String> {
    let text = read(source)?;
    let is_history = |text: &String| {
        formats::open(text, Reading::default()).is_ok_and(|(_, history)| !history.operations.is_empty())
    };
    scenario(source, text.as_deref()).map_err(|error| match text {
        Some(text) if is_history(&text) => {
            format!("{source}: this is a history, not a scenario; use netsplit check for it\n")
        }
        _ => error,
    })
}

fn scenario(source: &str, text: Option<&str>) -> Result<SharedRun, String> {
    match text {
        Some(text) if looks_like_a_link(text) => {
            decode(text).map_err(|problems| sentences(source, &problems))
        }
        Some(text) if text.trim_start().starts_with('{') => {
            from_json(text).map_err(|error| match error.classify() {
                Category::Syntax | Category::Eof => {
                    let (line, column) = (error.line(), error.column());
                    format!("{source}: line {line}, column {column}: {}\n", formats::json_mistake(&error))
                }
                Category::Data | Category::Io => format!("{source}: {error}\n"),
            })
        }
        Some(text) => match text::parse(text) {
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
