//! What the protocol promises now.

use netsplit_sim::action::Action;
use netsplit_sim::history::CallKind;
use netsplit_sim::protocol::{Consistency, Contract, Promise};
use netsplit_sim::time::Span;

use super::Session;
use super::texts;
use crate::model::Home;

impl Session {
    /// What the protocol promises with its present parameters and after the commands so far. If nodes differ, only
    /// what holds for each of them.
    pub fn contract(&self) -> Contract {
        self.contract_and_terms().0
    }

    /// The contract after the commands so far, and for each promise that a command ended, why.
    fn contract_and_terms(&self) -> (Contract, Vec<(Promise, &'static str)>) {
        let standing = &self.play.standing;
        let mut contract = self.contract_of(standing.each_parameters(), standing.group());
        let mut ended = Vec::new();
        // Clients that read from a cache learn late of what others write.
        if self.play.built.setup.clients.iter().any(|client| client.cache > Span::ZERO) {
            contract.consistency = contract.consistency.max(Consistency::Eventual);
            if let Some(place) = contract.promises.iter().position(|one| *one == Promise::Linearizable) {
                ended.push((contract.promises.remove(place), texts::CACHED));
            }
        }
        if let Some(place) = contract.promises.iter().position(|one| *one == Promise::ReadLocalWrites)
            && self.clients_wander()
        {
            ended.push((contract.promises.remove(place), texts::WANDERS));
        }
        for timed in &self.play.built.script[..self.play.applied] {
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
    fn clients_wander(&self) -> bool {
        let clients = &self.play.scenario.clients;
        clients
            .iter()
            .any(|client| client.home == Home::RoundRobin || client.retries > 0 || client.hedge > Span::ZERO)
    }

    /// By checker: whether it is promised in this run, given its settings and its faults so far, and on what terms.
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
        let (contract, ended) = self.contract_and_terms();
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

    /// The operations that every node carries out with its present parameters.
    pub fn supported_calls(&self) -> Vec<CallKind> {
        let standing = &self.play.standing;
        let mut each =
            standing.each_parameters().iter().map(|parameters| (self.play.built.entry.calls)(parameters));
        let mut calls = each.next().unwrap_or_default();
        for others in each {
            calls.retain(|kind| others.contains(kind));
        }
        calls
    }

    /// To a group of `members` nodes, given the parameters of each.
    pub(super) fn contract_of(&self, parameters: &[Vec<u64>], members: u16) -> Contract {
        let of = |values: &Vec<u64>| {
            // A shard may have been given fewer nodes by hand.
            let bounded = values.iter().zip(&self.play.built.about.parameters).map(|(value, parameter)| {
                let (least, most) = parameter.range.bounds(members);
                (*value).clamp(least, most)
            });
            self.play.standing.placed(bounded.collect(), members)
        };
        let placed: Vec<Vec<u64>> = parameters.iter().flat_map(of).collect();
        crate::build::contract::weakest(&placed, |values| (self.play.built.entry.contract)(values, members))
    }
}
