//! Replays one scenario's map, load and faults under each of the main replication modes, with and without the faults.
//!
//! All [trials](crate::trial) follow one schedule, so that their numbers are comparable: they settle, are measured during [`WINDOW`], are
//! repaired, and continue until [`END`], because a write is only known to be lost once the replicas have reconnected.

mod baseline;
mod columns;
mod faults;
mod plan;
mod summary;
mod table;
#[cfg(test)]
mod tests;
mod texts;

use netsplit_scenario::Scenario;
use netsplit_scenario::metrics::meters::Window;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;

pub(crate) use self::baseline::ensure_load;
pub use self::columns::{Column, Tile};
use self::plan::Plan;
pub use self::plan::{adopted, modes};
pub use self::table::{Row, Table};
use crate::replication_modes::ReplicationMode;
use crate::trial::{self, Failure, Measure, Outcome, Period};

pub const WINDOW: Window = Window { from: Time(5_000_000_000), to: Time(15_000_000_000) };
pub const END: Time = Time(20_000_000_000);
/// The plan of every trial of the table.
pub const TRIAL: trial::Plan = trial::Plan {
    period: Period { from_ns: WINDOW.from.0, until_ns: WINDOW.to.0 },
    measure: Measure::Meters { end_ns: END.0 },
};

/// Says which trials a [`Table`] needs, and collects their outcomes. The rows are independent of each other.
pub struct Comparison {
    plan: Plan,
    rows: Vec<PendingRow>,
    has_stopped_runs: bool,
}

struct PendingRow {
    mode: &'static ReplicationMode,
    notes: Vec<String>,
    /// The trial without faults comes first, because the faults depend on its leader.
    outcomes: Result<Vec<Outcome>, String>,
}

impl Comparison {
    /// With `cuts_off_leader`, or if the scenario has no faults, the fault is that the leader's site is cut off.
    pub fn new(scenario: &Scenario, cuts_off_leader: bool) -> Self {
        let rows = modes().map(|mode| PendingRow { mode, notes: Vec::new(), outcomes: Ok(Vec::new()) });
        Self { plan: Plan::new(scenario, cuts_off_leader), rows: rows.collect(), has_stopped_runs: false }
    }

    /// Plays all trials on this thread.
    pub fn finish(mut self) -> Table {
        for row in 0..self.rows.len() {
            while let Some(scenario) = self.next_trial(row) {
                self.add(row, trial::play(scenario, &TRIAL));
            }
        }
        self.table()
    }

    /// The scenario whose outcome a row needs next. `None` if the row is complete.
    pub fn next_trial(&mut self, row: usize) -> Option<Scenario> {
        let PendingRow { mode, notes, outcomes } = &mut self.rows[row];
        match outcomes.as_deref().ok()? {
            [] => self.plan.healthy(mode).map_err(|problem| *outcomes = Err(problem)).ok(),
            [healthy] => {
                notes.clear();
                Some(self.plan.faulty(mode, healthy.meters.leader.map(NodeId), notes))
            }
            _ => None,
        }
    }

    /// Takes the result of [`Self::next_trial`].
    pub fn add(&mut self, row: usize, result: Result<Outcome, Failure>) {
        let outcomes = &mut self.rows[row].outcomes;
        match result {
            Ok(outcome) => outcomes.iter_mut().for_each(|known| known.push(outcome.clone())),
            Err(Failure::Invalid(problem)) => *outcomes = Err(texts::invalid(problem)),
            Err(Failure::TooManyEvents) => {
                *outcomes = Err(texts::TOO_MANY_EVENTS.to_owned());
                self.has_stopped_runs = true;
            }
        }
    }

    /// Whether a row needs no more trials.
    pub fn is_complete(&self, row: usize) -> bool {
        self.rows[row].outcomes.as_ref().map_or(true, |outcomes| outcomes.len() == 2)
    }

    /// The rows before the first incomplete one.
    pub fn table(&self) -> Table {
        let row = |PendingRow { mode, notes, outcomes }: &PendingRow| {
            let runs = match outcomes.clone() {
                Ok(outcomes) => Ok(outcomes.try_into().ok()?),
                Err(problem) => Err(problem),
            };
            Some(Row::new(mode, notes.clone(), runs))
        };
        Table {
            rows: self.rows.iter().map_while(row).collect(),
            has_stopped_runs: self.has_stopped_runs,
            ..self.plan.empty_table()
        }
    }
}
