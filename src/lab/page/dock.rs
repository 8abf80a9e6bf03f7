//! The dock below the stage shows one of the linked views of the run.

use crate::page::effect::Effect;
use crate::page::panels::Panel;
use crate::shell::Lab;

impl Lab {
    /// Updates the list of events, if it is open.
    pub(crate) fn follow_events(&mut self, has_time: &mut dyn FnMut() -> bool) {
        if !self.is_below(Panel::EVENTS) {
            return;
        }
        self.look_at_chosen(|lab| {
            let run = &mut *lab.run;
            run.views.happened.filter.eyes = run.ground.attention.eyes;
            if let Some(found) = run.views.happened.follow(&run.session, &run.names, has_time) {
                lab.say(found);
            }
        });
    }

    pub fn is_searching(&mut self) -> bool {
        self.is_below(Panel::EVENTS)
            && self
                .look_at_chosen(|lab| lab.run.views.happened.known < lab.run.session.cluster().trace().len())
    }

    /// Whether this view is below the stage. Panels beside the stage then leave out what it shows.
    pub fn is_below(&self, view: Panel) -> bool {
        self.shown.dock == Some(view)
    }

    /// On a phone the view may be out of sight, and so may the stage when it closes.
    pub fn show_view(&mut self, view: Option<Panel>) {
        self.shown.dock = view;
        if self.is_calm() {
            self.effects.push(Effect::Show(if view.is_some() { "dock" } else { "stage" }));
        }
    }

    pub fn toggle_view(&mut self, view: Panel) {
        self.shown.dock = if self.is_below(view) { None } else { Some(view) };
    }
}
