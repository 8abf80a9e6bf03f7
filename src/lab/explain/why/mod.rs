//! Explains a stale read, a lost write, a failed request or a violated guarantee.
//!
//! [`explanation`] builds on the traces of requests, which the headline uses too. Only an explanation replays the run, to find
//! the faults to blame. The [stepper](crate::explain::stepper) shows it.

pub mod bars;
mod blame;
pub mod explanation;
pub mod log_divergence;
pub mod lost_writes;
pub(crate) mod necessity;
mod shard;
mod symptom;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod texts;
mod timestamps;
mod unserved;
mod violation;

use netsplit_checkers::{Verdict, Witness};
use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;

use crate::state::run::Run;
use crate::state::run::causes::Subject;
use crate::state::run::side::{PerSide, Side};
use necessity::Necessity;

#[derive(Default)]
pub struct Why {
    /// When a node's log was seen to diverge from the leader's, and at which entry.
    divergence: PerSide<Option<(Time, NodeId, u64)>>,
    /// The faults that the last subject depends on. Finding them takes several replays, so they are kept.
    necessity: PerSide<Option<(Question, Necessity)>>,
}

/// A subject, the moment when it became known, and the edit revision of the run.
type Question = (Subject, Time, u64);

fn question(run: &mut Run, subject: Subject) -> Question {
    let known = match subject {
        Subject::Violation(checker) => witness(run, checker).and_then(|witness| witness.at),
        _ => moment_of(run, subject),
    };
    (subject, known.unwrap_or(run.session.now()), run.session.changes().revision())
}

/// Explains a badge in one sentence.
pub(crate) fn meaning(subject: Subject) -> &'static str {
    match subject {
        Subject::StaleRead(_) => texts::STALE_MEANS,
        Subject::LostWrite(_) => texts::LOST_MEANS,
        Subject::OverwrittenWrite(_) => texts::OVERWRITTEN_MEANS,
        Subject::Unserved(_) => texts::UNSERVED_MEANS,
        Subject::Violation(_) | Subject::Shard(_) => texts::ASK_IN_THE_LAB,
    }
}

impl Why {
    pub(crate) fn invalidate(&mut self, side: Side) {
        (self.divergence[side], self.necessity[side]) = (None, None);
    }
}

/// `None` while a request is still waiting, or while a write is only at risk.
pub(crate) fn moment_of(run: &mut Run, subject: Subject) -> Option<Time> {
    let returned = |run: &Run, op: OpId| run.operation(op).and_then(|one| one.returned);
    match subject {
        Subject::StaleRead(op) | Subject::Unserved(op) => returned(run, op),
        Subject::LostWrite(op) => {
            run.session.lost_writes().discarded.iter().find(|lost| lost.op == op).map(|lost| lost.certain)
        }
        Subject::OverwrittenWrite(op) => {
            let overwrite = *run.session.lost_writes().overwritten.iter().find(|one| one.op == op)?;
            let acknowledged = returned(run, op).max(returned(run, overwrite.by));
            acknowledged.max(Some(run.time_of(overwrite.event)))
        }
        Subject::Shard(_) => None,
        // Its witness is the first loss, but the explanation lists all of them.
        Subject::Violation(name) if name == Promise::NoLostWrites.checker() => None,
        Subject::Violation(name) => witness(run, name)?.at,
    }
}

fn witness<'a>(run: &'a mut Run, checker: &str) -> Option<&'a Witness> {
    run.session.check_results().iter().find_map(|(name, verdict)| match verdict {
        Verdict::Broken(witness) if *name == checker => Some(witness),
        _ => None,
    })
}
