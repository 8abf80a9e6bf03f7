//! Replays one scenario's map, load and faults under each of the main replication modes, with and without the faults.
//!
//! All runs follow one schedule, so that their numbers are comparable: they settle, are measured during [`WINDOW`], are
//! repaired, and continue until [`END`], because a write is only known to be lost once the replicas have reconnected.

mod baseline;
mod columns;
mod diagnosis;
mod faults;
mod network;
mod plan;
mod summary;
mod table;
#[cfg(test)]
mod tests;
mod texts;

use std::collections::VecDeque;

use netsplit_scenario::metrics::meters::Window;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::cluster::Progress;
use netsplit_sim::frame::Frame;
use netsplit_sim::ids::NodeId;
use netsplit_sim::time::Time;

pub use self::columns::{Column, Tile};
use self::plan::Plan;
pub use self::plan::{adopted, modes};
pub use self::table::{Measured, Row, Table};
use crate::replication_modes::ReplicationMode;

pub const WINDOW: Window = Window { from: Time(5_000_000_000), to: Time(15_000_000_000) };
pub const END: Time = Time(20_000_000_000);
/// Enough runs for two tables. A cut leaves half of a table's runs unchanged, and a new mode leaves all of them unchanged.
const CACHED_RUNS: usize = 32;

/// Fills a [`Table`] in slices.
pub struct Comparison {
    plan: Plan,
    table: Table,
    /// The run in progress, and its leader when the window began.
    running: Option<(Session, Option<NodeId>)>,
    cache: VecDeque<(Scenario, Measured)>,
}

impl Comparison {
    /// With `cuts_off_leader`, or if the scenario has no faults, the fault is that the leader's site is cut off.
    pub fn new(scenario: &Scenario, cuts_off_leader: bool) -> Self {
        let plan = Plan::new(scenario, cuts_off_leader);
        Self { table: plan.empty_table(), plan, running: None, cache: VecDeque::new() }
    }

    /// Reuses the runs of an earlier comparison wherever their scenarios are equal.
    #[must_use]
    pub fn after(self, earlier: Option<Self>) -> Self {
        Self { cache: earlier.map(|earlier| earlier.cache).unwrap_or_default(), ..self }
    }

    /// The rows so far.
    pub fn table(&self) -> &Table {
        &self.table
    }

    pub fn finish(mut self) -> Table {
        while !self.table.is_complete() {
            self.advance(u64::MAX);
        }
        self.table
    }

    /// Simulates about `budget` events, and returns whether that has added a row.
    pub fn advance(&mut self, budget: u64) -> bool {
        let Some(mode) = modes().nth(self.table.rows.len()) else { return false };
        let mut notes = Vec::new();
        let Some(runs) = self.both_runs(mode, budget, &mut notes).transpose() else { return false };
        if let Ok([healthy, faulty]) = &runs
            && (healthy.is_violated || faulty.is_violated || healthy.guarantee != faulty.guarantee)
        {
            notes.push(texts::guarantee_ends(mode.says));
        }
        if let Ok([Measured { problem: Some(why), .. }, _]) = &runs {
            notes.push(texts::fails_without_faults(mode.says, why));
        }
        self.table.rows.push(Row { mode: mode.id.to_owned(), name: mode.says.to_owned(), notes, runs });
        true
    }

    fn both_runs(
        &mut self,
        mode: &ReplicationMode,
        budget: u64,
        notes: &mut Vec<String>,
    ) -> Result<Option<[Measured; 2]>, String> {
        let Some(healthy) = self.measure(self.plan.healthy(mode)?, budget)? else { return Ok(None) };
        let faulty = self.plan.faulty(mode, healthy.leader.map(NodeId), notes);
        Ok(self.measure(faulty, budget)?.map(|faulty| [healthy, faulty]))
    }

    /// `None` until the run has ended.
    fn measure(&mut self, scenario: Scenario, budget: u64) -> Result<Option<Measured>, String> {
        if let Some(index) = self.cache.iter().position(|(known, _)| *known == scenario) {
            // The least recently used run is evicted first.
            self.cache.make_contiguous()[..=index].rotate_right(1);
            return Ok(Some(self.cache[0].1.clone()));
        }
        let (mut session, mut leader) = match self.running.take() {
            Some(running) => running,
            None => (plan::start(scenario.clone())?, None),
        };
        let until = if session.now() < WINDOW.from { WINDOW.from } else { END };
        let progress = session.advance(until, budget);
        if until == WINDOW.from && session.now() == until && !session.is_sharded() {
            let mut frame = Frame::default();
            session.frame(&mut frame);
            leader = frame.leader();
        }
        if session.is_full() {
            return Err(texts::TOO_MANY_EVENTS.to_owned());
        }
        if until < END || progress == Progress::OutOfBudget {
            self.running = Some((session, leader));
            return Ok(None);
        }
        let measured = Measured::of(&mut session, leader)?;
        self.cache.push_front((scenario, measured.clone()));
        self.cache.truncate(CACHED_RUNS);
        Ok(Some(measured))
    }
}
