//! An empty outcome means success only if the file has no word for it. If other operations of the same kind have
//! such a word, an empty cell is checked [both ways](super::guesses), like an unfamiliar outcome.

use netsplit_sim::ids::OpId;

use super::Builder;
use super::candidates::kind_of;
use super::guesses::Question;
use super::table::words::Status;
use super::unchecked::place;
use crate::history::observation::{Call, Outcome};

/// The empty cells of one column, for each [kind](kind_of) of call.
#[derive(Default)]
pub(super) struct Blanks([Cells; u8::BITS as usize]);

#[derive(Default)]
struct Cells {
    filled: usize,
    blank: usize,
    /// The operations that are taken to have succeeded although their cell is empty.
    operations: Vec<OpId>,
    /// Where the first of them is.
    place: String,
}

impl Blanks {
    fn cells(&mut self, call: Call) -> &mut Cells {
        &mut self.0[kind_of(call).trailing_zeros() as usize]
    }

    pub(super) fn add_filled(&mut self, call: Call) {
        self.cells(call).filled += 1;
    }

    /// `success` is the operation, if it is taken to have succeeded.
    pub(super) fn add_blank(&mut self, call: Call, success: Option<OpId>, place: impl FnOnce() -> String) {
        let cells = self.cells(call);
        cells.blank += 1;
        if success.is_some() && cells.operations.is_empty() {
            cells.place = place();
        }
        cells.operations.extend(success);
    }

    fn kinds_with(&self, is_wanted: impl Fn(&Cells) -> bool) -> u8 {
        (0..).zip(&self.0).filter(|(_, cells)| is_wanted(cells)).fold(0, |kinds, (bit, _)| kinds | 1 << bit)
    }

    /// The kinds that have an empty cell.
    pub(super) fn kinds(&self) -> u8 {
        self.kinds_with(|cells| cells.blank > 0)
    }

    pub(super) fn mostly_filled(&self) -> u8 {
        self.kinds_with(|cells| cells.filled > cells.blank)
    }

    /// The number of empty cells, without the kinds that never fill the column.
    pub(super) fn among_filled(&self) -> usize {
        self.0.iter().filter(|cells| cells.filled > 0).map(|cells| cells.blank).sum()
    }

    /// For each of these kinds, the successful operations with an empty cell, and where the first is.
    pub(super) fn of(&self, kinds: u8) -> impl Iterator<Item = (&[OpId], &str)> {
        let wanted = (0..)
            .zip(&self.0)
            .filter(move |(bit, cells)| kinds >> bit & 1 == 1 && !cells.operations.is_empty());
        wanted.map(|(_, cells): (u8, _)| (&*cells.operations, &*cells.place))
    }
}

impl Builder {
    /// Records the cell in the outcome column of the next operation, which is taken to have succeeded.
    pub(super) fn note_success(&mut self, call: Call, cell: &str) {
        if cell.is_empty() {
            let operation = OpId(self.observations.operations.len() as u32);
            self.blank_outcomes.add_blank(call, Some(operation), || place(&self.file, self.line));
        } else {
            self.blank_outcomes.add_filled(call);
        }
    }

    /// Questions the empty cells of the outcome column, once all operations are added.
    pub(super) fn question_blank_outcomes(&mut self) {
        let blanks = std::mem::take(&mut self.blank_outcomes);
        self.question_blanks(&blanks, blanks.kinds_with(|cells| cells.filled > 0));
    }

    /// Questions the empty cells of these kinds, unless the user said what they mean.
    pub(super) fn question_blanks(&mut self, blanks: &Blanks, kinds: u8) {
        for (operations, place) in blanks.of(kinds) {
            let outcome = match self.outcomes.get("") {
                None => {
                    for question in [Question::Outcome, Question::NoEffect] {
                        self.guesses.add_all(question, operations, "", place);
                    }
                    continue;
                }
                Some(Status::Succeeded | Status::NotFound) => continue,
                Some(Status::Failed) => Outcome::Refused,
                Some(Status::Unknown) => Outcome::Unknown,
            };
            for operation in operations {
                self.observations.operations[operation.index()].outcome = outcome;
            }
        }
    }
}
