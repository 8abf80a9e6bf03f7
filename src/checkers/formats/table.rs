//! Tables with a header, as exported by a spreadsheet or a database, with one operation per row.
//!
//! - The columns may be in any order. They are recognised by their usual names ([`columns()`]), or the user
//!   assigns them.
//! - Times are dates, or numbers in any unit ([`times`], [`separators`]), and the rows may be in any order.
//!   Without times, each client's rows must be in the order of its operations.
//! - A read's result is in the value column, or in a column of its own. An empty cell means no value.
//! - An operation with an end time succeeded, unless its result says otherwise. One that timed out may or may
//!   not have taken effect.
//!
//! JSON with its own field names is treated as a table too: see [`fields`] and [`objects`].

mod columns;
mod fields;
pub(super) mod objects;
mod rows;
mod separators;
mod times;
mod words;

use netsplit_sim::ids::{Key, Value};

use self::columns::Column;
pub use self::columns::{Columns, Sought};
pub(super) use self::fields::Fields;
use self::rows::{Row, rows};
use self::separators::Separators;
use self::times::Clock;
use self::words::Status;
use super::instants::{Interval, Timing};
use super::spelling::{exact_number, letters};
use super::{Builder, Name, absent, json, unsupported};
use crate::formats::jsonl::Problem;
use crate::history::observation::{Call, Observations, Outcome};
use crate::texts::files as texts;

/// How many rows are searched for the header, since a title may precede it.
const HEADER_ROWS: usize = 8;

/// Whether a text looks like a table: it has columns for clients and operations, or two consecutive rows near
/// the top have the same number of cells, at least four.
pub(super) fn is_table(text: &str) -> bool {
    let names_two = |row| {
        Columns::of(&row, "").is_ok_and(|columns| columns.has(Column::Client) && columns.has(Column::Op))
    };
    if rows(text).take(HEADER_ROWS).any(names_two) {
        return true;
    }
    let cells: Vec<usize> = rows(text).take(HEADER_ROWS).map(|row| row.cells.len()).collect();
    cells.windows(2).any(|pair| pair[0] == pair[1] && pair[0] > 3)
}

/// Whether one of the first rows names the columns that every history has.
pub(super) fn has_header(text: &str) -> bool {
    rows(text)
        .take(HEADER_ROWS)
        .any(|row| Columns::of(&row, "").is_ok_and(|columns| columns.missing().is_none()))
}

/// The columns of a table, or `None` if it has no rows. `mapping` assigns the columns that have unusual
/// names, as in `client=who,start=from`.
pub(super) fn columns(text: &str, mapping: &str) -> Result<Option<Columns>, Problem> {
    let is_whole = |columns: &Result<Columns, _>| {
        columns.as_ref().is_ok_and(|columns: &Columns| columns.missing().is_none())
    };
    let headers = rows(text).take(HEADER_ROWS).map(|row| (row.cells.len(), Columns::of(&row, mapping)));
    // The header is the first row that names all required columns. Otherwise the widest row is used to report
    // what is missing.
    let header = headers.reduce(|best, next| {
        let is_better = !is_whole(&best.1) && (is_whole(&next.1) || next.0 > best.0);
        if is_better { next } else { best }
    });
    let mut columns = header.map(|(_, columns)| columns).transpose()?;
    if let Some(columns) = &mut columns {
        let first = rows(text).find(|row| row.line > columns.line);
        columns.look_for_times(first.as_ref());
    }
    Ok(columns)
}

pub(super) fn read(text: &str, mapping: &str) -> Result<Observations, Problem> {
    let mut builder = Builder::new(text)?;
    let Some(columns) = columns(text, mapping)? else { return Ok(builder.finish(false)) };
    let timing = add(&mut builder, text, columns)?;
    absent::resolve(&mut builder.observations, absent::is_spelling);
    Ok(builder.finish_with(&timing))
}

/// The fields of JSON that has its own names for them.
pub(super) fn survey(text: &str) -> Result<Fields, Problem> {
    let mut fields = Fields::default();
    fields.survey(text)?;
    Ok(fields)
}

pub(super) fn read_objects(text: &str, mapping: &str) -> Result<Observations, Problem> {
    json::read_leniently(text, |text| {
        let (mut builder, mut fields) = (Builder::new(text)?, survey(text)?);
        let columns = fields.columns(mapping)?.whole()?;
        let timing = objects::add(&mut builder, text, &mut fields, &columns)?;
        Ok(builder.finish_with(&timing))
    })
}

pub(super) fn add(builder: &mut Builder, text: &str, columns: Columns) -> Result<Timing, Problem> {
    let header = columns.line;
    let body = || rows(text).skip_while(|row| row.line <= header);
    // This is checked first, because such tables usually lack a column too.
    if let Some((line, expected)) =
        body().take(HEADER_ROWS).find_map(|row| Some((row.line, other_kind(&columns, &row)?)))
    {
        return Err(Problem { line, field: "", expected: expected.to_owned() });
    }
    let columns = columns.whole()?;
    builder.observations.notes.extend(columns.of_transactions().map(texts::transactions_ignored));
    let mut table = Table { clock: None, columns, separators: Separators::of(text), intervals: Vec::new() };
    for row in body() {
        builder.line = row.line;
        table.operation(builder, &row)?;
    }
    Ok(Timing { scale: Clock::scale(table.clock), intervals: table.intervals })
}

/// The error message for a row that is a transaction, or just one of an operation's two events.
fn other_kind(columns: &Columns, row: &Row<'_>) -> Option<&'static str> {
    if unsupported::is_transaction(columns.cell(row, Column::Op)) {
        return Some(texts::NO_TRANSACTIONS);
    }
    let is_event = !columns.has(Column::End)
        && columns.unused().any(|place| row.cells.get(place).is_some_and(|cell| letters(cell) == "invoke"));
    is_event.then_some(texts::ROW_PER_OPERATION)
}

struct Table<'t> {
    columns: Columns,
    /// The format of the times, which the first row determines.
    clock: Option<Clock>,
    separators: Separators<'t>,
    intervals: Vec<Interval>,
}

impl Table<'_> {
    fn times(&mut self, builder: &mut Builder, row: &Row<'_>) -> Result<Interval, Problem> {
        let cell = |column| self.columns.cell(row, column);
        let clock = *self.clock.get_or_insert_with(|| Clock::of(cell(Column::Start), self.columns.unit));
        let mut instant = |field, text: &str| {
            let plain = match clock {
                Clock::Dates => None,
                Clock::Numbers(_) => self.separators.remove(builder, &self.columns, field, text)?,
            };
            match clock.instant(plain.as_deref().unwrap_or(text)) {
                Some(instant) => Ok(instant),
                None if text.contains("E+") => builder.expected(field, texts::rounded(text)),
                None => builder.expected(field, texts::and_found(clock.expected(), text)),
            }
        };
        let called = instant("start", cell(Column::Start))?;
        let ended = Some(cell(Column::End)).filter(|end| !end.is_empty());
        let ended = ended.map(|end| instant("end", end)).transpose()?;
        if ended.is_some_and(|ended| ended < called) {
            return builder.expected("end", texts::NOT_BEFORE_START);
        }
        Ok((called, ended))
    }

    fn operation(&mut self, builder: &mut Builder, row: &Row<'_>) -> Result<(), Problem> {
        if let Some(cell) = row.cells.iter().find(|cell| is_error(cell)) {
            return builder.expected("", texts::spreadsheet_error(cell));
        }
        let has_times = self.columns.has(Column::Start);
        let (called, ended) = if has_times { self.times(builder, row)? } else { (0, Some(0)) };
        let cell = |column| self.columns.cell(row, column);
        let value = cell(Column::Value);
        let has_client = self.columns.has(Column::Client);
        if has_client && cell(Column::Client).is_empty() {
            return builder.expected("client", texts::NAME_IN_EVERY_ROW);
        }
        let word = letters(cell(Column::Op));
        let call = match words::operation(&word).unwrap_or(&word) {
            "read" => Call::Read,
            "write" => Call::Write(parse_value(builder, value)?),
            "delete" => Call::Write(None),
            "remove" if value.is_empty() => Call::Write(None),
            "cas" => match cas_values(value) {
                Some((from, to)) => {
                    Call::Cas { from: parse_value(builder, from)?, to: parse_value(builder, to)? }
                }
                None => return builder.expected("value", texts::TWO_FOR_CAS),
            },
            "add" => match value.parse() {
                Ok(amount) => Call::Add(amount),
                Err(_) => return builder.expected("value", texts::NUMBER_FOR_ADD),
            },
            other => return builder.expected("op", unsupported::instead_of(other, texts::TABLE_CALLS)),
        };
        let found = if self.columns.has(Column::Found) { cell(Column::Found) } else { value };
        let result = letters(cell(Column::Result));
        let Some(status) = words::status(&result) else { return builder.expected("result", texts::RESULTS) };
        let is_not_found = status == Status::NotFound;
        // Whether the operation succeeded, or `None` if that is unknown.
        let done = match status {
            Status::NotFound => Some(matches!(call, Call::Read | Call::Write(None))),
            Status::Succeeded => Some(true),
            Status::Failed => Some(false),
            Status::Unknown => None,
        };
        let outcome = match (done, ended) {
            (None, Some(_)) => Outcome::Unknown,
            (None, None) => Outcome::Pending,
            (_, None) if result.is_empty() => Outcome::Pending,
            (_, None) => return builder.expected("end", texts::TIME_IF_ANSWERED),
            (Some(false), _) => Outcome::Refused,
            (Some(true), _) if call == Call::Read && is_not_found => Outcome::Read(None),
            (Some(true), _) if call == Call::Read => Outcome::Read(parse_value(builder, found)?),
            (Some(true), _) => Outcome::Done,
        };
        let client = name(if has_client { cell(Column::Client) } else { &builder.file });
        let key = match cell(Column::Key) {
            "" => super::jepsen::ONLY_KEY,
            key => key,
        };
        let key: Key = builder.key(Name::Text(key.to_owned()));
        builder.call(client, key, call, row.line as u64)?.outcome = outcome;
        self.intervals.push((called, ended));
        Ok(())
    }
}

/// Whether a cell is `#REF!`, `#DIV/0!`, `#N/A` or the like.
fn is_error(cell: &str) -> bool {
    let word = cell.strip_prefix('#').unwrap_or_default();
    let is_part = |byte: u8| byte.is_ascii_uppercase() || matches!(byte, b'/' | b'0');
    word == "N/A" || word.strip_suffix(['!', '?']).is_some_and(|word| word.bytes().all(is_part))
}

fn name(cell: &str) -> Name {
    // Spreadsheets turn 4 into 4.0 or 4E+00.
    let whole = cell.strip_suffix("E+00").unwrap_or(cell);
    let whole = whole
        .split_once('.')
        .filter(|(_, zeros)| zeros.bytes().all(|zero| zero == b'0'))
        .map_or(whole, |(whole, _)| whole);
    exact_number(whole).map_or_else(|| Name::Text(cell.to_owned()), Name::Number)
}

/// Parses a value. The spellings of null in Python and in databases mean no value.
fn parse_value(builder: &mut Builder, cell: &str) -> Result<Option<Value>, Problem> {
    if ["null", "nil", "(nil)", "<nil>", "none", "nan"]
        .iter()
        .any(|nothing| cell.eq_ignore_ascii_case(nothing))
    {
        return Ok(None);
    }
    let name = name(cell);
    if let (Name::Text(_), Some((digits, power))) = (&name, cell.split_once("E+"))
        && [digits, power].iter().all(|part| part.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.'))
    {
        return builder.expected("value", texts::rounded(cell));
    }
    Ok(builder.value(name))
}

/// The two values of a compare-and-set: `3 4`, `[3, 4]` or `3->4`.
fn cas_values(cell: &str) -> Option<(&str, &str)> {
    let cell = cell.trim_matches(['[', ']', '(', ')']);
    let (from, to) =
        cell.split_once("->").or_else(|| cell.split_once(',')).or_else(|| cell.split_once(' '))?;
    Some((from.trim(), to.trim()))
}
