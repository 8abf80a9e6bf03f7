//! Prevents the changes that an open assignment doesn't allow. It uses the same check as grading, so whatever a student can
//! do here also counts there.

use netsplit_scenario::Scenario;
use netsplit_scenario::model::{Step, StepAction};
use netsplit_sim::action::Action;

use super::Workspace;
use crate::state::page::outbox::Tone;
use crate::state::run::side::Side;

impl Workspace {
    /// Whether the assignment, if one is open, allows this action. If not, the user gets a notice.
    pub(crate) fn rules_allow_action(&mut self, side: Side, action: &Action) -> bool {
        let Some(why) = self.rules_refusal_of_action(side, action) else { return true };
        self.out.notify(Tone::Plain, why);
        false
    }

    pub(crate) fn rules_refusal_of_action(&self, side: Side, action: &Action) -> Option<String> {
        self.page.rules()?;
        let mut new = self.runs[side].session.scenario().clone();
        new.script.push(Step { at: self.runs[side].session.now(), action: StepAction::Do(action.clone()) });
        self.rules_refusal(side, &new)
    }

    pub(crate) fn rules_allow(&mut self, side: Side, new: &Scenario) -> bool {
        let Some(why) = self.rules_refusal(side, new) else { return true };
        self.out.notify(Tone::Plain, why);
        false
    }

    /// Why the assignment, if one is open, doesn't allow this scenario.
    pub(crate) fn rules_refusal(&self, side: Side, new: &Scenario) -> Option<String> {
        let ((terms, start), check) = self.page.rules().zip(self.page.hosting.assignment.check_rules)?;
        let refusal = |scenario: &Scenario| check(terms, start, scenario.clone()).err();
        // A run from a link may break the rules already, and the student must be able to repair it.
        refusal(new).filter(|_| refusal(self.runs[side].session.scenario()).is_none())
    }
}
