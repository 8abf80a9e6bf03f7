//! Parses a sequence of JSON objects, including Jepsen's events in JSON:
//! `{"type":"invoke","f":"write","value":3,"process":0}`.

pub(super) mod wrapper;

use std::borrow::Cow;
use std::collections::BTreeMap;

use clojure_reader::edn::Edn;
use serde_json::{Map, Value as Json};

use super::jepsen::{self, Event, OwnFields};
use super::mapping::Mapping;
use super::{items, limits};
use crate::formats::jsonl::Problem;
use crate::recording::Recording;
use crate::texts::files as texts;

const MARKER_LINES: usize = 20;
const CALL_BYTES: usize = 1 << 16;

/// Parses the object at the start of a text, and returns it with the rest of the text.
pub(crate) fn object(line: usize, text: &str) -> Result<(Map<String, Json>, &str), Problem> {
    let entry = limits::entry(text);
    let mut values = serde_json::Deserializer::from_str(entry).into_iter();
    let expected = |line, expected| Err(Problem { line, field: "", expected });
    match values.next() {
        Some(Ok(Json::Object(mut object))) => {
            object.values_mut().for_each(floats_to_integers);
            Ok((object, &text[values.byte_offset()..]))
        }
        Some(Err(error)) if error.is_eof() && entry.len() < text.len() => Err(limits::long_entry(line)),
        Some(Err(error)) if error.is_eof() => expected(line, texts::json_object_at(1, texts::NEVER_CLOSED)),
        Some(Err(error)) => expected(
            line + error.line().max(1) - 1,
            texts::json_object_at(error.column(), json_mistake(&error)),
        ),
        _ => expected(line, texts::JSON_OBJECT.to_owned()),
    }
}

/// Describes a JSON syntax error, without its position.
pub fn json_mistake(error: &serde_json::Error) -> String {
    let message = error.to_string();
    let message = message.rsplit_once(" at line ").map_or(&*message, |(message, _)| message);
    match message.strip_prefix("EOF while parsing ") {
        Some(what) => texts::never_closed(what),
        None if message == "recursion limit exceeded" => texts::TOO_DEEP.to_owned(),
        None => message.to_owned(),
    }
}

/// Whether an object is an operation in a report of etcd's robustness tests.
pub(crate) fn is_from_etcd(object: &Map<String, Json>) -> bool {
    ["Input", "Call", "Output", "Return"].iter().all(|name| object.contains_key(*name))
// Porcupine's own operations have the same four fields.
&& object["Input"].get("Type").is_some() && object["Input"].get("Key").is_none()
}

/// Converts 4.0 to 4, because Python's data frames write integers that way in a column with missing values.
pub(super) fn floats_to_integers(value: &mut Json) {
    match value {
        Json::Array(list) => list.iter_mut().for_each(floats_to_integers),
        Json::Number(number) if number.is_f64() => {
            let float = number.as_f64().unwrap_or(f64::NAN);
            // Beyond 2^53 a float stands for several whole numbers.
            if float.fract() == 0.0 && float.abs() < 9_007_199_254_740_992.0 {
                *number = (float as i64).into();
            }
        }
        _ => {}
    }
}

/// Parses a text. If that fails, removes trailing commas before closing brackets and tries again.
pub(crate) fn read_leniently(
    text: &str,
    read: impl Fn(&str) -> Result<Recording, Problem>,
) -> Result<Recording, Problem> {
    read(text).or_else(|problem| match without_trailing_commas(text) {
        Cow::Borrowed(_) => Err(problem),
        Cow::Owned(plain) => read(&plain),
    })
}

pub(super) fn without_trailing_commas(text: &str) -> Cow<'_, str> {
    let (mut plain, mut is_quoted, mut is_escaped) = (String::with_capacity(text.len()), false, false);
    for c in text.chars() {
        if !is_quoted && matches!(c, ']' | '}') {
            let end = plain.trim_end().len();
            // A space keeps the column numbers in later error messages correct.
            if plain[..end].ends_with(',') {
                plain.replace_range(end - 1..end, " ");
            }
        }
        is_quoted ^= c == '"' && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        plain.push(c);
    }
    if plain == text { Cow::Borrowed(text) } else { Cow::Owned(plain) }
}

fn first_object(text: &str) -> Option<Map<String, Json>> {
    let item = items::skip(items::skip(text).trim_start_matches(['[', '(']));
    let parse = |text: &str| object(1, text).ok().map(|(object, _)| object);
    item.starts_with('{')
        .then(|| parse(item).or_else(|| parse(&without_trailing_commas(limits::entry(item)))))?
}

/// Whether a text has events, which are calls and returns, and not whole operations. Markers may come before the first.
pub(super) fn has_events(text: &str) -> bool {
    let is_call = |line: &str| line.contains("\"invoke\"") && line.contains("\"process\"") && is_event(line);
    is_event(text) || limits::entry(text).lines().take(MARKER_LINES).skip(1).any(is_call)
}

/// Whether a text has the type of a call near its start. Whole operations may have a `type` of `ok` too.
pub(super) fn has_calls(text: &str) -> bool {
    let start = &text.as_bytes()[..text.len().min(CALL_BYTES)];
    start.windows(7).any(|part| part.eq_ignore_ascii_case(b"invoke\""))
}

fn is_event(text: &str) -> bool {
    first_object(text).is_some_and(|object| {
        let field =
            |name| object.iter().find(|(other, _)| other.eq_ignore_ascii_case(name)).map(|(_, it)| it);
        let word = |name| jepsen::keyword(field(name).and_then(Json::as_str).unwrap_or_default());
        // In a harness's own JSON, `type` often names the operation.
        let is_jepsens = object.contains_key("f")
            || word("process") == "nemesis"
            || matches!(&*word("type"), "invoke" | "ok" | "fail" | "info");
        is_jepsens && field("type").is_some() && field("call").is_none()
    })
}

/// Whether the first object names an operation.
pub(super) fn names_an_operation(text: &str) -> bool {
    first_object(text).is_some_and(|object| object.contains_key("f") || is_from_etcd(&object))
}

/// Whether the meaning of the fields has to be worked out. Only the first object is parsed, so that JSON lines
/// with the standard names are read in a single pass.
pub(super) fn has_own_fields(text: &str, mapping: &str) -> bool {
    let standard = ["process", "f", "key", "call", "return", "ok"];
    first_object(text)
        .is_some_and(|object| !mapping.is_empty() || !standard.iter().all(|name| object.contains_key(*name)))
}

pub(super) fn read(text: &str, mapping: &Mapping<'_>) -> Result<Recording, Problem> {
    read_leniently(text, |text| {
        let mut own = OwnFields::new(mapping);
        let history = jepsen::history(text, events(text, &mut own)?, jepsen::ONLY_KEY)?;
        Ok(own.finish(history))
    })
}

pub(super) fn events(text: &str, own: &mut OwnFields) -> Result<Vec<Event<'static>>, Problem> {
    let mut events = Vec::new();
    items::each(text, |line, rest| {
        let (object, after) = object(line, rest)?;
        let fields = object.into_iter().map(|(name, value)| (Edn::Key(name.into()), edn(value)));
        jepsen::push(&mut events, Event::of(line, fields.collect(), own)?)?;
        Ok(after)
    })?;
    Ok(events)
}

fn edn(json: Json) -> Edn<'static> {
    match json {
        Json::Null => Edn::Nil,
        Json::Bool(is_true) => Edn::Bool(is_true),
        Json::Number(number) => match number.as_i64() {
            Some(number) => Edn::Int(number),
            None => Edn::Double(number.as_f64().unwrap_or_default().into()),
        },
        Json::String(text) => Edn::Str(text.into()),
        Json::Array(list) => Edn::Vector(list.into_iter().map(edn).collect()),
        Json::Object(object) => {
            let fields = object.into_iter().map(|(name, value)| (Edn::Key(name.into()), edn(value)));
            Edn::Map(fields.collect::<BTreeMap<_, _>>())
        }
    }
}
