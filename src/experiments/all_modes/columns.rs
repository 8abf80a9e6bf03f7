//! The table's columns, and the text and shade of each cell.

use netsplit_sim::time::Time;

use super::{END, Table, WINDOW, texts};
use crate::trial::Outcome;

/// A share of fewer requests isn't shown.
const HANDFUL: u32 = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    Read,
    Write,
    Fresh,
    Served,
    Lost,
    Overwritten,
}

/// One cell as it is shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tile {
    pub text: String,
    /// The kind of cost: `latency`, `stale`, `failed` or `lost`.
    pub cost: &'static str,
    /// From 0 for no cost, to 3 for the highest.
    pub shade: usize,
}

impl Column {
    pub const ALL: [Self; 6] =
        [Self::Read, Self::Write, Self::Fresh, Self::Served, Self::Lost, Self::Overwritten];

    /// Its name in JSON, in CSV and on the page.
    pub fn id(self) -> &'static str {
        ["read_ms", "write_ms", "fresh_reads", "availability", "lost_writes", "overwritten_writes"]
            [self as usize]
    }

    /// Its title and its unit.
    pub fn heading(self) -> [&'static str; 2] {
        texts::COLUMNS[self as usize]
    }

    /// `None` if no request was measured, or too few for a share.
    pub fn value(self, run: &Outcome) -> Option<f64> {
        let totals = run.totals();
        let value = match self {
            Self::Read => totals.read_latency.ms,
            Self::Write => totals.write_latency.ms,
            Self::Fresh => run.meters.fresh.map(|fresh| fresh.value),
            Self::Served => run.meters.served.map(|served| served.value),
            Self::Lost => Some(totals.discarded as f64),
            Self::Overwritten => Some(totals.overwritten as f64),
        };
        value.filter(|_| !self.has_too_few(run))
    }

    /// Like [`Self::value`], but without a latency that describes only the few requests that survived.
    pub fn comparable_value(self, run: &Outcome) -> Option<f64> {
        let mostly_fails = match self {
            Self::Read => run.read_coverage.mostly_fails,
            Self::Write => run.write_coverage.mostly_fails,
            _ => false,
        };
        self.value(run).filter(|_| !mostly_fails)
    }

    fn has_too_few(self, run: &Outcome) -> bool {
        let requests = match self {
            Self::Fresh => run.meters.fresh.map(|fresh| fresh.requests),
            // A client that waits for each response sends few requests once some of them stall, and which ones it sends is
            // luck. The share then weights all clients equally, so one such client is enough.
            Self::Served => {
                run.meters.fewest_of_partly_served.or(run.meters.served.map(|served| served.requests))
            }
            _ => None,
        };
        requests.is_some_and(|requests| requests < HANDFUL)
    }

    /// Whether the number is a latency that leaves out requests which weren't served.
    pub fn is_partial(self, run: &Outcome) -> bool {
        run.meters.has_failures.get(self as usize) == Some(&true)
    }

    /// The instant at which the column's number is complete.
    pub fn measured_at(self) -> Time {
        if matches!(self, Self::Lost | Self::Overwritten) { END } else { WINDOW.to }
    }
}

/// In whole percent, but never rounded to all or none.
pub(super) fn percent(fraction: f64) -> u32 {
    let rounded = libm::round(fraction * 100.0) as u32;
    if fraction > 0.0 && fraction < 1.0 { rounded.clamp(1, 99) } else { rounded }
}

pub(super) fn milliseconds(value: f64) -> String {
    format!("{value:.*}", usize::from(value < 9.95))
}

fn shade(cost: f64, steps: [f64; 3]) -> usize {
    steps.iter().filter(|step| cost > **step).count()
}

impl Table {
    pub fn tile(&self, run: &Outcome, column: Column) -> Tile {
        let is_partial = column.is_partial(run);
        let (text, cost, shade) = match (column, column.value(run)) {
            (Column::Fresh, None) if column.has_too_few(run) => (texts::TOO_FEW.to_owned(), "stale", 0),
            (Column::Served, None) if column.has_too_few(run) => (texts::TOO_FEW.to_owned(), "failed", 0),
            (_, None) if is_partial => (texts::STALLED.to_owned(), "failed", 3),
            (_, None) => ("–".to_owned(), "failed", 0),
            // Without the clients that aren't served, a fault would look like a speed-up.
            (_, Some(value)) if is_partial => (format!("({})", milliseconds(value)), "latency", 0),
            (Column::Read | Column::Write, Some(value)) => {
                (milliseconds(value), "latency", shade(value / self.slowest_ms(), [0.1, 0.4, 0.7]))
            }
            (Column::Fresh | Column::Served, Some(value)) => {
                let cost = if column == Column::Fresh { "stale" } else { "failed" };
                (format!("{}%", percent(value)), cost, shade(1.0 - value, [0.0, 0.2, 0.5]))
            }
            (Column::Lost, Some(count)) => (count.to_string(), "lost", if count > 0.0 { 3 } else { 0 }),
            (Column::Overwritten, Some(count)) => (count.to_string(), "lost", usize::from(count > 0.0)),
        };
        Tile { text, cost, shade }
    }

    /// The highest latency without faults.
    fn slowest_ms(&self) -> f64 {
        let healthy = self.rows.iter().flat_map(|row| &row.runs).map(|[healthy, _]| healthy);
        healthy
            .flat_map(|run| [Column::Read, Column::Write].map(|column| column.comparable_value(run)))
            .flatten()
            .fold(0.0, f64::max)
    }
}
