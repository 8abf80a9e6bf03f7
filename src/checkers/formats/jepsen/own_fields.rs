//! The fields and words of events that Jepsen's format doesn't have. The user may name one field as the key and
//! one as the time. Otherwise, those that [could be either](crate::formats::candidates) are tried.

use std::borrow::Cow;
use std::collections::BTreeMap;

use clojure_reader::edn::Edn;
use netsplit_sim::time::Time;

use super::timestamps::{Timestamps, text};
use super::{Event, Function, Kind, ONLY_KEY, inner, keyword, word};
use crate::formats::candidates::{Candidates, Title};
use crate::formats::decimal::PARTS;
use crate::formats::jsonl::Problem;
use crate::formats::mapping::{Mapping, OutcomeWords};
use crate::formats::table::fields::{FIELDS_LIMIT, Field};
use crate::formats::table::times::{Clock, unit_of};
use crate::formats::table::words::Status;
use crate::recording::Recording;
use crate::texts::files as texts;

/// The columns that `--columns` may name for events. An event has one time, so `end` adds nothing to `start`.
const COLUMNS: [&str; 3] = ["key", "start", "end"];

/// The choice of the user for the key or the time.
#[derive(Default, PartialEq, Eq)]
enum Choice {
    #[default]
    Open,
    NoField,
    Field(String),
}

#[derive(Default)]
pub(in crate::formats) struct OwnFields {
    key: Choice,
    time: Choice,
    /// The unit of the chosen time field, in nanoseconds.
    unit: Option<i128>,
    clock: Option<Clock>,
    outcomes: OutcomeWords,
    timestamps: Timestamps,
    candidates: Candidates,
    /// The other fields of the first event.
    watched: Option<Vec<Watched>>,
    has_key: bool,
    has_time: bool,
}

/// A field, and its slots among the candidates.
struct Watched {
    name: String,
    key: Option<usize>,
    time: Option<usize>,
}

/// Each column of a mapping such as `key=path,start=t`, with its field.
fn pairs(columns: &str) -> impl Iterator<Item = (Cow<'_, str>, Cow<'_, str>)> {
    let pairs = columns.split(',').filter(|pair| !pair.trim().is_empty());
    pairs
        .map(|pair| pair.split_once('=').unwrap_or((pair, "")))
        .map(|(column, name)| (keyword(column), keyword(name)))
}

fn take<'a>(fields: &mut BTreeMap<Edn<'a>, Edn<'a>>, name: &str) -> Option<Edn<'a>> {
    fields.remove(&Edn::Key(name.to_owned().into())).or_else(|| find(fields, name).cloned())
}

/// The value of a field, which may be nested, as `req.path` is.
fn find<'f, 'a>(fields: &'f BTreeMap<Edn<'a>, Edn<'a>>, path: &str) -> Option<&'f Edn<'a>> {
    fields.iter().find_map(|(name, value)| match (path.strip_prefix(&*word(name))?, inner(value)) {
        (_, Edn::Nil) => None,
        ("", _) => Some(value),
        (rest, Edn::Map(nested)) => find(nested, rest.strip_prefix('.')?),
        _ => None,
    })
}

/// Adds the paths by which [`find`] finds each field.
fn add_paths(paths: &mut Vec<String>, prefix: &str, fields: &BTreeMap<Edn<'_>, Edn<'_>>) {
    for (name, value) in fields {
        let path = format!("{prefix}{}", word(name));
        match inner(value) {
            _ if paths.len() == FIELDS_LIMIT => return,
            Edn::Map(nested) => add_paths(paths, &format!("{path}."), nested),
            _ => paths.push(path),
        }
    }
}

impl OwnFields {
    pub(in crate::formats) fn new(mapping: &Mapping<'_>) -> Self {
        let mut own = Self { outcomes: mapping.outcomes.clone(), ..Self::default() };
        for (column, name) in pairs(mapping.columns) {
            let choice = |name: &str| match name {
                "none" => Choice::NoField,
                name => Choice::Field(name.to_owned()),
            };
            if column == "key" {
                own.key = choice(&name);
            } else if column == "start" {
                let with_unit = name.rsplit_once(':').and_then(|(name, unit)| Some((name, unit_of(unit)?)));
                own.time = choice(with_unit.map_or(&name, |(name, _)| name));
                own.unit = with_unit.map(|(_, unit)| unit).or(Field::new(&name).unit);
            }
        }
        own
    }

    /// Whether a mapping names only columns that events can have.
    pub(in crate::formats) fn can_map(columns: &str) -> bool {
        pairs(columns).all(|(column, _)| COLUMNS.contains(&&*column))
    }

    /// The lines of each file have their own order.
    pub(in crate::formats) fn begin_file(&mut self) {
        self.timestamps = Timestamps::default();
    }

    /// The kind of a return whose `:type` is one of the file's own words.
    pub(super) fn kind(&self, word: &str, function: Option<Function>) -> Option<Kind> {
        Some(match self.outcomes.get(word)? {
            Status::Succeeded => Kind::Ok,
            Status::NotFound if matches!(function, Some(Function::Read | Function::Delete)) => Kind::Ok,
            Status::Failed | Status::NotFound => Kind::Fail,
            Status::Unknown => Kind::Info,
        })
    }

    /// Takes the time from the field that the user chose, if any.
    pub(super) fn take_time<'a>(
        &mut self,
        line: usize,
        fields: &mut BTreeMap<Edn<'a>, Edn<'a>>,
    ) -> Result<Option<Time>, Problem> {
        let Choice::Field(name) = &self.time else { return Ok(None) };
        let problem = |expected| Problem { line, field: "", expected };
        let value = take(fields, name).ok_or_else(|| problem(texts::field_in_every_event(name)))?;
        let value = text(&value);
        let clock = *self.clock.get_or_insert_with(|| Clock::of(&value, self.unit, line));
        let invalid = || problem(texts::in_own_field(name, clock.expected(&value)));
        let instant = clock.instant(&value).ok_or_else(invalid)?;
        if clock == Clock::Numbers(None) && instant % PARTS != 0 {
            return Err(problem(texts::unit_of_fractions(name)));
        }
        let time =
            u64::try_from(instant / PARTS).map_err(|_| problem(texts::in_own_field(name, texts::FROM_0)))?;
        Ok(Some(Time(time)))
    }

    /// `others` are the event's fields that Jepsen's format doesn't have.
    pub(super) fn complete<'a>(
        &mut self,
        event: &mut Event<'a>,
        others: &mut BTreeMap<Edn<'a>, Edn<'a>>,
    ) -> Result<(), Problem> {
        if let Choice::Field(name) = &self.key
            && name != "key"
        {
            event.key_field = take(others, name).unwrap_or(Edn::Nil);
            if event.kind == Kind::Invoke && event.key_field == Edn::Nil {
                return Err(Problem {
                    line: event.line,
                    field: "",
                    expected: texts::field_in_every_call(name),
                });
            }
        }
        if self.time == Choice::Open {
            self.timestamps.check(event, others)?;
        }
        self.has_key |= event.key_field != Edn::Nil;
        self.has_time |= event.time.is_some_and(|time| time != Time::ZERO);
        self.watch(event, others);
        Ok(())
    }

    fn watch(&mut self, event: &Event<'_>, others: &BTreeMap<Edn<'_>, Edn<'_>>) {
        let may_have_key = self.key == Choice::Open && !self.has_key && event.kind == Kind::Invoke;
        let may_have_time = self.time == Choice::Open && !self.has_time;
        let candidates = &mut self.candidates;
        let watched = self.watched.get_or_insert_with(|| {
            let watch = |name: String| {
                let title = Title { name: name.clone(), argument: name.clone() };
                Watched { name, key: candidates.watch_key(&title), time: candidates.watch_time(&title) }
            };
            let mut paths = Vec::new();
            add_paths(&mut paths, "", others);
            paths.into_iter().map(watch).collect()
        });
        for field in watched {
            let key = field.key.filter(|_| may_have_key);
            let time = field.time.filter(|_| may_have_time);
            if key.is_none() && time.is_none() {
                continue;
            }
            let cell = find(others, &field.name).map(text).unwrap_or_default();
            if let Some(slot) = key {
                candidates.add_key(slot, &cell);
            }
            if let Some(slot) = time {
                candidates.add_time(slot, &cell);
            }
        }
    }

    /// Adds to the history of the events what their own fields leave open.
    pub(in crate::formats) fn finish(mut self, mut history: Recording) -> Recording {
        let seen = &history.observations;
        if !self.has_key && seen.keys == [ONLY_KEY] {
            history.guesses.candidates = self.candidates.take_keys(seen.operations.len());
        }
        if !self.has_time {
            history.guesses.candidates.extend(self.candidates.times_of_events());
        }
        history.has_time_unit = self.clock.is_some_and(|clock| clock != Clock::Numbers(None));
        history
    }
}
