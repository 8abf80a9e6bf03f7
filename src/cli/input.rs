//! Reads the scenario that a command is given: a TOML file, a JSON file or a link.

use netsplit_checkers::formats::{self, Reading};
use netsplit_scenario::format::fields::whole;
use netsplit_scenario::format::tree::{Tree, field, text_field};
use netsplit_scenario::format::{text, upgrade};
use netsplit_scenario::link::{self, SharedRun};
use netsplit_scenario::model::DEFAULT_LENGTH;
use netsplit_scenario::{Problem, Scenario};
use netsplit_sim::time::Time;

use crate::reply::{did_you_mean, sentences};

/// Gives the text of a file, or `None` if there is no such file.
pub(crate) type ReadFile<'a> = &'a dyn Fn(&str) -> Result<Option<String>, String>;

pub(crate) struct Input {
    pub(crate) scenario: Scenario,
    /// The playhead's time in a link or a saved run.
    shared_at: Option<Time>,
    /// The run's hash at [`Self::opens_at`], if a link or a saved run of today's revision has it.
    pub(crate) hash: Option<u64>,
    /// Whether the scenario was upgraded from an earlier revision.
    pub(crate) is_earlier: bool,
}

impl Input {
    /// The instant to play to by default.
    pub(crate) fn end(&self) -> Time {
        self.shared_at.unwrap_or_else(|| self.scenario.default_end())
    }

    /// The instant at which its link opens by default. The lab plays on from there, so later steps don't move it.
    pub(crate) fn opens_at(&self) -> Time {
        self.shared_at.unwrap_or(Time::ZERO + DEFAULT_LENGTH)
    }
}

pub(crate) fn open(source: &str, read: ReadFile<'_>) -> Result<Input, String> {
    let text = read(source)?;
    let is_history = |text: &String| {
        formats::open(text, Reading::default())
            .is_ok_and(|(_, history)| !history.observations.operations.is_empty())
    };
    scenario(source, text.as_deref()).map_err(|error| match text {
        Some(text) if is_history(&text) => {
            format!("{source}: this is a history, not a scenario; use netsplit check for it\n")
        }
        _ => error,
    })
}

fn scenario(source: &str, text: Option<&str>) -> Result<Input, String> {
    match text {
        Some(text) if looks_like_a_link(text) => {
            from_link(text).map_err(|problems| sentences(source, &problems))
        }
        Some(text) if is_json(text) => {
            let file = serde_json::from_str(text).map_err(|error| {
                let (line, column) = (error.line(), error.column());
                let found = text.lines().nth(line - 1).and_then(|it| it.get(column.saturating_sub(1)..));
                let mistake = match found {
                    Some(rest) if is_comment(rest) => {
                        "JSON doesn't allow comments. Remove this one".to_owned()
                    }
                    _ => formats::json_mistake(&error),
                };
                format!("{source}: line {line}, column {column}: {mistake}\n")
            })?;
            from_json(file).map_err(|problems| sentences(source, &problems))
        }
        Some(text) => from_toml(text).map_err(|problems| sentences(source, &problems)),
        None if looks_like_a_link(source) || source.contains("://") => {
            from_link(source).map_err(|problems| sentences("link", &problems))
        }
        None => Err(missing(source, ", and this is not a link")),
    }
}

fn is_json(text: &str) -> bool {
    let text = text.trim_start();
    let text = text.strip_prefix("/*").and_then(|rest| rest.split_once("*/")).map_or(text, |(_, rest)| rest);
    let mut lines = text.lines().map(str::trim_start);
    lines.find(|line| !line.is_empty() && !is_comment(line)).is_some_and(|line| line.starts_with('{'))
}

fn is_comment(text: &str) -> bool {
    ["//", "/*", "#"].iter().any(|start| text.starts_with(start))
}

fn from_link(text: &str) -> Result<Input, Vec<Problem>> {
    let SharedRun { scenario, until, hash } = link::decode(text)?;
    Ok(Input { scenario, shared_at: Some(until), hash, is_earlier: hash.is_none() && link::is_earlier(text) })
}

fn from_toml(text: &str) -> Result<Input, Vec<Problem>> {
    let tree = text::tree(text)?;
    Ok(Input {
        scenario: text::of_file(&tree)?,
        shared_at: None,
        hash: None,
        is_earlier: upgrade::is_earlier(&tree),
    })
}

/// A scenario as JSON: alone, or in a saved run, as this program and the page write it.
fn from_json(file: Tree) -> Result<Input, Vec<Problem>> {
    let (tree, shared_at, hash) = match field(&file, "scenario") {
        Some(scenario) => (
            upgrade::stored(scenario.clone().into()),
            field(&file, "time_ns").and_then(whole).map(Time),
            text_field(&file, "hash").and_then(|digits| u64::from_str_radix(digits, 16).ok()),
        ),
        None => (file, None, None),
    };
    let is_earlier = upgrade::is_earlier(&tree);
    Ok(Input { scenario: text::read(&tree)?.0, shared_at, hash: hash.filter(|_| !is_earlier), is_earlier })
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
