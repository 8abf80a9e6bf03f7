//! Switches a scenario to another protocol, for comparisons.

use netsplit_protocols::profile::Purpose;
use netsplit_sim::action::Action;
use netsplit_sim::ids::Key;
use netsplit_sim::protocol::{About, Level};
use netsplit_sim::setup::{KeyPick, Mix, Pace};

use crate::build::levels::refusal;
use crate::build::script::edits::{message_label, timer_label};
use crate::model::{ParameterValue, Parameters, ProtocolChoice, Scenario, Step, StepAction, limits};

impl Scenario {
    /// The same cluster, clients, faults and seed under another protocol, and the steps that had to be dropped.
    ///
    /// The new protocol starts with its own defaults and its profile's `lab_choices`, because the old parameters were chosen for the old one. Dropped are
    /// commands, messages and timers that it doesn't have, changes of the old parameters, and steps about single messages, whose numbers would
    /// refer to different messages. So are steps that name the leader, if it has none. For a protocol that can't be sharded, the sharding is dropped too.
    /// A client's level that it can't honour becomes the default.
    pub fn with_protocol(&self, id: &str) -> (Self, Vec<Step>) {
        let mut other = self.clone();
        if self.protocol.name == id {
            return (other, Vec::new());
        }
        other.protocol = ProtocolChoice::named(id);
        let Some(entry) = netsplit_protocols::find(id) else { return (other, Vec::new()) };
        for &(id, choice) in entry.profile().lab_choices {
            other.protocol.parameters.insert(id.to_owned(), ParameterValue::Choice(choice.to_owned()));
        }
        let nodes = self.group_size();
        let parameters = entry.lab_parameters(nodes);
        for client in &mut other.clients {
            for (level, is_read) in [(&mut client.read_level, true), (&mut client.write_level, false)] {
                if refusal(entry, &parameters, nodes, *level, is_read).is_some() {
                    *level = Level::Default;
                }
            }
        }
        let about = (entry.about)();
        if entry.sharded.is_none() {
            other.partitioning = None;
        }
        let is_sharded = other.partitioning.is_some();
        let about = if is_sharded { netsplit_protocols::sharded::with_layer(about) } else { about };
        let (mut dropped, rules, keeps_joins) =
            (Vec::new(), other.membership_rules(), self.partitioning.is_none());
        other.script.clear();
        for step in &self.script {
            let is_supported = matches!(&step.action, StepAction::Do(Action::Reshape(change)) if keeps_joins && rules.allows(change));
            let (keep, drop) = if entry.has_leader || step.action.roles().is_empty() {
                if is_supported {
                    (Some(step.action.clone()), None)
                } else {
                    keep_or_drop(step, &about, is_sharded)
                }
            } else {
                (None, Some(step.action.clone()))
            };
            let with = |action| Step { at: step.at, action };
            other.script.extend(keep.map(with));
            dropped.extend(drop.map(with));
        }
        if !is_sharded {
            other.fit_to_one_group(keeps_joins);
        }
        (other, dropped)
    }

    /// Adapts the clients' workload to the protocol's purpose, after a switch from the protocol `previous`.
    ///
    /// Broadcast and consensus get plain writes in place of other updates. Consensus also needs unused keys, so all clients
    /// go through the keys in the same order, and compete for each. Switching away from consensus takes that back.
    pub fn fit_workload(&mut self, previous: &str) {
        let purpose = |id| netsplit_protocols::find(id).map_or(Purpose::Store, |entry| entry.purpose);
        let (old, new) = (purpose(previous), purpose(&self.protocol.name));
        let mut active: Vec<_> =
            self.clients.iter_mut().filter(|client| client.pace != Pace::Silent).collect();
        if old == new || active.is_empty() {
            return;
        }
        let has_unused_keys =
            self.keys == limits::KEYS && active.iter().all(|client| client.keys == KeyPick::Sequential);
        for client in &mut active {
            if new != Purpose::Store {
                let Mix { read, write, cas, add, insert, remove, delete, .. } = client.mix;
                let write = write.max(cas).max(add).max(insert).max(remove).max(delete);
                client.mix = Mix { read, write, ..Mix::default() };
            }
            if new == Purpose::Consensus {
                (self.keys, client.keys) = (limits::KEYS, KeyPick::Sequential);
            } else if old == Purpose::Consensus && has_unused_keys {
                let scripted = self.script.iter().map(|step| match step.action {
                    StepAction::Do(Action::Operate(_, call)) if call.key() != Key::QUIET => call.key().0 + 1,
                    _ => 1,
                });
                (self.keys, client.keys) = (scripted.max().unwrap_or(1), KeyPick::Uniform);
            }
        }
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
