//! Describes the steps played so far, including those that had no effect.

use netsplit_sim::action::Action;
use netsplit_sim::ids::EventId;
use netsplit_sim::sites::SiteAction;
use netsplit_sim::trace::EventKind;

use super::PlayedRun;
use crate::build::TimedAction;
use crate::describe::{self, Phrasing};
use crate::model::StepAction;

impl PlayedRun {
    /// Including actions that are still to come.
    pub(crate) fn script(&self) -> &[TimedAction] {
        &self.runner.built.script
    }

    /// The index in the scenario's script of the step behind an [`EventKind::Acted`].
    pub fn step_of(&self, acted: u32) -> Option<usize> {
        self.runner.built.script.get(acted as usize).map(|timed| timed.step)
    }

    /// The steps so far that had no effect, for example because the node was already running.
    pub fn no_op_steps(&self) -> impl Iterator<Item = usize> {
        self.runner.cluster.idle().iter().filter_map(|event| self.step_of_event(*event))
    }

    pub(super) fn step_of_event(&self, event: EventId) -> Option<usize> {
        match self.runner.cluster.trace().get(event.index())?.kind {
            EventKind::Acted { index } => self.step_of(index),
            _ => None,
        }
    }

    /// Describes a step of the script, such as `cut n1–n2`.
    pub fn describe_step(&self, step: usize) -> String {
        self.describe_step_with(step, self.names())
    }

    /// Like [`Self::describe_step`], with other names, such as those of the nodes' sites. A step that moves a site, or moves an
    /// endpoint to another site, keeps the scenario's names, because a name that comes from a place doesn't survive the move.
    pub fn describe_step_with(&self, step: usize, names: &describe::Names) -> String {
        let Some(done) = self.runner.scenario.script.get(step) else { return String::new() };
        let is_move = matches!(
            done.action,
            StepAction::Do(Action::Relocate(..) | Action::Site(_, SiteAction::Move(_)))
        );
        let names = if is_move { self.names() } else { names };
        self.describe_played(step, &done.action, names, self.no_op_steps().all(|no_op| no_op != step))
    }

    fn describe_played(
        &self,
        step: usize,
        action: &StepAction,
        names: &describe::Names,
        had_effect: bool,
    ) -> String {
        let phrasing = Phrasing::of_played(had_effect);
        let waits =
            self.runner.cluster.waiting_commands().any(|event| self.step_of_event(event) == Some(step));
        let describe = |names: &describe::Names, action: &StepAction| {
            let waiting = describe::waiting_command(names, &self.about, action, waits).filter(|_| waits);
            waiting.unwrap_or_else(|| describe::step(names, &self.about, action, phrasing))
        };
        let Some(resolved) = self.runner.resolved.iter().find(|resolved| resolved.step == step) else {
            return describe(names, action);
        };
        match resolved.skipped {
            Some(why) => describe::skipped_step(names, self.scenario(), &self.about, action, why),
            None => describe(&describe::with_leader(names, resolved.leader), &resolved.played(action)),
        }
    }
}
