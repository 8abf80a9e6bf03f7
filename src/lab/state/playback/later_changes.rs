//! After a gesture in the past, says which later changes still apply, and drops them if the user asks.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::Action;

use super::texts;
use crate::state::page::outbox::{Offer, Outbox, Tone};
use crate::state::run::Run;
use crate::state::run::changes::Change;
use crate::state::run::side::{PerSide, Side};
use crate::state::workspace::Workspace;
use crate::units;

/// The most changes that the notice names. The other changes are only counted.
const NAMED: usize = 2;

#[derive(Default)]
pub(crate) struct LaterChanges {
    /// The steps that followed the gesture. A gesture resumes the run, so the playhead may pass them before they are dropped.
    steps: PerSide<Vec<Step>>,
    /// Whether the notice has yet to be shown. It waits for the end of a drag.
    is_pending: bool,
    /// The notice that was shown last.
    text: String,
}

impl LaterChanges {
    /// Call it when a gesture has added a step to this side's script.
    pub(crate) fn find(&mut self, workspace: &Workspace, side: Side) {
        // In a scene or a presentation, the later steps are a surprise that the notice would give away.
        if self.is_pending || !workspace.page.allowed().playback || !workspace.runs.sides().contains(&side) {
            return;
        }
        let run = &workspace.runs[side];
        let now = run.session.now();
        let Some(gesture) = run.session.scenario().script.iter().rfind(|step| step.at <= now) else { return };
        // Clients that start later are part of the workload, unless they would overrule the user's new load.
        let is_change = |step: &Step| match step.action {
            StepAction::Do(Action::SetPace(..)) => {
                matches!(gesture.action, StepAction::Do(Action::SetPace(..)))
            }
            _ => run.is_gesture(step),
        };
        let (mut steps, mut is_in_past) = (PerSide::<Vec<Step>>::default(), false);
        for &side in workspace.runs.sides() {
            let session = &workspace.runs[side].session;
            for step in session.scenario().script.iter().filter(|step| step.at > now && is_change(step)) {
                // A gesture is in the past only if a later change has already been played. Planned faults don't count.
                is_in_past |= step.at <= session.horizon();
                steps[side].push(step.clone());
            }
        }
        if is_in_past && is_change(gesture) {
            (self.steps, self.is_pending) = (steps, true);
        }
    }

    /// Shows the pending notice. Don't call it during a drag.
    pub(crate) fn show(&mut self, workspace: &mut Workspace) {
        if !std::mem::take(&mut self.is_pending) {
            return;
        }
        let sides = workspace.runs.sides();
        let mut removable = PerSide::<Vec<Step>>::default();
        for &side in sides {
            let unlocked = self.steps[side].iter().filter(|step| workspace.can_remove_step(side, step));
            removable[side] = unlocked.cloned().collect();
        }
        let is_allowed = |side: &Side| {
            workspace.rules_refusal(*side, &without(&workspace.runs[*side], &removable[*side])).is_none()
        };
        let can_drop = removable.0.iter().any(|steps| !steps.is_empty()) && sides.iter().all(is_allowed);
        if can_drop {
            self.steps = removable;
        }
        let text = self.describe(workspace);
        // A slider repeats its gesture several times a second.
        if workspace.out.notices().iter().any(|notice| notice.text == text) {
            return;
        }
        self.withdraw(&mut workspace.out);
        self.text.clone_from(&text);
        if can_drop {
            workspace.out.offer(Tone::Plain, text, Offer::DropLaterChanges);
        } else {
            workspace.out.notify(Tone::Plain, text);
        }
    }

    /// Call it when the notice may no longer be true, such as after an undo.
    pub(crate) fn withdraw(&mut self, out: &mut Outbox) {
        self.is_pending = false;
        out.dismiss(&|notice| notice.text == self.text);
    }

    /// Removes the later changes. One undo restores them, in both runs of a comparison.
    pub(crate) fn drop_from_runs(&mut self, workspace: &mut Workspace) {
        let (steps, mut has_dropped) = (std::mem::take(&mut self.steps), false);
        workspace.begin_undo_group();
        for &side in workspace.runs.sides() {
            if !steps[side].is_empty() {
                has_dropped |= workspace.edit_script(side, without(&workspace.runs[side], &steps[side]));
            }
        }
        if has_dropped {
            workspace.report_removal(texts::LATER_CHANGES_DROPPED);
        }
    }

    fn describe(&self, workspace: &Workspace) -> String {
        let mut changes = Vec::new();
        for &side in workspace.runs.sides() {
            let run = &workspace.runs[side];
            for change in run.changes() {
                let step = &run.session.scenario().script[change.step];
                let is_named_already = side == Side::B && self.steps[Side::A].contains(step);
                if self.steps[side].contains(step) && !is_named_already {
                    changes.push((run, change));
                }
            }
        }
        let describe = |(run, change): &(&Run, Change)| {
            texts::change_at(run.describe_change(*change), units::playhead(change.to))
        };
        let named = changes.iter().take(NAMED).map(describe).collect::<Vec<_>>().join(", ");
        let more = changes.len().saturating_sub(NAMED);
        texts::later_changes_apply(if more == 0 { named } else { texts::and_more(named, more) })
    }
}

/// The run's scenario without these steps, which are in the order of its script.
fn without(run: &Run, steps: &[Step]) -> Scenario {
    let (mut scenario, mut dropped) = (run.session.scenario().clone(), steps.iter().peekable());
    scenario.script.retain(|step| dropped.next_if(|next| *next == step).is_none());
    scenario
}
