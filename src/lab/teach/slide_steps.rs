//! The presenter's remote, which moves through the stepper's steps as well as through the slides.

use super::Teach;
use crate::explain::stepper::{Start, Stepper};
use crate::state::workspace::Workspace;

impl Teach {
    /// Whether the remote's next press stays in the stepper, or shows the result of its steps.
    fn has_slide_steps_left(&self, workspace: &Workspace, stepper: &Stepper) -> bool {
        let has_result = self.present.view_of_steps().is_some() && !self.present.ends_on_step();
        stepper.is_open() && (stepper.can_move(workspace, true) || has_result)
    }

    /// Whether the slide has shown all that it has.
    pub(crate) fn is_slide_done(&self, workspace: &Workspace, stepper: &Stepper) -> bool {
        (self.present.is_decided(workspace, &self.guided) || self.present.ends_on_step() && stepper.is_open())
            && !self.has_slide_steps_left(workspace, stepper)
    }

    /// The remote's forward button.
    pub(crate) fn advance_slide(&mut self, workspace: &mut Workspace, stepper: &mut Stepper) {
        let was_waiting = self.present.waits();
        if !self.present.is_blank() && stepper.is_open() && !was_waiting {
            let ends_here = self.present.ends_on_step();
            let has_result = self.present.view_of_steps().is_some() && !ends_here;
            if stepper.go(workspace, true) || ends_here && self.present.next_run().is_none() {
                return;
            }
            stepper.leave(workspace);
            if has_result {
                return;
            }
        }
        self.present.advance(workspace, &mut self.guided);
        if was_waiting {
            self.open_slide_steps(workspace, stepper, Start::Step(1));
        }
    }

    /// The remote's back button. Returns whether it has reached a stop whose last step should open.
    pub(crate) fn rewind_slide(&mut self, workspace: &mut Workspace, stepper: &mut Stepper) -> bool {
        let has_steps = stepper.is_open() && !self.present.waits();
        if has_steps && stepper.go(workspace, false)
            || !has_steps && self.open_slide_steps(workspace, stepper, Start::Last)
        {
            return false;
        }
        stepper.leave(workspace);
        self.present.go_back(workspace, &mut self.guided);
        self.present.ends_on_step()
    }

    /// Returns false unless the presentation is at a stop that has steps.
    pub(crate) fn open_slide_steps(
        &mut self,
        workspace: &mut Workspace,
        stepper: &mut Stepper,
        start: Start,
    ) -> bool {
        let Some(view) = self.present.view_of_steps().cloned() else { return false };
        // The results have to be revealed first.
        self.restrict(workspace);
        let end = self.present.stop().map(|stop| stop.at);
        stepper.open_linked(workspace, &view, start, end);
        true
    }
}
