//! The index: what a word of the field means in one sentence, what it is taken for, and where to see it happen.
//!
//! People write it in `static/terms`: each file there is a topic with its terms, and `static/runs` has the runs that
//! show them (`docs/author/other-content.md`). [`pack()`] plays each run to its moment, holds it to what is claimed of it, and
//! makes it a link, so that the page only has to show it. [`crate::search`] finds terms by what people type. Texts elsewhere lead to
//! a term by any name that it has here ([`linked()`]).

mod linked;
pub(crate) mod pack;

use netsplit_scenario::Problem;
use netsplit_scenario::format::files::{FileProblem, with_file_name};
use serde::{Deserialize, Serialize};

pub use linked::{GLOSSARY, address, linked, plain};
pub use pack::pack;

#[cfg(test)]
mod tests;

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Term {
    /// What its address ends with, such as `vector-clock`: made from its name.
    pub slug: String,
    /// The heading that it stands under.
    pub topic: String,
    pub name: String,
    /// What it is.
    pub says: String,
    /// Its synonyms.
    pub also: Vec<String>,
    /// Names of its parts, kinds and neighbours. One that has no entry of its own leads to this term.
    pub related: Vec<String>,
    /// What it is taken for; empty if nothing.
    pub unlike: String,
    /// What people type who don’t know the word. It is not shown.
    pub typed: Vec<String>,
    pub questions: Vec<Question>,
    pub see: Vec<See>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Question {
    pub ask: String,
    pub say: String,
}

/// A run at its moment, or a guided run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct See {
    pub address: String,
    /// What there is to see at the moment, or what the guided run asks.
    pub say: String,
}

impl Term {
    /// Those that may have links.
    fn texts(&self) -> impl Iterator<Item = &String> {
        self.questions.iter().map(|question| &question.say).chain([&self.unlike])
    }
}

/// The term with this name: its own, a synonym, one that people type, or else a related one.
pub fn called<'a>(terms: &'a [Term], name: &str) -> Option<&'a Term> {
    let name = slug(name);
    // “Timeouts” are explained under “timeout”.
    let is_it = |other: &String| {
        let other = slug(other);
        name.trim_end_matches('s') == other.trim_end_matches('s')
    };
    let has = |term: &&Term| term.also.iter().chain(&term.typed).any(is_it);
    let named = terms.iter().find(|term| is_it(&term.name)).or_else(|| terms.iter().find(has));
    named.or_else(|| terms.iter().find(|term| term.related.iter().any(is_it)))
}

impl See {
    /// The id of its scene, if it is one.
    pub fn scene(&self) -> Option<&str> {
        [pack::DRAWN, pack::GUIDED].iter().find_map(|start| self.address.strip_prefix(start))
    }

    /// The payload of its link, if it is a run at its moment.
    pub fn run(&self) -> Option<&str> {
        self.address.strip_prefix(pack::RUN)
    }
}

/// Reads what [`pack()`] wrote.
pub fn unpack(text: &str) -> Result<Vec<Term>, Vec<FileProblem>> {
    let terms = serde_json::from_str(text).map_err(|error| vec![Problem::general(error.to_string())]);
    with_file_name("terms", terms)
}

/// Such as `r-w-n` for “R + W > N”.
pub fn slug(name: &str) -> String {
    // Only ASCII remains, and Unicode's case tables would add several kB to the start page.
    let name = name.to_ascii_lowercase();
    let words = name.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    words.collect::<Vec<_>>().join("-")
}
