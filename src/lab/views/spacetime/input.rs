//! The user's actions in the space-time diagram.

use super::picture::{Picture, picture};
use super::select::{next, pressed};
use super::{SpaceTime, narration};
use crate::geometry::{Point, Size};
use crate::page::outbox::Outbox;
use crate::playback;
use crate::run::Run;
use crate::run::selection::Selected;
use crate::run::side::Side;
use crate::views::time_window::WindowIntent;
use crate::workspace::Workspace;

impl SpaceTime {
    /// Indexes new events, and lays out the diagram.
    pub fn picture(&mut self, run: &Run) -> Picture {
        self.follow(run);
        picture(run, self)
    }

    /// Ignores the empty size of a view that is off screen.
    pub fn resize(&mut self, size: Size) {
        if size.width >= 1.0 && size.height >= 1.0 {
            self.size = Some(size);
        }
    }

    pub fn change_window(&mut self, run: &Run, intent: WindowIntent) {
        self.window.update(intent, run.session.now());
    }

    pub fn click(&mut self, run: &mut Run, at: Point, by_finger: bool, out: &mut Outbox) {
        let selected = pressed(&self.picture(run), &run.names, at, by_finger);
        self.select(run, selected, out);
    }

    /// `key` is the browser's name of an arrow key, Home or End.
    pub fn move_selection(&mut self, run: &mut Run, key: &str, out: &mut Outbox) {
        self.follow(run);
        if let Some(event) = next(run, self, key) {
            self.select(run, Some(Selected::Event(event)), out);
        }
    }

    /// Selects something, scrolls to it, and announces how it relates to the other events.
    fn select(&mut self, run: &mut Run, selected: Option<Selected>, out: &mut Outbox) {
        (run.selected, self.revealed) = (selected, None);
        let picture = self.picture(run);
        if selected.is_some() {
            out.announce(
                format!("{} {}", narration::selected(run, self), narration::causes(run, self, &picture))
                    .trim(),
            );
        }
    }

    /// Moves the playhead to the selected event, or to the response of the selected operation.
    pub fn go_to_selected(&self, workspace: &mut Workspace, side: Side) {
        if let Some(causality) = self.causality.last() {
            playback::go_to(workspace, side, causality.anchor);
        }
    }

    /// Shows or hides heartbeats and other routine messages.
    pub fn toggle_routine(&mut self) {
        self.unfolded = !self.unfolded;
    }

    pub fn toggle_messages(&mut self, label: u8) {
        if !self.hidden.remove(&label) {
            self.hidden.insert(label);
        }
    }

    pub fn show_all_messages(&mut self) {
        self.hidden.clear();
    }
}
