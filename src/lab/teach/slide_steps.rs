//! The presenter's remote, which moves through an explanation's steps as well as through the slides.

use super::Teach;
use crate::explain::work::Works;
use crate::state::views::Start;
use crate::state::workspace::Workspace;

fn has_steps(workspace: &Workspace) -> bool {
    workspace.front().traits().has_steps
}

fn leave_steps(workspace: &mut Workspace) {
    if has_steps(workspace) {
        workspace.close_view(workspace.front());
    }
}

impl Teach {
    /// Whether the remote's next press stays in the steps, or shows their result.
    fn has_slide_steps_left(&self, workspace: &Workspace, works: &Works) -> bool {
        let has_result = self.present.view_of_steps().is_some() && !self.present.ends_on_step();
        has_steps(workspace) && (works.can_turn(workspace, true) || has_result)
    }

    /// Whether the slide has shown all that it has.
    pub(crate) fn is_slide_done(&self, workspace: &Workspace, works: &Works) -> bool {
        (self.present.is_decided(workspace, &self.guided)
            || self.present.ends_on_step() && has_steps(workspace))
            && !self.has_slide_steps_left(workspace, works)
    }

    /// The remote's forward button.
    pub(crate) fn advance_slide(&mut self, workspace: &mut Workspace, works: &mut Works) {
        let was_waiting = self.present.waits();
        if !self.present.is_blank() && has_steps(workspace) && !was_waiting {
            let ends_here = self.present.ends_on_step();
            let has_result = self.present.view_of_steps().is_some() && !ends_here;
            if works.turn(workspace, true) || ends_here && self.present.next_run().is_none() {
                return;
            }
            leave_steps(workspace);
            if has_result {
                return;
            }
        }
        self.present.advance(workspace, &mut self.guided);
        if was_waiting {
            self.open_slide_steps(workspace, Start::Step(1));
        }
    }

    /// The remote's back button. Returns whether it has reached a stop whose last step should open.
    pub(crate) fn rewind_slide(&mut self, workspace: &mut Workspace, works: &mut Works) -> bool {
        let is_in_steps = has_steps(workspace) && !self.present.waits();
        if is_in_steps && works.turn(workspace, false)
            || !is_in_steps && self.open_slide_steps(workspace, Start::Last)
        {
            return false;
        }
        leave_steps(workspace);
        self.present.go_back(workspace, &mut self.guided);
        self.present.ends_on_step()
    }

    /// Returns false unless the presentation is at a stop that has steps.
    pub(crate) fn open_slide_steps(&mut self, workspace: &mut Workspace, start: Start) -> bool {
        let Some(view) = self.present.view_of_steps().cloned() else { return false };
        // The results have to be revealed first.
        self.restrict(workspace);
        workspace.open_linked_steps(
            &view,
            start,
            self.present.stop().map(|stop| stop.at).unwrap_or_default(),
        );
        true
    }
}
