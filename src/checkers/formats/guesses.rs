//! The operations of a file that can be read in two ways. A history has the first reading, and
//! [`crate::recording`] checks the second one too, so that no result depends on the choice. Another choice of
//! times or keys changes the whole history, so the file is parsed again for it.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::ids::{Key, OpId, Value};

use super::Builder;
use super::candidates::{Candidate, Role, Rows, shares_values};
use super::jsonl::OPERATIONS_LIMIT;
use super::mapping::Mapping;
use super::spelling::letters;
use super::table::words;
use super::unchecked::{excerpt, place};
use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::recording::Recording;
use crate::texts::files as texts;

const ZERO: &str = "0";
/// How often a file is parsed again with one of its ignored columns.
const MOST_TRIES: usize = 24;

/// What an error means if its text doesn't say. See [`crate::recording::Recording::set_errors`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ErrorMeaning {
    /// The operation may have taken effect.
    Unknown,
    /// The operation had no effect.
    Failed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Question {
    /// Did an update that failed with an unfamiliar error take effect after all?
    Effect,
    /// Did an operation fail, although only a text that looks like an error says so?
    Failure,
    /// Did an operation that is recorded as successful fail, because it has an error too?
    Conflict,
    /// Does an ignored column of true and false say that an operation didn't succeed?
    Flag,
    /// Does such a column, whose name suggests an outcome, say that an update had no effect?
    Rejection,
    /// Does a read's error or result mean that the key has no value?
    Absence,
    /// Is a row that starts with `#` a comment?
    Comment,
    /// Does an unfamiliar outcome say that an operation may not have succeeded?
    Outcome,
    /// Does an unfamiliar outcome say that an update had no effect?
    NoEffect,
    /// Is a 0 that no operation writes the initial value?
    Initial,
    /// Does the [`DoubtfulColumn`] at this position say that operations may not have succeeded?
    UnknownByColumn(usize),
    /// Does it say that they had no effect?
    FailedByColumn(usize),
}

impl Question {
    /// Those that aren't about one column.
    const ALL: [Self; 10] = [
        Self::Outcome,
        Self::Effect,
        Self::Failure,
        Self::Conflict,
        Self::Flag,
        Self::Rejection,
        Self::Absence,
        Self::Comment,
        Self::NoEffect,
        // It comes last, because it changes how the history says “no value”.
        Self::Initial,
    ];

    /// Whether the second reading only makes outcomes unknown, which keeps a linearizable history linearizable.
    pub(crate) fn is_lenient(self) -> bool {
        matches!(
            self,
            Self::Outcome
                | Self::Effect
                | Self::Failure
                | Self::Conflict
                | Self::Flag
                | Self::UnknownByColumn(_)
        )
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
struct Guess {
    question: Question,
    operation: OpId,
    text: String,
    /// Where the text is in the file, if that is known.
    place: Option<String>,
    /// The column that may hold the outcome, if the question is about one.
    column: String,
}

/// An ignored column that could be the outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct DoubtfulColumn {
    /// The operations that it may say didn't succeed.
    pub(super) operations: Vec<OpId>,
    pub(super) reason: String,
    /// Whether it has a familiar word or code for a failure, or another word that both reads and updates have.
    pub(super) has_failure: bool,
}

/// The history under another choice of its times or its keys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct OtherReading {
    /// Why a result may depend on the choice, and how to make it.
    pub(crate) reason: String,
    /// `None` if there were too many choices to try this one.
    pub(crate) history: Option<Recording>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Guesses {
    all: Vec<Guess>,
    pub(super) columns: Vec<DoubtfulColumn>,
    /// The ignored columns that [`try_columns`] has yet to try.
    pub(super) candidates: Vec<Candidate>,
    /// If a history has no times but an ignored column could have them, the reason to give for the models that need times.
    pub(crate) ignored_times: Option<String>,
    /// The errors of updates. A read with one of these didn't just miss its key.
    update_errors: BTreeSet<String>,
    /// The updates with a response such as `BUSY`. They are in doubt only if other updates say `OK`.
    odd_responses: Vec<Guess>,
    has_ok_response: bool,
    /// Whether only a faulty store would have had no value. That isn't evidence enough to doubt a violation.
    is_absence_unlikely: bool,
    /// The texts that look like errors, but that a read with a value had too.
    labels: BTreeSet<String>,
    /// Whether the parser takes the second reading of times that have two.
    has_second_times: bool,
    /// Why the times have two readings, if they do.
    times_question: Option<String>,
    pub(crate) other_readings: Vec<OtherReading>,
}

/// Parses a history, and parses it again if its times can be read in two ways. `parse` gets an empty builder.
pub(super) fn with_both_times<E>(
    mapping: &Mapping<'_>,
    parse: impl Fn(Builder) -> Result<Recording, E>,
) -> Result<Recording, E> {
    let builder = |has_second_times| {
        let mut builder = Builder::empty();
        builder.outcomes = mapping.outcomes.clone();
        builder.guesses.has_second_times = has_second_times;
        builder
    };
    let mut history = parse(builder(false))?;
    // A reading in which the file is invalid isn't one.
    if let Some(reason) = history.guesses.times_question.take()
        && let Ok(other) = parse(builder(true))
    {
        history.guesses.other_readings.push(OtherReading { reason, history: Some(other) });
    }
    Ok(history)
}

/// Parses a file with these `--columns`, or returns `None` if it is invalid with them.
type Reopen<'a> = &'a dyn Fn(&str) -> Option<Recording>;

/// Adds a reading for each ignored column that could be the key or the time. `columns` is the user's own mapping.
pub(super) fn try_columns(history: &mut Recording, columns: &str, reopen: Reopen<'_>) {
    // The readings together need no more memory than the longest history.
    let fitting = OPERATIONS_LIMIT / history.observations.operations.len().max(1);
    try_candidates(history, columns, reopen, &mut MOST_TRIES.min(fitting));
}

fn try_candidates(history: &mut Recording, columns: &str, reopen: Reopen<'_>, tries: &mut usize) {
    for Candidate { role, mapping, reason } in std::mem::take(&mut history.guesses.candidates) {
        if *tries == 0 {
            history.guesses.other_readings.push(OtherReading { reason, history: None });
            return;
        }
        *tries -= 1;
        let columns = format!("{columns},{mapping}");
        let Some(mut other) = reopen(&columns) else { continue };
        let has_duration = |operation: &Observation| operation.returned_at > operation.invoked_at;
        match role {
            Role::Key if shares_values(&other.observations) => continue,
            // A result may change only if the key and the time both do.
            Role::Key => try_candidates(&mut other, &columns, reopen, tries),
            // A number that each return shares with its call is a request ID.
            Role::Time(Rows::Events) if !other.observations.operations.iter().any(has_duration) => continue,
            Role::Time(_) => {}
        }
        history.guesses.other_readings.push(OtherReading { reason, history: Some(other) });
    }
}

impl Builder {
    fn guess_about_next(&self, question: Question, text: &str) -> Guess {
        let operation = OpId(self.observations.operations.len() as u32);
        let place = Some(place(&self.file, self.line));
        Guess { question, operation, text: text.to_owned(), place, column: String::new() }
    }

    /// Records a question about the operation that is added next.
    pub(super) fn guess(&mut self, question: Question, text: &str) {
        let guess = self.guess_about_next(question, text);
        self.guesses.all.push(guess);
    }

    /// Like [`Self::guess`], for a question that naming a column as the outcome would answer.
    pub(super) fn guess_about_column(&mut self, question: Question, text: &str, column: &str) {
        let guess = self.guess_about_next(question, text);
        self.guesses.all.push(Guess { column: column.to_owned(), ..guess });
    }

    /// Records that the times have two readings. Returns whether to take the second.
    pub(super) fn guess_about_times(&mut self, reason: String) -> bool {
        self.guesses.times_question.get_or_insert(reason);
        self.guesses.has_second_times
    }

    pub(super) fn has_second_times(&self) -> bool {
        self.guesses.has_second_times
    }

    /// Records that a text doesn't mean a failure, in whichever operation.
    pub(super) fn note_label(&mut self, text: &str) {
        if !self.guesses.labels.contains(text) {
            self.guesses.labels.insert(text.to_owned());
        }
    }

    pub(super) fn update_failed(&mut self, error: &str) {
        self.guesses.update_errors.insert(error.to_owned());
    }

    /// Records the response to the next update, which has no other outcome.
    pub(super) fn update_responded(&mut self, text: &str, is_ok: bool) {
        self.guesses.has_ok_response |= is_ok;
        // If most responses are odd, they are the harness's way to say `OK`.
        if !is_ok
            && self.guesses.odd_responses.len() <= 100 + self.observations.operations.len() / 8
            && !words::is_number(text)
            && words::status(&letters(text)).is_none()
            && !words::is_blank(text)
            && !self.has_word(text)
        {
            let guess = self.guess_about_next(Question::Failure, text);
            self.guesses.odd_responses.push(guess);
        }
    }
}

impl Guesses {
    /// Records a question about operations that all have this text, which first occurs in `place`.
    pub(super) fn add_all(&mut self, question: Question, operations: &[OpId], text: &str, place: &str) {
        self.all.extend(operations.iter().map(|&operation| Guess {
            question,
            operation,
            text: text.to_owned(),
            place: Some(place.to_owned()),
            column: String::new(),
        }));
    }

    /// If ignored columns could have several roles, each reason names them all, so that the user needs only one step.
    pub(super) fn name_all_open_columns(&mut self) {
        let roles = [
            ("start=NAME", self.ignored_times.is_some()),
            ("key=NAME", self.candidates.iter().any(|candidate| candidate.role == Role::Key)),
            ("result=NAME", !self.columns.is_empty()),
        ];
        let open: Vec<&str> =
            roles.into_iter().filter_map(|(role, is_open)| is_open.then_some(role)).collect();
        if open.len() < 2 {
            return;
        }
        let of_candidates = self.candidates.iter_mut().map(|candidate| &mut candidate.reason);
        let of_columns = self.columns.iter_mut().map(|column| &mut column.reason);
        for reason in of_candidates.chain(of_columns).chain(&mut self.ignored_times) {
            *reason = texts::and_open_columns(&*reason, open.join(","));
        }
    }

    /// Follows the operations through a sort. Their ids must still be their earlier positions.
    pub(super) fn follow(&mut self, sorted: &[Observation]) {
        if self.all.is_empty() && self.odd_responses.is_empty() && self.columns.is_empty() {
            return;
        }
        let mut moved = vec![OpId(0); sorted.len()];
        for (now, operation) in (0..).zip(sorted) {
            moved[operation.id.index()] = OpId(now);
        }
        for guess in self.all.iter_mut().chain(&mut self.odd_responses) {
            guess.operation = moved[guess.operation.index()];
        }
        for operation in self.columns.iter_mut().flat_map(|column| &mut column.operations) {
            *operation = moved[operation.index()];
        }
    }

    /// Drops the questions that the whole history answers.
    pub(super) fn settle(&mut self, seen: &Observations) {
        let (errors, odd) =
            (std::mem::take(&mut self.update_errors), std::mem::take(&mut self.odd_responses));
        if std::mem::take(&mut self.has_ok_response) {
            self.all.extend(odd);
        }
        let labels = std::mem::take(&mut self.labels);
        let shows_absence = !self.all.is_empty() && shows_absence(seen);
        self.all.retain(|guess| match guess.question {
            _ if seen.operations[guess.operation.index()].outcome == Outcome::Pending => false,
            Question::Absence => !shows_absence && !errors.contains(&guess.text),
            Question::Failure => !labels.contains(&guess.text),
            Question::NoEffect => seen.operations[guess.operation.index()].call.is_update(),
            _ => true,
        });
    }

    /// Finds the texts that reads return and no operation writes, and that may be messages rather than values.
    pub(super) fn add_messages(&mut self, seen: &Observations) {
        let mut reads = unwritten_reads(seen, |call| matches!(call, Call::Append(_)));
        reads.retain(|(_, text)| !words::is_number(text));
        let is_error = |text: &str| words::mentions_error(&letters(text));
        let marker = reads.iter().find(|(_, text)| !is_error(text));
        let marker = marker.filter(|_| !shows_absence(seen));
        self.is_absence_unlikely = marker.is_some_and(|(read, _)| !may_be_empty(seen, read))
            && self.of(Question::Absence).next().is_none();
        for &(read, text) in &reads {
            let question = match marker {
                Some(&(_, marker)) if marker == text => Question::Absence,
                _ if is_error(text) => Question::Failure,
                _ => continue,
            };
            let (text, column) = (text.to_owned(), String::new());
            self.all.push(Guess { question, operation: read.id, text, place: None, column });
        }
    }

    /// Forgets the reads that turned out to return the initial value. If none was given, finds the reads that may.
    pub(super) fn begin_with(&mut self, initial: &str, seen: &Observations) {
        self.all.retain(|guess| guess.place.is_some() || guess.text != initial);
        if !initial.is_empty() || seen.first.is_some() {
            return;
        }
        let mut reads = unwritten_reads(seen, Call::builds);
        reads.retain(|(_, text)| words::is_number(text));
        if reads.is_empty() {
            return;
        }
        let mut first_writes = BTreeMap::new();
        for write in seen.operations.iter().filter(|one| one.call.is_update() && one.outcome == Outcome::Done)
        {
            let first = first_writes.entry(write.key).or_insert(write.returned);
            *first = write.returned.min(*first);
        }
        let is_early = |read: &Observation| {
            seen.untimed || first_writes.get(&read.key).is_none_or(|&end| end > Some(read.invoked))
        };
        if reads.iter().all(|&(read, other)| other == ZERO && is_early(read)) {
            self.all.extend(reads.iter().map(|(read, _)| Guess {
                question: Question::Initial,
                operation: read.id,
                text: ZERO.to_owned(),
                place: None,
                column: String::new(),
            }));
        }
    }

    pub(crate) fn other_histories_mut(&mut self) -> impl Iterator<Item = &mut Recording> {
        self.other_readings.iter_mut().filter_map(|reading| reading.history.as_mut())
    }

    /// The questions that may be combined in any way.
    pub(crate) fn questions(&self) -> Vec<Question> {
        Question::ALL.into_iter().filter(|&question| self.of(question).next().is_some()).collect()
    }

    /// The questions about ignored columns. They exclude each other, because only one column is the outcome.
    pub(crate) fn column_questions(&self) -> impl Iterator<Item = Question> {
        (0..self.columns.len())
            .flat_map(|column| [Question::UnknownByColumn(column), Question::FailedByColumn(column)])
    }

    /// Whether a violation is open to doubt because of this question.
    pub(crate) fn may_excuse(&self, question: Question) -> bool {
        question != Question::Absence || !self.is_absence_unlikely
    }

    /// Whether a result of `holds` is. If a history holds when the writes that an ignored column marks succeeded,
    /// and only then, reads returned their values. So the column is more likely a host or a note than the outcome.
    pub(crate) fn may_refute(&self, question: Question) -> bool {
        match question {
            Question::UnknownByColumn(column) | Question::FailedByColumn(column) => {
                self.columns[column].has_failure
            }
            _ => true,
        }
    }

    fn of(&self, question: Question) -> impl Iterator<Item = &Guess> {
        self.all.iter().filter(move |guess| guess.question == question)
    }

    /// Changes a history to the second reading of one question.
    pub(crate) fn reread(&self, question: Question, seen: &mut Observations) {
        let operations = self.of(question).map(|guess| guess.operation);
        match question {
            Question::Absence => set_absent(seen, operations),
            Question::Initial => seen.begin_with(ZERO),
            Question::Rejection | Question::Comment | Question::NoEffect => {
                set_outcome(seen, operations, Outcome::Refused);
            }
            Question::Outcome
            | Question::Effect
            | Question::Failure
            | Question::Conflict
            | Question::Flag => {
                set_outcome(seen, operations, Outcome::Unknown);
            }
            Question::UnknownByColumn(column) => self.columns[column].reread(seen, Outcome::Unknown),
            Question::FailedByColumn(column) => self.columns[column].reread(seen, Outcome::Refused),
        }
    }

    /// Why a result depends on a question, and how to answer it.
    pub(crate) fn reason(&self, question: Question) -> String {
        let first = self.of(question).next();
        let text = first.map(|first| excerpt(&first.text)).unwrap_or_default();
        let column = first.map_or("", |first| &first.column);
        let count = self.of(question).count();
        let which = match first.and_then(|first| first.place.as_ref()) {
            Some(place) if text.is_empty() => texts::starting_blank(count, place),
            Some(place) => texts::starting_in(count, &text, place),
            None => texts::starting_with(count, &text),
        };
        match question {
            Question::Effect => texts::depends_on_effect(which),
            Question::Failure if column.is_empty() => texts::depends_on_failure(which),
            Question::Failure => texts::depends_on_failure_in(which, column),
            Question::Conflict => texts::depends_on_conflict(which, column),
            Question::Flag | Question::Rejection => texts::depends_on_column(which, column, column),
            Question::Absence => texts::depends_on_absence(which, text.replace('\'', r"'\''")),
            Question::Comment => texts::depends_on_comment(which),
            Question::Outcome | Question::NoEffect if text.is_empty() => texts::depends_on_blank(which),
            Question::Outcome | Question::NoEffect => texts::depends_on_outcome(which),
            Question::Initial => texts::DEPENDS_ON_INITIAL.to_owned(),
            Question::UnknownByColumn(column) | Question::FailedByColumn(column) => {
                self.columns[column].reason.clone()
            }
        }
    }

    pub(crate) fn set_errors(&mut self, seen: &mut Observations, meaning: ErrorMeaning) {
        let outcome = match meaning {
            ErrorMeaning::Unknown => Outcome::Unknown,
            ErrorMeaning::Failed => Outcome::Refused,
        };
        let answered = self.all.extract_if(.., |guess| match guess.question {
            Question::Effect | Question::Failure | Question::Outcome | Question::NoEffect => true,
            // The error of an operation that is recorded as successful can't show that it had no effect.
            Question::Conflict => meaning == ErrorMeaning::Unknown,
            _ => false,
        });
        let answered: BTreeSet<OpId> = answered.map(|guess| guess.operation).collect();
        for column in &mut self.columns {
            column.operations.retain(|operation| !answered.contains(operation));
        }
        set_outcome(seen, answered.into_iter(), outcome);
    }

    pub(crate) fn set_no_value(&mut self, seen: &mut Observations, text: &str) {
        let mut reads = BTreeSet::new();
        if !text.is_empty() && text != "none" {
            let is_read = |guess: &&Guess| seen.operations[guess.operation.index()].call == Call::Read;
            let unclear = self
                .all
                .iter()
                .filter(is_read)
                .filter(|guess| !matches!(guess.question, Question::Comment | Question::Initial));
            reads.extend(unclear.filter(|guess| guess.text.contains(text)).map(|guess| guess.operation));
            let returns_it = |read: &&Observation| matches!(read.outcome, Outcome::Read(value) if seen.text(value) == text);
            reads.extend(seen.operations.iter().filter(returns_it).map(|read| read.id));
        }
        self.all.retain(|guess| match guess.question {
            Question::Absence => false,
            Question::Failure | Question::Outcome | Question::Conflict | Question::Initial => {
                !reads.contains(&guess.operation)
            }
            _ => true,
        });
        set_absent(seen, reads.into_iter());
    }
}

impl DoubtfulColumn {
    fn reread(&self, seen: &mut Observations, outcome: Outcome) {
        set_outcome(seen, self.operations.iter().copied(), outcome);
    }
}

/// The reads that return a value that no operation writes, each with its text. Keys with a call that `builds` are left out.
fn unwritten_reads(seen: &Observations, builds: fn(Call) -> bool) -> Vec<(&Observation, &str)> {
    let (mut is_written, mut built) = (vec![false; seen.values.len()], BTreeSet::new());
    for operation in &seen.operations {
        if let Some(Some(value)) = operation.call.writes() {
            is_written[value.0 as usize] = true;
        } else if builds(operation.call) {
            built.insert(operation.key);
        }
    }
    let reads = seen.operations.iter().filter_map(|read| match read.outcome {
        Outcome::Read(Some(value)) if !is_written[value.0 as usize] && !built.contains(&read.key) => {
            Some((read, seen.text(Some(value))))
        }
        _ => None,
    });
    reads.collect()
}

/// Whether the file has a recognised way to say that a read found nothing.
fn shows_absence(seen: &Observations) -> bool {
    seen.operations.iter().any(|operation| operation.outcome == Outcome::Read(None))
}

/// Whether a correct store could have had no value for a read's key.
fn may_be_empty(seen: &Observations, read: &Observation) -> bool {
    let mut updates = seen.operations.iter().filter(|one| one.key == read.key && one.may_update());
    updates.clone().any(|update| update.call == Call::Write(None))
        || !updates.any(|update| update.is_done_before(read.invoked))
}

fn set_outcome(seen: &mut Observations, operations: impl Iterator<Item = OpId>, outcome: Outcome) {
    for operation in operations {
        seen.operations[operation.index()].outcome = outcome;
    }
}

fn set_absent(seen: &mut Observations, reads: impl Iterator<Item = OpId>) {
    let built: BTreeSet<Key> =
        seen.operations.iter().filter(|one| one.call.builds()).map(|one| one.key).collect();
    // After `begin_with`, a register's `None` is its initial value, and the last value stands for nothing.
    let nothing = seen.first.as_ref().map(|_| Value(seen.values.len() as u64 - 1));
    for read in reads {
        let read = &mut seen.operations[read.index()];
        read.outcome = Outcome::Read(nothing.filter(|_| !built.contains(&read.key)));
    }
}
