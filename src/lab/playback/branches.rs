//! Forks a run, and switches between its branches.

use netsplit_scenario::model::Lock;

use super::texts;
use crate::page::outbox::Tone;
use crate::page::panels::Panel;
use crate::run::side::Side;
use crate::workspace::Workspace;
use crate::workspace::branches::MOST;

pub fn fork(workspace: &mut Workspace, side: Side) {
    if !workspace.allows(side, Lock::Time) {
        return;
    }
    if workspace.runs.is_comparing() {
        // In a comparison, both runs just drop their later script steps.
        workspace.runs[side].session.fork();
        workspace.invalidate(side);
        workspace.out.announce(texts::BOTH_FORKED);
    } else if let Some(number) = workspace.branches.fork(&mut workspace.runs[side].session) {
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
    if let Some(dropped) = workspace.branches.remove(number) {
        workspace.out.announce(texts::branch_dropped(&dropped.name));
    }
}

pub fn rename(workspace: &mut Workspace, number: usize, name: &str) {
    workspace.branches.rename(number, name);
}

pub fn switch(workspace: &mut Workspace, number: usize) {
    if number == workspace.branches.current || !workspace.allows(Side::A, Lock::Time) {
        return;
    }
    workspace.end_comparison(Side::A);
    match workspace.branches.switch(number, &mut workspace.runs[Side::A].session) {
        Ok(name) => {
            workspace.clock.playing = false;
            workspace.invalidate(Side::A);
            workspace.refit(Side::A);
            workspace.out.announce(name);
        }
        Err(problems) => workspace.out.report(&problems),
    }
}
