//! The way out of each mode that takes over the lab's page, and back into an assignment.

use super::Lab;
use crate::design::setup;
use crate::state::page::effect::Effect;
use crate::state::page::panels::Panel;
use crate::state::page::route::Route;
use crate::teach::assignments::grading;
use crate::teach::{Exit, LeftAssignment};

impl Lab {
    pub fn exit(&self) -> Option<Exit> {
        self.teach.exit(&self.workspace)
    }

    /// Leaves the [current mode](Self::exit). The browser's Back button returns to it.
    pub fn leave(&mut self) {
        if self.exit().is_none() {
            return;
        }
        if self.page().allowed().panels {
            if self.teach.close_assignment(&mut self.workspace) {
                self.workspace.push_history_entry();
            }
        } else {
            if self.page().route.is_task_page() {
                self.teach.close_assignment(&mut self.workspace);
            }
            self.go_to(&Route::Lab);
            // A tab that began on another page has no run of its own yet.
            setup::examples::welcome(&mut self.workspace, "");
        }
        self.workspace.out.push(Effect::Show("stage"));
    }

    /// Handles “Lab” in the site's header, which returns to the tab's run, but not to the assignment that the run was in.
    pub fn arrive_outside_assignment(&mut self) {
        if self.assignment().is_some() {
            self.teach.close_assignment(&mut self.workspace);
            self.workspace.archive_run();
            self.workspace.page.set_route(self.workspace.own_route().unwrap_or(Route::Lab));
            self.workspace.out.push(Effect::ReplaceAddress(self.workspace.page.route.print()));
        }
    }

    pub(super) fn return_to_assignment(&mut self) {
        let Some(LeftAssignment { route, run_id, panel, was_submission }) = self.teach.take_left_assignment()
        else {
            return;
        };
        self.open_address(&route.print(), Some(run_id));
        self.workspace.out.push(Effect::Address(route.print()));
        self.workspace.page.panel = panel;
        if was_submission {
            self.teach.assignments.mark_as_submission();
        }
        if panel == Some(Panel::GRADING) {
            grading::open(&mut self.workspace);
        }
    }
}
