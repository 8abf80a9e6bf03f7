//! Connects the stepper to the headline and to the presenter's remote.

use super::Lab;
use crate::explain::stepper::Start;
use crate::results::status::Status;
use crate::state::run::side::Side;

impl Lab {
    /// Gives the stepper its steps, once the run is at their end. Returns whether it was waiting for them.
    pub(super) fn prepare_steps(&mut self) -> bool {
        let Some((side, ..)) = self.explain.stepper.waiting(&self.workspace) else { return false };
        let offered = self.status(side).and_then(|status| status.why);
        self.explain.prepare_steps(&mut self.workspace, offered);
        true
    }

    /// The reason of the stepper's step. If it has none of its own, this is the run's headline at that moment.
    pub fn step_reason(&mut self) -> String {
        let Some((sequence, index)) = self.explain.stepper.current() else { return String::new() };
        let (reason, side) =
            (sequence.stops[index].reason.clone(), self.explain.stepper.side().unwrap_or(Side::A));
        reason
            .or_else(|| self.status(side).map(|Status { text, .. }| text))
            .unwrap_or_default()
            .replace(" ms", "\u{a0}ms")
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
