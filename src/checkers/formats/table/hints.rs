//! What the first rows show about the columns that may say how an operation ended, although their names don't.

use std::borrow::Cow;

use super::columns::{Column, Columns};
use super::fields::Field;
use super::outcomes::{is_error, may_say_why, recorded};
use super::rows::Row;
use super::words::{self, Status, is_value};
use super::{letters, names};
use crate::formats::Builder;
use crate::formats::errors::{self, Meaning};
use crate::formats::guesses::Question;
use crate::history::observation::Call;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Hints {
    /// Whether the outcome column has a familiar word for success.
    pub(super) has_successes: bool,
    /// What true or 1 means in the outcome column, if its name says so.
    is_true_a_success: Option<bool>,
    /// For each column without a meaning, what it seems to hold.
    kinds: Vec<Kind>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Kind {
    Other,
    /// Nothing but the status codes of HTTP. Any other number, such as a latency, means nothing.
    StatusCodes,
    /// Flags or bits, under a name such as `committed` or `aborted`.
    Outcome {
        is_true_a_success: bool,
    },
    /// Flags under any other name, of which some are true.
    Flags {
        is_true_rare: bool,
    },
    /// This text in every row, such as the name of an experiment.
    Label(String),
    /// Texts only in operations that didn't succeed.
    Reason,
}

fn is_true_a_success(name: &str) -> Option<bool> {
    let name = Field::new(name).name;
    let is_one_of =
        |names: &[&str]| names.contains(&&*name) || names.contains(&name.trim_start_matches("is"));
    if is_one_of(&names::SUCCESSES) { Some(true) } else { is_one_of(&names::FAILURES).then_some(false) }
}

/// Whether a text that looks like an error could also be a label, as `failover` could and `timeout` couldn't.
fn may_be_label(text: &str) -> bool {
    let word = letters(text);
    words::status(&word).is_none()
        && !word.starts_with("err")
        && matches!(errors::meaning(text), Meaning::Trouble | Meaning::Unfamiliar)
}

impl Hints {
    /// Only the hints about the outcome column.
    pub(super) fn of_outcomes(columns: &Columns, sample: &[Row<'_>]) -> Self {
        let mut outcomes =
            sample.iter().map(|row| columns.cell(row, Column::Result)).filter(|cell| !cell.is_empty());
        Self {
            has_successes: outcomes
                .any(|cell| columns.outcomes.get(cell).or_else(|| recorded(cell)) == Some(Status::Succeeded)),
            is_true_a_success: columns
                .place(Column::Result)
                .and_then(|place| is_true_a_success(&columns.offered[place])),
            kinds: Vec::new(),
        }
    }

    pub(super) fn of(columns: &Columns, sample: &[Row<'_>]) -> Self {
        let is_open = |place| columns.is_unused(place) || columns.extras.swapped == Some(place);
        let kind = |place| if is_open(place) { kind(columns, sample, place) } else { Kind::Other };
        Self { kinds: (0..columns.offered.len()).map(kind).collect(), ..columns.extras.hints.clone() }
    }

    /// Whether a cell of the outcome column says that its operation succeeded, if it is a flag or a bit.
    pub(super) fn outcome_of_flag(&self, cell: &str) -> Option<bool> {
        Some(self.is_true_a_success? == words::bit(cell)?)
    }

    pub(super) fn has_succeeded(&self, cell: &str) -> bool {
        self.outcome_of_flag(cell).unwrap_or_else(|| recorded(cell) == Some(Status::Succeeded))
    }

    fn kind(&self, place: usize) -> &Kind {
        self.kinds.get(place).unwrap_or(&Kind::Other)
    }

    /// Whether a column's numbers or flags may be outcomes.
    pub(super) fn may_be_outcome(&self, place: usize) -> bool {
        matches!(self.kind(place), Kind::StatusCodes | Kind::Outcome { .. } | Kind::Flags { .. })
    }

    pub(super) fn is_reason(&self, place: usize) -> bool {
        *self.kind(place) == Kind::Reason
    }
}

fn kind(columns: &Columns, sample: &[Row<'_>], place: usize) -> Kind {
    let cells = || sample.iter().map(|row| row.cell(Some(place))).filter(|cell| !cell.is_empty());
    let Some(first) = cells().next() else { return Kind::Other };
    let name = Field::new(&columns.offered[place]).name;
    let operation = |row: &Row<'_>| words::operation(&letters(columns.cell(row, Column::Op)));
    // A harness may fill the flag of a cas in every operation.
    let is_of_cas = names::SWAPPED.contains(&&*name)
        && !sample
            .iter()
            .any(|row| operation(row) != Some("cas") && words::bit(row.cell(Some(place))) == Some(true));
    let found = if columns.has(Column::Found) { Column::Found } else { Column::Value };
    let has_answer =
        || sample.iter().any(|row| operation(row) == Some("read") && is_value(columns.cell(row, found)));
    let trues = cells().filter(|cell| words::bit(cell) == Some(true)).count();
    if let Some(is_true_a_success) = is_true_a_success(&columns.offered[place])
        && !is_of_cas
        && cells().all(|cell| words::bit(cell).is_some())
    {
        Kind::Outcome { is_true_a_success }
    } else if !names::has_own_meaning(&name) && trues > 0 && cells().all(|cell| words::flag(cell).is_some()) {
        Kind::Flags { is_true_rare: 2 * trues <= cells().count() }
    } else if cells().any(|cell| cell == "200")
        && cells().all(|cell| matches!(cell.parse(), Ok(200..=204 | 400..=429 | 500..=504_u16)))
    {
        Kind::StatusCodes
    } else if cells().filter(|cell| *cell == first).count() == sample.len()
        && (may_be_label(first) || has_answer())
    {
        Kind::Label(first.to_owned())
    } else if !columns.extras.filled_on_success.contains(&place)
        && is_error(first)
        && may_say_why(first, true)
    {
        Kind::Reason
    } else {
        Kind::Other
    }
}

/// Raises a question if a field without a meaning seems to say that the next operation failed. `found` is its result if it is a
/// read, and each text comes with the position of its field.
pub(super) fn question_success<'t>(
    builder: &mut Builder,
    columns: &Columns,
    call: Call,
    found: &str,
    texts: impl Iterator<Item = (usize, Cow<'t, str>)>,
) {
    for (place, text) in texts {
        let name = &columns.offered[place];
        match (columns.extras.hints.kind(place), text.as_bytes()) {
            (&Kind::Outcome { is_true_a_success }, _) if words::bit(&text) == Some(!is_true_a_success) => {
                builder.guess_about_column(Question::Flag, &text, name);
                if call.is_update() {
                    builder.guess_about_column(Question::Rejection, &text, name);
                }
            }
            (&Kind::Flags { is_true_rare }, _) => match words::flag(&text) {
                Some(false) => builder.guess_about_column(Question::Flag, &text, name),
                Some(true) if is_true_rare => {
                    builder.guess_about_column(Question::Failure, &format!("{name}: {text}"), name);
                }
                _ => {}
            },
            (Kind::StatusCodes, [b'4' | b'5', _, _]) => {
                builder.guess_about_column(Question::Failure, &text, name);
            }
            // Most texts are ruled out without building a string.
            (_, [] | [_] | [_, _] | [b'0'..=b'9', ..]) => {}
            (Kind::Label(label), _) if *label == text => {}
            _ if words::mentions_error(&letters(&text)) && is_error(&text) => {
                if call == Call::Read && is_value(found) && may_be_label(&text) {
                    builder.note_label(&text);
                } else {
                    builder.guess_about_column(Question::Failure, &text, name);
                }
            }
            _ => {}
        }
    }
}
