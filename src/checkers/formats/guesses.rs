//! The operations of a file that can be read in two ways. A history has the first reading, and
//! [`crate::recording`] checks the second one too, so that no result depends on the choice.

use std::collections::{BTreeMap, BTreeSet};

use netsplit_sim::ids::{Key, OpId, Value};

use super::Builder;
use super::spelling::letters;
use super::table::words;
use super::unchecked::{excerpt, place};
use crate::history::observation::{Call, Observation, Observations, Outcome};
use crate::recording::Recording;
use crate::texts::files as texts;

const ZERO: &str = "0";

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
    /// Does an unfamiliar outcome say that an update had no effect?
    NoEffect,
    /// Is a 0 that no operation writes the initial value?
    Initial,
}

impl Question {
    const ALL: [Self; 9] = [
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
        matches!(self, Self::Effect | Self::Failure | Self::Conflict | Self::Flag)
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

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Guesses {
    all: Vec<Guess>,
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
    other_times: Option<Box<Recording>>,
}

/// Parses a history, and parses it again if its times can be read in two ways. `parse` gets an empty builder.
pub(super) fn with_both_times<E>(parse: impl Fn(Builder) -> Result<Recording, E>) -> Result<Recording, E> {
    let builder = |has_second_times| {
        let mut builder = Builder::empty();
        builder.guesses.has_second_times = has_second_times;
        builder
    };
    let mut history = parse(builder(false))?;
    if history.guesses.times_question.is_some() {
        // A reading in which the file is invalid isn't one.
        history.guesses.other_times = parse(builder(true)).ok().map(Box::new);
    }
    Ok(history)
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
    /// Follows the operations through a sort. Their ids must still be their earlier positions.
    pub(super) fn follow(&mut self, sorted: &[Observation]) {
        if self.all.is_empty() && self.odd_responses.is_empty() {
            return;
        }
        let mut moved = vec![OpId(0); sorted.len()];
        for (now, operation) in (0..).zip(sorted) {
            moved[operation.id.index()] = OpId(now);
        }
        for guess in self.all.iter_mut().chain(&mut self.odd_responses) {
            guess.operation = moved[guess.operation.index()];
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

    /// The history under the second reading of its times, and why a result may depend on that.
    pub(crate) fn other_times(&self) -> Option<(&str, &Recording)> {
        self.times_question.as_deref().zip(self.other_times.as_deref())
    }

    pub(crate) fn other_times_mut(&mut self) -> Option<&mut Recording> {
        self.other_times.as_deref_mut()
    }

    pub(crate) fn questions(&self) -> Vec<Question> {
        Question::ALL.into_iter().filter(|&question| self.of(question).next().is_some()).collect()
    }

    /// Whether a violation is open to doubt because of this question. A result of `holds` always is.
    pub(crate) fn may_excuse(&self, question: Question) -> bool {
        question != Question::Absence || !self.is_absence_unlikely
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
            Question::Effect | Question::Failure | Question::Conflict | Question::Flag => {
                set_outcome(seen, operations, Outcome::Unknown);
            }
        }
    }

    /// Why a result depends on a question, and how to answer it.
    pub(crate) fn reason(&self, question: Question) -> String {
        let Some(first) = self.of(question).next() else { return String::new() };
        let (count, text) = (self.of(question).count(), excerpt(&first.text));
        let which = match &first.place {
            Some(place) => texts::starting_in(count, &text, place),
            None => texts::starting_with(count, &text),
        };
        match question {
            Question::Effect => texts::depends_on_effect(which),
            Question::Failure => texts::depends_on_failure(which),
            Question::Conflict => texts::depends_on_conflict(which, &first.column),
            Question::Flag | Question::Rejection => texts::depends_on_flag(which, &first.column),
            Question::Absence => texts::depends_on_absence(which, text.replace('\'', r"'\''")),
            Question::Comment => texts::depends_on_comment(which),
            Question::NoEffect => texts::depends_on_outcome(which),
            Question::Initial => texts::DEPENDS_ON_INITIAL.to_owned(),
        }
    }

    pub(crate) fn set_errors(&mut self, seen: &mut Observations, meaning: ErrorMeaning) {
        let outcome = match meaning {
            ErrorMeaning::Unknown => Outcome::Unknown,
            ErrorMeaning::Failed => Outcome::Refused,
        };
        let answered = self.all.extract_if(.., |guess| match guess.question {
            Question::Effect | Question::Failure | Question::NoEffect => true,
            // The error of an operation that is recorded as successful can't show that it had no effect.
            Question::Conflict => meaning == ErrorMeaning::Unknown,
            _ => false,
        });
        set_outcome(seen, answered.map(|guess| guess.operation), outcome);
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
            Question::Failure | Question::Conflict | Question::Initial => !reads.contains(&guess.operation),
            _ => true,
        });
        set_absent(seen, reads.into_iter());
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
