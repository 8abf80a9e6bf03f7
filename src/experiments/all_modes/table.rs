//! The results of a comparison, and their export as CSV.

use netsplit_files::csv::line;

use super::{Column, modes, texts};
use crate::replication_modes::ReplicationMode;
use crate::trial::{Guarantee, Outcome};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Table {
    /// The headings of the runs without and with faults.
    pub halves: [String; 2],
    /// Whether the scenario has faults, even if this table doesn't use them.
    pub has_own_faults: bool,
    /// Sentences that say how the runs differ from the scenario.
    pub notes: Vec<String>,
    pub rows: Vec<Row>,
    /// Whether a row has no numbers because its run reached the limit of events.
    pub has_stopped_runs: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    /// The mode's id.
    pub mode: String,
    pub name: String,
    /// Sentences that say how this mode's faults differ from the table's.
    pub notes: Vec<String>,
    /// The runs without and with faults, or why the mode can't run the scenario. [`Column::value`] reads their numbers.
    pub runs: Result<[Outcome; 2], String>,
}

/// Whether the numbers contradict the guarantee, as they can after a fault that the contract excludes.
fn is_violated(run: &Outcome) -> bool {
    let Guarantee { is_linearizable, can_lose_writes, .. } = run.meters.guarantee;
    is_linearizable && run.meters.fresh.is_some_and(|fresh| fresh.value < 1.0)
        || !can_lose_writes && run.totals().discarded > 0
}

/// Whether the contract has linearizability and no lost writes, and the numbers agree.
pub(super) fn is_safe(run: &Outcome) -> bool {
    let Guarantee { is_linearizable, can_lose_writes, can_overwrite, .. } = run.meters.guarantee;
    is_linearizable && !can_overwrite && !can_lose_writes && !is_violated(run)
}

/// The contract in a few words.
fn describe_guarantee(run: &Outcome) -> String {
    let guarantee = run.meters.guarantee;
    let reads = match (guarantee.is_linearizable, guarantee.reads_own_writes) {
        (true, _) => texts::LINEARIZABLE,
        (false, true) => texts::READ_YOUR_WRITES,
        (false, false) => texts::CAN_BE_STALE,
    };
    let writes = match (guarantee.can_overwrite, guarantee.can_lose_writes) {
        (true, true) => texts::CAN_LOSE_OR_OVERWRITE,
        (true, false) => texts::CAN_OVERWRITE,
        (false, true) => texts::CAN_LOSE,
        (false, false) => texts::KEEPS_WRITES,
    };
    // Without failover a primary doesn't confirm its reads, so they are faster than Raft's.
    let failover = (guarantee.is_linearizable && guarantee.lacks_failover).then_some(texts::NO_FAILOVER);
    [reads, writes].into_iter().chain(failover).collect::<Vec<_>>().join(", ")
}

impl Row {
    pub(super) fn new(
        mode: &ReplicationMode,
        mut notes: Vec<String>,
        runs: Result<[Outcome; 2], String>,
    ) -> Self {
        if let Ok([healthy, faulty]) = &runs {
            if is_violated(healthy)
                || is_violated(faulty)
                || describe_guarantee(healthy) != describe_guarantee(faulty)
            {
                notes.push(texts::guarantee_ends(mode.says));
            }
            notes.extend(
                healthy.meters.problem.as_ref().map(|why| texts::fails_without_faults(mode.says, why)),
            );
        }
        Self { mode: mode.id.to_owned(), name: mode.says.to_owned(), notes, runs }
    }

    /// Empty if the mode can't run the scenario.
    pub fn guarantee(&self) -> String {
        self.runs.as_ref().map(|[healthy, _]| describe_guarantee(healthy)).unwrap_or_default()
    }

    /// The mode's name, with an asterisk if the row has notes.
    pub fn label(&self) -> String {
        format!("{}{}", self.name, if self.notes.is_empty() { "" } else { "*" })
    }
}

impl Table {
    /// Explains the tiles and the guarantees.
    pub const LEGEND: &str = texts::LEGEND;
    /// Explains the schedule that all runs share.
    pub const METHOD: &str = texts::METHOD;

    pub fn is_complete(&self) -> bool {
        self.rows.len() == modes().count()
    }

    /// The table's notes and those of its rows, as one paragraph.
    pub fn footnotes(&self) -> String {
        let of_rows = self.rows.iter().flat_map(|row| &row.notes).map(|note| format!("*{note}"));
        self.notes.iter().cloned().chain(of_rows).collect::<Vec<_>>().join(" ")
    }

    /// One line for each run. A missing measurement is empty, not zero.
    pub fn csv(&self) -> String {
        let head = ["mode", "guarantee", "faults"].into_iter().chain(Column::ALL.map(Column::id));
        let mut text = line(head.chain(["notes", "link"]).map(str::to_owned));
        for row in &self.rows {
            for (half, heading) in self.halves.iter().enumerate() {
                let run = row.runs.as_ref().ok().map(|runs| &runs[half]);
                let number = |column: Column| Some(column.value(run?)?.to_string());
                let notes = row
                    .runs
                    .as_ref()
                    .map_or_else(String::clone, |_| [&*self.notes, &row.notes].concat().join(" "));
                let mut cells = vec![row.name.clone(), row.guarantee(), heading.clone()];
                cells.extend(Column::ALL.map(|column| number(column).unwrap_or_default()));
                cells.extend([notes, run.map(|run| run.meters.link.clone()).unwrap_or_default()]);
                text += &line(cells);
            }
        }
        text
    }
}
