//! Converts an action that the user performs into a script step.

use netsplit_protocols::partitioning::Partitioned;
use netsplit_sim::action::Action;
use netsplit_sim::collections::sorting::gathered;
use netsplit_sim::faults::edit::{Messages, Timers};
use netsplit_sim::layout::Layout;
use netsplit_sim::protocol::{About, Configuration, Parameter};

use super::ScriptState;
use crate::build::sharding;
use crate::describe::message_kind;
use crate::model::{Overrides, ParameterValue, Parameters, StepAction};
use crate::problem::Problem;
use crate::problem::texts;

impl ScriptState {
    /// The step for an action. It stores only the values that the action changes.
    pub(crate) fn step(&self, about: &About, action: &Action) -> Result<StepAction, Problem> {
        Ok(match action {
            Action::Command(node, command, target) => {
                let Some(known) = about.commands.get(usize::from(*command)) else {
                    return Err(Problem::general(texts::no_command(about.id, command)));
                };
                StepAction::Command { node: *node, command: known.id.to_owned(), target: *target }
            }
            &Action::EditMessage(Messages { from, to, label }, nth, edit) => {
                let kind = message_kind(label, &self.kinds(about)).to_owned();
                StepAction::EditMessage { from, to, kind, nth, edit }
            }
            &Action::SetTimeout(Timers { node, label }, nth, after) => {
                let timer = self.kinds(about).timers.get(usize::from(label)).map_or("", |kind| kind.name);
                StepAction::SetTimeout { node, timer: timer.to_owned(), nth, after }
            }
            Action::SetLink(a, b, quality) => StepAction::SetLink {
                between: [*a, *b],
                quality: Overrides::difference(self.link(*a, *b), quality),
            },
            Action::SetNetwork(quality) => {
                StepAction::SetNetwork { quality: Overrides::difference(&self.network, quality) }
            }
            Action::Configure(only, Configuration { values, layout, .. }) => {
                let partitioning = self.sharding_change(layout.as_deref());
                if values.len() != about.parameters.len() {
                    let expected = texts::parameters(about.parameters.len());
                    return Err(Problem::general(texts::expected(expected, values.len())));
                }
                let differs = |index: usize| match only {
                    Some(node) => self.parameters(*node).get(index) != Some(&values[index]),
                    None => self.parameters.iter().any(|node| node[index] != values[index]),
                };
                let parameters = (about.parameters.iter().zip(values).enumerate())
                    .filter(|(index, _)| differs(*index))
                    .map(|(_, (p, value))| (p.id.to_owned(), ParameterValue::from_value(&p.range, *value)));
                StepAction::Configure { node: *only, parameters: gathered(parameters), partitioning }
            }
            _ => StepAction::Do(action.clone()),
        })
    }

    /// The changed parameters of the sharding. A gesture that has no layout changes none.
    fn sharding_change(&self, told: Option<&Layout>) -> Parameters {
        let Some((layout, told)) = self.layout.as_ref().zip(told) else { return Parameters::new() };
        let known: Vec<Parameter> = sharding::parameters(layout.partitioner());
        let (before, after) = (sharding::values(layout), sharding::values(told));
        let changed =
            known.iter().zip(before.iter().zip(&after)).filter(|(_, (before, after))| before != after);
        let parameters =
            changed.map(|(p, (_, value))| (p.id.to_owned(), ParameterValue::from_value(&p.range, *value)));
        gathered(parameters)
    }
}
