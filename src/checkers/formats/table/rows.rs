//! Splits a table into rows. Cells are separated by commas, semicolons or tabs, and may be quoted.

use std::borrow::Cow;

use netsplit_files::csv::{Record, SEPARATORS, records};

use super::names::USUAL;
use super::{HEADER_ROWS, letters};
use crate::formats::full_width;
use crate::formats::invisible::has_no_width;
use crate::texts::files as texts;

/// A row that isn't empty.
pub(super) struct Row<'t> {
    /// The line on which it begins, from 1.
    pub(super) line: usize,
    pub(super) cells: Vec<Cow<'t, str>>,
    /// Whether the first cell is in quotes.
    pub(super) is_quoted: bool,
    /// Only the last row of a file can lack one.
    pub(super) has_line_end: bool,
    /// The error message, if its quotes show that it is damaged.
    pub(super) damage: Option<&'static str>,
}

impl Row<'_> {
    pub(super) fn cell(&self, place: Option<usize>) -> &str {
        place.and_then(|place| self.cells.get(place)).map_or("", |cell| cell)
    }

    pub(super) fn starts_with_hash(&self) -> bool {
        self.cells[0].starts_with('#') && !super::is_error(&self.cells[0])
    }
}

/// The rows that can't be comments.
pub(super) fn rows(text: &str) -> impl Iterator<Item = Row<'_>> {
    rows_and_comments(text).filter(|row| !row.starts_with_hash())
}

pub(super) fn rows_and_comments(text: &str) -> impl Iterator<Item = Row<'_>> {
    split(text, separator(text))
}

fn split(text: &str, separator: char) -> impl Iterator<Item = Row<'_>> {
    let all = records(text, separator).map(move |record| {
        let joined = record.may_join_rows(separator).then_some(texts::ONE_ROW);
        let damage = joined.or(record.ends_in_open_quote().then_some(texts::CLOSING_QUOTE));
        let Record { line, text, mut cells, has_line_end } = record;
        if !text.is_ascii() {
            cells.iter_mut().for_each(normalise);
        }
        Row { line, cells, is_quoted: text.starts_with('"'), has_line_end, damage }
    });
    all.filter(|row| row.cells.iter().any(|cell| !cell.is_empty()))
}

/// Removes what pasting or another keyboard has added to a cell.
fn normalise(cell: &mut Cow<'_, str>) {
    if cell.contains(has_no_width) {
        *cell = cell.trim_matches(|c: char| c.is_whitespace() || has_no_width(c)).to_owned().into();
    }
    if let Some(numbers) = full_width::numbers(cell) {
        *cell = numbers.into();
    }
}

/// The separator that gives the best header. Under a wrong one, a header has no usual names, and its cells still contain the right one.
pub(super) fn separator(text: &str) -> char {
    let is_usual = |cell: &str| USUAL.iter().any(|(_, _, names)| names.contains(&&*letters(cell)));
    let as_header = |row: Row<'_>| {
        let usual = row.cells.iter().filter(|cell| is_usual(cell)).count();
        let is_split = row.cells.len() > 2 && !row.cells.iter().any(|cell| cell.contains(SEPARATORS));
        (if usual > 1 { usual } else { 0 }, is_split, row.cells.len())
    };
    let best = |&separator: &char| {
        split(text, separator).filter(|row| !row.starts_with_hash()).take(HEADER_ROWS).map(as_header).max()
    };
    SEPARATORS.into_iter().rev().max_by_key(best).unwrap_or(',')
}
