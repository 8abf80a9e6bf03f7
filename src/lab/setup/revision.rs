//! Offers to rerun an old link with the bug fixes made since.

use netsplit_scenario::model::{Revision, Scenario};

use crate::run::Run;
use crate::shell::{Lab, Tone};
use crate::texts;

impl Lab {
    /// Not in an assignment, because submissions are graded at the assignment's revision.
    pub fn offers_fixes(&self) -> bool {
        let is_old = |run: &Run| run.session.scenario().revision < Revision::CURRENT;
        self.task().is_none() && (is_old(&self.run) || self.run.both().into_iter().flatten().any(is_old))
    }

    /// Replays the same scenario under the current revision. Undo brings the old run back.
    pub fn rerun_with_fixes(&mut self) {
        self.group += 1;
        let scenario = Scenario { revision: Revision::CURRENT, ..self.run.session.scenario().clone() };
        if self.edit_from_start(scenario) {
            self.notice(Tone::Plain, texts::WHAT_WAS_FIXED);
        }
    }
}
