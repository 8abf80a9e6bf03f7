//! One undo history for the whole page: changes of a run, branches, replaced runs, slides and assignments.
//!
//! Everything that one action changes is undone together. Changes of a session are counted at the end of the action, so the
//! code that makes them doesn't report them. Other changes are reported: see `keep_runs_for_undo`,
//! `keep_branches_for_undo` and the outbox's `report_edit`. Opening or closing a view is no step, but each step of the runs
//! restores the views that were open before it.

pub(super) mod history;
mod snapshot;

use std::rc::Rc;

use netsplit_scenario::Session;

use super::branches::Branches;
use super::{Event, Workspace, texts};
use crate::state::page::host::Host;
use crate::state::page::work::{Edit, Work};
use crate::state::run::side::Side;
use history::{Direction, RunChange, RunHistory, RunStep};

impl Workspace {
    pub fn undo(&mut self) {
        if self.step(Direction::Undo) {
            self.out.announce(texts::UNDONE);
        }
    }

    pub fn redo(&mut self) {
        if self.step(Direction::Redo) {
            self.out.announce(texts::REDONE);
        }
    }

    pub fn can_undo(&self) -> bool {
        self.next_action(Direction::Undo).is_some()
    }

    pub fn can_redo(&self) -> bool {
        self.next_action(Direction::Redo).is_some()
    }

    /// Call it after an edit that removed some of the user's work. It shows `text` in a notice that offers Undo.
    pub fn report_removal(&mut self, text: &str) {
        self.out.report_removal(text);
    }

    /// Ends an action, so that later changes are undone separately.
    pub fn record_undo_step(&mut self) {
        self.count_changes();
        for edit in self.out.take_edits() {
            self.history.push_edit(edit);
        }
        if self.out.take_undo_offer() {
            self.history.offered = self.history.latest;
        }
        // The notice's button must never undo anything but the removal that the notice reports.
        if self.out.offers_undo() && self.next_action(Direction::Undo) != Some(self.history.offered) {
            self.out.withdraw_undo();
        }
        self.history.action += 1;
        self.history.stack = Rc::clone(&self.views.stack);
    }

    /// Call it after a change of the branches, with the branches as they were.
    pub(crate) fn keep_branches_for_undo(&mut self, old: Branches) {
        self.history.push(self.branches.current, RunChange::Branches(old));
    }

    /// Undoes the last change of the open runs, even if a slide or an assignment was edited since. Returns false if there is
    /// none.
    pub(crate) fn undo_in_runs(&mut self) -> bool {
        self.record_undo_step();
        let Some(action) = self.next_in_runs(Direction::Undo) else { return false };
        self.step_runs(Direction::Undo, action);
        self.finish_step();
        true
    }

    /// Keeps Undo from leading to the runs that were open before. The Back button still does.
    pub(crate) fn forget_earlier_runs(&mut self) {
        self.history.runs = RunHistory::default();
    }

    /// Records the sessions' changes since the last count as one step.
    pub(super) fn count_changes(&mut self) {
        let before = self.history.counted;
        self.restart_count();
        let new = [0, 1].map(|side: usize| self.history.counted[side].saturating_sub(before[side]));
        if new != [0, 0] {
            self.history.push(self.branches.current, RunChange::Sessions(new));
        }
    }

    /// Call it after a side's session has been replaced.
    pub(super) fn restart_count(&mut self) {
        let b = self.runs.both().map_or(0, |[_, b]| b.session.changes().made());
        self.history.counted = [self.runs[Side::A].session.changes().made(), b];
    }

    /// The number of the action that would be undone or redone.
    fn next_action(&self, direction: Direction) -> Option<u64> {
        let has_own_run = matches!(self.page.hosting.host, Host::Lab | Host::Embed);
        let in_runs = self.next_in_runs(direction).filter(|_| has_own_run);
        in_runs.max(self.next_edit(direction).map(|(action, _)| action))
    }

    fn next_in_runs(&self, direction: Direction) -> Option<u64> {
        let Some(step) = self.history.runs.0[direction as usize].last() else {
            // A session may have changes that the history doesn't list, for example after a reload.
            let session = &self.runs[Side::A].session;
            let has_more = if direction == Direction::Undo {
                session.changes().can_undo()
            } else {
                session.changes().can_redo()
            };
            return (has_more && !self.runs.is_comparing()).then_some(0);
        };
        // A presentation and an embed choose their own runs.
        (self.page.has_tools() || !matches!(step.change, RunChange::Runs(_))).then_some(step.action)
    }

    /// The latest edit of work that the page can show: the number of its action, and its index.
    fn next_edit(&self, direction: Direction) -> Option<(u64, usize)> {
        let edits = &self.history.edits[direction as usize];
        let index = edits.iter().rposition(|(_, edit)| edit.to.is_on(&self.page))?;
        Some((edits[index].0, index))
    }

    fn step(&mut self, direction: Direction) -> bool {
        self.record_undo_step();
        let Some(action) = self.next_action(direction) else { return false };
        if let Some((_, index)) = self.next_edit(direction).filter(|(number, _)| *number == action) {
            self.step_edit(direction, index);
        }
        if self.next_in_runs(direction) == Some(action) {
            self.step_runs(direction, action);
        }
        self.finish_step();
        true
    }

    fn finish_step(&mut self) {
        self.history.latest = self.history.action;
        self.record_undo_step();
    }

    fn step_edit(&mut self, direction: Direction, index: usize) {
        let (_, Edit { from, mut to, .. }) = self.history.edits[direction as usize].remove(index);
        // A puzzle's diagram keeps its own moves, so its run may have changed without a step.
        if let Work::Puzzle { run, .. } = &mut to {
            run.clone_from(&self.page.hosting.assignment.puzzle_run);
        }
        let reverse = Edit { from: to, to: from, field: None };
        self.events.push(Event::Reverted(Box::new(reverse.clone())));
        self.history.edits[direction.opposite() as usize].push((self.history.action, reverse));
    }

    /// Applies all steps that an action made in the runs.
    fn step_runs(&mut self, direction: Direction, action: u64) {
        let steps = &mut self.history.runs.0[direction as usize];
        if steps.is_empty() {
            steps.push(RunStep {
                action,
                branch: self.branches.current,
                change: RunChange::Sessions([1, 0]),
                stack: None,
            });
        }
        let (open, mut restored) = (Rc::clone(&self.views.stack), None);
        while let Some(step) = self.history.runs.0[direction as usize].pop_if(|step| step.action == action) {
            let change = match step.change {
                RunChange::Sessions(counts) => {
                    self.open_branch(step.branch);
                    RunChange::Sessions(self.step_sessions(direction, counts))
                }
                RunChange::Branches(mut branches) => {
                    self.open_branch(step.branch);
                    branches.touched = self.branches.touched + 1;
                    RunChange::Branches(std::mem::replace(&mut self.branches, branches))
                }
                RunChange::Runs(snapshot) => RunChange::Runs(self.swap_runs(&snapshot)),
            };
            restored = step.stack;
            let stack = Some(Rc::clone(&open));
            let reverse =
                RunStep { action: self.history.action, branch: self.branches.current, change, stack };
            self.history.runs.0[direction.opposite() as usize].push(reverse);
        }
        restored.into_iter().for_each(|stack| self.restore_stack(stack));
        self.synchronize(Side::A);
    }

    /// Returns how many changes it applied. That may be fewer than `counts`, because a session forgets old changes if they are large.
    fn step_sessions(&mut self, direction: Direction, counts: [u64; 2]) -> [u64; 2] {
        let step = |session: &mut Session| match direction {
            Direction::Undo => session.edit().undo(),
            Direction::Redo => session.edit().redo(),
        };
        let mut found = [0, 0];
        for &side in self.runs.sides() {
            while found[side as usize] < counts[side as usize] && step(&mut self.runs[side].session) {
                found[side as usize] += 1;
            }
            if found[side as usize] > 0 {
                self.invalidate(side);
            }
        }
        found
    }

    /// Switches to a branch, and returns its name. `None` if it is open already, or can't be opened.
    pub(crate) fn open_branch(&mut self, number: usize) -> Option<String> {
        if number == self.branches.current {
            return None;
        }
        self.count_changes();
        let switched = self.branches.switch(number, &mut self.runs[Side::A].session);
        let name = switched.map_err(|problems| self.out.report(&problems)).ok()?;
        self.restart_count();
        self.clock.playing = false;
        self.invalidate(Side::A);
        self.refit(Side::A);
        Some(name)
    }
}
