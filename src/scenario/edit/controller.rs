//! Keeps a scenario's script and its choice of a controller consistent.

use netsplit_sim::action::{Action, Reshape};

use crate::model::{ParameterValue, Scenario, StepAction};

impl Scenario {
    /// Makes the choice that the protocol needs to remove a node, if the script removes one and the parameter isn't set.
    pub(crate) fn allow_removals(&mut self) {
        let removes_a_node = self.script.iter().any(|step| {
            matches!(step.action, StepAction::Do(Action::Reshape(Reshape::Leave(_) | Reshape::Remove(_))))
        });
        if removes_a_node
            && self.partitioning.is_none()
            && self.nodes.iter().all(|node| !node.spare)
            && let Some(entry) = netsplit_protocols::find(&self.protocol.name)
            && let Some((id, choice)) = entry.profile().choice_for_removal
            && !self.protocol.parameters.contains_key(id)
        {
            self.protocol.parameters.insert(id.to_owned(), ParameterValue::Choice(choice.to_owned()));
        }
    }

    /// Drops the steps that became invalid when the protocol's parameters changed the controller's job.
    pub fn fit_script_to_controller(&mut self) {
        let Some(entry) = netsplit_protocols::find(&self.protocol.name) else { return };
        let needs_controller = |id: &str, value: Option<&ParameterValue>| matches!(value, Some(ParameterValue::Choice(choice)) if entry.controller_choices.contains(&(id, choice.as_str())));
        let initial = &self.protocol.parameters;
        self.script.retain_mut(|step| {
            let StepAction::Configure { parameters, partitioning, .. } = &mut step.action else {
                return true;
            };
            let had_some = !parameters.is_empty();
            parameters.retain(|id, value| {
                needs_controller(id, Some(value)) == needs_controller(id, initial.get(id))
            });
            !(had_some && parameters.is_empty() && partitioning.is_empty())
        });
        if !self.has_controller() {
            self.fit_to_one_group(true);
        } else if self.partitioning.is_none() {
            self.start_with_spares();
        }
    }
}
