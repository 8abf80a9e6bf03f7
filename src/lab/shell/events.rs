//! Delivers the workspace's events to each folder.

use super::Lab;
use crate::state::workspace::Event;

impl Lab {
    /// Lets the features react to what has happened in the workspace. [`Self::dispatch`] and [`Self::tick`] call it.
    pub fn deliver_events(&mut self) {
        loop {
            self.teach.restrict(&mut self.workspace);
            self.workspace.follow_views();
            self.workspace.refresh_outdated();
            self.results.replay.follow(&self.workspace);

            let events = self.workspace.take_events();
            if !events.is_empty() {
                // The workspace is already in its final state, so stale data is dropped before anything reads the runs.
                events.iter().for_each(|event| self.drop_stale(event));
                self.follow_works();
                self.update(&events);
                events.iter().for_each(|event| self.react(event));
            } else if let Some(view) = self.teach.present.take_view() {
                self.show_linked_view(&view);
            } else if self.follow_works() {
                // The new work has yet to see the runs.
                self.workspace.take_snapshot();
            } else if !self.feed_explanation() {
                break;
            }
        }
        self.workspace.page.view = self.open_view();
        if !self.is_holding() {
            self.state.later_changes.show(&mut self.workspace);
        }
    }

    pub(super) fn drop_stale(&mut self, event: &Event) {
        let workspace = &mut self.workspace;
        self.state.drop_stale(workspace, event);
        self.design.drop_stale(workspace, event);
        self.inspect.drop_stale(workspace, event);
        self.maps.drop_stale(workspace, event);
        self.results.drop_stale(workspace, event);
        self.explain.drop_stale(workspace, event);
        self.compare.drop_stale(workspace, event);
        self.teach.drop_stale(event);
        self.works.react(workspace, event);
    }

    /// Catches up with the runs' new frames, once for all events.
    fn update(&mut self, events: &[Event]) {
        for &side in self.workspace.runs.sides() {
            if events.contains(&Event::Updated(side)) {
                self.inspect.views[side].update(&self.workspace.runs[side]);
                self.results.meters.update(side, &mut self.workspace.runs[side]);
                self.update_works(side);
                self.maps[side].update(&mut self.workspace);
            }
            if events.contains(&Event::Refit(side)) {
                self.maps[side].fit(&self.workspace);
            }
            if events.contains(&Event::Stepped(side)) {
                let caption = self.caption(side);
                self.workspace.out.announce(caption);
            }
        }
        if events.iter().any(|event| matches!(event, Event::Updated(_) | Event::Navigated)) {
            self.explain.update_story(&self.workspace, &self.works);
        }
    }

    fn react(&mut self, event: &Event) {
        self.state.react(&self.workspace, event);
        self.design.react(&mut self.workspace, event);
        match (event, self.teaching_tools) {
            (Event::ClientClicked(client), _) => self.follow_client(*client),
            (Event::Blocked(gesture), _) => {
                self.teach.guided.on_blocked_gesture(&mut self.workspace, gesture);
            }
            (Event::Reverted(edit), Some(tools)) => (tools.revert)(self, edit),
            (Event::AssignmentReopened(code), Some(tools)) => (tools.open_assignment)(self, code, None, true),
            _ => {}
        }
    }
}
