//! Determines which guarantees apply to a session, given its current parameters, commands and faults.

use netsplit_sim::action::Action;
use netsplit_sim::history::CallKind;
use netsplit_sim::protocol::{Consistency, Contract, Promise};
use netsplit_sim::time::Span;

use super::Session;
use super::texts;
use crate::model::Home;

impl Session {
    /// The contract with the current parameters and after the commands so far. If nodes have different parameters, it has
    /// only the guarantees that hold for all of them.
    pub fn contract(&self) -> Contract {
        self.contract_and_reasons().0
    }

    /// The contract after the commands so far, and the reason for each guarantee that has ended.
    fn contract_and_reasons(&self) -> (Contract, Vec<(Promise, &'static str)>) {
        let script_state = &self.runner.script_state;
        let mut contract = self.contract_of(script_state.parameters_by_node(), script_state.group_size());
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
            ended.push((contract.promises.remove(place), texts::WANDERS));
        }
        for timed in &self.runner.built.script[..self.runner.applied] {
            if let Action::Command(_, command, _) = timed.action {
                let before = contract.promises.clone();
                if let Some(why) = contract.after(command) {
                    let gone = before.into_iter().filter(|promise| !contract.promises.contains(promise));
                    ended.extend(gone.map(|promise| (promise, why)));
                }
            }
        }
        (contract, ended)
    }

    /// Whether a client may ask nodes at several sites, one after the other.
    fn clients_change_sites(&self) -> bool {
        let clients = &self.runner.scenario.clients;
        clients
            .iter()
            .any(|client| client.home == Home::RoundRobin || client.retries > 0 || client.hedge > Span::ZERO)
    }

    /// A lookup by checker name: whether this run guarantees the property, given its settings and its faults so far, and
    /// a sentence that explains it.
    pub fn guarantee_status(&self) -> impl Fn(&str) -> (bool, &'static str) + use<> {
        let (of_settings, ended) =
            (self.guarantee_status_without_faults(), self.ended_by_faults(&self.contract()));
        move |checker| match (of_settings(checker), ended.iter().find(|(one, _)| one.checker() == checker)) {
            ((true, _), Some((_, why))) => (false, *why),
            (terms, _) => terms,
        }
    }

    /// Like [`Session::guarantee_status`], whatever the faults.
    pub fn guarantee_status_without_faults(&self) -> impl Fn(&str) -> (bool, &'static str) + use<> {
        let (contract, ended) = self.contract_and_reasons();
        move |checker| {
            if contract.overwrites && checker == Promise::NoLostWrites.checker() {
                return (false, texts::LAST_WRITER_WINS);
            }
            if let Some(promise) = contract.promises.iter().find(|promise| promise.checker() == checker) {
                let is_local = *promise == Promise::ReadLocalWrites;
                return (true, if is_local { texts::PROMISED_AT_A_SITE } else { texts::PROMISED });
            }
            let why = ended.iter().find(|(promise, _)| promise.checker() == checker).map(|(_, why)| *why);
            (false, why.unwrap_or(texts::NOT_PROMISED))
        }
    }

    pub fn guarantees(&self) -> Vec<Promise> {
        self.contract().promises
    }

    /// The operations that every node supports with its current parameters.
    pub fn supported_calls(&self) -> Vec<CallKind> {
        let script_state = &self.runner.script_state;
        let mut each = script_state
            .parameters_by_node()
            .iter()
            .map(|parameters| (self.runner.built.entry.calls)(parameters));
        let mut calls = each.next().unwrap_or_default();
        for others in each {
            calls.retain(|kind| others.contains(kind));
        }
        calls
    }

    /// The contract for a group of `members` nodes, given the parameters of each.
    pub(super) fn contract_of(&self, parameters: &[Vec<u64>], members: u16) -> Contract {
        let of = |values: &Vec<u64>| {
            // A shard may have been given fewer nodes by hand.
            let bounded = values.iter().zip(&self.runner.built.about.parameters).map(|(value, parameter)| {
                let (least, most) = parameter.range.bounds(members);
                (*value).clamp(least, most)
            });
            self.runner.script_state.with_regions(bounded.collect(), members)
        };
        let placed: Vec<Vec<u64>> = parameters.iter().flat_map(of).collect();
        crate::build::contract::weakest(&placed, |values| (self.runner.built.entry.contract)(values, members))
    }
}
