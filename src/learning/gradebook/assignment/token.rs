//! The token that a student submits. Version 1 is `netsplit:1:NAME:LINK:`, and version 2 adds a checksum and
//! a colon. In version 3, the assignment's checksum directly precedes that checksum. An explanation may follow, as `why.TEXT:`. The checksum doesn't cover it, so a truncated
//! explanation doesn't affect the grade.
//!
//! For an exercise, the link is [the solution's source](super::exercises::solution_link) instead of a run.
//!
//! The checksum covers the name, the link and the assignment's checksum, so it reveals a casual edit. It isn't a signature: anyone can
//! compute it for any name.

use std::fmt;
use std::hash::Hasher;

use netsplit_scenario::link::{percent_decoded, percent_encoded};
use netsplit_sim::digest::Digest;
use serde::{Deserialize, Serialize};

use super::{Assignment, WORDS, texts};

pub const BEGINS: &str = "netsplit:";
/// The prefix of the part that holds the explanation.
pub const WHY: &str = "why.";
/// The maximum length of an explanation, in characters.
pub const EXPLANATION: usize = 500;
const CHECKSUM_LENGTH: usize = 8;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Token {
    pub name: String,
    pub link: String,
    /// The checksum as it was submitted, or `None` in version 1.
    check: Option<String>,
    /// The checksum of the assignment that the student worked on, or `None` before version 3.
    assignment: Option<String>,
    pub explanation: String,
}

impl Token {
    pub fn new(name: &str, link: &str) -> Self {
        let token = Self { name: tidy(name.trim()), link: link.to_owned(), ..Self::default() };
        Self { check: Some(token.checksum()), ..token }
    }

    /// Ties the token to its assignment, so that it gets no grade in any other.
    #[must_use]
    pub fn for_assignment(self, assignment: &Assignment) -> Self {
        let token = Self { assignment: Some(assignment.checksum()), ..self };
        Self { check: Some(token.checksum()), ..token }
    }

    #[must_use]
    pub fn explained(self, explanation: &str) -> Self {
        Self { explanation: one_line(explanation), ..self }
    }

    /// Finds every token in a text, such as pasted emails or an export from a course site. A token may be
    /// wrapped over several lines.
    pub fn all_in(text: &str) -> Result<Vec<Self>, String> {
        let one = |rest: &str| {
            let mut parts = rest.split(':');
            let form = parts.next().filter(|form| matches!(*form, "1" | "2" | "3"))?;
            // A name is percent-encoded, so only a mail program can have added these.
            let is_added = |letter: char| letter.is_whitespace() || matches!(letter, '>' | '=');
            let name = parts.next().unwrap_or_default().replace(is_added, "");
            let link = parts.next().unwrap_or_default().to_owned();
            let mut digits = parts.next().unwrap_or_default().chars().filter(char::is_ascii_alphanumeric);
            let [assignment, check] = [form == "3", form != "1"]
                .map(|is_there| is_there.then(|| digits.by_ref().take(CHECKSUM_LENGTH).collect()));
            let why = parts.next().filter(|_| form != "1").and_then(|part| part.strip_prefix(WHY));
            let is_kept = |letter: &char| letter.is_ascii_alphanumeric() || "-_.%+".contains(*letter);
            let why: String = why.unwrap_or_default().chars().filter(is_kept).collect();
            let explanation = one_line(&percent_decoded(&why.replace('+', " ")));
            Some(Self { name: tidy(&percent_decoded(&name)), link, check, assignment, explanation })
        };
        let all: Vec<Self> = text.split(BEGINS).skip(1).filter_map(one).collect();
        if all.is_empty() { Err(texts::NO_TOKENS.to_owned()) } else { Ok(all) }
    }

    /// The link without the characters that mail programs add when they wrap and quote it. A spreadsheet's formula guard may
    /// also have put an apostrophe after a line break.
    pub(super) fn unwrapped_link(&self) -> String {
        self.link.chars().filter(|letter| letter.is_ascii_alphanumeric() || "-_.".contains(*letter)).collect()
    }

    pub(super) fn is_edited(&self, wants_check: bool) -> bool {
        self.check.as_ref().map_or(wants_check, |check| *check != self.checksum())
    }

    /// Whether it is intact, and has another checksum than this [`Assignment::checksum`].
    pub(super) fn is_for_other_than(&self, assignment: &str) -> bool {
        self.assignment.as_ref().is_some_and(|own| own != assignment) && !self.is_edited(true)
    }

    fn checksum(&self) -> String {
        checksum(&self.name, &[self.link.as_str(), self.assignment.as_deref().unwrap_or_default()].concat())
    }
}

impl Assignment {
    /// It changes with every edit, as the link does.
    pub(crate) fn checksum(&self) -> String {
        checksum("", &self.code())
    }
}

/// Submitted tokens depend on this algorithm, so it must not change.
fn checksum(name: &str, code: &str) -> String {
    // Ignore the characters that a mail program adds when it wraps and quotes lines.
    let code = code.bytes().filter(u8::is_ascii_alphanumeric);
    let mut digest = Digest::default();
    name.bytes().chain([0]).chain(code).for_each(|byte| digest.word(byte.into()));
    format!("{:0CHECKSUM_LENGTH$x}", digest.finish() as u32)
}

impl fmt::Display for Token {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, link) = (percent_encoded(&self.name), &self.link);
        let why = percent_encoded(&self.explanation).replace("%20", "+");
        let Some(check) = &self.check else { return write!(out, "{BEGINS}1:{name}:{link}:") };
        let (form, assignment) = self.assignment.as_deref().map_or(("2", ""), |assignment| ("3", assignment));
        write!(out, "{BEGINS}{form}:{name}:{link}:{assignment}{check}:")?;
        if why.is_empty() { Ok(()) } else { write!(out, "{WHY}{why}:") }
    }
}

/// Whether two typed names are one student's, whatever their case and spacing.
pub fn is_same_name(one: &str, other: &str) -> bool {
    one.to_lowercase().split_whitespace().eq(other.to_lowercase().split_whitespace())
}

fn tidy(name: &str) -> String {
    name.chars().filter(|letter| !letter.is_control()).take(WORDS.1).collect()
}

fn one_line(text: &str) -> String {
    let words: Vec<&str> = text.split_whitespace().collect();
    let line: String =
        words.join(" ").chars().filter(|letter| !letter.is_control()).take(EXPLANATION).collect();
    line.trim_end().to_owned()
}
