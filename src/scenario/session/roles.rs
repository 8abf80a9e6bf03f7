//! Finds the nodes that a step's roles stand for, when the step's time comes, and skips a step that can't be applied.
//!
//! The result depends only on the run so far, so every replay finds the same nodes. The scenario keeps the roles, and the
//! built script has the real actions of the steps that were applied.

use std::borrow::Cow;

use netsplit_sim::action::Action;
use netsplit_sim::frame::Frame;
use netsplit_sim::ids::NodeId;

use super::PlayedRun;
use super::runner::Runner;
use crate::Scenario;
use crate::build::TimedAction;
use crate::build::validate::Validator;
use crate::describe::Skipped;
use crate::model::{Role, StepAction};

/// An applied step that names a role, or that was skipped.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Resolved {
    /// The step's index in the script.
    pub(crate) step: usize,
    /// How many actions were applied before it.
    pub(crate) applied: usize,
    /// `None` if the step doesn't name the leader, or there was none.
    pub(crate) leader: Option<NodeId>,
    old_leader: Option<NodeId>,
    pub(crate) skipped: Option<Skipped>,
}

impl Resolved {
    fn node_of(&self, role: Role) -> Option<NodeId> {
        match role {
            Role::Leader => self.leader,
            Role::OldLeader => self.old_leader,
        }
    }

    /// The step as it was applied.
    pub(crate) fn played(&self, step: &StepAction) -> StepAction {
        match self.skipped {
            Some(_) => StepAction::Do(Action::Skip),
            None => step.with_roles(&|role| self.node_of(role)),
        }
    }
}

impl Runner {
    /// Converts the next step again, if it names a role or has to be skipped. Later steps need that too, because they may
    /// modify a link or a parameter that such a step has set.
    pub(super) fn resolve_next(&mut self) {
        let (done, rest) = self.built.script.split_at(self.applied);
        let Some(&TimedAction { at, step, .. }) = rest.first() else { return };
        let written = &self.scenario.script[step].action;
        let roles = written.roles();
        let has_begun = done.last().is_some_and(|last| last.step == step);
        let is_plain = roles.is_empty() && self.scenario.slowed_node_without_work(written).is_none();
        if has_begun || is_plain && self.resolved.is_empty() {
            return;
        }
        let leader = roles.contains(&Role::Leader).then(|| {
            let mut frame = Frame::default();
            self.cluster.frame(&mut frame);
            frame.leader()
        });
        let (leader, old_leader) = (leader.flatten(), self.old_leader());
        let mut resolved = Resolved { step, applied: self.applied, leader, old_leader, skipped: None };
        let mut actions = vec![Action::Skip];
        if let Some(role) = roles.iter().find(|role| resolved.node_of(**role).is_none()) {
            resolved.skipped = Some(Skipped::NoNode(*role));
        } else if let Some(node) = self.scenario.slowed_node_without_work(&resolved.played(written)) {
            resolved.skipped = Some(Skipped::NoWork(node));
        } else {
            let mut check = Validator::new(self.built.names.clone());
            let (about, keys) = (&self.built.about, self.scenario.keys);
            let converted = self.script_state.actions(&mut check, "", about, keys, &resolved.played(written));
            // The step was valid with its roles, so a problem means that it now names one node twice.
            match roles.first().and_then(|role| resolved.node_of(*role)) {
                Some(node) if !check.problems.is_empty() => {
                    resolved.skipped = Some(Skipped::NamedTwice(node));
                }
                _ => actions = converted,
            }
        }
        let old = self.applied..self.applied + rest.partition_point(|timed| timed.step == step);
        self.built.script.splice(old, actions.into_iter().map(|action| TimedAction { at, step, action }));
        if !is_plain {
            self.resolved.push(resolved);
        }
    }

    fn old_leader(&self) -> Option<NodeId> {
        self.resolved.iter().rev().find_map(|resolved| resolved.leader)
    }
}

impl PlayedRun {
    /// The scenario as it has been played, for display. Applied steps name real nodes instead of roles, and a skipped step
    /// is [`Action::Skip`]. Steps that are still to come keep the roles that aren't known yet.
    pub fn played_scenario(&self) -> Cow<'_, Scenario> {
        let mut played = Cow::Borrowed(&self.runner.scenario);
        let Some(last) = self.runner.resolved.last() else { return played };
        let script = &mut played.to_mut().script;
        for resolved in &self.runner.resolved {
            script[resolved.step].action = resolved.played(&script[resolved.step].action);
        }
        let old_leader = self.runner.old_leader();
        for step in &mut script[last.step + 1..] {
            step.action = step.action.with_roles(&|role| old_leader.filter(|_| role == Role::OldLeader));
            if step.action.roles().contains(&Role::Leader) {
                break;
            }
        }
        played
    }

    /// The steps so far that were skipped, for example because they name the leader and there was none.
    pub fn skipped_steps(&self) -> impl Iterator<Item = usize> {
        self.runner
            .resolved
            .iter()
            .filter(|resolved| resolved.skipped.is_some())
            .map(|resolved| resolved.step)
    }
}
