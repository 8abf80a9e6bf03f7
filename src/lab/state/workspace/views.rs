//! Decides which view is shown, and opens and closes views. The top is the highest view that can be shown, or else the meters.

use std::rc::Rc;

use netsplit_scenario::Scenario;
use netsplit_scenario::model::Lock;

use super::{Event, Workspace};
use crate::state::page::host::Host;
use crate::state::run::Run;
use crate::state::run::side::Side;
use crate::state::views::{Designs, Kind, Stack, View};

impl Workspace {
    /// A view that can't be shown waits on the stack.
    pub fn can_show(&self, kind: Kind) -> bool {
        self.suits_runs(kind) && self.suits_host(kind)
    }

    pub(super) fn suits_runs(&self, kind: Kind) -> bool {
        let (run, is_alone) = (&self.runs[Side::A], !self.runs.is_comparing());
        match kind {
            Kind::Meters | Kind::Steps => true,
            Kind::Table => is_alone && !run.is_scripted(),
            Kind::Trend => self.suits_runs(Kind::Table) && !run.is_locked(Lock::Time) && !run.has_shops(),
            Kind::Year => is_alone && !run.has_shops(),
            Kind::Watch => self.runs.all().all(Run::can_be_watched),
            Kind::Request => is_alone,
        }
    }

    fn suits_host(&self, kind: Kind) -> bool {
        let (page, allowed) = (&self.page, self.page.allowed());
        match kind {
            Kind::Meters => true,
            // From one node's viewpoint, the others are hidden.
            _ if self.runs.all().any(|run| run.viewpoint.is_some()) => false,
            Kind::Table => allowed.designs,
            // They could give away an assignment's solution.
            Kind::Trend | Kind::Year => allowed.designs && page.assignment().is_none(),
            Kind::Watch => allowed.values,
            Kind::Steps => allowed.results && page.has_map(),
            Kind::Request => {
                allowed.results && allowed.panels && !page.hosting.slide.is_some_and(|slide| slide.hides_map)
            }
        }
    }

    pub fn top(&self) -> Kind {
        self.highest(&|kind| self.can_show(kind)).unwrap_or(Kind::Meters)
    }

    /// The explanation, or else the top view. It has the column.
    pub fn front(&self) -> Kind {
        self.views.explanation().unwrap_or_else(|| self.top())
    }

    pub(super) fn highest(&self, is_shown: &dyn Fn(Kind) -> bool) -> Option<Kind> {
        self.views.stack.views.iter().rev().map(View::kind).find(|kind| is_shown(*kind))
    }

    /// Moves the view to the top, and closes the explanation and the preview.
    pub fn open_view(&mut self, view: View) {
        self.uncover();
        self.views.raise(view);
        self.follow_views();
    }

    /// Opens the table of a new design. If the user has chosen the pinned setting's trend or meters, it goes below them.
    pub(crate) fn open_table(&mut self, designs: Designs) {
        let chosen = self.highest(&|kind| self.can_show(kind)).filter(|kind| *kind != Kind::Table);
        let chosen = chosen.and_then(|kind| self.views.get(kind)).cloned();
        self.open_view(View::Table(Rc::new(designs)));
        chosen.into_iter().for_each(|view| self.views.raise(view));
    }

    /// Returns to the view below, and resumes the run if views have paused it.
    pub fn close_view(&mut self, kind: Kind) {
        if self.views.explanation() == Some(kind) {
            self.leave_explanation();
        }
        self.views.remove(kind);
        self.follow_views();
    }

    fn uncover(&mut self) {
        self.leave_explanation();
        self.views.preview = None;
    }

    pub(crate) fn unpin(&mut self) {
        self.views.stack_mut().pin = None;
        [Kind::Trend, Kind::Meters].into_iter().for_each(|kind| self.views.remove(kind));
    }

    /// Whether the pinned slider has taken the place of the load's controls.
    pub fn shows_slider(&self) -> bool {
        self.views.pin().is_some_and(|pin| pin.first.is_some())
            && self.can_show(Kind::Trend)
            && self.top().traits().has_slider
    }

    /// See [`Traits::compares_designs`](crate::state::views::Traits::compares_designs). A preview's map is beside such a view.
    pub fn compares_designs(&self) -> bool {
        let (top, now) = (self.top(), self.runs[Side::A].session.now());
        // The table's replay starts before the faults that it is about.
        let is_early =
            top == Kind::Table && self.views.designs().is_some_and(|designs| now < designs.changed);
        top.traits().compares_designs && !is_early || matches!(self.page.hosting.host, Host::Preview)
    }

    /// The row of the top view that the map plays in place of the user's run.
    pub fn preview(&self) -> Option<usize> {
        self.views.preview.filter(|(kind, _)| *kind == self.front()).map(|(_, row)| row)
    }

    /// A panel would show the user's run beside the preview's, so it closes.
    pub fn choose_preview(&mut self, row: Option<usize>) {
        self.views.preview = row.map(|row| (self.top(), row));
        self.page.panel.take_if(|_| row.is_some());
    }

    /// Pauses the run until no view needs that.
    pub(crate) fn pause_for_view(&mut self) {
        // Steps play only to replay themselves.
        self.views.resumes |= self.clock.playing && !self.front().traits().has_steps;
        self.clock.pause();
    }

    /// Pauses the run, and keeps it paused even if a view that had paused it can no longer be shown.
    pub(crate) fn pause_for_host(&mut self) {
        (self.clock.playing, self.views.resumes) = (false, false);
    }

    /// Applies the rules that depend on the host, the runs and the panel, any of which may have changed.
    pub(crate) fn follow_views(&mut self) {
        let has_side = self.views.steps().is_none_or(|steps| self.runs.sides().contains(&steps.side));
        if self.views.explanation().is_some_and(|kind| !self.can_show(kind) || !has_side) {
            self.drop_explanation();
        }
        self.views.preview.take_if(|_| self.page.panel.is_some());
        if self.views.resumes && !self.front().traits().pauses {
            self.views.resumes = false;
            self.clock.playing |= !self.clock.stays_paused;
        }
    }

    /// Call it when a run has another past. A followed request looks for itself in the new one.
    pub(super) fn close_views_after_edit(&mut self) {
        self.views.preview = None;
        if self.front().traits().has_steps {
            self.drop_explanation();
        }
    }

    /// The view below shows what the gesture does, from the playhead on.
    pub(crate) fn close_views_after_gesture(&mut self) {
        (self.views.explanation, self.views.preview, self.views.returns_to) = (None, None, None);
    }

    /// Like [`Self::load`], for another start of the same cluster. The views stay, except those that are about the old run.
    pub(crate) fn reload(&mut self, scenario: Scenario) -> bool {
        let (stack, resumes) = (Rc::clone(&self.views.stack), self.views.resumes);
        let is_loaded = self.load(scenario);
        if is_loaded {
            (self.views.stack, self.views.resumes) = (stack, resumes);
            self.views.remove(Kind::Table);
        }
        is_loaded
    }

    /// Swaps in the stack of an undo step or a link.
    pub(super) fn restore_stack(&mut self, stack: Rc<Stack>) {
        (self.views.stack, self.views.preview) = (stack, None);
        self.events.push(Event::StackRestored);
    }
}
