//! Settles the meaning of the columns whose names aren't enough, by looking at a table's rows.
//!
//! It stops as soon as it has seen enough, so that a long table isn't parsed twice.

use std::collections::BTreeSet;

use super::columns::{Column, Columns};
use super::entries::OpenCalls;
use super::fields::Field;
use super::hints::Hints;
use super::phases::{Phases, Sample};
use super::rows::Row;
use super::times::is_date;
use super::{body, letters, names, outcomes, words};

pub(in crate::formats) const SAMPLE_ROWS: usize = 1_000;
const SAMPLE_READS: usize = 100;

/// The positions of the columns that have a meaning, but no name in `--columns`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Extras {
    /// Says whether a row is a call or a return.
    pub(super) phases: Option<Phases>,
    /// Whether the rows seem to be calls and returns, although no column says which is which.
    pub(super) has_unmarked_pairs: bool,
    pub(super) request: Option<usize>,
    pub(super) errors: Vec<usize>,
    pub(super) timeout: Option<usize>,
    pub(super) expected: Option<usize>,
    pub(super) new: Option<usize>,
    pub(super) swapped: Option<usize>,
    pub(super) exists: Option<usize>,
    pub(super) is_final: Option<usize>,
    pub(super) query: Option<usize>,
    /// A column such as `reply`, which may show an error.
    pub(super) response: Option<usize>,
    /// Every column that may hold the result of an update.
    pub(super) results: Vec<usize>,
    /// The columns that have texts in successful rows too, so a text there doesn't explain a failure.
    pub(super) filled_on_success: Vec<usize>,
    pub(super) hints: Hints,
    /// The columns that have no meaning at all.
    pub(super) ignored: Vec<usize>,
}

impl Extras {
    /// Whether a column counts in every row. The others may also have cells that are ignored.
    pub(super) fn uses(&self, place: usize) -> bool {
        let phase = self.phases.as_ref().map(|phases| phases.place);
        [phase, self.request, self.timeout, self.swapped, self.exists, self.is_final].contains(&Some(place))
            || self.errors.contains(&place)
    }
}

pub(super) fn settle(columns: &mut Columns, text: &str) {
    let sample: Vec<Row<'_>> = body(text, columns).take(SAMPLE_ROWS).collect();
    let fields = columns.offered.iter().map(|name| Field::new(name)).collect();
    let mut survey = Survey { columns, fields, sample };
    survey.find_operation();
    survey.find_end();
    survey.find_events();
    survey.columns.drop_needless_duration();
    survey.find_flags();
    survey.find_read_results(text);
    outcomes::check_read_results(survey.columns, &survey.sample);
    survey.find_update_results();
    outcomes::survey(survey.columns, &survey.sample);
    survey.columns.look_for_times(survey.sample.first());
}

struct Survey<'a> {
    columns: &'a mut Columns,
    fields: Vec<Field>,
    sample: Vec<Row<'a>>,
}

/// Evidence for whether a column holds the results of reads.
#[derive(Default)]
struct Candidate {
    place: usize,
    has_read_data: bool,
    has_write_data: bool,
    has_sum: bool,
    /// Whether a read has a number that may also be a status code for success.
    has_read_code: bool,
    has_write_ok: bool,
    has_written_value: bool,
    differs_from_value: bool,
}

impl Survey<'_> {
    fn cells(&self, place: usize) -> impl Iterator<Item = &str> {
        self.sample.iter().map(move |row| row.cell(Some(place))).filter(|cell| !cell.is_empty())
    }

    fn unused(&self, fits: impl Fn(&Field) -> bool) -> Option<usize> {
        self.columns.unused().find(|&place| fits(&self.fields[place]))
    }

    fn named(&self, names: &[&str]) -> Option<usize> {
        self.unused(|field| names.contains(&&*field.name))
    }

    /// Looks for another column with this meaning, if it was given to `place` only because of its name.
    fn release(&mut self, column: Column, place: Option<usize>) {
        if place.is_some() && self.columns.place(column) == place && !self.columns.is_mapped(column) {
            self.columns.set(column, self.unused(|field| field.fits(column)));
        }
    }

    /// `call` and `request` may be the start time or the operation.
    fn find_operation(&mut self) {
        let names_operations = |&place: &usize| {
            self.cells(place).next().is_some_and(|cell| words::operation(&letters(cell)).is_some())
        };
        let Some(place) = self.columns.place(Column::Start).filter(names_operations) else { return };
        let is_known = self.columns.place(Column::Op).as_ref().is_some_and(names_operations);
        self.release(Column::Start, Some(place));
        if !is_known && !self.columns.is_mapped(Column::Op) && self.columns.is_unused(place) {
            self.columns.set(Column::Op, Some(place));
        }
    }

    /// `response` and `return` may be the end time or the result.
    fn find_end(&mut self) {
        let is_time = |cell: &str| is_date(cell) || words::is_number(cell);
        let result = self.columns.place(Column::End).filter(|&place| {
            let first = self.sample.first().map_or("", |row| row.cell(Some(place)));
            let is_pending = first.is_empty() && self.columns.has(Column::Start);
            self.fields[place].is_response() && !is_time(first) && !is_pending
        });
        self.release(Column::End, result);
        self.release(Column::End, self.columns.place(Column::Found));
    }

    fn find_events(&mut self) {
        let request = (0..self.fields.len())
            .find(|&place| self.fields[place].is_request_id() && !self.columns.is_assigned(place));
        let times = [Column::Start, Column::End]
            .map(|time| self.columns.place(time).filter(|&at| Some(at) != request));
        let duration = self.columns.place(Column::Duration).filter(|_| times[0].xor(times[1]).is_some());
        // If calls and returns have separate rows, only the returns have a duration.
        let has_intervals = matches!(times, [Some(start), Some(end)] if start != end)
            || duration.is_some_and(|place| 2 * self.cells(place).count() > self.sample.len());
        // `type` may be the phase rather than the operation, and `request_id` isn't a time.
        let mut columns = self.columns.clone();
        let has_operations =
            |&place: &usize| self.cells(place).any(|cell| words::operation(&letters(cell)).is_some());
        if !columns.place(Column::Op).as_ref().is_some_and(has_operations) {
            let other =
                columns.unused().find(|place| self.fields[*place].fits(Column::Op) && has_operations(place));
            columns.set(Column::Op, other);
        }
        columns.set(Column::Start, times[0]);
        let sample = Sample { columns: &columns, rows: &self.sample, has_intervals };
        let Some(phases) = sample.phases() else {
            self.columns.extras.has_unmarked_pairs = sample.has_unmarked_pairs();
            return;
        };
        let has_intervals = has_intervals && duration.is_none();
        let phase = Some(phases.place);
        (self.columns.extras.phases, self.columns.extras.request) = (Some(phases), request);
        for column in [Column::Op, Column::Result, Column::Start] {
            self.release(column, phase);
            self.release(column, request);
        }
        if has_intervals {
            return;
        }
        let mut time = self.columns.place(Column::Start);
        if !self.columns.is_mapped(Column::Start) {
            time = time.or_else(|| names::INSTANTS.iter().find_map(|name| self.named(&[name])));
        }
        self.columns.set(Column::Start, time);
        self.columns.set(Column::End, time);
    }

    fn find_flags(&mut self) {
        // `found` may only say whether the key exists, unless the values are true and false themselves.
        let has_flag = |place| self.cells(place).any(|cell| words::flag(cell).is_some());
        let exists = self.columns.place(Column::Found).filter(|&place| {
            names::EXISTS.contains(&&*self.fields[place].name)
                && has_flag(place)
                && self.cells(place).all(|cell| words::flag(cell).is_some())
                && !self.columns.place(Column::Value).is_some_and(has_flag)
        });
        self.release(Column::Found, exists);
        let flag = |names: &[&str]| {
            self.named(names).filter(|&place| self.cells(place).all(|cell| words::flag(cell).is_some()))
        };
        let bit = |names: &[&str]| {
            self.named(names).filter(|&place| self.cells(place).all(|cell| words::bit(cell).is_some()))
        };
        self.columns.extras = Extras {
            errors: self.columns.unused().filter(|&place| self.fields[place].is_error()).collect(),
            timeout: flag(&names::TIMEOUTS).or_else(|| bit(&[names::TIMED_OUT])),
            swapped: bit(&names::SWAPPED),
            exists: flag(&names::EXISTS),
            is_final: flag(&names::FINAL),
            expected: self.named(&names::EXPECTED),
            new: self.named(&names::NEW),
            query: self.named(&names::QUERY),
            ..self.columns.extras.clone()
        };
    }

    fn find_read_results(&mut self, text: &str) {
        if !self.columns.has(Column::Found) && !self.columns.is_mapped(Column::Found) {
            let (candidates, is_in_value) = self.candidates(text);
            let (mut fitting, mut is_unclear) = (Vec::new(), false);
            for one in candidates {
                let is_named = self.fields[one.place].names_a_result();
                let is_outcome = self.columns.place(Column::Result) == Some(one.place);
                // An unknown outcome, such as 503, must not turn the outcomes into values.
                let has_values = if is_outcome {
                    one.has_read_data && one.has_written_value || one.has_sum && !is_in_value
                } else {
                    // If updates say `OK`, a read's 200 isn't a status code.
                    one.has_read_data || one.has_read_code && one.has_write_ok && !is_in_value
                };
                if is_named && one.differs_from_value {
                    is_unclear |= one.has_read_data && !is_outcome;
                } else if is_named && has_values {
                    fitting.push(one.place);
                } else {
                    // Otherwise, every read would seem to have found nothing.
                    is_unclear |= !is_in_value && one.has_written_value && (is_named || !one.has_write_data);
                }
            }
            match fitting[..] {
                [place] => self.columns.set(Column::Found, Some(place)),
                _ => self.columns.require(Column::Found, is_unclear || !fitting.is_empty()),
            }
        }
        self.release(Column::Result, self.columns.place(Column::Found));
    }

    /// Also returns whether any read has a result in the value column.
    fn candidates(&self, text: &str) -> (Vec<Candidate>, bool) {
        let columns = &*self.columns;
        let outcome = columns
            .place(Column::Result)
            .filter(|&place| self.fields[place].is_response() && !columns.is_mapped(Column::Result));
        let mut candidates: Vec<Candidate> = columns
            .unused()
            .chain(outcome)
            .map(|place| Candidate { place, ..Candidate::default() })
            .collect();
        // A late value among the outcomes is rejected rather than ignored, so the sample is enough for them.
        let limit = if columns.unused().next().is_some() { usize::MAX } else { SAMPLE_ROWS };
        let (mut open, mut written, mut reads, mut is_in_value) =
            (OpenCalls::default(), BTreeSet::new(), 0, false);
        let entries = body(text, columns).take(limit).map_while(|row| open.add(columns, row).ok()).flatten();
        for (count, entry) in entries.enumerate() {
            let Some(row) = entry.response() else { continue };
            let operation = words::operation(&letters(columns.cell(entry.call(), Column::Op)));
            if operation == Some("read") {
                let value = columns.cell(row, Column::Value);
                // Go fills an unused argument with zero.
                let has_value =
                    written.contains(value) && !value.is_empty() || value != "0" && !words::is_blank(value);
                let mut has_result = has_value;
                for one in &mut candidates {
                    let cell = row.cell(Some(one.place));
                    let is_data = words::is_data(cell) && columns.outcomes.get(cell).is_none();
                    one.has_read_data |= is_data;
                    one.has_read_code |= matches!(cell, "200" | "201" | "204");
                    one.has_written_value |= !cell.is_empty() && written.contains(cell);
                    one.differs_from_value |= has_value && cell != value;
                    has_result |= is_data && self.fields[one.place].names_a_result();
                }
                is_in_value |= has_value;
                reads += usize::from(has_result);
            } else if count < SAMPLE_ROWS {
                let value = columns.cell(entry.call(), Column::Value);
                written.insert(value.to_owned());
                for one in &mut candidates {
                    let cell = row.cell(Some(one.place));
                    one.has_write_ok |= cell.eq_ignore_ascii_case("ok");
                    one.has_write_data |= words::is_data(cell);
                    one.has_sum |= operation == Some("add") && words::is_data(cell) && words::is_number(cell);
                }
            }
            if reads == SAMPLE_READS {
                break;
            }
        }
        (candidates, is_in_value)
    }

    fn find_update_results(&mut self) {
        let others = self.columns.unused().filter(|&place| self.fields[place].may_hold_a_sum());
        let found = self.columns.place(Column::Found).filter(|_| self.columns.has_separate_results());
        self.columns.extras.results = found.into_iter().chain(others).collect();
        self.columns.extras.response = found.or_else(|| self.unused(Field::is_response));
        let Extras { expected, new, results, .. } = &self.columns.extras;
        let is_ignored =
            |place: &usize| !results.contains(place) && ![*expected, *new].contains(&Some(*place));
        self.columns.extras.ignored = self.columns.unused().filter(is_ignored).collect();
    }
}
