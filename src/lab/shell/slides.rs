//! Connects the presenter's remote to the views.

use super::Lab;
use crate::state::views::{Kind, Start};

impl Lab {
    pub fn is_slide_done(&self) -> bool {
        self.teach.is_slide_done(&self.workspace, &self.works)
    }

    pub fn advance_slide(&mut self) {
        self.teach.advance_slide(&mut self.workspace, &mut self.works);
    }

    pub fn rewind_slide(&mut self) {
        if self.teach.rewind_slide(&mut self.workspace, &mut self.works) {
            self.deliver_events();
            self.teach.open_slide_steps(&mut self.workspace, Start::Last);
        }
    }

    /// Opens the table and the explanation of a slide when the presentation has come to them, and takes the table back after that.
    pub(super) fn show_slide_outcome(&mut self) {
        if self.teach.present.withholds_table() {
            self.workspace.close_view(Kind::Table);
        }
        if let Some(view) = self.teach.present.take_explanation(&self.workspace) {
            self.workspace.open_linked_outcome(&view);
        }
    }
}
