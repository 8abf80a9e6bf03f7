//! Finds the ignored columns that could be the key, the time or the outcome, if a file has no recognised one.
//! Their contents decide, so that [their readings](super::guesses) are checked whatever their names are.
//!
//! - A key is in nearly every operation, and its values repeat. A request ID or a note doesn't fit that.
//! - A time is a number or a date in every row.
//! - An outcome is one of a few words, which repeat. A word means success if a read that has it returned a value.

use std::hash::{DefaultHasher, Hasher};

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::OpId;

use super::Builder;
use super::decimal::PARTS;
use super::guesses::{DoubtfulColumn, Question};
use super::spelling::letters;
use super::table::fields::Field;
use super::table::times::{Clock, is_date};
use super::table::words::{self, Status};
use super::unchecked::{excerpt, place};
use crate::history::observation::{Call, Outcome};
use crate::texts::files as texts;

/// A column with more different words than this isn't the outcome.
const MOST_WORDS: usize = 12;
/// If this many operations of one kind all have the same word, it describes that kind, as `PUT` does.
const MANY_OPERATIONS: usize = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Key,
    Time(Rows),
}

/// What one row or object of a file records.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Rows {
    #[default]
    Operations,
    /// A call or a return.
    Events,
}

/// An ignored column that could be the key or the time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Candidate {
    pub(super) role: Role,
    /// The addition to `--columns` that gives the column this role.
    pub(super) mapping: String,
    /// Why a result may depend on it.
    pub(super) reason: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Title {
    /// As in the file.
    pub(super) name: String,
    /// As in `--columns`, where an awkward name is replaced by the column's number.
    pub(super) argument: String,
}

/// Collects the evidence about each column. The files of one history share it.
#[derive(Default)]
pub(super) struct Candidates {
    keys: Vec<(Title, KeyColumn)>,
    times: Vec<(Title, TimeColumn)>,
    outcomes: Vec<(Title, OutcomeColumn)>,
}

/// The position of a column's evidence, which is added if the column is new.
fn slot<T>(all: &mut Vec<(Title, T)>, title: &Title, evidence: T) -> usize {
    all.iter().position(|(known, _)| known.name == title.name).unwrap_or_else(|| {
        all.push((title.clone(), evidence));
        all.len() - 1
    })
}

#[derive(Default)]
struct KeyColumn {
    /// A column of request IDs has as many values as the history has operations, so only their hashes are kept.
    hashes: Vec<u64>,
    is_ruled_out: bool,
}

impl KeyColumn {
    fn may_be_key(mut self, operations: usize) -> bool {
        let filled = self.hashes.len();
        if 10 * filled < 9 * operations {
            return false;
        }
        self.hashes.put_in_order();
        self.hashes.dedup();
        (2..filled).contains(&self.hashes.len())
    }
}

#[derive(Default)]
struct TimeColumn {
    clock: Option<Clock>,
    latest: Option<i128>,
    rises: bool,
    falls: bool,
    has_fractions: bool,
    is_ruled_out: bool,
}

impl TimeColumn {
    fn may_be_time(&self) -> bool {
        !self.is_ruled_out && (self.rises || self.falls)
    }
}

/// What an ignored column may say about an operation's outcome.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Holds {
    Anything,
    /// Its name suggests a result, so a value or a number in it is no outcome.
    Results,
    /// It has the results of reads, so only the cells of updates may be outcomes.
    ReadResults,
}

struct OutcomeColumn {
    holds: Holds,
    words: Vec<Word>,
    /// The [kinds](kind_of) of the operations that have an empty cell.
    blank_kinds: u8,
    is_ruled_out: bool,
}

struct Word {
    text: String,
    /// Where it first occurs.
    place: String,
    count: usize,
    /// The [kinds](kind_of) of the operations that have it.
    kinds: u8,
    is_success: bool,
    /// The operations that are taken to have succeeded although they have it.
    operations: Vec<OpId>,
}

/// One bit for each kind of call, because a harness may have another word for the success of each.
fn kind_of(call: Call) -> u8 {
    match call {
        Call::Read => 1,
        Call::Write(Some(_)) => 2,
        Call::Write(None) => 4,
        Call::Cas { .. } => 8,
        Call::Append(_) | Call::Add(_) | Call::Insert(_) => 16,
        Call::Remove(_) => 32,
    }
}

impl OutcomeColumn {
    /// The words that may say that an operation didn't succeed.
    fn doubtful_words(&self, builder: &Builder) -> Vec<&Word> {
        let status = |word: &Word| {
            let usual = || Some(letters(&word.text)).filter(|word| !word.is_empty());
            builder.outcomes.get(&word.text).or_else(|| words::status(&usual()?))
        };
        let has_codes = self.words.iter().any(|word| words::is_number(&word.text) && status(word).is_some());
        let is_result = |word: &Word| match self.holds {
            Holds::Anything => false,
            _ if words::is_number(&word.text) => !has_codes,
            _ => builder.has_word(&word.text) || words::is_blank(&word.text),
        };
        let all: Vec<&Word> = self.words.iter().filter(|word| !is_result(word)).collect();
        if !all.iter().any(|word| word.count > 1 || status(word).is_some()) {
            return Vec::new();
        }
        // Under a name such as `aborted`, true is the failure.
        let has_false = all.iter().any(|word| words::flag(&word.text) == Some(false));
        let is_success = |word: &Word| {
            let is_unclear = has_false && self.holds == Holds::Anything && words::flag(&word.text).is_some();
            word.is_success || status(word) == Some(Status::Succeeded) && !is_unclear
        };
        let stands_out = |word: &Word| {
            let mut others = all.iter().filter(|other| other.text != word.text);
            match self.holds {
                Holds::Anything if word.kinds & self.blank_kinds != 0 => true,
                Holds::Anything if word.count < MANY_OPERATIONS => others.next().is_some(),
                _ => others.any(|other| other.kinds & word.kinds != 0),
            }
        };
        let is_doubtful = |word: &&Word| !word.operations.is_empty() && !is_success(word) && stands_out(word);
        all.iter().copied().filter(is_doubtful).collect()
    }
}

impl Candidates {
    /// Each of these returns the slot under which to add the column's cells, unless its name rules it out.
    pub(super) fn watch_key(&mut self, title: &Title) -> Option<usize> {
        let field = Field::new(&title.name);
        let is_other = field.is_measurement() || field.is_request_id() || field.may_hold_a_sum();
        (!is_other).then(|| slot(&mut self.keys, title, KeyColumn::default()))
    }

    pub(super) fn watch_time(&mut self, title: &Title) -> Option<usize> {
        let field = Field::new(&title.name);
        let is_other = field.is_duration() || field.is_request_id() || field.may_hold_a_sum();
        (!is_other).then(|| slot(&mut self.times, title, TimeColumn::default()))
    }

    pub(super) fn watch_outcome(&mut self, title: &Title, holds: Holds) -> Option<usize> {
        let field = Field::new(&title.name);
        let is_other = holds == Holds::Anything && (field.is_measurement() || field.is_request_id());
        let column = OutcomeColumn { holds, words: Vec::new(), blank_kinds: 0, is_ruled_out: false };
        (!is_other).then(|| slot(&mut self.outcomes, title, column))
    }

    /// Adds the cell of one operation.
    pub(super) fn add_key(&mut self, slot: usize, cell: &str) {
        let column = &mut self.keys[slot].1;
        if column.is_ruled_out || cell.is_empty() {
            return;
        }
        if column.hashes.is_empty() && (is_date(cell) || words::flag(cell).is_some()) {
            column.is_ruled_out = true;
            return;
        }
        let mut hasher = DefaultHasher::new();
        hasher.write(cell.as_bytes());
        column.hashes.push(hasher.finish());
    }

    /// Adds the cell of one row.
    pub(super) fn add_time(&mut self, slot: usize, cell: &str) {
        let column = &mut self.times[slot].1;
        if column.is_ruled_out {
            return;
        }
        let clock = *column.clock.get_or_insert_with(|| Clock::of(cell, None, 0));
        let Some(time) = clock.instant(cell) else {
            column.is_ruled_out = true;
            return;
        };
        column.has_fractions |= time % PARTS != 0;
        if let Some(latest) = column.latest.replace(time) {
            column.rises |= time > latest;
            column.falls |= time < latest;
        }
    }

    pub(super) fn may_be_outcome(&self, slot: usize) -> bool {
        !self.outcomes[slot].1.is_ruled_out
    }

    /// The columns that could be the key of a history with this many operations.
    pub(super) fn take_keys(&mut self, operations: usize) -> Vec<Candidate> {
        let mut found = Vec::new();
        for (title, column) in self.keys.drain(..) {
            if column.may_be_key(operations) {
                let mapping = format!("key={}", title.argument);
                let reason = texts::depends_on_key(&title.name, &mapping);
                found.push(Candidate { role: Role::Key, mapping, reason });
            }
        }
        found
    }

    /// The name of a column that could be the time.
    pub(super) fn first_time(&self) -> Option<&str> {
        self.times.iter().find(|(_, column)| column.may_be_time()).map(|(title, _)| &*title.name)
    }

    /// The columns that could be the time of a table. One that only confirms the order of the rows can't change
    /// the result of a model that needs no times.
    pub(super) fn times_of_table(&self, rows: Rows) -> Vec<Candidate> {
        let unsorted = self.times.iter().filter(|(_, column)| column.may_be_time() && column.falls);
        let candidate = |(title, _): &(Title, TimeColumn)| {
            let mapping = format!("start={0},end={0}", title.argument);
            let reason = texts::depends_on_time(&title.name, &mapping);
            Candidate { role: Role::Time(rows), mapping, reason }
        };
        unsorted.map(candidate).collect()
    }

    /// The fields that could be the time of Jepsen's events.
    pub(super) fn times_of_events(&self) -> Vec<Candidate> {
        let candidate = |(title, column): &(Title, TimeColumn)| {
            // Events have whole times, so fractions need a unit, and a clock that writes them usually counts seconds.
            let needs_unit = column.has_fractions && Field::new(&title.name).unit.is_none();
            let mapping = format!("start={}{}", title.argument, if needs_unit { ":s" } else { "" });
            let reason = texts::depends_on_time(&title.name, &mapping);
            Candidate { role: Role::Time(Rows::Events), mapping, reason }
        };
        self.times.iter().filter(|(_, column)| column.may_be_time()).map(candidate).collect()
    }
}

impl Builder {
    /// Adds a cell of the operation that is added next, to a column that could be the outcome.
    pub(super) fn add_possible_outcome(&mut self, slot: usize, cell: &str, call: Call, outcome: Outcome) {
        let column = &mut self.candidates.outcomes[slot].1;
        // A cas has its own rules for its response.
        if column.holds == Holds::ReadResults && matches!(call, Call::Read | Call::Cas { .. }) {
            return;
        }
        if cell.is_empty() {
            column.blank_kinds |= kind_of(call);
            return;
        }
        let position = column.words.iter().position(|word| word.text == cell).unwrap_or(column.words.len());
        if position == MOST_WORDS {
            column.is_ruled_out = true;
            column.words.clear();
            return;
        }
        if position == column.words.len() {
            column.words.push(Word {
                text: cell.to_owned(),
                place: place(&self.file, self.line),
                count: 0,
                kinds: 0,
                is_success: false,
                operations: Vec::new(),
            });
        }
        let word = &mut column.words[position];
        word.count += 1;
        word.kinds |= kind_of(call);
        if word.is_success {
            return;
        }
        let seen = &self.observations;
        word.is_success = match outcome {
            Outcome::Read(value) => words::is_value(seen.text(value)) && value.is_some(),
            Outcome::Values(id) => !seen.values_of(id).is_empty(),
            _ => false,
        };
        if matches!(outcome, Outcome::Done | Outcome::Read(_) | Outcome::Values(_)) {
            word.operations.push(OpId(seen.operations.len() as u32));
        }
    }

    /// Turns the evidence about a table's columns into questions, once all operations are added.
    pub(super) fn question_ignored_columns(&mut self) {
        let mut candidates = std::mem::take(&mut self.candidates);
        self.guesses.candidates = candidates.take_keys(self.observations.operations.len());
        self.guesses.candidates.extend(candidates.times_of_table(self.rows));
        self.guesses.ignored_times = candidates.first_time().map(texts::times_may_be_ignored);
        for (title, column) in &candidates.outcomes {
            let doubtful = column.doubtful_words(self);
            if column.holds == Holds::ReadResults {
                for word in doubtful {
                    for question in [Question::Outcome, Question::NoEffect] {
                        self.guesses.add_all(question, &word.operations, &word.text, &word.place);
                    }
                }
            } else if let Some(first) = doubtful.first() {
                let operations: Vec<OpId> =
                    doubtful.iter().flat_map(|word| word.operations.iter().copied()).collect();
                let which = texts::starting_in(operations.len(), excerpt(&first.text), &first.place);
                let as_key = format!("key={}", title.argument);
                let reason = if self.guesses.candidates.iter().any(|candidate| candidate.mapping == as_key) {
                    texts::depends_on_key_or_outcome(&title.name, &title.argument)
                } else {
                    texts::depends_on_column(which, &title.name, &title.argument)
                };
                self.guesses.columns.push(DoubtfulColumn { operations, reason });
            }
        }
        self.guesses.name_all_open_columns();
    }
}
