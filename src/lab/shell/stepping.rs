//! Connects the stepper to the story, the explanations and the presenter's remote.

use super::Lab;
use crate::explain::stepper::sequence::{Sequence, Sources};
use crate::explain::stepper::{Start, link};
use crate::explain::story::Story;
use crate::explain::story::step::Kind;
use crate::results::status::Status;
use crate::state::run::Run;
use crate::state::run::side::Side;

impl Lab {
    /// Opens the stepper for run A's incident, or for the changes of a link. A followed request would hide it, so it closes.
    pub fn open_steps(&mut self, start: Start) {
        self.explain.follow.dismiss();
        self.explain.stepper.open_at(&mut self.workspace, Side::A, None, start);
    }

    /// Gives the stepper its steps, once the run is at their end. Returns whether it was waiting for them.
    pub(super) fn prepare_steps(&mut self) -> bool {
        let Some((side, asked, is_linked)) = self.explain.stepper.waiting(&self.workspace) else {
            return false;
        };
        let offered = self.status(side).and_then(|status| status.why);
        // A link can't ask about something that didn't happen.
        let subject = match asked {
            Some(_) if is_linked && asked != offered => {
                asked.filter(|one| link::is_real(self.run(side), *one))
            }
            Some(_) => asked,
            None => offered.filter(|_| Story::has_incident(&self.workspace)),
        };
        let of_key = &|run: &Run| self.explain.watch.steps(run);
        let sources = Sources {
            workspace: &mut self.workspace,
            story: &mut self.explain.story,
            of_key,
            why: &mut self.explain.why,
        };
        let sequence = Sequence::new(sources, side, subject);
        self.explain.stepper.begin(&mut self.workspace, sequence);
        true
    }

    /// The reason of the stepper's step. If it has none of its own, this is the run's headline at that moment.
    pub fn step_reason(&mut self) -> String {
        let Some((sequence, index)) = self.explain.stepper.current() else { return String::new() };
        let (reason, side) =
            (sequence.stops[index].reason.clone(), self.explain.stepper.side().unwrap_or(Side::A));
        reason
            .or_else(|| self.status(side).map(|Status { text, .. }| text))
            .unwrap_or_default()
            .replace(" ms", "\u{a0}ms")
    }

    /// Whether the cluster has reacted to run A's incident. A watched key shows that in its own way.
    pub(super) fn has_recovery(&self) -> bool {
        let is_reaction = |kind| matches!(kind, Kind::TookOver(_) | Kind::Resumed | Kind::Lost(..));
        !self.workspace.is_watching() && self.explain.story.steps().iter().any(|step| is_reaction(step.kind))
    }

    /// Whether the remote's next press stays in the stepper, or shows the result of its steps.
    fn has_slide_steps_left(&self) -> bool {
        let has_result = self.teach.present.view_of_steps().is_some() && !self.teach.present.ends_on_step();
        self.explain.stepper.is_open() && (self.explain.stepper.can_move(&self.workspace, true) || has_result)
    }

    /// Whether the slide has shown all that it has.
    pub fn is_slide_done(&self) -> bool {
        (self.teach.present.is_decided(&self.workspace, &self.teach.guided)
            || self.teach.present.ends_on_step() && self.explain.stepper.is_open())
            && !self.has_slide_steps_left()
    }

    /// The remote's forward button.
    pub fn advance_slide(&mut self) {
        let was_waiting = self.teach.present.waits();
        if !self.teach.present.is_blank() && self.explain.stepper.is_open() && !was_waiting {
            let ends_here = self.teach.present.ends_on_step();
            let has_result = self.teach.present.view_of_steps().is_some() && !ends_here;
            if self.explain.stepper.go(&mut self.workspace, true)
                || ends_here && self.teach.present.next_run().is_none()
            {
                return;
            }
            self.explain.stepper.leave(&mut self.workspace);
            if has_result {
                return;
            }
        }
        self.teach.present.advance(&mut self.workspace, &mut self.teach.guided);
        if was_waiting {
            self.open_slide_steps(Start::Step(1));
        }
    }

    /// The remote's back button.
    pub fn rewind_slide(&mut self) {
        let has_steps = self.explain.stepper.is_open() && !self.teach.present.waits();
        if has_steps && self.explain.stepper.go(&mut self.workspace, false)
            || !has_steps && self.open_slide_steps(Start::Last)
        {
            return;
        }
        self.explain.stepper.leave(&mut self.workspace);
        self.teach.present.go_back(&mut self.workspace, &mut self.teach.guided);
        if self.teach.present.ends_on_step() {
            self.deliver_events();
            self.open_slide_steps(Start::Last);
        }
    }

    /// Returns false unless the presentation is at a stop that has steps.
    fn open_slide_steps(&mut self, start: Start) -> bool {
        let Some(view) = self.teach.present.view_of_steps().cloned() else { return false };
        // The results have to be revealed first.
        self.workspace.page.mode.hides_results = self.teach.present.hides();
        let end = self.teach.present.stop().map(|stop| stop.at);
        self.explain.stepper.open_linked(&mut self.workspace, &view, start, end);
        true
    }
}
