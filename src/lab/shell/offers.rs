//! Performs what the button of a notice offers.

use super::Lab;
use crate::page::outbox::Offer;

impl Lab {
    /// Also dismisses the notice.
    pub fn accept(&mut self, offer: Offer) {
        self.workspace.out.dismiss(&|notice| notice.offer == Some(offer));
        match offer {
            Offer::Undo => self.workspace.undo(),
        }
    }
}
