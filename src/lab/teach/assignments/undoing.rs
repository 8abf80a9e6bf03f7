//! Restores an earlier state of the open assignment, its submissions or its puzzle.

use netsplit_gradebook::assignment::Assignment;

use super::{Assignments, texts};
use crate::state::page::outbox::Tone;
use crate::state::page::work::Work;
use crate::state::workspace::Workspace;

impl Assignments {
    pub(crate) fn revert(&mut self, workspace: &mut Workspace, to: &Work) {
        match to {
            Work::Assignment(code) => match Assignment::read(code) {
                Ok(assignment) => {
                    if assignment.puzzle() != self.assignment.puzzle() {
                        self.open_puzzle_run(workspace, None);
                    }
                    self.assignment = assignment;
                    self.publish(workspace);
                    self.regrade(workspace);
                }
                Err(why) => workspace.out.notify(Tone::Bad, texts::link_unreadable(why)),
            },
            Work::Submissions { stored, .. } => {
                self.replace_submissions(&mut workspace.out, stored.clone());
                self.recall_submissions(workspace);
            }
            Work::Puzzle { run, .. } => self.open_puzzle_run(workspace, run.as_deref()),
            Work::Slides { .. } | Work::Unfinished { .. } => {}
        }
    }
}
