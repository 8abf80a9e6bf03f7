//! Recognises the meaning of the fields in a harness's own JSON. Each field is a column, named by its path,
//! such as `request.key`.
//!
//! All objects are surveyed, because reads and writes have different fields. A name isn't always enough:
//! `result` may be an outcome or the value that was read, so the field's values decide. If two fields still
//! fit one meaning, the user has to choose.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value as Json};

use super::columns::{Column, Columns, plain};
use super::letters;
use super::names::{self, ERRORS, GENERIC, RESPONSES, USUAL};
use super::outcomes;
use super::phases::Sample;
use super::rows::Row;
use super::survey::SAMPLE_ROWS;
use super::times::Clock;
use super::words;
use crate::formats::jsonl::{self, Problem};
use crate::formats::mapping::Mapping;
use crate::formats::spelling::snake_case;
use crate::formats::{Format, items, json};
use crate::texts::files as texts;

/// Objects with more fields than this use data as field names.
pub(in crate::formats) const FIELDS_LIMIT: usize = 500;
const PATH_LIMIT: usize = 1_000;

#[derive(Default)]
pub(in crate::formats) struct Field {
    pub(super) path: String,
    /// The last part of the path, without punctuation and suffixes.
    pub(super) name: String,
    /// The time unit in its name, in nanoseconds.
    pub(in crate::formats) unit: Option<i128>,
    parent: String,
    /// The suffix that was removed from the name, such as `id` or `time`.
    suffix: String,
    /// Its first value other than null.
    sample: Option<Json>,
    names_operations: bool,
    /// Whether a read has a value other than null here.
    is_in_reads: bool,
    /// The same, but without the empty string, which Go writes for an unused field.
    is_filled_in_a_read: bool,
    /// Whether one of those reads isn't recorded as failed. A `reason` for failures can't hold the results.
    is_in_answered_reads: bool,
    is_null_in_a_read: bool,
    is_ok_in_a_read: bool,
    /// Whether it has a value that isn't an outcome such as `ok`.
    has_data: bool,
}

#[derive(Default)]
pub(in crate::formats) struct Fields {
    pub(super) all: Vec<Field>,
    places: BTreeMap<String, usize>,
    /// The line of the first object.
    line: Option<usize>,
    has_arguments: bool,
    /// The first objects, as the rows of a table.
    sample: Vec<Row<'static>>,
    /// The written values that look like an outcome or an error, such as `done`, in lowercase letters.
    pub(super) written_words: BTreeSet<String>,
}

/// A value as a table would have it in a cell.
pub(in crate::formats) fn cell(value: &Json) -> Cow<'_, str> {
    match value {
        Json::Null => Cow::Borrowed(""),
        Json::String(text) => Cow::Borrowed(text.trim()),
        other => Cow::Owned(other.to_string()),
    }
}

/// The error that the value of an error field reports, if any.
pub(in crate::formats) fn error_text<'v>(path: &str, value: &'v Json) -> Option<Cow<'v, str>> {
    match value {
        _ if (*value == true || *value == 1) && Field::named(path, value).is_timeout() => {
            Some("timeout".into())
        }
        Json::Object(fields) if fields.is_empty() => Some("error".into()),
        _ => Some(cell(value)).filter(|text| outcomes::is_error(text)),
    }
}

impl Field {
    /// A field with its first value.
    pub(in crate::formats) fn named(path: &str, sample: &Json) -> Self {
        Self { sample: Some(sample.clone()), ..Self::new(path) }
    }

    pub(in crate::formats) fn new(path: &str) -> Self {
        let mut parts = path.rsplit('.').map(snake_case);
        let (mut last, parent) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
        if last == "ts" || last.ends_with("_ts") {
            last.replace_range(last.len() - 2.., "time");
        }
        if GENERIC.contains(&&*plain(&last).0) {
            last = format!("{parent}_{last}");
        }
        let (name, unit) = plain(&last);
        let suffix = letters(&last).strip_prefix(&name).unwrap_or_default().to_owned();
        Self { path: path.to_owned(), name, unit, parent: letters(&parent), suffix, ..Self::default() }
    }

    pub(super) fn is_in_response(&self) -> bool {
        RESPONSES.contains(&&*self.parent)
    }

    /// Whether it has a name such as `reply`, as opposed to `reply_id` or `response_ms`.
    pub(super) fn is_response(&self) -> bool {
        RESPONSES.contains(&&*self.name) && self.suffix.is_empty() && self.unit.is_none()
    }

    pub(super) fn names_a_result(&self) -> bool {
        let name = &*self.name;
        self.suffix.is_empty()
            && (USUAL[Column::Found as usize].2.contains(&name)
                || RESPONSES.contains(&name)
                || self.is_in_response() && matches!(name, "value" | "val" | "data"))
    }

    pub(in crate::formats) fn may_hold_a_sum(&self) -> bool {
        self.names_a_result()
            || self.suffix.is_empty()
                && (names::SUMS.contains(&&*self.name)
                    || names::COUNTS.contains(&&*self.name) && self.is_in_response())
    }

    /// Whether it may be an argument of a compare-and-set.
    pub(super) fn is_argument(&self) -> bool {
        names::EXPECTED.contains(&&*self.name) || names::NEW.contains(&&*self.name)
    }

    pub(in crate::formats) fn is_request_id(&self) -> bool {
        self.suffix == "id" && names::REQUESTS.contains(&&*self.name)
    }

    pub(in crate::formats) fn is_duration(&self) -> bool {
        self.fits(Column::Duration)
    }

    /// Whether its name says that it is a time or a duration. Such numbers repeat by chance.
    pub(in crate::formats) fn is_measurement(&self) -> bool {
        self.unit.is_some() || self.is_duration()
    }

    /// Whether it has no column, but only says how operations ended, which is taken into account.
    pub(super) fn is_extra_outcome(&self) -> bool {
        let name = &&*self.name;
        self.is_response() && !self.has_data
            || self.is_bit() && names::SWAPPED.contains(name)
            || self.is_flag() && names::EXISTS.contains(name)
    }

    pub(super) fn is_inside(&self, other: &Self) -> bool {
        self.path.strip_prefix(&other.path).is_some_and(|rest| rest.starts_with('.'))
    }

    fn is_flag(&self) -> bool {
        self.sample.as_ref().is_some_and(Json::is_boolean)
    }

    fn is_bit(&self) -> bool {
        self.is_flag() || matches!(self.sample.as_ref().and_then(Json::as_u64), Some(0 | 1))
    }

    /// Whether it says that an operation went wrong. A `timeout` that is a number is only a setting.
    pub(in crate::formats) fn is_error(&self) -> bool {
        ERRORS.contains(&&*self.name) || ERRORS.contains(&&*self.parent) || self.is_timeout()
    }

    pub(super) fn is_timeout(&self) -> bool {
        names::TIMEOUTS.contains(&&*self.name)
            && (self.is_flag() || self.name == names::TIMED_OUT && self.is_bit())
    }

    pub(super) fn fits(&self, column: Column) -> bool {
        let name = &*self.name;
        let is_usual = USUAL[column as usize].2.contains(&name);
        let is_in_response = self.is_in_response();
        let is_bare = self.suffix.is_empty();
        let is_outcome = self.is_in_reads && !self.has_data;
        match column {
            _ if self.is_error() => false,
            Column::Client | Column::Key => is_usual && !is_in_response,
            Column::Op => is_usual && !is_in_response && self.suffix != "id",
            Column::Value => is_usual && !is_in_response && is_bare,
            Column::Start | Column::End => {
                let is_time = |text: Cow<'_, str>| Clock::of(&text, None, 0).instant(&text).is_some();
                let is_message = is_bare && matches!(name, "request" | "response");
                is_usual
                    && !is_message
                    && self.suffix != "id"
                    && self.sample.as_ref().map(cell).is_none_or(is_time)
            }
            Column::Duration => is_usual && !self.is_flag(),
            Column::Result if RESPONSES.contains(&name) && self.is_ok_in_a_read => true,
            Column::Result if name == "result" => is_outcome,
            Column::Result => is_usual,
            Column::Found => {
                self.names_a_result()
                    && self.is_in_reads
                    && !self.is_flag()
                    && !self.fits(Column::Result)
                    && !self.fits(Column::End)
            }
        }
    }
}

impl Fields {
    /// Adds the fields of every object in a text.
    pub(in crate::formats) fn survey(&mut self, text: &str) -> Result<(), Problem> {
        items::each(text, |line, rest| {
            let (object, after) = json::object(line, rest)?;
            if let Some(expected) = jsonl::other_kind(&object) {
                return Err(Problem { line, field: "", expected });
            }
            self.line.get_or_insert(line);
            let values = self.flatten(line, object)?;
            if self.sample.len() < SAMPLE_ROWS {
                let mut cells = vec![Cow::Borrowed(""); self.all.len()];
                for (place, value) in &values {
                    cells[*place] = Cow::Owned(cell(value).into_owned());
                }
                self.sample.push(Row { line, cells, is_quoted: false, has_line_end: true, damage: None });
            }
            self.count(values);
            Ok(after)
        })
    }

    fn count(&mut self, values: Vec<(usize, Json)>) {
        let operation = |value: &Json| words::operation(&letters(value.as_str()?));
        // A key or a value may be called `r` too, so a field with an operation's name takes precedence.
        let named = values.iter().filter(|(place, _)| self.all[*place].fits(Column::Op));
        let called = named.chain(&values).find_map(|(_, value)| operation(value));
        let is_read = called == Some("read");
        self.has_arguments |= !matches!(called, Some("read" | "delete" | "remove" | "cas"));
        let is_new =
            |(place, value): &(usize, Json)| !self.all[*place].is_in_answered_reads && !value.is_null();
        let is_failure = |(place, value): &(usize, Json)| {
            let field = &self.all[*place];
            field.fits(Column::Result)
                && !field.is_response()
                && words::status(&letters(&cell(value))) == Some(words::Status::Failed)
        };
        let is_answered = is_read && values.iter().any(is_new) && !values.iter().any(is_failure);
        for (place, value) in values {
            let field = &mut self.all[place];
            if value.is_null() {
                field.is_null_in_a_read |= is_read;
                continue;
            }
            field.is_ok_in_a_read |= is_read
                && value
                    .as_str()
                    .is_some_and(|word| ["ok", "success"].iter().any(|ok| word.eq_ignore_ascii_case(ok)));
            field.is_filled_in_a_read |= is_read && value != "";
            if !is_read && (field.fits(Column::Value) || field.name == "new") {
                let written = value.as_array().map_or(std::slice::from_ref(&value), Vec::as_slice);
                let written = written.iter().filter_map(Json::as_str).map(letters);
                self.written_words.extend(
                    written.filter(|word| words::status(word).is_some() || words::mentions_error(word)),
                );
            }
            field.names_operations = field.names_operations || operation(&value).is_some();
            field.is_in_reads |= is_read;
            field.is_in_answered_reads |= is_answered;
            field.has_data = field.has_data
                || value.is_number()
                || value.is_array()
                || words::status(&letters(&cell(&value))).is_none();
            field.sample.get_or_insert(value);
        }
    }

    /// The values of an object and of the objects in it, each with the position of its field.
    pub(super) fn flatten(
        &mut self,
        line: usize,
        object: Map<String, Json>,
    ) -> Result<Vec<(usize, Json)>, Problem> {
        let (mut values, mut objects) = (Vec::new(), vec![(String::new(), object)]);
        while let Some((prefix, object)) = objects.pop() {
            for (name, mut value) in object {
                let path = if prefix.is_empty() { name } else { format!("{prefix}.{name}") };
                if self.all.len() > FIELDS_LIMIT || path.len() > PATH_LIMIT {
                    let expected = texts::at_most_fields(FIELDS_LIMIT, PATH_LIMIT);
                    return Err(Problem { line, field: "", expected });
                }
                match value {
                    // JavaScript writes an `Error` as an empty object, so that counts as a value.
                    Json::Object(inner) if !inner.is_empty() || !Field::new(&path).is_error() => {
                        objects.push((path, inner));
                    }
                    _ => {
                        json::floats_to_integers(&mut value);
                        let place = self.places.entry(path).or_insert_with_key(|path| {
                            self.all.push(Field::new(path));
                            self.all.len() - 1
                        });
                        values.push((*place, value));
                    }
                }
            }
        }
        Ok(values)
    }

    fn candidates(&self, column: Column) -> Vec<usize> {
        let mut places: Vec<usize> =
            (0..self.all.len()).filter(|&place| self.all[place].fits(column)).collect();
        let is_likely = |&place: &usize| match column {
            Column::Op => self.all[place].names_operations,
            _ => self.all[place].sample.is_some(),
        };
        if places.iter().any(is_likely) {
            places.retain(is_likely);
        }
        places
    }

    /// Whether the objects are operations rather than unrelated data, even if some fields need a mapping.
    pub(in crate::formats) fn are_of_operations(&self) -> bool {
        self.candidates(Column::Op).iter().any(|&place| self.all[place].names_operations)
            && [Column::Client, Column::Start].into_iter().any(|column| !self.candidates(column).is_empty())
    }

    /// The meaning of each field. `mapping` overrides the usual names, as it does for a table.
    pub(in crate::formats) fn columns(&self, mapping: &Mapping<'_>) -> Result<Columns, Problem> {
        let line = self.line.unwrap_or(1);
        let candidates = USUAL.map(|(column, ..)| self.candidates(column));
        let has_operations = self.all.iter().any(|field| field.names_operations);
        if mapping.columns.is_empty() && !has_operations && candidates[Column::Op as usize].is_empty() {
            let expected = texts::json_operation(Format::JsonLines.example());
            return Err(Problem { line, field: "", expected });
        }
        let paths = self.all.iter().map(|field| field.path.clone()).collect();
        let mut columns = Columns::of_fields(paths, line, candidates, mapping.columns)?;
        columns.outcomes = mapping.outcomes.clone();
        let samples = self.all.iter().map(|field| field.sample.as_ref().map(cell).unwrap_or_default());
        let samples =
            Row { line, cells: samples.collect(), is_quoted: false, has_line_end: true, damage: None };
        columns.drop_needless_duration();
        let has_intervals =
            (columns.has(Column::End) || columns.has(Column::Duration)) && !columns.has_instants();
        let sample = Sample { columns: &columns, rows: &self.sample, has_intervals };
        // Without their operations, any objects may seem to pair up.
        if columns.has(Column::Op) && (sample.phases().is_some() || sample.has_unmarked_pairs()) {
            let expected = texts::object_per_operation(Format::JepsenJson.example());
            return Err(Problem { line, field: "", expected });
        }
        outcomes::check_read_results(&mut columns, &self.sample);
        outcomes::survey(&mut columns, &self.sample);
        columns.look_for_times(Some(&samples));
        columns.require(Column::Value, self.has_arguments);
        // Without this, reads whose results are in an unknown field would all seem to have found nothing.
        let is_in_reads = |place: usize| self.all[place].is_in_answered_reads;
        let is_empty_response = |field: &Field| {
            field.is_null_in_a_read
                && (RESPONSES.contains(&&*field.name) || field.is_in_response() && field.name == "value")
                && !self.ignored(&columns).any(|place| is_in_reads(place) && self.all[place].is_inside(field))
        };
        // If `done` was written, a read's `"result": "done"` may be that value and not an outcome.
        let may_be_value = self.written_words.iter().any(|word| !word.is_empty())
            && !columns.is_mapped(Column::Result)
            && columns.place(Column::Result).is_some_and(|place| self.all[place].is_response());
        let may_be_ignored =
            !self.all.iter().any(is_empty_response) && self.ignored(&columns).any(is_in_reads);
        if (may_be_value || may_be_ignored)
            && !columns.place(Column::Value).is_some_and(|place| self.all[place].is_filled_in_a_read)
        {
            columns.require(Column::Found, !columns.is_mapped(Column::Found));
        }
        Ok(columns)
    }

    /// The positions of the fields that have values but no meaning.
    pub(in crate::formats) fn ignored(&self, columns: &Columns) -> impl Iterator<Item = usize> {
        columns.unused().filter(|&place| {
            let field = &self.all[place];
            let is_known = matches!(&*field.name, "final" | "query" | "expected" | "old" | "new");
            field.sample.is_some() && !field.is_error() && !is_known
        })
    }
}
