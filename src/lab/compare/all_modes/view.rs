//! Chooses the table's columns, colours and notes, for both the page and the saved picture.

use netsplit_experiments::all_modes::Column;
use netsplit_experiments::trial::Outcome;
use netsplit_scenario::metrics::difference::Quantity;

use super::{AllModes, texts};

/// The two trade-offs of PACELC: latency without faults, and consistency or availability with them.
const MAIN_COLUMNS: [&[Column]; 2] =
    [&[Column::Read, Column::Write], &[Column::Fresh, Column::Served, Column::Lost]];
/// The strength of the smallest anomaly, because one lost write must look different from none.
const FAINTEST: f64 = 0.12;

impl AllModes {
    /// The visible columns of the half without faults (0), or with them (1).
    pub fn columns(&self, half: usize) -> &'static [Column] {
        if self.shows_all_columns { &Column::ALL } else { MAIN_COLUMNS[half] }
    }

    /// The strength of a cell's colour, from 0 to 1. It is linear in the cost, and cells with the same unit share a scale.
    pub fn strength(&self, run: &Outcome, column: Column) -> f64 {
        let anomaly = |cost: f64| if cost > 0.0 { FAINTEST + (1.0 - FAINTEST) * cost } else { 0.0 };
        match (column, column.value(run), column.is_partial(run)) {
            (_, None, true) => 1.0,
            // A latency without the unserved requests isn't comparable with the others.
            (_, None, false) | (_, Some(_), true) => 0.0,
            (Column::Read | Column::Write, Some(ms), _) => ms / self.highest(&[Column::Read, Column::Write]),
            (Column::Fresh | Column::Served, Some(fraction), _) => anomaly(1.0 - fraction),
            (_, Some(count), _) => anomaly(count / self.highest(&[Column::Lost, Column::Overwritten])),
        }
        .min(1.0)
    }

    /// The highest visible number in these columns. It is never zero, so that it can be a divisor.
    fn highest(&self, columns: &[Column]) -> f64 {
        let mut highest = f64::EPSILON;
        for (half, run) in self.table.rows.iter().flat_map(|row| row.runs.iter().flatten().enumerate()) {
            let counts = |column: &&Column| columns.contains(column) && !column.is_partial(run);
            highest = self
                .columns(half)
                .iter()
                .filter(counts)
                .filter_map(|column| column.value(run))
                .fold(highest, f64::max);
        }
        highest
    }

    /// The line below a number. While the overwritten writes have no column, “0 lost” alone would make last-write-wins look safe.
    pub fn remark(&self, run: &Outcome, column: Column) -> Option<String> {
        let applies = column == Column::Lost && !self.shows_all_columns;
        Column::Overwritten.value(run).filter(|count| applies && *count > 0.0).map(texts::overwritten)
    }

    /// The table's footnotes, and the reason for Raft's read latency if it stands out.
    pub fn notes(&self) -> String {
        let slowest_read = |is_raft: bool| {
            let rows = self.table.rows.iter().filter(|row| (row.mode == "raft") == is_raft);
            rows.filter_map(|row| Column::Read.comparable_value(&row.runs.as_ref().ok()?[0]))
                .fold(0.0, f64::max)
        };
        let notes = self.table.footnotes();
        let [others, raft] = [false, true].map(slowest_read);
        if others > 0.0 && raft > others && Quantity::Milliseconds.differs([others, raft]) {
            format!("{} {notes}", texts::SLOW_RAFT_READS)
        } else {
            notes
        }
    }
}
