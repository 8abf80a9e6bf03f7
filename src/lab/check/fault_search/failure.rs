//! Opens the failure that the search found in place of the user's run, and goes back to that run.

use netsplit_experiments::fault_search::Counterexample;
use netsplit_scenario::{Scenario, link};
use netsplit_sim::time::Time;

use super::FaultSearch;
use crate::state::page::Page;
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Outbox;
use crate::state::page::route::Route;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::workspace::{Workspace, texts};

pub(super) struct Shown {
    scenario: Scenario,
    /// The playhead of the user's run, if one undo brings that run back.
    came_from: Option<Time>,
}

impl FaultSearch {
    fn found(&self) -> Option<&Counterexample> {
        self.search.as_ref()?.answer()?.found.as_ref()
    }

    pub fn shows_failure(&self, run: &Run) -> bool {
        self.shown.as_ref().is_some_and(|shown| shown.scenario == *run.session.scenario())
    }

    /// Opens the failing run at the moment of the violation, and returns the name of the checker. Undo and the browser's Back
    /// button both lead to the previous run.
    pub(crate) fn open_failure(&mut self, workspace: &mut Workspace) -> Option<&'static str> {
        let found = self.found()?;
        let checker = netsplit_checkers::find_live(&found.promise)?.name;
        let shared = link::decode(&found.link).ok()?;
        // The panel and “Why?” say what the link's note and bookmarks say.
        let scenario = Scenario { note: String::new(), bookmarks: Vec::new(), ..shared.scenario };
        let run = &workspace.runs[Side::A];
        let is_new = *run.session.scenario() != scenario || workspace.runs.is_comparing();
        if is_new {
            // Locks may forbid the edit, and a comparison has two runs. Then the failure opens as a run of its own.
            let can_edit =
                run.locks().is_empty() && !workspace.runs.is_comparing() && workspace.page.allowed().panels;
            let came_from = can_edit.then(|| run.session.seek_target());
            if can_edit {
                workspace.archive_run();
                workspace.begin_undo_group();
                workspace.edit(Side::A, scenario.clone()).then_some(())?;
            } else {
                workspace.load(scenario.clone()).then_some(())?;
            }
            self.shown = Some(Shown { scenario, came_from });
        }
        workspace.clock.pause();
        workspace.runs[Side::A].seek(shared.until, u64::MAX);
        workspace.refresh(Side::A);
        if is_new {
            workspace.push_address();
        }
        workspace.out.push(Effect::Show("stage"));
        Some(checker)
    }

    pub fn can_return_to_own_run(&self, workspace: &Workspace) -> bool {
        let run = &workspace.runs[Side::A];
        let was_edit = self.shown.as_ref().is_some_and(|shown| shown.came_from.is_some());
        was_edit
            && self.shows_failure(run)
            && run.session.changes().can_undo()
            && !workspace.runs.is_comparing()
    }

    /// Undoes the opening of the failure, and puts the playhead back where it was.
    pub fn return_to_own_run(&mut self, workspace: &mut Workspace) {
        let came_from = self.shown.as_ref().and_then(|shown| shown.came_from);
        if let Some(came_from) = came_from.filter(|_| self.can_return_to_own_run(workspace)) {
            // The user may have renamed a branch or ended a comparison since.
            while self.shows_failure(&workspace.runs[Side::A]) && workspace.undo_in_runs() {}
            workspace.out.announce(texts::UNDONE);
            workspace.seek(Side::A, came_from);
        }
    }

    pub fn copy_failure(&self, page: &Page, out: &mut Outbox) {
        out.extend(self.found().map(|found| Effect::Copy(page.address(&Route::Run(found.link.clone())))));
    }
}
