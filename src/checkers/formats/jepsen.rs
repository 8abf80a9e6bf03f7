//! Builds a history from Jepsen's events, whether they were written as EDN, as JSON or as a log. There is one
//! event for each call and one for each return.
//!
//! - `:type` is `:invoke` for a call. For a return it is `:ok`, `:fail` (the operation definitely had no
//!   effect) or `:info` (the outcome is unknown, and the process ends). Jepsen doesn't record why an
//!   operation failed, so a failed compare-and-set may have found the expected value. Netsplit's own
//!   histories add `:error :another-value` if it found another one.
//! - `:f` names the operation, and `:value` is its argument or result:
//!   - `:read` or `:get` returns a value, or a set or vector of several. The value in its call is ignored,
//!     because some tools put the result there too.
//!   - `:write` or `:put` takes a value, and `:cas` takes `[from to]`.
//!   - `:append` appends to a text, or adds an element to a list, which is stored as a text such as `[1][2]`.
//!   - `:add` adds to a counter, or to a set if any read of the key returned a collection.
//!   - `:insert`, `:broadcast` and `:remove` apply only to sets.
//!   - `:delete` writes `nil`, or removes an element from a set.
//! - The key may be given in three ways ([`keys`]). Without one, the history has a single key.
//! - `:index` is the event's number and `:time` is its time in nanoseconds, if every event has them. A value
//!   of -1 means that there is none, and so does an index that is the same in all events. Other harnesses may
//!   use [another unit](super::time_unit). The index orders the events, or else the time, or else the lines ([`timestamps`]).
//!   Without an index, events that have the same time are concurrent.
//! - `:final? true` marks a final read, as in Maelstrom's tests.
//! - `:session` is Netsplit's extension, and says that a process continues another one's session. It is
//!   needed because a Jepsen process ends after an `:info`, and never has two operations open.
//!
//! The events of the `:nemesis` are skipped, and so are markers that have neither a process nor an operation.
//! Other fields may be the key or the time ([`own_fields`]). Letter case doesn't matter in the names of fields, types and functions.

mod abandoned;
mod keys;
mod own_fields;
mod timestamps;

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use clojure_reader::edn::Edn;
use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Key, Value};
use netsplit_sim::time::{Span, Time};

pub(super) use self::own_fields::OwnFields;
use super::decimal::PARTS;
use super::instants::{self, Interval, Unit};
use super::log::Log;
use super::table::names;
use super::unchecked::Doubt;
use super::{Name, unsupported};
use crate::formats::jsonl::{OPERATIONS_LIMIT, Problem};
use crate::history::observation::{Call, Outcome};
use crate::recording::Recording;
use crate::texts::files as texts;

/// The name of the key in a history that doesn't name its only key.
pub(super) const ONLY_KEY: &str = "x";
/// The `:error` of a compare-and-set that failed because the key had another value.
pub(super) const ANOTHER_VALUE: &str = "another-value";

pub(super) struct Event<'a> {
    line: usize,
    process: i64,
    kind: Kind,
    f: Function,
    /// The `:key` field, or `nil` if there is none.
    key_field: Edn<'a>,
    /// The number of the key, once all events are known.
    key: Key,
    /// The value, without its EDN tag.
    value: Edn<'a>,
    is_tagged: bool,
    /// Whether the value is a number that an addition returned in a field such as `:result`.
    is_sum: bool,
    /// The position in [`names::RESPONSES`] of a field in which a read has another result than its value.
    other_result: Option<u8>,
    session: i64,
    index: Option<u64>,
    time: Option<Time>,
    found_another: bool,
    is_final: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Invoke,
    Ok,
    Fail,
    Info,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Function {
    Read,
    Write,
    Delete,
    Cas,
    Append,
    Add,
    Insert,
    Remove,
}

impl Function {
    fn of(name: &str) -> Option<Self> {
        Some(match name {
            "read" | "get" => Self::Read,
            "write" | "put" => Self::Write,
            "delete" | "del" => Self::Delete,
            "cas" => Self::Cas,
            "append" => Self::Append,
            "add" => Self::Add,
            "insert" | "broadcast" => Self::Insert,
            "remove" => Self::Remove,
            _ => return None,
        })
    }
}

impl<'a> Event<'a> {
    /// Parses the event that a map describes. Returns `None` if it isn't a client's event.
    pub(super) fn of(
        line: usize,
        mut fields: BTreeMap<Edn<'a>, Edn<'a>>,
        own: &mut OwnFields,
    ) -> Result<Option<Self>, Problem> {
        let problem = |field, expected: &str| Problem { line, field, expected: expected.to_owned() };
        let expected = |field, expected: &str| Err(problem(field, expected));
        if fields.keys().any(|name| matches!(name, Edn::Key(name) if has_capitals(name))) {
            let lowered = |(name, value): (Edn<'a>, _)| (Edn::Key(word(&name).into_owned().into()), value);
            fields = fields.into_iter().map(lowered).collect();
        }
        let mut take = |name: &'static str| fields.remove(&Edn::key(name)).unwrap_or(Edn::Nil);
        let (process, name, value) = (take("process"), take("f"), take("value"));
        // This is checked first, because Elle's histories may lack the other fields.
        if word(&process) == "nemesis" {
            return Ok(None);
        }
        let name = word(&name);
        if is_transaction(&name, &value) {
            return expected("", texts::NO_TRANSACTIONS);
        }
        let kind = take("type");
        let kind = word(&kind);
        let is_marker = || Function::of(&name).is_none() && !["invoke", "ok", "fail"].contains(&&*kind);
        if process == Edn::Nil && is_marker() && !fields.values().any(suggests_operation) {
            return Ok(None);
        }
        let process = match &process {
            Edn::Int(process) => *process,
            // Skipping a client's operation could change the result.
            Edn::Key(_) | Edn::Symbol(_) if Function::of(&name).is_none() => return Ok(None),
            Edn::Str(number) if let Ok(process) = number.parse() => process,
            _ => return expected("process", texts::CLIENT_OR_NAME),
        };
        let kind = match &*kind {
            word if let Some(kind) = own.kind(word, Function::of(&name)) => kind,
            "invoke" => Kind::Invoke,
            "ok" => Kind::Ok,
            "fail" => Kind::Fail,
            "info" => Kind::Info,
            _ => return expected(":type", &texts::or_own_words(texts::EVENT_TYPES)),
        };
        let f = match Function::of(&name) {
            Some(f) => f,
            // A return takes its function from its call, so this value is ignored.
            None if kind != Kind::Invoke => Function::Read,
            None => return expected(":f", &unsupported::instead_of(&name, texts::EDN_CALLS)),
        };
        let own_time = own.take_time(line, &mut fields)?;
        let mut take = |name: &'static str| fields.remove(&Edn::key(name)).unwrap_or(Edn::Nil);
        let number = |field, told: Edn<'_>| match told {
            Edn::Nil | Edn::Int(-1) => Ok(None),
            Edn::Int(number) if number >= 0 => Ok(Some(number as u64)),
            _ => Err(problem(field, texts::WHOLE_FROM_0)),
        };
        let session = match take("session") {
            Edn::Nil => process,
            Edn::Int(session) => session,
            _ => return expected(":session", texts::WHOLE_NUMBER),
        };
        let mut event = Self {
            line,
            process,
            kind,
            f,
            key_field: take("key"),
            key: Key(0),
            is_tagged: matches!(value, Edn::Tagged(..)),
            is_sum: false,
            other_result: None,
            value: untagged(value),
            session,
            index: number(":index", take("index"))?,
            time: match own_time {
                None => number(":time", take("time"))?.map(Time),
                time => time,
            },
            found_another: word(&take("error")) == ANOTHER_VALUE,
            is_final: take("final?") == Edn::Bool(true),
        };
        own.complete(&mut event, &mut fields)?;
        match (kind, f) {
            (Kind::Ok, Function::Add) => {
                if let Some(sum) = fields.iter().find_map(|(name, value)| sum(&word(name), value)) {
                    (event.value, event.is_sum) = (Edn::Int(sum), true);
                }
            }
            (Kind::Ok, Function::Read) => {
                event.other_result = fields.iter().find_map(|(name, value)| {
                    let place = names::RESPONSES.iter().position(|response| *response == word(name))?;
                    (*value != Edn::Nil && *value != event.value && word(value) != "ok")
                        .then_some(place as u8)
                });
            }
            _ => {}
        }
        Ok(Some(event))
    }
}

/// Whether a field of an entry without a process shows that the entry is an operation in another form.
fn suggests_operation(value: &Edn<'_>) -> bool {
    match inner(value) {
        Edn::Map(fields) => fields.values().any(|value| Function::of(&word(value)).is_some()),
        value => Function::of(&word(value)).is_some(),
    }
}

/// The sum in a field of an addition's return, such as `:sum 2` or `:result {:count 2}`.
fn sum(name: &str, value: &Edn<'_>) -> Option<i64> {
    let is_response = names::RESPONSES.contains(&name);
    let is_spelt = |usual: &&str| name.bytes().filter(u8::is_ascii_alphabetic).eq(usual.bytes());
    match value {
        Edn::Int(sum) if is_response || names::SUMS.iter().any(is_spelt) => Some(*sum),
        Edn::Map(fields) if is_response => fields.iter().find_map(|(name, value)| match value {
            Edn::Int(sum) if names::nested_sums().any(|usual| usual == word(name)) => Some(*sum),
            _ => None,
        }),
        _ => None,
    }
}

/// Recognises a transaction by its name, or by a value such as `[[:r 1 nil] [:w 2 3]]`, which some workloads
/// call a read or a write.
fn is_transaction(name: &str, value: &Edn<'_>) -> bool {
    let is_step = |step: &Edn<'_>| matches!(inner(step), Edn::Vector(step) if step.len() == 3 && unsupported::is_step(&word(&step[0])));
    unsupported::is_transaction(name)
        || matches!(inner(value), Edn::Vector(steps) | Edn::List(steps) if steps.first().is_some_and(is_step))
}

/// The name of a keyword in lower case, or of a string in its place, since JSON has no keywords.
fn word<'a>(value: &'a Edn<'_>) -> Cow<'a, str> {
    match value {
        Edn::Key(word) | Edn::Str(word) => keyword(word),
        _ => Cow::Borrowed(""),
    }
}

pub(super) fn keyword(text: &str) -> Cow<'_, str> {
    let word = text.trim().trim_start_matches(':');
    if has_capitals(word) { Cow::Owned(word.to_ascii_lowercase()) } else { Cow::Borrowed(word) }
}

fn has_capitals(text: &str) -> bool {
    text.bytes().any(|byte| byte.is_ascii_uppercase())
}

/// Adds a client's event to the list, unless the list is full.
pub(super) fn push<'a>(events: &mut Vec<Event<'a>>, event: Option<Event<'a>>) -> Result<(), Problem> {
    let Some(event) = event else { return Ok(()) };
    if events.len() == 2 * OPERATIONS_LIMIT {
        let expected = texts::at_most_operations(OPERATIONS_LIMIT);
        return Err(Problem { line: event.line, field: "", expected });
    }
    events.push(event);
    Ok(())
}

/// Adds the events of one of several files, which has `lines` lines before it. Each file may count its
/// events from 0, so their indexes are dropped.
pub(super) fn append<'a>(
    all: &mut Vec<Event<'a>>,
    events: Vec<Event<'a>>,
    lines: usize,
) -> Result<(), Problem> {
    for event in events {
        let line = event.line;
        if event.time.is_none() {
            return Err(Problem { line, field: ":time", expected: texts::EVENTS_WITH_TIMES.to_owned() });
        }
        push(all, Some(Event { line: line + lines, index: None, ..event }))
            .map_err(|problem| Problem { line, ..problem })?;
    }
    Ok(())
}

/// Builds the history from events that all have a time, and no index.
pub(super) fn history_by_time(mut events: Vec<Event<'_>>, only_key: &str) -> Result<Recording, Problem> {
    events.put_in_order_by_key(|event| event.time);
    let mut seen = history_in_order(Log::new("")?, events, only_key)?;
    // Events with the same time must not be ordered by their lines or their files.
    let fixed = |time: Time| i128::from(time.0) * PARTS;
    let operations = seen.observations.operations.iter();
    let intervals: Vec<Interval> =
        operations.map(|one| (fixed(one.invoked_at), one.returned.map(|_| fixed(one.returned_at)))).collect();
    instants::number_events(&mut seen.observations, &intervals, Unit::Ignored);
    (seen.ties, _) = instants::put_in_order(&mut seen.observations, &mut seen.guesses);
    Ok(seen)
}

/// Builds the history from a text's events. `only_key` is the name to use for an unnamed key.
pub(super) fn history(text: &str, mut events: Vec<Event<'_>>, only_key: &str) -> Result<Recording, Problem> {
    let log = Log::new(text)?;
    // An index that never changes was never set.
    if events.len() > 1 && events.iter().all(|event| event.index == events[0].index) {
        events.iter_mut().for_each(|event| event.index = None);
    }
    if events.iter().all(|event| event.index.is_none()) {
        // A time that never changes was never set either.
        let has_times = events.iter().all(|event| event.time.is_some())
            && events.iter().any(|event| event.time != events[0].time);
        if has_times && !events.is_sorted_by(|earlier, later| earlier.time < later.time) {
            return history_by_time(events, only_key);
        }
        timestamps::check_times(&events)?;
    }
    if events.iter().all(|event| event.index.is_some()) && !events.is_sorted_by_key(|event| event.index) {
        events.put_in_order_by_key(|event| event.index);
    }
    history_in_order(log, events, only_key)
}

fn history_in_order(mut log: Log, mut events: Vec<Event<'_>>, only_key: &str) -> Result<Recording, Problem> {
    abandoned::check(&events)?;
    keys::assign(&mut log.builder, &mut events, only_key)?;
    let (sets, lists) = collections(&events);
    if mark_final_reads(&mut events, &sets) {
        log.builder.observations.notes.push(texts::UNMARKED_FINAL_READS.to_owned());
    }
    let mut reader = Reader { log, sets, lists, clock: true };
    for event in events {
        reader.log.builder.line = event.line;
        reader.event(&event)?;
    }
    Ok(reader.log.builder.finish(reader.clock))
}

/// How long Maelstrom lets a system recover before the final reads.
const RECOVERY: Span = Span(10_000_000_000);

/// Maelstrom's g-set workload doesn't mark its final reads, so they are recognised by their pattern: in the history of one
/// unnamed set, a long pause is followed only by one read per process. Returns whether there were such reads.
fn mark_final_reads(events: &mut [Event<'_>], sets: &BTreeSet<Key>) -> bool {
    let fits = |event: &Event<'_>| !event.is_final && event.key_field == Edn::Nil && event.key == Key(0);
    if sets.is_empty() || !events.iter().all(fits) {
        return false;
    }
    let is_pause = |pair: &[Event<'_>]| {
        pair[1].kind == Kind::Invoke
            && pair[0]
                .time
                .zip(pair[1].time)
                .is_some_and(|(from, to)| to.0.saturating_sub(from.0) >= RECOVERY.0)
    };
    let Some(pause) = events.windows(2).rposition(is_pause) else { return false };
    let (last, mut readers) = (&mut events[pause + 1..], BTreeSet::new());
    let are_final = last.iter().all(|event| {
        event.f == Function::Read && (event.kind != Kind::Invoke || readers.insert(event.process))
    });
    last.iter_mut().for_each(|event| event.is_final = are_final);
    are_final
}

/// A value without its tags.
pub(super) fn untagged(mut value: Edn<'_>) -> Edn<'_> {
    // The library's values implement `Drop`, so a pattern can't move the inner value out.
    while let Edn::Tagged(_, inner) = &mut value {
        value = std::mem::replace(&mut **inner, Edn::Nil);
    }
    value
}

/// Like [`untagged`], for a borrowed value.
fn inner<'a, 'e>(mut value: &'a Edn<'e>) -> &'a Edn<'e> {
    while let Edn::Tagged(_, inner) = value {
        value = inner;
    }
    value
}

/// Finds the keys that are sets, and those that are lists. A key with additions is a set, and a key with
/// appends is a list, if a read returned a collection or an argument wasn't a number or a text, respectively.
fn collections(events: &[Event<'_>]) -> (BTreeSet<Key>, BTreeSet<Key>) {
    let (mut added, mut appended) = (BTreeSet::new(), BTreeSet::new());
    let (mut collections, mut in_order) = (BTreeSet::new(), BTreeSet::new());
    for event in events {
        let (key, value) = (event.key, inner(&event.value));
        match (event.kind, event.f) {
            (Kind::Ok, Function::Read) => match value {
                Edn::Set(_) => drop(collections.insert(key)),
                Edn::Vector(_) | Edn::List(_) => {
                    collections.insert(key);
                    in_order.insert(key);
                }
                _ => {}
            },
            (Kind::Invoke, Function::Add) => {
                added.insert(key);
                if !matches!(value, Edn::Int(_)) {
                    collections.insert(key);
                }
            }
            (Kind::Invoke, Function::Append) => {
                appended.insert(key);
                if !matches!(value, Edn::Str(_)) {
                    in_order.insert(key);
                }
            }
            (Kind::Invoke, Function::Insert | Function::Remove) => drop(collections.insert(key)),
            // The value that an update returns is irrelevant.
            _ => {}
        }
    }
    added.retain(|key| collections.contains(key));
    appended.retain(|key| in_order.contains(key));
    (added, appended)
}

struct Reader {
    log: Log,
    sets: BTreeSet<Key>,
    lists: BTreeSet<Key>,
    /// Whether every event so far has had a time.
    clock: bool,
}

impl Reader {
    fn expected<T>(&self, field: &'static str, expected: impl Into<String>) -> Result<T, Problem> {
        self.log.builder.expected(field, expected)
    }

    fn event(&mut self, event: &Event<'_>) -> Result<(), Problem> {
        let number = self.log.event(":index", event.index)?;
        self.clock &= event.time.is_some();
        let at = event.time.unwrap_or_default();
        if event.kind == Kind::Invoke {
            let call = self.call(event)?;
            let operation = self.log.call(event.process, event.session, event.key, call, number)?;
            (operation.invoked_at, operation.is_final) = (at, event.is_final && call == Call::Read);
            return Ok(());
        }
        let call = self.log.open(event.process)?.call;
        let outcome = match event.kind {
            Kind::Ok if call == Call::Read => {
                if let Some(place) = event.other_result {
                    self.log.builder.doubt(Doubt::ResultElsewhere, names::RESPONSES[usize::from(place)]);
                }
                self.answer(event.key, &event.value)?
            }
            Kind::Ok => {
                self.note_result(call, event);
                Outcome::Done
            }
            Kind::Fail if matches!(call, Call::Cas { .. }) && event.found_another => Outcome::NotSwapped,
            Kind::Fail => Outcome::Refused,
            Kind::Info | Kind::Invoke => Outcome::Unknown,
        };
        let operation = self.log.returns(event.process, outcome, number)?;
        operation.returned_at = at;
        operation.is_final |= event.is_final && call == Call::Read;
        Ok(())
    }

    /// A return normally repeats its call's argument, so only another value is a result, such as a sum or the previous value.
    fn note_result(&mut self, call: Call, event: &Event<'_>) {
        let builder = &mut self.log.builder;
        let value = keys::pair(&event.value).map_or(&event.value, |(_, value)| inner(value));
        let result = match (call, value) {
            (Call::Add(amount), Edn::Int(sum)) if *sum != amount || event.is_sum => sum.to_string(),
            (Call::Write(written), Edn::Int(number))
                if builder.observations.text(written).parse() != Ok(*number) =>
            {
                number.to_string()
            }
            (Call::Write(written), Edn::Str(text)) if builder.observations.text(written) != text => {
                text.to_string()
            }
            _ => return,
        };
        builder.update_returned(call, &result);
    }

    fn call(&mut self, event: &Event<'_>) -> Result<Call, Problem> {
        let value = &event.value;
        match event.f {
            Function::Read => Ok(Call::Read),
            Function::Write => Ok(Call::Write(self.value(value)?)),
            Function::Delete if *value == Edn::Nil => Ok(Call::Write(None)),
            Function::Delete if self.sets.contains(&event.key) => Ok(Call::Remove(self.element(value)?)),
            Function::Delete => self.expected(":value", texts::NIL_FOR_DELETE),
            Function::Cas => match keys::pair(value) {
                Some((from, to)) => Ok(Call::Cas { from: self.value(from)?, to: self.value(to)? }),
                None => self.expected(":value", texts::EDN_PAIR_FOR_CAS),
            },
            Function::Append if self.lists.contains(&event.key) => Ok(Call::Append(self.list(&[value])?)),
            Function::Append => Ok(Call::Append(self.value(value)?)),
            Function::Add if !self.sets.contains(&event.key) => match value {
                Edn::Int(amount) => Ok(Call::Add(*amount)),
                _ => self.expected(":value", texts::NUMBER_FOR_ADD),
            },
            Function::Add | Function::Insert => Ok(Call::Insert(self.element(value)?)),
            Function::Remove => Ok(Call::Remove(self.element(value)?)),
        }
    }

    fn answer(&mut self, key: Key, value: &Edn<'_>) -> Result<Outcome, Problem> {
        let elements: Vec<&Edn<'_>> = match inner(value) {
            Edn::Set(set) => set.iter().collect(),
            Edn::Vector(list) | Edn::List(list) if self.lists.contains(&key) => {
                let list: Vec<&Edn<'_>> = list.iter().collect();
                return Ok(Outcome::Read(self.list(&list)?));
            }
            Edn::Vector(list) | Edn::List(list) => list.iter().collect(),
            _ => return Ok(Outcome::Read(self.value(value)?)),
        };
        let elements = elements.into_iter().map(|element| self.element(element)).collect::<Result<_, _>>()?;
        Ok(self.log.builder.several(elements))
    }

    /// Encodes a list as a text in which the elements can be told apart.
    fn list(&mut self, elements: &[&Edn<'_>]) -> Result<Option<Value>, Problem> {
        let mut text = String::new();
        for element in elements {
            name(&self.log.builder, element)?;
            text.push_str(&format!("[{}]", inner(element)));
        }
        Ok(self.log.builder.value(Name::Text(text)))
    }

    fn element(&mut self, value: &Edn<'_>) -> Result<Value, Problem> {
        match self.value(value)? {
            Some(element) => Ok(element),
            None => self.expected(":value", texts::ELEMENT),
        }
    }

    fn value(&mut self, value: &Edn<'_>) -> Result<Option<Value>, Problem> {
        Ok(name(&self.log.builder, value)?.and_then(|name| self.log.builder.value(name)))
    }
}

fn name(builder: &super::Builder, value: &Edn<'_>) -> Result<Option<Name>, Problem> {
    match inner(value) {
        Edn::Nil => Ok(None),
        Edn::Int(number) => Ok(Some(Name::Number(*number))),
        Edn::Str(text) => Ok(Some(Name::Text(text.clone().into_owned()))),
        Edn::Key(word) => Ok(Some(Name::Word(format!(":{word}")))),
        Edn::Bool(is_true) => Ok(Some(Name::Word(is_true.to_string()))),
        _ => builder.expected(":value", texts::EDN_VALUE),
    }
}
