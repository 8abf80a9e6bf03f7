//! Events that neither `:index` nor `:time` orders are ordered by their lines. No timestamp may contradict that.

use std::borrow::Cow;
use std::collections::BTreeMap;

use clojure_reader::edn::Edn;

use super::{Event, inner, word};
use crate::formats::jsonl::Problem;
use crate::formats::spelling::letters;
use crate::formats::table::times::Clock;
use crate::texts::files as texts;

/// A timestamp's name is one of each of these, as in `wall_time_ms`. Others, such as `elapsed_time` or `commit_ts`, don't have to increase.
const PREFIXES: [&str; 10] =
    ["", "wall", "event", "log", "logged", "created", "local", "unix", "epoch", "real"];
const NOUNS: [&str; 10] =
    ["time", "timestamp", "ts", "t", "at", "date", "datetime", "when", "nanos", "millis"];
const UNITS: [&str; 5] = ["", "ns", "us", "ms", "s"];

#[derive(Default)]
pub(super) struct Timestamps {
    /// The index and the time of the first event, which also decides the fields.
    first: Option<(Option<u64>, Option<u64>)>,
    fields: Vec<Field>,
}

struct Field {
    name: String,
    clock: Clock,
    /// The latest timestamp, and its line.
    latest: Option<(i128, usize)>,
}

impl Timestamps {
    /// `others` are the event's fields that Jepsen's format doesn't have.
    pub(super) fn check(
        &mut self,
        event: &Event<'_>,
        others: &BTreeMap<Edn<'_>, Edn<'_>>,
    ) -> Result<(), Problem> {
        let (line, order) = (event.line, (event.index, event.time.map(|time| time.0)));
        let first = self.first.get_or_insert_with(|| {
            let stamps = others.iter().filter(|(name, _)| is_timestamp(&letters(&word(name))));
            self.fields.extend(stamps.map(|(name, value)| Field {
                name: word(name).into_owned(),
                clock: Clock::of(&text(value), None, line),
                latest: None,
            }));
            order
        });
        // An index or a time that never changes orders nothing.
        if *first != order {
            self.fields.clear();
        }
        for Field { name, clock, latest } in &mut self.fields {
            let value = others.iter().find(|(other, _)| word(other) == *name.as_str());
            let Some(time) = value.and_then(|(_, value)| clock.instant(&text(value))) else { continue };
            if let Some((_, above)) = latest.replace((time, line)).filter(|(latest, _)| time < *latest) {
                return Err(Problem { line, field: "", expected: texts::events_in_order_of(name, above) });
            }
        }
        Ok(())
    }
}

/// Checks the events that have a `:time`, when others don't.
pub(super) fn check_times(events: &[Event<'_>]) -> Result<(), Problem> {
    let timed = events.iter().filter(|event| event.time.is_some());
    let inversion = timed.clone().zip(timed.skip(1)).find(|(above, event)| event.time < above.time);
    let Some((above, event)) = inversion else { return Ok(()) };
    Err(Problem { line: event.line, field: "", expected: texts::events_in_order(above.line) })
}

fn is_timestamp(name: &str) -> bool {
    let rests = PREFIXES.iter().filter_map(|prefix| name.strip_prefix(prefix));
    rests
        .flat_map(|rest| NOUNS.iter().filter_map(move |noun| rest.strip_prefix(noun)))
        .any(|unit| UNITS.contains(&unit))
}

pub(super) fn text<'v>(value: &'v Edn<'_>) -> Cow<'v, str> {
    match inner(value) {
        // A time of day gets a date, so that it can be parsed.
        Edn::Str(text) if text.find(':') == Some(2) => Cow::Owned(format!("2000-01-01 {text}")),
        Edn::Str(text) => Cow::Borrowed(text),
        other => Cow::Owned(other.to_string()),
    }
}
