//! Performs the action of a notice's button.

use super::Lab;
use crate::design::setup::timeouts;
use crate::state::page::outbox::Offer;

impl Lab {
    /// Performs the offered action, and dismisses its notice.
    pub fn accept(&mut self, offer: Offer) {
        self.workspace.out.dismiss(&|notice| notice.offer == Some(offer));
        match offer {
            Offer::ReturnToAssignment => {
                if let Some(tools) = self.teaching_tools {
                    (tools.return_to_assignment)(self);
                }
            }
            Offer::ContinueRun => self.teaching_tools.map_or((), |tools| (tools.continue_run)(self)),
            Offer::DropLaterChanges => self.state.later_changes.drop_from_runs(&mut self.workspace),
            Offer::KeepTimeouts => timeouts::restore(&mut self.workspace),
            Offer::Undo => self.workspace.undo(),
        }
    }
}
