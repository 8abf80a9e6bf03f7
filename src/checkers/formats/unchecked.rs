//! Keeps track of the evidence that a history has no place for, such as the values that updates returned.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value as Json;

use super::spelling::letters;
use super::table::fields::cell;
use super::table::words::{self, Status};
use super::{Builder, absent};
use crate::history::observation::{Call, Outcome};
use crate::texts::files as texts;

const SAMPLE_RESULTS: usize = 100;

/// A part of a file that could also be read in another way, so a note says how it was read.
#[derive(Clone, Copy)]
pub(super) enum Doubt {
    ErrorResponse,
    CasResponse,
    ErrorIgnored,
    ResultElsewhere,
    ErrorAsValue,
    RepeatedAmount,
}

/// The first occurrence of a [`Doubt`], and how many there are.
struct Occurrences {
    doubt: Doubt,
    text: String,
    place: String,
    count: usize,
}

impl Occurrences {
    fn note(self) -> String {
        let what = match self.doubt {
            Doubt::ErrorResponse => texts::ERROR_RESPONSE,
            Doubt::CasResponse => texts::CAS_RESPONSE,
            Doubt::ErrorIgnored => texts::ERROR_IGNORED,
            Doubt::ResultElsewhere => texts::RESULT_ELSEWHERE,
            Doubt::ErrorAsValue => texts::ERROR_AS_VALUE,
            Doubt::RepeatedAmount => texts::REPEATED_AMOUNT,
        };
        texts::occurrences(what, self.count, self.text, self.place)
    }
}

/// A note about the first result of each kind.
#[derive(Default)]
pub(super) struct Unchecked {
    sum: Option<String>,
    other: Option<String>,
    /// The first different results of writes.
    write_results: BTreeSet<String>,
    /// How many writes returned each text that may be a status or a filler, such as `200` or `None`.
    plain_results: BTreeMap<String, usize>,
    /// Whether a write returned a word for no value that can't be a filler.
    has_absent_result: bool,
    doubts: [Option<Occurrences>; 6],
    /// The responses to writes that were taken as outcomes, such as `pending`. A later line may write one.
    pub(super) outcomes: BTreeSet<String>,
}

impl Unchecked {
    pub(super) fn notes(self) -> impl Iterator<Item = String> {
        let doubts = self.doubts.into_iter().flatten().map(Occurrences::note);
        self.sum.into_iter().chain(self.other).chain(doubts)
    }
}

pub(super) fn place(file: &str, line: usize) -> String {
    if file.is_empty() { texts::line_number(line) } else { texts::line_of_file(line, file) }
}

pub(super) fn excerpt(text: &str) -> String {
    text.chars().take(40).collect()
}

impl Builder {
    /// Counts a doubt about a text in the current line.
    pub(super) fn doubt(&mut self, doubt: Doubt, text: &str) {
        let first =
            || Occurrences { doubt, text: excerpt(text), place: place(&self.file, self.line), count: 0 };
        self.unchecked.doubts[doubt as usize].get_or_insert_with(first).count += 1;
    }

    /// Why the history can't be shown to satisfy a model, if it can't.
    pub(super) fn unproven(&self) -> Option<&'static str> {
        let Unchecked { sum, doubts, outcomes, write_results, .. } = &self.unchecked;
        let is_unclear =
            doubts[Doubt::CasResponse as usize].is_some() || outcomes.iter().any(|text| self.has_word(text));
        // A write may also return a revision, which says nothing about the values.
        let values = self.observations.values.iter().filter(|value| write_results.contains(*value));
        if sum.is_some() {
            Some(texts::UNCHECKED_SUMS)
        } else if !write_results.is_empty() && 2 * values.count() >= write_results.len()
            || self.has_plain_previous_values()
        {
            Some(texts::UNCHECKED_PREVIOUS_VALUES)
        } else {
            is_unclear.then_some(texts::UNCLEAR_OUTCOMES)
        }
    }

    /// Whether a result that looks like a status or a filler may be the previous value after all. That takes a text
    /// that the key can have had, and that not every write returned.
    fn has_plain_previous_values(&self) -> bool {
        let Unchecked { plain_results, has_absent_result, write_results, .. } = &self.unchecked;
        if *has_absent_result || plain_results.is_empty() {
            return *has_absent_result;
        }
        let seen = &self.observations;
        let acknowledged = seen.operations.iter().filter(|operation| operation.outcome == Outcome::Done);
        let writes = acknowledged.filter(|operation| matches!(operation.call, Call::Write(Some(_)))).count();
        let is_written = |text: &str| {
            let mut written = seen.operations.iter().filter_map(|operation| operation.call.writes()?);
            written.any(|value| seen.text(Some(value)) == text)
        };
        // Beside other results, such as revisions, those show what writes return.
        let is_absence = |text: &str| write_results.is_empty() && words::is_blank(text);
        plain_results.iter().any(|(text, &count)| count < writes && (is_absence(text) || is_written(text)))
    }

    /// Notes a read's value that looks like an error, unless it is among the first `known` values.
    pub(super) fn read_returned(&mut self, known: usize, is_written: impl Fn(&str) -> bool) {
        let Some(text) = self.observations.values.get(known).filter(|text| !words::is_number(text)) else {
            return;
        };
        let word = letters(text);
        if words::mentions_error(&word) && !words::is_blank(text) && !is_written(&word) {
            self.doubt(Doubt::ErrorAsValue, &excerpt(text));
        }
    }

    /// Like [`Self::update_returned`]. JSON has a null of its own, so a word for no value isn't a filler there.
    pub(super) fn update_returned_json(&mut self, call: Call, result: &Json) {
        let text = cell(result);
        if result.is_string() && matches!(call, Call::Write(Some(_))) && self.outcomes.get(&text).is_none() {
            if text.is_empty() {
                self.count_plain_result(&text);
            } else if words::is_blank(&text) && !self.is_own_value(call, &text) {
                self.unchecked.has_absent_result = true;
            }
        }
        self.update_returned(call, &text);
    }

    fn is_own_value(&self, call: Call, result: &str) -> bool {
        call.writes().is_some_and(|written| self.observations.text(written) == result)
    }

    fn count_plain_result(&mut self, result: &str) {
        let counts = &mut self.unchecked.plain_results;
        if let Some(count) = counts.get_mut(result) {
            *count += 1;
        } else if counts.len() < SAMPLE_RESULTS {
            counts.insert(result.to_owned(), 1);
        }
    }

    /// Records the result of an acknowledged update in the current line.
    pub(super) fn update_returned(&mut self, call: Call, result: &str) {
        if result.is_empty() || self.outcomes.get(result).is_some() {
            return;
        }
        let is_write = matches!(call, Call::Write(Some(_)));
        let is_plain = || {
            result.eq_ignore_ascii_case("ok")
                || words::status(&letters(result)) == Some(Status::Succeeded)
                || words::is_blank(result)
        };
        if matches!(call, Call::Add(_)) && words::is_number(result) {
            self.unchecked
                .sum
                .get_or_insert_with(|| texts::sums_ignored(result, place(&self.file, self.line)));
            return;
        }
        if self.unchecked.write_results.len() >= SAMPLE_RESULTS {
            return;
        }
        if is_plain() {
            if is_write {
                self.unchecked.has_absent_result |= absent::is_message(result);
                self.count_plain_result(result);
            }
        } else if !self.is_own_value(call, result) {
            let note = || texts::results_ignored(excerpt(result), place(&self.file, self.line));
            self.unchecked.other.get_or_insert_with(note);
            if is_write {
                self.unchecked.write_results.insert(result.to_owned());
            }
        }
    }
}
