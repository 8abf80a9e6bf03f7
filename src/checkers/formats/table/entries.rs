//! Groups a table's rows into operations. In a log of events, each call is paired with its return.

use std::collections::{BTreeMap, btree_map};

use netsplit_sim::collections::sorting::InOrder;

use super::columns::{Column, Columns};
use super::rows::Row;
use super::words::{self, Phase};
use super::{letters, name};
use crate::formats::{Name, Problem};
use crate::texts::files as texts;

/// The rows of one operation.
pub(super) enum Entry<'t> {
    Whole(Row<'t>),
    Pair(Row<'t>, Row<'t>),
    Unanswered(Row<'t>),
}

impl<'t> Entry<'t> {
    pub(super) fn call(&self) -> &Row<'t> {
        let (Self::Whole(row) | Self::Pair(row, _) | Self::Unanswered(row)) = self;
        row
    }

    pub(super) fn response(&self) -> Option<&Row<'t>> {
        match self {
            Self::Whole(row) | Self::Pair(_, row) => Some(row),
            Self::Unanswered(_) => None,
        }
    }
}

/// Jepsen logs its faults among the operations.
pub(super) fn is_fault(columns: &Columns, row: &Row<'_>) -> bool {
    columns.cell(row, Column::Client).trim_start_matches(':').eq_ignore_ascii_case("nemesis")
        && words::operation(&letters(columns.cell(row, Column::Op))).is_none()
}

fn expected<T>(line: usize, expected: String) -> Result<T, Problem> {
    Err(Problem { line, field: "", expected })
}

struct OpenCall<'t> {
    row: Row<'t>,
    /// The client's previous call, if it had no return.
    abandoned: Option<Box<Abandoned>>,
}

struct Abandoned {
    line: usize,
    value: Name,
}

#[derive(Default)]
pub(super) struct OpenCalls<'t> {
    /// The calls that haven't returned, by client and request ID.
    calls: BTreeMap<(Name, Name), OpenCall<'t>>,
    /// The line of each client's last call that was taken to have no return.
    abandoned: BTreeMap<Name, usize>,
    /// The line of each client's last call. Only tables with request IDs and without times need it.
    latest: BTreeMap<Name, usize>,
}

impl<'t> OpenCalls<'t> {
    /// Returns the operation that this row completes, or that it shows to have no return.
    pub(super) fn add(&mut self, columns: &Columns, row: Row<'t>) -> Result<Option<Entry<'t>>, Problem> {
        let Some(phases) = &columns.extras.phases else { return Ok(Some(Entry::Whole(row))) };
        if is_fault(columns, &row) {
            return Ok(None);
        }
        let caller = (name(columns.cell(&row, Column::Client)), name(row.cell(columns.extras.request)));
        match phases.of(columns, &row) {
            None => {
                let found =
                    texts::or_own_words(texts::and_found(texts::PHASES, row.cell(Some(phases.place))));
                expected(row.line, texts::in_own_field(&columns.offered[phases.place], found))
            }
            Some(Phase::Call) => Ok(self.call(columns, caller, row)),
            Some(Phase::Return) => self.answer(columns, &caller, row).map(Some),
        }
    }

    fn call(&mut self, columns: &Columns, caller: (Name, Name), row: Row<'t>) -> Option<Entry<'t>> {
        if !columns.has(Column::Start) && columns.extras.request.is_some() {
            self.latest.insert(caller.0.clone(), row.line);
        }
        match self.calls.entry(caller) {
            btree_map::Entry::Vacant(slot) => {
                slot.insert(OpenCall { row, abandoned: None });
                None
            }
            btree_map::Entry::Occupied(mut slot) => {
                let earlier = &slot.get().row;
                let (line, value) = (earlier.line, name(columns.cell(earlier, Column::Value)));
                self.abandoned.insert(slot.key().0.clone(), line);
                let earlier =
                    slot.insert(OpenCall { row, abandoned: Some(Box::new(Abandoned { line, value })) });
                Some(Entry::Unanswered(earlier.row))
            }
        }
    }

    fn answer(
        &mut self,
        columns: &Columns,
        caller: &(Name, Name),
        row: Row<'t>,
    ) -> Result<Entry<'t>, Problem> {
        let Some(OpenCall { row: call, abandoned }) = self.calls.remove(caller) else {
            return expected(
                row.line,
                match self.abandoned.get(&caller.0) {
                    Some(line) => texts::overlapping_calls(line),
                    None => texts::CALL_FIRST.to_owned(),
                },
            );
        };
        // Without times, a client's operations are taken to follow each other.
        if let Some(&later) = self.latest.get(&caller.0).filter(|&&line| line != call.line) {
            return expected(later, texts::times_for_overlap(call.line));
        }
        let operation = |row| words::operation(&letters(columns.cell(row, Column::Op)));
        let is_other = operation(&row).is_some_and(|returned| Some(returned) != operation(&call))
            || !["", columns.cell(&call, Column::Key)].contains(&columns.cell(&row, Column::Key));
        if let Some(earlier) = abandoned {
            let [value, argument] = [&row, &call].map(|row| columns.cell(row, Column::Value));
            let repeats_earlier =
                !value.is_empty() && name(value) == earlier.value && name(value) != name(argument);
            if is_other || repeats_earlier && operation(&call) != Some("read") {
                return expected(row.line, texts::overlapping_calls(earlier.line));
            }
        }
        if is_other {
            return expected(row.line, texts::same_as_call(call.line));
        }
        Ok(Entry::Pair(call, row))
    }

    pub(super) fn unanswered(self) -> impl Iterator<Item = Entry<'t>> {
        let mut rows: Vec<Row<'t>> = self.calls.into_values().map(|call| call.row).collect();
        rows.put_in_order_by_key(|row| row.line);
        rows.into_iter().map(Entry::Unanswered)
    }
}
