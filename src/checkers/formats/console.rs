//! Jepsen's console log and its `history.txt`. There is a line for each call and each return, such as
//! `INFO  jepsen.util - 4 :invoke :read nil`, with spaces or tabs between the fields and an optional prefix.
//!
//! The process, `:type`, `:f` and value have the same meaning as in [`super::jepsen`]. An unnamed key is
//! called `r`. There are no times, and events are numbered by position. Other lines are skipped, because
//! other programs write to the same console.
//!
//! The etcd logs from 2014 in Porcupine's tests have this format, and Netsplit writes it for Porcupine.
//! Porcupine assumes that a failed `:cas` found another value. Netsplit assumes that only if the log has the
//! line [`STRICT`], which Porcupine skips.

use std::collections::BTreeMap;
use std::fmt::Write;

use clojure_reader::edn::{self, Edn};

use super::edn::clojure;
use super::jepsen::{self, Event, OwnFields};
use super::{Name, Spelling, Unsayable, log, unsayable};
use crate::formats::jsonl::Problem;
use crate::history::observation::{Call, Observations, Outcome};
use crate::recording::Recording;
use crate::texts::files as texts;

const KEY: &str = "r";
/// The logger name that precedes each operation that Netsplit writes.
const LOGGER: &str = "jepsen.util";
/// The line that says what a failed compare-and-set means.
const STRICT: &str = "INFO  netsplit - every :cas that fails found another value";

pub(super) fn is_line(line: &str) -> bool {
    ["INFO", "WARN", "ERROR", "DEBUG"]
        .iter()
        .any(|level| line.strip_prefix(level).is_some_and(|rest| rest.starts_with(char::is_whitespace)))
}

pub(super) fn is_event(line: &str) -> bool {
    event(line).is_some()
}

struct EventLine<'a> {
    process: i64,
    /// The event type. Neither it nor `f` includes the colon.
    kind: &'a str,
    f: &'a str,
    /// The value and what comes after it.
    rest: &'a str,
}

fn event(line: &str) -> Option<EventLine<'_>> {
    let (mut before, mut rest) = ("", line);
    loop {
        let (word, after) = first_word(rest)?;
        if let Some(kind) = word.strip_prefix(':')
            && let Some(kind) =
                ["invoke", "ok", "fail", "info"].into_iter().find(|it| it.eq_ignore_ascii_case(kind))
            && let Ok(process) = before.parse()
            && let Some((f, rest)) = first_word(after)
        {
            return Some(EventLine { process, kind, f: f.strip_prefix(':')?, rest });
        }
        (before, rest) = (word, after);
    }
}

fn first_word(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_start();
    let end = text.find(char::is_whitespace).unwrap_or(text.len());
    (end > 0).then(|| text.split_at(end))
}

pub(super) fn read(text: &str) -> Result<Recording, Problem> {
    clojure::read(text, |text| {
        let (mut events, mut is_strict) = (Vec::new(), false);
        for (index, line) in text.lines().enumerate() {
            is_strict |= line == STRICT;
            if let Some(words) = event(line) {
                let fields = fields(index + 1, &words, is_strict)?;
                jepsen::push(&mut events, Event::of(index + 1, fields, &mut OwnFields::default())?)?;
            }
        }
        jepsen::history(text, events, KEY)
    })
}

fn fields<'a>(
    line: usize,
    words: &EventLine<'a>,
    is_strict: bool,
) -> Result<BTreeMap<Edn<'a>, Edn<'a>>, Problem> {
    let value = match edn::read(words.rest) {
        Ok((value, _)) => value,
        // After a failure the value may be anything, such as the name of a Java object.
        Err(_) if matches!(words.kind, "fail" | "info") || words.rest.trim().is_empty() => Edn::Nil,
        Err(_) => {
            let expected = texts::EDN_AFTER_CALL.to_owned();
            return Err(Problem { line, field: ":value", expected });
        }
    };
    let mut fields = BTreeMap::from([
        (Edn::key("process"), Edn::Int(words.process)),
        (Edn::key("type"), Edn::key(words.kind)),
        (Edn::key("f"), Edn::key(words.f)),
        (Edn::key("value"), value),
    ]);
    if is_strict {
        fields.insert(Edn::key("error"), Edn::key(jepsen::ANOTHER_VALUE));
    }
    Ok(fields)
}

pub(super) fn write(observations: &Observations) -> Result<String, Unsayable> {
    let mut spelling = Spelling::of(observations);
    log::require_sequential_sessions(observations)?;
    let mut keys: Vec<_> = observations.operations.iter().map(|operation| operation.key).collect();
    keys.dedup();
    if keys.len() > 1 {
        return unsayable(texts::ONE_KEY);
    }
    let mut text = String::new();
    if observations.operations.iter().any(|one| one.outcome == Outcome::NotSwapped) {
        text = format!("{STRICT}\n");
    }
    for (event, operation) in log::events(observations) {
        let mut value = |value| match spelling.value(value)? {
            None => Ok("nil".to_owned()),
            Some(Name::Number(number)) if number >= 0 => Ok(number.to_string()),
            Some(Name::Number(number)) => unsayable(texts::negative(number)),
            Some(Name::Text(text) | Name::Word(text)) => unsayable(texts::only_numbers(text)),
        };
        let mut written = |to, refusal| match to {
            None => unsayable(refusal),
            to => value(to),
        };
        let (f, argument) = match operation.call {
            Call::Read => (":read", "nil".to_owned()),
            Call::Write(to) => (":write", written(to, texts::WRITE_OF_NOTHING)?),
            Call::Cas { from, to } => {
                let [from, to] = [from, to].map(|value| written(value, texts::CAS_OF_NOTHING));
                let (from, to) = (from?, to?);
                (":cas", format!("[{from} {to}]"))
            }
            Call::Append(_) | Call::Add(_) | Call::Insert(_) | Call::Remove(_) => {
                return unsayable(texts::ONLY_REGISTERS);
            }
        };
        let (kind, value) = match (event.returns, operation.outcome) {
            (false, _) => (":invoke", argument),
            (true, Outcome::Read(seen)) => (":ok", value(seen)?),
            (true, Outcome::Done) => (":ok", argument),
            (true, Outcome::NotSwapped) => (":fail", argument),
            (true, Outcome::Refused) if operation.call == Call::Read => (":fail", ":timed-out".to_owned()),
            (true, Outcome::Refused) => return unsayable(texts::refused_update(operation.id.0)),
            (true, Outcome::Values(_)) => return unsayable(texts::ONE_VALUE),
            (true, Outcome::Unknown | Outcome::Pending) => (":info", ":timed-out".to_owned()),
        };
        let process = spelling.positive_process(operation.session)?;
        // Writing to a string can't fail.
        let _ = writeln!(text, "INFO  {LOGGER} - {process}\t{kind}\t{f}\t{value}");
    }
    Ok(text)
}
