//! Opens and closes the explanation. It pauses the run, and may move the playhead, which returns when it closes.

use netsplit_scenario::model::Lock;
use netsplit_sim::time::Time;

use super::{Event, Workspace};
use crate::state::page::effect::Effect;
use crate::state::page::panels::PanelHeight;
use crate::state::run::causes::Subject;
use crate::state::run::side::Side;
use crate::state::views::{Choice, Explanation, Kind, Request, Start, Steps};

impl Workspace {
    /// Opens the steps up to the playhead, or up to the end of those that are open.
    pub fn open_steps(&mut self, side: Side, subject: Option<Subject>, start: Start) {
        let end = self.views.steps().map_or(self.playhead(), |steps| steps.end);
        self.open_steps_until(Steps { side, subject, start, end, is_linked: false, slide_end: None });
    }

    pub(crate) fn open_steps_until(&mut self, steps: Steps) {
        if !self.can_show(Kind::Steps) {
            return;
        }
        let came_from = self.views.returns_to.unwrap_or_default().max(self.playhead());
        self.pause_for_view();
        self.move_playhead(steps.end);
        let end = self.playhead();
        self.views.returns_to = Some(if steps.is_linked { end } else { came_from });
        (self.views.explanation, self.views.preview) =
            (Some(Explanation::Steps(Steps { end, ..steps })), None);
        self.events.push(Event::Reopened(Kind::Steps));
        self.out.push(Effect::Show("why"));
    }

    /// The next frame finds the request.
    pub fn open_request(&mut self, choice: Choice) {
        if !self.can_show(Kind::Request) {
            return;
        }
        if self.page.panel.is_some() && self.page.panel_height.is_full() {
            self.page.resize_panel(PanelHeight::default(), &mut self.out);
        }
        // “Next request” and a presentation's button keep the focus, so that they can be pressed again.
        let is_of_slide = self.page.hosting.slide.is_some() && matches!(choice, Choice::Linked(_));
        if choice != Choice::Next && !is_of_slide {
            self.out.push(Effect::Show("follow"));
        }
        self.pause_for_view();
        self.views.preview = None;
        match self.views.request_mut() {
            Some(request) => request.choice = Some(choice),
            None => {
                let request = Request { choice: Some(choice), operation: None, spotlight: None };
                self.views.explanation = Some(Explanation::Request(request));
                self.events.push(Event::Reopened(Kind::Request));
            }
        }
    }

    /// Handles “Done” and Escape.
    pub fn close_explanation(&mut self) {
        let Some(kind) = self.views.explanation() else { return };
        self.close_view(kind);
        // Otherwise the next click on the client would open its menu.
        let run = &mut self.runs[Side::A];
        if kind == Kind::Request && run.selected_endpoint().is_some_and(|one| one.client().is_some()) {
            run.select(None);
        }
        self.out.push(Effect::Show("status"));
    }

    /// Call it before an action that is about the moment at which the user was. It closes an explanation that has moved away.
    pub(crate) fn return_playhead(&mut self) {
        if let Some(kind) = self.views.explanation().filter(|_| self.views.returns_to.is_some()) {
            self.close_view(kind);
        }
    }

    /// The caller has to resume the run.
    pub(super) fn leave_explanation(&mut self) {
        let has_steps = self.front().traits().has_steps;
        self.clock.playing &= !has_steps;
        self.views.explanation = None;
        // A followed request may have led the user further.
        if let Some(moment) = self.views.returns_to.take().filter(|at| has_steps || *at > self.playhead()) {
            self.move_playhead(moment);
        }
    }

    /// Closes the explanation, and leaves the playhead, the clock and the focus alone.
    pub(crate) fn drop_explanation(&mut self) {
        if self.views.explanation.take().is_some() {
            self.views.returns_to = None;
            self.views.resumes &= self.top().traits().pauses;
        }
    }

    /// Steps close when the user plays, or scrubs away from their moment.
    pub(crate) fn drop_steps_unless_at(&mut self, moment: Time) {
        if self.clock.playing || self.playhead() != moment {
            self.drop_explanation();
        }
    }

    /// False if a link locks the time.
    pub fn can_go_back(&self) -> bool {
        !self.runs.all().any(|run| run.is_locked(Lock::Time))
    }

    pub(crate) fn playhead(&self) -> Time {
        self.runs[Side::A].session.seek_target()
    }

    /// Moves the playhead of both runs, unless a link locks the time.
    pub(crate) fn move_playhead(&mut self, to: Time) {
        if to != self.playhead() && self.can_go_back() {
            self.seek(Side::A, to);
            self.synchronize(Side::A);
        }
    }
}
