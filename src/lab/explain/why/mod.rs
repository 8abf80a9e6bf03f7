//! Explains a stale read, a lost write, a failed request or a violated guarantee.
//!
//! It builds on the traces of requests, which the headline uses too. Only this module replays the run, to find the faults to blame.

mod blame;
pub mod log_divergence;
mod loss;
pub mod lost_writes;
mod necessity;
mod shard;
mod stale;
mod symptom;
#[cfg(test)]
pub(crate) mod tests;
pub(crate) mod texts;
mod timestamps;
mod unserved;
mod violation;

use netsplit_checkers::{Verdict, Witness};
use netsplit_scenario::metrics::meters::Window;
use netsplit_sim::ids::{NodeId, OpId};
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Time;

use super::finding::{Finding, bars, lines};
use crate::explain::finding::evidence::Necessity;
use crate::state::run::Run;
use crate::state::run::causes::Subject;
use crate::state::run::side::{PerSide, Side};
use necessity::necessity;
use symptom::Symptom;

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

/// The problem to explain for a request that was lost, failed or was stale. `None` for any other request, even a slow one.
pub(crate) fn subject_of(run: &mut Run, op: OpId) -> Option<Subject> {
    let is_doomed = run.writes_to_discard().is_some_and(|(_, writes)| writes.contains(&op));
    let losses = run.session.lost_writes();
    if is_doomed || losses.discarded.iter().any(|write| write.op == op) {
        return Some(Subject::LostWrite(op));
    }
    if losses.overwritten.iter().any(|write| write.op == op) {
        return Some(Subject::OverwrittenWrite(op));
    }
    let now = run.session.now();
    let requests = run.session.requests(Window { from: Time::ZERO, to: now });
    match requests.iter().find(|one| one.op == op)? {
        request if !request.succeeded => Some(Subject::Unserved(op)),
        request if request.versions_behind > Some(0) => Some(Subject::StaleRead(op)),
        _ => None,
    }
}

impl Why {
    /// States a subject as of the playhead, with the bars that prove it. It has no list of steps yet.
    pub(crate) fn explain(&mut self, run: &mut Run, side: Side, subject: Subject) -> Option<Finding> {
        let (question, known) = (question(run, subject), &mut self.necessity[side]);
        known.take_if(|(asked, _)| *asked != question);
        let find = || match subject {
            // A shard's state already names its faults, so it needs no replays.
            Subject::Shard(_) => (question, Necessity::Unknown),
            _ => (question, necessity(run, Symptom::of(run, subject), question.1)),
        };
        let necessity = &known.get_or_insert_with(find).1;
        let mut finding = match subject {
            Subject::StaleRead(op) => stale::explain_stale_read(run, op, necessity),
            Subject::LostWrite(op) => {
                let lost = run.session.lost_writes().discarded.iter().find(|lost| lost.op == op).copied();
                loss::explain_loss(run, op, lost)
            }
            Subject::OverwrittenWrite(op) => {
                let overwrite = *run.session.lost_writes().overwritten.iter().find(|one| one.op == op)?;
                stale::explain_overwrite(run, overwrite, necessity)
            }
            Subject::Unserved(op) => unserved::explain_unserved(run, op, necessity),
            Subject::Violation(checker) => violation::explain_violation(run, checker, necessity),
            Subject::Shard(key) => shard::explain_shard(run, key),
        }?;
        finding.subject = Some(subject);
        if let Some(guarantee) = finding.guarantee.filter(|_| finding.terms.is_empty()) {
            finding.terms = expectation(run, subject, question.1, guarantee, necessity)?;
        }
        blame::blame(run, &mut finding, necessity);
        let played = run.session.played_scenario();
        finding.bars.iter_mut().for_each(|bar| lines::word(run, &played, &mut bar.step));
        bars::arrange(&mut finding.bars, run.session.now());
        Some(finding)
    }

    pub(crate) fn invalidate(&mut self, side: Side) {
        (self.divergence[side], self.necessity[side]) = (None, None);
    }
}

/// [`Why::explain`] adds whether the settings provided the guarantee.
fn violation_of(guarantee: Promise) -> Finding {
    Finding { guarantee: Some(guarantee), ..Finding::default() }
}

/// Whether the anomaly was to be expected when it happened. It names no fault that the replays have cleared.
fn expectation(
    run: &mut Run,
    subject: Subject,
    known: Time,
    guarantee: Promise,
    necessity: &Necessity,
) -> Option<String> {
    let witness = match subject {
        Subject::StaleRead(op) | Subject::LostWrite(op) => Witness {
            operations: vec![op],
            nodes: Vec::new(),
            event: None,
            at: Some(known),
            sentence: String::new(),
        },
        _ => witness(run, guarantee.checker())?.clone(),
    };
    let is_cleared = |step| *necessity != Necessity::Unknown && !necessity.blamed().contains(&step);
    Some(run.session.expectation_without(guarantee.checker(), &witness, &is_cleared))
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
