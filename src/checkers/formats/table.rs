//! Tables with a header, as exported by a spreadsheet or a database, with one operation per row, or with one
//! row for each call and one for each return ([`entries`]).
//!
//! - The columns may be in any order. They are recognised by their usual names ([`columns()`]), or the user
//!   assigns them.
//! - Times are dates, or numbers in any unit ([`times`], [`separators`]), and the rows may be in any order.
//!   A duration may replace the start or the end ([`durations`]). Without times, each client's rows must be in the order of its operations.
//! - A read's result is in the value column, or in a column of its own. An empty cell means no value,
//!   and a row may leave out its last empty cells.
//! - An operation with an end time succeeded, unless its result says otherwise. An error's text may show
//!   that it could still have taken effect ([`super::errors`]).
//!
//! JSON with its own field names is treated as a table too: see [`fields`] and [`objects`].

mod columns;
mod comments;
mod durations;
mod entries;
pub(super) mod fields;
mod hints;
mod ignored;
pub(super) mod names;
pub(super) mod objects;
pub(super) mod outcomes;
mod phases;
mod rows;
mod separators;
mod survey;
pub(super) mod times;
mod watched;
pub(super) mod words;

use std::cell::OnceCell;
use std::collections::BTreeSet;

use netsplit_sim::ids::{Key, Value};

use self::columns::Column;
pub use self::columns::{Columns, Sought};
use self::comments::{RowKind, body};
use self::durations::Durations;
use self::entries::{Entry, OpenCalls};
pub(super) use self::fields::Fields;
use self::ignored::Ignored;
use self::outcomes::{Recorded, Response};
use self::rows::{Row, rows};
use self::separators::Separators;
pub(super) use self::survey::SAMPLE_ROWS;
use self::times::Clock;
use self::watched::Watched;
use self::words::Status;
use super::guesses::Question;
use super::instants::{Interval, Timing};
use super::mapping::Mapping;
use super::spelling::{exact_number, letters};
use super::unchecked::Doubt;
use super::{Builder, Name, absent, guesses, json, limits, unsupported};
use crate::formats::jsonl::Problem;
use crate::history::observation::{Call, Outcome};
use crate::recording::Recording;
use crate::texts::files as texts;

/// How many rows are searched for the header, since a title may precede it.
const HEADER_ROWS: usize = 8;

/// Whether a text looks like a table: it has columns for clients and operations, or two consecutive rows near
/// the top have at least four cells. The second needs as many as the first, unless it names an operation.
pub(super) fn is_table(text: &str) -> bool {
    let names_two = |row| {
        Columns::of(&row, "").is_ok_and(|columns| columns.has(Column::Client) && columns.has(Column::Op))
    };
    if rows(text).take(HEADER_ROWS).any(names_two) {
        return true;
    }
    let names_an_operation =
        |row: &Row<'_>| row.cells.iter().any(|cell| words::operation(&letters(cell)).is_some());
    let first: Vec<Row<'_>> = rows(text).take(HEADER_ROWS).collect();
    first.windows(2).any(|pair| {
        let width = pair[1].cells.len();
        width > 3
            && (width == pair[0].cells.len() || width < pair[0].cells.len() && names_an_operation(&pair[1]))
    })
}

/// Whether one of the first rows names the columns that every history has.
pub(super) fn has_header(text: &str) -> bool {
    rows(text)
        .take(HEADER_ROWS)
        .any(|row| Columns::of(&row, "").is_ok_and(|columns| columns.missing().is_none()))
}

/// The columns of a table, or `None` if it has no rows.
pub(super) fn columns(text: &str, mapping: &Mapping<'_>) -> Result<Option<Columns>, Problem> {
    let is_whole = |columns: &Result<Columns, _>| {
        columns.as_ref().is_ok_and(|columns: &Columns| columns.missing().is_none())
    };
    let headers =
        rows(text).take(HEADER_ROWS).map(|row| (row.cells.len(), Columns::of(&row, mapping.columns)));
    // The header is the first row that names all required columns. Otherwise the widest row is used to report
    // what is missing.
    let header = headers.reduce(|best, next| {
        let is_better = !is_whole(&best.1) && (is_whole(&next.1) || next.0 > best.0);
        if is_better { next } else { best }
    });
    let mut columns = header.map(|(_, columns)| columns).transpose()?;
    if let Some(columns) = &mut columns {
        columns.outcomes = mapping.outcomes.clone();
        survey::settle(columns, text);
    }
    Ok(columns)
}

pub(super) fn read(text: &str, mapping: &Mapping<'_>) -> Result<Recording, Problem> {
    limits::check(text)?;
    guesses::with_both_times(mapping, |mut builder| {
        let Some(columns) = columns(text, mapping)? else { return Ok(builder.finish(false)) };
        let timing = add(&mut builder, text, columns)?;
        absent::resolve(&mut builder.observations, absent::is_spelling);
        Ok(builder.finish_with(&timing))
    })
}

/// The fields of JSON that has its own names for them.
pub(super) fn survey(text: &str) -> Result<Fields, Problem> {
    let mut fields = Fields::default();
    fields.survey(text)?;
    Ok(fields)
}

pub(super) fn read_objects(text: &str, mapping: &Mapping<'_>) -> Result<Recording, Problem> {
    json::read_leniently(text, |text| {
        limits::check(text)?;
        guesses::with_both_times(mapping, |mut builder| {
            let mut fields = survey(text)?;
            let columns = fields.columns(mapping)?.whole()?;
            let timing = objects::add(&mut builder, text, &mut fields, &columns)?;
            Ok(builder.finish_with(&timing))
        })
    })
}

pub(super) fn add(builder: &mut Builder, text: &str, columns: Columns) -> Result<Timing, Problem> {
    // This is checked first, because such tables usually lack a column too.
    let is_transaction = |row: &Row<'_>| unsupported::is_transaction(columns.cell(row, Column::Op));
    if let Some(row) = body(text, &columns).take(HEADER_ROWS).find(is_transaction) {
        return Err(Problem { line: row.line, field: "", expected: texts::NO_TRANSACTIONS.to_owned() });
    }
    if columns.extras.has_unmarked_pairs {
        return Err(Problem { line: columns.line, field: "", expected: texts::UNMARKED_PAIRS.to_owned() });
    }
    let columns = columns.whole()?;
    let (mut open, mut ignored) = (OpenCalls::default(), Ignored::new(&columns));
    let mut table = Table {
        text,
        clock: None,
        end_unit: columns.unit(Column::End),
        durations: None,
        watched: Watched::new(builder, &columns),
        columns,
        separators: Separators::of(text),
        intervals: Vec::new(),
        written_errors: OnceCell::new(),
        unclear_rows: BTreeSet::new(),
    };
    let mut commented_out = None;
    for (row, kind) in comments::classified(text, &table.columns) {
        match kind {
            RowKind::Data => {}
            RowKind::Unclear => drop(table.unclear_rows.insert(row.line)),
            RowKind::CommentedOut => {
                commented_out.get_or_insert(row.line);
                continue;
            }
            RowKind::Comment => continue,
        }
        ignored.add(&table.columns, &row);
        builder.line = row.line;
        if let Some(damage) = damage(&table.columns, &row) {
            return builder.expected("", damage);
        }
        if table.watched.has_possible_times() && !entries::is_fault(&table.columns, &row) {
            table.watched.add_row(builder, |place| row.cell(Some(place)).into());
        }
        if let Some(entry) = open.add(&table.columns, row)? {
            table.operation(builder, &entry).map_err(|problem| table.columns.with_advice(problem))?;
        }
    }
    for entry in open.unanswered() {
        table.operation(builder, &entry).map_err(|problem| table.columns.with_advice(problem))?;
    }
    let columns = &table.columns;
    builder.observations.notes.extend(ignored.notes(columns));
    builder.observations.notes.extend(columns.extras.phases.as_ref().and_then(|phases| phases.note(columns)));
    if let Some(line) = commented_out {
        builder.caveat(texts::comments_ignored(line));
    }
    if columns.extras.phases.is_none() && columns.has_instants() {
        builder.caveat(texts::NO_DURATIONS.to_owned());
    }
    if let Some(durations) = &table.durations {
        durations.fit(builder, &mut table.intervals)?;
    }
    Ok(Timing { scale: Clock::scale(table.clock), intervals: table.intervals })
}

/// The error message for a row that was damaged when it was saved.
fn damage(columns: &Columns, row: &Row<'_>) -> Option<String> {
    if let Some(damage) = row.damage {
        Some(damage.to_owned())
    } else if !row.has_line_end && row.cells.len() < columns.width() && !entries::is_fault(columns, row) {
        Some(texts::short_row(columns.width(), row.cells.len()))
    } else {
        row.cells.iter().find(|cell| is_error(cell)).map(texts::spreadsheet_error)
    }
}

struct Table<'t> {
    text: &'t str,
    columns: Columns,
    /// The format of the times, which the first row determines.
    clock: Option<Clock>,
    /// The unit in the end column's name, in nanoseconds.
    end_unit: Option<i128>,
    durations: Option<Durations>,
    watched: Watched,
    separators: Separators<'t>,
    intervals: Vec<Interval>,
    /// The written values that look like errors. Finding them takes another pass, which few tables need.
    written_errors: OnceCell<BTreeSet<String>>,
    /// The lines that were read as data, but may be comments.
    unclear_rows: BTreeSet<usize>,
}

impl Table<'_> {
    fn times(&mut self, builder: &mut Builder, entry: &Entry<'_>) -> Result<Interval, Problem> {
        let first = self.columns.first_time().unwrap_or(Column::Start);
        let start = self.columns.cell(entry.call(), first);
        let clock =
            *self.clock.get_or_insert_with(|| Clock::of(start, self.columns.unit(first), entry.call().line));
        let mut instant = |field, line, text: &str| {
            builder.line = line;
            let clock = if field == "end" { clock.in_unit(self.end_unit) } else { clock };
            let plain = match clock {
                Clock::Dates { .. } => None,
                Clock::Numbers(_) => self.separators.remove(builder, &self.columns, field, text)?,
            };
            match clock.instant(plain.as_deref().unwrap_or(text)) {
                Some(instant) => Ok(instant),
                None if text.contains("E+") => builder.expected(field, texts::rounded(text)),
                None => builder.expected(field, clock.expected(text)),
            }
        };
        let called = instant(if first == Column::Start { "start" } else { "end" }, entry.call().line, start)?;
        if self.columns.has(Column::Duration) {
            let duration = self.columns.cell(entry.call(), Column::Duration);
            let plain = self.separators.remove_from_duration(builder, duration)?;
            let durations =
                self.durations.get_or_insert_with(|| Durations::new(&self.columns, clock, called));
            return durations.interval(builder, called, plain.as_deref().unwrap_or(duration));
        }
        let end = entry.response().map(|row| (row.line, self.columns.cell(row, Column::End)));
        let end = end.filter(|(_, end)| !end.is_empty() || matches!(entry, Entry::Pair(..)));
        let ended = end.map(|(line, end)| instant("end", line, end)).transpose()?;
        if ended.is_some_and(|ended| ended < called) {
            return builder.expected("end", texts::NOT_BEFORE_START);
        }
        Ok((called, ended))
    }

    fn call(&self, builder: &mut Builder, row: &Row<'_>) -> Result<Call, Problem> {
        let value = self.columns.cell(row, Column::Value);
        let word = letters(self.columns.cell(row, Column::Op));
        Ok(match words::operation(&word).unwrap_or(&word) {
            "read" => Call::Read,
            "write" => Call::Write(parse_value(builder, value)?),
            "delete" => Call::Write(None),
            "remove" if value.is_empty() => Call::Write(None),
            "cas" => match self.cas_arguments(row) {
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
        })
    }

    fn cas_arguments<'r>(&self, row: &'r Row<'_>) -> Option<(&'r str, &'r str)> {
        let (extras, value) = (&self.columns.extras, self.columns.cell(row, Column::Value));
        let to = Some(row.cell(extras.new)).filter(|new| !new.is_empty()).unwrap_or(value);
        cas_values(value).or_else(|| extras.expected.map(|_| (row.cell(extras.expected), to)))
    }

    fn is_written(&self, error: &str) -> bool {
        let written = self.written_errors.get_or_init(|| {
            let word = |row: &Row<'_>, column| letters(self.columns.cell(row, column));
            let phase = |row: &Row<'_>| self.columns.extras.phases.as_ref()?.of(&self.columns, row);
            let calls = body(self.text, &self.columns).filter(|row| phase(row) != Some(words::Phase::Return));
            let values = calls.filter_map(|row| match words::operation(&word(&row, Column::Op))? {
                "write" => Some(word(&row, Column::Value)),
                "cas" => Some(letters(self.cas_arguments(&row)?.1)),
                _ => None,
            });
            values.filter(|value| words::mentions_error(value)).collect()
        });
        written.contains(error)
    }

    /// `returned` is the value in the row of a return, unless it only repeats the call's.
    fn status(
        &self,
        builder: &mut Builder,
        call: Call,
        row: &Row<'_>,
        returned: &str,
    ) -> Result<Status, Problem> {
        let extras = &self.columns.extras;
        let mut errors: Vec<&str> = extras.errors.iter().map(|&place| row.cell(Some(place))).collect();
        errors.retain(|cell| outcomes::is_error(cell));
        if words::bit(row.cell(extras.timeout)) == Some(true) {
            errors.push("timeout");
        }
        let of_phase = extras.phases.as_ref().and_then(|phases| phases.status(&self.columns, row));
        let result = self.columns.cell(row, Column::Result);
        let Some(of_result) = outcomes::of_column(builder, &self.columns, result) else {
            return builder.expected("result", texts::or_own_words(texts::and_found(texts::RESULTS, result)));
        };
        let status = match of_result {
            Status::Succeeded if result.is_empty() => of_phase,
            Status::Succeeded => of_phase.or(Some(Status::Succeeded)),
            other => Some(other),
        };
        let recorded = Recorded::in_column(status, &self.columns);
        if let Some(status) = recorded.despite(builder, call, &mut errors) {
            return Ok(status);
        }
        if errors.is_empty() && status.is_none_or(|status| status == Status::Succeeded) {
            let status = self.status_of_response(builder, call, row, returned, of_phase.is_some());
            if status == Status::Succeeded && of_phase.is_none() && self.columns.has(Column::Result) {
                builder.note_success(call, result);
            }
            return Ok(status);
        }
        errors
            .extend(extras.errors.iter().map(|&place| row.cell(Some(place))).filter(|cell| *cell == "(nil)"));
        // The response to a cas may be the value that it found.
        let is_cas = matches!(call, Call::Cas { .. });
        let others = self.columns.unused().filter(|&place| Some(place) != extras.response).map(|place| {
            let is_argument = [extras.expected, extras.new].contains(&Some(place));
            (row.cell(Some(place)), !is_argument && !extras.filled_on_success.contains(&place))
        });
        let returned = if call == Call::Read { self.columns.cell(row, Column::Value) } else { returned };
        let others = others.chain([row.cell(extras.response), returned].map(|cell| (cell, !is_cas)));
        errors.extend(others.filter(|&(cell, only)| outcomes::may_say_why(cell, only)).map(|(cell, _)| cell));
        Ok(outcomes::of_failure(builder, call, status, &errors))
    }

    /// `has_phase` says whether the word that marks the return is an outcome.
    fn status_of_response(
        &self,
        builder: &mut Builder,
        call: Call,
        row: &Row<'_>,
        returned: &str,
        has_phase: bool,
    ) -> Status {
        let extras = &self.columns.extras;
        let swapped = row.cell(extras.swapped.filter(|_| matches!(call, Call::Cas { .. })));
        let text = [swapped, row.cell(extras.response)].into_iter().find(|text| !text.is_empty());
        let text = text.unwrap_or(returned);
        let response = Response {
            text,
            is_false: text.eq_ignore_ascii_case("false") || words::bit(swapped) == Some(false),
            is_absent: words::flag(row.cell(extras.exists)) == Some(false),
            has_outcome: self.columns.has(Column::Result) || has_phase || swapped == "1",
        };
        let status = response.status(builder, call, |word| self.is_written(word));
        if status == Status::Succeeded && !response.has_outcome && !self.columns.is_mapped(Column::Result) {
            let ignored = extras
                .ignored
                .iter()
                .chain(&extras.swapped)
                .map(|&place| (place, row.cell(Some(place)).into()));
            let found = if self.columns.has(Column::Found) { Column::Found } else { Column::Value };
            hints::question_success(builder, &self.columns, call, self.columns.cell(row, found), ignored);
        }
        status
    }

    fn read(&self, builder: &mut Builder, row: &Row<'_>) -> Result<Outcome, Problem> {
        let value = self.columns.cell(row, Column::Value);
        let (found, other) = match self.columns.place(Column::Found) {
            None => (value, row.cell(self.columns.extras.response)),
            place => (row.cell(place), value),
        };
        // Go fills an unused argument with zero.
        if found.is_empty() && !words::is_blank(other) && other != "0" && !other.eq_ignore_ascii_case("ok") {
            builder.doubt(Doubt::ResultElsewhere, other);
        }
        let known = builder.observations.values.len();
        let value = parse_value(builder, found)?;
        builder.read_returned(known, |word| self.is_written(word));
        Ok(Outcome::Read(value))
    }

    fn outcome(
        &self,
        builder: &mut Builder,
        call: Call,
        entry: &Entry<'_>,
        has_ended: bool,
    ) -> Result<Outcome, Problem> {
        let Some(row) = entry.response() else { return Ok(Outcome::Pending) };
        builder.line = row.line;
        let (extras, cell) = (&self.columns.extras, |column| self.columns.cell(row, column));
        let value = cell(Column::Value);
        let returned = match entry {
            Entry::Pair(called, _) if name(self.columns.cell(called, Column::Value)) != name(value) => value,
            _ => "",
        };
        Ok(match (self.status(builder, call, row, returned)?, call) {
            (status, _) if !has_ended => {
                let is_answered = !letters(cell(Column::Result)).is_empty();
                if is_answered && status != Status::Unknown {
                    return builder.expected("end", texts::TIME_IF_ANSWERED);
                }
                Outcome::Pending
            }
            (Status::Unknown, _) => Outcome::Unknown,
            (Status::NotFound, Call::Read) => Outcome::Read(None),
            (Status::Succeeded, Call::Read) => self.read(builder, row)?,
            (Status::Succeeded, _) | (Status::NotFound, Call::Write(None)) => {
                let is_argument = |place| {
                    matches!(call, Call::Cas { .. }) && [extras.expected, extras.new].contains(&Some(place))
                };
                for &place in extras.results.iter().filter(|&&place| !is_argument(place)) {
                    builder.update_returned(call, row.cell(Some(place)));
                }
                builder.update_returned(call, returned);
                if matches!((call, entry), (Call::Add(_), Entry::Pair(..)))
                    && returned.is_empty()
                    && !value.is_empty()
                {
                    builder.doubt(Doubt::RepeatedAmount, value);
                }
                Outcome::Done
            }
            (Status::Failed | Status::NotFound, _) => Outcome::Refused,
        })
    }

    fn operation(&mut self, builder: &mut Builder, entry: &Entry<'_>) -> Result<(), Problem> {
        let has_times = self.columns.first_time().is_some();
        let (called, ended) = if has_times { self.times(builder, entry)? } else { (0, Some(0)) };
        let row = entry.call();
        builder.line = row.line;
        let cell = |column| self.columns.cell(row, column);
        let has_client = self.columns.has(Column::Client);
        if has_client && cell(Column::Client).is_empty() {
            return builder.expected("client", texts::or_no_client(texts::NAME_IN_EVERY_ROW));
        }
        let call = self.call(builder, row)?;
        let outcome = self.outcome(builder, call, entry, ended.is_some())?;
        self.watched.add_call(builder, |place| row.cell(Some(place)).into());
        if let Some(response) = entry.response().filter(|_| self.watched.has_possible_outcomes()) {
            let phases = self.columns.extras.phases.as_ref();
            if phases.is_none_or(|phases| phases.status(&self.columns, response).is_none()) {
                self.watched.add_response(builder, call, outcome, |place| response.cell(Some(place)).into());
            }
        }
        let client = if has_client { name(cell(Column::Client)) } else { unnamed_client(builder) };
        let key = match cell(Column::Key) {
            "" => super::jepsen::ONLY_KEY,
            key => key,
        };
        let key: Key = builder.key(Name::Text(key.to_owned()));
        if self.unclear_rows.contains(&row.line) {
            builder.guess(Question::Comment, &row.cells[0]);
        }
        let operation = builder.call(client, key, call, row.line as u64)?;
        let is_final = |row: &Row<'_>| words::flag(row.cell(self.columns.extras.is_final)) == Some(true);
        operation.outcome = outcome;
        operation.is_final = call == Call::Read && (is_final(row) || entry.response().is_some_and(is_final));
        operation.query = row.cell(self.columns.extras.query).parse().ok();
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

/// Without a client column, each of several files is one client. In a single file, each operation is.
fn unnamed_client(builder: &Builder) -> Name {
    match &*builder.file {
        "" => Name::Text(texts::client_number(builder.observations.operations.len() + 1)),
        file => name(file),
    }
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
