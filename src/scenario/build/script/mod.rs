//! Converts script steps into the simulator's actions.
//!
//! A step may state only a change, such as "loss = 0.3 on this link". [`ScriptState`] supplies the rest, by tracking link
//! qualities and parameters through the earlier steps. It depends only on the scenario.

pub(crate) mod edits;
mod gesture;
mod rules;
mod sharded;

use std::borrow::Cow;
use std::collections::BTreeMap;

use netsplit_protocols::Entry;
use netsplit_protocols::sharded::with_layer;
use netsplit_sim::action::{Action, Reshape};
use netsplit_sim::collections::sorting::gathered;
use netsplit_sim::ids::{Endpoint, Key, NodeId};
use netsplit_sim::layout::Layout;
use netsplit_sim::protocol::{About, Configuration, Parameter};
use netsplit_sim::regions::Regions;
use netsplit_sim::setup::{LinkQuality, Setup};
use netsplit_sim::time::Time;

use crate::build::membership::MembershipRules;
use crate::build::validate::Validator;
use crate::build::{Built, TimedAction, given_values, sharding};
use crate::model::limits;
use crate::model::{Parameters, Scenario, StepAction};
use crate::problem::texts;

use edits::EditCheck;
use rules::command;

pub(crate) use rules::{affects_value_check, check_values, parameter_value};

/// Link qualities and parameters after the steps so far.
#[derive(Clone, Debug, PartialEq)]
pub struct ScriptState {
    network: LinkQuality,
    links: BTreeMap<(Endpoint, Endpoint), LinkQuality>,
    /// The protocol's parameters, by node.
    parameters: Vec<Vec<u64>>,
    regions: Regions,
    /// The sharding with its current parameters. Membership and split points are the initial ones; only the cluster
    /// tracks later changes.
    layout: Option<Layout>,
    has_leader: bool,
    has_controller: bool,
    membership: MembershipRules,
    /// The nodes that have been asked to leave.
    departed: Vec<NodeId>,
    /// See [`Scenario::quiet_key`].
    quiet_key: Key,
    /// See [`Entry::controller_choices`].
    controller_choices: &'static [(&'static str, &'static str)],
}

impl ScriptState {
    pub(crate) fn new(
        scenario: &Scenario,
        setup: &Setup,
        layout: Option<&Layout>,
        parameters: &[u64],
        entry: &Entry,
    ) -> Self {
        let links = gathered(setup.links.iter().map(|link| (ordered(link.a, link.b), link.quality)));
        let parameters = vec![parameters.to_vec(); scenario.nodes.len()];
        Self {
            network: scenario.network,
            links,
            parameters,
            regions: sharding::regions(scenario),
            layout: layout.cloned(),
            has_leader: entry.has_leader,
            has_controller: scenario.has_controller_with(entry),
            membership: MembershipRules::of(scenario, entry),
            departed: Vec::new(),
            quiet_key: scenario.quiet_key(),
            controller_choices: entry.controller_choices,
        }
    }

    pub(crate) fn of(scenario: &Scenario, built: &Built) -> Self {
        Self::new(scenario, &built.setup, built.layout(), &built.configuration.values, built.entry)
    }

    pub(crate) fn apply<'a>(&mut self, actions: impl IntoIterator<Item = &'a Action>) {
        for action in actions {
            match action {
                Action::SetLink(a, b, quality) => {
                    self.links.insert(ordered(*a, *b), *quality);
                }
                Action::Reshape(Reshape::Leave(node)) => self.departed.push(*node),
                Action::SetNetwork(quality) => {
                    self.network = *quality;
                    self.links.clear();
                }
                Action::Configure(only, Configuration { values, layout, .. }) => {
                    self.layout = layout.as_deref().cloned();
                    match only {
                        None => self.parameters.fill(values.clone()),
                        Some(node) => {
                            if let Some(parameters) = self.parameters.get_mut(node.index()) {
                                parameters.clone_from(values);
                            }
                        }
                    }
                }
                _ => {}
            }
        }
    }

    pub(crate) fn layout(&self) -> Option<&Layout> {
        self.layout.as_ref()
    }

    /// How many nodes replicate a shard; without sharding, all of them.
    pub(crate) fn group_size(&self) -> u16 {
        self.layout.as_ref().map_or(self.membership.initial.into(), Layout::copies) as u16
    }

    pub(crate) fn parameters(&self, node: NodeId) -> &[u64] {
        self.parameters.get(node.index()).map_or(&[], Vec::as_slice)
    }

    /// The configurations to evaluate a contract with: a node's parameters plus the regions of the replicas. The regions
    /// of a shard aren't known, so this returns both extremes: all replicas in one region, and each in a different one.
    pub(crate) fn with_regions(&self, values: Vec<u64>, members: u16) -> Vec<Configuration> {
        if self.layout.is_none() || self.regions == Regions::default() {
            return vec![sharding::configuration(values, None, &self.regions)];
        }
        let apart: Vec<u16> = (0..members).collect();
        vec![sharding::configuration(values.clone(), None, &Regions::new(&apart, &[])), values.into()]
    }

    pub(crate) fn parameters_by_node(&self) -> &[Vec<u64>] {
        &self.parameters
    }

    /// Converts the script, from the given step on, into actions, and reports each invalid step. `self` is the state
    /// before that step.
    pub(crate) fn script(
        &mut self,
        check: &mut Validator,
        about: &About,
        scenario: &Scenario,
        from: usize,
    ) -> Vec<TimedAction> {
        let mut script = Vec::new();
        check.allows_roles = true;
        let mut last = from.checked_sub(1).map_or(Time::ZERO, |before| scenario.script[before].at);
        for (index, step) in scenario.script.iter().enumerate().skip(from) {
            let field = format!("script[{}]", index + 1);
            if step.at > limits::TIME {
                let most = texts::at_most_a_day(limits::TIME.as_ms());
                check.add(format!("{field}.at_ms"), texts::only_expected(most));
            }
            if step.at < last {
                check.add(format!("{field}.at_ms"), texts::STEP_ORDER);
            }
            last = last.max(step.at);
            let mut actions = self.actions(check, &field, about, scenario.keys, &step.action);
            if !step.action.roles().is_empty() {
                self.check_roles(check, &field, about, &step.action);
                // The runner converts the step again when it knows the node.
                actions = vec![Action::Skip];
            }
            self.apply(&actions);
            script.extend(actions.into_iter().map(|action| TimedAction { at: step.at, step: index, action }));
        }
        check.allows_roles = false;
        script
    }

    /// The actions of one step; none if the step is invalid.
    pub(crate) fn actions(
        &self,
        check: &mut Validator,
        field: &str,
        about: &About,
        keys: u32,
        step: &StepAction,
    ) -> Vec<Action> {
        check.endpoints(field, &step.endpoints());
        let one = match step {
            StepAction::Do(action) => {
                self.check(check, field, about, keys, action);
                Some(match *action {
                    Action::Operate(client, call) if call.key() == Key::QUIET => {
                        Action::Operate(client, call.with_key(self.quiet_key))
                    }
                    _ => action.clone(),
                })
            }
            StepAction::Command { node, command: id, target } => {
                let command = command(check, field, about, id, target.is_some());
                command.map(|command| Action::Command(*node, command, *target))
            }
            StepAction::EditMessage { from, to, kind, nth, edit } => {
                let about = &self.kinds(about);
                EditCheck { check, field, about, nth: *nth }.message([*from, *to], kind, *edit)
            }
            StepAction::SetTimeout { node, timer, nth, after } => {
                let about = &self.kinds(about);
                EditCheck { check, field, about, nth: *nth }.timeout(*node, timer, *after)
            }
            StepAction::SetLink { between: [a, b], quality } => {
                check.quality(field, quality);
                check.pair(&format!("{field}.between"), *a, *b);
                Some(Action::SetLink(*a, *b, quality.over(self.link(*a, *b))))
            }
            StepAction::SetNetwork { quality } => {
                check.quality(field, quality);
                Some(Action::SetNetwork(quality.over(&self.network)))
            }
            StepAction::Configure { node, parameters, partitioning } => {
                return self.configure(check, field, about, *node, parameters, partitioning);
            }
        };
        one.into_iter().collect()
    }

    /// The description whose kinds of messages and timers the cluster uses.
    fn kinds<'a>(&self, about: &'a About) -> Cow<'a, About> {
        if self.has_controller { Cow::Owned(with_layer(about.clone())) } else { Cow::Borrowed(about) }
    }

    fn link(&self, a: Endpoint, b: Endpoint) -> &LinkQuality {
        self.links.get(&ordered(a, b)).unwrap_or(&self.network)
    }

    fn configure(
        &self,
        check: &mut Validator,
        field: &str,
        about: &About,
        only: Option<NodeId>,
        given: &Parameters,
        given_sharding: &Parameters,
    ) -> Vec<Action> {
        let layout = self.configured(check, field, only, given_sharding);
        let group = layout.as_ref().map_or(self.membership.initial.into(), Layout::copies) as u16;
        let path = format!("{field}.parameters");
        let changes = given_values(check, &path, about.id, &about.parameters, group, given);
        for &(index, value) in &changes {
            let (parameter, before) = (&about.parameters[index], self.parameters[0][index]);
            if parameter.is_one_of(self.controller_choices, before)
                != parameter.is_one_of(self.controller_choices, value)
            {
                check.add(format!("{path}.{}", parameter.id), texts::CONTROLLER_IS_FIXED);
            }
        }
        let changed = |before: &[u64]| {
            let mut values = before.to_vec();
            // A parameter that counts replicas, such as Raft's voters, keeps following its default.
            for (value, Parameter { range, .. }) in values.iter_mut().zip(&about.parameters) {
                if *value == range.default_value(self.group_size()) {
                    *value = range.default_value(group);
                }
            }
            for &(index, value) in &changes {
                values[index] = value;
            }
            // With fewer replicas, a parameter that counts replicas may be too high.
            for (value, parameter) in values.iter_mut().zip(&about.parameters) {
                let (least, most) = parameter.range.bounds(group);
                *value = (*value).clamp(least, most);
            }
            sharding::configuration(values, layout.clone(), &self.regions)
        };
        let each: Vec<Configuration> = self.parameters.iter().map(|before| changed(before)).collect();
        match only {
            // A missing node was reported already.
            Some(node) => (self.parameters.get(node.index()).into_iter())
                .map(|before| Action::Configure(Some(node), changed(before)))
                .collect(),
            // If nodes differ in parameters that this step does not name, each gets its own.
            None if each.windows(2).any(|pair| pair[0] != pair[1]) => (each.into_iter().enumerate())
                .map(|(n, own)| Action::Configure(Some(NodeId(n as u16)), own))
                .collect(),
            None => vec![Action::Configure(None, changed(self.parameters(NodeId(0))))],
        }
    }
}

fn ordered(a: Endpoint, b: Endpoint) -> (Endpoint, Endpoint) {
    (a.min(b), a.max(b))
}
