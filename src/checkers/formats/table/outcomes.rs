//! Decides whether an operation succeeded, by the same rules for a table's row and a JSON object.

use std::collections::BTreeSet;

use super::columns::{Column, Columns};
use super::fields::Field;
use super::rows::Row;
use super::words::{self, Status};
use super::{hints, letters, names};
use crate::formats::errors::{self, Meaning};
use crate::formats::guesses::Question;
use crate::formats::unchecked::Doubt;
use crate::formats::{Builder, absent};
use crate::history::observation::Call;

/// Whether the contents of an error field mean that there was an error.
pub(in crate::formats) fn is_error(text: &str) -> bool {
    match &*letters(text) {
        "true" | "yes" => true,
        "false" | "no" | "0" | "nil" | "none" | "null" | "nan" | "na" | "noerror" => false,
        other => words::status(other) != Some(Status::Succeeded),
    }
}

/// The status in an outcome field, which may also hold the text of an error.
pub(super) fn recorded(text: &str) -> Option<Status> {
    let word = letters(text);
    // A symbol such as `?` isn't an empty cell.
    if word.is_empty() && !text.is_empty() {
        return None;
    }
    words::status(&word).or_else(|| match errors::meaning(text) {
        Meaning::NoResponse => Some(Status::Unknown),
        Meaning::NotFound => Some(Status::NotFound),
        Meaning::Refusal => Some(Status::Failed),
        Meaning::LikelyRefusal | Meaning::Trouble => Some(Status::Unknown),
        Meaning::Unfamiliar => None,
    })
}

/// The status in the next operation's outcome column. `None` if the column doesn't seem to hold outcomes.
pub(super) fn of_column(builder: &mut Builder, columns: &Columns, text: &str) -> Option<Status> {
    // Without the column, there are no empty cells that the user could have mapped.
    if let Some(status) = columns.outcomes.get(text).filter(|_| columns.has(Column::Result)) {
        return Some(status);
    }
    let hints = &columns.extras.hints;
    if let Some(has_succeeded) = hints.outcome_of_flag(text) {
        return Some(if has_succeeded { Status::Succeeded } else { Status::Failed });
    }
    match recorded(text) {
        Some(Status::Unknown) if errors::meaning(text) == Meaning::LikelyRefusal => {
            builder.guess(Question::Effect, text);
            Some(Status::Failed)
        }
        None if words::mentions_error(&letters(text)) || matches!(text.parse(), Ok(400..500_u16)) => {
            Some(Status::Unknown)
        }
        None if hints.has_successes => {
            builder.guess(Question::Outcome, text);
            if !names::SUCCESSES.contains(&&*letters(text)) {
                builder.guess(Question::NoEffect, text);
            }
            Some(Status::Succeeded)
        }
        status => status,
    }
}

/// The outcome that a file records for an operation, apart from its errors.
#[derive(Clone, Copy)]
pub(in crate::formats) struct Recorded<'a> {
    pub(in crate::formats) status: Option<Status>,
    /// The name of its column or field.
    pub(in crate::formats) name: &'a str,
    /// Whether the user named it as the outcome.
    pub(in crate::formats) is_trusted: bool,
}

impl<'a> Recorded<'a> {
    pub(super) fn in_column(status: Option<Status>, columns: &'a Columns) -> Self {
        let name = columns.place(Column::Result).map_or("none", |place| &columns.offered[place]);
        Self { status, name, is_trusted: columns.is_mapped(Column::Result) }
    }

    /// The status that the next operation's errors imply, whatever is recorded. Clears the errors of a success.
    pub(in crate::formats) fn despite(
        self,
        builder: &mut Builder,
        call: Call,
        errors: &mut Vec<&str>,
    ) -> Option<Status> {
        if let Some(status) = of_mapped_errors(builder, errors) {
            return Some(status);
        }
        // An error column may have a word for “no error”, but a flag there doesn't mean what it does as an outcome.
        errors.retain(|error| {
            builder.outcomes.get(error) != Some(Status::Succeeded) || words::bit(error).is_some()
        });
        match errors.iter().map(|error| errors::meaning(error)).min()? {
            Meaning::NotFound if matches!(call, Call::Read | Call::Write(None)) => Some(Status::NotFound),
            // The error may be from an earlier attempt.
            _ if self.status == Some(Status::Succeeded) => {
                builder.doubt(Doubt::ErrorIgnored, errors[0]);
                if !self.is_trusted {
                    builder.guess_about_column(Question::Conflict, errors[0], self.name);
                }
                errors.clear();
                None
            }
            // Harnesses often record this as a failure, even though the operation may have taken effect.
            Meaning::NoResponse => Some(Status::Unknown),
            Meaning::NotFound => Some(Status::NotFound),
            Meaning::Refusal | Meaning::LikelyRefusal | Meaning::Trouble | Meaning::Unfamiliar => None,
        }
    }
}

/// The status that `--outcomes` gives to one of an operation's errors, unless another says that it got no response.
fn of_mapped_errors(builder: &Builder, texts: &[&str]) -> Option<Status> {
    let mapped = |text: &str| {
        let status = builder.outcomes.get(text)?;
        (status != Status::Succeeded && !text.is_empty() && words::bit(text).is_none()).then_some(status)
    };
    let first = texts.iter().find_map(|text| mapped(text))?;
    let is_open = |text: &&str| {
        mapped(text)
            .map_or_else(|| errors::meaning(text) == Meaning::NoResponse, |status| status == Status::Unknown)
    };
    Some(if texts.iter().any(is_open) { Status::Unknown } else { first })
}

/// The status of an operation that didn't succeed. `recorded` is its outcome, if the file has one, and `texts`
/// may say why.
pub(in crate::formats) fn of_failure(
    builder: &mut Builder,
    call: Call,
    recorded: Option<Status>,
    texts: &[&str],
) -> Status {
    if let Some(status) = of_mapped_errors(builder, texts) {
        return status;
    }
    // In a failed read, this is Redis's reply for a missing key, and not the lack of an error.
    if call == Call::Read && texts.iter().any(|text| matches!(*text, "(nil)" | "$-1")) {
        return Status::NotFound;
    }
    let says_why = |text: &&&str| {
        is_error(text) && !matches!(&*letters(text), "true" | "yes" | "1" | "fail" | "failed" | "failure")
    };
    let meanings = texts.iter().filter(says_why).map(|text| (errors::meaning(text), *text));
    let status = recorded.unwrap_or(Status::Unknown);
    let Some((meaning, text)) = meanings.min() else { return status };
    match (meaning, call) {
        _ if status == Status::NotFound => {}
        (Meaning::NoResponse, _) => return Status::Unknown,
        (Meaning::NotFound, Call::Read) => return Status::NotFound,
        (Meaning::Refusal, _) if recorded.is_none() => return Status::Failed,
        (Meaning::LikelyRefusal, _)
            if call != Call::Read && recorded.is_none_or(|it| it == Status::Failed) =>
        {
            builder.guess(Question::Effect, text);
            return Status::Failed;
        }
        (Meaning::Unfamiliar, Call::Read) => builder.guess(Question::Absence, text),
        (Meaning::Refusal | Meaning::LikelyRefusal | Meaning::NotFound, _)
        | (Meaning::Trouble, Call::Read) => {}
        (Meaning::Trouble | Meaning::Unfamiliar, _) => {
            builder.update_failed(text);
            if status == Status::Failed {
                builder.guess(Question::Effect, text);
            }
        }
    }
    status
}

/// Whether a text in a field without a meaning tells why its operation failed. `only_failures` says that the
/// field is empty in successful operations, as a `reason` is and a `node` isn't.
pub(in crate::formats) fn may_say_why(text: &str, only_failures: bool) -> bool {
    errors::is_cut_off(&letters(text))
        || only_failures && (text.contains(char::is_alphabetic) || absent::is_message(text))
}

/// Learns from the first rows how the columns without a meaning relate to outcomes.
pub(super) fn survey(columns: &mut Columns, sample: &[Row<'_>]) {
    columns.extras.hints = hints::Hints::of_outcomes(columns, sample);
    columns.extras.filled_on_success = filled_on_success(columns, sample);
    columns.extras.hints = hints::Hints::of(columns, sample);
}

/// A column such as `reply` is taken for the results of reads because of its name. Takes that back if it seems to
/// hold a harness's own words for outcomes.
pub(super) fn check_read_results(columns: &mut Columns, sample: &[Row<'_>]) {
    let Some(place) = columns.place(Column::Found) else { return };
    if columns.is_mapped(Column::Found)
        || !columns.lacks(Column::Result)
        || !Field::new(&columns.offered[place]).is_response()
    {
        return;
    }
    let is_read = |row: &&Row<'_>| words::operation(&letters(columns.cell(row, Column::Op))) == Some("read");
    let (reads, updates): (Vec<&Row<'_>>, Vec<&Row<'_>>) = sample.iter().partition(is_read);
    let of_updates = |column| -> BTreeSet<&str> {
        updates.iter().map(|row| columns.cell(row, column)).filter(|cell| !cell.is_empty()).collect()
    };
    let written = of_updates(Column::Value);
    let responses = of_updates(Column::Found);
    let mut has_own_success = false;
    let mut is_unclear = false;
    for read in reads {
        let cell = columns.cell(read, Column::Found);
        if written.contains(cell) {
            return;
        }
        has_own_success |= columns.outcomes.get(cell) == Some(Status::Succeeded);
        is_unclear |= words::is_data(cell)
            && !words::is_number(cell)
            && (responses.contains(cell) || written.contains(columns.cell(read, Column::Value)));
    }
    if has_own_success {
        columns.set(Column::Found, None);
        columns.set(Column::Result, Some(place));
    } else if is_unclear {
        columns.set(Column::Found, None);
        columns.require(Column::Found, true);
    }
}

/// The columns that have a text in one of these rows although it succeeded.
fn filled_on_success(columns: &Columns, sample: &[Row<'_>]) -> Vec<usize> {
    let has_succeeded = |row: &&Row<'_>| {
        let of_phase = columns.extras.phases.as_ref().and_then(|phases| phases.status(columns, row));
        let result = columns.cell(row, Column::Result);
        let mapped = columns.outcomes.get(result).map(|status| status == Status::Succeeded);
        mapped.unwrap_or_else(|| columns.extras.hints.has_succeeded(result))
            && of_phase.is_none_or(|status| status == Status::Succeeded)
    };
    let successes: Vec<&Row<'_>> = sample.iter().filter(has_succeeded).collect();
    let is_filled = |&place: &usize| successes.iter().any(|row| is_error(row.cell(Some(place))));
    (0..columns.offered.len()).filter(is_filled).collect()
}

/// The response to an operation that isn't recorded as failed. One field may hold both the values of reads and
/// the outcomes of updates.
pub(super) struct Response<'a> {
    pub(super) text: &'a str,
    pub(super) is_false: bool,
    /// Whether a field such as `exists` is false.
    pub(super) is_absent: bool,
    /// Whether another field records the outcome.
    pub(super) has_outcome: bool,
}

impl Response<'_> {
    /// `is_written` says whether the history writes a word, which makes it a real value.
    pub(super) fn status(
        &self,
        builder: &mut Builder,
        call: Call,
        is_written: impl Fn(&str) -> bool,
    ) -> Status {
        if self.is_false && matches!(call, Call::Cas { .. }) {
            return Status::Failed;
        }
        if !self.is_absent && (self.has_outcome || self.text.is_empty()) {
            return Status::Succeeded;
        }
        if let Some(status) = builder.outcomes.get(self.text).filter(|_| !self.has_outcome && !self.is_absent)
        {
            return status;
        }
        let word = letters(self.text);
        let is_error = || words::mentions_error(&word) && !absent::is_not_found(&word) && !is_written(&word);
        let doubt = match (call, words::status(&word)) {
            (Call::Read, _) if self.is_absent && !is_error() => return Status::NotFound,
            _ if self.has_outcome => None,
            // Only a whole word counts for a read, because discarding a real value could hide a violation.
            (Call::Read, Some(_)) if is_error() => Some(Doubt::ErrorResponse),
            (Call::Read, _) | (_, Some(Status::Succeeded)) => None,
            (Call::Cas { .. }, None) if !is_error() => Some(Doubt::CasResponse),
            (Call::Cas { .. }, _) if builder.has_word(self.text) => Some(Doubt::CasResponse),
            // A write may return its own value or the previous one.
            (Call::Write(_), Some(Status::Failed | Status::Unknown)) => {
                (!builder.has_word(self.text)).then(|| {
                    builder.unchecked.outcomes.insert(self.text.to_owned());
                    Doubt::ErrorResponse
                })
            }
            // A response alone doesn't prove that the update had no effect.
            (_, Some(Status::Failed | Status::Unknown)) | (Call::Cas { .. }, _) => Some(Doubt::ErrorResponse),
            _ => is_error().then_some(Doubt::ErrorResponse),
        };
        let Some(doubt) = doubt else {
            if call.is_update() && !self.has_outcome {
                builder.update_responded(self.text, word == "ok");
            }
            return Status::Succeeded;
        };
        builder.doubt(doubt, self.text);
        Status::Unknown
    }
}
