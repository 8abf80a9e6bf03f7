//! Switches a scenario to another protocol, for comparisons.

use netsplit_sim::action::Action;
use netsplit_sim::protocol::About;

use crate::build::script::edits::{message_label, timer_label};
use crate::model::{Parameters, ProtocolChoice, Scenario, Step, StepAction};

impl Scenario {
    /// The same cluster, clients, faults and seed under another protocol, and the steps that had to be dropped.
    ///
    /// The new protocol starts with its own defaults, because the old parameters were chosen for the old one. Dropped are
    /// commands, messages and timers that it doesn't have, changes of the old parameters, and steps about single messages, whose numbers would
    /// refer to different messages. So are steps that name the leader, if it has none. For a protocol that can't be sharded, the sharding is dropped too.
    pub fn with_protocol(&self, id: &str) -> (Self, Vec<Step>) {
        let mut other = self.clone();
        if self.protocol.name == id {
            return (other, Vec::new());
        }
        other.protocol = ProtocolChoice { name: id.to_owned(), parameters: Parameters::new() };
        let Some(entry) = netsplit_protocols::find(id) else { return (other, Vec::new()) };
        let about = (entry.about)();
        if entry.sharded.is_none() {
            other.partitioning = None;
        }
        let is_sharded = other.partitioning.is_some();
        let about = if is_sharded { netsplit_protocols::sharded::with_layer(about) } else { about };
        let mut dropped = Vec::new();
        other.script.clear();
        for step in &self.script {
            let (keep, drop) = if entry.has_leader() || step.action.roles().is_empty() {
                keep_or_drop(step, &about, is_sharded)
            } else {
                (None, Some(step.action.clone()))
            };
            let with = |action| Step { at: step.at, action };
            other.script.extend(keep.map(with));
            dropped.extend(drop.map(with));
        }
        if !is_sharded {
            other.remove_sharding();
        }
        (other, dropped)
    }
}

/// Splits a step into the part that is kept and the part that is dropped.
fn keep_or_drop(step: &Step, about: &About, is_sharded: bool) -> (Option<StepAction>, Option<StepAction>) {
    let stays = match &step.action {
        StepAction::Configure { node, parameters, partitioning } => {
            let part = |parameters: Parameters, partitioning: Parameters| {
                let some = !parameters.is_empty() || !partitioning.is_empty();
                some.then_some(StepAction::Configure { node: *node, parameters, partitioning })
            };
            let none = Parameters::new;
            let (keep, drop) =
                if is_sharded { (partitioning.clone(), none()) } else { (none(), partitioning.clone()) };
            return (part(none(), keep), part(parameters.clone(), drop));
        }
        StepAction::Command { command, target, .. } => {
            about.commands.iter().any(|known| known.id == command && known.target == target.is_some())
        }
        StepAction::EditMessage { from, to, kind, .. } => message_label(about, *from, *to, kind).is_some(),
        StepAction::SetTimeout { timer, .. } => timer_label(about, timer).is_some(),
        StepAction::Do(Action::Ask(..)) => is_sharded || about.transactions,
        StepAction::Do(action) => !action.is_about_a_message() && (is_sharded || !action.needs_a_split()),
        _ => true,
    };
    let action = Some(step.action.clone());
    if stays { (action, None) } else { (None, action) }
}
