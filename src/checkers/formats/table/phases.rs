//! Finds the column that says whether a row is a call or a return. Harnesses use many words for those, so a column
//! with unfamiliar words counts too if its rows pair up.

use std::collections::{BTreeMap, BTreeSet};

use super::columns::{Column, Columns};
use super::fields::Field;
use super::rows::Row;
use super::words::{self, Phase, Status};
use super::{letters, name};
use crate::formats::errors::{self, Meaning};
use crate::texts::files as texts;

/// A column with more different words than this has another meaning.
const MOST_WORDS: usize = 12;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Phases {
    pub(super) place: usize,
    /// The words for a call and for a plain return, if they had to be learned from the rows.
    call: Option<String>,
    back: Option<String>,
}

/// A row's word in lower case, without the name of the operation, as in `write_start`. Symbols such as `>` stay.
fn word(columns: &Columns, row: &Row<'_>, place: usize) -> String {
    let word = row.cell(Some(place)).to_lowercase();
    let operation = columns.cell(row, Column::Op).to_lowercase();
    let rest = word.strip_prefix(&operation).or_else(|| word.strip_suffix(&operation));
    rest.filter(|rest| operation.len() > 1 && !rest.is_empty()).unwrap_or(&word).to_owned()
}

fn familiar(cell: &str) -> Option<Phase> {
    let word = letters(cell);
    words::phase(&word).or_else(|| is_mishap(&word).then_some(Phase::Return))
}

/// Whether a word says that a call ended badly, so that it can't be the word for a plain return.
fn is_mishap(word: &str) -> bool {
    words::mentions_error(word)
        || ["abort", "threw", "throw", "panic", "nack"].iter().any(|stem| word.starts_with(stem))
        || matches!(errors::meaning(word), Meaning::NoResponse | Meaning::Trouble)
}

impl Phases {
    pub(super) fn of(&self, columns: &Columns, row: &Row<'_>) -> Option<Phase> {
        if columns.outcomes.get(row.cell(Some(self.place))).is_some() {
            return Some(Phase::Return);
        }
        self.learned(columns, row).or_else(|| familiar(row.cell(Some(self.place))))
    }

    fn learned(&self, columns: &Columns, row: &Row<'_>) -> Option<Phase> {
        self.call.as_ref().or(self.back.as_ref())?;
        let word = Some(word(columns, row, self.place));
        if word == self.call { Some(Phase::Call) } else { (word == self.back).then_some(Phase::Return) }
    }

    /// The outcome that the word of a return gives, if any.
    pub(super) fn status(&self, columns: &Columns, row: &Row<'_>) -> Option<Status> {
        if let Some(status) = columns.outcomes.get(row.cell(Some(self.place))) {
            return Some(status);
        }
        if self.learned(columns, row).is_some() {
            return None;
        }
        let word = letters(row.cell(Some(self.place)));
        words::status(&word)
            .or_else(|| (words::phase(&word).is_none() && is_mishap(&word)).then_some(Status::Unknown))
    }

    pub(super) fn note(&self, columns: &Columns) -> Option<String> {
        let column = &columns.offered[self.place];
        match (&self.call, &self.back) {
            (Some(call), _) => Some(texts::paired_by_call(column, call)),
            (None, back) => back.as_ref().map(|back| texts::paired_by_return(column, back)),
        }
    }
}

/// The first rows of a table, or the first objects of JSON.
pub(super) struct Sample<'a> {
    pub(super) columns: &'a Columns,
    pub(super) rows: &'a [Row<'a>],
    /// Whether there are separate columns for the start and the end.
    pub(super) has_intervals: bool,
}

impl Sample<'_> {
    pub(super) fn phases(&self) -> Option<Phases> {
        let columns = self.columns;
        if let Some(mapped) = columns.mapped_phase {
            let place = mapped?;
            return self.learn(place).or(Some(Phases { place, call: None, back: None }));
        }
        let places = || (0..columns.offered.len()).filter(|&place| !columns.holds_data(place));
        if let Some(place) = places().find(|&place| self.has_familiar_words(place)) {
            return self.learn(place).or(Some(Phases { place, call: None, back: None }));
        }
        let is_free =
            |place| [Column::Start, Column::End].iter().all(|&time| columns.place(time) != Some(place));
        places().filter(|&place| is_free(place)).find_map(|place| self.learn(place))
    }

    fn has_familiar_words(&self, place: usize) -> bool {
        if self.has_intervals {
            return self.repeats_a_call(place);
        }
        let words = || self.rows.iter().map(|row| letters(row.cell(Some(place))));
        let has = |phase| words().any(|word| words::phase(&word) == Some(phase));
        words().any(|word| word == "invoke") || has(Phase::Call) && has(Phase::Return)
    }

    /// Whether a return continues an earlier row's call. If it has a start time of its own, it is a whole
    /// operation, and a word such as `started` means something else.
    fn repeats_a_call(&self, place: usize) -> bool {
        let mut starts: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        self.rows.iter().any(|row| {
            let [client, start] =
                [Column::Client, Column::Start].map(|column| self.columns.cell(row, column));
            match words::phase(&letters(row.cell(Some(place)))) {
                Some(Phase::Call) => {
                    starts.entry(client).or_default().push(start);
                    false
                }
                Some(Phase::Return) => {
                    starts.get(client).is_some_and(|all| start.is_empty() || all.contains(&start))
                }
                None => false,
            }
        })
    }

    /// Tries each word of a column as the one that marks calls.
    fn learn(&self, place: usize) -> Option<Phases> {
        let (mut all, mut of_rows) = (Vec::new(), Vec::new());
        for row in self.rows {
            let word = word(self.columns, row, place);
            of_rows.push(all.iter().position(|other| *other == word).unwrap_or_else(|| {
                all.push(word);
                all.len() - 1
            }));
            if all.len() > MOST_WORDS {
                return None;
            }
        }
        let is_outcome = self.columns.place(Column::Result) == Some(place);
        let is_flag = |word: &str| !is_outcome && words::flag(word).is_some();
        let is_mapped = |word: &str| self.columns.outcomes.get(word).is_some();
        let may_be_call = |word: &str| match words::phase(&letters(word)) {
            _ if is_mapped(word) => false,
            // A server logs a call when it receives it.
            Some(Phase::Return) => word == "pending" || word.starts_with("rec") || is_flag(word),
            _ => !is_mishap(&letters(word)) && (!word.is_empty() || self.has_times()),
        };
        let candidates = || (0..all.len()).filter(|&call| may_be_call(&all[call]));
        let call = candidates().find(|&call| self.pairs_up(place, |row| of_rows[row] == call));
        // If the user named the column, its first row is a call.
        let call = call.or_else(|| {
            candidates().next().filter(|&call| call == 0 && self.columns.mapped_phase.is_some())
        })?;
        let call = all.remove(call);
        // Beside the user's word for success, another word may mean a failure.
        let is_success = |word: &String| self.columns.outcomes.get(word) == Some(Status::Succeeded);
        if all.iter().any(is_success) {
            all.clear();
        }
        all.retain(|word| !is_mapped(word));
        // Of two unfamiliar words, either might mean a failure, so neither is learned.
        all.retain(|word| {
            let plain = letters(word);
            is_flag(word)
                || !is_mishap(&plain) && words::status(&plain).is_none_or(|it| it == Status::Succeeded)
        });
        // A familiar word keeps its meaning, unless the rows show the opposite or its cells have more in them.
        let is_clear = |word: &String, phase| {
            let has_it = |row: &Row<'_>| row.cell(Some(place)).to_lowercase() == *word;
            familiar(word) == Some(phase) && !is_flag(word) && self.rows.iter().any(has_it)
        };
        let back = all.pop().filter(|back| all.is_empty() && !is_clear(back, Phase::Return));
        Some(Phases { place, call: Some(call).filter(|call| !is_clear(call, Phase::Call)), back })
    }

    fn has_times(&self) -> bool {
        self.columns.has(Column::Start) || self.columns.seems_timed(self.rows.first())
    }

    /// Whether the rows that `is_call` picks by their position are calls, and the others their returns. The order
    /// is ignored, so that unsorted rows lead to an error rather than being taken for whole operations.
    fn pairs_up(&self, place: usize, is_call: impl Fn(usize) -> bool) -> bool {
        let (mut open, mut written, mut returns) =
            (BTreeMap::<_, Vec<_>>::new(), BTreeSet::new(), Vec::new());
        let mut has_early_results = false;
        for (position, row) in self.rows.iter().enumerate() {
            if is_call(position) {
                has_early_results |= !self.lacks_a_result(row, Some(place));
                open.entry(self.columns.cell(row, Column::Client)).or_default().push(row);
                written.insert(self.columns.cell(row, Column::Value));
            } else {
                returns.push(row);
            }
        }
        // Some harnesses write both rows afterwards, with the result in each. Then no call lacks its return.
        if has_early_results
            && (!self.has_times() || self.has_intervals || returns.len() * 2 != self.rows.len())
        {
            return false;
        }
        let (calls, mut pairs) = (self.rows.len() - returns.len(), 0);
        for row in &returns {
            let Some(open) = open.get_mut(self.columns.cell(row, Column::Client)) else { continue };
            // A write may return the previous value.
            let value = self.columns.cell(row, Column::Value);
            let fits = |call: &&Row<'_>| {
                self.may_answer(call, row, written.contains(value))
                    && (!has_early_results || self.columns.cell(call, Column::Value) == value)
            };
            if let Some(call) = open.iter().position(fits) {
                open.remove(call);
                pairs += 1;
            }
        }
        let strays = returns.len() - pairs;
        if has_early_results {
            pairs > 1 && strays == 0 && is_call(0)
        } else if self.has_times() {
            pairs > 0 && pairs * 4 >= calls && strays <= pairs
        } else {
            // A table without times is valid as it stands, so it takes more to read it in another way.
            pairs > 1 && pairs * 2 >= calls && strays * 2 <= pairs
        }
    }

    /// Whether each client's rows repeat each operation, although no column says which row is the call.
    pub(super) fn has_unmarked_pairs(&self) -> bool {
        if self.has_intervals || self.columns.mapped_phase.is_some() {
            return false;
        }
        let request = self.columns.offered.iter().position(|name| Field::new(name).is_request_id());
        let (mut last, mut pairs, mut has_result) = (BTreeMap::new(), 0, false);
        for row in self.rows {
            let client = (self.columns.cell(row, Column::Client), row.cell(request));
            match last.remove(&client) {
                Some(call) if self.lacks_a_result(call, None) && self.may_answer(call, row, false) => {
                    pairs += 1;
                    has_result |= !self.lacks_a_result(row, None);
                }
                _ => drop(last.insert(client, row)),
            }
        }
        has_result && pairs > 1 && pairs * 3 > self.rows.len()
    }

    fn operation(&self, row: &Row<'_>) -> Option<&'static str> {
        words::operation(&letters(self.columns.cell(row, Column::Op)))
    }

    /// Whether a row may be a call. `phase` is the column that would say so.
    fn lacks_a_result(&self, row: &Row<'_>, phase: Option<usize>) -> bool {
        let cell = |column| row.cell(self.columns.place(column).filter(|&place| Some(place) != phase));
        // Go fills an unused field with zero.
        let is_unset = |cell: &str| cell == "0" || words::is_blank(cell) || letters(cell).is_empty();
        let is_read = self.operation(row) == Some("read");
        (!is_read || is_unset(cell(Column::Value)) && is_unset(cell(Column::Found)))
            && (is_unset(cell(Column::Result)) || cell(Column::Result).eq_ignore_ascii_case("pending"))
            && (!self.has_intervals || is_unset(cell(Column::End)))
    }

    fn may_answer(&self, call: &Row<'_>, row: &Row<'_>, is_previous: bool) -> bool {
        let cell = |row, column| self.columns.cell(row, column);
        let repeats = |column| cell(row, column).is_empty() || cell(row, column) == cell(call, column);
        let value = cell(row, Column::Value);
        repeats(Column::Key)
            && (!self.has_intervals || repeats(Column::Start))
            && (repeats(Column::Op) || self.operation(row) == self.operation(call))
            && (self.operation(call) != Some("write")
                || is_previous
                || !words::is_data(value)
                || name(value) == name(cell(call, Column::Value)))
    }
}
