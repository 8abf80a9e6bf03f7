//! The error type for invalid input: where the mistake is, and what was expected there.

pub(crate) mod texts;

use std::fmt;

use netsplit_sim::collections::sorting::InOrder;

/// A mistake in a file, a link, a scenario or a user's action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The line of the text, from 1; `None` where there is no text.
    pub line: Option<u32>,
    /// Such as `clients[2].home`, counted from 1; empty if it is about the whole.
    pub field: String,
    /// Without a full stop.
    pub message: String,
}

/// The most problems in one report.
pub(crate) const PROBLEMS: usize = 50;

impl Problem {
    pub fn at(field: impl Into<String>, message: impl Into<String>) -> Self {
        Self { line: None, field: field.into(), message: message.into() }
    }

    pub fn general(message: impl Into<String>) -> Self {
        Self::at("", message)
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(line) = self.line {
            write!(f, "line {line}: ")?;
        }
        if !self.field.is_empty() {
            write!(f, "{}: ", self.field)?;
        }
        f.write_str(&self.message)
    }
}

impl std::error::Error for Problem {}

/// `; did you mean "acks"?` if one of the names is similar.
pub fn did_you_mean<'a>(word: &str, names: impl IntoIterator<Item = &'a str>) -> String {
    let likeness = |name: &str| strsim::jaro(word, name);
    let nearest = names.into_iter().max_by(|a, b| likeness(a).total_cmp(&likeness(b)));
    let nearest = nearest.filter(|name| likeness(name) > 0.8);
    nearest.map(|name| texts::did_you_mean(format_args!("{name:?}"))).unwrap_or_default()
}

/// Like [`did_you_mean`], with up to three names, the most similar first.
pub fn did_you_mean_any<'a>(word: &str, names: impl IntoIterator<Item = &'a str>) -> String {
    let likeness = |name: &str| strsim::jaro(word, name).max(if name.contains(word) { 0.81 } else { 0.0 });
    let mut near: Vec<&str> = names.into_iter().filter(|name| likeness(name) > 0.8).collect();
    near.put_in_order_by(|a, b| likeness(b).total_cmp(&likeness(a)));
    let quoted: Vec<String> = near.iter().take(3).map(|name| format!("{name:?}")).collect();
    if quoted.is_empty() {
        String::new()
    } else {
        texts::did_you_mean(one_of(quoted.iter().map(String::as_str)))
    }
}

/// `a`, `a or b`, `a, b or c`.
pub fn one_of<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    let names: Vec<&str> = names.into_iter().collect();
    if names.is_empty() { texts::NOTHING.to_owned() } else { netsplit_texts::listed(&names, "or") }
}
