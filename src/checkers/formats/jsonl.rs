//! The JSON lines format: one operation per line as a JSON object, or a list of such objects. It is used both
//! for histories recorded on other systems and for simulated runs.
//!
//! ```text
//! {"process":0, "f":"write", "key":"x", "value":3, "out":null, "call":0, "return":4, "ok":true}
//! ```
//!
//! - `process` is the session, and `key` the key. Each is an integer or a string, and `"7"` is the same as `7`.
//! - `f` is `read`, `write`, `delete` or `cas`. It may also be `append` for a text, `add` for a counter, or
//!   `insert` and `remove` for a set. A key can have only one of these three types.
//! - `value` is the argument: an integer or a string, `[from, to]` for a compare-and-set, or `null` for a
//!   read. A write may also have `null`, which is the same as the empty string and is every key's initial
//!   value. A key with no value counts as 0 for a counter, and as empty for a set.
//! - `call` and `return` are times in any unit, and may have decimals. `return` is `null` if the operation
//!   never returned. The operations may be in any order, and two events with the same time are unordered.
//! - `ok` is `true` if the operation succeeded. For a read, `out` is then the result: a value, or a list of
//!   distinct values, which are siblings or the elements of a set. Nothing else needs `out`. `false` means
//!   that a compare-and-set found another value, or that any other operation definitely had no effect. `null`
//!   means that the operation may have taken effect, or still may.
//! - `call_ns` and `return_ns` are optional times in nanoseconds. If every operation has them, the history
//!   has a clock.
//! - `query` is an integer that is the same for operations that were requested together.
//! - `final` is `true` for a read made at the end of a test, after the system had time to settle.
//!
//! An `error`, or the `reason` of a failed operation, counts as it does in a table. Other fields are ignored, and a
//! note lists them. The parser is total: every text gives either a history
//! or the first [`Problem`], with its line, its field and what was expected there.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Write};

use netsplit_sim::ids::Value;
use netsplit_sim::time::Time;
use serde_json::{Map, Value as Json, json};

use crate::formats::decimal::{self, PARTS};
use crate::formats::instants::{self, Interval, Scale, Timing, Unit};
use crate::formats::mapping::Mapping;
use crate::formats::spelling::exact_number;
use crate::formats::table::fields::{self, FIELDS_LIMIT, cell};
use crate::formats::table::outcomes::Recorded;
use crate::formats::table::words::Status;
use crate::formats::table::{SAMPLE_ROWS, names, outcomes};
use crate::formats::{Builder, Format, Name, Spelling, Unsayable, items, json, unsayable, unsupported};
use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::recording::Recording;
use crate::texts::files as texts;

pub const BYTES_LIMIT: usize = 1 << 30;
pub const OPERATIONS_LIMIT: usize = 4_000_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The line, from 1.
    pub line: usize,
    /// The field; empty if it is about the whole line.
    pub field: &'static str,
    pub expected: String,
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.field {
            "" => f.write_str(&texts::in_line(self.line, &self.expected)),
            field => f.write_str(&texts::in_field(self.line, field, &self.expected)),
        }
    }
}

impl std::error::Error for Problem {}

pub fn read(text: &str) -> Result<Observations, Problem> {
    parse(text, &Mapping::default()).map(|seen| seen.observations)
}

pub(super) fn parse(text: &str, mapping: &Mapping<'_>) -> Result<Recording, Problem> {
    json::read_leniently(text, |text| {
        let mut builder = Builder::new(text)?;
        builder.outcomes = mapping.outcomes.clone();
        Ok(Reader::read(builder, text)?.finish())
    })
}

/// Adds the operations of one of several files. Times in nanoseconds take precedence, because `call` and
/// `return` may then only count the events of this file.
pub(super) fn add(builder: &mut Builder, text: &str) -> Result<Timing, Problem> {
    let Reader { builder: filled, first, clock, mut intervals, .. } =
        Reader::read(std::mem::take(builder), text)?;
    *builder = filled;
    let (added, fixed) =
        (builder.observations.operations[first..].iter(), |time: u64| i128::from(time) * PARTS);
    if clock {
        let interval = |one: &Observation| {
            (fixed(one.invoked_at.0), one.returned.map(|_| fixed(one.returned_at.max(one.invoked_at).0)))
        };
        intervals = added.map(interval).collect();
    } else if intervals.is_empty() {
        intervals = added.map(|one| (fixed(one.invoked), one.returned.map(fixed))).collect();
    }
    Ok(Timing { scale: if clock { Scale::Nanoseconds } else { Scale::Unitless }, intervals })
}

pub fn write(observations: &Observations) -> Result<String, Unsayable> {
    let mut spelling = Spelling::of(observations);
    let mut text = String::new();
    for operation in &observations.operations {
        let mut value = |value| spelling.value(value).map(|name| name.map_or(Json::Null, json));
        let (f, argument) = match operation.call {
            Call::Read => ("read", Json::Null),
            Call::Write(to) => ("write", value(to)?),
            Call::Cas { from, to } => ("cas", json!([value(from)?, value(to)?])),
            Call::Append(None) => ("append", json!("")),
            Call::Append(end) => ("append", value(end)?),
            Call::Add(amount) => ("add", json!(amount)),
            Call::Insert(element) => ("insert", value(Some(element))?),
            Call::Remove(element) => ("remove", value(Some(element))?),
        };
        let is_cas = matches!(operation.call, Call::Cas { .. });
        let (out, ok) = match operation.outcome {
            Outcome::Pending | Outcome::Unknown => (Json::Null, Json::Null),
            Outcome::Read(seen) => (value(seen)?, json!(true)),
            Outcome::Values(id) => {
                let values = observations.values_of(id).iter();
                (values.map(|&seen| value(Some(seen))).collect::<Result<_, _>>()?, json!(true))
            }
            Outcome::Done => (if is_cas { json!(true) } else { Json::Null }, json!(true)),
            Outcome::NotSwapped => (json!(false), json!(false)),
            Outcome::Refused if is_cas => {
                return unsayable(texts::refused_cas(operation.id.0));
            }
            Outcome::Refused => (Json::Null, json!(false)),
        };
        let key = json!(observations.key_name(operation.key));
        spelling.key(operation.key, true)?;
        // Writing to a string can't fail.
        let _ = write!(
            text,
            "{{\"process\": {}, \"f\": \"{f}\", \"key\": {key}, \"value\": {argument}, \"out\": {out}, \"call\": {}, \
             \"return\": {}, \"ok\": {ok}",
            spelling.process(operation.session),
            operation.invoked,
            json!(operation.returned),
        );
        if let Some(query) = operation.query {
            let _ = write!(text, ", \"query\": {query}");
        }
        if operation.is_final {
            text.push_str(", \"final\": true");
        }
        if observations.clock {
            let returned = operation.returned.map(|_| operation.returned_at.0);
            let (called, returned) = (operation.invoked_at.0, json!(returned));
            let _ = write!(text, ", \"call_ns\": {called}, \"return_ns\": {returned}");
        }
        text.push_str("}\n");
    }
    Ok(text)
}

fn json(name: Name) -> Json {
    match name {
        Name::Number(number) => number.into(),
        Name::Text(text) | Name::Word(text) => text.into(),
    }
}

type Field<T> = Result<T, Problem>;

struct Reader<'t> {
    text: &'t str,
    /// The other fields that have a text although their operation succeeded, so a text there doesn't explain a failure.
    filled_on_success: OnceCell<BTreeSet<String>>,
    builder: Builder,
    /// The number of operations from earlier files.
    first: usize,
    /// Whether every operation so far has had times in nanoseconds.
    clock: bool,
    /// Each operation's times. It stays empty as long as all are whole numbers, which serve as event numbers.
    intervals: Vec<Interval>,
    /// The names of the other fields, and whether each may hold the result of an update.
    ignored: BTreeMap<String, bool>,
    /// Those of them that count after all: the errors by name, and the ones that said why an operation failed.
    errors: BTreeSet<String>,
    reasons: BTreeSet<String>,
}

/// A time of 0 or more, as a [fixed-point number](decimal). It may be in quotes, because JavaScript's numbers
/// are too small for nanoseconds.
fn time(json: &Json) -> Option<i128> {
    let time = match json {
        Json::Number(number) => match number.as_u64() {
            Some(whole) => Some(i128::from(whole) * PARTS),
            None => decimal::number(&number.to_string()),
        },
        Json::String(text) if !text.contains(',') => decimal::number(text),
        _ => None,
    };
    time.filter(|time| *time >= 0)
}

/// Numbers the fields of the format.
fn slot(name: &str) -> Option<usize> {
    Some(match name {
        "process" => 0,
        "f" => 1,
        "key" => 2,
        "value" => 3,
        "out" => 4,
        "call" => 5,
        "return" => 6,
        "ok" => 7,
        "query" => 8,
        "final" => 9,
        "call_ns" => 10,
        "return_ns" => 11,
        _ => return None,
    })
}

fn update_returned(builder: &mut Builder, call: Call, result: &Json) {
    let nested = result.as_object().and_then(|fields| names::nested_sums().find_map(|name| fields.get(name)));
    builder.update_returned_json(call, nested.unwrap_or(result));
}

impl<'t> Reader<'t> {
    fn read(builder: Builder, text: &'t str) -> Field<Self> {
        let first = builder.observations.operations.len();
        let mut reader = Self {
            text,
            filled_on_success: OnceCell::new(),
            builder,
            first,
            clock: true,
            intervals: Vec::new(),
            ignored: BTreeMap::new(),
            errors: BTreeSet::new(),
            reasons: BTreeSet::new(),
        };
        items::each(text, |line, rest| {
            let (object, after) = json::object(line, rest)?;
            reader.builder.line = line;
            reader.operation(&object)?;
            Ok(after)
        })?;
        reader.ignored.retain(|name, _| !reader.errors.contains(name) && !reader.reasons.contains(name));
        if !reader.ignored.is_empty() {
            let names: Vec<String> = reader.ignored.keys().map(|name| format!("`{name}`")).collect();
            reader.builder.observations.notes.push(texts::ignored(texts::FIELD, names.join(", ")));
        }
        Ok(reader)
    }

    fn expected<T>(&self, field: &'static str, expected: impl Into<String>) -> Field<T> {
        self.builder.expected(field, expected)
    }

    fn finish(mut self) -> Recording {
        let all = &mut self.builder.observations;
        if !self.intervals.is_empty() {
            instants::number_events(
                all,
                &self.intervals,
                if self.clock { Unit::Ignored } else { Unit::Unknown },
            );
        } else if !self.clock {
            all.time_decimals = Some(0);
            for operation in &mut all.operations {
                operation.invoked_at = Time(operation.invoked);
                operation.returned_at = Time(operation.returned.unwrap_or_default());
            }
        }
        let mut seen = self.builder.finish(self.clock);
        seen.guesses.add_messages(&seen.observations);
        seen
    }

    /// The event numbers of the next operation. If any time is fractional, [`Self::finish`] renumbers all events.
    fn events(&mut self, call: &Json, returned: &Json) -> Field<(u64, Option<u64>)> {
        let Some(called) = time(call) else { return self.expected("call", texts::FROM_0) };
        let ended = time(returned);
        if ended.is_none() && !returned.is_null() {
            return self.expected("return", texts::FROM_0_OR_NULL);
        }
        if ended.is_some_and(|ended| ended < called) {
            return self.expected("return", texts::after_the_call(call));
        }
        if let Some(invoked) = call.as_u64()
            && (returned.is_u64() || returned.is_null())
            && self.intervals.is_empty()
        {
            return Ok((invoked, returned.as_u64()));
        }
        let fixed = |event: u64| i128::from(event) * PARTS;
        let earlier = &self.builder.observations.operations[self.first + self.intervals.len()..];
        self.intervals.extend(earlier.iter().map(|one| (fixed(one.invoked), one.returned.map(fixed))));
        self.intervals.push((called, ended));
        Ok((0, ended.map(|_| 0)))
    }

    fn operation(&mut self, object: &Map<String, Json>) -> Field<()> {
        // One pass over the object is cheaper than a search for each field, and finds the unknown ones too.
        let (mut known, mut has_others) = ([None; 12], false);
        for (name, value) in object {
            match slot(name) {
                Some(slot) => known[slot] = Some(value),
                None => has_others = true,
            }
        }
        let get = |name: &str| known[slot(name)?];
        let field = |name: &'static str| match get(name) {
            Some(value) => Ok(value),
            None => self.expected(name, texts::MISSING_FIELD),
        };
        let optional = |name: &str| get(name).unwrap_or(&Json::Null);
        self.refuse_other_kinds(object)?;
        let process = match field("process")? {
            Json::String(name) if !name.is_empty() => {
                Some(exact_number(name).map_or_else(|| Name::Text(name.clone()), Name::Number))
            }
            other => other.as_i64().map(Name::Number),
        };
        let Some(process) = process else { return self.expected("process", texts::NUMBER_OR_NAME) };
        let key = match field("key")? {
            Json::String(key) => key.clone(),
            Json::Number(key) if !key.is_f64() => key.to_string(),
            _ => return self.expected("key", texts::NUMBER_OR_NAME),
        };
        let f = field("f")?.as_str().unwrap_or_default().trim().to_lowercase();
        let is_read = f == "read";
        let value = match &*f {
            "delete" | "del" => &Json::Null,
            "read" => optional("value"),
            _ => field("value")?,
        };
        let (call, returned, ok) = (field("call")?, field("return")?, field("ok")?);
        let mapped =
            if ok.is_boolean() || ok.is_null() { None } else { self.builder.outcomes.get(&cell(ok)) };
        let ok = match mapped {
            None => ok,
            Some(Status::NotFound) if !is_read && !value.is_null() => &Json::Bool(false),
            Some(Status::Succeeded | Status::NotFound) => &Json::Bool(true),
            Some(Status::Failed) => &Json::Bool(false),
            Some(Status::Unknown) => &Json::Null,
        };
        let has_result = is_read && ok.as_bool() == Some(true) && mapped != Some(Status::NotFound);
        let out = if has_result { field("out")? } else { &Json::Null };
        let (invoked, returned) = self.events(call, returned)?;
        let call = Values(&mut self.builder).call(&f, value)?;
        let key = self.builder.key(Name::Text(key));
        let status = (has_others && returned.is_some()).then(|| self.status(object, call, ok));
        let mut operation = *self.builder.call(process, key, call, invoked)?;
        operation.outcome = match (self.outcome(call, returned, ok, out)?, status) {
            (_, Some(Status::Unknown)) => Outcome::Unknown,
            (_, Some(Status::NotFound)) if call == Call::Read => Outcome::Read(None),
            (_, Some(Status::NotFound)) if call == Call::Write(None) => Outcome::Done,
            (Outcome::Unknown, Some(Status::NotFound)) => Outcome::Refused,
            (outcome, Some(Status::Failed)) if outcome != Outcome::NotSwapped => Outcome::Refused,
            // A cas that failed with an error may never have compared anything.
            (Outcome::NotSwapped, Some(_)) if self.has_error(object) => Outcome::Refused,
            (outcome, _) => outcome,
        };
        operation.returned = returned;
        operation.query = match get("query") {
            None | Some(Json::Null) => None,
            Some(query) => match query.as_u64().and_then(|query| u32::try_from(query).ok()) {
                None => return self.expected("query", texts::WHOLE_FROM_0),
                query => query,
            },
        };
        operation.is_final = match get("final") {
            None | Some(Json::Null) => false,
            Some(Json::Bool(is_final)) => *is_final && is_read,
            Some(_) => return self.expected("final", texts::OK_VALUES),
        };
        let nanoseconds = |name: &'static str| match optional(name) {
            Json::Null => Ok(None),
            json => match json.as_u64().or_else(|| Some((time(json)? / PARTS) as u64)) {
                Some(time) => Ok(Some(Time(time))),
                None => self.expected(name, texts::NANOSECONDS),
            },
        };
        let (called_at, returned_at) = (nanoseconds("call_ns")?, nanoseconds("return_ns")?);
        self.clock &= called_at.is_some() && (returned_at.is_some() || returned.is_none());
        operation.invoked_at = called_at.unwrap_or_default();
        operation.returned_at = returned_at.filter(|_| returned.is_some()).unwrap_or_default();
        self.builder.observations.operations[operation.id.index()] = operation;
        if operation.is_acknowledged_update() {
            update_returned(&mut self.builder, call, optional("out"));
        }
        if has_others {
            self.note_other_fields(object, &operation);
        }
        Ok(())
    }

    fn has_error(&self, object: &Map<String, Json>) -> bool {
        let mut others =
            object.iter().filter(|(name, _)| self.errors.contains(*name) || self.reasons.contains(*name));
        others.any(|(name, value)| fields::error_text(name, value).is_some())
    }

    /// What `ok` and the other fields say about the next operation.
    fn status(&mut self, object: &Map<String, Json>, call: Call, ok: &Json) -> Status {
        let status = match ok.as_bool() {
            Some(true) => Status::Succeeded,
            Some(false) => Status::Failed,
            None => Status::Unknown,
        };
        let (mut errors, mut reasons) = (Vec::new(), Vec::new());
        for (name, value) in object.iter().filter(|(name, value)| slot(name).is_none() && !value.is_null()) {
            let is_new = !self.ignored.contains_key(name);
            let is_error = if is_new {
                fields::Field::named(name, value).is_error()
            } else {
                self.errors.contains(name)
            };
            if is_error {
                errors.extend(fields::error_text(name, value));
                reasons.extend(value.as_str().filter(|text| *text == "(nil)").map(Into::into));
            } else if status != Status::Succeeded
                && outcomes::may_say_why(&cell(value), self.is_reason(name, value))
            {
                reasons.push(cell(value));
                self.reasons.extend((self.reasons.len() < FIELDS_LIMIT).then(|| name.clone()));
            }
            if is_error && is_new && self.errors.len() < FIELDS_LIMIT {
                self.errors.insert(name.clone());
            }
        }
        let mut errors: Vec<&str> = errors.iter().map(|text| &**text).collect();
        let recorded = Recorded { status: Some(status), name: "ok", is_trusted: false };
        match recorded.despite(&mut self.builder, call, &mut errors) {
            Some(status) => status,
            None if status == Status::Succeeded => status,
            None => {
                errors.extend(reasons.iter().map(|text| &**text));
                outcomes::of_failure(&mut self.builder, call, Some(status), &errors)
            }
        }
    }

    /// Whether a field has texts only in operations that didn't succeed, judging by the first ones.
    fn is_reason(&self, name: &str, value: &Json) -> bool {
        let filled = self.filled_on_success.get_or_init(|| {
            let (mut filled, mut count) = (BTreeSet::new(), 0);
            // The error only ends the sample. The reader reports a real one when it gets there.
            let _ = items::each(self.text, |line, rest| {
                let (object, after) = json::object(line, rest)?;
                let is_success = |ok: &Json| {
                    *ok == true || self.builder.outcomes.get(&cell(ok)) == Some(Status::Succeeded)
                };
                if object.get("ok").is_some_and(is_success) {
                    let texts = object.into_iter().filter(|(_, value)| outcomes::is_error(&cell(value)));
                    filled.extend(texts.map(|(name, _)| name));
                }
                count += 1;
                if count < SAMPLE_ROWS { Ok(after) } else { self.expected("", "") }
            });
            filled
        });
        value.is_string() && !filled.contains(name)
    }

    fn note_other_fields(&mut self, object: &Map<String, Json>, operation: &Observation) {
        for (name, value) in object.iter().filter(|(name, value)| slot(name).is_none() && !value.is_null()) {
            let is_result = self.ignored.get(name).copied().unwrap_or_else(|| {
                let is_result = fields::Field::new(name).may_hold_a_sum();
                if self.ignored.len() < FIELDS_LIMIT {
                    self.ignored.insert(name.clone(), is_result);
                }
                is_result
            });
            if is_result && operation.is_acknowledged_update() {
                update_returned(&mut self.builder, operation.call, value);
            }
        }
    }

    /// A missing field would be a misleading complaint about an object that is something else altogether.
    fn refuse_other_kinds(&self, object: &Map<String, Json>) -> Field<()> {
        match other_kind(object) {
            Some(expected) => self.expected("", expected),
            None if object.contains_key("f") || object.contains_key("process") => Ok(()),
            None => self.expected("", texts::json_operation(Format::JsonLines.example())),
        }
    }

    fn outcome(&mut self, call: Call, returned: Option<u64>, ok: &Json, out: &Json) -> Field<Outcome> {
        match (ok, returned) {
            (Json::Null, None) => Ok(Outcome::Pending),
            (Json::Null, Some(_)) => Ok(Outcome::Unknown),
            (Json::Bool(_), None) => self.expected("ok", texts::NULL_IF_PENDING),
            (Json::Bool(true), _) if call == Call::Read => Values(&mut self.builder).read(out),
            (Json::Bool(true), _) => Ok(Outcome::Done),
            (Json::Bool(false), _) if matches!(call, Call::Cas { .. }) => Ok(Outcome::NotSwapped),
            (Json::Bool(false), _) => Ok(Outcome::Refused),
            _ => self.expected("ok", texts::or_own_words(texts::OK_VALUES)),
        }
    }
}

/// The error message for an object that is a transaction, or part of a report from etcd.
pub(super) fn other_kind(object: &Map<String, Json>) -> Option<String> {
    let f = object.get("f");
    let first_step = object.get("value").and_then(|steps| steps.get(0)?.get(0)?.as_str());
    if f.and_then(Json::as_str).is_some_and(unsupported::is_transaction)
        || first_step.is_some_and(unsupported::is_step)
    {
        return Some(texts::NO_TRANSACTIONS.to_owned());
    }
    (f.is_none() && json::is_from_etcd(object)).then(|| texts::not_etcd_report(Format::JsonLines.example()))
}

/// Parses the arguments and results of operations.
pub(super) struct Values<'b>(pub(super) &'b mut Builder);

impl Values<'_> {
    fn expected<T>(&self, field: &'static str, expected: impl Into<String>) -> Field<T> {
        self.0.expected(field, expected)
    }

    pub(super) fn call(&mut self, f: &str, value: &Json) -> Field<Call> {
        match f {
            "read" if value.is_null() => Ok(Call::Read),
            "read" => self.expected("value", texts::NULL_FOR_READ),
            "write" | "delete" | "del" => Ok(Call::Write(self.value("value", value)?)),
            "cas" => match value.as_array().map(Vec::as_slice) {
                Some([from, to]) => {
                    Ok(Call::Cas { from: self.value("value", from)?, to: self.value("value", to)? })
                }
                _ => self.expected("value", texts::PAIR_FOR_CAS),
            },
            "append" if value.is_string() => Ok(Call::Append(self.value("value", value)?)),
            "append" => self.expected("value", texts::TEXT_FOR_APPEND),
            "add" => match value.as_i64() {
                Some(amount) => Ok(Call::Add(amount)),
                None => self.expected("value", texts::WHOLE_63_BITS_FOR_ADD),
            },
            "insert" => Ok(Call::Insert(self.element(value)?)),
            "remove" => Ok(Call::Remove(self.element(value)?)),
            other => self.expected("f", unsupported::instead_of(other, texts::JSON_CALLS)),
        }
    }

    fn element(&mut self, value: &Json) -> Field<Value> {
        match self.value("value", value)? {
            Some(element) => Ok(element),
            None => self.expected("value", texts::ELEMENT),
        }
    }

    pub(super) fn read(&mut self, out: &Json) -> Field<Outcome> {
        match out {
            Json::Array(several) => self.several(several),
            _ => Ok(Outcome::Read(self.value("out", out)?)),
        }
    }

    fn several(&mut self, several: &[Json]) -> Field<Outcome> {
        let mut values = Vec::with_capacity(several.len());
        for value in several {
            match self.value("out", value)? {
                Some(value) => values.push(value),
                None => return self.expected("out", texts::NUMBERS_AND_TEXTS),
            }
        }
        Ok(self.0.several(values))
    }

    fn value(&mut self, field: &'static str, value: &Json) -> Field<Option<Value>> {
        let name = match value {
            Json::Null => return Ok(None),
            Json::String(text) => Name::Text(text.clone()),
            Json::Number(number) => match number.as_i64() {
                Some(number) => Name::Number(number),
                None => return self.expected(field, texts::WHOLE_63_BITS),
            },
            _ => return self.expected(field, texts::NUMBER_TEXT_OR_NULL),
        };
        Ok(self.0.value(name))
    }
}
