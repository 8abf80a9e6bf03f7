//! Recognizes an anomaly in another run, such as a replay without one of its faults.

use netsplit_checkers::Verdict;
use netsplit_scenario::metrics::meters::Window;
use netsplit_scenario::metrics::meters::is_forged;
use netsplit_scenario::{Scenario, Session};
use netsplit_sim::cluster::Progress;
use netsplit_sim::history::{CallKind, Operation};

use netsplit_sim::time::{Span, Time};

use super::stale::missed_write;
use crate::state::run::causes::Subject;
use crate::state::run::causes::unserved::is_unserved;
use crate::state::run::values::Wanted;
use crate::state::run::{Accuracy, Run};

/// The most events of all replays for one answer, because the page waits for them.
pub(super) const EVENTS: u64 = 1_500_000;
/// A replay continues in steps of this length until a request that is still pending ends or is overdue.
const STEP: Span = Span::from_ms(20);
/// The longest that a replay continues in search of a loss.
const GRACE: Span = Span::from_s(1);

#[derive(Clone, Copy)]
pub(super) struct Symptom {
    subject: Subject,
    /// The request in the original run. `None` for a violation.
    request: Option<Operation>,
    /// The write by which a stale read is explained.
    missed: Option<Operation>,
    was_forged: bool,
}

impl Symptom {
    pub(super) fn of(run: &Run, subject: Subject) -> Self {
        let request = match subject {
            Subject::StaleRead(op)
            | Subject::LostWrite(op)
            | Subject::OverwrittenWrite(op)
            | Subject::Unserved(op) => run.operation(op).copied(),
            Subject::Violation(_) | Subject::Shard(_) => None,
        };
        let was_forged = request.is_some_and(|read| is_forged(run.session.cluster().history(), &read));
        let stale = request.as_ref().filter(|_| matches!(subject, Subject::StaleRead(_)));
        let missed = stale.and_then(|read| Some(*missed_write(run, read)?.0));
        Self { subject, request, missed, was_forged }
    }

    /// Plays a scenario up to an instant. Returns `None` if it is invalid, needs more events than the budget has left, or proves nothing.
    pub(super) fn appears_in(self, mut scenario: Scenario, until: Time, budget: &mut u64) -> Option<bool> {
        scenario.script.retain(|step| step.at <= until);
        let mut session = Session::new(scenario).ok()?;
        let mut play = |session: &mut Session, to: Time| {
            let before = session.cluster().totals().events;
            let has_ended = *budget > 0 && session.advance(to, *budget) == Progress::Reached;
            *budget = budget.saturating_sub(session.cluster().totals().events - before);
            has_ended.then_some(())
        };
        play(&mut session, until)?;
        if let Subject::Violation(checker) = self.subject {
            let mut results = session.check_results().iter();
            return Some(
                results.any(|(name, verdict)| *name == checker && matches!(verdict, Verdict::Broken(_))),
            );
        }
        let original = self.request?;
        let Some(op) = counterpart(&session, &original).map(|request| request.id) else { return Some(false) };
        let request = |session: &Session| session.cluster().history().operations[op.index()];
        while request(&session).returned.is_none() && !is_unserved(&request(&session), session.now()) {
            let later = Time(session.now().0 + STEP.0);
            // The clock stops at the longest run's end.
            play(&mut session, later).filter(|()| session.now() == later)?;
        }
        if matches!(self.subject, Subject::LostWrite(_) | Subject::OverwrittenWrite(_)) {
            // Messages take other routes in the replay, so the same loss may become known later.
            let later = Time(session.now().0 + GRACE.0.min(until.0));
            play(&mut session, later)?;
        }
        let (request, now) = (request(&session), session.now());
        Some(match self.subject {
            Subject::StaleRead(_) if is_forged(session.cluster().history(), &request) => true,
            Subject::StaleRead(_) => {
                let requests = session.requests(Window { from: request.invoked, to: now });
                let is_stale = requests.iter().any(|read| read.op == op && read.versions_behind > Some(0));
                !self.was_forged && is_stale && self.misses_the_same_write(session, &request)?
            }
            Subject::OverwrittenWrite(_) => session.lost_writes().overwritten.iter().any(|one| one.op == op),
            Subject::LostWrite(_) if session.lost_writes().discarded.iter().any(|one| one.op == op) => true,
            Subject::LostWrite(_) => {
                let mut run = Run::of(session);
                run.update(Wanted::FIRST_KEY, Accuracy::Fast);
                run.writes_to_discard().is_some_and(|(_, writes)| writes.contains(&op))
            }
            Subject::Unserved(_) | Subject::Violation(_) | Subject::Shard(_) => is_unserved(&request, now),
        })
    }

    /// `None` if the replay's stale read is of another key, so that it says nothing about the original one.
    fn misses_the_same_write(self, session: Session, read: &Operation) -> Option<bool> {
        let Some(missed) = self.missed else { return Some(true) };
        let write = counterpart(&session, &missed).filter(|write| write.call.key() == missed.call.key())?.id;
        let run = Run::of(session);
        (read.call.key() == missed.call.key())
            .then(|| run.missed_writes(read, usize::MAX).any(|one| one.id == write))
    }
}

/// The same request in another run. A client that waits for responses sends at other times there, so this is its read or write
/// that is nearest in time.
fn counterpart<'a>(session: &'a Session, original: &Operation) -> Option<&'a Operation> {
    let is_read = |request: &Operation| request.call.kind() == CallKind::Read;
    let all = session.cluster().history().operations.iter();
    let alike = all.filter(|one| one.client == original.client && is_read(one) == is_read(original));
    alike
        .min_by_key(|one| (one.invoked.0.abs_diff(original.invoked.0), one.call.key() != original.call.key()))
}
