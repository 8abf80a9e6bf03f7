//! Finds the problem to show for each client, such as a timeout, a lost write or a stale read.

use netsplit_scenario::metrics::meters::{DEADLINE, is_served};
use netsplit_sim::history::{Operation, Outcome};
use netsplit_sim::ids::{ClientId, OpId};
use netsplit_sim::time::{Span, Time};

use super::texts;
use super::writes::{Writes, is_write};
use crate::run::Run;
use crate::run::causes::Subject;
use crate::run::causes::unserved::is_unserved;
use crate::run::changes::is_change;

/// How long a stale read or a failure stays visible after the client is served properly again.
pub(super) const LINGERS: Span = Span::from_s(1);
/// How long a failure stays visible if no later request of its kind succeeds.
const FAILURE_LASTS: Span = Span::from_s(3);
const LOSS_LASTS: Span = Span::from_s(8);
/// Shorter than for a loss, because with last-write-wins it happens all the time.
const OVERWRITE_LASTS: Span = Span::from_s(2);
/// A client that can reach a shard counts as failing only if this many of its requests in a row have failed.
const FAILURES_IN_A_ROW: usize = 12;
/// How many of the latest requests are searched for those.
const LOOK_BACK: usize = 5_000;

/// In order of priority. Each names the operation that Why? explains.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trouble {
    TimedOut(OpId),
    Refused(OpId),
    Waiting { op: OpId, seconds: u64 },
    Forged(OpId),
    Lost { op: OpId, writes: usize },
    Stale(OpId),
    Overwritten { op: OpId, writes: usize },
}

impl Trouble {
    /// The value of `data-state`, and the class in style sheets.
    pub fn id(self) -> &'static str {
        match self {
            Self::TimedOut(_) => "timed-out",
            Self::Refused(_) => "refused",
            Self::Waiting { .. } => "waiting",
            Self::Forged(_) => "forged",
            Self::Lost { .. } => "lost",
            Self::Stale(_) => "stale",
            Self::Overwritten { .. } => "overwritten",
        }
    }

    pub fn label(self) -> String {
        match self {
            Self::TimedOut(_) => texts::TIMED_OUT.to_owned(),
            Self::Refused(_) => texts::REFUSED.to_owned(),
            Self::Waiting { seconds, .. } => texts::waiting(seconds),
            Self::Forged(_) => texts::FORGED_READ.to_owned(),
            Self::Lost { writes, .. } => texts::lost(texts::writes(writes)),
            Self::Stale(_) => texts::STALE_READ.to_owned(),
            Self::Overwritten { writes, .. } => texts::overwritten(writes),
        }
    }

    /// Such as `reads timed out`, if the client's other requests still succeed.
    pub(crate) fn label_in(self, run: &Run) -> String {
        let Subject::Unserved(op) = self.subject() else { return self.label() };
        let (operations, now) = (&run.session.cluster().history().operations, run.session.now());
        let unserved = &operations[op.index()];
        let mut recent =
            operations.iter().rev().take_while(|one| now.since(one.invoked) <= run.scaled(LINGERS * 2));
        let is_other_kind =
            |one: &Operation| one.client == unserved.client && is_write(one) != is_write(unserved);
        match (recent.any(|one| is_other_kind(one) && is_served(one.outcome)), is_write(unserved)) {
            (true, true) => texts::only_writes(self.label()),
            (true, false) => texts::only_reads(self.label()),
            (false, _) => self.label(),
        }
    }

    pub fn subject(self) -> Subject {
        match self {
            Self::TimedOut(op) | Self::Refused(op) | Self::Waiting { op, .. } => Subject::Unserved(op),
            Self::Lost { op, .. } => Subject::LostWrite(op),
            Self::Stale(op) | Self::Forged(op) => Subject::StaleRead(op),
            Self::Overwritten { op, .. } => Subject::OverwrittenWrite(op),
        }
    }

    pub fn is_unserved(self) -> bool {
        matches!(self.subject(), Subject::Unserved(_))
    }
}

/// The problem to show, indexed by client.
pub(super) fn troubles(run: &mut Run, writes: &Writes) -> Vec<Option<Trouble>> {
    let [lingers, failure_lasts, loss_lasts, overwrite_lasts] =
        [LINGERS, FAILURE_LASTS, LOSS_LASTS, OVERWRITE_LASTS].map(|span| run.scaled(span));
    let (now, losses) = (run.session.now(), run.lost_writes());
    let is_within = |at: Time, span: Span| now.since(at) <= span;
    let lost = losses.discarded.iter().filter(|lost| is_within(lost.certain, loss_lasts));
    let lost: Vec<OpId> = lost.map(|lost| lost.op).collect();
    let overwrites: Vec<_> =
        losses.overwritten.iter().rev().take(2_000).map(|one| (one.op, one.event)).collect();
    let cluster = run.session.cluster();
    let is_recent =
        |event| cluster.trace().get(event).is_some_and(|event| is_within(event.at, overwrite_lasts));
    let overwritten = overwrites.iter().rev().filter(|(_, event)| is_recent(event.index()));
    let overwritten: Vec<OpId> = overwritten.map(|(op, _)| *op).collect();
    let operations = &cluster.history().operations;
    let ended_within = |op: OpId, span| operations[op.index()].returned.is_some_and(|at| is_within(at, span));
    let (is_manual, mut troubles) = (run.has_only_manual_requests(), Vec::new());
    let past = run.session.scenario().script.iter().rev().filter(|step| step.at <= now);
    let changed = past.filter(|step| is_change(&step.action)).map(|step| step.at).next();
    let changed = changed.max(changed.and_then(|_| run.last_takeover()));
    for (client, latest) in run.frame.clients.iter().zip(&writes.clients) {
        // A request that was lost in a failover shouldn't show for its whole timeout while later ones succeed.
        let has_recovered = |one: &Operation| latest.succeeded[usize::from(is_write(one))] > Some(one.id);
        // After a heal, a restart or a takeover, the requests from before it say nothing about a client that is served.
        let is_recent_request =
            |one: &Operation| is_within(one.invoked, DEADLINE + lingers) && Some(one.invoked) >= changed;
        let failure = latest.failed.map(|op| &operations[op.index()]).filter(|failed| {
            let is_last = latest.succeeded.iter().all(|succeeded| *succeeded < Some(failed.id));
            if has_recovered(failed) {
                is_recent_request(failed) && ended_within(failed.id, lingers)
            } else {
                // A client that is waiting for its next timeout has not recovered. But a request sent by hand starts afresh.
                let is_next_attempt = |one: &Operation| {
                    (one.client, is_write(one), one.returned) == (client.id, is_write(failed), None)
                        && failed.returned.is_some_and(|ended| one.invoked <= ended + failure_lasts)
                };
                is_last && (client.pending == 0 || !is_manual)
                    || ended_within(failed.id, failure_lasts)
                    || operations[writes.first_pending..].iter().any(is_next_attempt)
            }
        });
        let failure = failure.map(|failed| match failed.outcome {
            Outcome::Refused(_) => Trouble::Refused(failed.id),
            _ => Trouble::TimedOut(failed.id),
        });
        let waiting = || {
            let is_old = |one: &&Operation| client.pending > 0 && !is_within(one.invoked, DEADLINE);
            let mut old = operations[writes.first_pending..].iter().take_while(is_old);
            let oldest = old.find(|one| {
                one.client == client.id
                    && one.returned.is_none()
                    && (is_recent_request(one) || !has_recovered(one))
            })?;
            Some(Trouble::Waiting { op: oldest.id, seconds: now.since(oldest.invoked).0 / Span::from_s(1).0 })
        };
        let own = |all: &[OpId]| {
            let mut own = all.iter().filter(|op| operations[op.index()].client == client.id);
            Some((*own.next_back()?, own.count() + 1))
        };
        let is_current = |op: &OpId| latest.read == Some(*op) || ended_within(*op, lingers);
        troubles.push(
            failure
                .or_else(waiting)
                .filter(|_| is_manual || !is_partly_served(run, client.id))
                .or(latest.forged.filter(is_current).map(Trouble::Forged))
                .or_else(|| own(&lost).map(|(op, writes)| Trouble::Lost { op, writes }))
                .or(latest.stale.filter(is_current).map(Trouble::Stale))
                .or_else(|| own(&overwritten).map(|(op, writes)| Trouble::Overwritten { op, writes })),
        );
    }
    troubles
}

/// Whether some shard still serves a client. Its failures are then shown on the other shards, and not on the client.
fn is_partly_served(run: &Run, client: ClientId) -> bool {
    let mut shards = run.shard_health.shards.iter().filter(|shard| shard.replicas > 0);
    if !shards.any(|shard| shard.state.unserved.iter().any(|clients| !clients.contains(client))) {
        return false;
    }
    let (now, latest) =
        (run.session.now(), run.session.cluster().history().operations.iter().rev().take(LOOK_BACK));
    let decided =
        latest.filter(|one| one.client == client && (one.returned.is_some() || is_unserved(one, now)));
    decided.take(FAILURES_IN_A_ROW).any(|one| !is_unserved(one, now))
}
