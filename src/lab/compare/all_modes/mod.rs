//! Keeps the table of all replication modes up to date with the run. The workers play its trials.

mod picture;
#[cfg(test)]
mod tests;
mod texts;
mod view;

use netsplit_experiments::all_modes::{Comparison, TRIAL, Table, adopted, modes};
use netsplit_experiments::trial::Failure;
use netsplit_scenario::model::Lock;
use netsplit_scenario::{Scenario, link};
use netsplit_sim::time::Time;

use crate::design::setup::protocol::switch_mode;
use crate::state::page::effect::Effect;
use crate::state::page::saved_picture::file_name;
use crate::state::run::side::Side;
use crate::state::worker::tried::{Job, Requester};
use crate::state::workspace::Workspace;
use crate::state::workspace::trials::{WORKERS_FOR_A_TABLE, link_of};

/// Encoding all links at once would stall the map.
const LINKS_PER_FRAME: u8 = WORKERS_FOR_A_TABLE;

#[derive(Default)]
pub struct AllModes {
    /// The user prefers this fault to the run's own.
    pub cuts_off_leader: bool,
    pub shows_all_columns: bool,
    /// The input of the latest comparison.
    requested: Option<(Scenario, bool)>,
    /// That comparison until it is complete, and the trial that each row is waiting for.
    pending: Option<(Comparison, Vec<Option<Job>>)>,
    /// The rows from `current` on belong to an earlier comparison.
    table: Table,
    current: usize,
    problem: Option<String>,
}

impl AllModes {
    pub fn table(&self) -> &Table {
        &self.table
    }

    pub fn problem(&self) -> Option<&str> {
        self.problem.as_deref()
    }

    fn is_requested(&self, workspace: &Workspace) -> bool {
        let scenario = workspace.runs[workspace.runs.shown_side()].session.scenario();
        self.requested
            .as_ref()
            .is_some_and(|(known, cuts)| known == scenario && *cuts == self.cuts_off_leader)
    }

    /// How many of the first rows are up to date.
    pub fn current_rows(&self, workspace: &Workspace) -> usize {
        if self.is_requested(workspace) { self.current } else { 0 }
    }

    pub fn is_complete(&self, workspace: &Workspace) -> bool {
        self.current_rows(workspace) == modes().count()
    }

    /// Call it between gestures, while the table is open.
    pub(crate) fn update(&mut self, workspace: &mut Workspace) {
        if !self.is_requested(workspace) {
            let scenario = workspace.runs[workspace.runs.shown_side()].session.scenario();
            self.requested = Some((scenario.clone(), self.cuts_off_leader));
            self.pending =
                Some((Comparison::new(scenario, self.cuts_off_leader), vec![None; modes().count()]));
            (self.current, self.problem) = (0, None);
        }
        if self.is_preparing() {
            self.advance(workspace);
        }
    }

    /// Whether it needs more frames, because some row's next trial has no link yet.
    pub(crate) fn is_preparing(&self) -> bool {
        self.pending.as_ref().is_some_and(|(comparison, jobs)| {
            jobs.iter().enumerate().any(|(row, job)| job.is_none() && !comparison.is_complete(row))
        })
    }

    /// Takes the results that have arrived, and asks for the trials that are next.
    pub(crate) fn advance(&mut self, workspace: &mut Workspace) {
        let Some((comparison, jobs)) = &mut self.pending else { return };
        let mut links = 0;
        for (row, awaited) in jobs.iter_mut().enumerate() {
            loop {
                if let Some(job) = awaited {
                    let Some(result) = workspace.trials.find(job) else { break };
                    comparison.add(row, result.clone().map(|tried| tried.outcome));
                    *awaited = None;
                }
                match (links < LINKS_PER_FRAME).then(|| comparison.next_trial(row)).flatten().map(link_of) {
                    Some(Ok(link)) => *awaited = Some(Job::new(link, TRIAL)),
                    Some(Err(problem)) => comparison.add(row, Err(Failure::Invalid(problem))),
                    None => break,
                }
                links += 1;
            }
        }
        workspace.trials.request(
            Requester::AllModes,
            jobs.iter().flatten(),
            WORKERS_FOR_A_TABLE,
            &mut workspace.out,
        );
        let current = (0..jobs.len()).take_while(|row| comparison.is_complete(*row)).count();
        if std::mem::replace(&mut self.current, current) < current {
            let earlier = std::mem::replace(&mut self.table, comparison.table());
            self.table.rows.extend(earlier.rows.into_iter().skip(current));
        }
        self.pending.take_if(|(_, jobs)| current == jobs.len());
    }

    pub fn retry(&mut self) {
        self.requested = None;
    }

    pub(crate) fn on_failure(&mut self, problem: String) {
        (self.pending, self.problem) = (None, Some(problem));
    }

    /// `format` is `csv`, `svg` or `png`.
    pub fn save(&self, workspace: &mut Workspace, side: Side, format: &str) {
        let (run, ending) = (&workspace.runs[side], format!("-modes.{format}"));
        workspace.out.push(match format {
            "csv" => {
                Effect::Save { name: file_name(run.session.scenario()) + &ending, text: self.table.csv() }
            }
            _ => self.picture(run).save(&ending),
        });
    }
}

/// Replays the run under the mode of a row, with the settings that the row was measured with.
pub fn adopt(workspace: &mut Workspace, side: Side, row: usize) {
    if let Some(mode) = modes().nth(row) {
        switch_mode(workspace, side, mode, adopted);
    }
}

/// Opens the run that a cell measured, and closes the table so that the meters show.
pub fn open_cell(workspace: &mut Workspace, side: Side, code: &str, at: Time) {
    if workspace.allows(side, Lock::Protocol)
        && link::decode(code).is_ok_and(|shared| workspace.load(shared.scenario))
    {
        workspace.play_new_run_to(at);
        workspace.push_address();
        workspace.page.close_panel(&mut workspace.out);
        workspace.refit(Side::A);
    }
}
