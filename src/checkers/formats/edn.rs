//! Jepsen's histories in EDN: `{:type :invoke, :f :write, :value 3, :process 0, :time 123, :index 0}`. There
//! is one map for each call and each return, either one per line or in a vector. [`super::jepsen`] explains
//! the fields.
//!
//! A non-recursive library parses the text one form at a time, so deep nesting can't overflow the stack, and
//! every error has a line number.

pub(super) mod clojure;
mod writing;

use clojure_reader::edn::{self, Edn};
use clojure_reader::error::{Code, Error};

use super::jepsen::{self, Event, OwnFields};
use super::mapping::Mapping;
use super::{items, limits};
use crate::formats::jsonl::Problem;
use crate::recording::Recording;
use crate::texts::files as texts;
pub(super) use writing::write;

pub(super) fn read(text: &str, mapping: &Mapping<'_>) -> Result<Recording, Problem> {
    clojure::read(text, |text| {
        let mut own = OwnFields::new(mapping);
        let history = jepsen::history(text, events(text, &mut own)?, jepsen::ONLY_KEY)?;
        Ok(own.finish(history))
    })
}

pub(super) fn events<'t>(text: &'t str, own: &mut OwnFields) -> Result<Vec<Event<'t>>, Problem> {
    let mut events = Vec::new();
    items::each(text, |line, rest| {
        let entry = limits::entry(rest);
        let (form, after) = edn::read(entry).map_err(|error| {
            let is_cut_off = entry.len() < rest.len() && error.ptr.is_none_or(|at| at >= entry.len());
            if is_cut_off { limits::long_entry(line) } else { mistake(text, text.len() - rest.len(), &error) }
        })?;
        let mut form = jepsen::untagged(form);
        let Edn::Map(fields) = &mut form else {
            return Err(Problem { line, field: "", expected: texts::EDN_MAP.to_owned() });
        };
        jepsen::push(&mut events, Event::of(line, std::mem::take(fields), own)?)?;
        Ok(&rest[entry.len() - after.len()..])
    })?;
    Ok(events)
}

/// Describes the syntax error in the entry that begins at byte `start`.
fn mistake(text: &str, start: usize, error: &Error) -> Problem {
    let at = error.ptr.map_or(text.len(), |offset| start + offset);
    let (at, what) = match error.code {
        // An unclosed entry swallows the rest of the file, so its start is the place to look.
        Code::UnexpectedEOF if at >= text.len() => (start, texts::NEVER_CLOSED.to_owned()),
        Code::UnexpectedEOF => (at, texts::KEY_WITHOUT_VALUE.to_owned()),
        Code::UnmatchedDelimiter(bracket) => (at, texts::unmatched(bracket)),
        Code::HashMapDuplicateKey => (at, texts::KEY_TWICE.to_owned()),
        Code::SetDuplicateKey => (at, texts::ELEMENT_TWICE.to_owned()),
        Code::InvalidNumber | Code::InvalidRadix(_) => (at, texts::BAD_NUMBER.to_owned()),
        Code::InvalidChar | Code::InvalidEscape => (at, texts::BAD_ESCAPE.to_owned()),
        Code::InvalidKeyword => (at, texts::BAD_KEYWORD.to_owned()),
        Code::InvalidTag => (at, texts::BAD_TAG.to_owned()),
        _ => (at, texts::BAD_SYNTAX.to_owned()),
    };
    let before = text.get(..at).unwrap_or(&text[..start]);
    let column = before.rsplit('\n').next().unwrap_or_default().chars().count() + 1;
    Problem { line: before.matches('\n').count() + 1, field: "", expected: texts::edn_at(column, what) }
}
