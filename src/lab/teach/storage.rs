//! Loads the slides, submissions and unfinished work that the browser has stored, and warns when it can't store them.

use super::assignments::grading::ANSWERS;
use super::guided::player::ADD_PLAYED;
use super::{Teach, present, texts, unfinished};
use crate::state::page::outbox::Tone;
use crate::state::page::route::Route;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

impl Teach {
    /// Loads what the browser has stored, which other tabs may have added to.
    pub fn load_storage(&mut self, workspace: &mut Workspace, stored: fn(&str) -> Option<String>) {
        if let Some(list) = stored(present::STORED) {
            self.present.remember(&list);
        }
        self.assignments.load_storage(workspace, stored);
        self.load_unfinished(workspace, stored);
    }

    /// Call it before each action, which may overwrite a list that all tabs share. A browser can be slow to report another tab's write.
    pub fn catch_up_with_tabs(&mut self, stored: fn(&str) -> Option<String>) {
        self.present.catch_up(&stored(present::STORED).unwrap_or_default());
        self.unfinished.catch_up(&stored(unfinished::STORED).unwrap_or_default());
    }

    /// Call it when the browser has refused a write. Preferences get no warning, and slides have
    /// [`check_saved`](crate::teach::present::Present::check_saved).
    pub fn report_not_stored(&mut self, workspace: &mut Workspace, key: &str) {
        let keeps_progress = !workspace.page.is_embedded() && workspace.page.allowed().own_work;
        let out = &mut workspace.out;
        match key {
            unfinished::STORED => self.unfinished.report_not_stored(out),
            ADD_PLAYED if keeps_progress => out.notify(Tone::Bad, texts::PROGRESS_NOT_SAVED),
            ANSWERS if self.assignments.has_submissions() => {
                out.notify(Tone::Bad, texts::SUBMISSIONS_NOT_SAVED);
            }
            _ => {}
        }
    }

    /// Loads the stored work. If the visit began on the first screen, it also offers a run that no visit has offered yet.
    fn load_unfinished(&mut self, workspace: &mut Workspace, stored: fn(&str) -> Option<String>) {
        self.unfinished.load(&stored(unfinished::STORED).unwrap_or_default());
        let is_first_screen = !self.unfinished.has_started()
            && workspace.page.route == Route::Lab
            && !workspace.page.is_embedded()
            && !workspace.runs[Side::A].session.changes().can_undo();
        if is_first_screen && stored(unfinished::STORED_NEW_RUN).is_some_and(|value| !value.is_empty()) {
            self.unfinished.offer_run(&mut workspace.out);
        }
    }
}
