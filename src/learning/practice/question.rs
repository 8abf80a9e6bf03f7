//! A question with its answer and explanation, and the marking of a reader's entry.

use std::cell::LazyCell;

use crate::figure::{Diagram, Figure};
use crate::texts;

pub struct Question {
    /// The facts that the figure doesn't show.
    pub given: String,
    pub ask: String,
    pub figure: Figure,
    pub form: Form,
    /// The rule, applied to this question.
    pub explanation: String,
    /// The runs that supplied the answer, or the checker's witnesses.
    pub runs: Vec<Run>,
}

pub enum Form {
    /// Exactly one choice is right.
    One(Vec<Choice>),
    /// At least one choice is right.
    Many(Vec<Choice>),
    Numbers(Vec<Field>),
}

#[derive(Default)]
pub struct Choice {
    pub label: String,
    pub is_right: bool,
    /// Why it is right or wrong. It may be empty.
    pub reason: String,
    /// The index of the run that shows the reason.
    pub run: Option<usize>,
}

pub struct Field {
    pub label: String,
    /// It may be empty.
    pub unit: &'static str,
    /// The right number. No answer has more than one decimal.
    pub tenths: u64,
}

pub struct Run {
    pub label: String,
    /// A remark on the diagram. It may be empty.
    pub note: &'static str,
    diagram: LazyCell<Diagram, Box<dyn FnOnce() -> Diagram>>,
}

impl Run {
    /// Recording takes much longer than playing, so it waits until the reader looks at the run.
    pub(crate) fn new(label: impl Into<String>, record: impl FnOnce() -> Diagram + 'static) -> Self {
        Self { label: label.into(), note: "", diagram: LazyCell::new(Box::new(record)) }
    }

    pub(crate) fn with_note(self, note: &'static str) -> Self {
        Self { note, ..self }
    }

    pub fn diagram(&self) -> &Diagram {
        &self.diagram
    }
}

/// The reader's answer, which may still be incomplete.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Entry {
    /// By choice.
    pub selected: Vec<bool>,
    /// By field.
    pub typed: Vec<String>,
}

/// The result of marking an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Marking {
    /// The indices of the choices or fields in which the entry differs from the answer.
    pub mistakes: Vec<usize>,
}

impl Marking {
    pub fn is_right(&self) -> bool {
        self.mistakes.is_empty()
    }
}

impl Question {
    pub fn choices(&self) -> &[Choice] {
        match &self.form {
            Form::One(choices) | Form::Many(choices) => choices,
            Form::Numbers(_) => &[],
        }
    }

    pub fn fields(&self) -> &[Field] {
        if let Form::Numbers(fields) = &self.form { fields } else { &[] }
    }

    pub fn empty_entry(&self) -> Entry {
        Entry { selected: vec![false; self.choices().len()], typed: vec![String::new(); self.fields().len()] }
    }

    /// Selects a choice. If several may be right, selecting it again clears it.
    pub fn select(&self, entry: &mut Entry, choice: usize) {
        if matches!(self.form, Form::One(_)) {
            entry.selected.fill(false);
        }
        entry.selected[choice] ^= true;
    }

    /// An incomplete or unreadable entry isn't a wrong answer. The error says what is missing.
    pub fn mark(&self, entry: &Entry) -> Result<Marking, String> {
        if !self.choices().is_empty() && !entry.selected.contains(&true) {
            return Err(texts::SELECT_SOMETHING.to_owned());
        }
        let mut mistakes = Vec::new();
        for (index, (field, typed)) in self.fields().iter().zip(&entry.typed).enumerate() {
            if !field.is_right(typed)? {
                mistakes.push(index);
            }
        }
        let choices = self.choices().iter().zip(&entry.selected).enumerate();
        mistakes.extend(choices.filter(|(_, (choice, is))| choice.is_right != **is).map(|(index, _)| index));
        Ok(Marking { mistakes })
    }

    /// The marking for a reader who gives up.
    pub fn unanswered(&self) -> Marking {
        let choices = self.choices().iter().enumerate().filter(|(_, choice)| choice.is_right);
        Marking { mistakes: choices.map(|(index, _)| index).chain(0..self.fields().len()).collect() }
    }

    /// The index of the run that shows a mistake best.
    pub fn run_for(&self, marking: &Marking) -> Option<usize> {
        let mistaken = marking.mistakes.iter().filter_map(|index| self.choices().get(*index));
        // A wrong choice that was selected says more than a right one that was overlooked.
        let best = mistaken.filter(|choice| choice.run.is_some()).min_by_key(|choice| choice.is_right);
        best.and_then(|choice| choice.run).or((!self.runs.is_empty()).then_some(0))
    }

    /// The answer in words.
    pub fn answer(&self) -> String {
        let right = self.choices().iter().filter(|choice| choice.is_right);
        match self.fields() {
            [] => listed(right.map(|choice| choice.label.clone())),
            [field] => field.answer(),
            fields => joined(fields.iter().map(|field| texts::named(&field.label, field.answer())), ", "),
        }
    }
}

impl Field {
    pub(crate) fn whole(label: impl Into<String>, unit: &'static str, number: u64) -> Self {
        Self { label: label.into(), unit, tenths: number * 10 }
    }

    pub fn answer(&self) -> String {
        let space = if self.unit.starts_with(char::is_alphabetic) { " " } else { "" };
        format!("{}{space}{}", decimal(self.tenths), self.unit)
    }

    /// The number may have a decimal comma, and be followed by the unit.
    fn is_right(&self, typed: &str) -> Result<bool, String> {
        let typed = typed.trim();
        let number = typed.strip_suffix(self.unit).unwrap_or(typed).trim_end();
        let (whole, fraction) = number.split_once(['.', ',']).unwrap_or((number, ""));
        let digits = [whole, fraction].concat();
        if typed.is_empty() {
            Err(texts::field_is_empty(&self.label))
        } else if digits.is_empty() || !digits.bytes().all(|digit| digit.is_ascii_digit()) {
            Err(texts::not_a_number(&self.label, typed))
        } else {
            let answer = decimal(self.tenths);
            let (own_whole, own_fraction) = answer.split_once('.').unwrap_or((&answer, ""));
            Ok(whole.trim_start_matches('0') == own_whole.trim_start_matches('0')
                && fraction.trim_end_matches('0') == own_fraction)
        }
    }
}

pub(crate) fn decimal(tenths: u64) -> String {
    match tenths % 10 {
        0 => (tenths / 10).to_string(),
        rest => format!("{}.{rest}", tenths / 10),
    }
}

pub(crate) fn joined(items: impl IntoIterator<Item = impl ToString>, separator: &str) -> String {
    items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(separator)
}

/// Such as “n1, n2 and n4”.
pub(crate) fn listed(items: impl IntoIterator<Item = impl ToString>) -> String {
    netsplit_texts::listed(&items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>(), "and")
}
