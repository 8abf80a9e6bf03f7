//! The view that a link carries in its suffix, to which each folder adds its part. Only choices that differ from the default
//! are written, and invalid values are ignored.

use super::Lab;
use crate::state::page::panels::Panel;
use crate::state::page::route::{Embedded, Route};
use crate::state::page::suffix::{self, Suffix};
use crate::state::run::side::Side;

impl Lab {
    pub(super) fn open_view(&self) -> Suffix {
        let (mut view, workspace, run) = (Suffix::default(), &self.workspace, self.shown_run());
        if self.run(Side::A).has_opened_load() {
            view.add_flag(suffix::LOAD);
        }
        workspace.add_views_to_link(&mut view);
        // A presentation or a scene decides what it shows, and may be hiding a result.
        if !workspace.page.has_tools() {
            return view;
        }
        workspace.add_panel_to_link(&mut view);
        if let Some(tools) = self.teaching_tools.filter(|_| workspace.page.is_open(Panel::SPACE_TIME)) {
            (tools.add_diagram_to_link)(self, &mut view);
        }

        workspace.add_selection_to_link(&mut view);
        self.compare.add_modes_to_link(workspace, &mut view);
        view.add_switch(suffix::RING, run.prefers_ring);
        view.add_switch(suffix::BY_CLIENT, self.results.meters.chosen_rows().filter(|_| run.shows_shards()));
        view
    }

    /// Call it when the runs of a link have been opened, and their events delivered.
    pub(super) fn show_linked_view(&mut self, view: &Suffix) {
        self.workspace.report_earlier_link(view.get(suffix::REQUEST).or(view.get(suffix::WHY)).is_some());

        if self.page().allowed().panels {
            self.workspace.open_linked_panel(view);
            self.teach.share.open_after_replay(self.page().has_tools() && view.get(suffix::SHARE).is_some());
            self.compare.open_linked_modes(view);
        }
        let is_diagram = view.get(suffix::TAB) == Some(Panel::SPACE_TIME.0)
            || matches!(self.page().route, Route::Embed(_, Embedded::Diagram));
        if let Some(tools) = self.teaching_tools.filter(|_| is_diagram) {
            (tools.show_linked_diagram)(self, view);
        }
        self.workspace.open_linked_selection(view);
        if let Some(is_by_client) = view.switch(suffix::BY_CLIENT) {
            self.results.meters.show_by_client(is_by_client);
        }
        self.workspace.open_linked_views(view);
    }
}
