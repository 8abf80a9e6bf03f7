//! The way out of each mode that takes over the lab's page. Presentations, the list of slides, comparisons, locks and a followed
//! request have their exit button in a bar of their own.

use super::{Lab, texts};
use crate::design::setup;
use crate::state::page::effect::Effect;
use crate::state::page::outbox::{Offer, Tone};
use crate::state::page::panels::{Panel, PanelHeight};
use crate::state::page::route::Route;

/// The mode that the button in the lab's header leaves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Exit {
    Assignment,
    Challenge,
    Puzzle,
    Grading,
    /// A guided scene, also while it shows one node's viewpoint.
    Scene,
    HistoryCheck,
    Validation,
}

/// The state of the assignment that the user left most recently.
pub(super) struct LeftAssignment {
    route: Route,
    run_id: u64,
    panel: Option<Panel>,
    was_submission: bool,
}

impl Lab {
    pub fn exit(&self) -> Option<Exit> {
        let page = self.page();
        match &page.route {
            _ if page.mode.is_presenting => None,
            Route::History => Some(Exit::HistoryCheck),
            Route::Evidence => Some(Exit::Validation),
            Route::Chapter { .. } => Some(Exit::Scene),
            _ if page.is_open(Panel::GRADING) => Some(Exit::Grading),
            _ if self.assignment().is_some_and(|one| one.puzzle().is_some()) => Some(Exit::Puzzle),
            _ if self.teach.assignments.challenge(page).is_some() => Some(Exit::Challenge),
            _ => page.assignment().map(|_| Exit::Assignment),
        }
    }

    /// Leaves the [current mode](Self::exit). The browser's Back button returns to it.
    pub fn leave(&mut self) {
        if self.exit().is_none() {
            return;
        }
        if self.page().route.is_lab() {
            if self.close_assignment() {
                self.workspace.push_history_entry();
            }
        } else {
            if self.page().route.is_task_page() {
                self.close_assignment();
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
            self.close_assignment();
            self.workspace.archive_run();
            self.workspace.page.route = self.workspace.own_route().unwrap_or(Route::Lab);
            self.workspace.out.push(Effect::ReplaceAddress(self.workspace.page.route.print()));
        }
    }

    /// Closes the assignment and the teacher's panels, and offers to return. Returns false if no assignment was open.
    pub(super) fn close_assignment(&mut self) -> bool {
        let is_open = self.assignment().is_some();
        if is_open {
            self.keep_work();
            let says = if self.exit() == Some(Exit::Challenge) {
                texts::LEFT_CHALLENGE
            } else {
                texts::LEFT_ASSIGNMENT
            };
            self.left_assignment = Some(LeftAssignment {
                route: self
                    .teach
                    .assignments
                    .route(self.teach.assignments.open_link(&self.workspace).as_deref()),
                run_id: self.workspace.run_id(),
                panel: self.page().panel,
                was_submission: self.teach.assignments.shows_submission(),
            });
            self.workspace.out.offer(Tone::Plain, says, Offer::ReturnToAssignment);
        }
        let page = &mut self.workspace.page;
        (page.mode.assignment, page.panel) = (None, None);
        if page.panel_height.is_full() {
            page.panel_height = PanelHeight::default();
        }
        is_open
    }

    pub(super) fn return_to_assignment(&mut self) {
        let Some(LeftAssignment { route, run_id, panel, was_submission }) = self.left_assignment.take()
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
            self.show_grading();
        }
    }
}
