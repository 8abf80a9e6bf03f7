//! Offers to rerun an old link with the bug fixes made since.

use netsplit_scenario::model::{Revision, Scenario};

use super::texts;
use crate::run::Run;
use crate::run::side::Side;
use crate::workspace::Workspace;

/// Not in an assignment, because submissions are graded at the assignment's revision.
pub fn offers_fixes(workspace: &Workspace) -> bool {
    let is_old = |run: &Run| run.session.scenario().revision < Revision::CURRENT;
    workspace.page.assignment().is_none() && workspace.runs.all().any(is_old)
}

/// Replays the same scenario under the current revision. Undo brings the old run back.
pub fn rerun_with_fixes(workspace: &mut Workspace, side: Side) {
    workspace.begin_undo_group();
    let scenario =
        Scenario { revision: Revision::CURRENT, ..workspace.runs[side].session.scenario().clone() };
    if workspace.edit_from_start(side, scenario) {
        workspace.report_removal(texts::WHAT_WAS_FIXED);
    }
}
