//! The key-value logs in Porcupine's tests, with one map per line:
//! `{:process 0, :type :invoke, :f :get, :key "0", :value nil}`.
//!
//! A key holds a text, which is initially empty. `:get` reads it, `:put` replaces it and `:append` extends
//! it. Every operation returns `:ok` or is still open at the end. Porcupine would treat an open read as one
//! that found nothing, so the writer refuses those. There are no times, and events are numbered by position.
//! Porcupine doesn't support escapes, so texts with quotes, backslashes or line breaks can't be written.
//! These logs are parsed as Jepsen's EDN.

use std::fmt::Write;

use clojure_reader::edn::{self, Edn};

use super::{Name, Spelling, Unsayable, log, unsayable};
use crate::history::observation::{Call, Observations, Outcome};
use crate::texts::files as texts;

/// Whether a line belongs to such a log. Unlike the EDN that Netsplit writes, these events have no `:index`.
pub(super) fn is_line(line: &str) -> bool {
    let Ok(Edn::Map(map)) = &edn::read_string(line) else { return false };
    let has = |name: &'static str| map.contains_key(&Edn::key(name));
    let is_call = |name: &'static str| map.get(&Edn::key("f")) == Some(&Edn::key(name));
    has("key") && !has("index") && ["get", "put", "append"].into_iter().any(is_call)
}

pub(super) fn write(observations: &Observations) -> Result<String, Unsayable> {
    let mut spelling = Spelling::of(observations);
    log::require_sequential_sessions(observations)?;
    let quoted = |text: String| {
        if text.contains(['"', '\\']) || text.contains(char::is_control) {
            return unsayable(texts::no_escapes(text));
        }
        Ok(format!("\"{text}\""))
    };
    let mut text = String::new();
    for (event, operation) in log::events(observations) {
        let (f, argument) = match operation.call {
            Call::Read => (":get", "nil".to_owned()),
            Call::Write(to) => (":put", quoted(spelling.text(to)?)?),
            Call::Append(end) => (":append", quoted(spelling.text(end)?)?),
            Call::Cas { .. } | Call::Add(_) | Call::Insert(_) | Call::Remove(_) => {
                return unsayable(texts::ONLY_TEXTS);
            }
        };
        let id = operation.id.0;
        let (kind, value) = match (event.returns, operation.outcome) {
            (false, Outcome::Pending) if operation.call == Call::Read => {
                return unsayable(texts::open_read(id));
            }
            (false, _) => (":invoke", argument),
            (true, Outcome::Read(seen)) => (":ok", quoted(spelling.text(seen)?)?),
            (true, Outcome::Done) => (":ok", argument),
            (true, _) => return unsayable(texts::unanswered(id)),
        };
        let key = match spelling.key(operation.key, true)? {
            Name::Text(key) | Name::Word(key) => quoted(key)?,
            Name::Number(key) => quoted(key.to_string())?,
        };
        let process = spelling.positive_process(operation.session)?;
        // Writing to a string can't fail.
        let _ = writeln!(text, "{{:process {process}, :type {kind}, :f {f}, :key {key}, :value {value}}}");
    }
    Ok(text)
}
