//! Groups a table's rows into operations. In a log of events, each call is paired with its return.

use std::collections::BTreeMap;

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

/// The calls that haven't returned, by client and request ID.
#[derive(Default)]
pub(super) struct OpenCalls<'t>(BTreeMap<(Name, Name), Row<'t>>);

impl<'t> OpenCalls<'t> {
    /// Returns the operation that this row completes, if any.
    pub(super) fn add(&mut self, columns: &Columns, row: Row<'t>) -> Result<Option<Entry<'t>>, Problem> {
        let Some(phase) = columns.extras.phase else { return Ok(Some(Entry::Whole(row))) };
        // Jepsen logs its faults among the operations.
        if matches!(columns.cell(&row, Column::Client), "nemesis" | ":nemesis")
            && words::operation(&letters(columns.cell(&row, Column::Op))).is_none()
        {
            return Ok(None);
        }
        let line = row.line;
        let expected = |expected| Err(Problem { line, field: "", expected });
        let caller = (name(columns.cell(&row, Column::Client)), name(row.cell(columns.extras.request)));
        let word = row.cell(Some(phase));
        match words::phase(&letters(word)) {
            None => {
                expected(texts::in_own_field(&columns.offered[phase], texts::and_found(texts::PHASES, word)))
            }
            // Without times, a client's operations are taken to follow each other.
            Some(Phase::Call)
                if !columns.has(Column::Start)
                    && columns.extras.request.is_some()
                    && let Some(earlier) = self.of_client(&caller.0) =>
            {
                expected(texts::times_for_overlap(earlier.line))
            }
            // The earlier call may be lost or still in flight, and a wrong guess could change the result.
            Some(Phase::Call) => match self.0.insert(caller, row) {
                Some(earlier) => expected(texts::return_before_call(earlier.line)),
                None => Ok(None),
            },
            Some(Phase::Return) => {
                let Some(call) = self.0.remove(&caller) else {
                    return expected(texts::CALL_FIRST.to_owned());
                };
                let operation = |row| words::operation(&letters(columns.cell(row, Column::Op)));
                if operation(&row).is_some_and(|returned| Some(returned) != operation(&call))
                    || !["", columns.cell(&call, Column::Key)].contains(&columns.cell(&row, Column::Key))
                {
                    return expected(texts::same_as_call(call.line));
                }
                Ok(Some(Entry::Pair(call, row)))
            }
        }
    }

    fn of_client(&self, client: &Name) -> Option<&Row<'t>> {
        let ((next, _), row) = self.0.range((client.clone(), Name::Number(i64::MIN))..).next()?;
        (next == client).then_some(row)
    }

    pub(super) fn unanswered(self) -> impl Iterator<Item = Entry<'t>> {
        let mut rows: Vec<Row<'t>> = self.0.into_values().collect();
        rows.put_in_order_by_key(|row| row.line);
        rows.into_iter().map(Entry::Unanswered)
    }
}
