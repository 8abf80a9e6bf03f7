//! Forks a run, and switches between its branches.

use netsplit_scenario::model::Lock;

use super::texts;
use crate::state::page::outbox::Tone;
use crate::state::page::panels::Panel;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;
use crate::state::workspace::branches::MOST;

pub fn fork(workspace: &mut Workspace, side: Side) {
    if !workspace.allows(side, Lock::Time) || !workspace.can_finish_replay(side) {
        return;
    }
    let old = workspace.branches.clone();
    if workspace.runs.is_comparing() {
        // In a comparison, both runs just drop their later script steps.
        let revision = workspace.runs.edit_revision();
        workspace.runs[side].session.edit().fork();
        workspace.invalidate(side);
        if workspace.runs.edit_revision() == revision {
            workspace.out.announce(texts::BOTH_FORKED);
        } else {
            workspace.report_removal(texts::LATER_ACTIONS_REMOVED);
        }
    } else if let Some(number) = workspace.branches.fork(&mut workspace.runs[side].session) {
        workspace.keep_branches_for_undo(old);
        workspace.invalidate(side);
        workspace.out.notify(Tone::Good, texts::forked(number));
        // The list of branches shows that both are kept.
        if workspace.page.has_tools() {
            workspace.page.open_panel(Panel::BOOKMARKS, &mut workspace.out);
        }
    } else {
        workspace.out.notify(Tone::Plain, texts::too_many_branches(MOST));
    }
}

pub fn remove(workspace: &mut Workspace, number: usize) {
    let old = workspace.branches.clone();
    if let Some(dropped) = workspace.branches.remove(number) {
        workspace.keep_branches_for_undo(old);
        workspace.report_removal(&texts::branch_dropped(&dropped.name));
    }
}

pub fn rename(workspace: &mut Workspace, number: usize, name: &str) {
    let old = workspace.branches.clone();
    workspace.branches.rename(number, name);
    if workspace.branches.touched != old.touched {
        workspace.keep_branches_for_undo(old);
    }
}

pub fn switch(workspace: &mut Workspace, number: usize) {
    if number == workspace.branches.current || !workspace.allows(Side::A, Lock::Time) {
        return;
    }
    workspace.end_comparison(Side::A);
    if let Some(name) = workspace.open_branch(number) {
        workspace.out.announce(name);
    }
}
