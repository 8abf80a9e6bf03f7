//! Determines whether the checks for registers apply to a run.
//!
//! They assume that a write replaces the key's value. In some modes of a protocol, a write transfers tickets or keeps the
//! maximum instead, and a correct result would look like a value that no client wrote, or like a lost write.

use netsplit_checkers::Verdict;
use netsplit_sim::action::Action;
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;

use super::{CheckResults, PlayedRun, texts};

impl PlayedRun {
    /// Whether every write so far replaces the key's value, and the next one will too.
    pub fn has_registers(&self) -> bool {
        self.no_registers_since().is_none()
    }

    /// The result of every check for registers if those checks don't apply, or `None` if they do.
    pub fn skipped_register_check(&self) -> Option<Verdict> {
        let skipped = || Verdict::unknown(texts::ONLY_FOR_REGISTERS);
        (!self.has_registers()).then(skipped)
    }

    /// The first time at which a write had another effect on some node. Changing the setting back doesn't help, because the
    /// history still has those operations.
    pub(super) fn no_registers_since(&self) -> Option<Time> {
        let built = &self.runner.built;
        let first_call =
            self.runner.cluster.history().operations.first().map_or(Time::MAX, |first| first.invoked);
        let mut since = (!(built.entry.has_registers)(&built.configuration)).then_some(Time::ZERO);
        for timed in &built.script[..self.runner.applied] {
            let Action::Configure(only, configuration) = &timed.action else { continue };
            if only.is_none() && timed.at <= first_call {
                // No operation has met the earlier settings.
                since = None;
            }
            if !(built.entry.has_registers)(configuration) {
                since.get_or_insert(timed.at);
            }
        }
        since
    }
}

/// Replaces the results that depend on the values that clients wrote and read. Convergence only compares replicas, so it
/// applies to any kind of data. The simulator's own record of lost writes then decides `no-lost-writes`.
pub(super) fn skip_checks(results: &mut CheckResults, skipped: &Verdict) {
    for (_, verdict) in results.iter_mut().filter(|(name, _)| *name != Promise::Converges.checker()) {
        verdict.clone_from(skipped);
    }
}
