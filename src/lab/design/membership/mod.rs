//! Adds and removes nodes and clients. A change happens at the playhead if the protocol allows that. Otherwise the run is
//! replayed from its start, and the user is told so beforehand.

mod add;
mod places;
mod plan;
mod remove;
#[cfg(test)]
pub(crate) mod tests;
mod texts;

pub use add::plan_addition;
pub use places::{Place, other_cities, suggested_places};
pub use plan::Plan;
pub use remove::plan_removal;

use crate::state::page::effect::Effect;
use crate::state::page::outbox::Outbox;
use crate::state::run::side::Side;
use crate::state::workspace::Workspace;

/// The id of the Add button.
pub const BUTTON: &str = "add";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Newcomer {
    Node,
    Client,
}

/// The bar that asks what to add, and where.
#[derive(Default)]
pub struct AddBar {
    chosen: Option<Newcomer>,
}

impl AddBar {
    /// `None` while the bar is closed.
    pub fn chosen(&self) -> Option<Newcomer> {
        self.chosen
    }

    pub fn toggle(&mut self) {
        self.chosen = self.chosen.xor(Some(Newcomer::Node));
    }

    pub fn choose(&mut self, newcomer: Newcomer) {
        self.chosen = Some(newcomer);
    }

    /// The focus would disappear with the bar, so it returns to the button.
    pub fn close(&mut self, out: &mut Outbox) {
        if self.chosen.take().is_some() {
            out.push(Effect::Show(BUTTON));
        }
    }
}

/// Whether the page has Add and Remove. A scene's story depends on its nodes and clients.
pub fn is_offered(workspace: &Workspace) -> bool {
    let run = &workspace.runs[Side::A];
    workspace.page.allowed().details && !run.has_shops() && run.viewpoint.is_none()
}
