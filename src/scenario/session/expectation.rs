//! Says whether a violation was to be expected, by the settings and the faults of the time when it happened.

use netsplit_checkers::Witness;
use netsplit_sim::action::Action;
use netsplit_sim::history::CallKind;
use netsplit_sim::observe::lost_writes::LossKind;
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;

use super::guarantees::reason_for;
use super::{PlayedRun, texts};
use crate::metrics::lost_writes::{LossCause, LostWrite};

impl PlayedRun {
    /// Whether a violation of this checker's guarantee would be expected now, and why. It begins with “This is
    /// expected” or “This is not expected”.
    pub fn expectation(&self, checker: &str) -> String {
        self.expectation_during(checker, (Time::MAX, Time::MAX), &|_| false)
    }

    /// Like [`Self::expectation`], for a violation that has happened. Later settings and faults don't explain it,
    /// and the wipe of a node doesn't explain the loss of writes that it never had.
    pub fn expectation_of(&mut self, checker: &str, witness: &Witness) -> String {
        let lost = self
            .lost_writes()
            .discarded
            .first()
            .copied()
            .filter(|_| checker == Promise::NoLostWrites.checker());
        let needs_no_wipe = |lost: LostWrite| {
            lost.cause == LossCause::Gone(LossKind::Replaced) && lost.wiped_holder(self.cluster()).is_none()
        };
        let wipes = self.cluster().wipes().iter().filter_map(|(_, event)| self.step_of_event(*event));
        let cleared: Vec<usize> = if lost.is_some_and(needs_no_wipe) { wipes.collect() } else { Vec::new() };
        self.expectation_without(checker, witness, &|step| cleared.contains(&step))
    }

    /// Like [`Self::expectation_of`], for a caller that knows which steps of the script the violation doesn't need.
    pub fn expectation_without(
        &self,
        checker: &str,
        witness: &Witness,
        is_cleared: &dyn Fn(usize) -> bool,
    ) -> String {
        let (known, operations) = (witness.at.unwrap_or(Time::MAX), &self.cluster().history().operations);
        let involved = witness.operations.iter().filter_map(|op| operations.get(op.index()));
        let last_read =
            involved.filter(|one| one.call.kind() == CallKind::Read).max_by_key(|one| one.invoked);
        // That read reached no node, so the protocol's settings don't explain it.
        if checker == Promise::Linearizable.checker() && last_read.is_some_and(|read| read.is_from_cache()) {
            return texts::expected(mid_sentence(texts::CACHED));
        }
        let calls = witness.operations.iter().filter_map(|op| Some(operations.get(op.index())?.invoked));
        let began = calls.filter(|at| *at <= known && checker != Promise::Converges.checker()).max();
        self.expectation_during(checker, (began.unwrap_or(known), known), is_cleared)
    }

    /// Each set of parameters, by node, that has been replaced, and when. The oldest is first.
    pub(super) fn earlier_settings(&self) -> Vec<(Time, Vec<Vec<u64>>)> {
        let mut by_node = vec![self.runner.built.configuration.values.clone(); self.parameters_now().len()];
        let (mut earlier, mut since) = (Vec::new(), Time::ZERO);
        for timed in self.applied_until(Time::MAX) {
            let Action::Configure(only, configuration) = &timed.action else { continue };
            if timed.at > since {
                earlier.push((timed.at, by_node.clone()));
            }
            since = timed.at;
            let values = configuration.values.clone();
            match only.and_then(|node| by_node.get_mut(node.index())) {
                Some(own) => *own = values,
                None => by_node.fill(values),
            }
        }
        earlier
    }

    /// `began` is when the offending operation was called, and `known` is when the violation became certain.
    fn expectation_during(
        &self,
        checker: &str,
        (began, known): (Time, Time),
        is_cleared: &dyn Fn(usize) -> bool,
    ) -> String {
        let earlier = self.earlier_settings();
        let settings =
            |index: usize| earlier.get(index).map_or(self.parameters_now(), |(_, by_node)| by_node);
        let [first, last] = [began, known].map(|at| earlier.partition_point(|(until, _)| *until <= at));
        // Damage can show after the settings that allowed it have been changed, unless the new ones repair it.
        let before = (0..first).rev().filter(|_| checker != Promise::Converges.checker());
        let status = |index: usize| self.status_with(settings(index), known)(checker);
        let blamed = (first..=last).chain(before).find(|index| !status(*index).0).unwrap_or(last);
        let (is_guaranteed, reason) = status(blamed);
        let (contract, _) = self.contract_and_reasons(settings(blamed), known);
        // If the settings have the guarantee, any fault outside their model is a better explanation than a bug.
        let ended = self.ended_by_faults(&contract, known, &|step| !is_guaranteed && is_cleared(step));
        let (protocol, guarantee, flaw) = (self.about().title, guarantee_name(checker), self.flaw_so_far());
        let reason = match (is_guaranteed, reason_for(&ended, checker)) {
            (true, None) => {
                return match flaw {
                    Some(flaw) => texts::has_a_flaw(guarantee, flaw.title),
                    None if self.runner.built.program.is_some() => texts::script_misses_goal(guarantee),
                    None => texts::a_bug(protocol, guarantee),
                };
            }
            (true, Some(fault)) => fault.to_owned(),
            (false, None) => reason.to_owned(),
            (false, Some(fault)) => texts::two_reasons(fault, mid_sentence(reason)),
        };
        let mut expectation = texts::expected(mid_sentence(&reason));
        if status(earlier.len()) != status(blamed) {
            expectation += texts::CHANGED_SINCE;
        }
        match flaw {
            Some(flaw) => texts::also_has_a_flaw(expectation, flaw.title),
            None => expectation,
        }
    }
}

fn guarantee_name(checker: &str) -> &str {
    match Promise::ALL.into_iter().find(|promise| promise.checker() == checker) {
        Some(Promise::Linearizable) => texts::LINEARIZABILITY,
        Some(Promise::ReadYourWrites | Promise::ReadLocalWrites) => texts::READ_YOUR_WRITES,
        Some(Promise::MonotonicReads) => texts::MONOTONIC_READS,
        Some(Promise::NoLostWrites) => texts::DURABILITY,
        Some(Promise::Converges) => texts::CONVERGENCE,
        Some(Promise::ReadAtomic) => texts::READ_ATOMICITY,
        Some(Promise::Agreement) => texts::AGREEMENT,
        Some(Promise::Fencing) => texts::FENCING,
        Some(Promise::MutualExclusion) => texts::MUTUAL_EXCLUSION,
        Some(Promise::DeliveryOrder) => texts::DELIVERY_ORDER,
        Some(Promise::ConsistentSnapshot) => texts::CONSISTENT_SNAPSHOT,
        Some(Promise::NoRetraction) => texts::NO_RETRACTION,
        Some(Promise::ClockCondition) => texts::CLOCK_CONDITION,
        None => checker,
    }
}

/// Puts a sentence's first letter in lower case, unless it begins a symbol such as `R` or `LOCAL_QUORUM`.
fn mid_sentence(sentence: &str) -> String {
    let is_word =
        sentence.starts_with("A ") || sentence.as_bytes().get(1).is_some_and(u8::is_ascii_lowercase);
    let mut text = sentence.to_owned();
    if let Some(first) = text.get_mut(..1).filter(|_| is_word) {
        first.make_ascii_lowercase();
    }
    text
}
