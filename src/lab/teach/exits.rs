//! The modes that take over the lab's page. Presentations, the list of slides, comparisons, locks and a followed request
//! have their exit button in a bar of their own.

use super::{Teach, texts};
use crate::state::page::outbox::{Offer, Tone};
use crate::state::page::panels::{Panel, PanelHeight};
use crate::state::page::route::Route;
use crate::state::workspace::Workspace;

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
pub(crate) struct LeftAssignment {
    pub(crate) route: Route,
    pub(crate) run_id: u64,
    pub(crate) panel: Option<Panel>,
    pub(crate) was_submission: bool,
}

impl Teach {
    pub fn exit(&self, workspace: &Workspace) -> Option<Exit> {
        let page = &workspace.page;
        match &page.route {
            _ if !page.allowed().own_work => None,
            Route::History => Some(Exit::HistoryCheck),
            Route::Evidence => Some(Exit::Validation),
            Route::Chapter { .. } => Some(Exit::Scene),
            _ if page.is_open(Panel::GRADING) => Some(Exit::Grading),
            _ if self.assignments.current(&workspace.page).is_some_and(|one| one.puzzle().is_some()) => {
                Some(Exit::Puzzle)
            }
            _ if self.assignments.challenge(page).is_some() => Some(Exit::Challenge),
            _ => page.assignment().map(|_| Exit::Assignment),
        }
    }

    /// Closes the assignment and the teacher's panels, and offers to return. Returns false if no assignment was open.
    pub(crate) fn close_assignment(&mut self, workspace: &mut Workspace) -> bool {
        let is_open = self.assignments.current(&workspace.page).is_some();
        if is_open {
            self.keep_work(workspace);
            let says = if self.exit(workspace) == Some(Exit::Challenge) {
                texts::LEFT_CHALLENGE
            } else {
                texts::LEFT_ASSIGNMENT
            };
            self.left_assignment = Some(LeftAssignment {
                route: self.assignments.route(self.assignments.open_link(workspace).as_deref()),
                run_id: workspace.run_id(),
                panel: workspace.page.panel,
                was_submission: self.assignments.shows_submission(),
            });
            workspace.out.offer(Tone::Plain, says, Offer::ReturnToAssignment);
        }
        let page = &mut workspace.page;
        (page.hosting.assignment.code, page.panel) = (None, None);
        if page.panel_height.is_full() {
            page.panel_height = PanelHeight::default();
        }
        is_open
    }

    pub(crate) fn take_left_assignment(&mut self) -> Option<LeftAssignment> {
        self.left_assignment.take()
    }
}
