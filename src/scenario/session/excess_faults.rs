//! Finds the faults in a run that exceed what the protocol's contract tolerates.

use netsplit_sim::action::Action;
use netsplit_sim::collections::node_set::Nodes;
use netsplit_sim::ids::NodeId;
use netsplit_sim::protocol::{Contract, Fault, Promise, Survives, Tolerance};
use netsplit_sim::time::Time;

use super::PlayedRun;
use super::texts;

impl PlayedRun {
    /// If a node has no persistence, the contract tolerates crashes only as far as it tolerates wipes.
    pub(super) fn count_crashes_as_wipes(&self, contract: &mut Contract) {
        let has_persistence = self.runner.built.setup.nodes.iter().all(|node| node.persistent);
        let wipe = contract.tolerances.iter().find(|one| one.fault == Fault::Wipe);
        let Some(&Tolerance { survives, .. }) = wipe.filter(|_| !has_persistence) else { return };
        for tolerance in &mut contract.tolerances {
            if matches!(tolerance.fault, Fault::Crash | Fault::UnsyncedCrash) {
                (tolerance.survives, tolerance.then) = (survives, texts::CRASH_IS_A_WIPE);
            }
        }
    }

    /// Each guarantee that a fault up to a moment endangers, with the reason. That includes guarantees that the contract
    /// lacks. `is_ignored` takes the index of a step of the script.
    pub(super) fn ended_by_faults(
        &self,
        contract: &Contract,
        until: Time,
        is_ignored: &dyn Fn(usize) -> bool,
    ) -> Vec<(Promise, &'static str)> {
        let mut ended = Vec::new();
        let cluster = &self.runner.cluster;
        let lacks_persistence = cluster.wipes().iter().any(|(node, _)| !cluster.is_persistent(*node));
        let after_a_wipe = if lacks_persistence { texts::AFTER_A_CRASH } else { texts::AFTER_A_WIPE };
        for &Tolerance { fault, survives, .. } in &contract.tolerances {
            let (tolerated, why) = match (survives, fault) {
                // A crash is limited only if it is a wipe, and then it is counted as one.
                (Survives::Any, _) | (_, Fault::Crash | Fault::UnsyncedCrash) => continue,
                (Survives::Nodes(most), Fault::Wipe) => (most, texts::TOO_MANY_WIPES),
                (Survives::Nodes(most), Fault::Lie) => (most, texts::TOO_MANY_BYZANTINE),
                (Survives::None, Fault::Wipe) => (0, after_a_wipe),
                (Survives::None, Fault::Lie) => (0, texts::AFTER_A_LIE),
                (Survives::None, Fault::ClockSkew) => (0, texts::AFTER_SKEW),
                (Survives::Within(_), Fault::ClockSkew) => (0, texts::TOO_MUCH_SKEW),
                (Survives::None, Fault::ClockDrift) => (0, texts::AFTER_DRIFT),
                (Survives::None, Fault::Retry) => (0, texts::AFTER_A_RETRY),
                (Survives::None, Fault::Duplication) => (0, texts::AFTER_A_DUPLICATE),
                _ => unreachable!("no contract limits {}, so it isn't counted", fault.id()),
            };
            let allowed_skew = if let Survives::Within(error) = survives { error.0 } else { 0 };
            if self.affected_by(fault, allowed_skew, until, is_ignored) > u32::from(tolerated) {
                let affected = Promise::ALL.into_iter().filter(|promise| endangers(fault, *promise));
                ended.extend(affected.map(|promise| (promise, why)));
            }
        }
        // A contract without durability has no reason to limit wipes, but a wipe still explains a lost write.
        if !contract.promises.contains(&Promise::NoLostWrites)
            && self.affected_by(Fault::Wipe, 0, until, is_ignored) > 0
        {
            ended.push((Promise::NoLostWrites, after_a_wipe));
        }
        ended
    }

    /// How many nodes have suffered a fault so far. For retries, how many writes were retried, and for duplication, whether
    /// there was any.
    fn affected_by(
        &self,
        fault: Fault,
        allowed_skew_ns: u64,
        until: Time,
        is_ignored: &dyn Fn(usize) -> bool,
    ) -> u32 {
        if fault == Fault::Retry {
            return self.runner.cluster.retried_writes();
        }
        if fault == Fault::Duplication {
            return self.runner.cluster.has_duplicated().into();
        }
        if fault == Fault::Wipe {
            let counts = |step: usize| self.scenario().script[step].at <= until && !is_ignored(step);
            let wipes = self.runner.cluster.wipes().iter();
            return wipes
                .filter(|(_, event)| self.step_of_event(*event).is_none_or(counts))
                .map(|(node, _)| *node)
                .collect::<Nodes>()
                .count();
        }
        let built = &self.runner.built;
        let first_clocks = (0..)
            .zip(&built.setup.nodes)
            .map(|(id, node)| Action::SetClock(NodeId(id), node.clock_skew_ns, node.clock_drift_ppm));
        let mut nodes = Nodes::default();
        let mut count = |action: &Action| {
            let node = match (fault, action) {
                (Fault::Lie, Action::Lie(node, Some(_))) => node,
                (Fault::ClockSkew, Action::SetClock(node, ahead_ns, _))
                    if ahead_ns.unsigned_abs() > allowed_skew_ns =>
                {
                    node
                }
                (Fault::ClockDrift, Action::SetClock(node, _, drift_ppm)) if *drift_ppm != 0 => node,
                _ => return,
            };
            nodes.insert(*node);
        };
        first_clocks.for_each(|action| count(&action));
        self.applied_until(until)
            .iter()
            .filter(|timed| !is_ignored(timed.step))
            .for_each(|timed| count(&timed.action));
        nodes.count()
    }
}

/// Wrong clocks and retries can put writes in the wrong order, but every replica still picks the same order. Wrong clocks
/// lose writes only under last-write-wins, which never guarantees to keep them. A duplicate can only add a write.
fn endangers(fault: Fault, promise: Promise) -> bool {
    !matches!(
        (fault, promise),
        (
            Fault::ClockSkew | Fault::ClockDrift | Fault::Duplication,
            Promise::Converges | Promise::NoLostWrites
        ) | (Fault::Retry, Promise::Converges)
    )
}
