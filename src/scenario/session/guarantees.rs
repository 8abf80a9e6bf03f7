//! Determines which guarantees apply to a session, given its current parameters, commands and faults.

use netsplit_protocols::profile::Purpose;
use netsplit_protocols::sharded;
use netsplit_sim::action::Action;
use netsplit_sim::history::CallKind;
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::{
    Choice, Configuration, Consistency, Contract, Joining, Level, Promise, Promotion,
};
use netsplit_sim::time::{Span, Time};

use super::PlayedRun;
use super::texts;
use crate::build::TimedAction;
use crate::build::contract::weakest;
use crate::build::levels::refusal;
use crate::model::Home;

impl PlayedRun {
    /// The contract with the current parameters and after the commands so far. If nodes have different parameters, it has
    /// only the guarantees that hold for all of them.
    pub fn contract(&self) -> Contract {
        let mut contract = self.contract_and_reasons(self.parameters_now(), Time::MAX).0;
        let (initial, voters) = (self.group_size(), self.voter_count());
        if voters != initial {
            // A parameter that counts replicas, such as Raft's members, follows its default.
            let mut parameters = self.parameters_now().to_vec();
            for (value, parameter) in
                parameters.iter_mut().flat_map(|values| values.iter_mut().zip(&self.about().parameters))
            {
                if *value == parameter.range.default_value(initial) {
                    *value = parameter.range.default_value(voters);
                }
            }
            let resized = self.contract_of(&parameters, voters);
            (contract.reads, contract.writes) = (resized.reads, resized.writes);
        }
        contract
    }

    /// Like [`Self::group_size`], after the joins and departures that have finished. A read replica doesn't count.
    pub fn voter_count(&self) -> u16 {
        let built = &self.runner.built;
        if built.layout().is_some() || built.entry.joining != Joining::Members {
            return self.group_size();
        }
        let (cluster, nodes) = (self.cluster(), built.setup.nodes.len() as u16);
        let present = (0..nodes).filter(|node| !cluster.is_absent(NodeId(*node).into())).count();
        (present - cluster.member_changes().filter(|change| change.is_join).count()) as u16
    }

    pub(super) fn parameters_now(&self) -> &[Vec<u64>] {
        self.runner.script_state.parameters_by_node()
    }

    /// The actions that have been applied, up to and including a moment.
    pub(super) fn applied_until(&self, until: Time) -> &[TimedAction] {
        let applied = &self.runner.built.script[..self.runner.applied];
        &applied[..applied.partition_point(|timed| timed.at <= until)]
    }

    /// The contract after the commands up to a moment, and the reason for each guarantee that has ended.
    pub(super) fn contract_and_reasons(
        &self,
        parameters: &[Vec<u64>],
        until: Time,
    ) -> (Contract, Vec<(Promise, &'static str)>) {
        let script_state = &self.runner.script_state;
        let mut contract = self.contract_of(parameters, script_state.group_size());
        if self.is_single_with_readers() {
            let pair = self.contract_of(parameters, 2);
            (contract.consistency, contract.promises) = (pair.consistency, pair.promises);
            (contract.durability, contract.by_hand) = (texts::ONLY_ON_PRIMARY, pair.by_hand);
        }
        self.count_crashes_as_wipes(&mut contract);
        let mut ended = Vec::new();
        // Clients that read from a cache learn late of what others write.
        if self.runner.built.setup.clients.iter().any(|client| client.cache > Span::ZERO) {
            contract.consistency = contract.consistency.max(Consistency::Eventual);
            if let Some(place) = contract.promises.iter().position(|one| *one == Promise::Linearizable) {
                ended.push((contract.promises.remove(place), texts::CACHED));
            }
        }
        if let Some(place) = contract.promises.iter().position(|one| *one == Promise::ReadLocalWrites)
            && self.clients_change_sites()
        {
            ended.push((contract.promises.remove(place), texts::CHANGES_SITES));
        }
        let applied = self.applied_until(until);
        // Broadcast never compares replicas, so it can't repair a difference that earlier settings caused.
        if let Some(place) = contract.promises.iter().position(|one| *one == Promise::Converges)
            && self.purpose() == Purpose::Broadcast
            && applied.iter().any(|timed| matches!(timed.action, Action::Configure(..)))
        {
            ended.push((contract.promises.remove(place), texts::SETTINGS_CHANGED));
        }
        if self.switches_sessions(applied) {
            let is_session =
                |one: &mut Promise| matches!(one, Promise::ReadYourWrites | Promise::MonotonicReads);
            ended.extend(
                contract.promises.extract_if(.., is_session).map(|one| (one, texts::SESSIONS_SWITCHED)),
            );
        }
        for (index, timed) in (0..).zip(applied) {
            if let Action::Command(node, command, _) = timed.action
                && self.no_op_steps().all(|step| Some(step) != self.step_of(index))
            {
                if self.forces_read_replica(node, command) {
                    (contract.consistency, contract.durability) =
                        (Consistency::Eventual, texts::FORCED_READ_REPLICA);
                    ended.extend(
                        contract.promises.drain(..).map(|promise| (promise, texts::FORCED_READ_REPLICA)),
                    );
                }
                let before = contract.promises.clone();
                if let Some(why) = contract.after(command) {
                    let gone = before.into_iter().filter(|promise| !contract.promises.contains(promise));
                    ended.extend(gone.map(|promise| (promise, why)));
                }
            }
        }
        (contract, ended)
    }

    /// Whether this node is a spare that gets the data when it joins, but no vote.
    pub fn is_read_replica(&self, node: NodeId) -> bool {
        let built = &self.runner.built;
        built.entry.joining == Joining::ReadReplicas
            && !built.has_controller
            && built.setup.nodes.get(node.index()).is_some_and(|node| node.spare)
    }

    /// A single primary with read replicas has the guarantees of an asynchronous pair, and not those of a single node.
    fn is_single_with_readers(&self) -> bool {
        self.is_read_replica(NodeId(1))
    }

    fn forces_read_replica(&self, node: NodeId, command: u8) -> bool {
        self.is_read_replica(node)
            && self
                .about()
                .commands
                .get(usize::from(command))
                .is_some_and(|one| one.promotion == Some(Promotion::Forced))
    }

    /// Whether these actions switch session tokens on or off after the start.
    fn switches_sessions(&self, actions: &[TimedAction]) -> bool {
        let has_tokens = |values: &[u64]| {
            self.about()
                .parameters
                .iter()
                .zip(values)
                .any(|(one, value)| one.is_one_of(self.runner.built.entry.session_choices, *value))
        };
        let mut before = has_tokens(&self.runner.built.configuration.values);
        actions.iter().any(|timed| {
            let Action::Configure(only, configuration) = &timed.action else { return false };
            let after = has_tokens(&configuration.values);
            std::mem::replace(&mut before, after) != after && (timed.at > Time::ZERO || only.is_some())
        })
    }

    /// The title of the deliberate flaw that is on now, on any node. A flaw doesn't change the contract.
    pub fn flaw(&self) -> Option<&'static str> {
        self.current_flaw().map(|flaw| flaw.title)
    }

    fn current_flaw(&self) -> Option<Choice> {
        self.runner.script_state.parameters_by_node().iter().find_map(|values| self.about().flaw(values))
    }

    /// The flaw that is on now, or else the last one that was on. Its damage can show after it has been switched off.
    pub fn flaw_so_far(&self) -> Option<Choice> {
        let built = &self.runner.built;
        let mut earlier = built.script[..self.runner.applied].iter().rev().filter_map(|timed| {
            let Action::Configure(_, configuration) = &timed.action else { return None };
            self.about().flaw(&configuration.values)
        });
        self.current_flaw()
            .or_else(|| earlier.next())
            .or_else(|| self.about().flaw(&built.configuration.values))
    }

    /// Whether a client may ask nodes at several sites, one after the other. A move to another site can change its nearest node.
    fn clients_change_sites(&self) -> bool {
        let clients = &self.runner.scenario.clients;
        clients
            .iter()
            .any(|client| client.home == Home::RoundRobin || client.retries > 0 || client.hedge > Span::ZERO)
            || self.cluster().has_failed_over_between_sites()
            || self.script()[..self.runner.applied]
                .iter()
                .any(|timed| matches!(timed.action, Action::Relocate(moved, to) if self.runner.scenario.site_of(moved) != Some(to)))
    }

    /// A lookup by checker name: whether this run guarantees the property, given its settings and its faults so far, and
    /// a sentence that explains it.
    pub fn guarantee_status(&self) -> impl Fn(&str) -> (bool, &'static str) + use<> {
        let (of_settings, contract) = (self.guarantee_status_without_faults(), self.contract());
        let mut ended = self.ended_by_faults(&contract, Time::MAX, &|_| false);
        // The checks cover the whole history. Only convergence is about the present state.
        for (_, earlier) in self.earlier_settings() {
            let kept = self.contract_and_reasons(&earlier, Time::MAX).0.promises;
            let is_new = |promise: &&Promise| {
                **promise != Promise::Converges && kept.iter().all(|one| one.checker() != promise.checker())
            };
            ended.extend(
                contract.promises.iter().filter(is_new).map(|promise| (*promise, texts::EARLIER_SETTINGS)),
            );
        }
        move |checker| match (of_settings(checker), reason_for(&ended, checker)) {
            ((true, _), Some(why)) => (false, why),
            (terms, _) => terms,
        }
    }

    /// Like [`Self::guarantee_status`], whatever the faults.
    pub fn guarantee_status_without_faults(&self) -> impl Fn(&str) -> (bool, &'static str) + use<> {
        self.status_with(self.parameters_now(), Time::MAX)
    }

    pub(super) fn status_with(
        &self,
        parameters: &[Vec<u64>],
        until: Time,
    ) -> impl Fn(&str) -> (bool, &'static str) + use<> {
        let (contract, mut reasons) = self.contract_and_reasons(parameters, until);
        reasons.extend(self.missing_guarantees(parameters));
        let (has_flaw, is_scripted) = (self.flaw_so_far().is_some(), self.runner.built.program.is_some());
        move |checker| {
            if contract.overwrites && checker == Promise::NoLostWrites.checker() {
                return (false, texts::LAST_WRITE_WINS);
            }
            if let Some(promise) = contract.promises.iter().find(|promise| promise.checker() == checker) {
                if has_flaw {
                    return (true, texts::GUARANTEED_WITHOUT_FLAW);
                }
                if is_scripted {
                    return (true, texts::GOAL_OF_SCRIPT);
                }
                let is_local = *promise == Promise::ReadLocalWrites;
                return (true, if is_local { texts::GUARANTEED_AT_A_SITE } else { texts::GUARANTEED });
            }
            (false, reason_for(&reasons, checker).unwrap_or(texts::NOT_GUARANTEED))
        }
    }

    /// The guarantees that the protocol lacks with the parameters of some node, each with the protocol's reason.
    fn missing_guarantees(&self, parameters: &[Vec<u64>]) -> Vec<(Promise, &'static str)> {
        let (entry, script_state) = (self.runner.built.entry, &self.runner.script_state);
        let members = if self.is_single_with_readers() { 2 } else { script_state.group_size() };
        let own = self.placed_configurations(parameters, members);
        let at_default_levels = weakest(&own, |one| (entry.contract)(one, members)).promises;
        let mut missing = Vec::new();
        for configuration in self.group_configurations(parameters, members) {
            let made = (entry.contract)(&configuration, members).promises;
            let applies = |promise: &Promise| {
                !promise.needs_milestones() || entry.purpose.properties().contains(promise)
            };
            for promise in Promise::ALL.into_iter().filter(applies) {
                if !made.iter().any(|one| one.checker() == promise.checker()) {
                    let reason = if at_default_levels.contains(&promise) && !own.contains(&configuration) {
                        Some(texts::WEAKER_LEVEL)
                    } else {
                        entry.why_not_guaranteed(&configuration, members, promise)
                    };
                    let fallback = (promise == Promise::ReadAtomic).then_some(texts::NO_TRANSACTIONS);
                    missing.extend(reason.or(fallback).map(|reason| (promise, reason)));
                }
            }
        }
        missing
    }

    pub fn guarantees(&self) -> Vec<Promise> {
        self.contract().promises
    }

    /// Whether a client may use this level for its reads, or else for its writes.
    pub fn supports_level(&self, level: Level, for_reads: bool) -> bool {
        let built = &self.runner.built;
        refusal(built.entry, &built.configuration.values, built.group_size, level, for_reads).is_none()
    }

    /// The operations that every node supports with its current parameters.
    pub fn supported_calls(&self) -> Vec<CallKind> {
        if let Some(program) = &self.runner.built.program {
            return program.calls.clone();
        }
        let script_state = &self.runner.script_state;
        let mut each = script_state
            .parameters_by_node()
            .iter()
            .map(|parameters| (self.runner.built.entry.calls)(&parameters.clone().into()));
        let mut calls = each.next().unwrap_or_default();
        for others in each {
            calls.retain(|kind| others.contains(kind));
        }
        calls
    }

    /// The contract for a group of `members` nodes, given the parameters of each.
    pub(super) fn contract_of(&self, parameters: &[Vec<u64>], members: u16) -> Contract {
        let built = &self.runner.built;
        weakest(&self.group_configurations(parameters, members), |configuration| match built.layout() {
            Some(_) => sharded::contract(built.entry.contract, configuration, members),
            None => (built.entry.contract)(configuration, members),
        })
    }

    /// Like [`Self::placed_configurations`], at each pair of levels that the clients use.
    fn group_configurations(&self, parameters: &[Vec<u64>], members: u16) -> Vec<Configuration> {
        self.runner.built.at_levels_in_use(self.placed_configurations(parameters, members), members)
    }

    /// The configurations with which the protocol runs in groups of `members` nodes, given the parameters of each node.
    fn placed_configurations(&self, parameters: &[Vec<u64>], members: u16) -> Vec<Configuration> {
        let of = |values: &Vec<u64>| {
            // A shard may have been given fewer nodes by hand.
            let bounded = values.iter().zip(&self.runner.built.about.parameters).map(|(value, parameter)| {
                let (least, most) = parameter.range.bounds(members);
                (*value).clamp(least, most)
            });
            self.runner.script_state.with_regions(bounded.collect(), members)
        };
        let mut placed: Vec<Configuration> = parameters.iter().flat_map(of).collect();
        placed.dedup();
        placed
    }
}

pub(super) fn reason_for(reasons: &[(Promise, &'static str)], checker: &str) -> Option<&'static str> {
    reasons.iter().find(|(promise, _)| promise.checker() == checker).map(|(_, reason)| *reason)
}
