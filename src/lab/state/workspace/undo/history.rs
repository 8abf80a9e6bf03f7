//! The steps that can be undone and redone.
//!
//! The steps of the open runs are saved with those runs, so the Back button brings them back. Edits of slides and assignments
//! belong to the page. Each step has the number of its action, which puts the two kinds in one order.

use std::rc::Rc;

use super::snapshot::Snapshot;
use crate::state::page::work::Edit;
use crate::state::views::Stack;
use crate::state::workspace::branches::Branches;

/// The most steps that are kept of each of the two kinds.
const MOST: usize = 200;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Direction {
    Undo,
    Redo,
}

impl Direction {
    pub(super) fn opposite(self) -> Self {
        if self == Self::Undo { Self::Redo } else { Self::Undo }
    }
}

#[derive(Default)]
pub(in crate::state::workspace) struct History {
    pub(in crate::state::workspace) runs: RunHistory,
    /// A stack of edits for each [`Direction`]. Each edit has the number of its action.
    pub(super) edits: [Vec<(u64, Edit)>; 2],
    /// The number of the action in progress. It is 0 while the page opens its first address.
    pub(super) action: u64,
    /// The number of the last action that made, undid or redid a step.
    pub(super) latest: u64,
    /// The number of the action that a notice last offered to undo.
    pub(super) offered: u64,
    /// Each session's number of changes when they were last counted.
    pub(super) counted: [u64; 2],
    /// The views before the action in progress.
    pub(super) stack: Rc<Stack>,
}

/// A stack of steps for each [`Direction`].
#[derive(Clone, Default)]
pub struct RunHistory(pub(super) [Vec<RunStep>; 2]);

#[derive(Clone)]
pub(super) struct RunStep {
    pub(super) action: u64,
    /// The branch that has to be open before the step is applied.
    pub(super) branch: usize,
    pub(super) change: RunChange,
    /// The views to swap in. `None` if the step is from before a reload.
    pub(super) stack: Option<Rc<Stack>>,
}

#[derive(Clone)]
pub(super) enum RunChange {
    /// This many changes of each side's session. The sessions store them.
    Sessions([u64; 2]),
    /// The branches to swap in.
    Branches(Branches),
    /// The runs to swap in.
    Runs(Rc<Snapshot>),
}

impl History {
    /// Adds a step that the user has just made.
    pub(super) fn push(&mut self, branch: usize, change: RunChange) {
        self.begin_step();
        let done = &mut self.runs.0[Direction::Undo as usize];
        if done.len() >= MOST {
            done.remove(0);
        }
        done.push(RunStep { action: self.action, branch, change, stack: Some(Rc::clone(&self.stack)) });
    }

    pub(super) fn push_edit(&mut self, edit: Edit) {
        let (action, latest) = (self.action, self.latest);
        self.begin_step();
        let done = &mut self.edits[Direction::Undo as usize];
        if let Some((number, last)) = done.last_mut()
            && last.to == edit.from
            && (*number == action || *number == latest && edit.field.is_some() && edit.field == last.field)
        {
            (*number, last.to) = (action, edit.to);
            return;
        }
        if done.len() >= MOST {
            done.remove(0);
        }
        done.push((action, edit));
    }

    fn begin_step(&mut self) {
        self.latest = self.action;
        self.runs.0[Direction::Redo as usize].clear();
        self.edits[Direction::Redo as usize].clear();
    }

    /// The reverse of [`RunHistory::session_counts`].
    pub(in crate::state::workspace) fn set_session_counts(
        &mut self,
        branch: usize,
        counts: [&[[u64; 2]]; 2],
    ) {
        for (steps, counts) in self.runs.0.iter_mut().zip(counts) {
            steps.clear();
            for counts in counts {
                steps.push(RunStep {
                    action: self.action,
                    branch,
                    change: RunChange::Sessions(*counts),
                    stack: None,
                });
                self.action += 1;
            }
        }
    }
}

impl RunHistory {
    pub(in crate::state::workspace) fn is_empty(&self) -> bool {
        self.0.iter().all(Vec::is_empty)
    }

    /// How many changes of each session the steps revert, since the runs were last replaced. Only these steps survive a reload.
    pub(in crate::state::workspace) fn session_counts(&self, direction: Direction) -> Vec<[u64; 2]> {
        let mut all = Vec::new();
        for step in &self.0[direction as usize] {
            match step.change {
                RunChange::Sessions(counts) => all.push(counts),
                RunChange::Branches(_) => {}
                RunChange::Runs(_) => all.clear(),
            }
        }
        all
    }
}
