//! Remembers the work that was removed, and checks that Undo brings it back.

use super::super::tab::Tab;
use super::super::*;

/// The runs with their branches, the slides, and the assignment's goals.
pub(super) type Work = [String; 3];

const PARTS: [&str; 3] = ["runs", "slides", "goals"];
const SLIDES: usize = 1;

pub(super) fn work(lab: &Lab) -> Work {
    let runs: Vec<_> = lab.workspace.runs.all().map(|run| run.session.scenario()).collect();
    let branches: Vec<usize> =
        lab.workspace.branches().tree().iter().map(|(branch, _)| branch.number).collect();
    let goals = lab.assignment().map_or(&[][..], |assignment| &assignment.terms.goals);
    [format!("{runs:?} {branches:?}"), format!("{:?}", lab.teach.present.list()), format!("{goals:?}")]
}

struct Removed {
    /// The number of the action in the log.
    action: usize,
    /// An index of [`Work`], and that part before the removal.
    part: usize,
    content: String,
    /// The number of the entry in the browser's history.
    entry: usize,
}

/// The removals since the page was loaded that haven't been undone.
#[derive(Default)]
pub(super) struct Removals {
    all: Vec<Removed>,
    /// Undo never puts another run into an assignment, so only the Back button leads to the runs before one.
    has_seen_assignment: bool,
}

impl Removals {
    pub(super) fn add(&mut self, action: usize, entry: usize, before: &Work, after: &Work) {
        for part in (0..PARTS.len()).filter(|part| before[*part] != after[*part]) {
            self.all.push(Removed { action, part, content: before[part].clone(), entry });
        }
    }

    /// Forgets the work that is on the page again.
    pub(super) fn follow(&mut self, lab: &Lab) {
        let now = work(lab);
        self.all.retain(|removed| removed.content != now[removed.part]);
        self.has_seen_assignment |= lab.assignment().is_some();
    }

    /// Forgets the entries that only the Forward button leads to. Slides belong to no entry.
    pub(super) fn go_back_to(&mut self, entry: usize) {
        self.all.retain(|removed| removed.part == SLIDES || removed.entry <= entry);
    }

    /// Undoes everything.
    pub(super) fn assert_all_come_back(&mut self, tab: &mut Tab) {
        while let Some(Removed { action, part, .. }) = self.all.last() {
            if tab.lab.workspace.can_undo() {
                tab.does(Lab::undo);
            } else {
                let can_go_back = self.has_seen_assignment && !tab.past.is_empty();
                assert!(can_go_back, "Undo doesn't bring back the {} before action {action}", PARTS[*part]);
                tab.back();
            }
            self.follow(&tab.lab);
        }
    }
}
