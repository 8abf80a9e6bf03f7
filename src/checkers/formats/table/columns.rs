//! Recognises the meaning of a table's columns.

use super::letters;
use super::rows::Row;
use super::times::Clock;
use crate::formats::jsonl::Problem;
use crate::texts::files as texts;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Column {
    Client,
    Start,
    End,
    Op,
    Key,
    Value,
    Result,
    Found,
}

/// Each column, with its description and its usual names. `--columns` uses the first name. A name may have a
/// suffix such as `time` or `id`.
const USUAL: [(Column, &str, &[&str]); 8] = [
    (Column::Client, texts::WHO, &["client", "process", "session", "thread", "worker", "user"]),
    (
        Column::Start,
        texts::CALLED,
        &["start", "call", "begin", "invoke", "invoked", "called", "started", "request"],
    ),
    (
        Column::End,
        texts::RETURNED,
        &["end", "return", "finish", "returned", "ended", "finished", "completed", "response"],
    ),
    (
        Column::Op,
        texts::OPERATION,
        &["op", "operation", "f", "function", "type", "kind", "action", "method", "command"],
    ),
    (Column::Key, texts::KEY, &["key", "register", "object", "item"]),
    (Column::Value, texts::VALUE, &["value", "val", "argument", "arg", "input"]),
    (Column::Result, texts::RESULT, &["result", "status", "outcome", "ok", "state"]),
    (Column::Found, texts::FOUND, &["found", "out", "output", "read"]),
];
/// The columns that every table needs.
const NEEDED: [Column; 3] = [Column::Client, Column::Op, Column::Value];
/// A table has both or neither.
const TIMES: [Column; 2] = [Column::Start, Column::End];
/// In `--columns`, says that the table has no such column.
const NONE: &str = "none";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Columns {
    pub offered: Vec<String>,
    pub(super) line: usize,
    /// The position of each [`Column`] in the header.
    places: [Option<usize>; 8],
    /// The time unit in the start column's name, such as `start_ms` or `Start (ms)`, in nanoseconds.
    pub(super) unit: Option<i128>,
    /// Whether the user said that there are no times.
    is_untimed: bool,
    /// Whether there seem to be times in columns with unknown names. Ignoring them would silently check less.
    has_unnamed_times: bool,
}

/// A column that the parser looks for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sought {
    /// Its name in `--columns`.
    pub name: &'static str,
    /// Its label in the UI.
    pub words: &'static str,
    /// Whether the column is required.
    pub is_needed: bool,
    /// Its position in the header, if it was found.
    pub place: Option<usize>,
}

impl Columns {
    /// Interprets a row as the header. `mapping` is `client=who,start=from`, or `client=#1` for the first
    /// column.
    pub(super) fn of(row: &Row<'_>, mapping: &str) -> Result<Self, Problem> {
        let names: Vec<(String, Option<i128>)> = row.cells.iter().map(|cell| plain(cell)).collect();
        let places = USUAL.map(|(_, _, usual)| {
            usual.iter().find_map(|usual| names.iter().position(|(name, _)| name == usual))
        });
        let offered = row.cells.iter().map(|cell| cell.clone().into_owned()).collect();
        let mut columns =
            Self { offered, line: row.line, places, unit: None, is_untimed: false, has_unnamed_times: false };
        for pair in mapping.split(',').filter(|pair| !pair.trim().is_empty()) {
            let (column, name) = pair.split_once('=').unwrap_or((pair, ""));
            let Some(column) =
                USUAL.iter().position(|(_, _, usual)| usual[0].eq_ignore_ascii_case(column.trim()))
            else {
                let known = USUAL.map(|(_, _, usual)| usual[0]).join(", ");
                return columns.expected(texts::known_columns(known, pair));
            };
            let name = name.trim();
            let number = name.strip_prefix('#').and_then(|number| number.parse::<usize>().ok());
            let numbered =
                number.and_then(|number| number.checked_sub(1)).filter(|&place| place < names.len());
            let named = row.cells.iter().position(|cell| cell.to_lowercase() == name.to_lowercase());
            let place = named.or(numbered);
            if place.is_none() && !name.eq_ignore_ascii_case(NONE) {
                return columns.expected(texts::column_called(name, columns.all()));
            }
            columns.places[column] = place;
            columns.is_untimed |= place.is_none() && column == Column::Start as usize;
        }
        columns.unit = columns.places[Column::Start as usize].and_then(|start| names[start].1);
        Ok(columns)
    }

    /// Looks for times in the columns that have no meaning yet, by their names and by the first row.
    pub(super) fn look_for_times(&mut self, first: Option<&Row<'_>>) {
        let cells = || self.unused().filter_map(|place| first?.cells.get(place));
        let is_named =
            |place: usize| ["time", "ts", "t", "date", "when"].contains(&&*plain(&self.offered[place]).0);
        // A single number is more likely a row number.
        let has_times = self.unused().any(is_named)
            || cells().any(|cell| Clock::of(cell, None) == Clock::Dates)
            || cells().filter(|cell| cell.starts_with(|c: char| c.is_ascii_digit())).count() > 1;
        self.has_unnamed_times = has_times && !self.is_untimed;
    }

    /// The positions of the columns that have no meaning assigned.
    pub(super) fn unused(&self) -> impl Iterator<Item = usize> {
        (0..self.offered.len()).filter(|&place| !self.places.contains(&Some(place)))
    }

    /// The name of a column that groups the rows into transactions.
    pub(super) fn of_transactions(&self) -> Option<&str> {
        let mut names = self.unused().map(|place| self.offered[place].as_str());
        names.find(|name| ["txn", "tx", "transaction"].contains(&&*plain(name).0))
    }

    fn expected<T>(&self, expected: String) -> Result<T, Problem> {
        Err(Problem { line: self.line, field: "", expected })
    }

    fn all(&self) -> String {
        self.offered.iter().map(|name| format!("`{name}`")).collect::<Vec<_>>().join(", ")
    }

    /// Every column that the parser looks for, and its position in this table.
    pub fn sought(&self) -> impl Iterator<Item = Sought> {
        USUAL.iter().map(|&(column, words, usual)| Sought {
            name: usual[0],
            words,
            is_needed: NEEDED.contains(&column)
                || TIMES.contains(&column) && TIMES.iter().any(|&time| self.has(time)),
            place: self.places[column as usize],
        })
    }

    /// The name of the first required column that is missing.
    pub fn missing(&self) -> Option<&'static str> {
        let missing = self.sought().find(|sought| sought.is_needed && sought.place.is_none());
        let start = (self.has_unnamed_times && !self.has(Column::Start)).then_some("start");
        missing.map(|sought| sought.name).or(start)
    }

    /// The columns, if nothing is missing.
    pub(super) fn whole(self) -> Result<Self, Problem> {
        let Some(name) = self.missing() else { return Ok(self) };
        self.expected(match name {
            "start" | "end" => texts::columns_for_times(name, self.all()),
            _ => texts::column_for(name, self.all()),
        })
    }

    pub(super) fn has(&self, column: Column) -> bool {
        self.places[column as usize].is_some()
    }

    pub(super) fn cell<'r>(&self, row: &'r Row<'_>, column: Column) -> &'r str {
        self.places[column as usize].and_then(|place| row.cells.get(place)).map_or("", |cell| cell)
    }
}

/// A column's name without punctuation and suffixes, and its time unit if it has one.
fn plain(name: &str) -> (String, Option<i128>) {
    let name = name.to_lowercase();
    let words: Vec<&str> =
        name.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let unit = words.last().filter(|_| words.len() > 1).and_then(|unit| match *unit {
        "ns" => Some(1),
        // The second is the micro sign, and the third is the Greek letter, which its capital becomes.
        "us" | "\u{b5}s" | "\u{3bc}s" => Some(1_000),
        "ms" => Some(1_000_000),
        "s" | "sec" | "seconds" => Some(1_000_000_000),
        _ => None,
    });
    let words = &words[..words.len() - usize::from(unit.is_some())];
    let mut name = letters(&words.concat());
    for more in ["stamp", "time", "at", "id", "name"] {
        let short = name.strip_suffix(more).filter(|short| !short.is_empty());
        name = short.map(str::to_owned).unwrap_or(name);
    }
    (name, unit)
}
