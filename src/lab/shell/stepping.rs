//! Connects the stepper to the headline and to the presenter's remote.

use super::Lab;
use crate::explain::stepper::Start;

impl Lab {
    /// Gives the stepper its steps, once the run is at their end. Returns whether it was waiting for them.
    pub(super) fn prepare_steps(&mut self) -> bool {
        let Some((side, ..)) = self.explain.stepper.waiting(&self.workspace) else { return false };
        let headline = self.status(side).unwrap_or_default();
        self.explain.prepare_steps(&mut self.workspace, headline);
        true
    }

    pub fn is_slide_done(&self) -> bool {
        self.teach.is_slide_done(&self.workspace, &self.explain.stepper)
    }

    pub fn advance_slide(&mut self) {
        self.teach.advance_slide(&mut self.workspace, &mut self.explain.stepper);
    }

    pub fn rewind_slide(&mut self) {
        if self.teach.rewind_slide(&mut self.workspace, &mut self.explain.stepper) {
            self.deliver_events();
            self.teach.open_slide_steps(&mut self.workspace, &mut self.explain.stepper, Start::Last);
        }
    }
}
