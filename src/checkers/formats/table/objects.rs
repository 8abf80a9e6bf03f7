//! Reads a harness's own JSON, with one object per operation, once its [fields](super::fields) are known.
//!
//! Times and outcomes are written as in a table, and values as in JSON lines.

use std::borrow::Cow;
use std::collections::BTreeSet;

use serde_json::Value as Json;

use super::columns::{Column, Columns};
use super::durations::Durations;
use super::fields::{Field, Fields, cell, error_text};
use super::outcomes::{self, Recorded, Response};
use super::times::Clock;
use super::watched::Watched;
use super::words::{self, Status};
use super::{hints, letters, name, names, unnamed_client};
use crate::formats::instants::{Interval, Timing};
use crate::formats::jsonl::{Problem, Values};
use crate::formats::{Builder, Name, items, jepsen, json};
use crate::history::observation::{Call, Outcome};
use crate::texts::files as texts;

/// Adds the operations of a text that `fields` has surveyed.
pub(in crate::formats) fn add(
    builder: &mut Builder,
    text: &str,
    fields: &mut Fields,
    columns: &Columns,
) -> Result<Timing, Problem> {
    let (mut clock, mut durations, mut intervals) = (None, None, Vec::new());
    let units = [Column::Start, Column::End].map(|column| columns.unit(column));
    let watched = Watched::new(builder, columns);
    items::each(text, |line, rest| {
        let (object, after) = json::object(line, rest)?;
        builder.line = line;
        let values = fields.flatten(line, object)?;
        let object = Object { values, fields: &fields.all, written_words: &fields.written_words, columns };
        let interval = if columns.first_time().is_some() {
            object.interval(builder, units, &mut clock, &mut durations)?
        } else {
            (0, Some(0))
        };
        object.add(builder, &watched, interval.1.is_some())?;
        intervals.push(interval);
        Ok(after)
    })?;
    let ignored: Vec<usize> =
        fields.ignored(columns).filter(|&place| !fields.all[place].is_extra_outcome()).collect();
    let ignored: Vec<usize> =
        ignored.into_iter().filter(|place| !columns.extras.hints.is_reason(*place)).collect();
    let shows_errors = columns.has_separate_results()
        || columns.unused().any(|place| fields.all[place].is_error() || fields.all[place].is_response());
    builder.observations.notes.extend(columns.notes(&ignored, shows_errors));
    if columns.has_instants() {
        builder.caveat(texts::NO_DURATIONS.to_owned());
    }
    if let Some(durations) = durations {
        durations.fit(builder, &mut intervals)?;
    }
    Ok(Timing { scale: Clock::scale(clock), intervals })
}

struct Object<'a> {
    values: Vec<(usize, Json)>,
    fields: &'a [Field],
    written_words: &'a BTreeSet<String>,
    columns: &'a Columns,
}

impl Object<'_> {
    fn get(&self, column: Column) -> Option<&Json> {
        self.at(self.columns.place(column)?)
    }

    fn at(&self, wanted: usize) -> Option<&Json> {
        self.values.iter().find(|(place, _)| *place == wanted).map(|(_, value)| value)
    }

    /// The value of a field that has one of these names.
    fn named(&self, names: &[&str]) -> Option<&Json> {
        let is_wanted = |place: usize| names.contains(&&*self.fields[place].name) && !self.is_data(place);
        self.values.iter().find(|(place, _)| is_wanted(*place)).map(|(_, value)| value)
    }

    /// Whether the user mapped a field to something other than the outcome, so that its name means nothing.
    fn is_data(&self, place: usize) -> bool {
        self.columns.is_assigned(place) && self.columns.place(Column::Result) != Some(place)
    }

    /// The value of the request's field with this name. A response may have an `old` and a `new` value too.
    fn argument(&self, name: &str) -> Option<&Json> {
        let is_wanted = |field: &Field| field.name == name && !field.is_in_response();
        let mut values = self.values.iter();
        values
            .find(|(place, _)| is_wanted(&self.fields[*place]) && !self.is_data(*place))
            .map(|(_, value)| value)
    }

    /// An error that names the field as the file does.
    fn problem(&self, builder: &Builder, column: Column, expected: &str) -> Problem {
        let expected = self.columns.or_another(column, expected);
        let expected = match self.columns.place(column) {
            Some(place) => texts::in_own_field(&self.fields[place].path, expected),
            None => expected,
        };
        Problem { line: builder.line, field: "", expected }
    }

    fn required(&self, builder: &Builder, column: Column) -> Result<&Json, Problem> {
        self.get(column).ok_or_else(|| self.problem(builder, column, texts::PRESENT))
    }

    fn identifier(&self, builder: &Builder, column: Column) -> Result<Option<String>, Problem> {
        if !self.columns.has(column) {
            return Ok(None);
        }
        let expected = match self.get(column) {
            Some(Json::String(text)) if column == Column::Key || !text.trim().is_empty() => {
                return Ok(Some(text.clone()));
            }
            Some(Json::Number(number)) => return Ok(Some(number.to_string())),
            Some(_) => texts::NUMBER_OR_NAME,
            None => texts::PRESENT,
        };
        match column {
            Column::Client => Err(self.problem(builder, column, &texts::or_no_client(expected))),
            _ => Err(self.problem(builder, column, expected)),
        }
    }

    /// `units` are those of the start and the end.
    fn interval(
        &self,
        builder: &mut Builder,
        units: [Option<i128>; 2],
        clock: &mut Option<Clock>,
        durations: &mut Option<Durations>,
    ) -> Result<Interval, Problem> {
        let unit = |column| units[usize::from(column == Column::End)];
        let first = self.columns.first_time().unwrap_or(Column::Start);
        let start = cell(self.required(builder, first)?);
        let clock = *clock.get_or_insert_with(|| Clock::of(&start, unit(first), builder.line));
        let instant = |column, text: &str| {
            let clock = clock.in_unit(unit(column));
            // A comma could separate either decimals or thousands.
            let instant =
                clock.instant(text).filter(|_| matches!(clock, Clock::Dates { .. }) || !text.contains(','));
            instant.ok_or_else(|| self.problem(builder, column, &clock.expected(text)))
        };
        let called = instant(first, &start)?;
        if self.columns.has(Column::Duration) {
            let duration = self.get(Column::Duration).map(cell).unwrap_or_default();
            if duration.contains(',') {
                return Err(self.problem(
                    builder,
                    Column::Duration,
                    &texts::and_found(texts::A_DURATION, duration),
                ));
            }
            let durations = durations.get_or_insert_with(|| Durations::new(self.columns, clock, called));
            return durations.interval(builder, called, &duration);
        }
        let end = self.get(Column::End).map(cell).filter(|end| !end.is_empty());
        let ended = end.map(|end| instant(Column::End, &end)).transpose()?;
        if ended.is_some_and(|ended| ended < called) {
            return Err(self.problem(builder, Column::End, texts::NOT_BEFORE_START));
        }
        Ok((called, ended))
    }

    fn call(&self, builder: &mut Builder) -> Result<Call, Problem> {
        let word = letters(&cell(self.required(builder, Column::Op)?));
        let known = words::operation(&word);
        let argument = self.get(Column::Value).filter(|value| !value.is_null());
        let pair;
        let (operation, value) = match known {
            Some("read") => return Ok(Call::Read),
            Some("delete") => return Ok(Call::Write(None)),
            Some("remove") if argument.is_none() => return Ok(Call::Write(None)),
            Some("cas")
                if let Some(from) = names::EXPECTED.iter().find_map(|name| self.argument(name))
                    && let Some(to) = names::NEW.iter().find_map(|name| self.argument(name)).or(argument) =>
            {
                pair = Json::Array(vec![from.clone(), to.clone()]);
                ("cas", &pair)
            }
            Some("cas") => ("cas", argument.unwrap_or(&Json::Null)),
            Some(operation) => (operation, self.required(builder, Column::Value)?),
            None => (&*word, &Json::Null),
        };
        let column = if known.is_some() { Column::Value } else { Column::Op };
        let call = Values(builder).call(operation, value);
        call.map_err(|problem| self.problem(builder, column, &problem.expected))
    }

    /// The texts of the fields that report an error.
    fn errors(&self) -> Vec<Cow<'_, str>> {
        let fields =
            self.values.iter().filter(|(place, _)| self.fields[*place].is_error() && !self.is_data(*place));
        fields.filter_map(|(place, value)| error_text(&self.fields[*place].path, value)).collect()
    }

    fn status(&self, builder: &mut Builder, call: Call) -> Result<Status, Problem> {
        let errors = self.errors();
        let mut errors: Vec<&str> = errors.iter().map(|error| &**error).collect();
        let status = match self.get(Column::Result) {
            Some(Json::Null) => self.columns.outcomes.get("null").or(Some(Status::Unknown)),
            Some(value) if value == "" => self.columns.outcomes.get(""),
            Some(value) => {
                Some(outcomes::of_column(builder, self.columns, &cell(value)).ok_or_else(|| {
                    self.problem(
                        builder,
                        Column::Result,
                        &texts::or_own_words(texts::and_found(texts::RESULTS, cell(value))),
                    )
                })?)
            }
            None if self.columns.has(Column::Result) && errors.is_empty() => {
                let missing = || self.problem(builder, Column::Result, texts::OUTCOME_PRESENT);
                Some(self.columns.outcomes.get("").ok_or_else(missing)?)
            }
            None => None,
        };
        if let Some(status) = Recorded::in_column(status, self.columns).despite(builder, call, &mut errors) {
            return Ok(status);
        }
        if errors.is_empty() && status.is_none_or(|status| status == Status::Succeeded) {
            let status = self.status_of_response(builder, call);
            if let Some(result) = self.get(Column::Result).filter(|_| status == Status::Succeeded) {
                builder.note_success(call, &cell(result));
            }
            return Ok(status);
        }
        errors.extend(self.reasons(call));
        Ok(outcomes::of_failure(builder, call, status, &errors))
    }

    /// The values of the fields that have no column.
    fn others(&self) -> impl Iterator<Item = (&Field, &Json)> {
        let others = self.values.iter().filter(|(place, _)| self.columns.is_unused(*place));
        others.map(|(place, value)| (&self.fields[*place], value))
    }

    /// The texts of fields such as `reason`, which may say why the operation failed.
    fn reasons(&self, call: Call) -> impl Iterator<Item = &str> {
        self.values.iter().filter_map(move |(place, value)| {
            let (field, text) = (&self.fields[*place], value.as_str()?);
            if field.is_error() && text == "(nil)" {
                return Some(text);
            }
            if self.columns.place(Column::Result) == Some(*place) {
                return None;
            }
            let only_failures = if self.columns.place(Column::Found) == Some(*place) || field.is_response() {
                // The response to a cas may be the value that it found.
                !matches!(call, Call::Cas { .. })
            } else if call == Call::Read && self.columns.place(Column::Value) == Some(*place) {
                true
            } else {
                self.columns.is_unused(*place).then_some(())?;
                !field.is_argument() && !self.columns.extras.filled_on_success.contains(place)
            };
            outcomes::may_say_why(text, only_failures).then_some(text)
        })
    }

    fn status_of_response(&self, builder: &mut Builder, call: Call) -> Status {
        let is_cas = matches!(call, Call::Cas { .. });
        let swapped = self.named(&names::SWAPPED).filter(|_| is_cas);
        let bit = swapped.and_then(Json::as_u64);
        let response = swapped
            .or_else(|| self.get(Column::Found))
            .or_else(|| self.others().find(|(field, _)| field.is_response()).map(|(_, value)| value));
        let response = Response {
            text: &response.filter(|value| !value.is_array()).map(cell).unwrap_or_default(),
            is_false: response == Some(&Json::Bool(false)) || bit == Some(0),
            is_absent: call == Call::Read && self.named(&names::EXISTS) == Some(&Json::Bool(false)),
            has_outcome: self.columns.has(Column::Result) || bit == Some(1),
        };
        let status = response.status(builder, call, |word| self.written_words.contains(word));
        if status == Status::Succeeded && !response.has_outcome && !self.columns.is_mapped(Column::Result) {
            let is_ignored = |(place, value): &&(usize, Json)| {
                let field = &self.fields[*place];
                (value.is_string() || self.columns.extras.hints.may_be_outcome(*place))
                    && self.columns.is_unused(*place)
                    && !field.is_argument()
                    && !field.may_hold_a_sum()
            };
            let ignored = self.values.iter().filter(is_ignored).map(|(place, value)| (*place, cell(value)));
            let found = if self.columns.has(Column::Found) { Column::Found } else { Column::Value };
            let found = self.get(found).filter(|_| call == Call::Read).map(cell).unwrap_or_default();
            hints::question_success(builder, self.columns, call, &found, ignored);
        }
        status
    }

    /// Whether a read lacks the field for its result, and seems to have the result in another one.
    fn has_result_elsewhere(&self) -> bool {
        let Some(found) = self.columns.place(Column::Found) else { return false };
        let is_inside =
            |(field, _): (&Field, &Json)| field.is_inside(&self.fields[found]) && !field.is_error();
        // Go fills an unused argument with zero.
        let is_filled = |value: &Json| !matches!(&*cell(value), "" | "0");
        let may_be_value =
            || !self.columns.is_mapped(Column::Found) && self.get(Column::Value).is_some_and(is_filled);
        self.get(Column::Found).is_none() && (self.others().any(is_inside) || may_be_value())
    }

    fn outcome(&self, builder: &mut Builder, call: Call) -> Result<Outcome, Problem> {
        Ok(match (self.status(builder, call)?, call) {
            (Status::Unknown, _) => Outcome::Unknown,
            (Status::NotFound, Call::Read) => Outcome::Read(None),
            (Status::Succeeded, Call::Read) if self.has_result_elsewhere() => {
                let found = self.columns.place(Column::Found).map(|place| self.columns.title(place));
                let expected = match found.filter(|_| !self.columns.is_mapped(Column::Found)) {
                    Some(found) => texts::or_found_nothing(texts::VALUE_READ, found.argument),
                    None => texts::VALUE_READ.to_owned(),
                };
                return Err(self.problem(builder, Column::Found, &expected));
            }
            (Status::Succeeded, Call::Read) => {
                let column = if self.columns.has(Column::Found) { Column::Found } else { Column::Value };
                let known = builder.observations.values.len();
                let outcome = Values(builder).read(self.get(column).unwrap_or(&Json::Null));
                builder.read_returned(known, |word| self.written_words.contains(word));
                outcome.map_err(|problem| self.problem(builder, column, &problem.expected))?
            }
            (Status::Succeeded, _) | (Status::NotFound, Call::Write(None)) => Outcome::Done,
            (Status::Failed | Status::NotFound, _) => Outcome::Refused,
        })
    }

    fn add(&self, builder: &mut Builder, watched: &Watched, has_ended: bool) -> Result<(), Problem> {
        let call = self.call(builder)?;
        let outcome = if has_ended { self.outcome(builder, call)? } else { Outcome::Pending };
        let has_result = || {
            [Column::Result, Column::Found]
                .into_iter()
                .filter_map(|column| self.get(column))
                .any(|value| !cell(value).is_empty())
        };
        if !has_ended && has_result() && self.status(builder, call) == Ok(Status::Succeeded) {
            return Err(self.problem(builder, Column::End, texts::TIME_IF_ANSWERED));
        }
        if outcome == Outcome::Done {
            // The `old` and `new` of a compare-and-set are its arguments.
            let is_result =
                if matches!(call, Call::Cas { .. }) { Field::names_a_result } else { Field::may_hold_a_sum };
            let others = self.others().filter(|(field, _)| is_result(field)).map(|(_, value)| value);
            for result in self
                .get(Column::Found)
                .filter(|_| self.columns.has_separate_results())
                .into_iter()
                .chain(others)
            {
                builder.update_returned_json(call, result);
            }
        }
        let cell_at = |place| self.at(place).map(cell).unwrap_or_default();
        watched.add_row(builder, cell_at);
        watched.add_call(builder, cell_at);
        if has_ended {
            watched.add_response(builder, call, outcome, cell_at);
        }
        let client =
            self.identifier(builder, Column::Client)?.map_or_else(|| unnamed_client(builder), |it| name(&it));
        let key = self.identifier(builder, Column::Key)?.unwrap_or_else(|| jepsen::ONLY_KEY.to_owned());
        let key = builder.key(Name::Text(key));
        let position = builder.observations.operations.len() as u64;
        let operation = builder.call(client, key, call, position).map_err(|problem| match problem.field {
            // Operations of several types seem to share a key if the keys are in an ignored field.
            "f" => Problem { expected: self.columns.or_another(Column::Key, &problem.expected), ..problem },
            _ => problem,
        })?;
        operation.outcome = outcome;
        operation.is_final = call == Call::Read && self.named(&names::FINAL) == Some(&Json::Bool(true));
        operation.query = self.named(&names::QUERY).and_then(|query| query.as_u64()?.try_into().ok());
        Ok(())
    }
}
