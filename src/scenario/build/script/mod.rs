//! The script as actions, and gestures as steps.
//!
//! A step may say only what changes ("loss = 0.3 on this link"). [`ScriptState`] knows the rest: the qualities and
//! parameters after the steps so far. It depends on nothing but the scenario.

mod gesture;
mod rules;
mod sharded;

use std::collections::BTreeMap;

use netsplit_protocols::partitioning::Layout;
use netsplit_protocols::parts::regions;
use netsplit_sim::action::Action;
use netsplit_sim::ids::{Endpoint, NodeId};
use netsplit_sim::protocol::About;
use netsplit_sim::setup::{LinkQuality, Setup};
use netsplit_sim::sorting::gathered;
use netsplit_sim::time::Time;

use crate::build::validate::Check;
use crate::build::{Built, TimedAction, given_values, sharding};
use crate::model::limits;
use crate::model::{Parameters, Scenario, StepAction};
use crate::problem::texts;

use rules::command;

pub(crate) use rules::{check_values, concerns_others, parameter_value};

/// Link qualities and parameters after the steps so far.
#[derive(Clone, Debug, PartialEq)]
pub struct ScriptState {
    network: LinkQuality,
    links: BTreeMap<(Endpoint, Endpoint), LinkQuality>,
    /// The protocol's, by node.
    parameters: Vec<Vec<u64>>,
    /// Who is in which region, as it stands behind those parameters.
    regions: Vec<u64>,
    /// The sharding with its present parameters. Membership and split points are those of the start; later ones are
    /// the cluster's business.
    layout: Option<Layout>,
}

impl ScriptState {
    pub(crate) fn new(
        scenario: &Scenario,
        setup: &Setup,
        layout: Option<&Layout>,
        parameters: &[u64],
    ) -> Self {
        let links = gathered(setup.links.iter().map(|link| (ordered(link.a, link.b), link.quality)));
        let parameters = vec![parameters.to_vec(); scenario.nodes.len()];
        let regions = sharding::region_words(scenario);
        Self { network: scenario.network, links, parameters, regions, layout: layout.cloned() }
    }

    pub(crate) fn of(scenario: &Scenario, built: &Built) -> Self {
        Self::new(scenario, &built.setup, built.layout.as_ref(), &built.parameters)
    }

    pub(crate) fn follow<'a>(&mut self, actions: impl IntoIterator<Item = &'a Action>) {
        for action in actions {
            match action {
                Action::SetLink(a, b, quality) => {
                    self.links.insert(ordered(*a, *b), *quality);
                }
                Action::SetNetwork(quality) => {
                    self.network = *quality;
                    self.links.clear();
                }
                Action::Configure(only, words) => {
                    let (layout, values) = self.part(words);
                    self.layout = layout;
                    match only {
                        None => self.parameters.fill(values),
                        Some(node) => {
                            if let Some(parameters) = self.parameters.get_mut(node.index()) {
                                *parameters = values;
                            }
                        }
                    }
                }
                _ => {}
            }
        }
    }

    /// Splits what a cluster is told into the sharding and the protocol's parameters.
    fn part(&self, words: &[u64]) -> (Option<Layout>, Vec<u64>) {
        match self.layout.as_ref().and_then(|_| Layout::from_words(words)) {
            Some((layout, length)) => (Some(layout), words[length..].to_vec()),
            None => (self.layout.clone(), self.own(words)),
        }
    }

    /// The protocol's own parameters, without the regions behind them.
    fn own(&self, words: &[u64]) -> Vec<u64> {
        words
            .strip_suffix(&*self.regions)
            .filter(|own| own.len() >= self.parameters(NodeId(0)).len())
            .unwrap_or(words)
            .to_vec()
    }

    pub(crate) fn layout(&self) -> Option<&Layout> {
        self.layout.as_ref()
    }

    /// How many nodes replicate a shard; without sharding, all of them.
    pub(crate) fn group(&self) -> u16 {
        self.layout.as_ref().map_or(self.parameters.len(), Layout::copies) as u16
    }

    pub(crate) fn parameters(&self, node: NodeId) -> &[u64] {
        self.parameters.get(node.index()).map_or(&[], Vec::as_slice)
    }

    /// What a contract is asked with: the parameters of a node, and where the replicas are. Which regions hold a shard is not
    /// known, so there it is asked for the two extremes: all in one region, and each in another.
    pub(crate) fn placed(&self, parameters: Vec<u64>, members: u16) -> Vec<Vec<u64>> {
        if self.regions.is_empty() {
            return vec![parameters];
        }
        if self.layout.is_none() {
            return vec![[&*parameters, &self.regions].concat()];
        }
        let apart: Vec<u16> = (0..members).collect();
        vec![[&*parameters, &regions::words(&apart, &[])].concat(), parameters]
    }

    pub(crate) fn each_parameters(&self) -> &[Vec<u64>] {
        &self.parameters
    }

    /// The script from a step on as actions, with a problem for each wrong step. `self` is the state before it.
    pub(crate) fn script(
        &mut self,
        check: &mut Check,
        about: &About,
        scenario: &Scenario,
        from: usize,
    ) -> Vec<TimedAction> {
        let mut script = Vec::new();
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
            let actions = self.actions(check, &field, about, scenario.keys, &step.action);
            self.follow(&actions);
            script.extend(actions.into_iter().map(|action| TimedAction { at: step.at, step: index, action }));
        }
        script
    }

    /// Nothing if the step is wrong.
    pub(crate) fn actions(
        &self,
        check: &mut Check,
        field: &str,
        about: &About,
        keys: u32,
        step: &StepAction,
    ) -> Vec<Action> {
        check.endpoints(field, &step.endpoints());
        let one = match step {
            StepAction::Do(action) => {
                self.check(check, field, about, keys, action);
                Some(action.clone())
            }
            StepAction::Command { node, command: id, target } => {
                let command = command(check, field, about, id, target.is_some());
                command.map(|command| Action::Command(*node, command, *target))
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

    fn link(&self, a: Endpoint, b: Endpoint) -> &LinkQuality {
        self.links.get(&ordered(a, b)).unwrap_or(&self.network)
    }

    fn configure(
        &self,
        check: &mut Check,
        field: &str,
        about: &About,
        only: Option<NodeId>,
        given: &Parameters,
        given_sharding: &Parameters,
    ) -> Vec<Action> {
        let layout = self.configured(check, field, only, given_sharding);
        let group = layout.as_ref().map_or(self.parameters.len(), Layout::copies) as u16;
        let path = format!("{field}.parameters");
        let changes = given_values(check, &path, about.id, &about.parameters, group, given);
        let changed = |before: &[u64]| {
            let mut values = before.to_vec();
            for &(index, value) in &changes {
                values[index] = value;
            }
            // With fewer copies a count of replicas may be too high.
            for (value, parameter) in values.iter_mut().zip(&about.parameters) {
                let (least, most) = parameter.range.bounds(group);
                *value = (*value).clamp(least, most);
            }
            sharding::words(layout.as_ref(), &values, &self.regions)
        };
        let each: Vec<Vec<u64>> = self.parameters.iter().map(|before| changed(before)).collect();
        match only {
            // A missing node was reported already.
            Some(node) => (self.parameters.get(node.index()).into_iter())
                .map(|before| Action::Configure(Some(node), changed(before)))
                .collect(),
            // If nodes differ in parameters that this step does not name, each gets its own.
            None if each.windows(2).any(|pair| pair[0] != pair[1]) => (each.into_iter().enumerate())
                .map(|(n, words)| Action::Configure(Some(NodeId(n as u16)), words))
                .collect(),
            None => vec![Action::Configure(None, changed(self.parameters(NodeId(0))))],
        }
    }
}

fn ordered(a: Endpoint, b: Endpoint) -> (Endpoint, Endpoint) {
    (a.min(b), a.max(b))
}
