//! Opens the unfinished work that the user continues.

use super::{Lab, texts};
use crate::state::page::outbox::Tone;
use crate::state::page::panels::Panel;
use crate::state::page::route::Route;
use crate::teach::unfinished::{Kind, Work};

impl Lab {
    /// Opens stored work. The Back button returns to what was open.
    pub fn continue_work(&mut self, work: &Work) {
        let copy = work.clone();
        self.with_scripts_of(&work.address, move |lab| lab.open_work(&copy));
    }

    fn open_work(&mut self, work: &Work) {
        self.go_to(&Route::parse(&work.address));
        // It is the user's own run, so there is no sender's run to compare it with.
        self.workspace.skip_verification();
        self.workspace.out.dismiss(&|notice| notice.tone != Tone::Bad);
        match work.kind {
            Kind::Attempt => self.teach.restore_explanation(&mut self.workspace, work),
            Kind::Draft if self.assignment().is_some() => self.workspace.page.panel = Some(Panel::ASSIGNMENT),
            Kind::Draft | Kind::Run => {}
        }
    }

    pub(super) fn continue_latest_run(&mut self) {
        let latest = self.teach.unfinished.runs().first().copied().cloned();
        if let Some(work) = latest {
            self.continue_work(&work);
        }
    }

    /// Opens the assignment's starting run. The attempt is then on offer, except in a level, where starting over is routine.
    pub fn start_over(&mut self) {
        self.go_to(&self.teach.assignments.route(None));
        let is_level = self.teach.assignments.challenge(self.page()).is_some();
        if is_level {
            self.teach.keep_work(&mut self.workspace);
            self.teach.unfinished.decline_offer();
        }
        self.workspace.report_removal(if is_level { texts::LEVEL_RESET } else { texts::STARTED_OVER });
    }
}
