//! Finds the ignored columns that could be the key, the time or the outcome, if a file has no recognised one.
//! Their contents decide, so that [their readings](super::guesses) are checked whatever their names are.
//!
//! - A key is in nearly every operation, and its values repeat. A request ID or a note doesn't fit that.
//!   Reads rarely return [the values of other keys](shares_values), as they do under a host or a latency.
//! - A time is a number or a date in every row.
//! - An outcome is one of a few words that repeat, or is nearly always the same. A word means success if a read that
//!   has it returned a value. An [empty cell](super::blanks) may be an outcome too.

use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hasher};

use netsplit_sim::collections::sorting::InOrder;
use netsplit_sim::ids::OpId;

use super::Builder;
use super::blanks::Blanks;
use super::decimal::PARTS;
use super::errors::{self, Meaning};
use super::guesses::{DoubtfulColumn, Question};
use super::spelling::letters;
use super::table::fields::Field;
use super::table::times::{Clock, is_date};
use super::table::words::{self, Status};
use super::unchecked::{excerpt, place};
use crate::history::observation::{Call, Observations, Outcome};
use crate::texts::files as texts;

/// A column with more different words than this is the outcome only if most of its cells are the same.
const FEW_WORDS: usize = 12;
/// Any further words of a column are counted as one.
const MOST_WORDS: usize = 256;
/// A column that starts with this many dates or flags isn't the key.
const MANY_CELLS: usize = 1_000;
/// If this many operations of one kind all have the same word, it describes that kind, as `PUT` does.
const MANY_OPERATIONS: usize = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Key,
    Time(Rows),
}

/// The kind of record in one row or object of a file.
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
    /// Whether any cell is neither a date nor a flag.
    has_names: bool,
}

impl KeyColumn {
    fn may_be_key(mut self, operations: usize) -> bool {
        let filled = self.hashes.len();
        if !self.has_names || 10 * filled < 9 * operations {
            return false;
        }
        self.hashes.put_in_order();
        self.hashes.dedup();
        (2..filled).contains(&self.hashes.len())
    }
}

/// Whether many reads return a value that was written only to other keys. The keys are then really one register.
pub(super) fn shares_values(seen: &Observations) -> bool {
    let (mut written, mut built) = (BTreeSet::new(), BTreeSet::new());
    let mut is_written = vec![false; seen.values.len()];
    for operation in &seen.operations {
        if let Some(Some(value)) = operation.call.writes() {
            written.insert((operation.key, value));
            is_written[value.0 as usize] = true;
        } else if operation.call.builds() {
            built.insert(operation.key);
        }
    }
    let (mut reads, mut foreign) = (0, 0);
    for read in seen.operations.iter().filter(|read| !built.contains(&read.key)) {
        // Every key may start at 0.
        if let Outcome::Read(Some(value)) = read.outcome
            && seen.text(Some(value)) != "0"
        {
            reads += 1;
            foreign += usize::from(is_written[value.0 as usize] && !written.contains(&(read.key, value)));
        }
    }
    // A single such read may be the violation that the user is looking for.
    foreign >= 3 && 4 * foreign > reads || foreign == 2 && reads == 2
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

/// The possible meaning of an ignored column for the outcome.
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
    /// The position of each text in `words`.
    positions: BTreeMap<String, usize>,
    blanks: Blanks,
    /// Whether its texts are as varied as IDs, so that only its empty cells can mean anything.
    has_only_ids: bool,
}

struct Word {
    text: String,
    /// Where it first occurs.
    place: String,
    count: usize,
    /// The [kinds](kind_of) of the operations that have it.
    kinds: u8,
    is_success: bool,
    /// Whether it is a familiar word or code for a failure.
    is_failure: bool,
    /// The operations that are taken to have succeeded although they have it.
    operations: Vec<OpId>,
}

/// One bit for each kind of call, because a harness may have another word for the success of each.
pub(super) fn kind_of(call: Call) -> u8 {
    match call {
        Call::Read => 1,
        Call::Write(Some(_)) => 2,
        Call::Write(None) => 4,
        Call::Cas { .. } => 8,
        Call::Append(_) | Call::Add(_) | Call::Insert(_) => 16,
        Call::Remove(_) => 32,
    }
}

fn is_failure(text: &str) -> bool {
    let word = letters(text);
    words::status(&word).is_some_and(|status| status != Status::Succeeded)
        || words::mentions_error(&word)
        || matches!(text.parse(), Ok(400..600_u16))
        || matches!(errors::meaning(text), Meaning::NoResponse | Meaning::Refusal | Meaning::LikelyRefusal)
}

impl Word {
    fn status(&self, builder: &Builder) -> Option<Status> {
        let usual = || Some(letters(&self.text)).filter(|word| !word.is_empty());
        builder.outcomes.get(&self.text).or_else(|| words::status(&usual()?))
    }
}

impl OutcomeColumn {
    /// Whether most cells are empty or have one of two words, since reads and updates may each have their own.
    fn has_usual_cell(&self) -> bool {
        let mut counts: Vec<usize> = self.words.iter().take(MOST_WORDS).map(|word| word.count).collect();
        counts.put_in_order();
        let blanks = self.blanks.among_filled();
        let usual = blanks + counts.iter().rev().take(2).sum::<usize>();
        2 * usual > blanks + self.words.iter().map(|word| word.count).sum::<usize>()
    }

    /// The [kinds](kind_of) of updates for which an empty cell may say that they didn't succeed.
    fn doubtful_blanks(&self, builder: &Builder) -> u8 {
        let is_success = |word: &&Word| {
            word.status(builder) == Some(Status::Succeeded)
                && (self.holds == Holds::Anything || !builder.has_word(&word.text) && self.words.len() == 1)
        };
        let with_success = self.words.iter().filter(is_success).fold(0, |kinds, word| kinds | word.kinds);
        let mostly_filled = if self.holds == Holds::Anything { self.blanks.mostly_filled() } else { 0 };
        (with_success | mostly_filled) & !kind_of(Call::Read)
    }

    /// The words that may say that an operation didn't succeed.
    fn doubtful_words(&self, builder: &Builder) -> Vec<&Word> {
        if self.words.len() > FEW_WORDS && !self.has_usual_cell() {
            return Vec::new();
        }
        let status = |word: &Word| word.status(builder);
        let has_codes = self.words.iter().any(|word| words::is_number(&word.text) && status(word).is_some());
        let is_result = |word: &Word| match self.holds {
            Holds::Anything => false,
            _ if words::is_number(&word.text) => !has_codes,
            _ => builder.has_word(&word.text) || words::is_blank(&word.text),
        };
        let all: Vec<&Word> = self.words.iter().filter(|word| !is_result(word)).collect();
        let is_mostly_blank = self.holds == Holds::Anything && self.blanks.among_filled() >= all.len();
        if !is_mostly_blank && !all.iter().any(|word| word.count > 1 || status(word).is_some()) {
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
                Holds::Anything if word.kinds & self.blanks.kinds() != 0 => true,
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
        let column = OutcomeColumn {
            holds,
            words: Vec::new(),
            positions: BTreeMap::new(),
            blanks: Blanks::default(),
            has_only_ids: false,
        };
        (!is_other).then(|| slot(&mut self.outcomes, title, column))
    }

    /// Adds the cell of one operation.
    pub(super) fn add_key(&mut self, slot: usize, cell: &str) {
        let column = &mut self.keys[slot].1;
        if cell.is_empty() || !column.has_names && column.hashes.len() == MANY_CELLS {
            return;
        }
        column.has_names = column.has_names || !is_date(cell) && words::flag(cell).is_none();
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
        let operation = OpId(self.observations.operations.len() as u32);
        let has_succeeded = matches!(outcome, Outcome::Done | Outcome::Read(_) | Outcome::Values(_));
        if cell.is_empty() {
            column
                .blanks
                .add_blank(call, has_succeeded.then_some(operation), || place(&self.file, self.line));
            return;
        }
        column.blanks.add_filled(call);
        if column.has_only_ids {
            return;
        }
        let position = column.positions.get(cell).copied().unwrap_or(column.positions.len());
        if position == column.words.len() {
            if position < MOST_WORDS {
                column.positions.insert(cell.to_owned(), position);
            } else if !column.has_usual_cell() {
                column.has_only_ids = true;
                column.words.clear();
                return;
            }
            column.words.push(Word {
                text: cell.to_owned(),
                place: place(&self.file, self.line),
                count: 0,
                kinds: 0,
                is_success: false,
                is_failure: is_failure(cell),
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
            // A read says nothing about the other texts that are counted with its own.
            _ if position == MOST_WORDS => false,
            Outcome::Read(value) => words::is_value(seen.text(value)) && value.is_some(),
            Outcome::Values(id) => !seen.values_of(id).is_empty(),
            _ => false,
        };
        if has_succeeded {
            word.operations.push(operation);
        }
    }

    /// Turns the evidence about a table's columns into questions, once all operations are added.
    pub(super) fn question_ignored_columns(&mut self) {
        let mut candidates = std::mem::take(&mut self.candidates);
        self.guesses.candidates = candidates.take_keys(self.observations.operations.len());
        self.guesses.candidates.extend(candidates.times_of_table(self.rows));
        self.guesses.ignored_times = candidates.first_time().map(texts::times_may_be_ignored);
        self.question_blank_outcomes();
        for (title, column) in &candidates.outcomes {
            let doubtful = column.doubtful_words(self);
            let blank_kinds = column.doubtful_blanks(self);
            if column.holds == Holds::ReadResults {
                self.question_blanks(&column.blanks, blank_kinds);
                for word in doubtful {
                    for question in [Question::Outcome, Question::NoEffect] {
                        self.guesses.add_all(question, &word.operations, &word.text, &word.place);
                    }
                }
                continue;
            }
            let of_words = doubtful.iter().flat_map(|word| &word.operations);
            let of_blanks = column.blanks.of(blank_kinds).flat_map(|(operations, _)| operations);
            let operations: Vec<OpId> = of_words.chain(of_blanks).copied().collect();
            let which = match (doubtful.first(), column.blanks.of(blank_kinds).next()) {
                (Some(first), _) => texts::starting_in(operations.len(), excerpt(&first.text), &first.place),
                (None, Some((_, place))) => texts::starting_blank(operations.len(), place),
                (None, None) => continue,
            };
            let as_key = format!("key={}", title.argument);
            let reason = if self.guesses.candidates.iter().any(|candidate| candidate.mapping == as_key) {
                texts::depends_on_key_or_outcome(&title.name, &title.argument)
            } else {
                texts::depends_on_column(which, &title.name, &title.argument)
            };
            // A note is empty for most operations, and a host that serves only reads has no updates.
            let has_word_for_success =
                column.words.iter().any(|word| word.is_success && !word.kinds.is_power_of_two());
            let has_failure = has_word_for_success
                || doubtful.iter().any(|word| word.is_failure || word.status(self).is_some());
            self.guesses.columns.push(DoubtfulColumn { operations, reason, has_failure });
        }
        self.guesses.name_all_open_columns();
    }
}
