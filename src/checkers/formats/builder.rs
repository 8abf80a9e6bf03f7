//! Builds a history for the parsers. It numbers sessions, keys and values in order of first appearance, and
//! rejects input that is invalid in every format.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::{Key, OpId, Value};
use netsplit_sim::time::Time;

use super::blanks::Blanks;
use super::candidates::{Candidates, Rows};
use super::guesses::Guesses;
use super::instants::{Scale, Timing, Unit};
use super::mapping::OutcomeWords;
use super::spelling::exact_number;
use super::unchecked::Unchecked;
use super::{absent, full_width, instants, limits, untimed};
use crate::formats::jsonl::{OPERATIONS_LIMIT, Problem};
use crate::history::observation::{Call, Observation, Observations, Outcome, Session, ValuesId};
use crate::recording::Recording;
use crate::texts::files as texts;

/// A value, key or session before it is numbered. The number 3 and the text “3” are different names.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Name {
    Number(i64),
    Text(String),
    /// A keyword, `true` or `false`.
    Word(String),
}

impl Name {
    fn into_text(self) -> String {
        match self {
            Self::Number(number) => number.to_string(),
            Self::Text(text) | Self::Word(text) => text,
        }
    }
}

#[derive(Default)]
pub(crate) struct Builder {
    /// The line that is being read, from 1.
    pub(crate) line: usize,
    /// The name of the file that is being read, if there are several.
    pub(super) file: String,
    pub(crate) observations: Observations,
    sessions: BTreeMap<Name, Session>,
    keys: BTreeMap<Name, Key>,
    values: BTreeMap<Name, Value>,
    /// The data type of each key that isn't a plain register, and the line that revealed it.
    data_types: BTreeMap<Key, (&'static str, usize)>,
    /// The first value that a read returned twice, its line, and the number of reads with duplicates.
    twice: Option<(Value, usize, usize)>,
    /// Whether any key or value has a character that isn't ASCII.
    has_unicode: bool,
    pub(super) unchecked: Unchecked,
    pub(super) guesses: Guesses,
    pub(super) candidates: Candidates,
    /// The cells of successful operations in the outcome column.
    pub(super) blank_outcomes: Blanks,
    /// The kind of rows in the latest table.
    pub(super) rows: Rows,
    pub(super) outcomes: OutcomeWords,
    /// The notes that every result repeats, because it may depend on them.
    pub(super) caveats: Vec<String>,
}

impl Builder {
    /// Starts an empty history, or fails if the text is too long.
    pub(crate) fn new(text: &str) -> Result<Self, Problem> {
        limits::check(text)?;
        Ok(Self::empty())
    }

    pub(super) fn empty() -> Self {
        Self { line: 1, ..Self::default() }
    }

    /// An error that says what was expected in the current line.
    pub(crate) fn expected<T>(&self, field: &'static str, expected: impl Into<String>) -> Result<T, Problem> {
        Err(Problem { line: self.line, field, expected: expected.into() })
    }

    /// Adds a pending operation.
    pub(crate) fn call(
        &mut self,
        session: Name,
        key: Key,
        call: Call,
        event: u64,
    ) -> Result<&mut Observation, Problem> {
        let count = self.observations.operations.len();
        if count == OPERATIONS_LIMIT {
            return self.expected("", texts::at_most_operations(OPERATIONS_LIMIT));
        }
        self.data_type(key, call)?;
        let session = self.session(session);
        let operation = Observation::new(session, key, call, event);
        self.observations.operations.push(Observation { id: OpId(count as u32), ..operation });
        Ok(&mut self.observations.operations[count])
    }

    /// Rejects a call that doesn't fit the key's data type.
    fn data_type(&mut self, key: Key, call: Call) -> Result<(), Problem> {
        let data_type = match call {
            Call::Read | Call::Write(_) | Call::Cas { .. } => return Ok(()),
            Call::Append(_) => texts::GROWING_TEXT,
            Call::Add(_) => texts::NUMBER,
            Call::Insert(_) | Call::Remove(_) => texts::SET,
        };
        let (known, line) = *self.data_types.entry(key).or_insert((data_type, self.line));
        if known == data_type {
            return Ok(());
        }
        self.expected("f", texts::no_such_call(line, known))
    }

    /// The outcome of a read that returned several values. A duplicate counts once, and is reported in the
    /// history's notes.
    pub(crate) fn several(&mut self, mut values: Vec<Value>) -> Outcome {
        values.put_in_order();
        if let Some(pair) = values.windows(2).find(|pair| pair[0] == pair[1]) {
            let (_, _, reads) = self.twice.get_or_insert((pair[0], self.line, 0));
            *reads += 1;
            values.dedup();
        }
        self.observations.several.push(values);
        Outcome::Values(ValuesId((self.observations.several.len() - 1) as u32))
    }

    /// Numbers a value. The empty text is every key's initial value, so it becomes `None`.
    pub(crate) fn value(&mut self, name: Name) -> Option<Value> {
        if name == Name::Text(String::new()) {
            return None;
        }
        if let Some(&value) = self.values.get(&name) {
            return Some(value);
        }
        let value = Value(self.observations.values.len() as u64);
        let text = name.clone().into_text();
        self.has_unicode |= !text.is_ascii();
        self.observations.values.push(text);
        self.values.insert(name, value);
        Some(value)
    }

    /// Whether a text such as `pending` or `false` has occurred as a value so far.
    pub(super) fn has_word(&self, text: &str) -> bool {
        self.values.contains_key(&Name::Text(text.to_owned()))
    }

    pub(crate) fn key(&mut self, name: Name) -> Key {
        if let Some(&key) = self.keys.get(&name) {
            return key;
        }
        let key = Key(self.keys.len() as u32);
        let text = name.clone().into_text();
        self.has_unicode |= !text.is_ascii();
        self.observations.keys.push(text);
        self.keys.insert(name, key);
        key
    }

    fn session(&mut self, name: Name) -> Session {
        if let Some(&session) = self.sessions.get(&name) {
            return session;
        }
        let session = Session(self.sessions.len() as u32);
        self.observations.sessions.push(match &name {
            Name::Number(process) => format!("p{process}"),
            Name::Text(name) | Name::Word(name) => name.clone(),
        });
        self.sessions.insert(name, session);
        session
    }

    /// The history of a file without times. See [`untimed::interleave`] for what the events of the calls mean.
    pub(super) fn finish_untimed(mut self) -> Recording {
        let all = &mut self.observations;
        if !all.operations.is_empty() {
            untimed::interleave(&mut all.operations);
            all.untimed = true;
            all.notes.push(texts::NO_TIMES.to_owned());
        }
        self.finish(false)
    }

    /// The finished history, with its events ordered by these times.
    pub(super) fn finish_with(mut self, timing: &Timing) -> Recording {
        self.question_ignored_columns();
        let mut seen = if timing.scale == Scale::Untimed {
            self.finish_untimed()
        } else {
            let unit = if timing.scale == Scale::Unitless { Unit::Unknown } else { Unit::Nanoseconds };
            instants::number_events(&mut self.observations, &timing.intervals, unit);
            self.finish(unit == Unit::Nanoseconds)
        };
        seen.guesses.add_messages(&seen.observations);
        seen
    }

    /// Adds a note that every result repeats.
    pub(super) fn caveat(&mut self, note: String) {
        self.observations.notes.push(note.clone());
        self.caveats.push(note);
    }

    /// The finished history, in call order. `clock` says whether the parser found times for every operation.
    pub(crate) fn finish(self, clock: bool) -> Recording {
        let unproven = self.unproven();
        let (mut all, mut guesses) = (self.observations, self.guesses);
        all.clock = clock && !all.operations.is_empty();
        if !all.clock && all.time_decimals.is_none() {
            for operation in &mut all.operations {
                (operation.invoked_at, operation.returned_at) = (Time::ZERO, Time::ZERO);
            }
        }
        let (ties, caveat) = instants::put_in_order(&mut all, &mut guesses);
        all.notes.extend(caveat.clone());
        let caveats = self.caveats.into_iter().chain(caveat).collect();
        absent::resolve(&mut all, absent::is_message);
        // Texts that look like another value.
        let others = self.values.keys().filter(|name| !matches!(name, Name::Text(_)));
        let others: BTreeSet<String> = others.map(|name| name.clone().into_text()).collect();
        let texts =
            self.values.iter().filter(|(name, _)| matches!(name, Name::Text(text) if others.contains(text)));
        all.texts = texts.map(|(_, &value)| value).collect();
        if self.has_unicode {
            all.notes.extend(lookalike(&self.keys).into_iter().chain(lookalike(&self.values)));
        }
        if let Some((value, line, reads)) = self.twice {
            let shown = all.shown(value).into_owned();
            all.notes.push(match reads {
                1 => texts::shown_twice(line, shown),
                _ => texts::shown_twice_and_more(line, shown, reads - 1),
            });
        }
        all.notes.extend(self.unchecked.notes());
        guesses.settle(&all);
        Recording { observations: all, unproven, guesses, ties, times: None, has_time_unit: false, caveats }
    }
}

/// A note about two names that differ only in the width of their characters.
fn lookalike<T>(names: &BTreeMap<Name, T>) -> Option<String> {
    names.keys().find_map(|name| {
        let Name::Text(wide) = name else { return None };
        let narrow = full_width::narrowed(wide)?;
        let mut others =
            exact_number(&narrow).map(Name::Number).into_iter().chain([Name::Text(narrow.clone())]);
        others.any(|other| names.contains_key(&other)).then(|| texts::full_width(wide, narrow))
    })
}
