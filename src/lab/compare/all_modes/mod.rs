//! Keeps the table of all replication modes up to date with the run. A worker computes it, row by row.

mod picture;
#[cfg(test)]
mod tests;
mod texts;
mod view;

use netsplit_experiments::all_modes::{Table, adopted, modes};
use netsplit_scenario::model::Lock;
use netsplit_scenario::{Scenario, link};
use netsplit_sim::time::Time;

use crate::design::setup::protocol::switch_mode;
use crate::state::page::effect::Effect;
use crate::state::page::job_queue::JobQueue;
use crate::state::run::side::Side;
use crate::state::worker::{Report, Task};
use crate::state::workspace::Workspace;
use crate::teach::share::files::file_name;

#[derive(Default)]
pub struct AllModes {
    /// The user prefers this fault to the run's own.
    pub cuts_off_leader: bool,
    pub shows_all_columns: bool,
    /// The input of the latest task. Its reports carry `round`.
    requested: Option<(Scenario, bool)>,
    round: u32,
    /// The rows from `current` on belong to an earlier task.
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
        if self.is_requested(workspace) {
            return;
        }
        let session = &workspace.runs[workspace.runs.shown_side()].session;
        let (round, cuts_off_leader) = (self.round + 1, self.cuts_off_leader);
        self.requested = Some((session.scenario().clone(), cuts_off_leader));
        (self.round, self.current, self.problem) = (round, 0, None);
        match session.link() {
            Ok(link) => workspace
                .out
                .push(Effect::Work(JobQueue::AllModes, Task::CompareModes { round, link, cuts_off_leader })),
            Err(problem) => self.problem = Some(problem.to_string()),
        }
    }

    pub fn retry(&mut self) {
        self.requested = None;
    }

    pub(crate) fn on_report(&mut self, report: Report) {
        match report {
            Report::Modes { round, table } if round == self.round => {
                self.current = table.rows.len();
                let earlier = std::mem::replace(&mut self.table, *table);
                self.table.rows.extend(earlier.rows.into_iter().skip(self.current));
            }
            Report::Failed(problem) => self.problem = Some(problem),
            _ => {}
        }
    }

    /// `format` is `csv`, `svg` or `png`.
    pub fn save(&self, workspace: &mut Workspace, side: Side, format: &str) {
        let (run, ending) = (&workspace.runs[side], format!("-modes.{format}"));
        workspace.out.push(match format {
            "csv" => Effect::Save { name: file_name(run) + &ending, text: self.table.csv() },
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
