//! Sharing, scenes, slides, assignments and unfinished work.

pub mod assignments;
mod exits;
mod goals;
pub mod guided;
pub mod present;
pub mod share;
mod slide_steps;
mod storage;
pub(crate) mod texts;
pub mod unfinished;
mod unfinished_work;

use crate::state::page::work::{Edit, Work};
use crate::state::workspace::{Event, Workspace};
use assignments::Assignments;
pub use exits::Exit;
pub(crate) use exits::LeftAssignment;
use guided::Guided;
use present::Present;
use share::Share;
use unfinished::Unfinished;

#[derive(Default)]
pub struct Teach {
    pub share: Share,
    pub guided: Guided,
    pub present: Present,
    pub assignments: Assignments,
    pub unfinished: Unfinished,
    left_assignment: Option<LeftAssignment>,
}

impl Teach {
    pub(crate) fn new(cores: u8) -> Self {
        Self { assignments: Assignments::new(cores), ..Self::default() }
    }

    /// Tells the other folders what the open slide or scene hides and forbids.
    pub(crate) fn restrict(&self, workspace: &mut Workspace) {
        let scene = self.guided.mode(workspace);
        workspace.page.hosting.set_scene(scene);
        workspace.page.hosting.slide = self.present.mode();
    }

    pub(crate) fn drop_stale(&mut self, event: &Event) {
        if event.replaced().is_some() {
            self.share.invalidate();
        }
        if *event == Event::ScreenCleared {
            self.share.dismiss();
        }
    }

    /// Lets a scene see what the user's action has done.
    pub(crate) fn after_action(&mut self, workspace: &mut Workspace, is_holding: bool) {
        if workspace.page.hosting.scene().is_some_and(|scene| scene.movable_site.is_some()) && !is_holding {
            self.guided.on_drop(workspace);
        }
        self.guided.measure(workspace);
    }

    /// Makes the edit that an undo or a redo asks for.
    pub(crate) fn revert(&mut self, workspace: &mut Workspace, edit: &Edit) {
        match (&edit.from, &edit.to) {
            (Work::Slides { own: from, .. }, Work::Slides { own, linked }) => {
                self.present.revert(&mut workspace.out, from, own, linked.as_deref());
            }
            (_, Work::Unfinished { line, index, .. }) => {
                self.unfinished.revert(&mut workspace.out, line, *index);
            }
            (_, to) => self.assignments.revert(workspace, to),
        }
    }
}
